// SPDX-License-Identifier: GPL-3.0-or-later
// Shows a run that lives in this page: the cluster is a WebAssembly program, and this script is its eyes and hands.
"use strict";
(() => {
const root = document.documentElement;
/** @type {(id: string) => any} Elements differ in what they can do. */
const find = id => document.getElementById(id);
const decoder = new TextDecoder();
const encoder = new TextEncoder();
const weights = [400, 500, 600, 700];
const family = '"Inter Tabular", system-ui, sans-serif';
root.classList.add("alive");

let program, canvas, context, settings, moment = {}, posted = {};
/** @type {any} The whole program around the player, on the page that has it. */
let site = null;
/** @type {any} Shows lessons for beginners. */
let introduction = null;
let last = 0, named = 0, isRunning = false;
/** When the run last came by playing to where a lesson goes on. */
let arrived = -Infinity;
let becomesReady, fails;
const ready = new Promise((resolve, reject) => { becomesReady = resolve; fails = reject; });

// ---- The program.

const bytesAt = (at, size) => new Uint8Array(program.memory.buffer, at, size);

/** What the program may ask of its surroundings: nothing but to be heard when it fails. */
const system = {
  fd_write(_file, parts, count, written) {
    const view = new DataView(program.memory.buffer);
    let size = 0;
    for (let i = 0; i < count; ++i) {
      const length = view.getUint32(parts + 8 * i + 4, true);
      console.error(decoder.decode(bytesAt(view.getUint32(parts + 8 * i, true), length)));
      size += length;
    }
    view.setUint32(written, size, true);
    return 0;
  },
  proc_exit(status) { throw new Error("the program ended with status " + status); },
};
const surroundings = new Proxy(system, { get: (known, name) => known[name] ?? (() => 0) });

function measure(text, size, points, weight) {
  context.font = `${weights[weight]} 100px ${family}`;
  return context.measureText(decoder.decode(bytesAt(text, size))).width * points / 100;
}

/** Regular expressions for the program. It counts in bytes, so each byte is a character. */
const patterns = [];
const letters = new TextDecoder("latin1");
const patternCalls = {
  compilePattern(text, size) {
    try { return patterns.push(new RegExp(letters.decode(bytesAt(text, size)), "d")) - 1; } catch { return -1; }
  },
  findPattern(number, text, size, places) {
    const found = /** @type {any} */ (patterns[number].exec(letters.decode(bytesAt(text, size))));
    if (!found) return 0;
    new Int32Array(program.memory.buffer, places, 2 * found.length).set(found.indices.flatMap(place => place ?? [-1, -1]));
    return 1;
  },
};

/** Bytes that were written as text: five letters from "#" to "w" for four bytes, with "x" in place of "<". */
function bytesIn(text) {
  const missing = (5 - text.length % 5) % 5;
  const whole = text + "w".repeat(missing);
  const bytes = new DataView(new ArrayBuffer(whole.length / 5 * 4));
  for (let group = 0; group < whole.length / 5; ++group) {
    let number = 0;
    for (let at = 5 * group; at < 5 * group + 5; ++at) {
      const letter = whole.charCodeAt(at);
      number = 85 * number + (letter === 120 ? 60 : letter) - 35;
    }
    bytes.setUint32(4 * group, number);
  }
  return bytes.buffer.slice(0, bytes.byteLength - missing);
}

async function unpacked(text, way = "gzip") {
  const stream = new Blob([bytesIn(text)]).stream().pipeThrough(new window["DecompressionStream"](way));
  return new Response(stream).arrayBuffer();
}

/** Sends a request, and shows what it changed. */
function ask(what, more) {
  const request = encoder.encode(JSON.stringify({ do: what, ...more }));
  bytesAt(program.room(request.length), request.length).set(request);
  const answer = JSON.parse(decoder.decode(bytesAt(program.ask(), program.answerSize())));
  if (what !== "spoken") show(answer);
  return answer;
}

function show(answer) {
  const isStill = answer.isPlaying === moment.isPlaying;
  moment = answer;
  draw();
  showLesson();
  site?.refresh(answer);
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
  // While it plays, names are told now and then: nobody can listen faster.
  if (answer.isPlaying && isStill && performance.now() < named + 1000) return;
  named = performance.now();
  // An introduction has its own words, and no others yet.
  if (!answer.isPlaying) find("sentence").textContent = isIntroduced() ? "" : answer.news || answer.sentence;
  nameThings();
}

// ---- A lesson beside the stage.

let cardKey = "";

/** An element with texts in it: [text, whether it stands out]. */
function element(name, kind, runs = []) {
  const made = document.createElement(name);
  made.className = kind;
  for (const [text, isStrong] of runs) {
    const run = isStrong ? document.createElement("strong") : document.createTextNode("");
    run.textContent = text;
    made.append(run);
  }
  return made;
}

function button(text, act, kind = "") {
  const made = element("button", kind, [[text, false]]);
  made.onclick = act;
  return made;
}
/** Whether the run of a lesson has only just arrived: who presses a key now wanted to be there sooner, and has not read
 * what there is to read. An answer is meant, whenever it comes, and an introduction says everything while the run plays. */
const isUnseen = () => moment.lesson && !moment.picked && !isIntroduced() && performance.now() < arrived + 600;
const isIntroduced = () => find("player").classList.contains("introduced");
/** One that does something in the lesson. */
const way = (text, kind, verb) => button(text, () => { if (verb !== "next" || !(isUnseen() || readOn())) ask("lesson", { verb }); }, kind);

/** Gives the reader a file. */
function give(name, content) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(content);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10000);
}

