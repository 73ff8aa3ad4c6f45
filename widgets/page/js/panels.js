// SPDX-License-Identifier: GPL-3.0-or-later
// The panels with text beside the stage. Upright, their tabs are the lowest row of the page, and the open one lies between the
// stage and its buttons, in room of a fixed height that the picture keeps free: whatever it says, no button moves.

import { noteTries, showSize, startPanel } from "./cluster.js";
import { button, element, find, plain } from "./elements.js";
import { kept } from "./keeping.js";
import { say } from "./library.js";
import { links } from "./paper.js";
import { ask, look, now, site } from "./player.js";
import { peek } from "./program.js";
import { closeSheet, sheet } from "./sheets.js";

const names = ["lines", "start", "events", "why", "server", "logs", "rules", "safety", "clients", "spaceTime"];
/** The open one; none, where it can be closed. */
export let tab = "why";
/** What the panel was last asked for, and what it shows. */
let seen = "", shown = "", drawn = 0, isPressed = false;

export const row = (cells, kind = "") => {
  const made = element("tr", kind);
  for (const cell of cells) made.append(element("td", "", [[cell ?? "", false]]));
  return made;
};
export const table = rows => { const made = element("table", ""); made.append(...rows); return made; };
const paragraph = (text, kind = "") => element("p", kind, [[text, false]]);
const logFormat = () => site.logNow() ? [button(say("meaning"), site.explainLog)] : [];
const rule = each => {
  const made = element("p", each.isLit ? "lit" : "", [[each.title, true], [" ", false]]);
  made.append(...links(each.section), element("br", ""), element("small", "", [[each.text, false]]));
  return made;
};

const leadingTo = (kind, { event, text }) => button(text, () => ask("seek", { event }), kind);
const step = each => {
  const made = leadingTo(each.isPresent ? "step lit" : "step", each);
  made.prepend(plain("small", "", (each.time / 1e6).toLocaleString(document.documentElement.lang, { minimumFractionDigits: 2, maximumFractionDigits: 2 }) + " s"));
  // While it plays, the events would push the steps out of sight.
  return [made, ...now().isPlaying ? [] : each.events.map(event => leadingTo("event", event))];
};

const pictures = {
  start: said => startPanel(said, () => { tabNamed("start").hidden = true; open("events"); }),
  events: said => said.length ? said.flatMap(step) : [paragraph(say("noSteps"))],
  why: said => [paragraph(said.sentence || say("nothingYet")), ...said.more.map(each => paragraph(each)),
    ...(said.changes.length ? [table(said.changes.map(each => row(each)))] : []), ...said.rules.map(rule)],
  lines: said => said ? [...(said.headline ? [element("p", "", [[said.headline, true]])] : []), paragraph(said.summary),
    ...(site.logNow()?.isExplained ? [paragraph(say("explained"))] : []),
    ...(said.next ? [button(say(now().wrong ? "nextWrong" : "nextRemark"), () => ask("caption", { by: 1 }), "usual")] : []),
    button(say("whatWasChecked"), showSafety), ...logFormat(),
    ...said.lines.map(each => {
      const made = element("button", "line" + (each.isPresent ? " lit" : "") + (each.isMarked ? " broken" : ""), [[`${each.isMarked ? "✗ " : ""}${each.line} `, true], [each.text, false]]);
      made.onclick = () => ask("seek", { event: each.event });
      return made;
    })] : [],
  server: said => said ? [table(said.map(each => row([each.name, each.value, each.place], each.isLit ? "lit" : "")))] : [paragraph(say("chooseServer"))],
  rules: said => said.flatMap(group => [element("h3", "", [[group.title, false]]), ...group.rules.map(rule)]),
  // What is broken comes first.
  safety: said => [...said].sort((a, b) => Number(b.holds === false) - Number(a.holds === false)).flatMap(each => {
    const sign = !each.title ? "" : each.holds === null ? "? " : each.holds ? "✓ " : "✗ ";
    const made = element("p", each.holds === false ? "broken" : "", [[sign + each.title, true], [" " + each.text, false]]);
    return each.event === null ? [made] : [made, button(say("goThere"), () => { closeSheet(); ask("seek", { event: each.event }); })];
  }).concat(logFormat()),
  clients: said => said.length ? [table(said.map(each => row([each.command, each.text])))] : [paragraph(say("noClients"))],
};

