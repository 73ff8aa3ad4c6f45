// SPDX-License-Identifier: GPL-3.0-or-later
// The service worker of the folder for web servers: it keeps the page, so that it starts without a network.
//
// Each start asks the server first, so a new version takes over at once. If the answer is slow, the kept page starts, and the
// new one is there at the next start. What the reader has saved is in the page's own storage, which this never touches.
"use strict";
(() => {
/** @type {any} */
const worker = self;
const folder = worker.registration.scope, shelf = "raftarium " + folder;
const files = ["index.html", "manifest.webmanifest", "icon-192.png", "icon-512.png"];
/** How long a start waits for the server, in milliseconds. */
const patience = 1500;

/** A server can answer with anything, such as a page for signing in. */
async function isOurs(name, content) {
  const beginning = await content.slice(0, 4000).text();
  if (name.endsWith(".html")) return beginning.includes('<meta name="generator" content="Raftarium');
  return name.endsWith(".png") ? beginning.startsWith("PNG", 1) : beginning.startsWith("{");
}

/** Gets a file whole, and keeps it; null if the server wants to show something else. */
async function renewed(name) {
  const get = redirect => fetch(folder + name, { cache: "no-cache", redirect });
  // A redirect to another site fails here, like a missing network.
  const response = await get("follow").catch(() => get("manual"));
  if (response.type === "opaqueredirect" || response.status === 401) return null;
  if (!response.ok) throw new Error(`${name}: ${response.status}`);
  const content = await response.blob();
  if (!await isOurs(name, content)) return null;
  // A copy, since browsers refuse to show a response that came by a redirect, as from "index.html" to the folder.
  const copy = new Response(content, { headers: { "Content-Type": response.headers.get("Content-Type") ?? "" } });
  await caches.open(shelf).then(cache => cache.put(folder + name, copy.clone())).catch(() => {});
  return copy;
}

async function answer(event, name) {
  const kept = await caches.match(folder + name, { cacheName: shelf });
  if (!kept) {
    event.waitUntil(renewed(name).catch(() => {}));
    return fetch(event.request);
  }
  const fresh = renewed(name).then(ours => ours ?? fetch(event.request)).catch(() => kept);
  event.waitUntil(fresh);
  return Promise.race([fresh, new Promise(resolve => setTimeout(resolve, patience, kept))]);
}

/** The page of a lesson or a scenario only leads into the program, which needs no network for that. */
function landing(event, kind, name) {
  const address = kind === "scenarios" ? "scenario=" + name : /^\d+$/.test(name) ? "lesson=" + name : name;
  // Only a page is sure to see what follows the "#" of its address.
  const script = `location.replace("../index.html#${address}" + location.hash.replace("#", "&"))`;
  const onward = new Response(`<!DOCTYPE html><script>${script}</script>`, { headers: { "Content-Type": "text/html" } });
  return Promise.race([fetch(event.request).catch(() => onward), new Promise(resolve => setTimeout(resolve, patience, onward))]);
}

worker.addEventListener("install", event => event.waitUntil(Promise.all(files.map(renewed)).then(() => worker.skipWaiting())));
worker.addEventListener("activate", event => event.waitUntil(worker.clients.claim()));
worker.addEventListener("fetch", event => {
  const address = event.request.url.split(/[?#]/)[0];
  if (event.request.method !== "GET" || !address.startsWith(folder)) return;
  const name = address.slice(folder.length) || "index.html", page = name.match(/^(lessons|scenarios)\/([\w-]+)(\.html)?$/);
  if (files.includes(name)) event.respondWith(answer(event, name));
  else if (page && event.request.mode === "navigate") event.respondWith(landing(event, page[1], page[2]));
});
})();