/** What was reached, to be handed in: the run, which Raftarium opens, and the picture. */
function saveResult() {
  const name = find("lesson").querySelector("h1").textContent.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, "-").replace(/^-|-$/g, "") || "raft";
  give(`${name}.raft`, new Blob([ask("run").run], { type: "application/json" }));
  canvas.toBlob(picture => give(`${name}.png`, picture));
  // In a frame, the browser can refuse without telling the page.
  if (parent !== window && !find("lesson").querySelector("[role=alert]"))
    find("lesson").append(find("unsaved").content.cloneNode(true));
}

function questionOf(question) {
  const box = element("div", "question");
  box.append(element("p", "", question.text));
  question.choices.forEach((choice, number) => {
    const key = String(number + 1);
    const made = element("button", "choice", [[key, true], [" " + choice, false]]);
    made.dataset.answer = key;
    made.onclick = () => ask("lesson", { verb: "pick", answer: key });
    box.append(made);
  });
  if (!question.choices.length) {
    const input = document.createElement("input");
    input.id = "answer";
    input.inputMode = "numeric";
    input.setAttribute("aria-label", question.text.map(run => run[0]).join(""));
    input.oninput = () => {
      input.value = input.value.replace(/[^0-9]/g, "").slice(0, 9);
      if (input.value !== moment.picked) ask("lesson", { verb: "pick", answer: input.value });
    };
    const row = element("p", "quiet");
    row.append(input, " " + question.hint);
    box.append(row);
  }
  const ways = element("div", "ways");
  const confirm = way(question.confirm, "usual", "confirm");
  confirm.id = "confirm";
  ways.append(confirm, way(question.skip, "last", "dontKnow"));
  box.append(ways);
  return box;
}

function outcomeOf(outcome) {
  const box = element("div", "outcome");
  // The rule comes last: it is what stays in mind.
  for (const [role, text] of [["quiet", outcome.question], ["", outcome.verdict], ["", outcome.correction], ["", outcome.text]])
    if (text.length) box.append(element("p", role, text));
  return box;
}

const boxOf = each => each.getBoundingClientRect();

