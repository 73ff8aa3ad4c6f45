// SPDX-License-Identifier: GPL-3.0-or-later
// What comes from others, and goes to them: files, pasted text, and links that hold a run.

import { button, element, find, give } from "./elements.js";
import { say } from "./library.js";
import { now, site } from "./player.js";
import { peek } from "./program.js";
import { closeSheet, notice, sheet } from "./sheets.js";

const mostBytes = 8e6, mostLogBytes = 64e6;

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

/** Tells the reader why something cannot be opened. */
export async function attempt(open) {
  try { await open(); } catch (error) { notice(say("unreadable", error.message)); }
}

// ---- Files and text.

/** Bytes as text. Chinese in GBK is told from UTF-8 and Latin-1 as by `fromGb18030` in raftcore/loading/DecodedText.cpp. */
function decoded(bytes, onGuess) {
  const read = encoding => new TextDecoder(encoding).decode(bytes);
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return read("utf-16le");
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return read("utf-16be");
  const text = read("utf-8");
  if (!text.includes("\ufffd")) return text;
  const first = bytes.findIndex(byte => byte > 0x7f), sample = bytes.subarray(first, first + 100000);
  const [utf8, chinese] = ["utf-8", "gb18030"].map(encoding => new TextDecoder(encoding).decode(sample, { stream: true }));
  const wrongIn = part => part.split("\ufffd").length - 1, characters = utf8.replace(/[\0-\x7f\ufffd]/g, "").length;
  const isChinese = 2 * wrongIn(utf8) > characters && /\p{sc=Han}{2}/u.test(chinese) && 50 * wrongIn(chinese) < wrongIn(utf8);
  if (isChinese) onGuess();
  return isChinese ? read("gb18030") : text;
}

/** The text of a file, whatever program has written or packed it. */
async function textOf(file, onGuess) {
  let bytes = new Uint8Array(await file.arrayBuffer());
  if (bytes[0] === 0x1f && bytes[1] === 0x8b)
    bytes = new Uint8Array(await bytesOf(through(bytes, new window["DecompressionStream"]("gzip")), mostLogBytes));
  return decoded(bytes, onGuess);
}

/** Opens files of the reader; several are one log, a file a server.
 * @param {FileList | undefined} list */
async function openFiles(list) {
  let isGuessed = false;
  const onGuess = () => { isGuessed = true; };
  const all = await Promise.all([...list ?? []].map(async file => ({ name: file.name, text: await textOf(file, onGuess) })));
  // Browsers add to the names of what they save: "lab (1).raftmap.json".
  const isMapping = file => /\.raftmap(\.\w+)?$/i.test(file.name);
  const files = all.filter(each => !isMapping(each)), mapping = all.find(isMapping)?.text;
  if (mapping !== undefined && (files.length || site.logNow())) site.openLog(files.length ? files : site.logNow().files, mapping);
  else if (mapping !== undefined) notice(say("mappingAlone"));
  else if (files.length === 1) await openText(files[0].text, files[0].name);
  else if (files.length) site.openLog(files);
  if (isGuessed) notice(say("readAsGbk"));
}

