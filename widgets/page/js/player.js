// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the program's run, and passes keys, clicks and the calls of other scripts on to it.

import * as painter from "./canvas.js";
import { button, find } from "./elements.js";
import { drawList, loadProgram, peek, tick } from "./program.js";

const root = document.documentElement;
const canvas = find("canvas");
const matches = query => matchMedia(query).matches;
const isTouch = () => matches("(pointer: coarse)");

let settings, moment = {}, posted = {};
/** @type {typeof import("./site.js") | undefined} The whole program around the player, on the page that has it. */
export let site;
/** @type {typeof import("./lesson.js") | undefined} Shows lessons, on pages that have any. */
let lesson;
let last = 0, named = 0, told = -Infinity, isRunning = false, isDrawn = true;
let becomesReady, fails, isReady = false;
const ready = new Promise((resolve, reject) => { becomesReady = resolve; fails = reject; });

/** The program's last answer about the present moment. */
export const now = () => moment;

/** Sends a request, and shows what it changed. */
export function ask(what, more) {
  const answer = peek(what, more), isStill = answer.isPlaying === moment.isPlaying;
  moment = answer;
  if (find("player").hidden) return answer;
  // One gesture can make several requests, and only the last picture is seen.
  if (isDrawn) queueMicrotask(() => isDrawn || draw());
  isDrawn = false;
  lesson?.show();
  site?.refresh(answer, what);
  if (answer.event !== posted.event || answer.branch !== posted.branch) {
    posted = answer;
    // What was offered belonged to another moment.
    isHeld = false;
    if (!find("menu").hidden || !find("rule").hidden) close();
    if (parent !== window) parent.postMessage({ raftarium: "event", event: answer.event, time: answer.time }, "*");
  }
  if (answer.isPlaying && !isRunning) {
    isRunning = true;
    last = 0;
    requestAnimationFrame(go);
  }
  // An introduction has its own words, and no others yet. Nobody can listen to more than a step every two seconds.
  const said = lesson?.isIntroduced() ? "" : answer.news || answer.sentence;
  if (said !== find("sentence").textContent && (!answer.isPlaying || performance.now() > told + 1900)) {
    find("sentence").textContent = said;
    told = performance.now();
  }
  // While it plays, names are told now and then: nobody can listen faster.
  if (answer.isPlaying && isStill && what !== "look" && performance.now() < named + 1000) return answer;
  named = performance.now();
  nameThings();
  return answer;
}

function go(time) {
  const before = moment.lesson;
  tick(last ? (time - last) / 1000 : 0);
  if (last) painter.noteFrame(time - last);
  last = time;
  isRunning = ask("moment").isPlaying;
  if (moment.lesson !== before) lesson?.noteArrival();
  if (isRunning) requestAnimationFrame(go);
}

function draw(where = canvas) {
  isDrawn = true;
  const { orders, text } = drawList();
  painter.paint(where, orders, text, moment.isPlaying === true);
}

/** Lets a finger or the mouse draw a line while `isWanted` says so. `take` gets it, and says whether it was more than a click. */
export function listenToLine(isWanted, take) {
  /** @type {number[]} */
  let line = [];
  // The click that ends the line is none on what lies there. After a finger has drawn one, no click comes.
  let isEnding = false, wasPlaying = false;
  const listen = event => {
    if (event.type === "pointerdown") isEnding = false;
    if (event.type === "click" ? !isEnding : !isWanted()) return;
    isEnding = false;
    event.stopImmediatePropagation();
    event.preventDefault();
    if (event.type === "pointerdown") {
      line = [event.offsetX, event.offsetY];
      canvas.setPointerCapture(event.pointerId);
      wasPlaying = moment.isPlaying;
      ask("pause");
    } else if (event.type === "pointermove" && line.length) {
      line.push(event.offsetX, event.offsetY);
      draw();
      painter.paintLine(line);
    } else if (event.type === "pointerup" && line.length) {
      isEnding = take(line);
      line = [];
      if (wasPlaying) ask("play");
    }
  };
  for (const kind of ["pointerdown", "pointermove", "pointerup", "click"]) canvas.addEventListener(kind, listen, true);
}