/** What scrolls the lesson, and between which heights its text is in sight once it has scrolled. */
function sightOf(section) {
  // On a phone the whole page scrolls: the bar leaves, and the cluster stays at the top.
  const isPage = getComputedStyle(section).overflowY === "visible";
  const margin = 10;
  // The buttons can stay at the lower edge.
  return { scroller: isPage ? document.scrollingElement : section, top: (isPage ? boxOf(canvas).height : boxOf(section).top) + margin,
           low: Math.min(innerHeight, boxOf(section.lastElementChild).top) - margin };
}

/** Scrolls as little as shows the question or the request, with the text that it is about, or what is said to an answer; and
 * the beginning of that in any case. */
function scrollToWhatMatters(section) {
  const replies = [...section.querySelectorAll(".outcome, .reply, .heading, .heading ~ .text, .waits")];
  const parts = replies.length ? replies : [...section.querySelectorAll("p.text, .request, .request ~ p, .question")];
  if (!section.lastElementChild) return;
  sightOf(section).scroller.scrollTop = 0;
  if (!parts.length) return;
  const { scroller, top, low } = sightOf(section);
  const wanted = Math.min(boxOf(parts[0]).top - top, boxOf(parts.at(-1)).bottom - low);
  // What is asked is seen in any case.
  const asked = section.querySelector(".question p") ?? (replies.length ? null : section.querySelector(".request"));
  scroller.scrollTop = Math.max(0, wanted, asked ? boxOf(asked).bottom - low : 0);
}

/** Brings an explanation into sight that ends below the edge, since its rule comes last. False if all are read. */
function readOn() {
  const section = find("lesson"), { scroller, top, low } = sightOf(section), before = scroller.scrollTop;
  const hidden = [...section.querySelectorAll(".outcome")].find(each => boxOf(each.lastElementChild).bottom > low + 10);
  if (hidden) scroller.scrollTop += Math.min(boxOf(hidden).bottom - low, low - top);
  return scroller.scrollTop > before;
}

/** Shows the lesson's card anew when it says something else. */
function showLesson() {
  introduction.follow(moment.target);
  if (!moment.lesson) return;
  const section = find("lesson");
  if (moment.lesson !== cardKey) {
    cardKey = moment.lesson;
    const card = ask("lesson", {}).card;
    site?.noteCard(card);
    const hadFocus = section.contains(document.activeElement);
    const player = find("player");
    player.classList.toggle("free", card.isTask);
    if (player.classList.toggle("introduced", card.isIntroduction)) {
      section.replaceChildren(...introduction.contentOf(card, site?.afterIntroduction));
      if (hadFocus) section.focus({ preventScroll: true });
      return;
    }
    const bars = element("div", "bars");
    for (let i = 0; i < card.steps; ++i) bars.append(element("i", i < card.at ? "past" : i === card.at ? "present" : ""));
    const ways = element("div", "ways");
    if (card.at === card.steps) ways.append(...site?.following(card.title) ?? []);
    if (card.comeBack) ways.append(way(card.comeBack, card.isComeBackUsual ? "usual" : "", "comeBack"));
    if (card.back) {
      const back = way(card.back, "", "back");
      back.disabled = !card.canGoBack;
      ways.append(back);
    }
    if (card.hint) ways.append(way(card.hint, "", "hint"));
    if (card.next) ways.append(way(card.next, card.isNextUsual ? "usual last" : "last", "next"));
    if (card.save) {
      const save = button(card.save, saveResult);
      save.id = "save";
      ways.append(save);
    }
    if (card.again) ways.append(way(card.again, "last", "again"));
    section.replaceChildren(element("h1", "", [[card.title, false]]), element("div", "place", [[card.place, false]]), bars,
      ...card.lines.map(line => element("p", line.role, line.text)),
      ...(card.question ? [questionOf(card.question)] : []), ...card.outcomes.map(outcomeOf),
      ...(card.showAgain ? [way(card.showAgain, "", "showAgain")] : []),
      ...(card.waits ? [element("p", "quiet waits", [[card.waits, false]])] : []), ways);
    scrollToWhatMatters(section);
    if (hadFocus) section.focus({ preventScroll: true });
  }
  const picked = moment.picked ?? "";
  /** @type {NodeListOf<HTMLElement>} */
  const choices = section.querySelectorAll(".choice");
  for (const choice of choices) choice.setAttribute("aria-pressed", String(choice.dataset.answer === picked));
  if (find("answer") && find("answer").value !== picked) find("answer").value = picked;
  if (find("confirm")) find("confirm").disabled = !picked;
}

