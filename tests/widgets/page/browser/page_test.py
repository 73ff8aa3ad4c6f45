#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exported pages in a real browser: page_test.py PROGRAM SCENARIOS [TEST...]."""
import base64
import http.server
import json
import pathlib
import random
import re
import threading
import time

from browsing import HAS_CHROMIUM, SCENARIOS, BrowserTest, program, run, some_of

if HAS_CHROMIUM:
    from selenium.webdriver.common.action_chains import ActionChains
    from selenium.webdriver.common.by import By
    from selenium.webdriver.common.keys import Keys
    from selenium.webdriver.support.ui import WebDriverWait

# How much two pictures may differ on average, from 0 to 255: letters are drawn by two different programs.
TOLERANCE = 3.0
DIFFERENCE = """
const done = arguments[2];
Promise.all([arguments[0], arguments[1]].map(async data => {
  const picture = new Image();
  picture.src = "data:image/png;base64," + data;
  await picture.decode();
  const canvas = new OffscreenCanvas(picture.width, picture.height);
  const context = canvas.getContext("2d");
  context.drawImage(picture, 0, 0);
  return context.getImageData(0, 0, picture.width, picture.height);
})).then(([one, other]) => {
  if (one.width !== other.width || one.height !== other.height) return done(255);
  let sum = 0;
  for (let i = 0; i < one.data.length; ++i) sum += Math.abs(one.data[i] - other.data[i]);
  done(sum / one.width / one.height / 3);
});
"""


