#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives exports to other people's programs: office_test.py PROGRAM MANUAL [TEST...]. It needs a screen, such as that of xvfb-run.

Debian has no package for three of them, so the environment says where they are; docs/contributing.md has the details.
"""
import io
import json
import os
import pathlib
import posixpath
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
import zipfile

TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS), str(TESTS / "widgets/page/browser")]
import devices
import reporting

try:
    from lxml import etree
    from PIL import Image, ImageChops, ImageGrab, ImageStat
except ImportError as missing:
    print(f"skipped: it needs the Python module {missing.name}")
    sys.exit(77)

PROGRAM, MANUAL = pathlib.Path(sys.argv[1]).resolve(), pathlib.Path(sys.argv[2]).read_text(encoding="utf-8")
NO_TIP = """<oor:items xmlns:oor="http://openoffice.org/2001/registry"><item oor:path="/org.openoffice.Office.Common/Misc">
<prop oor:name="ShowTipOfTheDay"><value>false</value></prop></item></oor:items>"""
READ_WITH_PYTHON_PPTX = """
import json, pptx
deck = pptx.Presentation("a.pptx")
deck.slides.add_slide(deck.slide_layouts[1]).shapes.title.text = "Mine"
deck.save("b.pptx")
print(json.dumps([{"title": each.shapes.title.text, "texts": [shape.text for shape in each.placeholders],
                   "kinds": [shape.shape_type.name for shape in each.shapes],
                   "notes": each.has_notes_slide and each.notes_slide.notes_text_frame.text}
                  for each in pptx.Presentation("b.pptx").slides]))
