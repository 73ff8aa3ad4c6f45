// SPDX-License-Identifier: GPL-3.0-or-later
// The whole program as one page. It leads between the library, lessons and runs, and has the bar above the stage.
//
// Each lesson or run that the reader opens is a visit (keeping.js), and an entry of the browser's history that names it. So Back,
// Forward and a reload all do the same: they open the visit as it was kept. An entry without one opens what its address says.

import * as cluster from "./cluster.js";
import { button, element, find } from "./elements.js";
import * as explaining from "./explain.js";
import * as home from "./home.js";
import * as store from "./keeping.js";
import { library, loadLibrary, say, setLanguage, translated, words } from "./library.js";
import * as panels from "./panels.js";
import * as paper from "./paper.js";
import { ask, listenToLine, look, now, obeyAddress, offer, openRun } from "./player.js";
import * as practice from "./practice.js";
import { peek } from "./program.js";
import * as questions from "./questions.js";
import * as sharing from "./sharing.js";
import { closeSheet, notice, sheet } from "./sheets.js";

/** @typedef {import("./keeping.js").Visit} Visit */

let language = "en", isDrawing = false, lastCluster = "";
/** @type {Visit | null} What the program has open; nothing in the library. */
let visit = null;
/** @type {any} The log that is open: its files, and the text of a file that says what its lines mean. */
let log = null;
/** What the reader has said of the lines of logs, the latest first, as such files. */
let mappings = [];

// ---- Keeping the visit.

let keepTimer = 0, isDue = false, isEdited = false, isTooLarge = false;

/** Notes where the reader is, and what they have done. */
function keepVisit() {
  clearTimeout(keepTimer);
  keepTimer = 0;
  if (!visit || !isDue) return;
  isDue = false;
  if (!find("meaning").hidden) {
    visit.draft = explaining.draft();
  } else {
    const { run } = isEdited ? peek("whole") : { run: "" };
    if (run) Object.assign(visit, { source: { text: run, view: visit.source.view }, isChanged: true, isOwn: true });
    Object.assign(visit, { place: peek("place").place, tab: panels.tab, layout: now().layout });
  }
  isEdited = false;
  if (store.keepVisit(visit) || isTooLarge) return;
  isTooLarge = true;
  notice(say("noRoom"));
}

/** Phones end pages without a word, so the visit is kept soon after each change, and not only when the page is left. */
function noteChange(moment, what) {
  if (!visit) return;
  const isEdit = /^(act|take|partition|question|undo|redo)$/.test(what) && (moment.canUndo || moment.canRedo);
  // A lesson's place holds the reader's actions.
  isEdited ||= isEdit && !moment.lesson;
  isDue = true;
  if (what !== "moment") clearTimeout(keepTimer);
  if (what !== "moment" || !keepTimer) keepTimer = setTimeout(keepVisit, what === "moment" ? 3000 : 200);
}

// ---- The browser's history.

/** Adds an entry, or replaces the present one. */
export function remember(state, replaces = false, address = location.hash || "#") {
  try {
    history[replaces ? "replaceState" : "pushState"](state, "", address === "#" ? location.href.split("#")[0] : address);
  } catch {
    // A frame that has no address of its own has no history either.
  }
}

function leave() {
  keepVisit();
  closeSheet();
  practice.hide();
  drawLine(false);
  paper.showBar(null);
  visit = log = null;
  isEdited = isTooLarge = false;
  find("meaning").hidden = true;
  find("player").classList.remove("explaining", "unread");
}

function showHome(state = {}) {
  leave();
  find("player").hidden = true;
  ask("pause");
  home.show(state);
}

/** @param {{ name?: string, kind?: number, isMixed?: boolean }} wanted */
export function practise(wanted = {}, replaces = false) {
  practice.open(wanted);
  leave();
  find("player").hidden = true;
  ask("pause");
  home.hide();
  practice.show(replaces);
  scrollTo(0, 0);
}

export function goHome(state = {}) {
  remember(state, false, state.subject === "paper" ? "#paper=" + state.place.split("-")[0] : "#");
  showHome(state);
}

const lessonOf = number => library.lessons.find(each => each.number === number);