// ---- Names, for those who do not see the canvas.

function nameThings() {
  const group = find("things");
  const focused = group.contains(document.activeElement) ? document.activeElement : null;
  const items = peek("spoken").items ?? [];
  const names = new Set(items.map(item => item.id));
  const buttons = new Map();
  for (const button of [...group.children])
    names.has(button.dataset.id) ? buttons.set(button.dataset.id, button) : button.remove();
  items.forEach((item, number) => {
    const button = buttons.get(item.id) ?? document.createElement("button");
    button.dataset.id = item.id;
    button.onclick = () => offer(ask("activate", { item: number }), true);
    if (button.getAttribute("aria-label") !== item.words) button.setAttribute("aria-label", item.words);
    const [x, y, width, height] = item.place;
    Object.assign(button.style, { left: x + width / 2 + "px", top: y + height / 2 + "px", width: width + "px", height: height + "px" });
    if (group.children[number] !== button) group.insertBefore(button, group.children[number] ?? null);
  });
  // A button that moves in the list loses the focus.
  if (focused && document.activeElement !== focused) (focused.isConnected ? focused : canvas).focus({ preventScroll: true });
}

// ---- What can be done.

const boxes = ["menu", "command", "rule"];
let opener = null, besides = null, isHeld = false;

const isBoxOpen = () => boxes.some(id => !find(id).hidden);

/** Closes what is open; a run that was held meanwhile goes on. */
export function close() {
  const hadFocus = boxes.some(id => find(id).contains(document.activeElement));
  for (const id of boxes) find(id).hidden = true;
  if (hadFocus) (opener?.isConnected ? opener : canvas).focus({ preventScroll: true });
  if (isHeld) {
    isHeld = false;
    ask("play");
  }
}

/** Opens one of the boxes beside a thing, and holds the run, so that nothing changes under it. */
function open(id, place) {
  const from = document.activeElement;
  close();
  if (moment.isPlaying) {
    ask("pause");
    isHeld = true;
  }
  if (!boxes.some(each => find(each).contains(from))) opener = from;
  besides = place ?? [canvas.clientWidth / 2, canvas.clientHeight / 2, 0, 0];
  find(id).hidden = false;
  settle();
  return find(id);
}

/** Puts the open box beside its thing, inside the page. */
function settle() {
  const element = boxes.map(find).find(each => !each.hidden);
  if (!element) return;
  const [x, y, width, height] = besides;
  const right = x + width + 8 + element.offsetWidth <= canvas.clientWidth - 8;
  const left = right ? x + width + 8 : Math.min(x - element.offsetWidth - 8, canvas.clientWidth - element.offsetWidth - 8);
  // Without room on either side, it stands below its thing, or above it.
  const lowest = canvas.clientHeight - element.offsetHeight - 8, above = y - element.offsetHeight - 8;
  const top = left >= 8 ? Math.min(y + height / 2 - element.offsetHeight / 2, lowest) : y + height + 8 <= lowest ? y + height + 8 : above;
  element.style.left = Math.max(8, left) + "px";
  element.style.top = Math.max(8, top) + "px";
}

/** Shows what an answer offers: actions, or the rule behind the sentence. */
export function offer(answer, byKey) {
  close();
  if (answer.provesFor !== undefined) return site?.prove(answer.provesFor);
  if (answer.rule) {
    find("ruleTitle").textContent = answer.rule.title;
    find("ruleText").textContent = answer.rule.text;
    open("rule", answer.place).focus();
  }
  // Only the page with the whole program has a place for their answers.
  const questions = (site && answer.questions) ?? [];
  if (!answer.offers?.length && !questions.length) return;
  const isLong = answer.offers.some(each => each.isMore);
  find("menu").replaceChildren(...answer.offers.map((each, number) => {
    const act = () => !each.asksCommand ? take(number, answer.place)
      : each.isOnCard && site ? site.send(command => take(number, answer.place, command)) : askCommand(number, answer.place);
    const made = button(each.label, act, each.isOnCard ? "onCard" : "");
    made.hidden = each.isMore;
    made.setAttribute("role", "menuitem");
    return made;
  }));
  // An entry is tapped to ask about it, and a server to act on it.
  const isEntry = questions[0]?.topic === "loss";
  const next = isEntry ? find("menu").children[1] : find("menu").querySelector("[hidden]");
  for (const each of questions) {
    const made = button(each.label, () => { close(); site.pose(each); });
    made.setAttribute("role", "menuitem");
    made.hidden = Boolean(answer.card);
    find("menu").insertBefore(made, next ?? null);
  }
  find("menu").classList.toggle("card", Boolean(answer.card));
  find("menu").setAttribute("role", answer.card ? "dialog" : "menu");
  if (answer.card) site?.dressCard(find("menu"), answer.card, settle);
  else if (isLong) {
    const more = button("…", () => {
      more.remove();
      for (const each of find("menu").children) each.hidden = false;
      settle();
    });
    more.setAttribute("aria-expanded", "false");
    find("menu").append(more);
  }
  const menu = open("menu", answer.place);
  if (byKey) menu.querySelector("button")?.focus();
}

