// SPDX-License-Identifier: GPL-3.0-or-later
// A lesson beside the stage: its text, its question, and its buttons.

import { button, element, find, give } from "./elements.js";
import * as introduction from "./introduction.js";
import { ask, now, site } from "./player.js";
import { peek } from "./program.js";

let cardKey = "";
/** When the run last came by playing to where a lesson goes on. */
let arrived = -Infinity;

/** Whether the run of a lesson has only just arrived: who presses a key now wanted to be there sooner, and has not read
 * what there is to read. An answer is meant, whenever it comes, and an introduction says everything while the run plays. */
export const isUnseen = () => now().lesson && !now().picked && !isIntroduced() && performance.now() < arrived + 600;
export const isIntroduced = () => find("player").classList.contains("introduced");
/** One that does something in the lesson. */
export const way = (text, kind, verb) => button(text, () => { if (verb !== "next" || !(isUnseen() || readOn())) ask("lesson", { verb }); }, kind);

/** What was reached, to be handed in: the run, which Raftarium opens, and the picture. */
function saveResult() {
  const name = find("lesson").querySelector("h1").textContent.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, "-").replace(/^-|-$/g, "") || "raft";
  give(`${name}.raft`, new Blob([peek("run").run], { type: "application/json" }));
  find("canvas").toBlob(picture => give(`${name}.png`, picture));
  // In a frame, the browser can refuse without telling the page.
  if (parent !== window && !find("lesson").querySelector("[role=alert]"))
    find("lesson").lastElementChild.before(find("unsaved").content.cloneNode(true));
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
    input.autocomplete = "off";
    input.setAttribute("aria-label", question.text.map(run => run[0]).join(""));
    input.oninput = () => {
      input.value = input.value.replace(/[^0-9]/g, "").slice(0, 9);
      if (input.value !== now().picked) ask("lesson", { verb: "pick", answer: input.value });
    };
    const row = element("p", "quiet");
    row.append(input, " " + question.hint);
    box.append(row);
  }
  return box;
}

function outcomeOf(outcome) {
  const box = element("div", "outcome");
  for (const [role, text] of [["quiet", outcome.question], ["", outcome.verdict], ["", outcome.text], ["", outcome.correction]])
    if (text.length) box.append(element("p", role, text));
  return box;
}

const boxOf = each => each.getBoundingClientRect();

/** Between which heights the lesson's text is in sight. The buttons stay at the lower edge. */
function sightOf(section) {
  const margin = 10;
  return { top: boxOf(section).top + margin, low: boxOf(section.lastElementChild).top - margin };
}

/** Scrolls as little as shows the question or the request, with the text that it is about, or what is said to an answer; and
 * the beginning of that in any case. */
function scrollToWhatMatters(section) {
  const replies = [...section.querySelectorAll(".outcome, .reply, .heading, .heading ~ .text, .waits")];
  const parts = replies.length ? replies : [...section.querySelectorAll(".example, p.text, .request, .request ~ p, .question")];
  if (!section.lastElementChild) return;
  section.scrollTop = 0;
  if (!parts.length) return;
  const { top, low } = sightOf(section);
  const wanted = Math.min(boxOf(parts[0]).top - top, boxOf(parts.at(-1)).bottom - low);
  // What is asked is seen in any case.
  const asked = section.querySelector(".question p") ?? (replies.length ? null : section.querySelector(".request"));
  const question = section.querySelector(".question");
  // Nobody looks for a choice that is out of sight.
  const choices = question ? Math.min(boxOf(question).top - top, boxOf(question).bottom - low - 10) : 0;
  section.scrollTop = Math.max(0, wanted, choices, asked ? boxOf(asked).bottom - low : 0);
}

/** Brings an explanation into sight that ends below the edge. False if all are read. */
function readOn() {
  const section = find("lesson"), { top, low } = sightOf(section), before = section.scrollTop;
  const hidden = [...section.querySelectorAll(".outcome")].find(each => boxOf(each.lastElementChild).bottom > low + 10);
  if (hidden) section.scrollTop += Math.min(boxOf(hidden).bottom - low, low - top);
  return section.scrollTop > before;
}

/** Covers the stage if this step of a lecture is a text slide, and returns whether it is.
 * @param {any} card */
