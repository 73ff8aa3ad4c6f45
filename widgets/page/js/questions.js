// SPDX-License-Identifier: GPL-3.0-or-later
// Questions about the future, and whether logs could occur: a sheet shows what the search knows so far, and plays its proofs.

import { button, element, find, plain } from "./elements.js";
import { say, words } from "./library.js";
import { ask, site } from "./player.js";
import { compiledProgram } from "./program.js";
import { beginSearch } from "./search.js";
import { closeSheet, notice, sheet } from "./sheets.js";

const mostSeconds = 15;
const signs = { yes: "✓", no: "✗", unknown: "?", searching: "…", counted: "" };
const keyOf = moment => [moment.branch, moment.event, moment.time].join();
/** The moment that the open sheet is about; empty if it is about none. */
let asked = "";
/** The logs that the reader wrote last. */
let written = "";
/** Ends the search, if there is one, without a word. */
let abandon = () => {};

/** Opens a sheet. When it closes, its search ends. */
function open(title, ...content) {
  ask("pause");
  const box = sheet(plain("h2", "", title), ...content);
  box.classList.add("asking");
  box.setAttribute("aria-label", title);
  box.addEventListener("close", () => {
    abandon();
    const wasAsked = asked;
    asked = "";
    if (wasAsked) ask("question", { verb: "write" });
    if (box.contains(document.activeElement)) find("canvas").focus({ preventScroll: true });
  });
  return box;
}

/** A bar for each outcome that is counted. The claim's sentence has the same numbers for a screen reader. */
function barsOf({ shares, whole }) {
  const made = element("div", "shares");
  made.setAttribute("aria-hidden", "true");
  for (const { label, count, figure } of shares) {
    const bar = element("i", "");
    bar.style.width = `${100 * count / Math.max(1, whole)}%`;
    made.append(plain("span", "", label), bar, plain("span", "", figure));
  }
  return made;
}

function claimOf(claim, isWhole, show) {
  const made = element("div", `claim ${claim.certainty}${isWhole ? " whole" : ""}`), words = element("div", "");
  const brief = claim.brief || say("searching");
  const sign = plain("span", "sign", signs[claim.certainty]), server = isWhole ? "" : claim.server;
  sign.setAttribute("aria-hidden", "true");
  words.append(plain("strong", "", server ? say("labelled", server, brief) : brief), plain("p", "", claim.detail));
  if (claim.shares) {
    words.lastChild.before(barsOf(claim));
    words.append(plain("small", "", claim.notes.join(" ").replaceAll("。 ", "。")));
  }
  if (claim.rule) {
    const { title, section, text } = claim.rule;
    words.append(plain("small", "", `${title} · ${isWhole && !claim.detail.includes(text) ? say("labelled", section, text) : section}`));
  }
  made.append(sign, words);
  made.dataset.server = server ?? "";
  if (claim.proof === undefined) return made;
  made.append(button(say("showMe"), show, isWhole ? "usual" : ""));
  if (server) made.lastChild.setAttribute("aria-label", `${say("showMe")}: ${server}`);
  return made;
}

/** Searches, and keeps `box` up to date. `show` plays a claim's proof, and `mark` hears each answer as a whole. */
function search(job, box, show, mark = _claim => {}) {
  abandon();
  const proofs = [], list = element("div", ""), state = element("p", "state"), status = plain("span", "", say("searching"));
  // Only the outcome is read out: the claims change too fast.
  const outcome = element("span", "unseen"), spoken = element("span", "");
  spoken.setAttribute("role", "status");
  spoken.append(status, outcome);
  let stopped = [], drawn = [];
  const draw = claims => {
    const focused = [...list.children].findIndex(each => each.contains(document.activeElement));
    // A claim that is the same stays, so that its button does not vanish under a finger.
    claims.forEach((claim, i) => {
      if (JSON.stringify(claim) === JSON.stringify(drawn[i])) return;
      const made = claimOf(claim, i === 0, () => show(proofs[claim.proof], claim));
      list.children[i] ? list.children[i].replaceWith(made) : list.append(made);
      if (i === focused) made.querySelector("button")?.focus();
    });
    drawn = claims;
    if (claims.length) mark(claims[0]);
  };
  const end = (claims, words) => {
    abandon();
    draw(claims);
    status.textContent = words;
    outcome.textContent = claims.length ? " " + (claims[0].shares ? claims[0].detail : claims[0].brief) : "";
    if (document.activeElement === stop) box.closest(".sheet").focus();
    stop.remove();
    list.removeAttribute("aria-busy");
  };
  const stop = button(say("stopSearch"), () => end(stopped, say("searchStopped")));
  const limit = setTimeout(() => end(stopped, say("searchTooLong", mostSeconds)), 1000 * mostSeconds);
  const stopSearch = beginSearch(compiledProgram, { ...job, words }, report => {
    if (report.error) return end(stopped, say("searchFailed", report.error));
    proofs.push(...report.proofs);
    stopped = report.stopped;
    report.isDone ? end(report.claims, "") : draw(report.claims);
  });
  abandon = () => { clearTimeout(limit); stopSearch(); };
  list.setAttribute("aria-busy", "true");
  state.append(spoken, stop);
  box.replaceChildren(list, state);
}