/** Digits answer, Enter shows, Page Down and Page Up go on and back. False if the key means nothing here. */
function onLessonKey(event) {
  if (!moment.lesson || event.ctrlKey) return false;
  if (isIntroduced()) return introduction.takeKey(event);
  const isButton = event.target.tagName === "BUTTON";
  if (isUnseen() && /^(PageDown|Enter| )$/.test(event.key)) return true;
  if (event.key === "PageDown") ask("lesson", { verb: "next" });
  else if (event.key === "PageUp") ask("lesson", { verb: "back" });
  else if (event.key === "Enter" && !isButton) return ask("lesson", { verb: "enter" }).moved;
  else if (/^[0-9]$/.test(event.key) && event.target.tagName !== "INPUT") return ask("lesson", { verb: "digit", digit: Number(event.key) }).moved;
  else return false;
  return true;
}

function go(now) {
  const before = moment.lesson;
  program.tick(last ? (now - last) / 1000 : 0);
  last = now;
  isRunning = ask("moment").isPlaying;
  if (moment.lesson !== before) arrived = performance.now();
  if (isRunning) requestAnimationFrame(go);
}

// ---- The canvas.

const colors = new Map();
function color(number) {
  let text = colors.get(number);
  if (!text) colors.set(number, text = "#" + number.toString(16).padStart(8, "0"));
  return text;
}

function box(x, y, width, height, radius) {
  context.moveTo(x + radius, y);
  context.arcTo(x + width, y, x + width, y + height, radius);
  context.arcTo(x + width, y + height, x, y + height, radius);
  context.arcTo(x, y + height, x, y, radius);
  context.arcTo(x, y, x + width, y, radius);
  context.closePath();
}

/** Draws one shape whose numbers begin at `i`; gives back where the next order begins. */
const shapes = [
  null,
  (n, i) => { context.arc(n[i], n[i + 1], n[i + 2], 0, 2 * Math.PI); return i + 3; },
  (n, i) => { context.arc(n[i], n[i + 1], n[i + 2], n[i + 3], n[i + 3] + n[i + 4]); return i + 5; },
  (n, i) => {
    const end = i + 2 + 2 * n[i + 1];
    for (let at = i + 2; at < end; at += 2) context.lineTo(n[at], n[at + 1]);
    if (n[i]) context.closePath();
    return end;
  },
  (n, i) => {
    context.moveTo(n[i], n[i + 1]);
    context.bezierCurveTo(n[i + 2], n[i + 3], n[i + 4], n[i + 5], n[i + 6], n[i + 7]);
    return i + 8;
  },
  (n, i) => {
    const [x, y, width, height, radius, angle] = n.subarray(i, i + 6);
    if (angle) {
      context.save();
      context.translate(x + width / 2, y + height / 2);
      context.rotate(angle);
      box(-width / 2, -height / 2, width, height, radius);
      context.restore();
    } else {
      box(x, y, width, height, radius);
    }
    return i + 6;
  },
];

/** Begins a part: a rectangle of its own, from which nothing stands out. */
function beginPart(n, i) {
  context.restore();
  context.save();
  context.beginPath();
  context.rect(n[i], n[i + 1], n[i + 2], n[i + 3]);
  context.clip();
  context.translate(n[i], n[i + 1]);
  context.fillStyle = color(n[i + 4]);
  context.fillRect(0, 0, n[i + 2], n[i + 3]);
  return i + 5;
}

/** Lines have round ends, dashes flat ones, and a dash without length is a round dot. */
function setStroke(n, i) {
  const [line, width, dash, gap] = n.subarray(i + 1, i + 5);
  context.strokeStyle = color(line);
  context.lineWidth = width;
  context.lineCap = gap > 0 && dash > 0 ? "butt" : "round";
  context.lineJoin = "round";
  context.setLineDash(gap > 0 ? [dash || 0.001, gap] : []);
}

