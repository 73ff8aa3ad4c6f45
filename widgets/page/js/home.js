// SPDX-License-Identifier: GPL-3.0-or-later
// The library: lessons, scenarios by subject, the reader's own runs, and a new cluster.

import { button, element, find, plain } from "./elements.js";
import * as store from "./keeping.js";
import { library, lookUp, say, translated, words } from "./library.js";
import * as paper from "./paper.js";
import { ask, drawOn, site } from "./player.js";
import { peek } from "./program.js";

const nameOf = entry => entry.id ?? entry.name ?? "lesson " + entry.number;
/** Whether an entry's details lie over the list, instead of beside it. */
const isNarrow = () => matchMedia("(max-width: 60em)").matches;
let subject = "lessons", place = "", chosen = null, progress = {}, scrolled = 0;
/** @type {any} The browser's offer to install the page. */
let installation = null;
const stateOf = entry => entry.number ? progress[entry.number] : undefined;

function entriesOf(wanted) {
  const scenarios = library.chapters.flatMap(chapter => chapter.names.map(name => ({ name, chapter, ...library.runs[name] })));
  if (wanted === "ownRuns") return store.ownRuns();
  const isChallenge = wanted === "challenges";
  return isChallenge || wanted === "lessons" ? library.lessons.filter(each => each.isChallenge === isChallenge) : scenarios.filter(each => each.chapter.title === wanted);
}

const timeOf = run => new Date(run.time).toLocaleString(document.documentElement.lang, { dateStyle: "short", timeStyle: "short" });

/** Shows the page as an entry of the browser's history has it: with its `subject`, its `place` in the paper, its `search`,
 * and on a phone the open `detail`. */
export function show(state = {}) {
  const isBack = find("home").hidden;
  find("home").hidden = false;
  progress = store.progress();
  subject = state.subject ?? subject;
  if (subject !== "paper" && !entriesOf(subject).length) subject = "lessons";
  place = state.place ?? store.kept("paper") ?? "";
  find("search").value = state.search ?? "";
  document.title = "Raftarium";
  find("search").placeholder = say("search");
  find("search").setAttribute("aria-label", say("search"));
  find("colours").textContent = say("colours");
  const [about, start] = find("introduction").children;
  about.textContent = translated(library.about);
  start.textContent = translated(library.introduction.title);
  start.onclick = site.introduce;
  find("detail").classList.toggle("open", Boolean(state.detail));
  showSubjects();
  showEntries(state.detail);
  if (state.detail === "cluster") askCluster();
  if (subject === "paper" && !state.search) {
    for (const each of [window, find("entries")]) each.scrollTo(0, 0);
    find("entries").querySelector("[aria-current=true]")?.scrollIntoView({ block: "center" });
  } else if (isBack) {
    scrollTo(0, scrolled);
  }
}

export function hide() {
  if (!find("home").hidden) scrolled = scrollY;
  find("home").hidden = true;
  find("detail").classList.remove("open");
}

function showSubjects() {
  const subjects = find("subjects"), runs = store.ownRuns();
  const next = library.lessons.find(each => !stateOf(each)?.done) ?? library.lessons[0];
  const add = (label, count, key) => {
    const made = element("button", "");
    made.append(plain("span", "", label), plain("small", "", String(count)));
    made.setAttribute("aria-current", String(subject === key));
    made.onclick = () => {
      if (key === "paper") return paper.showPlace(store.kept("paper") ?? "");
      chosen = null;
      site.remember({ subject: key }, true, "#");
      show({ subject: key });
      const behavior = matchMedia("(prefers-reduced-motion: reduce)").matches ? "auto" : "smooth";
      if (isNarrow()) find("entries").scrollIntoView({ behavior });
    };
    subjects.append(made);
  };
  subjects.replaceChildren(button(say("labelled", say(stateOf(next) ? "continue" : "begin"), translated(next.title)), () => site.begin(next), "usual"),
    ...runs.slice(0, 1).map(run => button(say("continueRun", run.title), () => site.reopen(run.id), "wide")),
    button(say("newCluster"), () => { openDetail("cluster"); askCluster(); }), button(say("openFile"), () => find("file").click()));
  if (runs.length) add(say("ownRuns"), runs.length, "ownRuns");
  subjects.append(plain("h2", "", say("learn")));
  add(say("paper"), "", "paper");
  for (const key of ["lessons", "challenges"]) {
    const all = entriesOf(key);
    add(say(key), say("ofAll", all.filter(each => stateOf(each)?.done).length, all.length), key);
  }
  subjects.append(button(say("practise"), () => site.practise()), plain("h2", "", say("scenarios")));
  for (const chapter of library.chapters) add(translated(chapter.title), chapter.names.length, chapter.title);
  subjects.append(plain("p", "", say(store.isKept ? "offline" : "notKept")));
  if (installation) subjects.append(button(say("install"), () => { installation.prompt(); offerInstallation(null); }, "wide"));
}

export function offerInstallation(offer) {
  installation = offer;
  if (!find("home").hidden) showSubjects();
}

/** On a phone the details are a page of their own, from which Back leads to the list. */
function openDetail(name) {
  if (!isNarrow()) return;
  site.remember({ subject, detail: name }, find("detail").classList.contains("open"));
  find("detail").classList.add("open");
}

function closeDetail() {
  find("detail").classList.remove("open");
  if (history.state?.detail) history.back();
}