/** The text to open, and the rest of the request. */
function requestFor({ text, name, mayBeLog, lesson, scenario, introduction, files, mapping }, draft) {
  const settings = { all: true, own: !scenario };
  if (files) return ["", { settings, files, mapping: draft || mapping, kept: mappings }];
  if (text !== undefined) return [text, { settings, name, ...mayBeLog ? { kept: mappings } : {} }];
  const entry = lessonOf(lesson), runs = Object.fromEntries((entry?.names ?? []).map(each => [each, library.runs[each].run]));
  return [(introduction ? library.introduction : entry)?.markdown ?? library.runs[scenario]?.run ?? "", { settings, shipped: true, runs }];
}

/** Opens a visit where it was left. If it cannot be read, this throws, and what is open stays.
 * @param {Visit} next */
function show(next) {
  keepVisit();
  const { source } = next, [text, more] = requestFor(source, next.draft);
  const files = source.files ?? [{ name: source.name, text }];
  const arrive = () => {
    // The program has replaced what was open.
    isDue = false;
    leave();
    home.hide();
    visit = next;
    if (next.cluster) lastCluster = next.id;
    isDue = true;
    document.title = next.title + " – Raftarium";
    find("runTitle").textContent = next.title;
  };
  const answer = openRun(text, { words, ...more }, opened => {
    arrive();
    if (opened.isLog) log = { files, mapping: source.mapping ?? "", isExplained: opened.isExplained };
    panels.reset(opened.isLog === true, next.tab, Boolean(next.cluster));
    find("order").placeholder = next.cluster && !next.isChanged ? "set x 1" : "set x 4";
    if (next.entry) paper.showBar(paper.entryOf(next.entry), next.search);
    if (next.place) peek("resume", { place: next.place });
    if (next.layout) peek("layout", { name: next.layout });
  });
  // Words that nobody else uses can still be explained.
  if (answer.error && (!answer.saysNothing || source.mapping)) {
    // The program has forgotten how it read the log that stays open.
    if (visit?.source.files && visit !== next) show(visit);
    throw new Error(answer.error);
  }
  if (answer.error) arrive();
  if ((answer.error || log) && !source.files) next.source = { files };
  if (answer.error || next.draft !== undefined || (answer.saysLittle && !source.isSeen)) explainLog();
}

const newId = () => Date.now().toString(36) + Math.random().toString(36).slice(2, 6);

/** Shows a visit, as a new entry of the history or in place of the present one. Details in the library are only a step on
 * the way: Back leads to their list. */
export function enter(wanted, replaces = Boolean(history.state?.detail)) {
  const id = wanted.id ?? newId(), next = { id, address: "#saved=" + id, ...wanted };
  show(next);
  remember({ visit: id }, replaces, next.address);
  keepVisit();
}

/** Opens a run as the reader's own; false, and a notice, if it cannot be read. */
export function play(text, title, place = undefined) {
  try {
    enter({ title, source: { text }, place, isOwn: true });
  } catch (error) {
    notice(say("unreadable", error.message));
    return false;
  }
  return true;
}

/** A lesson begins at the `step`, from 0, or else where it was left. */
function visitOf(entry, step = undefined) {
  const title = translated(entry.title);
  if (!entry.number) return { title, address: "#scenario=" + entry.name, source: { scenario: entry.name } };
  const id = "lesson" + entry.number, left = store.visitOf(id)?.place ?? { at: store.progress()[entry.number]?.at };
  const place = step !== undefined ? { at: step } : left.isOver ? undefined : left;
  return { id, title, address: "#lesson=" + entry.number, source: { lesson: entry.number }, place };
}

/** The lesson for people who know nothing of Raft yet. */
const introduction = (at = 0) =>
  ({ id: "lesson0", title: translated(library.introduction.title), address: "#five-minutes", source: { introduction: true }, place: { at } });

export function begin(entry, step = undefined) {
  enter(visitOf(entry, step));
  if (entry.number) find("lesson").focus({ preventScroll: true });
}

/** The run of an entry of the library. Upright, its description takes the room of the panel.
 * @param {any} entry */
const readingOf = entry => ({ title: entry.title, address: entry.run === entry.key ? "#scenario=" + entry.run : "#paper=" + entry.key,
  source: { scenario: entry.run }, entry: entry.key, tab: entry.panel });

