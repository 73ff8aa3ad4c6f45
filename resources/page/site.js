// SPDX-License-Identifier: GPL-3.0-or-later
// The whole program as one page: its first page, the bar and the panels beside the stage, and links that hold a run.

/** @param {any} shell What page.js lends. */
// eslint-disable-next-line
function startSite(shell) {
const { ask, find, element, button, give, unpacked, drawOn, openRun, offer } = shell;
const decoder = new TextDecoder();
const mostBytes = 8e6, mostLogBytes = 64e6;
let library, words = {}, language = "en", title = "", progress = {}, isKept = true, subject = "lessons", chosen = null;
let tab = "why", seen = "", isDrawing = false;
/** @type {any} The log that is open: its files, and the text of a file that says what its lines mean. */
let log = null;
/** What the reader has said of the lines of logs, the latest first, as such files. */
let mappings = [];
let explain, questions;

// ---- What the browser keeps. In some frames and modes it keeps nothing, which is said.

function kept(name) {
  try { return localStorage.getItem("raftarium." + name); } catch { isKept = false; return null; }
}
function keep(name, value) {
  try { localStorage.setItem("raftarium." + name, value); } catch { isKept = false; }
}

/** A text of the page in its language, with its places filled. */
const say = (key, ...values) => {
  const source = library.ui[key] ?? key;
  return (words[source] ?? source).replace(/%(\d)/g, (place, number) => values[number - 1] ?? place);
};
const translated = text => words[text] ?? text;

let noticeEnds = 0;
function notice(text) {
  const box = find("notice");
  box.textContent = text;
  box.hidden = false;
  clearTimeout(noticeEnds);
  noticeEnds = setTimeout(() => { box.hidden = true; }, 5000);
}

/** A dialog of the page's own. */
function sheet(...content) {
  closeSheet();
  const box = element("div", "sheet");
  box.setAttribute("role", "dialog");
  box.tabIndex = -1;
  const way = element("p", "");
  way.append(button(say("close"), closeSheet));
  box.append(...content, way);
  document.body.append(box);
  box.focus();
  return box;
}
function closeSheet() {
  const box = document.querySelector(".sheet");
  box?.dispatchEvent(new Event("close"));
  box?.remove();
}

// ---- The first page.

const lessonOf = number => library.lessons.find(each => each.number === number);
const stateOf = lesson => progress[lesson.number];

/** How well an entry fits a search, as in the program: 1 is best, 0 does not fit. Exact titles, words of titles, other words. */
function searchRank(search, entry) {
  const wordsIn = text => (text ?? "").toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  const wanted = wordsIn(search), title = wordsIn(translated(entry.title)), name = wordsIn(entry.name ?? String(entry.number)), text = wordsIn(translated(entry.text));
  // Numbers are found whole: 8 is not in 18.
  const isIt = (word, each) => /^\p{N}+$/u.test(each) ? word === each : word?.startsWith(each);
  const placeIn = words => words.findIndex((_, at) => wanted.every((each, i) => isIt(words[at + i], each)));
  const areIn = words => wanted.every(each => words.some(word => isIt(word, each)));
  const all = [...title, ...text];
  if (title.join() === wanted.join()) return 1;
  if (placeIn(title) >= 0) return (placeIn(title) === 0 ? 1000 : 2000) + title.length;
  if (placeIn(name) >= 0) return 2000 + title.length;
  if (areIn(title) || areIn(name)) return 3000 + title.length;
  if (placeIn(all) >= 0) return 4000;
  if (areIn(all)) return 5000;
  return wanted.every(each => /^\p{N}/u.test(each) ? areIn(all) : all.join(" ").includes(each)) ? 6000 : 0;
}

function entriesOf(wanted, search) {
  const scenarios = library.chapters.flatMap(chapter => chapter.names.map(name => ({ name, chapter, ...library.runs[name] })));
  if (search) {
    const ranked = [...library.lessons, ...scenarios].map(entry => ({ entry, rank: searchRank(search, entry) }));
    return ranked.filter(each => each.rank).sort((a, b) => a.rank - b.rank).map(each => each.entry);
  }
  const isChallenge = wanted === "challenges";
  return isChallenge || wanted === "lessons" ? library.lessons.filter(each => each.isChallenge === isChallenge) : scenarios.filter(each => each.chapter.title === wanted);
}

function showHome() {
  closeSheet();
  find("player").hidden = true;
  find("home").hidden = false;
  ask("pause");
  document.title = "Raftarium";
  find("search").placeholder = say("search");
  find("search").setAttribute("aria-label", say("search"));
  find("language").textContent = say("otherLanguage");
  find("colours").textContent = say("colours");
  const [about, start] = find("introduction").children;
  about.textContent = translated(library.about);
  start.textContent = translated(library.introduction.title);
  start.onclick = introduce;
  const subjects = find("subjects");
  const next = library.lessons.find(each => !stateOf(each)?.done) ?? library.lessons[0];
  const add = (label, count, key) => {
    const made = element("button", "", [[label, false]]);
    made.append(element("small", "", [[String(count), false]]));
    made.setAttribute("aria-current", String(subject === key));
    made.onclick = () => {
      subject = key;
      find("search").value = "";
      chosen = null;
      showHome();
      if (innerWidth <= 960) find("entries").scrollIntoView({ behavior: "smooth" });
    };
    subjects.append(made);
  };
  subjects.replaceChildren(button(`${say(stateOf(next) ? "continue" : "begin")}: ${translated(next.title)}`, () => begin(next), "usual"),
    button(say("newCluster"), askCluster), button(say("openFile"), () => find("file").click()),
    element("h2", "", [[say("learn"), false]]));
  for (const key of ["lessons", "challenges"]) {
    const all = entriesOf(key, "");
    add(say(key), say("ofAll", all.filter(each => stateOf(each)?.done).length, all.length), key);
  }
  subjects.append(element("h2", "", [[say("scenarios"), false]]));
  for (const chapter of library.chapters) add(translated(chapter.title), chapter.names.length, chapter.title);
  subjects.append(element("p", "", [[say(isKept ? "offline" : "notKept"), false]]));
  showEntries();
}

function showEntries() {
  const entries = entriesOf(subject, find("search").value.trim().toLowerCase());
  find("entries").replaceChildren(...entries.map(entry => {
    const state = entry.number && stateOf(entry);
    const made = element("button", "", [[(state?.done ? "✓ " : "") + translated(entry.title), false]]);
    made.append(element("small", "", [[entry.section ?? "", false]]));
    made.onclick = () => { showDetail(entry); find("detail").classList.add("open"); find("detail").focus(); };
    made.ondblclick = () => begin(entry);
    made.dataset.name = entry.name ?? "lesson " + entry.number;
    return made;
  }));
  if (!chosen || !entries.includes(chosen)) showDetail(entries.find(each => !each.number || !stateOf(each)?.done) ?? entries[0]);
}

function showDetail(entry) {
  chosen = entry;
  const detail = find("detail");
  if (!entry) return detail.replaceChildren(element("p", "", [[say("nothingFound"), false]]));
  for (const each of find("entries").children)
    each.setAttribute("aria-current", String(each.dataset.name === (entry.name ?? "lesson " + entry.number)));
  const picture = document.createElement("canvas");
  picture.id = "preview";
  picture.setAttribute("role", "img");
  const choices = element("div", "choices");
  const state = entry.number && stateOf(entry);
  choices.append(button(say(state && (state.at || !state.done) ? "continue" : "begin"), () => begin(entry), "usual"),
    ...(state ? [button(say("Start again"), () => { progress[entry.number] = { at: 0, done: state.done }; begin(entry); })] : []),
    button(say("back"), () => detail.classList.remove("open"), "back"));
  const about = entry.number ? `${say("lesson", entry.number)} · ${entry.section} · ${say("minutes", entry.minutes)}` : translated(entry.chapter.title);
  detail.replaceChildren(picture, element("h2", "", [[translated(entry.title), false]]), element("p", "quiet", [[about, false]]),
    element("p", "", [[translated(entry.text), false]]), choices);
  // A picture of where the run leads; of a lesson, where it begins: the rest would answer its questions.
  const run = library.runs[entry.name ?? entry.scenario];
  if (run) drawOn(picture, () => {
    const answer = ask("open", { run: run.run, words, shipped: true, settings: { parts: ["stage"] } });
    if (!answer.error) shell.look();
    entry.number ? ask("seek", { event: entry.begins }) : ask("end");
    picture.setAttribute("aria-label", ask("moment").sentence ?? "");
  });
}

/** Asks for the cluster that a run of one's own begins with. */
function askCluster() {
  const fields = { servers: [1, 3, 5, 7, 9], preset: library.presets, clients: [0, 1, 3, 10], load: [0, 5, 20, 100], weather: ["calm", "rough", "storm"] };
  const usual = { servers: 5, clients: 0, load: 0 };
  const inputs = Object.entries(fields).map(([name, values]) => {
    const label = element("label", "", [[say(name), false]]);
    const select = document.createElement("select");
    select.id = "new-" + name;
    for (const value of values) select.add(new Option(say(String(value)), String(value), false, value === usual[name]));
    label.append(select);
    return label;
  });
  const value = name => find("new-" + name).value;
  const start = button(say("begin"), () => {
    const cluster = { servers: Number(value("servers")), seed: Math.floor(Math.random() * 1e9), preset: value("preset"), weather: value("weather") };
    const load = { rate: Number(value("load")), clients: Number(value("clients")) };
    if (load.rate || load.clients) cluster.load = load;
    find("detail").classList.remove("open");
    play(JSON.stringify({ format: "raftarium", version: "1.0", cluster, actions: [] }), say("newCluster"), { own: true }) && ask("play");
  }, "usual");
  const choices = element("div", "choices");
  choices.append(start, button(say("back"), () => find("detail").classList.remove("open"), "back"));
  find("detail").replaceChildren(element("h2", "", [[say("newCluster"), false]]), ...inputs, choices);
  find("detail").classList.add("open");
  find("new-servers").focus();
}

// ---- A run or a lesson.

/** The text of a file, whatever program has written or packed it. */
async function textOf(file) {
  let bytes = new Uint8Array(await file.arrayBuffer());
  if (bytes[0] === 0x1f && bytes[1] === 0x8b)
    bytes = new Uint8Array(await bytesOf(through(bytes, new window["DecompressionStream"]("gzip")), mostLogBytes));
  const isWide = (bytes[0] === 0xff && bytes[1] === 0xfe) || (bytes[0] === 0xfe && bytes[1] === 0xff);
  return new TextDecoder(isWide ? (bytes[0] === 0xff ? "utf-16le" : "utf-16be") : "utf-8").decode(bytes);
}

/** Opens files of the reader; several are one log, a file a server.
 * @param {FileList | undefined} list */
async function openFiles(list) {
  try {
    const all = await Promise.all([...list ?? []].map(async file => ({ name: file.name, text: await textOf(file) })));
    // Browsers add to the names of what they save: "lab (1).raftmap.json".
    const isMapping = file => /\.raftmap(\.\w+)?$/i.test(file.name);
    const files = all.filter(each => !isMapping(each)), mapping = all.find(isMapping)?.text;
    const before = find("player").hidden ? null : log;
    if (mapping !== undefined && files.length) openLog(files, mapping);
    else if (mapping !== undefined && before) openLog(before.files, mapping) || openLog(before.files, before.mapping);
    else if (mapping !== undefined) notice(say("mappingAlone"));
    else if (files.length === 1) openText(files[0].text, files[0].name);
    else if (files.length) openLog(files);
  } catch (error) {
    notice(say("unreadable", error.message));
  }
}

const openLog = (files, mapping = "", isSeen = false) => play("", files[0].name, { own: true }, { files, mapping, kept: mappings, isSeen });

/** Lets the reader say what the lines of a log mean, and keeps the answer for logs with such lines. */
function explainLog(files) {
  const event = log && ask("moment").event;
  closeSheet();
  find("home").hidden = true;
  find("player").hidden = false;
  find("player").classList.remove("taught");
  find("lesson").hidden = true;
  explain(files, (mapping, before) => {
    if (mapping === undefined) return log ? openLog(log.files, log.mapping, true) && ask("seek", { event }) : showHome();
    const others = mappings.filter(each => each !== before && each !== mapping);
    mappings = (mapping ? [mapping, ...others] : others).slice(0, 20);
    keep("mappings", JSON.stringify(mappings));
    openLog(files, mapping, true);
  });
}

/** What is drawn: beside the stage the logs, where there is room, or what is asked for. */
const partsWith = (extra = []) =>
  ["stage", "sentence", ...(innerHeight > innerWidth || extra.length ? extra : ["logs"]), "timeline", "controls"];

/** Shows a run; false, and a notice, if it cannot be read. */
function play(run, name, settings, more = {}) {
  closeSheet();
  find("home").hidden = find("meaning").hidden = true;
  find("player").hidden = false;
  find("player").classList.remove("explaining", "unread");
  const answer = openRun(run, { words, settings: { all: true, parts: partsWith(), ...settings }, ...more });
  const isLog = answer.isLog === true;
  const files = more.files ?? [{ name: more.name, text: run }];
  log = isLog ? { files, mapping: more.mapping ?? "", isExplained: answer.isExplained } : null;
  if (answer.error) {
    showHome();
    // Words that nobody else uses can still be explained.
    answer.saysNothing && !more.mapping ? explainLog(files) : notice(say("unreadable", answer.error));
    return false;
  }
  title = name;
  document.title = name + " – Raftarium";
  find("runTitle").textContent = name;
  find("detail").classList.remove("open");
  seen = "";
  // Only a log has lines.
  find("tabs").querySelector("[data-panel=lines]").hidden = !isLog;
  if (isLog !== (tab === "lines")) tab = isLog ? "lines" : "why";
  refresh(answer);
  if (answer.saysLittle && !more.isSeen) explainLog(files);
  return true;
}

function begin(entry) {
  // Opening a lesson notes its first step.
  const at = (entry.number && stateOf(entry)?.at) || 0;
  const run = library.runs[entry.name];
  const more = { shipped: true, runs: entry.number ? Object.fromEntries(entry.names.map(name => [name, library.runs[name].run])) : {} };
  if (!play(entry.number ? entry.markdown : run.run, translated(entry.title), {}, more)) return;
  history.replaceState(null, "", entry.number ? "#lesson=" + entry.number : "#scenario=" + entry.name);
  if (at && at < ask("lesson", {}).card.steps) ask("lesson", { verb: "go", step: at });
}

/** Begins with the lesson for people who know nothing of Raft yet. */
function introduce() {
  const { title, markdown } = library.introduction;
  if (play(markdown, translated(title), {}, { shipped: true })) history.replaceState(null, "", "#five-minutes");
}

/** The button that leads from the end of a lesson to the next one; none after the last, and after lessons of others. */
function following(title) {
  const next = library.lessons[library.lessons.findIndex(each => translated(each.title) === title) + 1];
  return next && next !== library.lessons[0] ? [button(say("nextLesson", translated(next.title)), () => begin(next), "usual")] : [];
}

/** Where a reader can go from there: to the course, or on with the cluster as it is. */
const afterIntroduction = {
  course: () => begin(lessonOf(1)),
  leave: playOn,
  breaking: () => { subject = breakingChapter(); chosen = null; history.replaceState(null, "", "#"); showHome(); },
};
const breakingChapter = () => library.chapters.find(each => each.names.includes("votes-for-everybody")).title;

/** Opens the run that is shown as one of the reader's own, at the same moment and without what comes later. */
function playOn() {
  const { event } = ask("moment");
  const run = JSON.parse(ownRun());
  run.actions = run.actions.filter(each => each.event < event);
  if (play(JSON.stringify(run), title, { own: true })) {
    ask("seek", { event });
    history.replaceState(null, "", "#");
  }
}

/** Notes how far a lesson has come. */
function noteCard(card) {
  const entry = library.lessons.find(each => translated(each.title) === card.title || each.title === card.title);
  if (!entry || find("home").hidden === false) return;
  const before = progress[entry.number];
  progress[entry.number] = { at: card.at < card.steps ? card.at : 0, done: before?.done || card.isPassed };
  keep("lessons", JSON.stringify(progress));
}

/** Opens what somebody made: a run, a lesson, or an exported page. It can only ever be data. */
function openText(text, name) {
  // A log can be longer than a run or a page.
  const isTesters = text.slice(0, 1000).includes("<title>Porcupine</title>");
  const isLog = isTesters || !/^\s*[<{]/.test(text.slice(0, 1000)) || /^.*\}\s*\n\s*\{/.test(text.slice(0, 100000));
  if (text.length > (isLog ? mostLogBytes : mostBytes)) return notice(say("tooLarge"));
  const link = text.trim().match(/#run=([\w-]+)/);
  if (link && !text.trim().startsWith("{") && !text.trim().startsWith("<")) return openLink(link[1]);
  if (!isTesters && /^\s*<!doctype html/i.test(text)) {
    const inside = new DOMParser().parseFromString(text, "text/html").getElementById("run")?.textContent;
    if (!inside) return notice(say("unreadable", name));
    text = inside.startsWith('"') ? JSON.parse(inside) : inside;
  }
  if (play(text, titleIn(text) ?? name, { own: true }, isLog ? { name, kept: mappings } : { name })) history.replaceState(null, "", "#");
}
function titleIn(text) {
  try { return JSON.parse(text).title || null; } catch { return text.match(/^# (.*)/m)?.[1] ?? null; }
}

// ---- Links that hold a run.

async function bytesOf(stream, most = mostBytes) {
  const reader = stream.getReader(), parts = [];
  for (let size = 0; ;) {
    const { done, value } = await reader.read();
    if (done) return new Blob(parts).arrayBuffer();
    if ((size += value.length) > most) throw new Error(say("tooLarge"));
    parts.push(value);
  }
}
const through = (bytes, way) => new Blob([bytes]).stream().pipeThrough(way);

/** The reader's run, without what follows from it. */
function ownRun() {
  const run = JSON.parse(ask("run").run);
  delete run.outcome;
  delete run.waypoints;
  run.title = title;
  return JSON.stringify(run);
}

async function packed(text) {
  const bytes = new Uint8Array(await bytesOf(through(new TextEncoder().encode(text), new window["CompressionStream"]("deflate-raw"))));
  return btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join("")).replace(/\+/g, "-").replace(/\//g, "_").replace(/=+$/, "");
}

async function openLink(code) {
  try {
    const letters = atob(code.replace(/-/g, "+").replace(/_/g, "/"));
    const bytes = Uint8Array.from(letters, letter => letter.charCodeAt(0));
    openText(decoder.decode(await bytesOf(through(bytes, new window["DecompressionStream"]("deflate-raw")))), say("sharedRun"));
  } catch (error) {
    showHome();
    notice(say("unreadable", error.message));
  }
}

/** Copies an address that holds the run; from a file, where an address leads nowhere, the run as text. */
async function share() {
  const run = ownRun();
  const isAddress = location.protocol.startsWith("http");
  const text = isAddress ? `${location.href.split("#")[0]}#run=${await packed(run)}` : run;
  const save = button(say("save"), () => give("raft.raft", new Blob([run], { type: "application/json" })));
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    const area = document.createElement("textarea");
    area.value = text;
    area.readOnly = true;
    sheet(element("p", "", [[say("copyByHand"), false]]), area, save);
    area.select();
    return;
  }
  sheet(element("p", "", [[say(isAddress ? "linkCopied" : "textCopied"), false]]), save);
}

// ---- Beside the stage.

const panels = ["lines", "why", "server", "logs", "rules", "safety", "clients", "spaceTime"];

const row = (cells, kind = "") => {
  const made = element("tr", kind);
  for (const cell of cells) made.append(element("td", "", [[cell ?? "", false]]));
  return made;
};
const table = rows => { const made = element("table", ""); made.append(...rows); return made; };
const paragraph = (text, kind = "") => element("p", kind, [[text, false]]);
const rule = each => {
  const made = element("p", each.isLit ? "lit" : "", [[each.title, true], [" " + each.section, false]]);
  made.append(element("br", ""), element("small", "", [[each.text, false]]));
  return made;
};

const pictures = {
  why: said => [paragraph(said.sentence || say("nothingYet")), ...said.more.map(each => paragraph(each)),
    ...(said.changes.length ? [table(said.changes.map(each => row(each)))] : []), ...said.rules.map(rule)],
  lines: said => said ? [paragraph(said.summary), ...(log?.isExplained ? [paragraph(say("explained"))] : []),
    ...(said.next ? [button(say("nextWrong"), () => ask("caption", { by: 1 }), "usual")] : []), ...(log ? [button(say("meaning"), () => explainLog(log.files))] : []),
    ...said.lines.map(each => {
      const made = element("button", "line" + (each.isPresent ? " lit" : "") + (each.isMarked ? " broken" : ""), [[`${each.isMarked ? "✗ " : ""}${each.line} `, true], [each.text, false]]);
      made.onclick = () => ask("seek", { event: each.event });
      return made;
    })] : [],
  server: said => said ? [table(said.map(each => row([each.name, each.value, each.place], each.isLit ? "lit" : "")))] : [paragraph(say("chooseServer"))],
  rules: said => said.flatMap(group => [element("h3", "", [[`${group.title} · ${group.section}`, false]]), ...group.rules.map(rule)]),
  safety: said => said.flatMap(each => {
    const sign = !each.title ? "" : each.holds === null ? "? " : each.holds ? "✓ " : "✗ ";
    const made = element("p", each.holds === false ? "broken" : "", [[sign + each.title, true], [" " + each.text, false]]);
    return each.event === null ? [made] : [made, button(say("goThere"), () => ask("seek", { event: each.event }))];
  }),
  clients: said => said.length ? [table(said.map(each => row([each.command, each.text])))] : [paragraph(say("noClients"))],
};

/** Whether a panel is below the stage, where it can be closed. */
const isOneColumn = () => matchMedia("(max-width: 960px) and (orientation: portrait), (max-width: 560px)").matches;

function showTab(name) {
  const isOpen = tab === name && find("panelText").childElementCount > 0;
  tab = isOpen && isOneColumn() ? "" : name;
  ask("parts", { parts: partsWith(tab === "logs" || tab === "spaceTime" ? [tab] : []) });
  seen = "";
  refresh(ask("moment"));
}

function refreshPanel() {
  for (const each of find("tabs").children) each.setAttribute("aria-selected", String(each.dataset.panel === tab));
  const text = find("panelText");
  text.replaceChildren(...(pictures[tab] ? pictures[tab](ask("panel", { name: tab }).panel) : []));
  // The line that is told now stands in the middle.
  const line = text.querySelector(".line.lit"), box = find("panel");
  if (line) box.scrollTop += line.getBoundingClientRect().top - box.getBoundingClientRect().top - box.clientHeight / 2;
}

let panelDrawn = 0;
/** Follows the run: while it plays, twice a second. */
function refresh(moment) {
  questions?.follow(moment);
  if (find("player").hidden || !library || moment.event === undefined || !find("meaning").hidden) return;
  // Of a log, nobody knows more than its lines say.
  const isLog = moment.wrong !== null;
  const isBroken = isLog ? moment.wrong > 0 : moment.broken > 0;
  find("safe").textContent = isLog || moment.isUnknown ? `${isBroken ? `✗ ${moment.wrong}` : "?"} ${say("safety")}` : say(isBroken ? "broken" : "safe");
  find("safe").classList.toggle("broken", isBroken);
  const now = [moment.event, moment.branch, moment.broken, moment.isUnknown, moment.selected, tab, language].join();
  if (now === seen || moment.lesson || (moment.isPlaying && performance.now() < panelDrawn + 500)) return;
  seen = now;
  panelDrawn = performance.now();
  refreshPanel();
}

/** Begins or ends drawing the line that parts the servers. */
function drawLine(isOn) {
  isDrawing = isOn;
  find("player").classList.toggle("drawing", isOn);
  isOn ? notice(say("drawLine")) : find("notice").hidden = true;
}
function takeLine(line) {
  const answer = ask("partition", { line });
  drawLine(false);
  if (answer.error) notice(answer.error);
  return true;
}

function showKeys() {
  sheet(element("h2", "", [[say("keys"), false]]), table(Object.entries(library.keys).map(([key, meaning]) => row([key, translated(meaning)]))));
}

/** Sends a command to the leader. */
function order(event) {
  if (event.key !== "Enter") return;
  const input = find("order");
  const answer = ask("act", { action: { do: "submit", server: "leader", command: input.value || input.placeholder } });
  answer.error ? notice(answer.error) : input.value = "";
}

/** Goes on to the next event of a kind. */
const showUntil = () => sheet(element("h2", "", [[say("until"), false]]), ...["election", "leader", "commit", "answer", "trouble", "deletion"].map(
  kind => button(say("until-" + kind), () => { closeSheet(); if (!ask("next", { kind }).moved) notice(say("notSoon")); }, "wide")));

/** What can be done with the whole cluster: in the bar, or where it is narrow, behind one button.
 * @type {[string, () => any][]} */
const runTools = [["cluster", () => offer(ask("cluster"), true)], ["partition", () => drawLine(!isDrawing)],
  ["healAll", () => ask("act", { action: { do: "healAll" } })], ["undo", () => ask("undo")], ["until", showUntil]];
const showRunTools = () => sheet(...runTools.map(([name, act]) => button(say(name), () => { closeSheet(); act(); }, "wide")));

function dress() {
  words = library.words[language] ?? {};
  document.documentElement.lang = language;
  find("runTools").replaceChildren(...runTools.map(([name, act]) => button(say(name), act)));
  find("order").placeholder = "set x 4";
  find("share").textContent = say("share");
  for (const [id, label] of [["more", "more"], ["order", "order"], ["toHome", "home"], ["keys", "keys"]])
    find(id).setAttribute("aria-label", say(label));
  find("tabs").replaceChildren(...panels.map(name => {
    const made = button(say(name), () => showTab(name));
    made.setAttribute("role", "tab");
    made.dataset.panel = name;
    return made;
  }));
}

/** The address can name a lesson, a scenario, or hold a run. */
function obey() {
  closeSheet();
  const wanted = new URLSearchParams(location.hash.slice(1));
  const lesson = lessonOf(Number(wanted.get("lesson")));
  const name = wanted.get("scenario") ?? "";
  const scenario = Object.hasOwn(library.runs, name) ? { name, ...library.runs[name] } : null;
  if (wanted.has("five-minutes")) introduce();
  else if (wanted.has("run")) openLink(wanted.get("run"));
  else if (lesson || scenario) begin(lesson ?? scenario);
  else showHome();
}

async function run() {
  library = JSON.parse(decoder.decode(await unpacked(find("library").textContent, "deflate")));
  language = kept("language") ?? (navigator.language.startsWith("de") ? "de" : "en");
  try { progress = JSON.parse(kept("lessons") ?? "{}") ?? {}; } catch { progress = {}; }
  try { mappings = JSON.parse(kept("mappings") ?? "[]").filter(each => typeof each === "string"); } catch { mappings = []; }
  const theme = kept("colours");
  if (theme === "dark" || theme === "light") document.documentElement.dataset.theme = theme;
  find("player").classList.add("whole");
  dress();
  find("search").oninput = showEntries;
  find("language").onclick = () => {
    language = language === "de" ? "en" : "de";
    keep("language", language);
    dress();
    showHome();
  };
  find("colours").onclick = () => {
    const isDark = getComputedStyle(document.documentElement).colorScheme === "dark" || (!document.documentElement.dataset.theme && matchMedia("(prefers-color-scheme: dark)").matches);
    document.documentElement.dataset.theme = isDark ? "light" : "dark";
    keep("colours", document.documentElement.dataset.theme);
    showDetail(chosen);
  };
  find("toHome").onclick = () => { history.replaceState(null, "", "#"); showHome(); };
  find("share").onclick = share;
  find("more").onclick = showRunTools;
  find("keys").onclick = showKeys;
  find("safe").onclick = () => showTab("safety");
  find("order").onkeydown = order;
  find("file").onchange = async event => { await openFiles(event.target.files); event.target.value = ""; };
  addEventListener("dragover", event => event.preventDefault());
  addEventListener("drop", event => { event.preventDefault(); openFiles(event.dataTransfer?.files); });
  document.addEventListener("paste", event => {
    const text = event.clipboardData?.getData("text/plain") ?? "";
    if (!(event.target instanceof HTMLInputElement) && /^\s*(\{|# |https?:\S+#run=)/.test(text)) openText(text, say("sharedRun"));
  });
  addEventListener("hashchange", obey);
  addEventListener("keydown", event => { if (event.key === "Escape") { closeSheet(); drawLine(false); } });
  shell.listenToLine(() => isDrawing, takeLine);
  explain = startExplaining({ ask, find, element, give, say, button });
  questions = startQuestions({ ...shell, say, wordsNow: () => words, sheet, closeSheet, notice, play });
  obey();
}

return { run, refresh, noteCard, following, afterIntroduction, pose: question => questions.pose(question) };
}