function showEntries(wanted = chosen && nameOf(chosen)) {
  const search = find("search").value.replace(/\s+/g, " ").trim();
  if (find("home").classList.toggle("listing", Boolean(search) || subject === "paper"))
    return find("entries").replaceChildren(...search ? paper.hits(search) : paper.listAt(place));
  const entries = entriesOf(subject);
  find("entries").replaceChildren(...entries.map(entry => {
    const made = element("button", "");
    made.append(plain("span", "", (stateOf(entry)?.done ? "✓ " : "") + (entry.id ? entry.title : translated(entry.title))),
      plain("small", "", entry.id ? timeOf(entry) : entry.section ?? ""));
    made.onclick = () => { openDetail(nameOf(entry)); showDetail(entry); find("detail").focus(); };
    made.ondblclick = () => entry.id ? site.reopen(entry.id) : site.begin(entry);
    made.dataset.name = nameOf(entry);
    return made;
  }));
  showDetail(entries.find(each => nameOf(each) === wanted) ?? entries.find(each => !stateOf(each)?.done) ?? entries[0]);
}

function choicesOf(...buttons) {
  const choices = element("div", "choices");
  choices.append(...buttons, button(say("back"), closeDetail, "back"));
  return choices;
}

function showDetail(entry) {
  chosen = entry;
  const detail = find("detail");
  for (const each of find("entries").children) each.setAttribute("aria-current", String(each.dataset.name === nameOf(entry)));
  if (entry.id) {
    const remove = () => { store.forget(entry.id); closeDetail(); show(); };
    return detail.replaceChildren(plain("h2", "", entry.title), plain("p", "quiet", timeOf(entry)), plain("p", "", say("keptRun")),
      choicesOf(button(say("continue"), () => site.reopen(entry.id), "usual"), button(say("remove"), remove)));
  }
  const picture = document.createElement("canvas"), state = stateOf(entry);
  picture.id = "preview";
  picture.setAttribute("role", "img");
  const about = entry.number ? `${say("lesson", entry.number)} · ${entry.section} · ${say("minutes", entry.minutes)}` : translated(entry.chapter.title);
  detail.replaceChildren(picture, plain("h2", "", translated(entry.title)), plain("p", "quiet", about), plain("p", "", translated(entry.text)),
    choicesOf(button(say(state && (state.at || !state.done) ? "continue" : "begin"), () => site.begin(entry), "usual"),
      ...(state ? [button(say("Start again"), () => site.begin(entry, 0))] : [])));
  drawPreview();
}

/** A picture of where the run leads; of a lesson, where it begins: the rest would answer its questions. */
function drawPreview() {
  const picture = find("preview"), run = library.runs[chosen?.name ?? chosen?.scenario];
  if (!run || !picture?.clientWidth) return;
  peek("open", { run: run.run, words, shipped: true, settings: { parts: ["stage"] } });
  const { sentence } = chosen.number ? ask("seek", { event: chosen.begins }) : ask("end");
  picture.setAttribute("aria-label", chosen.number ? translated(chosen.title) : sentence ?? "");
  drawOn(picture);
}

/** Asks for the cluster that a run of one's own begins with. */
function askCluster() {
  if (find("home").classList.contains("listing")) show({ subject: "lessons" });
  const fields = { servers: [1, 3, 5, 7, 9], preset: library.presets.map(([name]) => name), clients: [0, 1, 3, 10], load: [0, 5, 20, 100], weather: ["calm", "rough", "storm"] };
  const usual = { servers: 5, clients: 0, load: 0 };
  const inputs = Object.entries(fields).map(([name, values]) => {
    const label = plain("label", "", say(name));
    const select = document.createElement("select");
    select.id = "new-" + name;
    const textOf = value => name === "preset" ? `${translated(new Map(library.presets).get(value))} (${value})` : say(String(value));
    for (const value of values) select.add(new Option(textOf(value), String(value), false, value === usual[name]));
    label.append(select);
    return label;
  });
  const value = name => find("new-" + name).value;
  const start = button(say("begin"), () => {
    const cluster = { servers: Number(value("servers")), seed: Math.floor(Math.random() * 1e9), preset: value("preset"), weather: value("weather") };
    const load = { rate: Number(value("load")), clients: Number(value("clients")) };
    if (load.rate || load.clients) cluster.load = load;
    site.beginCluster(cluster, undefined, true);
  }, "usual");
  find("detail").replaceChildren(plain("h2", "", say("newCluster")), ...inputs, choicesOf(start));
  // On a phone, a list that gets the focus opens at once.
  (isNarrow() ? find("detail") : find("new-servers")).focus();
}

export function listen() {
  // The index is made while the reader thinks of the first word.
  find("search").onfocus = () => setTimeout(() => lookUp({ find: "" }), 50);
  find("search").oninput = () => {
    showEntries(null);
    find("entries").scrollTo(0, 0);
    site.remember({ subject, place, search: find("search").value }, true);
  };
  // On a phone, that takes the keyboard away from the hits.
  find("search").onkeydown = event => {
    if (event.key !== "Enter" || event.isComposing) return;
    event.preventDefault();
    find("entries").querySelector(".card")?.focus();
  };
  find("colours").onclick = () => {
    const root = document.documentElement;
    const isDark = root.dataset.theme ? root.dataset.theme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
    root.dataset.theme = isDark ? "light" : "dark";
    store.keep("colours", root.dataset.theme);
    drawPreview();
  };
  addEventListener("resize", drawPreview);
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", drawPreview);
}
