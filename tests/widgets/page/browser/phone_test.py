#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The whole program on a phone, by touch, from a web server: phone_test.py PROGRAM SCENARIOS [TEST...].

The long walks run in Chromium and in Firefox. With RAFTARIUM_THOROUGH=1, they reload at every step of every lesson.
"""
import functools
import http.server
import json
import os
import pathlib
import random
import re
import shutil
import tempfile
import threading
import time
import unittest

from browsing import CATCH_COPY, IS_FULL_SIZE, SCENARIOS, needs_chromium, needs_firefox, program, questions, run
from devices import Chromium, Firefox

PHONE, SMALL, TABLET, LAPTOP = (390, 844), (360, 640), (820, 1180), (1366, 768)
IS_THOROUGH = os.environ.get("RAFTARIUM_THOROUGH") == "1"
BUSY = json.dumps({"format": "raftarium", "version": "1.0", "title": "Busy", "actions": [],
                   "cluster": {"servers": 5, "seed": 3, "load": {"rate": 20}, "weather": "storm"}})
# S1 leads, and only it has the last entry: it was cut off when it sent it.
FRESH_ENTRY = json.dumps({"format": "raftarium", "version": "1.0", "cluster": {"servers": 3, "seed": 1}, "actions": [
    {"do": "timeout", "server": 1}, {"at": 100, "do": "partition", "groups": [[1], [2, 3]]},
    {"do": "submit", "server": 1, "command": "set x 3"}, {"at": 120, "do": "healAll"}]})

# The first button in sight whose name matches, brought into view as a reader would.
BOX = """(pattern => {
  const button = [...document.querySelectorAll("button, input")].reverse().find(each => each.getBoundingClientRect().width
    && new RegExp(pattern).test(each.getAttribute("aria-label") ?? each.textContent));
  if (button && !button.closest("#things")) button.scrollIntoView({ block: "nearest", inline: "nearest" });
  const box = button?.getBoundingClientRect();
  return box && [box.x, box.y, box.width, box.height];
})"""
# All that a learner sees of a lesson, and the cluster.
CARD = """({
  text: document.getElementById("lesson").innerText, hash: raftarium.hash(), event: raftarium.event,
  picked: document.querySelector(".choice[aria-pressed=true]")?.textContent ?? document.getElementById("answer")?.value ?? "",
})"""
# The names of what a finger can hit and is lower than 44 pixels, or cuts its text, or stands out of the page.
UNFIT = """[...document.querySelectorAll("button, input, select")].filter(each => {
  const box = each.getBoundingClientRect(), text = document.createRange();
  if (!box.width) return false;
  if (box.height < 43.5) return true;
  if (each.closest("#things, #tabs") || each.tagName !== "BUTTON") return false;
  text.selectNodeContents(each);
  const inside = text.getBoundingClientRect();
  return inside.left < box.left - 0.5 || inside.right > box.right + 0.5 || box.left < -0.5 || box.right > innerWidth + 0.5;
}).map(each => each.getAttribute("aria-label") ?? each.textContent)"""
SPOKEN = "[...document.querySelectorAll('#sentence, #things button')].map(each => each.ariaLabel ?? each.textContent)"


class Server(http.server.SimpleHTTPRequestHandler):
    """`delay` holds a page back for some seconds after its first bytes; without `is_up`, nothing is answered."""
    delay, is_up, wants_sign_in = 0, True, False

    def do_GET(self):
        if Server.is_up and Server.wants_sign_in:
            self.send_response(200 if self.path == "/login" else 302)
            self.send_header("Location", "/login")
            self.send_header("Content-Type", "text/html")
            self.end_headers()
            self.wfile.write(b"<title>Sign in</title>")
        elif Server.is_up:
            super().do_GET()

    def copyfile(self, source, outputfile):
        try:
            outputfile.write(source.read(6000))
            outputfile.flush()
            begin = time.monotonic()
            while time.monotonic() < begin + Server.delay:
                time.sleep(0.05)
            outputfile.write(source.read())
        except ConnectionError:
            pass

    def log_message(self, *_):
        pass


class Phone:
    """A browser with a touch screen, and the folder for web servers below a path of its own."""
    device = None

    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(tempfile.mkdtemp())
        program("site", cls.folder)
        cls.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(Server, directory=str(cls.folder)))
        threading.Thread(target=cls.server.serve_forever, daemon=True).start()
        cls.site = f"http://127.0.0.1:{cls.server.server_port}/raftarium-site/"
        cls.phone = cls.device(cls.folder, is_touch=True)

    @classmethod
    def tearDownClass(cls):
        cls.phone.close()
        cls.server.shutdown()
        cls.server.server_close()
        shutil.rmtree(cls.folder)

    def setUp(self):
        Server.delay, Server.is_up = 0, True
        self.js = self.phone.js
        self.phone.resize(*PHONE)
        self.phone.visit(self.site + "scenarios/")
        self.js("localStorage.clear()")

    def open(self, end="#library", size=None):
        self.phone.visit("about:blank")
        if size:
            self.phone.resize(*size)
        self.phone.open(self.site + "index.html" + end)

    def publish(self, change):
        """Replaces the page on the server. Its time is later than every earlier one, or the browser would keep its copy."""
        page = self.folder / "raftarium-site" / "index.html"
        later = page.stat().st_mtime + 2
        page.write_text(change(page.read_text()))
        os.utime(page, (later, later))

    def box(self, name):
        """The place of the button whose name begins so."""
        return self.phone.until(f"{BOX}({json.dumps('^(?:' + name + ')')})", 10)

    def tap(self, name):
        """Taps a button, and waits for the click."""
        x, y, width, height = self.box(name)
        self.tap_at(x + width / 2, y + height / 2)

    def tap_at(self, x, y, hold=0.0):
        self.js("void addEventListener('click', () => { window.isTapped = true; }, { once: true, capture: true }, window.isTapped = false)")
        self.phone.touch((x, y), hold=hold)
        self.phone.until("window.isTapped")

    def has(self, selector):
        return self.js(f"document.querySelector({json.dumps(selector)})?.getBoundingClientRect().width > 0")

    def text(self, selector):
        return self.js(f"document.querySelector({json.dumps(selector)}).innerText")

    def until_shown(self, selector):
        self.phone.until(f"document.querySelector({json.dumps(selector)})?.getBoundingClientRect().width > 0")


class InBothBrowsers(Phone):
    def go_on(self, chance):
        """Does one thing in a lesson, as a learner would who guesses."""
        if not self.has(".question"):
            return self.tap("Next$|Do it for me|Skip it")
        if not self.js("document.getElementById('confirm').disabled"):
            return self.tap("Show what happens|Next question|Next$")
        if self.has(".choice"):
            choices = self.js("[...document.querySelectorAll('.choice')].map(each => each.textContent)")
            return self.tap(re.escape(chance.choice(choices)))
        hint = self.text(".question .quiet")
        return self.tap("entry \\d+ of" if "Tap an entry" in hint else "S\\d, " if "Tap a server" in hint else "I don't know")

    def is_in_view(self, selector):
        box = self.js(f"document.querySelector({json.dumps(selector)}).getBoundingClientRect().toJSON()")
        return box["height"] > 0 and box["top"] >= 0 and box["bottom"] <= self.js("innerHeight")

    def search(self, words):
        self.js(f"Object.assign(document.getElementById('search'), {{ value: {json.dumps(words)} }}).dispatchEvent(new Event('input'))")

    def test_the_page_opens_on_a_running_cluster_whose_servers_have_cards(self):
        self.open("")
        self.phone.until("raftarium.state().servers.some(each => each.role === 'leader')")
        self.assertEqual(len(self.js("raftarium.state().servers")), 3)
        self.assertEqual(self.js(UNFIT), [])
        self.tap("S2, ")
        self.assertIn("S2", self.text("#menu .facts"))
        self.tap("Stop")
        self.assertTrue(self.js("raftarium.state().servers[1].stopped"))
        self.tap("Start again with one more")
        self.assertEqual(len(self.js("raftarium.state().servers")), 4)

    def test_the_paper_leads_from_a_section_to_its_runs_and_back(self):
        self.open(size=(390, 664))
        self.tap("The paper")
        self.tap("Committing entries")
        self.tap("Figure 8 \\(d\\)")
        self.until_shown("#reading")
        self.assertTrue(self.is_in_view("#reading p") and self.is_in_view("#reading .next"))
        self.assertEqual([len(server["log"]) for server in self.js("raftarium.state().servers")], [2] * 5)
        self.assertEqual(self.js(UNFIT), [])
        self.tap("Next ›")
        self.assertIn("Figure 8 (e)", self.text("#reading p"))
        self.tap("Back$")
        self.until_shown("#entries h2")
        self.open()
        self.tap("The paper")
        self.assertIn("Figure 8 (e)", self.text("#entries [aria-current=true]"))

    def test_hits_and_the_first_question_of_a_lesson_are_in_view(self):
        self.open(size=(390, 664))
        self.search("what is stored in a snapshot")
        self.assertIn("What goes into a snapshot?", self.text("#entries .card"))
        self.assertTrue(self.is_in_view("#entries .card"))
        self.search("xyzzy")
        self.assertTrue(self.is_in_view("#entries [role=status]"))
        for lesson in (5, 11):
            self.open(f"#lesson={lesson}")
            self.until_shown(".question")
            self.assertTrue(self.is_in_view(".question > p"), lesson)

    def test_all_lessons_are_gone_through_by_touch_with_back_forward_and_reload(self):
        chance = random.Random(1)
        self.open()
        self.tap("Start: ")
        visited = []
        lessons = sorted(questions()) if IS_FULL_SIZE else [1, 2]
        for _ in lessons:
            visited.append(int(self.js("location.hash").removeprefix("#lesson=")))
            title = self.text("#runTitle")
            # Back leads to the first page in each lesson, and not to the lesson before.
            self.tap("Library")
            self.tap("(Start|Continue): " + re.escape(title) if visited[-1] < 17 else "Raft in five")
            if visited[-1] >= 17:
                self.phone.travel(-1)
                self.js(f"location.hash = '#lesson={visited[-1]}'")
                self.until_shown("#lesson")
            for step in range(200):
                card = self.js(CARD)
                where = f"lesson {visited[-1]}: {card['text']}"
                self.assertEqual(self.js(UNFIT), [], where)
                self.assertNotRegex(card["text"], r"(?i)\bclick|\bpress [A-Z]\b|Page Down|Charts", where)
                self.phone.travel(-1)
                self.assertTrue(self.has("#home") and not self.has("#lesson"), where)
                self.phone.travel(1)
                self.assertEqual(self.js(CARD), card, where)
                if IS_THOROUGH or chance.random() < 0.1:
                    self.phone.reload()
                    self.assertEqual(self.js(CARD), card, where)
                if self.has(".onward"):
                    break
                # The button first brings the rest of a long explanation into sight.
                for _ in range(4):
                    self.go_on(chance)
                    if self.js(CARD) != card:
                        break
                else:
                    self.fail(f"step {step} does not go on in {where}")
            self.tap("Next lesson")
        self.assertEqual(sorted(visited), lessons)

    def test_none_of_200_taps_misses_while_it_plays(self):
        chance = random.Random(2)
        self.open()
        self.js(f"raftarium.open({json.dumps(BUSY)})")
        tabs = ["Events", "Why", "Server", "Logs", "Figure 2"]
        # Aimed once: no button may move afterwards.
        places = {name: self.box(name) for name in ["Play", "One event forward", "One event back", "Speed", "Actions", *tabs]}
        is_playing = f"Boolean({BOX}('^Pause$'))"
        selected = "document.querySelector('#tabs [aria-selected=true]')?.textContent"
        taps = 200 if IS_FULL_SIZE else 40
        for number in range(taps):
            name = chance.choice([*places, "Play", "Play", "Play"])
            self.js("raftarium.play()")
            time.sleep(chance.uniform(0, 0.1))
            before = self.js(selected)
            x, y, width, height = places[name]
            self.tap_at(x + chance.uniform(0.1, 0.9) * width, y + chance.uniform(0.1, 0.9) * height, chance.uniform(0, 0.08))
            where = f"tap {number}, on {name}"
            if name in tabs:
                self.assertEqual(self.js(selected), None if before == name else name, where)
            elif name == "Actions":
                self.tap("Close")
            else:
                self.assertFalse(self.js(is_playing), where)
            if name == "Speed":
                self.tap("✓ 1/50")
                self.assertTrue(self.js(is_playing), where)
        # The run waits while a step of its story is read.
        self.assertGreater(self.js("raftarium.event"), taps / 4)

    def test_a_run_is_kept_through_back_forward_and_reload_and_offered_again(self):
        self.open()
        self.tap("New cluster")
        self.js("document.getElementById('new-weather').value = 'storm'")
        self.tap("Start$")
        self.js("""(async () => {
          raftarium.seek(300);
          raftarium.seek(100);
          await raftarium.act({ do: "partition", groups: [[1, 2], [3, 4, 5]] });
          raftarium.seek(250);
          raftarium.seek(200);
        })()""")
        self.tap("Safety")
        self.tap("Speed")
        self.tap("1/20 of")
        state = f"[raftarium.branch, raftarium.event, raftarium.events, raftarium.hash(), location.hash, {SPOKEN}.filter(" \
                "each => /^(branch|the main branch|Speed)/.test(each)), document.querySelector('#tabs [aria-selected=true]').textContent]"
        before = self.js(state)
        self.assertEqual(len(before[5]), 3, "two branches and the speed")
        self.phone.reload()
        self.assertEqual(self.js(state), before)
        self.phone.travel(-1)
        self.assertTrue(self.has("#subjects") and not self.has("#detail"))
        self.phone.travel(1)
        self.assertEqual(self.js(state), before)
        self.open()
        self.tap("Continue your run: Cluster of 5")
        self.assertEqual(self.js(state), before)

    def test_it_starts_without_a_network_and_a_new_version_takes_over_with_the_saved_runs(self):
        self.open()
        self.js(f"raftarium.open({json.dumps(BUSY)})")
        before = self.js("(raftarium.seek(80), raftarium.hash())")
        self.phone.until("Boolean(navigator.serviceWorker.controller)")
        Server.is_up = False
        self.phone.reload()
        self.assertEqual(self.js("raftarium.hash()"), before)
        self.phone.visit(self.site + "lessons/3.html")
        self.phone.until("document.getElementById('runTitle').textContent.startsWith('Winning an election')")
        self.publish(lambda page: page.replace('content="Raftarium ', 'content="Raftarium new '))
        Server.is_up = True
        self.open()
        # On a busy machine this start may not have waited for the download.
        self.phone.until("caches.match('index.html').then(kept => kept.text()).then(page => page.includes('Raftarium new'))")
        Server.is_up = False
        self.open()
        self.assertIn("new", self.js("document.querySelector('meta[name=generator]').content"))
        self.tap("Continue your run: Busy")
        self.assertEqual(self.js("raftarium.hash()"), before)


class InChromium(InBothBrowsers):
    device = Chromium

    def test_a_sign_in_page_does_not_replace_the_offline_copy(self):
        self.open()
        self.phone.until("Boolean(navigator.serviceWorker.controller)")
        Server.wants_sign_in = True
        self.addCleanup(setattr, Server, "wants_sign_in", False)
        self.js("void setTimeout(() => location.reload())")
        self.phone.until("location.pathname === '/login'")
        Server.is_up = False
        self.phone.visit(self.site + "scenarios/minority-leader.html#event=60")
        self.phone.until("window.raftarium?.state()?.events === 60")

    def test_the_browser_can_install_it(self):
        self.open()
        self.phone.until("Boolean(navigator.serviceWorker.controller)")
        self.assertEqual(self.phone.send("Page.getAppManifest")["errors"], [])
        self.assertEqual(self.phone.send("Page.getInstallabilityErrors")["installabilityErrors"], [])

    def test_a_slow_server_does_not_hold_up_an_installed_page(self):
        self.open()
        self.phone.until("Boolean(navigator.serviceWorker.controller)")
        self.publish(lambda page: page)
        Server.delay = 600
        self.open("#lesson=2")
        self.assertTrue(self.has("#lesson"))

    def test_it_shows_that_it_is_loading_after_its_first_bytes(self):
        self.phone.send("Page.navigate", url="about:blank")
        Server.delay = 1.5
        watch = self.phone.send("Page.addScriptToEvaluateOnNewDocument", source="""
            const timer = setInterval(() => {
              if (document.getElementById("player")) clearInterval(timer);
              else window.early = document.body?.innerText;
            }, 50);""")
        self.addCleanup(self.phone.send, "Page.removeScriptToEvaluateOnNewDocument", **watch)
        self.phone.open(self.site + "../raftarium.html")
        self.assertEqual(self.js("early"), "Loading…")
        self.assertFalse(self.has("#loading"))

    def test_a_browser_that_lacks_something_is_told_what_to_do(self):
        page = self.folder / "raftarium.html"
        # An old browser stumbles over the syntax of the main script, which is then not run.
        unread = self.folder / "unread.html"
        unread.write_text(page.read_text().replace('"use strict";', '"use strict"; ??'))
        self.phone.visit(unread.as_uri())
        self.assertIn("Safari 16.4", self.text("#needs"))
        self.assertEqual((self.has("#needs"), self.has("#loading")), (True, False))
        self.phone.send("Emulation.setScriptExecutionDisabled", value=True)
        self.addCleanup(self.phone.send, "Emulation.setScriptExecutionDisabled", value=False)
        self.phone.visit(page.as_uri())
        said = self.phone.driver.find_element("tag name", "body").text
        self.assertRegex(said, "(?s)ask the sender for a link.*turn JavaScript on.*Dateivorschau")
        self.assertNotIn("Loading", said)

    def test_back_leads_from_a_lesson_to_its_list_and_from_details_too(self):
        self.open()
        self.tap("Challenges")
        self.tap("Two of five")
        self.phone.travel(-1)
        self.assertFalse(self.has("#detail"))
        self.phone.travel(1)
        self.assertIn("Two of five", self.text("#detail"))
        self.tap("Start$")
        self.phone.travel(-1)
        self.phone.reload()
        self.assertEqual((self.has("#detail"), "Two of five" in self.text("#entries")), (False, True))

    def test_a_shared_link_keeps_its_address_and_what_the_reader_adds(self):
        self.open("#scenario=minority-leader&event=40")
        shown, link = self.js("[raftarium.hash(), await raftarium.link()]")
        self.phone.visit("about:blank")
        self.phone.open(link)
        self.assertEqual(self.js("[raftarium.hash(), location.href]"), [shown, link])
        changed = self.js("(await raftarium.act({ do: 'stop', server: 4 }), raftarium.hash())")
        self.phone.reload()
        self.assertEqual(self.js("[raftarium.hash(), location.href]"), [changed, link])

    def test_scripts_open_runs_lessons_and_links_and_are_told_why_not(self):
        self.open()
        lesson = "# Mine\nScenario **`run`** (seed 3)\n```json\n" + BUSY + "\n```\n" \
                 "1. `{\"event\":0}` [S1] First.\n2. `{\"event\":9}` [S1] Second."
        self.js(f"raftarium.open({json.dumps(lesson)})")
        self.tap("Next$")
        link = self.js("raftarium.link()")
        self.js(f"raftarium.open({json.dumps(BUSY)})")
        self.assertEqual((self.has("#lesson"), self.text("#runTitle")), (False, "Busy"))
        before = self.js("(raftarium.seek(30), raftarium.hash())")
        for bad, words in (('{"format": "raftarium", "version": "1.0", "cluster": {"servers": "many"}}', "/cluster/servers"),
                           (link[:-40], "incomplete"), ("#lesson=99", "allowed: 1 to 30")):
            self.assertIn(words, self.js(f"raftarium.open({json.dumps(bad)}).catch(error => error.message)"))
            self.assertEqual((self.has("#canvas"), self.js("raftarium.hash()")), (True, before), "what was open stays")
        self.js(f"raftarium.open({json.dumps(link)})")
        self.assertIn("Second.", self.text("#lesson"))

    def test_a_link_that_a_script_opens_goes_to_its_event(self):
        self.open()
        self.js("raftarium.open('#scenario=figure-8-d&event=30')")
        self.assertEqual(self.js("raftarium.event"), 30)

    def test_share_in_a_lesson_shares_its_step(self):
        self.open("#lesson=5&step=4")
        said = self.text("#lesson")
        self.assertIn("4 of 8", said)
        self.js(CATCH_COPY)
        self.tap("Share")
        self.assertEqual(self.phone.until("window.copied"), self.site + "index.html#lesson=5&step=4")

    def test_share_copies_during_the_click_as_safari_demands(self):
        self.open("#scenario=figure-8&event=30")
        self.js(CATCH_COPY)
        self.tap("Share")
        self.assertEqual(self.phone.until("window.copied"), self.js("raftarium.link()"))
        self.assertEqual(self.js("window.copiedDuring"), "click")

    def test_a_link_that_was_not_copied_has_a_button(self):
        self.open("#scenario=figure-8&event=30")
        self.js("void (navigator.clipboard.write = navigator.clipboard.writeText = () => Promise.reject(new Error()))")
        self.tap("Share")
        self.until_shown("textarea[readonly]")
        self.js(CATCH_COPY)
        self.tap("Copy$")
        self.assertEqual(self.phone.until("window.copied"), self.js("raftarium.link()"))

    def has_rows(self):
        return abs(self.box("S1, ")[0] - self.box("S2, ")[0]) < 1

    def test_a_scenario_has_its_title_and_keeps_its_layout(self):
        self.open("#scenario=figure-8&event=79")
        self.assertTrue(self.has("#runTitle"))
        self.assertTrue(self.has_rows())
        self.tap("Show the ring")
        self.assertFalse(self.has_rows())
        self.phone.reload()
        self.assertFalse(self.has_rows())
        self.open("#scenario=split-vote&layout=rows")
        self.assertTrue(self.has_rows())

    def test_an_answer_in_the_rows_plays_its_proof(self):
        self.open("#scenario=figure-7", LAPTOP)
        self.tap("S1, ")
        self.tap("More actions")
        self.tap("Who could win")
        self.tap(r"Could d win\? Yes")
        self.assertEqual(self.js("raftarium.branch"), "d wins")

    def test_a_right_click_on_an_entry_offers_its_questions(self):
        self.open("#scenario=figure-7", LAPTOP)
        x, y, width, height = self.box("entry 11 of c")
        self.phone.send("Emulation.setTouchEmulationEnabled", enabled=False)
        self.addCleanup(self.phone.send, "Emulation.setTouchEmulationEnabled", enabled=True)
        for kind in ("mousePressed", "mouseReleased"):
            self.phone.send("Input.dispatchMouseEvent", type=kind, x=x + width / 2, y=y + height / 2, button="right", clickCount=1)
        self.assertTrue(self.box("Can this entry still be lost"))

    def test_a_lesson_opens_at_its_first_sentence(self):
        self.open("#lesson=5")
        self.assertTrue(self.js("(each => each.scrollHeight > each.clientHeight)(document.getElementById('lesson'))"), "not all of it fits")
        # The heading may give way to the question, but no word of the text.
        top = "document.querySelector('{}').getBoundingClientRect().top"
        self.assertGreaterEqual(self.js(top.format("#lesson > p")), self.js(top.format("#lesson")))

    def test_back_keeps_its_place_in_the_introduction(self):
        self.open()
        self.tap("Raft in five")
        places = set()
        for _ in range(12):
            self.phone.send("Input.dispatchKeyEvent", type="keyDown", key="ArrowRight")
            places.add((*self.box("Back$")[:2], self.has("#lesson .usual")))
        self.assertEqual((len(places), len({each[:2] for each in places})), (2, 1), f"with Next and without: {places}")

    def test_an_attempt_at_a_challenge_survives_a_reload(self):
        self.open("#lesson=17")
        self.tap("S1, ")
        self.tap("Stop S1")
        card = self.js(CARD)
        self.phone.reload()
        self.assertEqual(self.js(CARD), card)
        self.assertTrue(self.js("raftarium.state().servers[0].stopped"))

    def test_a_log_and_what_is_said_of_its_lines_survive_a_reload(self):
        self.open()
        self.js("raftarium.open('hello\\nboss of crew 7: rat 1\\nboss of crew 8: rat 2\\n')")
        self.assertIn("tap its server", self.text("#meaning"))
        self.js("[...document.querySelectorAll('.example')].find(each => each.textContent.includes('boss')).click()")
        for name in ("7$", "term$", "1$", "server$", "becomes leader"):
            self.tap(name)
        said = self.text("#meaning .summary")
        self.assertIn("2 leaders", said)
        self.phone.reload()
        self.assertEqual(self.text("#meaning .summary"), said)
        self.tap("Show the run")
        self.phone.reload()
        self.assertEqual((self.js("raftarium.events"), self.has("#meaning > *")), (2, False))
        self.phone.travel(-1)
        self.assertTrue(self.has("#subjects"))

    def test_a_full_or_damaged_storage_loses_nothing_without_a_word(self):
        self.js("['visit.a', 'visit.lesson2', 'source.lesson2', 'lessons', 'mappings'].forEach("
                "(name, i) => localStorage.setItem('raftarium.' + name, ['{', '{\"id\": 5}', '[]', '7', '{}'][i]))")
        self.open("#lesson=2")
        self.assertIn("1 of ", self.text("#lesson"))
        self.js("""(() => {
          for (let size = 1 << 22, i = 0; size > 9; ++i) try { localStorage[i] = "x".repeat(size); } catch { size >>= 1; }
        })()""")
        self.js(f"raftarium.open({json.dumps(BUSY)})")
        self.assertIn("no room", self.text("#notice"))
        before = self.js("(raftarium.seek(50), raftarium.hash())")
        self.phone.travel(-1)
        self.phone.travel(1)
        self.assertEqual(self.js("raftarium.hash()"), before)

    def test_runs_that_were_only_watched_make_room_before_one_that_was_changed(self):
        self.open()
        self.js(f"raftarium.open({json.dumps(BUSY.replace('Busy', 'Mine'))}).then(() => raftarium.act({{ do: 'stop', server: 1 }}))")
        for _ in range(25):
            self.js(f"raftarium.open({json.dumps(BUSY)})")
        self.open()
        self.tap("Your runs20")
        self.tap("Mine")
        self.tap("Delete this run")
        self.box("Your runs19")

    def test_watching_a_run_drops_none_that_was_changed(self):
        def change(title):
            self.js(f"raftarium.open({json.dumps(BUSY.replace('Busy', title))}).then(() => raftarium.act({{ do: 'stop', server: 1 }}))")

        def kept():
            self.open()
            self.tap("Your runs")
            return sorted(map(int, re.findall(r"Mine (\d+)", self.text("#entries"))))

        self.open()
        for number in range(20):
            change(f"Mine {number}")
        for end in ("#scenario=first-election", "#lesson=2", "#scenario=split-vote"):
            self.js(f"raftarium.open('{end}')")
        self.assertEqual(kept(), list(range(20)))
        change("Mine 20")
        self.assertEqual(kept(), list(range(1, 21)))

    def test_undo_and_redo_are_behind_the_actions(self):
        self.open("#scenario=first-election&event=20")
        self.tap("S2, ")
        self.tap("Stop$")
        for name, is_stopped in (("Undo", False), ("Redo", True)):
            self.tap("Actions")
            self.tap(name)
            self.assertEqual(self.js("raftarium.state().servers[1].stopped"), is_stopped)

    def test_play_during_a_question_is_no_answer(self):
        self.open("#lesson=1&step=2")
        self.tap("1 At once")
        card = self.js(CARD)
        self.tap("Play")
        self.assertEqual(self.js(CARD), card)
        self.assertEqual(self.js(SPOKEN)[-1], "Answer the question first.")

    def test_an_entry_says_why_it_is_not_committed_even_to_a_finger_beside_it(self):
        for size in (PHONE, SMALL):
            self.open("#scenario=minority-leader&event=55", size)
            if size == SMALL:
                self.tap("Logs")
            x, y, width, height = self.box("entry 2 of S2")
            self.tap_at(x + width / 2, y + height * (0.95 if size == PHONE else 0.5))
            offered = self.js("[...document.querySelectorAll('#menu button')].map(each => each.textContent)")
            self.assertLessEqual({"Go to the event that wrote it", "Show all fields", "Can this entry still be lost?",
                                  "Will this entry be committed?", "How likely is it to survive?", "Could these logs occur?",
                                  "Stop S2"}, set(offered))
            self.tap("Why is it not committed")
            self.assertRegex(self.text("#rule"), r"(?s)Why is it not committed\?\s+S3, the leader of term 2, does not have it\.$")

    def test_an_entry_says_how_likely_it_is_to_survive_under_what_the_reader_assumes(self):
        self.open()
        self.js(f"raftarium.open({json.dumps(FRESH_ENTRY)}).then(() => raftarium.seek(raftarium.events))")
        self.tap("entry 1 of S1")
        self.tap("How likely is it to survive")
        counted = "document.querySelector('.counted p')?.textContent.match(/committed in (\\S+) of [\\d,]+ futures, lost in (\\S+),/)"
        committed, lost = self.phone.until(counted)[1:]
        self.assertEqual((committed == "0", lost), (False, "0"))
        self.assertEqual(self.js(UNFIT), [])
        self.js("(list => { list.selectedIndex = 1; list.dispatchEvent(new Event('change')); })(document.querySelector('.assumed select'))")
        committed, lost = self.phone.until(counted)[1:]
        self.assertEqual((committed, lost == "0"), ("0", False))
        self.assertIn("S1 stops at the start.", self.text(".counted"))

    def test_figure_7_is_whole_and_longer_logs_are_swiped(self):
        for size in (PHONE, SMALL):
            self.open("#lesson=5&step=2", size)
            entries = [each.split(",")[0] for each in self.js(SPOKEN) if each.startswith("entry")]
            self.assertLessEqual({"entry 1 of S1", "entry 12 of d", "entry 1 of f", "entry 11 of f"}, set(entries), size)
        self.open(size=PHONE)
        self.js(f"raftarium.open({json.dumps(BUSY.replace('storm', 'calm'))}).then(() => raftarium.seek(600))")
        self.tap("Logs")
        first = f"Math.min(...{SPOKEN}.map(each => Number(each.match(/^entry (\\d+) of/)?.[1] ?? 999)))"
        self.assertGreater(self.js(first), 1)
        y = self.box("entry \\d+ of S3")[1] + 22
        for _ in range(12):
            self.phone.touch((120, y), (200, y), (370, y))
        self.assertEqual(self.phone.until(first), 1)
        self.assertFalse(self.has("#menu"))

    def test_previews_show_a_cluster(self):
        self.open()
        self.tap("Roles and terms")
        light, colours = self.js("""(picture => {
          const pixels = new Uint32Array(picture.getContext("2d").getImageData(0, 0, picture.width, picture.height).data.buffer);
          return [pixels.filter(each => (each & 255) > 200).length / pixels.length, new Set(pixels).size];
        })(document.getElementById("preview"))""")
        self.assertTrue(0.5 < light < 1 and colours > 20, (light, colours))

    def test_broken_opens_what_is_broken_in_a_run_and_in_a_lesson(self):
        self.open("#scenario=without-prev-log-term")
        self.js("raftarium.seek(raftarium.events)")
        for _ in range(2):
            self.tap("✗ broken")
            self.assertRegex(self.text("#panelText"), "^✗ ")
        self.open("#lesson=16")
        self.tap("I don't know")
        self.tap("✗ broken")
        self.assertRegex(self.text(".sheet"), "^Safety\\s+✗ Election Safety")

    def test_everything_fits_and_is_large_enough_for_a_finger_in_all_languages(self):
        for language in ("en", "de", "zh-CN"):
            self.js(f"localStorage.setItem('raftarium.language', '{language}')")
            # German has the longest words.
            for size in (SMALL, PHONE, TABLET, (844, 390)) if IS_FULL_SIZE or language == "de" else (SMALL,):
                self.open(size=size)
                for end in ("", "#lesson=3&step=7", "#lesson=18", "#five-minutes", "#scenario=figure-8-d&event=30"):
                    self.js(f"raftarium.open('{end}')" if end else "0")
                    self.assertEqual(self.js(UNFIT), [], (language, size, end))
                    self.assertLessEqual(self.js("document.documentElement.scrollWidth"), size[0], (language, size, end))
                    self.assertFalse(self.has("#keys"))

    def test_the_stage_keeps_its_size_while_a_lesson_and_the_introduction_go_on(self):
        for size in (PHONE, SMALL, TABLET, LAPTOP):
            for end in ("#lesson=4&step=1", "#five-minutes"):
                self.open(end, size)
                places = self.js("""Array.from({ length: 25 }, () => {
                  document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "PageDown", bubbles: true }));
                  return JSON.stringify(document.getElementById("canvas").getBoundingClientRect());
                })""")
                self.assertEqual(len(set(places)), 1, (size, end))

    def test_the_font_size_of_the_browser_is_respected(self):
        sizes = "[parseFloat(getComputedStyle(document.querySelector('#lesson .text')).fontSize), "
        self.open("#lesson=2")
        text, button = self.js(sizes + f"{BOX}('^Play')[3]]")
        self.phone.send("Page.setFontSizes", fontSizes={"standard": 24})
        self.addCleanup(self.phone.send, "Page.setFontSizes", fontSizes={"standard": 16})
        self.open("#lesson=2")
        self.assertEqual(self.js(sizes + f"{BOX}('^Play')[3]]"), [1.5 * text, 1.5 * button])
        for end in ("#lesson=2", "#lesson=18", "#scenario=minority-leader"):
            self.js(f"raftarium.open('{end}')")
            self.assertEqual(self.js(UNFIT), [], end)

    def test_the_question_comes_before_the_stage_in_the_tab_order(self):
        self.open("#lesson=1&step=2", LAPTOP)
        for _ in range(5):
            if not self.js("document.activeElement.matches('.choice')"):
                self.phone.driver.switch_to.active_element.send_keys("\t")
        self.assertIn("At once", self.js("document.activeElement.textContent"))

    def test_the_address_of_a_lesson_opens_it_and_its_text_has_no_answers(self):
        self.open()
        self.phone.visit(self.site + "lessons/3.html")
        self.phone.until("document.querySelector('#lesson .question') !== null")
        self.phone.driver.back()
        self.until_shown("#home")
        for file in (pathlib.Path(SCENARIOS).parent / "lessons").glob("[0-9]*.md"):
            page = (self.folder / "raftarium-site" / "lessons" / f"{int(file.name[:2])}.html").read_text(encoding="utf-8")
            # From the first question's answers on, or from what a goal teaches.
            later = re.split(r"\*\*Q\d+ .*\n|\*\*Goal:\*\*.*?\}`", file.read_text(encoding="utf-8"), maxsplit=1)[1]
            for sentence in re.findall(r"[A-Z][\w ,]{30,}\.", later):
                self.assertNotIn(sentence, page, file.name)


@needs_chromium
class PhoneTest(InChromium, unittest.TestCase):
    pass


@needs_firefox
class FirefoxPhoneTest(InBothBrowsers, unittest.TestCase):
    device = Firefox


if __name__ == "__main__":
    run()