/** Does what was chosen in the menu. A run that it held goes on only afterwards: the answer to a question belongs to this moment. */
function take(number, place, command = "") {
  const wasHeld = isHeld, before = moment;
  isHeld = false;
  close();
  const answer = ask("take", { offer: number, command });
  if (answer.rule) {
    offer({ ...answer, place });
    isHeld = wasHeld;
  } else if (wasHeld && answer.event >= before.event && answer.lesson === before.lesson) {
    // The reader has not gone back, and the lesson has not taken over.
    ask("play");
  }
  return answer;
}

function askCommand(number, place) {
  const line = find("line"), refused = find("refused");
  line.value = refused.textContent = "";
  // No form: a frame that allows scripts alone would block it without a word.
  const submit = () => {
    const answer = ask("take", { offer: number, command: line.value || line.placeholder });
    answer.error ? refused.textContent = answer.error : close();
    settle();
  };
  line.onkeydown = event => { if (event.key === "Enter" && !event.isComposing) submit(); };
  find("submit").onclick = submit;
  open("command", place);
  line.focus();
}

/** Asks for a command to the server that leads, or to the first one. */
function askForLeader() {
  const rank = server => server.role === "leader" && !server.stopped ? server.currentTerm : -1;
  const leader = ask("state").state.servers.reduce((one, other) => rank(other) > rank(one) ? other : one);
  const answer = ask("select", { server: leader.id });
  const number = answer.offers?.findIndex(each => each.asksCommand && !each.isOnCard) ?? -1;
  if (number >= 0) askCommand(number, answer.place);
}

/** Does to the selected server what the first of these kinds of action does that is possible. */
function actOnSelected(...kinds) {
  const server = moment.selected;
  close();
  for (const kind of server ? kinds : []) {
    if (!ask("act", { action: { do: kind, server } }).error) return;
  }
}

/** These can be held down; everything else is done once for each press. */
const repeated = /^(Arrow|Page|[+-])/;

const keys = {
  " ": () => ask("toggle"),
  ArrowRight: event => ask(event.ctrlKey ? "interesting" : "step", { by: 1 }),
  ArrowLeft: event => ask(event.ctrlKey ? "interesting" : "step", { by: -1 }),
  ArrowDown: () => ask("branch", { by: 1 }),
  ArrowUp: () => ask("branch", { by: -1 }),
  PageDown: () => ask("caption", { by: 1 }),
  PageUp: () => ask("caption", { by: -1 }),
  Home: () => ask("start"),
  End: () => ask("end"),
  "+": () => ask("faster", { by: 1 }),
  "-": () => ask("faster", { by: -1 }),
  s: () => actOnSelected("stop", "restart"),
  t: () => actOnSelected("timeout"),
  h: () => ask("act", { action: { do: "healAll" } }),
  y: () => ask("layout"),
  ":": askForLeader,
  "/": askForLeader,
};

