// SPDX-License-Identifier: GPL-3.0-or-later
// "Practise": shows the card of PagePractice.h. The address names the exercise, so a link and a reload give the same one.
import { button, element, find, plain } from "./elements.js";
import { say, words } from "./library.js";
import { ask, site } from "./player.js";
import { peek } from "./program.js";
import { copy } from "./sharing.js";
import { notice, sheet } from "./sheets.js";

/** @typedef {{ text: string, name?: string, isPicked?: boolean, sign?: string, mark?: string, fill?: number[], ink?: number[] }} Part */

/** @type {any} */
let card = null;

/** @param {string} step
 * @param {object} more */
function request(step, more = {}) {
  const answer = peek("question", { verb: "practise", step, ...more });
  if (answer.error) throw new Error(answer.error);
  card = answer.card;
  return answer;
}

/** @param {string} step
 * @param {object} more */
function take(step, more = {}) {
  const focused = document.activeElement?.id;
  request(step, more);
  show(true);
  if (step !== "next") find(focused)?.focus({ preventScroll: true });
  if (step === "next") scrollTo(0, 0);
  if (step !== "check") return;
  find("outcome").focus({ preventScroll: true });
  find("outcome").scrollIntoView({ block: "nearest" });
}

/** A button if it can be picked.
 * @param {Part} part
 * @param {string} id */
function partOf({ text, name, isPicked, sign, mark, fill, ink }, id) {
  const made = plain(isPicked === undefined ? "span" : "button", "part", text);
  made.id = id;
  if (fill) Object.assign(made.style, { background: `rgb(${fill})`, color: `rgb(${ink})` });
  made.title = mark ?? "";
  if (sign) made.dataset.sign = sign;
  if (isPicked === undefined) return made;
  made.setAttribute("aria-pressed", String(isPicked));
  made.setAttribute("aria-label", name ?? text);
  return made;
}

/** @param {(Part | null)[][]} rows */
function tableOf(rows) {
  const table = document.createElement("table"), length = Math.max(...rows.map(cells => cells.length));
  table.insertRow().append(...Array.from({ length }, (_, index) => plain("th", "", index ? String(index) : say("index"))));
  rows.forEach((cells, row) => table.insertRow().append(...cells.map((cell, index) => {
    const place = element(index ? "td" : "th", "");
    if (cell) place.append(partOf(cell, `cell${row}-${index}`));
    place.onclick = () => take("pick", { row, index });
    return place;
  })));
  table.style.maxWidth = `${4 + 3.6 * length}rem`;
  return table;
}

/** @param {string} id
 * @param {string[]} options
 * @param {number} chosen */
function listOf(id, options, chosen) {
  const list = document.createElement("select");
  list.append(...options.map(option => new Option(option)));
  Object.assign(list, { id, selectedIndex: chosen });
  list.setAttribute("aria-label", say(id));
  list.onchange = () => take("choose", { kind: find("exerciseKind").selectedIndex - 1, level: find("level").selectedIndex + 1 });
  return list;
}

function showProof() {
  const { run, scenario } = request("proof");
  site.enter({ title: card.kinds[card.kind + 1], source: scenario ? { scenario } : { text: run } });
  ask("question", { verb: "tell" });
  find("order").before(Object.assign(button(say("toExercise"), () => history.back()), { id: "toExercise" }));
}

function share() {
  const link = `${location.protocol.startsWith("http") ? location.href.split("#")[0] : "raftarium.html"}#exercise=${card.name}`;
  copy(Promise.resolve(link)).then(() => notice(say("exerciseCopied")), () => sheet(plain("p", "", say("copyByHand")), plain("p", "", link)));
}

/** @param {KeyboardEvent} event */
function takeKey(event) {
  if (event.ctrlKey || event.altKey || event.metaKey || document.activeElement?.matches("select")) return;
  const place = Number(event.key) - 1;
  if (place >= 0) take("pick", card.choices.length ? { choice: place } : { row: place });
  if (event.key !== "Enter" || document.activeElement?.matches("button:not([aria-pressed=true])")) return;
  event.preventDefault();
  find("goOn").click();
}

/** Opens the exercise with this name, or throws. Without one, it goes on where the reader was, or with a new one of that kind.
 * @param {{ name?: string, kind?: number, isMixed?: boolean }} wanted */
export function open({ name, kind, isMixed = name === undefined }) {
  request("open", { name: name ?? card?.name ?? `winners-1-${Math.floor(Math.random() * 1e5)}-e2`, isMixed, words });
  if (kind !== undefined) request("choose", { kind, level: card.level });
}

/** @param {boolean} replaces Whether it stands in for the present entry of the history. */
export function show(replaces) {
  const page = find("practice"), head = element("header", ""), foot = element("footer", ""), outcome = element("div", "");
  const address = "#exercise=" + card.name;
  if (!replaces || location.hash !== address) site.remember({ isMixed: card.isMixed }, replaces, address);
  head.append(plain("h1", "", say("practise")), button(say("share"), share), button(say("close"), () => site.goHome()));
  const lists = element("p", "lists");
  lists.append(listOf("exerciseKind", card.kinds, card.isMixed ? 0 : card.kind + 1), listOf("level", card.levels, card.level - 1));
  Object.assign(outcome, { id: "outcome", tabIndex: -1 }).append(plain("strong", "", card.status), plain("p", "", card.reason));
  const goOn = button(say(card.isChecked ? "nextExercise" : "check"), () => take(card.isChecked ? "next" : "check"), "usual");
  foot.append(plain("small", "", card.tally), card.isChecked ? button(say("showMe"), showProof) : button(say("skip"), () => take("next")),
    Object.assign(goOn, { id: "goOn", disabled: !card.isChecked && !card.canCheck }));
  const question = Object.assign(plain("h2", "", card.question), { tabIndex: -1 });
  page.replaceChildren(head, lists, question, plain("small", "", card.assumptions), ...card.rows.length ? [tableOf(card.rows)] : [],
    ...card.choices.map((part, choice) => Object.assign(partOf(part, "choice" + choice), { onclick: () => take("pick", { choice }) })), outcome, foot);
  Object.assign(page, { hidden: false, onkeydown: takeKey });
  document.title = say("practise") + " – Raftarium";
  question.focus({ preventScroll: true });
}

export function hide() {
  find("practice").hidden = true;
  find("toExercise")?.remove();
}
