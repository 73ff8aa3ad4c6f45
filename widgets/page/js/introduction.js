// SPDX-License-Identifier: GPL-3.0-or-later
// A lesson for people who know nothing of Raft yet: one idea in large letters below the stage, and one thing to do.

import { button, element, find } from "./elements.js";
import { ask, listenToLine } from "./player.js";

/** How long a learner can look for what is to be clicked before it pulses, in milliseconds. */
const patience = 4000;
const pulse = element("div", "");
pulse.id = "pulse";
pulse.hidden = true;
let wanted = "", waits = 0, isLineWanted = false;

/** What stands below the stage. `way` makes the lesson's buttons. On the page with the whole program, `more` leads there. */
export function contentOf(card, way, more) {
  const bars = element("div", "bars");
  for (let i = 0; i < card.steps; ++i) bars.append(element("i", i < card.at ? "past" : i === card.at ? "present" : ""));
  const words = element("div", "words");
  words.setAttribute("aria-live", "polite");
  words.append(...card.lines.map(each => element("p", each.role, each.text)));
  const ways = element("div", "ways");
  const back = way(card.back, "", "back");
  back.disabled = !card.canGoBack;
  ways.append(back);
  if (card.command) ways.append(element("span", "command", [[card.command, true]]));
  const forward = card.act || card.next;
  if (forward) ways.append(way(forward, "usual", "next"));
  if (card.course && more) ways.append(more.course(), button(card.leave, more.leave), button(card.breaking, more.breaking));
  else if (card.course) ways.append(way(card.again, "usual", "again"));
  else if (more) ways.append(button(card.leave, more.leave, "quiet"));
  return [bars, words, ways];
}

/** Shows what is to be clicked, if the learner has not found it after a while. */
export function follow(target) {
  isLineWanted = target?.isLine === true;
  find("scene").classList.toggle("drawing", isLineWanted);
  const place = isLineWanted ? null : target?.place;
  const key = JSON.stringify(place ?? null);
  if (key === wanted) return;
  wanted = key;
  clearTimeout(waits);
  pulse.hidden = true;
  if (!place) return;
  const [x, y, width, height] = place;
  Object.assign(pulse.style, { left: x + "px", top: y + "px", width: width + "px", height: height + "px" });
  find("scene").append(pulse);
  waits = setTimeout(() => { pulse.hidden = false; }, patience);
}

/** Takes the keys of a slide show. False for all others, and for those that press the button that has the focus. */
export function takeKey({ key, target }) {
  const isPress = key === "Enter" || key === " ";
  const verb = isPress || key === "ArrowRight" || key === "PageDown" ? "next" : /^(ArrowLeft|PageUp|Backspace)$/.test(key) ? "back" : "";
  if (!verb || (isPress && target.tagName === "BUTTON")) return false;
  ask("lesson", { verb });
  return true;
}

// The line that the step asks for is drawn; a click on the dashed one is enough, too.
listenToLine(() => isLineWanted, line => {
  // A line round some servers ends where it began.
  if (!line.some((place, i) => Math.abs(place - line[i % 2]) > 20)) return false;
  ask("partition", { line });
  return true;
});
