# SPDX-License-Identifier: GPL-3.0-or-later
"""What the tests of pages share. Each is called with PROGRAM SCENARIOS [TEST...].

Browsers come from Debian; where there are none, the tests are skipped.
"""
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time
import unittest

from devices import HAS_CHROMIUM, HAS_FIREFOX, PATIENCE, chromium

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3]))
import reporting  # noqa: E402

if HAS_CHROMIUM:
    from selenium.webdriver.common.action_chains import ActionChains

PROGRAM, SCENARIOS = sys.argv[1:3]
IS_FULL_SIZE, some_of = reporting.IS_FULL_SIZE, reporting.some_of
needs_chromium = unittest.skipUnless(HAS_CHROMIUM, "it needs chromium, chromium-driver and python3-selenium")
needs_firefox = unittest.skipUnless(HAS_FIREFOX, "it needs firefox-esr and python3-websockets")
# Scenarios whose clusters must be the same in a browser and in the program.
COMPARED = ["first-election", "minority-leader", "figure-8-d", "log-replication", "stormy-minute", "split-vote", "leader-crash",
            "figure-7", "joint-consensus", "exactly-once"]
# Keeps what the page copies, and the event during which it asks to.
CATCH_COPY = """navigator.clipboard.write = async ([item]) => {
  window.copiedDuring = window.event?.type;
  window.copied = await (await item.getType("text/plain")).text();
}"""
# Goes through the lesson that is open, without an answer to any question; tells how many questions there were.
WALK = """
async () => {
  const lesson = document.getElementById("lesson");
  const frame = () => new Promise(resolve => requestAnimationFrame(resolve));
  let asked = 0;
  for (let step = 0; step < 300; ++step) {
    if ([...lesson.querySelectorAll("button")].some(each => each.textContent === "Start again")) return asked;
    const isAsked = lesson.querySelector(".question") !== null;
    asked += isAsked;
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key: isAsked ? "Enter" : "PageDown", bubbles: true }));
    await frame();
  }
  throw new Error("it does not end: " + lesson.textContent);
}
"""
# Changes the end of the address, and waits until the page has followed.
GO = """(end => new Promise(resolve => {
  if (location.hash === end) return resolve();
  addEventListener("hashchange", () => setTimeout(resolve), { once: true });
  location.hash = end;
}))"""


def program(*arguments):
    """What the program prints."""
    return subprocess.run([PROGRAM, *map(str, arguments)], check=True, capture_output=True).stdout


def questions():
    """The number of questions in each lesson, by the lesson's number."""
    files = sorted((pathlib.Path(SCENARIOS).parent / "lessons").glob("[0-9]*.md"))
    return {int(file.name[:2]): file.read_text(encoding="utf-8").count("**Q") for file in files}


@needs_chromium
class BrowserTest(unittest.TestCase):
    """Chromium, and what a reader does with a page in it."""

    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(tempfile.mkdtemp())
        cls.browser = chromium()
        cls.browser.set_script_timeout(PATIENCE)

    @classmethod
    def tearDownClass(cls):
        cls.browser.quit()
        shutil.rmtree(cls.folder)

    def open(self, end="", size=(914, 621), page=None):
        """Opens the page from the disk, and waits until it is alive."""
        self.resize(*size)
        self.browser.get("about:blank")
        self.browser.get((page or self.page).as_uri() + end)
        self.assertEqual(self.browser.execute_async_script(
            "const done = arguments[0]; raftarium.ready.then(() => done(''), error => done(String(error)))"), "")

    def resize(self, width, height):
        self.browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride",
                                     {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": False})

    def js(self, expression):
        return self.browser.execute_script("return " + expression)

    def until(self, condition):
        end = time.monotonic() + PATIENCE
        while not self.js(condition):
            self.assertLess(time.monotonic(), end, condition + " never holds")
            time.sleep(0.05)

    def press(self, *keys):
        chain = ActionChains(self.browser)
        for key in keys:
            chain.send_keys(key)
        chain.perform()

    def place(self, words):
        """The middle of the thing whose name begins so."""
        return self.js("""(() => {
            const thing = [...document.querySelectorAll('#things button')]
                .find(each => each.getAttribute('aria-label').startsWith(%s));
            const box = thing.getBoundingClientRect();
            return [box.x + box.width / 2, box.y + box.height / 2];
        })()""" % json.dumps(words))

    def click(self, x, y):
        for kind in ("mousePressed", "mouseReleased"):
            self.browser.execute_cdp_cmd("Input.dispatchMouseEvent",
                                         {"type": kind, "x": x, "y": y, "button": "left", "clickCount": 1})

    def stand_still(self):
        """Opens pages for a reader who wants no motion, so that nobody has to wait."""
        self.browser.execute_cdp_cmd("Emulation.setEmulatedMedia",
                                     {"features": [{"name": "prefers-reduced-motion", "value": "reduce"}]})


def run():
    reporting.main(sys.argv[3:])