"""


def difference(one, other):
    """From 0 to 255, on average. Small copies do not show how a program smooths its edges."""
    small = [each.convert("RGB").resize((240, 135), Image.Resampling.BOX) for each in (one, other)]
    return sum(ImageStat.Stat(ImageChops.difference(*small)).mean) / 3


class OfficeTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.office = ["soffice", f"-env:UserInstallation={self.folder.as_uri()}/office", "--norestore"]

    def need(self, *names):
        for name in names:
            if not (os.environ.get(name) if name.isupper() else shutil.which(name)):
                self.skipTest(f"it needs {name}")

    def call(self, *command):
        done = subprocess.run(command, cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    def export(self, arguments):
        self.call(PROGRAM, "export", *arguments.split())

    def picture(self, name):
        return Image.open(io.BytesIO((self.folder / name).read_bytes()))

    def browser(self):
        self.need("chromium", "chromedriver")
        browser = devices.Chromium(self.folder)
        self.addCleanup(browser.driver.quit)
        return browser

    def follow_manual(self, heading):
        """Runs the command below that heading, and returns the lines that come after it."""
        command, lines = re.findall(r"```\w+\n(.*?)```", MANUAL.partition(f"### {heading}\n")[2], re.DOTALL)[:2]
        self.export(command.removeprefix("raftarium export"))
        return lines

    def lecture(self):
        self.need("ffmpeg")
        self.export("lecture-45 -o a.pptx --notes --size 320x180 --fps 2")
        return self.enterContext(zipfile.ZipFile(self.folder / "a.pptx"))

    def test_each_part_follows_its_schema_and_each_link_leads_somewhere(self):
        self.need("RAFTARIUM_OOXML_SCHEMAS")
        folder = pathlib.Path(os.environ["RAFTARIUM_OOXML_SCHEMAS"])
        schemas = {pattern: etree.XMLSchema(file=str(folder / f"{name}.xsd")) for pattern, name in
                   [(r".*\.rels", "opc-relationships"), (r"\[.*", "opc-contentTypes"), ("ppt/theme/.*", "dml-main"), (".*", "pml")]}
        deck = self.lecture()
        # The schema of the title and author refers to others on the web.
        parts = [name for name in deck.namelist() if not name.startswith(("ppt/media", "docProps"))]
        self.assertGreater(len(parts), 200)
        for name in parts:
            part = etree.fromstring(deck.read(name))
            next(schema for pattern, schema in schemas.items() if re.fullmatch(pattern, name)).assertValid(part)
            for target in part.xpath("//@Target"):
                self.assertIn(posixpath.normpath(f"{name}/../../{target}"), deck.namelist())
            for link in filter(None, part.xpath("//@*[contains(namespace-uri(), 'relationships')]")):
                self.assertIn(f'Id="{link}"', deck.read("{}/_rels/{}.rels".format(*posixpath.split(name))).decode())

    def test_python_pptx_reads_and_extends_a_deck(self):
        self.need("RAFTARIUM_PYTHON_PPTX")
        self.lecture()
        slides = json.loads(self.call(os.environ["RAFTARIUM_PYTHON_PPTX"], "-c", READ_WITH_PYTHON_PPTX))
        self.assertEqual([slides[0]["title"], slides.pop()["title"]], ["Raft: how five servers agree", "Mine"])
        self.assertEqual(slides[3]["kinds"], ["PLACEHOLDER", "PLACEHOLDER", "MEDIA"])
        self.assertRegex(slides[3]["texts"][1], "^A client has sent x=3")
        self.assertTrue(all(each["title"] and each["notes"] for each in slides))

    def test_impress_prints_every_text_within_its_slide(self):
        self.need("soffice", "pdftotext")
        self.export("lecture-90 -o a.pptx --stills --size 320x180 --language de")
        self.call(*self.office, "--headless", "--convert-to", "pdf", "a.pptx")
        words = re.findall(r'xMax="([\d.]+)" yMax="([\d.]+)"', self.call("pdftotext", "-bbox", "a.pdf", "-"))
        self.assertGreater(len(words), 2000)
        self.assertLess(max(float(x) for x, _ in words), 955)
        self.assertLess(max(float(y) for _, y in words), 538)

    def test_impress_plays_a_clip_without_a_click_and_rests(self):
        self.need("soffice", "xdotool", "openbox", "ffmpeg", "DISPLAY")
        self.export("leader-crash -o a.pptx --size 960x540 --fps 10")
        deck = self.enterContext(zipfile.ZipFile(self.folder / "a.pptx"))
        still = Image.open(io.BytesIO(deck.read("ppt/media/image2.png")))
        (self.folder / "office/user").mkdir(parents=True)
        (self.folder / "office/user/registrymodifications.xcu").write_text(NO_TIP)
        # Only a window manager can give a window the whole screen.
        self.addCleanup(self.enterContext(subprocess.Popen("openbox")).terminate)
        impress = self.enterContext(subprocess.Popen([*self.office, "--show", "a.pptx"], cwd=self.folder, start_new_session=True,
                                                     env=os.environ | {"SAL_USE_VCLPLUGIN": "gtk3"}))
        self.addCleanup(os.killpg, impress.pid, signal.SIGKILL)
        # With --sync, xdotool would give up when a window closes while it searches.
        search = "until xdotool search --onlyvisible --name Presenting; do sleep 0.5; done"
        window = self.call("timeout", str(devices.PATIENCE), "sh", "-c", search)
        seen = []

        def watch_until(condition):
            end = time.monotonic() + devices.PATIENCE
            while len(seen) < 20 or seen[-20:].count(seen[-1]) < 20 or not condition(seen[-1]):
                self.assertLess(time.monotonic(), end)
                seen.append(ImageGrab.grab().resize((960, 540)).crop((0, 540 - still.height, still.width, 540)))
                time.sleep(0.05)

        watch_until(lambda stage: stage.getpixel((5, 5)) == (255, 255, 255))
        seen.clear()
        self.call("xdotool", "windowfocus", "--sync", window.split()[0], "key", "Next")
        # Impress moves the picture by a pixel or two, and its white is not quite white.
        watch_until(lambda stage: ImageChops.difference(*(each.convert("L").reduce(60).crop((0, 0, 10, 8))
                                                          for each in (stage, still))).getextrema()[1] < 10)
        self.assertGreater(len({each.tobytes() for each in seen}), 5)
        watch_until(lambda _: ImageGrab.grab().resize((960, 540)).crop((still.width + 9, 9, 950, 99)).convert("L").getextrema()[0] < 99)

    def test_an_svg_looks_alike_in_chromium_librsvg_and_libreoffice(self):
        self.need("soffice", "rsvg-convert")
        self.export("figure-8 -o a.svg --content figure --branch all --legend")
        self.call("rsvg-convert", "a.svg", "-o", "librsvg.png")
        expected = self.picture("librsvg.png")
        self.call(*self.office, "--headless", "--convert-to", "png", "a.svg")
        self.assertLess(difference(self.picture("a.png"), expected), 2)
        browser = self.browser()
        browser.send("Emulation.setDeviceMetricsOverride", width=expected.width, height=expected.height, deviceScaleFactor=1, mobile=False)
        browser.visit((self.folder / "a.svg").as_uri())
        self.assertLess(difference(Image.open(io.BytesIO(browser.driver.get_screenshot_as_png())), expected), 2)

    def test_the_manuals_lines_for_beamer_give_a_page_for_each_step(self):
        self.need("pdflatex", "pdftotext")
        lines = self.follow_manual("Beamer")
        (self.folder / "talk.tex").write_text(rf"\documentclass[aspectratio=169]{{beamer}}\begin{{document}}{lines}\end{{document}}")
        self.assertNotIn("Overfull", self.call("pdflatex", "-halt-on-error", "talk.tex"))
        pages = self.call("pdftotext", "talk.pdf", "-").split("\f")[:-1]
        self.assertEqual([re.findall(r"\([a-e]\)", page) for page in pages], [["(a)"], ["(b)"], ["(c)"], ["(d)"]])

    def test_the_manuals_lines_for_reveal_js_play_each_clip(self):
        self.need("RAFTARIUM_REVEAL_JS", "ffmpeg")
        reveal = pathlib.Path(os.environ["RAFTARIUM_REVEAL_JS"]).resolve().as_uri()
        (self.folder / "talk.html").write_text(
            f'<!doctype html><link rel="stylesheet" href="{reveal}/dist/reveal.css"><div class="reveal"><div class="slides">'
            f'{self.follow_manual("reveal.js")}</div></div><script src="{reveal}/dist/reveal.js"></script>'
            "<script>Reveal.initialize()</script>")
        browser = self.browser()
        browser.visit((self.folder / "talk.html").as_uri())
        for step in (1, 2):
            browser.until(f"[...document.querySelectorAll('.present video')].some(v => v.ended && v.currentSrc.endsWith('{step}.mp4'))")
            browser.js("Reveal.next()")


if __name__ == "__main__":
    reporting.main(sys.argv[3:])