function onKey(event) {
  // A sheet of the page around this one lies over it.
  if (find("player").hidden || document.querySelector(".sheet")) return;
  if (event.key === "Escape") return lesson?.isIntroduced() && !isBoxOpen() ? site?.afterIntroduction.leave() : close();
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step && find("menu").contains(event.target) && event.target.tagName === "BUTTON") {
    event.preventDefault();
    const buttons = [...find("menu").querySelectorAll("button")].filter(each => !each.hidden);
    buttons[buttons.indexOf(event.target) + step]?.focus();
    return;
  }
  // A Mac undoes with Cmd; all other keys with Cmd are the browser's.
  const isUndoKey = (event.ctrlKey || event.metaKey) && /^z$/i.test(event.key);
  if (find("command").contains(event.target) || event.altKey || (event.metaKey && !isUndoKey)) return;
  if (lesson?.takeKey(event)) return event.preventDefault();
  // The others lead away from an introduction, and a beginner would not know the way back.
  if (lesson?.isIntroduced()) return;
  if (event.target.tagName === "INPUT") return;
  if (event.repeat && !repeated.test(event.key)) return event.preventDefault();
  // A button that has the focus is pressed by these keys.
  if (event.target.tagName === "BUTTON" && (event.key === " " || event.key === "Enter")) return;
  if (isUndoKey) ask(event.shiftKey ? "redo" : "undo");
  else if (event.ctrlKey && event.key === "y") ask("redo");
  else if (/^[1-9]$/.test(event.key) && !event.ctrlKey) offer(ask("select", { server: Number(event.key) }), true);
  else if (keys[event.key] && (!event.ctrlKey || event.key.startsWith("Arrow"))) keys[event.key](event);
  else if (event.key === "Enter" && moment.selected) offer(ask("select", { server: moment.selected }), true);
  else return;
  event.preventDefault();
}

/** Rows scroll like the table of logs. */
function partAt(place) {
  const { part } = peek("part", place);
  return part === "stage" && moment.layout === "rows" ? "logs" : part;
}

/** A press acts when it ends, like every click, so that a finger can scroll the page around this one. */
function listenToPointer() {
  const place = event => ({ x: event.offsetX, y: event.offsetY });
  let pressed = null, dragged = "", touch = false;
  const press = (at = null) => { pressed = at; dragged = ""; };
  canvas.addEventListener("pointerdown", event => {
    touch = event.pointerType === "touch";
    press(event.isPrimary && !event.button ? place(event) : null);
  });
  canvas.addEventListener("pointermove", event => {
    const here = place(event), far = touch ? 10 : 5;
    if (!dragged && pressed && event.buttons && Math.hypot(here.x - pressed.x, here.y - pressed.y) > far) {
      const part = partAt(pressed);
      dragged = part === "timeline" || part === "logs" ? part : "";
      if (dragged) canvas.setPointerCapture(event.pointerId);
      else pressed = null;
    }
    if (!event.buttons) return;
    if (dragged === "timeline") ask("drag", here);
    if (dragged !== "logs") return;
    ask("scroll", { x: pressed.x - here.x, y: pressed.y - here.y });
    pressed = here;
  });
  canvas.addEventListener("pointercancel", () => press());
  canvas.addEventListener("click", event => {
    const isPlay = lesson?.isUnseen() && peek("part", place(event)).part === "controls";
    if (!dragged && !isPlay) offer(ask("press", { ...place(event), touch }));
    press();
  });
  // Where there is nothing to offer, the browser has its own menu.
  canvas.addEventListener("contextmenu", event => {
    if (touch || !/^(stage|logs)$/.test(partAt(place(event)))) return;
    offer(ask("press", place(event)));
    if (isBoxOpen()) event.preventDefault();
  });
  // Around a single run there can be a page of somebody else's, which the wheel scrolls.
  if (site) canvas.addEventListener("wheel", event => {
    if (partAt(place(event)) === "logs") ask("scroll", { x: event.deltaX || (moment.layout === "rows" ? event.deltaY : 0), y: event.deltaY });
  }, { passive: true });
}

function listen() {
  listenToPointer();
  // A tap beside what is open closes it; one on the cluster says itself what comes next.
  document.addEventListener("pointerdown", event => {
    if (isBoxOpen() && !find("scene").contains(event.target)) close();
  });
  document.addEventListener("keydown", onKey);
  new ResizeObserver(look).observe(canvas);
  for (const query of ["(prefers-color-scheme: dark)", "(prefers-contrast: more)", "(prefers-reduced-motion: reduce)"])
    matchMedia(query).addEventListener("change", look);
  window.addEventListener("message", ({ data }) => {
    if (data?.raftarium === "seek") ask("seek", { event: data.event });
    if (data?.raftarium === "play" || data?.raftarium === "pause") ask(data.raftarium);
  });
}