function showSlide(card) {
  find("slide")?.remove();
  const slide = find(`slide-${card.at}`);
  if (!slide) return false;
  const cover = Object.assign(element("section", ""), { id: "slide" });
  cover.append(slide.content.cloneNode(true));
  find("scene").append(cover);
  return true;
}

/** The first step of a lecture's example begins with its title in bold, which becomes a heading.
 * @param {any} card
 * @returns {HTMLElement[]} */
function paragraphsOf(card) {
  const opening = find(`example-${card.at}`) && card.lines.find(line => line.role === "text");
  return card.lines.flatMap(line => {
    const [first, ...rest] = line.text;
    if (line !== opening || !first?.[1]) return [element("p", line.role, line.text)];
    return [element("h2", "example", [first]), element("p", line.role, rest)];
  });
}

/** Shows the lesson's card anew when it says something else. */
export function show() {
  introduction.follow(now().target);
  if (!now().lesson) return;
  const section = find("lesson");
  if (now().lesson !== cardKey) {
    const isFirst = !cardKey;
    cardKey = now().lesson;
    const card = peek("lesson").card;
    site?.noteCard(card);
    const hadFocus = section.contains(document.activeElement);
    const player = find("player");
    player.classList.toggle("free", card.isTask);
    if (player.classList.toggle("introduced", card.isIntroduction)) {
      section.replaceChildren(...introduction.contentOf(card, way, site?.afterIntroduction));
      if (hadFocus) section.focus({ preventScroll: true });
      return;
    }
    const bars = element("div", "bars");
    for (let i = 0; i < card.steps; ++i) bars.append(element("i", i < card.at ? "past" : i === card.at ? "present" : ""));
    const ways = element("div", "ways");
    if (card.at === card.steps) ways.append(...site?.following() ?? []);
    if (card.comeBack) ways.append(way(card.comeBack, card.isComeBackUsual ? "usual" : "", "comeBack"));
    if (card.back) {
      const back = way(card.back, "", "back");
      back.disabled = !card.canGoBack;
      ways.append(back);
    }
    if (card.question) {
      const confirm = way(card.question.confirm, "usual", "confirm");
      confirm.id = "confirm";
      ways.append(way(card.question.skip, "last", "dontKnow"), confirm);
    }
    if (card.hint) ways.append(way(card.hint, "", "hint"));
    if (card.next) ways.append(way(card.next, card.isNextUsual ? "usual last" : "last", "next"));
    // Not where "Next" was, if one click too many would discard a solution.
    if (card.again) ways.append(way(card.again, card.save ? "" : "last", "again"));
    if (card.save) {
      const save = button(card.save, saveResult, card.again ? "last" : "");
      save.id = "save";
      ways.append(save);
    }
    const head = element("header", "");
    head.append(element("h1", "", [[card.title, false]]), element("div", "place", [[card.place, false]]), bars);
    section.replaceChildren(head,
      ...(showSlide(card) ? [] : paragraphsOf(card)),
      ...(card.question ? [questionOf(card.question)] : []), ...card.outcomes.map(outcomeOf),
      ...(card.showAgain ? [way(card.showAgain, "", "showAgain")] : []),
      ...(card.waits ? [element("p", "quiet waits", [[card.waits, false]])] : []), ways);
    scrollToWhatMatters(section);
    // A lesson is read from its beginning, as far as that leaves its question in sight.
    if (isFirst && card.at === 0) {
      section.scrollTop = 0;
      const asked = section.querySelector(".question p");
      if (asked) section.scrollTop = Math.max(0, boxOf(asked).bottom - sightOf(section).low);
    }
    if (hadFocus) section.focus({ preventScroll: true });
  }
  const picked = now().picked ?? "";
  /** @type {NodeListOf<HTMLElement>} */
  const choices = section.querySelectorAll(".choice");
  for (const choice of choices) choice.setAttribute("aria-pressed", String(choice.dataset.answer === picked));
  if (find("answer") && find("answer").value !== picked) find("answer").value = picked;
  if (find("confirm")) find("confirm").disabled = !picked;
}

/** Digits answer, Enter shows, Page Down and Page Up go on and back. False if the key means nothing here. */
export function takeKey(event) {
  if (!now().lesson || event.ctrlKey) return false;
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

export function noteArrival() {
  arrived = performance.now();
}

/** The next card is new, whatever it says. */
export function forget() {
  cardKey = "";
}