function draw() {
  const ratio = window.devicePixelRatio || 1;
  const width = Math.round(canvas.clientWidth * ratio), height = Math.round(canvas.clientHeight * ratio);
  if (canvas.width !== width || canvas.height !== height) [canvas.width, canvas.height] = [width, height];
  const at = program.draw();
  const n = new Float64Array(program.memory.buffer, at, program.drawSize());
  const text = decoder.decode(bytesAt(program.drawText(), program.drawTextSize()));
  context.setTransform(ratio, 0, 0, ratio, 0, 0);
  context.fontKerning = "none";
  context.save();
  for (let i = 0; i < n.length;) {
    const kind = n[i++];
    if (kind === 0) {
      i = beginPart(n, i);
    } else if (kind === 6) {
      const [x, y, size, weight, begin, end] = n.subarray(i + 5, i + 11);
      context.fillStyle = color(n[i]);
      context.font = `${weights[weight]} ${size}px ${family}`;
      context.fillText(text.slice(begin, end), x, y);
      i += 11;
    } else {
      context.beginPath();
      const next = shapes[kind](n, i + 5);
      if (n[i] % 256) {
        context.fillStyle = color(n[i]);
        context.fill();
      }
      if (n[i + 2] > 0 && n[i + 1] % 256) {
        setStroke(n, i);
        context.stroke();
      }
      i = next;
    }
  }
  context.restore();
}

/** Draws on another canvas for a while. */
function drawOn(other, show) {
  const own = [canvas, context];
  [canvas, context] = [other, other.getContext("2d", { alpha: false })];
  try { show(); } finally { [canvas, context] = own; }
}

/** Draws a line of the reader's over the picture: x and y in turn. */
function drawLine(points) {
  draw();
  context.beginPath();
  for (let i = 0; i < points.length; i += 2) context.lineTo(points[i], points[i + 1]);
  context.strokeStyle = "#d22";
  context.lineWidth = 3;
  context.setLineDash([8, 6]);
  context.stroke();
}

/** Lets a finger or the mouse draw a line while `isWanted` says so. `take` gets it, and says whether it was more than a click. */
function listenToLine(isWanted, take) {
  /** @type {number[]} */
  let line = [];
  // The click that ends the line is none on what lies there.
  let isEnding = false;
  const listen = event => {
    if (event.type === "click" ? !isEnding : !isWanted()) return;
    isEnding = false;
    event.stopImmediatePropagation();
    event.preventDefault();
    if (event.type === "pointerdown") { line = [event.offsetX, event.offsetY]; canvas.setPointerCapture(event.pointerId); ask("pause"); }
    else if (event.type === "pointermove" && line.length) { line.push(event.offsetX, event.offsetY); drawLine(line); }
    else if (event.type === "pointerup" && line.length) { isEnding = take(line); line = []; }
  };
  for (const kind of ["pointerdown", "pointermove", "pointerup", "click"]) canvas.addEventListener(kind, listen, true);
}

// ---- Names, for those who do not see the canvas.

