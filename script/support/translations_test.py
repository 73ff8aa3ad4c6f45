#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shows that translations.py finds each kind of flaw, and none where there is none."""
import pathlib
import sys
import tempfile
import unittest
from xml.sax.saxutils import escape

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent))
import chinese
import translations


class TranslationsTest(unittest.TestCase):
    def flaws(self, source, *forms, unfinished=False, plural=False):
        """What is said of one text and its German forms."""
        inner = "".join(f"<numerusform>{escape(form)}</numerusform>" for form in forms) if plural else escape(forms[0])
        kind = ' type="unfinished"' if unfinished else ""
        numerus = ' numerus="yes"' if plural else ""
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder) / "raftarium_de.ts"
            path.write_text(f"<TS><context><name>core</name><message{numerus}><source>{escape(source)}</source>"
                            f"<translation{kind}>{inner}</translation></message></context></TS>", encoding="utf-8")
            return " ".join(translations.check(path))

    def test_good_translations_pass(self):
        self.assertEqual(self.flaws("stop %1", "%1 anhalten"), "")
        self.assertEqual(self.flaws("&Stop the <b>leader</b>…", "<b>Leader</b> &anhalten…"), "")
        self.assertEqual(self.flaws("%n server(s)", "ein Server", "%n Server", plural=True), "")
        self.assertEqual(self.flaws("%1 is late: it waits", "%1 ist spät: %1 wartet"), "")
        self.assertEqual(self.flaws("**You:** `{}`", "**Du:** `{}`"), "")

    def test_texts_without_translation_are_named(self):
        self.assertIn("“stop %1” is not translated", self.flaws("stop %1", ""))
        self.assertIn("not translated", self.flaws("stop %1", "%1 anhalten", unfinished=True))
        self.assertIn("not translated", self.flaws("%n server(s)", "ein Server", "", plural=True))
        self.assertIn("not translated", self.flaws("%n server(s)", "%n Server", plural=True))

    def test_other_blanks_are_named(self):
        self.assertIn("0 instead of 1 times '%2'", self.flaws("%1 of %2", "%1"))
        self.assertIn("1 instead of 0 times '%3'", self.flaws("%1", "%1 %3"))
        self.assertIn("how many", self.flaws("%n server(s)", "ein Server", "viele Server", plural=True))

    def test_other_code_and_marks_are_named(self):
        self.assertIn("`leader==2`", self.flaws("`leader==2`", "`leader==3`"))
        self.assertIn("'**'", self.flaws("**You:** act", "**Du: handle"))
        self.assertIn("'</b>'", self.flaws("<b>one</b>", "<b>eins"))
        self.assertIn("'&'", self.flaws("&Stop", "Anhalten"))
        self.assertIn("ends otherwise", self.flaws("Open…", "Öffnen"))


class ReadmeTest(unittest.TestCase):
    ENGLISH = "# R · [中文](README.zh.md)\n\n```sh\nscript/run  # opens it\n```\n\nSee [Files](docs/files.md).\n"
    CHINESE = "# R · [English](README.md)\n\n```sh\nscript/run # 打开\n```\n\n见[文件](docs/files.md)。\n"

    def flaws(self, english=ENGLISH, chinese=CHINESE):
        with tempfile.TemporaryDirectory() as folder:
            (pathlib.Path(folder) / "README.md").write_text(english, encoding="utf-8")
            (pathlib.Path(folder) / "README.zh.md").write_text(chinese, encoding="utf-8")
            return " ".join(translations.check_readme(folder + "/README.zh.md"))

    def test_a_good_translation_passes(self):
        self.assertEqual(self.flaws(), "")

    def test_each_links_the_other_in_its_first_line(self):
        self.assertIn("README.md: its first line does not link README.zh.md", self.flaws(english="# R\n" + self.ENGLISH))
        self.assertIn("README.zh.md: its first line does not link README.md", self.flaws(chinese="# R\n" + self.CHINESE))

    def test_commands_and_links_that_it_lacks_are_named(self):
        self.assertIn("lacks “script/start”", self.flaws(english=self.ENGLISH.replace("script/run", "script/start")))
        self.assertIn("lacks “docs/search.md”", self.flaws(english=self.ENGLISH + "[Search](docs/search.md)\n"))


class ChineseTest(unittest.TestCase):
    GLOSSARY = chinese.read_glossary(pathlib.Path(__file__).resolve().parents[2] / "translations" / "glossary_zh_CN.md")

    def flaws(self, source, text):
        return " ".join(chinese.flaws_of(source, text, self.GLOSSARY))

    def test_good_translations_pass(self):
        self.assertEqual(self.flaws("%1 commits entry %2: its commitIndex rises.", "%1 提交条目 %2：commitIndex 增大。"), "")
        self.assertEqual(self.flaws("&Open a log…", "打开日志(&O)…"), "")
        self.assertEqual(self.flaws("allowed: `leader==2`", "允许：`leader==2`"), "")

    def test_terms_are_those_of_the_glossary(self):
        self.assertIn("does not say 跟随者", self.flaws("Followers wait", "从属者等待"))
        self.assertIn("says 定时器", self.flaws("It runs out", "定时器到期"))
        self.assertIn("does not say 发送", self.flaws("Submit", "提交"))

    def test_names_of_the_paper_stay(self):
        self.assertIn("lacks the name AppendEntries", self.flaws("sends AppendEntries", "发送追加请求"))

    def test_english_is_not_a_translation(self):
        self.assertIn("still English", self.flaws("there is no such file", "there is no such file"))

    def test_punctuation_and_spaces_are_chinese(self):
        self.assertIn("between Chinese characters", self.flaws("x", "已经 停止"))
        self.assertIn("beside full-width", self.flaws("x", "停止。 重启"))
        self.assertIn("not full-width", self.flaws("x", "停止,重启"))
        self.assertIn("no space between", self.flaws("x", "停止S1"))

    def test_a_chinese_file_is_held_to_the_glossary_beside_it(self):
        with tempfile.TemporaryDirectory() as folder:
            (pathlib.Path(folder) / "glossary_zh_CN.md").write_text("| term | 任期 | |\n", encoding="utf-8")
            path = pathlib.Path(folder) / "raftarium_zh_CN.ts"
            path.write_text("<TS><context><name>text</name><message><source>term %1</source>"
                            "<translation>纪元 %1</translation></message></context></TS>", encoding="utf-8")
            self.assertIn("does not say 任期", " ".join(translations.check(path)))


if __name__ == "__main__":
    unittest.main()