/** What to open for something that somebody made: a run, a lesson, a log, or an exported page. It can only ever be data. */
function sourceOf(text, name) {
  // A log can be longer than a run or a page.
  const isTesters = text.slice(0, 1000).includes("<title>Porcupine</title>");
  const isLog = isTesters || !/^\s*[<{]/.test(text.slice(0, 1000)) || /^.*\}\s*\n\s*\{/.test(text.slice(0, 100000));
  if (text.length > (isLog ? mostLogBytes : mostBytes)) throw new Error(say("tooLarge"));
  if (!isTesters && /^\s*<!doctype html/i.test(text)) {
    const inside = new DOMParser().parseFromString(text, "text/html").getElementById("run")?.textContent;
    if (!inside) throw new Error(name);
    text = inside.startsWith('"') ? JSON.parse(inside) : inside;
  }
  let file;
  try { file = JSON.parse(text); } catch { file = { title: text.match(/^# (.*)/m)?.[1] }; }
  const title = typeof file?.title === "string" && file.title ? file.title : name;
  return { title, source: { text, name, mayBeLog: isLog, view: file?.view }, place: file?.view, isOwn: true };
}

const addressIn = text => /^\s*[{<]/.test(text) ? null : text.match(/(?:^|\S)(#(?:run=|lesson=|scenario=|exercise=|five-minutes)[\w&=-]*)/)?.[1];

export async function openText(text, name) {
  // A lesson or a log can mention an address, and a link can come with a few words around it.
  const address = text.trim().split("\n").length <= 5 ? addressIn(text) : null;
  if (address) await site.go(address);
  else site.enter(sourceOf(text, name));
}

// ---- Links.

async function packed(text) {
  const bytes = new Uint8Array(await bytesOf(through(new TextEncoder().encode(text), new window["CompressionStream"]("deflate-raw"))));
  return btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join("")).replace(/\+/g, "-").replace(/\//g, "_").replace(/=+$/, "");
}

/** What to open for the letters after "#run=". */
export async function linked(code) {
  let bytes;
  try {
    const letters = atob(code.replace(/-/g, "+").replace(/_/g, "/"));
    bytes = await bytesOf(through(Uint8Array.from(letters, letter => letter.charCodeAt(0)), new window["DecompressionStream"]("deflate-raw")));
  } catch (error) {
    throw error.message === say("tooLarge") ? error : new Error(say("brokenLink"));
  }
  return sourceOf(new TextDecoder().decode(bytes), say("sharedRun"));
}

/** The branch that is shown, at this moment, and without what follows from it. */
export function ownRun() {
  const { run: text, error, event, time, layout } = peek("run");
  if (error) throw new Error(error);
  const run = JSON.parse(text), view = site.visitNow().source.view;
  delete run.outcome;
  delete run.waypoints;
  run.title = site.visitNow().title;
  run.view = { ...view?.servers ? { servers: view.servers } : {}, moment: { branch: "main", event, time: time / 1000 } };
  if (layout === "rows") run.view.layout = layout;
  return JSON.stringify(run);
}

/** The end of the address of what is shown: of a lesson at this step, or of the run at this moment. */
async function ending() {
  const visit = site.visitNow();
  if (!visit) return "";
  if (!now().lesson) return "#run=" + await packed(ownRun());
  const step = "&step=" + (peek("place").place.at + 1);
  return (visit.source.text ? "#run=" + await packed(visit.source.text) : visit.address.split("&")[0]) + step;
}

export const link = async () => location.href.split("#")[0] + await ending();

/** Copies a text that is still being made. Safari allows copying only during the click, so it gets the promise.
 * @param {Promise<string>} coming */
export async function copy(coming) {
  try {
    await navigator.clipboard.write([new ClipboardItem({ "text/plain": coming.then(text => new Blob([text], { type: "text/plain" })) })]);
  } catch {
    await navigator.clipboard.writeText(await coming);
  }
}

/** Copies the link. From a file, where an address leads nowhere, it copies a text that every such page opens. */
async function share() {
  const isAddress = location.protocol.startsWith("http"), isLesson = Boolean(now().lesson), run = ownRun();
  const coming = isAddress ? link() : isLesson ? ending().then(end => "raftarium.html" + end) : Promise.resolve(run);
  const isCopied = await copy(coming).then(() => true, () => false), text = await coming;
  const ways = element("p", "ways");
  if (isAddress && navigator.share) ways.append(button(say("sendLink"), () => navigator.share({ title: document.title, url: text }).catch(() => {}), "usual"));
  ways.append(button(say(isLesson ? "saveRun" : "save"), () => give("raft.raft", new Blob([run], { type: "application/json" }))));
  if (!isCopied) {
    const area = document.createElement("textarea");
    area.value = text;
    area.readOnly = true;
    area.setAttribute("aria-label", say("share"));
    ways.prepend(button(say("copy"), () => copy(coming).then(closeSheet, () => area.select())));
    sheet(element("p", "", [[say("copyByHand"), false]]), area, ways);
    area.select();
    return;
  }
  const words = isLesson ? (isAddress ? "stepCopied" : "stepTextCopied") : isAddress ? "linkCopied" : "textCopied";
  sheet(element("p", "", [[say(words), false]]), ways);
}

export function listen() {
  find("share").onclick = () => share().catch(error => notice(error.message));
  find("file").onchange = async event => { await attempt(() => openFiles(event.target.files)); event.target.value = ""; };
  addEventListener("dragover", event => event.preventDefault());
  addEventListener("drop", event => { event.preventDefault(); attempt(() => openFiles(event.dataTransfer?.files)); });
  document.addEventListener("paste", event => {
    const text = event.clipboardData?.getData("text/plain") ?? "";
    // A phone can paste only into a field.
    if (event.target instanceof HTMLInputElement && event.target !== find("search")) return;
    if (!/^\s*(\{|# )/.test(text) && !addressIn(text)) return;
    event.preventDefault();
    attempt(() => openText(text, say("sharedRun")));
  });
}
