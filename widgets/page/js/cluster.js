// SPDX-License-Identifier: GPL-3.0-or-later
// The free cluster with which the page opens: its size, the tab Start, the command field, and the card beside a thing.

import { button, element, find, plain } from "./elements.js";
import * as store from "./keeping.js";
import { library, say, translated } from "./library.js";
import { ask, close, now, site } from "./player.js";
import { notice } from "./sheets.js";

const mostServers = 9;

/** Opens a new run of this cluster, and plays it. The one before stays among the reader's runs if it was changed.
 * @param {any} cluster As in a file.
 * @param {boolean} [replaces] Whether it takes the place of the present entry of the browser's history.
 * @param {boolean} [isOwn] Whether it is offered again even if the reader only watches. */
export function begin(cluster, replaces = undefined, isOwn = false) {
  store.keep("servers", String(cluster.servers));
  const text = JSON.stringify({ format: "raftarium", version: "1.0", cluster, actions: [] });
  site.enter({ title: say("clusterOf", cluster.servers), source: { text }, cluster, isOwn, tab: store.kept("start") === "closed" ? "events" : "start" }, replaces);
  ask("play");
}

/** The cluster for somebody who has asked for nothing: three servers, or as many as last time. */
export function beginUsual(replaces = undefined) {
  const servers = Number(store.kept("servers"));
  begin({ servers: servers >= 1 && servers <= mostServers ? Math.floor(servers) : 3, seed: 0 }, replaces);
}

/** Shows "− 3 servers +" for a free cluster in the ring, and returns the height that it takes. */
export function showSize() {
  const cluster = site.visitNow()?.cluster;
  if (!document.getElementById("size")) find("scene").append(Object.assign(element("div", ""), { id: "size" }));
  const size = find("size");
  size.hidden = !cluster || now().layout !== "ring" || Boolean(now().lesson);
  if (size.hidden) return 0;
  const change = (sign, name, servers) => {
    const made = button(sign, () => {
      const isChanged = Boolean(site.visitNow()?.isChanged);
      begin({ ...cluster, servers }, !isChanged);
      if (isChanged) notice(say("runKept"));
    });
    made.setAttribute("aria-label", say(name));
    made.disabled = servers < 1 || servers > mostServers;
    return made;
  };
  const text = cluster.servers === 1 ? say("oneServer") : say("serverCount", cluster.servers);
  if (size.children[1]?.textContent !== text)
    size.replaceChildren(change("−", "fewerServers", cluster.servers - 1), plain("span", "", text), change("+", "moreServers", cluster.servers + 1));
  return size.offsetHeight;
}

/** Notes which of the things to try are done, and returns them all as bits.
 * @param {number} bits */
export function noteTries(bits) {
  const before = Number(store.kept("tries"));
  if ((before | bits) !== before) store.keep("tries", String(before | bits));
  return before | bits;
}

/** The tab Start.
 * @param {{ invitation: string, texts: string[], done: number }} said
 * @param {() => void} closeTab */
export function startPanel(said, closeTab) {
  const list = element("ul", "tries");
  said.texts.forEach((text, number) => {
    const isDone = (said.done >> number & 1) === 1;
    list.append(plain("li", isDone ? "done" : "", (isDone ? "✓ " : "○ ") + text));
  });
  return [element("p", "", [[said.invitation, true]]), list, button(translated(library.introduction.title), site.introduce),
    button(say("paper"), () => site.goHome({ subject: "paper", place: "" })), button(say("lessons"), () => site.goHome({ subject: "lessons" })),
    button(say("close"), () => { store.keep("start", "closed"); closeTab(); })];
}

/** Lets `submit` send what is in the command field, or what the field proposes.
 * @param {(command: string) => any} submit */
export function send(submit) {
  const input = /** @type {HTMLInputElement} */ (find("order"));
  const { error } = submit(input.value || input.placeholder);
  if (error) return notice(error);
  input.placeholder = input.placeholder.replace(/\d+$/, last => String(Number(last) + (input.value ? 0 : 1)));
  input.value = "";
}

export function sendToLeader() {
  const hasLeader = ask("state").state.servers.some(each => each.role === "leader" && !each.stopped);
  hasLeader ? send(command => ask("act", { action: { do: "submit", server: "leader", command } })) : notice(say("notSent"));
}

/** Turns the menu of a thing into its card: facts above the usual buttons, and the rest behind two links.
 * @param {HTMLElement} menu
 * @param {{ title: string, facts: string[][], link?: { ends: number[], delay: number, longest: number } }} card
 * @param {() => void} settle */
export function dressCard(menu, card, settle) {
  const facts = element("div", "facts");
  facts.append(plain("strong", "", card.title));
  for (const [name, value] of card.facts) {
    const line = plain("p", "", name);
    line.append(plain("b", "", value));
    facts.append(line);
  }
  const { link } = card;
  if (link) {
    const label = plain("label", "", say("delay"));
    const input = Object.assign(document.createElement("input"), { type: "number", min: "1", max: String(link.longest), value: String(link.delay) });
    input.onchange = () => {
      if (!input.value || !input.reportValidity()) return;
      close();
      for (const [from, to] of [link.ends, [...link.ends].reverse()]) ask("act", { action: { do: "setTiming", from, to, latency: Number(input.value) } });
    };
    label.append(input);
    facts.append(label);
  }
  const rest = [...menu.querySelectorAll("button")].filter(each => each.hidden);
  const more = button(say("moreActions"), () => {
    more.remove();
    for (const each of rest) each.hidden = false;
    rest[0].focus();
    settle();
  }, "link");
  for (const each of menu.children) each.removeAttribute("role");
  menu.setAttribute("aria-label", card.title);
  menu.prepend(facts);
  const fields = now().selected ? [button(say("allFields"), () => { close(); site.openPanel("server"); }, "link")] : [];
  menu.append(element("hr", ""), ...fields, ...rest.length ? [more] : [], ...rest);
}