/** Opens that run, and plays the stretch that the entry is about.
 * @param {any} entry */
export function read(entry, replaces = false) {
  enter({ ...readingOf(entry), search: history.state?.search }, replaces);
  if (entry.run !== entry.key) paper.play(entry);
}

function keptVisit(id) {
  const found = store.visitOf(id);
  if (!found) throw new Error(say("notHere"));
  return found;
}

/** The visit that an address names; nothing for the library. */
async function namedBy(address) {
  const wanted = new URLSearchParams(address.slice(1)), name = wanted.get("scenario");
  const step = Number(wanted.get("step")) >= 1 ? Math.floor(Number(wanted.get("step"))) - 1 : undefined;
  if (wanted.has("five-minutes")) return { ...introduction(step), address };
  if (wanted.has("run")) return { ...await sharing.linked(wanted.get("run")), ...step === undefined ? {} : { place: { at: step } }, address };
  if (wanted.has("saved")) return keptVisit(wanted.get("saved"));
  if (!wanted.has("lesson") && !name) return null;
  const entry = name ? Object.hasOwn(library.runs, name) && { name, ...library.runs[name] } : lessonOf(Number(wanted.get("lesson")));
  if (!entry) throw new Error(name ? say("noScenario", name) : say("noLesson", wanted.get("lesson"), library.lessons.length));
  return { ...visitOf(entry, step), address };
}

export const visitNow = () => visit;
export const logNow = () => log;
export const introduce = () => enter(introduction());
/** @param {string} id */
export const reopen = id => sharing.attempt(() => enter(keptVisit(id)));

let navigations = 0;
/** Opens what an address names. With `state`, that stands in for the present entry of the history. */
export async function go(address, state = undefined) {
  const name = new URLSearchParams(address.slice(1)).get("exercise");
  if (name !== null) return practise({ name, isMixed: state?.isMixed }, Boolean(state));
  const place = new URLSearchParams(address.slice(1)).get("paper"), entry = place && paper.entryOf(place);
  if (place && !entry) throw new Error(say("noPlace", place));
  if (entry?.run) return read(entry, Boolean(state));
  if (place !== null) return state ? showHome({ subject: "paper", place, ...state }) : paper.showPlace(place);
  const navigation = ++navigations, named = await namedBy(address);
  // Unpacking a link takes a moment, in which the reader can go elsewhere.
  if (navigation !== navigations) return;
  named || !state ? enter(named, state && true) : showHome(state);
  obeyAddress();
}

/** Shows the present entry of the history. */
async function obey() {
  keepVisit();
  ++navigations;
  const state = history.state ?? {}, kept = state.visit && store.visitOf(state.visit);
  try {
    if (kept) return show(kept.source.lesson ? { ...kept, title: translated(lessonOf(kept.source.lesson).title) } : kept);
    // Somebody who arrives without an address gets a running cluster. The library is an entry that the page has made.
    if (!location.hash && !history.state) return cluster.beginUsual(true);
    await go(location.hash, state);
  } catch (error) {
    showHome();
    notice(say("unreadable", error.message));
  }
}

// ---- Logs of other Rafts.

/** With `replaces`, it stands in for the log that is open. */
export function openLog(files, mapping = "", more = {}, replaces = undefined) {
  const same = replaces ? { id: visit.id, address: visit.address } : {};
  enter({ ...same, title: files[0].name, source: { files, mapping, isSeen: replaces }, isOwn: true, ...more }, replaces);
}

/** Lets the reader say what the lines of the log mean, and keeps the answer for logs with such lines. */
export function explainLog() {
  keepVisit();
  const { files = log.files, mapping: old } = visit.source, place = visit.place, isRead = Boolean(log);
  closeSheet();
  find("player").hidden = false;
  find("player").classList.remove("taught", "introduced");
  find("lesson").hidden = true;
  explaining.open(files, (mapping, before) => sharing.attempt(() => {
    if (mapping === undefined && !isRead) {
      store.forget(visit.id);
      visit = null;
      remember({}, true, "#");
      return showHome();
    }
    if (mapping === undefined) return openLog(files, old, { place }, true);
    const others = mappings.filter(each => each !== before && each !== mapping);
    mappings = (mapping ? [mapping, ...others] : others).slice(0, 20);
    store.keep("mappings", JSON.stringify(mappings));
    return openLog(files, mapping, {}, true);
  }));
}