function askAboutFuture(question) {
  const posed = ask("question", { ...question, verb: "pose" });
  if (posed.error) return notice(say("searchFailed", posed.error));
  const box = element("div", ""), choices = element("div", "assumed");
  const show = (proof, claim) => {
    closeSheet();
    const name = question.topic === "election" && claim.server ? say("wins", claim.server) : say("proof");
    const { error } = ask("question", { verb: "show", proof, name });
    find("canvas").focus({ preventScroll: true });
    if (error) notice(error);
  };
  for (const { field, label, options } of posed.choices ?? []) {
    const list = document.createElement("select");
    list.setAttribute("aria-label", label);
    list.append(...options.map(option => new Option(option)));
    list.onchange = () => search(Object.assign(posed.job, { [field]: list.selectedIndex }), box, show);
    choices.append(list);
  }
  // A sheet grows upwards, so the lists stay in place below an answer whose height changes.
  open(posed.title, box, ...posed.choices ? [choices] : []);
  asked = keyOf(posed);
  search(posed.job, box, show, claim => ask("question", { verb: "write", ...claim.stage }));
}

// ---- Could these logs occur?

function tableOf({ rows, firstIndex }) {
  const made = element("table", ""), longest = Math.max(...rows.map(row => row.length));
  made.insertRow().append(element("td", ""), ...Array.from({ length: longest }, (_, i) => plain("th", "", String(firstIndex + i))));
  rows.forEach((row, i) => made.insertRow().append(plain("th", "", "S" + (i + 1)), ...row.map(({ term, fill, ink }) => {
    const cell = plain("td", "", String(term));
    if (fill) Object.assign(cell.style, { background: `rgb(${fill})`, color: `rgb(${ink})` });
    return cell;
  })));
  return made;
}

/** Opens a run that begins with a new cluster. */
function openNew(run, title) {
  closeSheet();
  if (!site.play(run, title)) return false;
  find("canvas").focus({ preventScroll: true });
  return true;
}

function askAboutLogs(title) {
  const field = document.createElement("textarea"), label = plain("label", "", say("writeLogs"));
  const problem = element("p", "wrong"), picture = element("div", "terms"), box = element("div", ""), ways = element("p", "ways");
  let typed = 0;
  /** Removes what was said about other logs. */
  const forget = () => {
    clearTimeout(typed);
    abandon();
    box.replaceChildren();
    start.disabled = true;
  };
  const take = wanted => {
    const table = ask("question", { verb: "table", ...wanted });
    problem.textContent = table.error ?? "";
    // The field stays as it is if the present logs do not fit.
    if (table.error && wanted.from) return false;
    forget();
    field.setAttribute("aria-invalid", String(Boolean(table.error)));
    picture.replaceChildren(...table.error ? [] : [tableOf(table)]);
    if (table.error) return false;
    if (wanted.from) field.value = table.text.trimEnd();
    field.rows = Math.max(3, table.rows.length);
    start.disabled = true;
    search(table.job, box, proof => openNew(proof.run, title) && ask("question", { verb: "tell" }), claim => {
      start.disabled = !claim.start;
      start.onclick = () => openNew(claim.start, say("yourLogs"));
      for (const [server, index] of claim.cells ?? [])
        picture.firstChild.rows[server]?.cells[index - table.firstIndex + 1]?.classList.add("marked");
    });
    return true;
  };
  const start = button(say("startWithLogs"), null);
  Object.assign(field, { id: "logs", spellcheck: false, autocapitalize: "off", wrap: "off", value: written });
  field.oninput = () => {
    forget();
    written = field.value;
    typed = setTimeout(() => take({ text: written }), 400);
  };
  // Elsewhere on the page, what is pasted is opened.
  field.onpaste = event => event.stopPropagation();
  label.htmlFor = field.id;
  problem.setAttribute("role", "alert");
  const fill = (name, from) => button(say(name), () => { if (take({ from })) written = field.value; });
  ways.append(fill("figure7", "figure7"), fill("logsNow", "now"), start);
  open(title, label, field, ways, problem, picture, box, plain("small", "", say("replacesRun"))).addEventListener("close", forget);
  written ? take({ text: written }) : take({ from: "now" }) || take({ from: "figure7" });
}

export const pose = question => question.topic === "logs" ? askAboutLogs(question.label) : askAboutFuture(question);

/** Plays the proof of an answer on the stage: the one about a server, or without a name the one about an entry. */
export function prove(server) {
  /** @type {HTMLElement | null} */
  const shows = document.querySelector(`.asking .claim[data-server="${CSS.escape(server)}"] button`);
  shows?.click();
}

/** An answer belongs to its moment. */
export function follow(moment) {
  if (asked && asked !== keyOf(moment)) closeSheet();
}
