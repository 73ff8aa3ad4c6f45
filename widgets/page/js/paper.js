// SPDX-License-Identifier: GPL-3.0-or-later
// The guide to the paper and the hits of a search, as lists in the library, and the bar above a run that was opened from them.

import { button, element, find, plain } from "./elements.js";
import * as store from "./keeping.js";
import { library, lookUp, say } from "./library.js";
import { ask, now, site } from "./player.js";
import { peek } from "./program.js";

/** @param {string} id */
export const entryOf = id => lookUp({ id })[0];

/** Shows the library with the section of a place in the paper; with the contents if `place` is empty.
 * @param {string} place */
export const showPlace = place => site.goHome({ subject: "paper", place });

/** @param {any} entry */
function openEntry(entry) {
  if (entry.lesson) site.begin(library.lessons.find(each => each.number === entry.lesson), entry.step);
  else if (entry.run) site.read(entry);
  else showPlace(entry.isInPaper ? entry.key : entry.section);
}

/** @param {any} entry */
function cardOf(entry) {
  const made = element("button", "card");
  made.append(plain("span", "", entry.title), plain("small", "", (entry.run ? "▶\ufe0e " : "") + entry.label), plain("p", "", entry.text));
  made.dataset.name = entry.key;
  made.onclick = () => openEntry(entry);
  return made;
}

/** Previous and Next.
 * @param {any} entry
 * @param {(id: string) => void} go */
const neighbours = (entry, go) => ["previous", "next"].map(side =>
  Object.assign(button(say(side), () => go(entry[side]), side), { disabled: !entry[side] }));

/** @param {string} words */
export function hits(words) {
  const found = lookUp({ find: words });
  if (found.length) return found.map(cardOf);
  const nothing = plain("p", "", say("nothingFound"));
  nothing.setAttribute("role", "status");
  return [nothing];
}

/** The list around a place, with its heading.
 * @param {string} place */
export function listAt(place) {
  const section = entryOf(entryOf(place)?.section ?? ""), ways = element("div", "ways");
  store.keep("paper", place);
  ways.append(...section ? [button(say("contents"), () => showPlace("")), ...neighbours(section, showPlace)]
                         : [button(say("back"), () => site.goHome({ subject: "lessons" }), "back")]);
  const about = plain("p", "", (section?.text ?? say("aboutPaper")) + " ");
  about.append(Object.assign(plain("a", "", say("pdf")), { href: library.paper.address, target: "_blank", rel: "noopener" }));
  const cards = lookUp({ section: section?.section ?? "" }).map(cardOf);
  for (const card of cards) card.setAttribute("aria-current", String(card.dataset.name === place));
  return [ways, plain("h2", "", section ? `${section.label} ${section.title}` : say("paper")), about, ...cards];
}

/** Each place in a text such as "Figure 2, §5.3", as a button that opens it.
 * @param {string} citations */
export const links = citations => citations.split(/(?:, |，)(?=\D)/).map(cited =>
  button(cited, () => showPlace(lookUp({ cited })[0]?.key ?? ""), "citation"));

/** @param {any} entry */
export const play = entry => ask("stretch", { ...entry.stretch, play: true });

/** Shows the bar for the entry whose run has just been opened, or hides it.
 * @param {any} entry
 * @param {string} [search] The words that found it. */
export function showBar(entry, search) {
  const bar = find("reading");
  bar.hidden = !find("player").classList.toggle("reading", Boolean(entry));
  if (!entry) return;
  if (entry.isInPaper) store.keep("paper", entry.key);
  /** @type {number[]} */
  const moments = peek("stretch", entry.stretch).moments;
  const ways = element("div", "ways"), text = element("p", "", [[`§${entry.section} · `.repeat(Number(entry.isInPaper)) + entry.title, true], [entry.text, false]]);
  if (entry.hasExperiment) text.append(" " + say("experiment"));
  text.tabIndex = 0;
  const again = button("↻", () => play(entry));
  const step = button("", () => ask("stretch", { ...entry.stretch, at: Math.max(0, moments.findIndex(each => each > now().event)) }), "step");
  again.setAttribute("aria-label", again.title = say("playRun"));
  step.setAttribute("aria-label", step.title = say("nextCaption"));
  step.hidden = moments.length < 2;
  count = event => { step.textContent = `${moments.filter(each => each <= event).length}/${moments.length}`; };
  ways.append(button(say("back"), () => search || !entry.isInPaper ? site.goHome({ search }) : showPlace(entry.key), "toList"),
    ...neighbours(entry, id => site.read(entryOf(id), true)), again, step);
  bar.replaceChildren(ways, text);
}

/** @type {(event: number) => void} Shows how far the stretch has come. */
export let count = () => {};