// ---- Lessons.

const leadTo = lesson => button(say("nextLesson", translated(lesson.title)), () => begin(lesson), "usual onward");

/** The button at the end of a lesson. After the last one, it leads to the first that is not done; after somebody else's, to all. */
export function following() {
  const { lessons } = library, at = lessons.findIndex(each => each.number === visit?.source.lesson), progress = store.progress();
  if (at < 0) return [button(say("home"), () => goHome(), "onward")];
  const kind = lessons[at].practice;
  return [leadTo(lessons[at + 1] ?? lessons.slice(0, at).find(each => !progress[each.number]?.done) ?? lessons[0]),
    ...kind === null ? [] : [button(say("practise"), () => practise({ kind }))]];
}

/** Where a reader can go from the introduction: to the course, or on with the cluster as it is. */
export const afterIntroduction = {
  course: () => leadTo(library.lessons[0]),
  leave: playOn,
  breaking: () => goHome({ subject: library.chapters.find(each => each.names.includes("votes-for-everybody")).title }),
};

/** Opens the run that is shown as one of the reader's own, at the same moment and without what comes later. */
function playOn() {
  const run = JSON.parse(sharing.ownRun());
  run.actions = run.actions.filter(each => each.event < run.view.moment.event);
  play(JSON.stringify(run), visit.title, run.view);
}

/** Notes how far a lesson has come. */
export function noteCard(card) {
  const number = visit?.source.lesson;
  if (number) store.noteProgress(number, { at: card.at < card.steps ? card.at : 0, done: store.progress()[number]?.done || card.isPassed });
}

// ---- The bar.

export function refresh(moment, what) {
  questions.follow(moment);
  noteChange(moment, what);
  if (visit?.entry) paper.count(moment.event);
  if (moment.event === undefined || !find("meaning").hidden) return;
  // Of a log, nobody knows more than its lines say.
  const isLog = moment.wrong !== null, isBroken = isLog ? moment.wrong > 0 : moment.broken > 0, safe = find("safe");
  const verdict = isLog || moment.isUnknown ? `${isBroken ? `✗ ${moment.wrong}` : "?"} ${say("safety")}` : say(isBroken ? "broken" : "safe");
  if (safe.textContent !== verdict) safe.textContent = verdict;
  safe.classList.toggle("broken", isBroken);
  if (what !== "moment") for (const each of find("runTools").children) each.disabled = !isPossible(each.dataset.tool);
  panels.refresh(moment, what);
  // Its place is free only in the ring.
  if (visit?.cluster && find("size").hidden === (moment.layout === "ring") && what !== "look") look();
}

/** Begins or ends drawing the line that parts the servers. */
function drawLine(isOn) {
  if (isOn === isDrawing) return;
  isDrawing = isOn;
  find("player").classList.toggle("drawing", isOn);
  isOn ? notice(say(now().layout === "rows" ? "moveRows" : "drawLine")) : find("notice").hidden = true;
}
function takeLine(line) {
  const answer = ask("partition", { line }), isClick = line.every((place, i) => Math.abs(place - line[i % 2]) < 9);
  // Rows are moved one at a time.
  if (answer.error || answer.layout !== "rows" || !isClick) drawLine(false);
  if (answer.error) notice(answer.error);
  return true;
}

function showKeys() {
  sheet(element("h2", "", [[say("keys"), false]]), panels.table(Object.entries(library.keys).map(([key, meaning]) => panels.row([key, translated(meaning)]))));
}

/** Sends a command to the leader. */
function order(event) {
  // While Chinese is being typed, Enter chooses the characters.
  if (event.key === "Enter" && !event.isComposing) cluster.sendToLeader();
}

/** Goes on to the next event of a kind. */
const showUntil = () => sheet(element("h2", "", [[say("until"), false]]), ...["election", "leader", "commit", "answer", "trouble", "deletion"].map(
  kind => button(say("until-" + kind), () => { closeSheet(); if (!ask("next", { kind }).moved) notice(say("notSoon")); }, "wide")));