class PageTest(BrowserTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.run_file = pathlib.Path(SCENARIOS) / "minority-leader.raft"
        cls.page = cls.folder / "page.html"
        program("export", cls.run_file, "-o", cls.page)

    def picture(self):
        return base64.b64encode(self.browser.get_screenshot_as_png()).decode()

    def difference(self, one, other):
        self.browser.get("about:blank")
        return self.browser.execute_async_script(DIFFERENCE, one, other)

    def test_it_starts_paused_and_plays_steps_and_scrubs(self):
        self.open("#event=10")
        self.assertEqual(self.js("raftarium.event"), 10)
        self.press(Keys.ARROW_RIGHT, Keys.ARROW_RIGHT, Keys.ARROW_LEFT)
        self.assertEqual(self.js("raftarium.event"), 11)
        self.press(" ")
        self.until("raftarium.event > 11")
        self.press(" ")
        after = self.js("raftarium.event")
        self.assertGreater(after, 11)
        time.sleep(0.2)
        self.assertEqual(self.js("raftarium.event"), after, "it is paused")
        self.click(*self.place("One event forward"))
        self.assertEqual(self.js("raftarium.event"), after + 1)
        x, y = self.place("the main branch")
        self.click(x, y)
        self.assertNotEqual(self.js("raftarium.event"), after + 1)
        self.press(Keys.HOME)
        self.assertEqual(self.js("raftarium.event"), 0)
        self.press(Keys.END)
        self.assertEqual(self.js("raftarium.event"), self.js("raftarium.events"))

    def open_lesson(self, file, *options, size=(1280, 800)):
        """Exports a lesson and opens it, for a reader who wants no motion, so that nobody has to wait."""
        page = self.folder / "lesson.html"
        program("export", file, "-o", page, *options)
        self.stand_still()
        self.open(page=page, size=size)

    def lesson(self, expression):
        return self.js("document.querySelector('#lesson')" + expression)

    def answer_open_question(self, right, turn):
        """Answers by keys: right in turn 0, and in each other turn in another wrong way, or "I don't know"."""
        choices = self.lesson(".querySelectorAll('.choice').length")
        if right[0].isalpha() and right[0].islower():
            right = str(ord(right[0]) - ord("a") + 1)
        right = right.lstrip("S")
        wrong = [str(n) for n in range(1, choices + 1 if choices else 10) if str(n) != right]
        if turn <= len(wrong) and (choices or turn < 3):
            self.press(*(right if turn == 0 else wrong[turn - 1]))
        self.press(Keys.ENTER)

    def test_every_lesson_is_gone_through_by_keys_right_and_in_wrong_ways(self):
        answers = {}
        for line in (pathlib.Path(__file__).parents[3] / "data" / "answers.txt").read_text().splitlines():
            number, _, _, _, answer = line.split()
            answers[int(number[1:])] = answer
        files = sorted((pathlib.Path(SCENARIOS).parent / "lessons").glob("[0-9]*.md"))
        self.assertEqual(len(files), 30)
        for file in some_of(files, 9):
            numbers = [int(n) for n in re.findall(r"\*\*Q(\d+) ", file.read_text(encoding="utf-8"))]
            self.open_lesson(file)
            for turn in range(3):
                asked = 0
                for _ in range(200):
                    self.assertLessEqual(self.lesson(".scrollWidth"), self.lesson(".clientWidth"), file.name)
                    if self.lesson(".querySelector('.question')"):
                        self.answer_open_question(answers[numbers[asked]], turn)
                        asked += 1
                        continue
                    for verdict in self.lesson("") and self.js(
                            "[...document.querySelectorAll('#lesson .outcome')].map(each => each.children[1].textContent)"):
                        self.assertEqual(verdict.startswith("✓"), turn == 0, (file.name, verdict))
                    if self.js("[...document.querySelectorAll('#lesson button')].some(each => each.textContent === 'Start again')"):
                        break
                    self.press(Keys.PAGE_DOWN)
                self.assertEqual(asked, len(numbers), file.name)
                self.browser.find_element(By.XPATH, "//button[text()='Start again']").click()

    def test_in_a_lesson_the_reader_acts_by_the_mouse_leaves_and_comes_back(self):
        lessons = pathlib.Path(SCENARIOS).parent / "lessons"
        self.open_lesson(lessons / "02-roles-and-terms.md", size=(390, 844))
        self.press(Keys.PAGE_DOWN)
        before = self.js("raftarium.event")
        self.click(*self.place("S2, "))
        self.browser.find_element(By.XPATH, "//button[text()='Stop S2']").click()
        self.browser.find_element(By.XPATH, "//button[text()='Back to the lesson']").click()
        self.assertEqual(self.js("raftarium.event"), before)
        self.click(*self.place("S1, "))
        self.browser.find_element(By.XPATH, "//button[text()='Isolate S1']").click()
        self.assertIn("✓", self.lesson(".querySelector('.request').textContent"))
        self.assertEqual(self.js("raftarium.branch"), "main")

    def test_enter_pressed_as_the_run_arrives_does_not_skip_the_explanation(self):
        lessons = pathlib.Path(SCENARIOS).parent / "lessons"
        page = self.folder / "moving.html"
        program("export", lessons / "02-roles-and-terms.md", "-o", page)
        self.browser.execute_cdp_cmd("Emulation.setEmulatedMedia", {"features": []})
        self.open(page=page, size=(1280, 800))
        # Goes to the first question by its buttons, and gives no answer.
        skipped = self.browser.execute_async_script("""
            const done = arguments[0];
            const lesson = document.getElementById("lesson");
            const press = key => document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
            // A key during playback would jump ahead, and the run has to arrive by itself. It plays while it wants frames.
            const request = requestAnimationFrame;
            let frames = 0;
            window.requestAnimationFrame = draw => { ++frames; return request(time => { --frames; draw(time); }); };
            const timer = setInterval(() => {
              if (frames === 0) press("PageDown");
            }, 700);
            new MutationObserver((_, observer) => {
              if (!lesson.querySelector(".outcome")) return;
              observer.disconnect();
              clearInterval(timer);
              // However busy the machine is, these keys come at once.
              const arrival = performance.now();
              performance.now = () => arrival;
              const before = lesson.textContent;
              press("Enter");
              press("PageDown");
              press(" ");
              [...lesson.querySelectorAll("button")].find(each => each.textContent === "Next").click();
              setTimeout(() => {
                const isSkipped = lesson.textContent !== before;
                delete performance.now;
                setTimeout(() => { press("Enter"); done([isSkipped, lesson.textContent !== before]); }, 700);
              }, 50);
            }).observe(lesson, { childList: true });""")
        self.assertEqual(skipped, [False, True])

    def test_a_lecture_has_text_slides_and_plays_from_step_to_step(self):
        self.open_lesson(pathlib.Path(SCENARIOS).parent / "lectures" / "lecture-45.md")
        self.browser.execute_cdp_cmd("Emulation.setEmulatedMedia", {"features": []})
        self.browser.refresh()
        self.until("document.querySelector('#slide h2')?.textContent === 'Why copy a log?'")
        self.press(Keys.PAGE_DOWN)
        self.assertIsNone(self.js("document.querySelector('#slide')"))
        self.assertEqual(self.js("document.querySelector('#lesson h2').innerText"), "Same log, same state")
        self.assertRegex(self.js("document.querySelector('#lesson h2 + p').innerText"), "^Five servers with empty logs")
        self.assertEqual(self.js("raftarium.event"), 17)
        self.press(Keys.PAGE_DOWN)
        self.until("raftarium.event > 17")
        self.until("raftarium.event === 40 && document.getElementById('lesson').textContent.includes('A client has sent')")
        self.press(Keys.PAGE_UP)
        self.assertEqual(self.js("raftarium.event"), 17)

    def test_a_lesson_is_read_in_german(self):
        lessons = pathlib.Path(SCENARIOS).parent / "lessons"
        self.open_lesson(lessons / "01-one-log-many-machines.md", "--language", "de")
        self.assertEqual(self.js("document.documentElement.lang"), "de")
        self.assertIn("Server", self.lesson(".textContent"))
        self.assertIn("Du:", self.lesson(".textContent"))
        self.press(Keys.PAGE_DOWN, Keys.PAGE_DOWN)
        self.assertNotRegex(self.js("document.querySelector('#sentence').textContent"), r"\b(the|its|and)\b")

    def test_a_server_is_stopped_by_the_mouse_and_by_keys(self):
        self.open("#event=30")
        self.click(*self.place("S2, "))
        self.browser.find_element(By.XPATH, "//button[text()='Stop S2']").click()
        self.assertTrue(self.js("raftarium.state().servers[1].stopped"))
        self.assertNotEqual(self.js("raftarium.branch"), "main")
        self.press("3", Keys.ESCAPE, "s")
        self.assertTrue(self.js("raftarium.state().servers[2].stopped"))
        self.press("1", Keys.ESCAPE, Keys.ENTER)
        self.browser.find_element(By.XPATH, "//button[text()='Stop S1']").send_keys(Keys.ENTER)
        self.assertTrue(self.js("raftarium.state().servers[0].stopped"))
        self.press(Keys.ARROW_UP)
        self.assertEqual(self.js("raftarium.branch"), "main")
        self.assertFalse(self.js("raftarium.state().servers[1].stopped"), "the old future is as it was")

    def test_a_menu_holds_the_run_and_belongs_to_its_moment(self):
        self.open("#event=10")
        self.press(" ")
        self.click(*self.place("S2, "))
        held = self.js("raftarium.event")
        time.sleep(0.5)
        self.assertEqual(self.js("raftarium.event"), held, "nothing changes under the menu")
        self.press(Keys.ESCAPE)
        self.until(f"raftarium.event > {held}")
        self.press(" ")
        menu = self.browser.find_element(By.ID, "menu")
        self.click(*self.place("S2, "))
        self.assertTrue(menu.is_displayed())
        self.press(Keys.ARROW_LEFT)
        self.assertFalse(menu.is_displayed())

    def test_a_key_that_is_held_acts_once(self):
        self.open("#event=30")
        self.press("2", Keys.ESCAPE)
        hold = "document.body.dispatchEvent(new KeyboardEvent('keydown', {key: '%s', repeat: true, bubbles: true}))"
        self.press("s")
        after = self.js("raftarium.event")
        self.browser.execute_script(hold % "s")
        self.assertEqual(self.js("raftarium.event"), after)
        self.browser.execute_script(hold % "ArrowLeft")
        self.assertEqual(self.js("raftarium.event"), after - 1, "stepping goes on")

    def test_a_command_is_typed(self):
        self.open("#event=60")
        self.press("/")
        self.press("jump", Keys.ENTER)
        self.assertIn("jump", self.browser.find_element(By.ID, "refused").text)
        ActionChains(self.browser).key_down(Keys.CONTROL).send_keys("a").key_up(Keys.CONTROL).perform()
        self.press("set colour blue", Keys.ENTER)
        self.assertFalse(self.browser.find_element(By.ID, "command").is_displayed())
        self.assertIn("set colour blue", json.dumps(self.js("raftarium.state()")))

    def test_it_is_the_same_cluster_as_in_the_program(self):
        self.open()
        last = self.js("raftarium.events")
        for event in sorted(random.Random(7).sample(range(1, last + 1), 20)):
            state = json.loads(program("simulate", self.run_file, "--until-event", event, "--check", "--state"))
            self.browser.execute_script(f"raftarium.seek({event})")
            self.assertEqual(self.js("raftarium.hash()"), state["hash"], event)
            self.assertEqual(self.js("raftarium.state()"), state, event)

    def test_scripts_can_act_and_are_told_why_not(self):
        self.open("#event=30")
        act = "const done = arguments[0]; raftarium.act(%s).then(() => done('done'), error => done(error.message))"
        self.assertEqual(self.browser.execute_async_script(act % "{do: 'stop', server: 2}"), "done")
        self.assertEqual(self.browser.execute_async_script(act % "{do: 'stop', server: 2}"), "S2 is already stopped")
        self.assertIn("allowed", self.browser.execute_async_script(act % "{do: 'stop', server: 77}"))
        with self.assertRaisesRegex(Exception, "no such event"):
            self.browser.execute_script("raftarium.seek(-3)")

    def test_no_request_leaves_the_page(self):
        self.browser.get_log("performance")
        self.open("#play")
        time.sleep(0.5)
        asked = [message["params"]["request"]["url"]
                 for message in (json.loads(entry["message"])["message"] for entry in self.browser.get_log("performance"))
                 if message["method"] == "Network.requestWillBeSent"]
        self.assertEqual([url for url in asked if not url.startswith(("file:", "data:", "about:"))], [])
        self.assertEqual([entry for entry in self.browser.get_log("browser") if entry["level"] == "SEVERE"], [])

    def test_it_lives_in_a_frame_where_only_scripts_are_allowed(self):
        outer = self.folder / "course.html"
        outer.write_text(f"""<!DOCTYPE html><script>
            const told = [];
            addEventListener("message", event => told.push(event.data));
            </script><iframe sandbox="allow-scripts" width="800" height="580" src="{self.page.name}"></iframe>""")
        self.browser.get(outer.as_uri())
        post = "frames[0].postMessage({raftarium: 'seek', event: %d}, '*'); return told"
        for attempt in range(1800):
            told = self.browser.execute_script(post % (20 + attempt % 2))
            if any(each.get("event") == 21 for each in told):
                break
            time.sleep(0.1)
        self.assertIn(21, [each.get("event") for each in told])
        self.assertEqual({each["raftarium"] for each in told}, {"event"})

    def test_in_a_frame_it_says_why_a_result_may_not_be_saved(self):
        lesson = self.folder / "task.html"
        program("export", self.task(), "-o", lesson, "--language", "de")
        outer = self.folder / "course.html"
        outer.write_text(f"""<!DOCTYPE html><iframe sandbox="allow-scripts" width="1000" height="700"
            src="{lesson.name}"></iframe>""")
        self.browser.get(outer.as_uri())
        self.browser.switch_to.frame(0)
        try:
            self.solve_task()
            self.assertEqual(self.browser.find_elements(By.CSS_SELECTOR, "#lesson [role=alert]"), [])
            self.browser.find_element(By.ID, "save").click()
            self.assertIn("allow-downloads", self.browser.find_element(By.CSS_SELECTOR, "#lesson [role=alert]").text)
        finally:
            self.browser.switch_to.default_content()
        self.open(page=lesson)
        self.solve_task()
        self.browser.find_element(By.ID, "save").click()
        self.assertEqual(self.browser.find_elements(By.CSS_SELECTOR, "#lesson [role=alert]"), [], "by itself, it can")

    def task(self):
        """A lesson whose only step is a task: to stop S1."""
        file = self.folder / "task.md"
        file.write_text("# Aufgabe\nScenario **`first-election`** (seed 7)\n"
                        "1. `{\"event\":0}` [S1] **Goal:** stop S1: `{\"do\":\"expect\",\"server\":1,\"stopped\":true}`\n")
        return file

    def solve_task(self):
        """Stops S1, and waits until the result can be saved."""
        self.browser.execute_async_script(
            "const done = arguments[0]; raftarium.ready.then(() => raftarium.act({do: 'stop', server: 1})).then(done, done)")
        WebDriverWait(self.browser, 20).until(lambda browser: browser.find_elements(By.ID, "save"))

    def test_it_reads_the_same_from_a_server_that_names_another_encoding(self):
        page = self.folder / "german.html"
        program("export", self.run_file, "-o", page, "--language", "de")

        class Old(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                self.send_response(200)
                self.send_header("Content-Type", "text/html; charset=iso-8859-1")
                self.end_headers()
                self.wfile.write(page.read_bytes())

            def log_message(self, *_):
                pass

        with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Old) as server:
            threading.Thread(target=server.serve_forever, daemon=True).start()
            self.browser.get(f"http://127.0.0.1:{server.server_port}/")
            self.browser.execute_async_script("const done = arguments[0]; raftarium.ready.then(done, done)")
            text = self.js("document.querySelector('#sentence').textContent")
            server.shutdown()
        self.assertIn("Drücke", text)

    def test_without_scripts_it_shows_the_storyboard(self):
        self.browser.execute_cdp_cmd("Emulation.setScriptExecutionDisabled", {"value": True})
        try:
            self.browser.get("about:blank")
            self.browser.get(self.page.as_uri())
            self.assertTrue(self.browser.find_element(By.TAG_NAME, "h1").is_displayed())
            self.assertGreater(len(self.browser.find_elements(By.TAG_NAME, "figure")), 1)
            self.assertIn("needs JavaScript", self.browser.find_element(By.ID, "needs").text)
            self.assertFalse(self.browser.find_element(By.ID, "player").is_displayed())
        finally:
            self.browser.execute_cdp_cmd("Emulation.setScriptExecutionDisabled", {"value": False})

    def test_without_webassembly_it_shows_the_storyboard(self):
        text = self.page.read_text().replace(" 'wasm-unsafe-eval'", "")
        page = self.folder / "forbidden.html"
        page.write_text(text)
        self.browser.get(page.as_uri())
        self.assertTrue(self.browser.execute_async_script(
            "const done = arguments[0]; raftarium.ready.then(() => done(false), () => done(true))"))
        self.assertTrue(self.browser.find_element(By.TAG_NAME, "figure").is_displayed())

    def test_a_browser_that_is_too_old_is_told_so(self):
        self.open()
        self.assertFalse(self.browser.find_element(By.ID, "needs").is_displayed())
        older = self.browser.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument",
                                             {"source": "delete window.DecompressionStream"})
        try:
            self.browser.get("about:blank")
            self.browser.get(self.page.as_uri())
            self.assertTrue(self.browser.execute_async_script(
                "const done = arguments[0]; raftarium.ready.then(() => done(false), () => done(true))"))
            self.assertIn("Safari 16.4", self.browser.find_element(By.ID, "needs").text)
        finally:
            self.browser.execute_cdp_cmd("Page.removeScriptToEvaluateOnNewDocument", older)
            self.browser.get_log("browser")

    def test_it_fits_phones_and_frames(self):
        for width, height in ((390, 844), (800, 580), (320, 568), (844, 390)):
            with self.subTest(width=width):
                self.open("#event=40", (width, height))
                self.assertEqual(self.js("[document.documentElement.scrollWidth, document.documentElement.scrollHeight]"),
                                 [width, height])
                for name in ("S1, ", "Play", "the main branch"):
                    x, y = self.place(name)
                    self.assertTrue(0 < x < width and 0 < y < height, name)
                self.click(*self.place("S1, "))
                box = self.browser.find_element(By.ID, "menu").rect
                self.assertTrue(box["x"] >= 0 and box["x"] + box["width"] <= width, box)
                self.assertTrue(box["y"] >= 0 and box["y"] + box["height"] <= height, box)

    def test_the_canvas_is_the_programs_picture(self):
        for theme in ("light", "dark"):
            with self.subTest(theme=theme):
                parts = ["--panels", "stage,sentence,logs,timeline,controls", "--theme", theme]
                page, still = self.folder / "same.html", self.folder / "same.png"
                program("export", self.run_file, "-o", page, *parts)
                self.open("#event=50", (960, 540), page)
                program("export", self.run_file, "-o", still, *parts, "--from", "#50", "--to", "#50", "--size", "960x540")
                shown = self.picture()
                self.assertLess(self.difference(shown, base64.b64encode(still.read_bytes()).decode()), TOLERANCE)

    def test_readers_who_can_only_watch_change_nothing(self):
        page = self.folder / "watch.html"
        program("export", self.run_file, "-o", page, "--watch-only")
        self.open("#event=30", page=page)
        self.click(*self.place("S2, "))
        self.assertFalse(self.browser.find_element(By.ID, "menu").is_displayed())
        self.press("2", "s")
        self.assertFalse(self.js("raftarium.state().servers[1].stopped"))


if __name__ == "__main__":
    run()
