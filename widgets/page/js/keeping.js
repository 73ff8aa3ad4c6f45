// SPDX-License-Identifier: GPL-3.0-or-later
// What the browser keeps: settings, how far each lesson has come, and the runs that the reader has visited.

/** @typedef {object} Visit A run or a lesson, and where the reader is in it.
 * @property {string} id
 * @property {string} address The end of its address, from the "#" on.
 * @property {string} title
 * @property {any} source What to open: a shipped `lesson` or `scenario`, the `introduction`, a `text`, or the `files` of a log.
 * @property {any} [place] As the program tells it.
 * @property {any} [cluster] Of a free cluster: what it began with, as in a file.
 * @property {string} [tab] The panel that is open.
 * @property {string} [entry] The id of the library's entry that the run shows.
 * @property {string} [search] The words that found that entry.
 * @property {string} [layout] "ring", "rows" or "roles".
 * @property {boolean} [isChanged] Whether the reader has acted in it.
 * @property {boolean} [isOwn] Whether it is offered again.
 * @property {string} [draft] While the lines of a log are explained: the mapping so far.
 * @property {number} [time] When it was last kept. */

const mostRuns = 20;
/** For one run. Browsers give a site room for about five million in all. */
const mostLetters = 2e6;
/** In some frames and modes the browser keeps nothing, and it never keeps much. Back and Forward work all the same.
 * @type {Map<string, Visit>} */
const visits = new Map();
export let isKept = true;

export function kept(name) {
  try { return localStorage.getItem("raftarium." + name); } catch { isKept = false; return null; }
}
/** False if there is no room, or nothing is kept at all. */
export function keep(name, value) {
  try { value === null ? localStorage.removeItem("raftarium." + name) : localStorage.setItem("raftarium." + name, value); } catch { return false; }
  return true;
}
export function keptJson(name) {
  try { return JSON.parse(kept(name) ?? "null"); } catch { return null; }
}

/** Other tabs write too, so there is no list: each visit has a key of its own. The latest comes first. */
function all() {
  const found = new Map(visits), start = "raftarium.visit.";
  for (const key of isKept ? Object.keys(localStorage) : []) {
    const head = key.startsWith(start) ? keptJson("visit." + key.slice(start.length)) : null;
    if (typeof head?.id === "string" && typeof head.address === "string" && !(found.get(head.id)?.time > head.time)) found.set(head.id, head);
  }
  return [...found.values()].sort((a, b) => b.time - a.time);
}

/** @returns {Visit | null} */
export function visitOf(id) {
  const known = visits.get(id), head = keptJson("visit." + id);
  if (known && !(head?.time > known.time)) return { ...known };
  const source = head && keptJson("source." + id);
  return source && typeof head.address === "string" ? { ...head, source } : null;
}

export function forget(id) {
  visits.delete(id);
  keep("visit." + id, null);
  keep("source." + id, null);
}

/** Makes room for a run. Runs that were only watched go first, and none of them displaces one that was changed. */
function tidy(visit) {
  const others = all().filter(each => each.id !== visit.id && !each.id.startsWith("lesson"));
  const isRepeated = each => !each.isChanged && (each.address === visit.address || Boolean(each.cluster && visit.cluster && !each.isOwn));
  const runs = others.filter(each => !isRepeated(each)).sort((a, b) => Number(b.isChanged === true) - Number(a.isChanged === true));
  const tooMany = runs.slice(mostRuns - 1).filter(each => visit.isChanged || !each.isChanged);
  for (const each of [...others.filter(isRepeated), ...tooMany]) forget(each.id);
}

/** A source can be megabytes, so it is written only when it is another one than the kept one. */
function write(head, source, before) {
  const isThere = before?.source === source && keptJson("visit." + head.id)?.time === before.time;
  return (isThere || keep("source." + head.id, JSON.stringify(source))) && keep("visit." + head.id, JSON.stringify(head));
}

/** False if the browser has no room for it; what was kept of it before stays then.
 * @param {Visit} visit */
export function keepVisit(visit) {
  const before = visits.get(visit.id), { source, ...head } = { ...visit, time: Date.now() };
  if (!visit.id.startsWith("lesson") && (!before || visit.isChanged && !before.isChanged)) tidy(visit);
  visits.set(visit.id, { ...head, source });
  if (!isKept) return true;
  if ((source.files ?? [source]).reduce((sum, each) => sum + (each.text?.length ?? 0), 0) > mostLetters) return false;
  if (write(head, source, before)) return true;
  for (const each of all().reverse()) {
    if (each.isChanged || each.id === visit.id || each.id.startsWith("lesson")) continue;
    forget(each.id);
    if (write(head, source, before)) return true;
  }
  if (kept("visit." + visit.id) === null) keep("source." + visit.id, null);
  return false;
}

/** What the browser could not keep of the lessons' progress. */
let lessons = {};
export function progress() {
  const said = keptJson("lessons");
  return { ...typeof said === "object" ? said : {}, ...lessons };
}
export function noteProgress(number, state) {
  const now = { ...progress(), [number]: state };
  lessons = keep("lessons", JSON.stringify(now)) ? {} : now;
}

export const ownRuns = () => all().filter(each => each.isOwn);

// Finds out whether anything is kept.
kept("language");