function nameThings() {
  const group = find("things");
  const focused = group.contains(document.activeElement) ? document.activeElement : null;
  const items = ask("spoken").items ?? [];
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
    Object.assign(button.style, { left: x + "px", top: y + "px", width: width + "px", height: height + "px" });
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
function close() {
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
  const top = Math.min(y + height / 2 - element.offsetHeight / 2, canvas.clientHeight - element.offsetHeight - 8);
  element.style.left = Math.max(8, left) + "px";
  element.style.top = Math.max(8, top) + "px";
}

/** Shows what an answer offers: actions, or the rule behind the sentence. */
function offer(answer, byKey) {
  close();
  if (answer.rule) {
    find("ruleTitle").textContent = answer.rule.title;
    find("ruleText").textContent = answer.rule.text;
    open("rule", answer.place).focus();
  }
  if (!answer.offers?.length && !answer.questions?.length) return;
  const isLong = answer.offers.some(each => each.isMore);
  find("menu").replaceChildren(...answer.offers.map((each, number) => {
    const made = button(each.label, () => each.asksCommand ? askCommand(number, answer.place) : (close(), ask("take", { offer: number })));
    made.hidden = each.isMore;
    made.setAttribute("role", "menuitem");
    return made;
  }));
  for (const each of answer.questions ?? []) {
    const made = button(each.label, () => { close(); site.pose(each); });
    made.setAttribute("role", "menuitem");
    find("menu").insertBefore(made, find("menu").querySelector("[hidden]"));
  }
  if (isLong) {
    const more = button("…", () => {
      more.remove();
      for (const each of find("menu").children) each.hidden = false;
      settle();
    });
    more.setAttribute("aria-expanded", "false");
    find("menu").append(more);
  }
  const menu = open("menu", answer.place);
  if (byKey) menu.firstChild.focus();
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
  line.onkeydown = event => { if (event.key === "Enter") submit(); };
  find("submit").onclick = submit;
  open("command", place);
  line.focus();
}

/** Asks for a command to the server that leads, or to the first one. */
function askForLeader() {
  const rank = server => server.role === "leader" && !server.stopped ? server.currentTerm : -1;
  const leader = ask("state").state.servers.reduce((one, other) => rank(other) > rank(one) ? other : one);
  const answer = ask("select", { server: leader.id });
  const number = answer.offers?.findIndex(each => each.asksCommand) ?? -1;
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
  ":": askForLeader,
  "/": askForLeader,
};

function onKey(event) {
  // A sheet of the page around this one lies over it.
  if (find("player").hidden || document.querySelector(".sheet")) return;
  if (event.key === "Escape") return isIntroduced() && !isBoxOpen() ? site?.afterIntroduction.leave() : close();
  const step = { ArrowDown: "nextSibling", ArrowUp: "previousSibling" }[event.key];
  if (step && find("menu").contains(event.target)) {
    event.preventDefault();
    event.target[step]?.focus();
    return;
  }
  if (find("command").contains(event.target) || event.altKey || event.metaKey) return;
  if (onLessonKey(event)) return event.preventDefault();
  // The others lead away from an introduction, and a beginner would not know the way back.
  if (isIntroduced()) return;
  if (event.target.tagName === "INPUT") return;
  if (event.repeat && !repeated.test(event.key)) return event.preventDefault();
  // A button that has the focus is pressed by these keys.
  if (event.target.tagName === "BUTTON" && (event.key === " " || event.key === "Enter")) return;
  if (event.ctrlKey && event.key === "z") ask("undo");
  else if (/^[1-9]$/.test(event.key) && !event.ctrlKey) offer(ask("select", { server: Number(event.key) }), true);
  else if (keys[event.key] && (!event.ctrlKey || event.key.startsWith("Arrow"))) keys[event.key](event);
  else if (event.key === "Enter" && moment.selected) offer(ask("select", { server: moment.selected }), true);
  else return;
  event.preventDefault();
}

/** A press acts when it ends, like every click, so that a finger can scroll the page around this one. */
function listenToPointer() {
  const place = event => ({ x: event.offsetX, y: event.offsetY });
  let pressed = null, isDragging = false;
  const press = (at = null) => { pressed = at; isDragging = false; };
  canvas.addEventListener("pointerdown", event => press(event.isPrimary && !event.button ? place(event) : null));
  canvas.addEventListener("pointermove", event => {
    const far = 5;
    if (!isDragging && pressed && event.buttons && Math.abs(event.offsetX - pressed.x) > far) {
      isDragging = ask("part", pressed).part === "timeline";
      if (isDragging) canvas.setPointerCapture(event.pointerId);
      else pressed = null;
    }
    if (isDragging) ask("drag", place(event));
  });
  canvas.addEventListener("pointercancel", () => press());
  canvas.addEventListener("click", event => {
    const isPlay = isUnseen() && ask("part", place(event)).part === "controls";
    if (!isDragging && !isPlay) offer(ask("press", place(event)));
    press();
  });
}

function listen() {
  listenToPointer();
  // A tap beside what is open closes it; one on the cluster says itself what comes next.
  find("lesson").addEventListener("pointerdown", close);
  document.addEventListener("keydown", onKey);
  new ResizeObserver(look).observe(canvas);
  for (const query of ["(prefers-color-scheme: dark)", "(prefers-contrast: more)", "(prefers-reduced-motion: reduce)"])
    matchMedia(query).addEventListener("change", look);
  window.addEventListener("hashchange", obeyAddress);
  window.addEventListener("message", ({ data }) => {
    if (data?.raftarium === "seek") ask("seek", { event: data.event });
    if (data?.raftarium === "play" || data?.raftarium === "pause") ask(data.raftarium);
  });
}

/** Tells the program how large and in which colours to draw. */
function look() {
  const matches = query => matchMedia(query).matches;
  const isDark = root.dataset.theme ? root.dataset.theme === "dark" : matches("(prefers-color-scheme: dark)");
  const theme = matches("(prefers-contrast: more)") ? (isDark ? "highContrastDark" : "highContrastLight")
                                                    : isDark ? "dark" : "light";
  ask("look", { width: canvas.clientWidth, height: canvas.clientHeight, theme,
                reducedMotion: matches("(prefers-reduced-motion: reduce)") });
  settle();
}

/** An address can end in #event=120&branch=NAME&play&theme=dark. */
function obeyAddress() {
  const wanted = new URLSearchParams(location.hash.slice(1));
  const theme = wanted.get("theme") ?? settings.theme;
  if (theme === "light" || theme === "dark") root.dataset.theme = theme;
  look();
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

/** Shows a run or a lesson instead of what is there. */
function openRun(run, more) {
  cardKey = "";
  const answer = ask("open", { run, ...more });
  const isLesson = answer.lesson !== undefined;
  find("player").classList.toggle("taught", isLesson);
  if (!isLesson) find("player").classList.remove("introduced");
  find("lesson").hidden = !isLesson;
  if (!answer.error) look();
  // The first card was made while the lesson had no place yet.
  if (isLesson && !isIntroduced()) scrollToWhatMatters(find("lesson"));
  return answer;
}

async function start() {
  settings = JSON.parse(find("settings").textContent);
  canvas = find("canvas");
  context = canvas.getContext("2d", { alpha: false });
  const isSite = Boolean(find("library").textContent), packed = find("program").textContent;
  const code = isSite ? unpackedLzma(bytesIn(packed)) : await unpacked(packed);
  const imports = { page: { measure, ...patternCalls }, wasi_snapshot_preview1: surroundings };
  const [{ instance, module }] = await Promise.all([
    WebAssembly.instantiate(code, imports),
    ...weights.map(weight => document.fonts.load(`${weight} 16px "Inter Tabular"`)),
  ]);
  program = /** @type {any} */ (instance.exports);
  program._initialize();
  introduction = startIntroduction({ ask, find, element, button, way, listenToLine });
  find("player").hidden = false;
  if (isSite) {
    listen();
    site = startSite({ ask, find, element, button, give, unpacked, drawOn, listenToLine, openRun, offer, look, module });
    await site.run();
    performance.mark("alive");
    return becomesReady();
  }
  const run = find("run").textContent;
  must(openRun(run.startsWith('"') ? JSON.parse(run) : run, { settings, words: JSON.parse(find("words").textContent) }));
  obeyAddress();
  listen();
  performance.mark("alive");
  becomesReady();
}

document.addEventListener("DOMContentLoaded", () => start().catch(error => {
  // The storyboard tells the story without the program.
  root.classList.remove("alive");
  find("player").hidden = true;
  fails(error);
}));
ready.catch(error => console.error("Raftarium: " + error.message));
})();