const tabNamed = name => find("tabs").querySelector(`[data-panel=${name}]`);
const isOneColumn = () => matchMedia("(max-width: 60em) and (orientation: portrait), (max-width: 35em)").matches;

/** What is drawn: beside the stage the logs, where there is room, or what is asked for. */
function parts() {
  const hasRoom = !isOneColumn() && matchMedia("(min-width: 60em) and (min-height: 32em)").matches;
  const extra = tab === "logs" || tab === "spaceTime" ? [tab] : hasRoom ? ["logs"] : [];
  return ["stage", "sentence", ...extra, "timeline", "controls"];
}

/** Arranges the picture for the open panel, and returns what its look needs for that. */
export function layout() {
  if (!tab && !isOneColumn()) tab = "why";
  const text = find("panelText");
  text.hidden = isOneColumn() && !pictures[tab];
  for (const each of find("tabs").children) each.setAttribute("aria-selected", String(each.dataset.panel === tab));
  peek("parts", { parts: parts(), logsFirst: tab === "logs" });
  return { keptFree: isOneColumn() ? text.offsetHeight : 0, keptCorner: showSize() };
}

export function open(name) {
  tab = name;
  seen = shown = "";
  find("panelText").scrollTop = 0;
  look();
  find("tabs").querySelector("[aria-selected=true]")?.scrollIntoView({ block: "nearest", inline: "nearest" });
}

/** Chooses the panel for a run that is about to be shown. A small phone needs its room for the stage. */
export function reset(isLog, wanted, isFree) {
  tabNamed("lines").hidden = !isLog;
  tabNamed("start").hidden = !isFree || kept("start") === "closed";
  const isPossible = wanted === "" || (names.includes(wanted) && !tabNamed(wanted).hidden);
  tab = isPossible ? wanted : isLog ? "lines" : isOneColumn() && innerHeight < 44 * parseFloat(getComputedStyle(document.body).fontSize) ? "" : "why";
  seen = shown = "";
}

/** Shows what is broken. A lesson has no panels. */
export function showSafety() {
  if (!now().lesson) return open("safety");
  sheet(element("h2", "", [[say("safety"), false]]), ...pictures.safety(peek("panel", { name: "safety" }).panel));
}

/** Follows the run. While it plays, "Why" changes with the sentence under the stage, and the others twice a second. */
export function refresh(moment, what) {
  if (moment.lesson) return;
  const text = find("panelText"), isDue = !moment.isPlaying || performance.now() > drawn + 500;
  const event = moment.isPlaying && tab === "why" ? moment.sentence : moment.event;
  const wanted = [event, moment.branch, moment.broken, moment.isUnknown, moment.selected, moment.isPlaying, tab].join();
  if (what !== "moment" && !tabNamed("start").hidden) noteTries(peek("panel", { name: "start" }).panel.done);
  if (what !== "moment" && isOneColumn()) text.style.marginBottom = find("canvas").clientHeight - peek("free").bottom + "px";
  // A button that is replaced under a finger loses its tap.
  if (wanted === seen || !isDue || (isPressed && moment.isPlaying)) return;
  seen = wanted;
  drawn = performance.now();
  const said = pictures[tab] ? peek("panel", { name: tab }).panel : null;
  if (tab === "start") said.done = noteTries(said.done);
  const key = tab + (tab === "events" && moment.isPlaying) + JSON.stringify(said);
  if (key === shown) return;
  shown = key;
  text.replaceChildren(...pictures[tab]?.(said) ?? []);
  // The line that is told now stands in the middle.
  const line = text.querySelector(".line.lit, .step.lit");
  if (line) text.scrollTop += line.getBoundingClientRect().top - text.getBoundingClientRect().top - text.clientHeight / 2;
}

export function dress() {
  find("tabs").replaceChildren(...names.map(name => {
    const made = button(say(name), () => open(tab === name && isOneColumn() ? "" : name));
    made.setAttribute("role", "tab");
    made.dataset.panel = name;
    return made;
  }));
}

export function listen() {
  find("panelText").addEventListener("pointerdown", () => { isPressed = true; });
  // The click comes after the finger has left.
  for (const kind of ["pointerup", "pointercancel"]) addEventListener(kind, () => { isPressed = false; drawn = performance.now(); });
}