/** What can be done with the whole cluster: in the bar, or where it is narrow, behind one button.
 * @type {[string, () => any][]} */
const runTools = [["cluster", () => offer(ask("cluster"), true)], ["partition", () => drawLine(!isDrawing)],
  ["healAll", () => ask("act", { action: { do: "healAll" } })], ["undo", () => ask("undo")], ["redo", () => ask("redo")], ["until", showUntil]];
const isPossible = name => ({ undo: now().canUndo, redo: now().canRedo })[name] ?? true;
const toolButtons = kind => runTools.map(([name, act]) => {
  const made = button(say(name), () => { closeSheet(); act(); }, kind);
  made.dataset.tool = name;
  made.disabled = !isPossible(name);
  return made;
});

/** The first of these languages that the page speaks, whatever the country. */
function languageAmong(wanted) {
  const known = Object.keys(library.languages), letters = tag => tag?.toLowerCase().split(/[-_]/)[0];
  return wanted.map(each => known.find(tag => letters(tag) === letters(each))).find(Boolean) ?? "en";
}

function languageButton(tag) {
  const made = button(library.languages[tag].name, () => {
    store.keep("language", language = tag);
    dress();
    home.show({ search: find("search").value });
    find("languages").firstChild.focus();
  });
  made.lang = tag;
  return made;
}

function dress() {
  setLanguage(language);
  find("languages").replaceChildren(...Object.keys(library.languages).filter(tag => tag !== language).map(languageButton));
  find("runTools").replaceChildren(...toolButtons(""));
  find("order").placeholder = "set x 4";
  for (const [id, text] of [["toHome", "library"], ["toCluster", "toCluster"], ["send", "send"], ["share", "share"], ["commandTitle", "command"], ["submit", "submit"]]) find(id).textContent = say(text);
  for (const [id, label] of [["more", "more"], ["order", "order"], ["keys", "keys"], ["lesson", "aLesson"], ["things", "things"]])
    find(id).setAttribute("aria-label", say(label));
  panels.dress();
}

/** On a web server, the page can be installed, and then needs no network. */
function offerOffline() {
  if (!document.querySelector("link[rel=manifest]")) return;
  addEventListener("beforeinstallprompt", offered => home.offerInstallation(offered));
  addEventListener("appinstalled", () => navigator.storage?.persist?.());
  try {
    navigator.serviceWorker.register("offline.js").catch(() => {});
  } catch {
    // Browsers have service workers only over HTTPS, and not in every frame. The page works without.
  }
}

export async function run() {
  await loadLibrary();
  language = languageAmong([store.kept("language"), ...navigator.languages, navigator.language]);
  mappings = [store.keptJson("mappings")].flat().filter(each => typeof each === "string");
  const theme = store.kept("colours");
  if (theme === "dark" || theme === "light") document.documentElement.dataset.theme = theme;
  find("player").classList.add("whole");
  home.listen();
  panels.listen();
  sharing.listen();
  dress();
  find("toHome").onclick = () => goHome();
  find("toCluster").onclick = () => lastCluster ? reopen(lastCluster) : cluster.beginUsual();
  find("send").onclick = cluster.sendToLeader;
  find("more").onclick = () => sheet(...toolButtons("wide"));
  find("keys").onclick = showKeys;
  find("safe").onclick = panels.showSafety;
  find("order").onkeydown = order;
  history.scrollRestoration = "manual";
  addEventListener("popstate", obey);
  addEventListener("pagehide", keepVisit);
  document.addEventListener("visibilitychange", keepVisit);
  addEventListener("keydown", event => { if (event.key === "Escape") { closeSheet(); drawLine(false); } });
  listenToLine(() => isDrawing, takeLine);
  document.documentElement.className = "alive";
  await obey();
  offerOffline();
}

export const layout = () => find("player").matches(".explaining, .taught") ? { keptCorner: cluster.showSize() } : panels.layout();
export const openPanel = panels.open;
export { begin as beginCluster, dressCard, send } from "./cluster.js";
export const open = text => sharing.openText(String(text), say("sharedRun"));
export { link } from "./sharing.js";
export { pose, prove } from "./questions.js";
