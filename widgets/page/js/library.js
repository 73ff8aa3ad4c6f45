// SPDX-License-Identifier: GPL-3.0-or-later
// The lessons, scenarios and texts that the page carries, and the reader's language.

import { peek, unpacked } from "./program.js";

/** @type {any} As widgets/export/site/SiteFile.cpp writes it. */
export let library;
/** @type {Record<string, string>} The translations, by their English texts. */
export let words = {};

export async function loadLibrary() {
  library = JSON.parse(new TextDecoder().decode(await unpacked("library")));
}

/** @param {string} language */
export function setLanguage(language) {
  const { en, [language]: spoken } = library.languages;
  words = spoken === en ? {} : Object.fromEntries(en.texts.map((text, at) => [text, spoken.texts[at]]));
  document.documentElement.lang = language;
}

/** A text of the page in its language, with its places filled. */
export const say = (key, ...values) => {
  const source = library.ui[key] ?? key;
  return (words[source] ?? source).replace(/%(\d)/g, (place, number) => values[number - 1] ?? place);
};
export const translated = text => words[text] ?? text;

/** The translations with which the program has read the library. */
let readWith = null;

/** Entries of the library in the reader's language; widgets/page/PageLibrary.h says what can be asked.
 * @param {{ find?: string, section?: string, id?: string, cited?: string }} wanted
 * @returns {any[]} */
export function lookUp(wanted) {
  const files = readWith === words ? undefined : {
    ...library.paper,
    language: document.documentElement.lang,
    translations: Object.entries(words).map(([source, text]) => ({ source, text })),
    lessons: library.lessons.map(each => ({ name: each.file, text: each.markdown })),
    scenarios: library.chapters.flatMap(chapter => chapter.names).map(name => ({ name, text: library.runs[name].run })),
  };
  readWith = words;
  return peek("library", { ...wanted, files }).entries;
}