/** How large and in which colours to draw on a canvas. */
function lookOf(where) {
  const isDark = root.dataset.theme ? root.dataset.theme === "dark" : matches("(prefers-color-scheme: dark)");
  const theme = matches("(prefers-contrast: more)") ? (isDark ? "highContrastDark" : "highContrastLight")
                                                    : isDark ? "dark" : "light";
  return { width: where.clientWidth, height: where.clientHeight, theme, reducedMotion: matches("(prefers-reduced-motion: reduce)"),
           textScale: parseFloat(getComputedStyle(root).fontSize) / 16 };
}

export function look() {
  if (find("player").hidden) return;
  ask("look", { ...lookOf(canvas), ...site?.layout() });
  settle();
}

/** An address can end in #event=120&branch=NAME&play&theme=dark&layout=rows. */
export function obeyAddress() {
  const wanted = new URLSearchParams(location.hash.slice(1));
  const theme = wanted.get("theme") ?? settings.theme;
  if (theme === "light" || theme === "dark") root.dataset.theme = theme;
  look();
  if (/^(rows|ring|roles)$/.test(wanted.get("layout") ?? "")) ask("layout", { name: wanted.get("layout") });
  if (wanted.has("branch")) ask("branch", { name: wanted.get("branch") });
  if (wanted.has("event")) ask("seek", { event: Number(wanted.get("event")) });
  if (wanted.has("play")) ask("play");
}

// ---- For scripts of others.

const must = answer => { if (answer.error) throw new Error(answer.error); };
window["raftarium"] = {
  ready,
  get event() { return moment.event; },
  get events() { return moment.events; },
  get time() { return moment.time; },
  get branch() { return moment.branch; },
  seek(event) { must(ask("seek", { event })); },
  play() { ask("play"); },
  pause() { ask("pause"); },
  async act(action) { must(ask("act", { action })); },
  state() { return ask("state").state; },
  hash() { return ask("hash").hash; },
};

/** Shows a run or a lesson instead of what is there. `prepare` runs before it is first seen. If it cannot be read, the answer
 * has an `error`, and nothing changes. */
export function openRun(run, more, prepare = _answer => {}) {
  const answer = peek("open", { run, touch: isTouch(), ...more });
  if (answer.error) return answer;
  const isLesson = answer.lesson !== undefined, player = find("player");
  isHeld = false;
  close();
  lesson?.forget();
  player.classList.toggle("taught", isLesson);
  player.classList.remove("introduced", "free");
  find("lesson").hidden = !isLesson;
  player.hidden = false;
  prepare(answer);
  look();
  return answer;
}

/** Draws the open run on another canvas. */
export function drawOn(other) {
  peek("look", lookOf(other));
  draw(other);
}

async function load() {
  settings = JSON.parse(find("settings").textContent);
  await loadProgram();
  if (site) {
    await site.run();
  } else {
    const run = find("run").textContent;
    root.className = "alive";
    must(openRun(run.startsWith('"') ? JSON.parse(run) : run, { settings, words: JSON.parse(find("words").textContent) }));
    obeyAddress();
    addEventListener("hashchange", obeyAddress);
  }
  listen();
  performance.mark("alive");
  isReady = true;
  becomesReady();
}

/** Starts the page, with the parts that it has.
 * @param {{ lesson?: typeof lesson, site?: typeof site }} parts */
export function start(parts) {
  ({ lesson, site } = parts);
  if (site) Object.assign(window["raftarium"], {
    open: text => isReady ? site.open(text) : ready.then(() => site.open(text)),
    link: () => ready.then(() => site.link()),
  });
  ready.catch(error => console.error("Raftarium: " + error.message));
  load().catch(error => {
    // The storyboard shows the run without the program.
    root.className = "";
    find("player").hidden = true;
    fails(error);
  });
}
