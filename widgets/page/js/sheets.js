// SPDX-License-Identifier: GPL-3.0-or-later
// Notices and dialogs.

import { button, element, find } from "./elements.js";
import { say } from "./library.js";

let noticeEnds = 0;
export function notice(text) {
  const box = find("notice"), perLetter = 70;
  box.textContent = text;
  box.hidden = false;
  clearTimeout(noticeEnds);
  noticeEnds = setTimeout(() => { box.hidden = true; }, Math.max(5000, perLetter * text.length));
}

/** A dialog of the page's own. */
export function sheet(...content) {
  closeSheet();
  const box = element("div", "sheet");
  box.setAttribute("role", "dialog");
  box.tabIndex = -1;
  const way = element("p", "");
  way.append(button(say("close"), closeSheet));
  box.append(...content, way);
  // Its heading, or else its first words, name it for a screen reader.
  box.setAttribute("aria-label", box.firstElementChild.textContent);
  document.body.append(box);
  box.focus();
  return box;
}
export function closeSheet() {
  const box = document.querySelector(".sheet");
  box?.dispatchEvent(new Event("close"));
  box?.remove();
}
