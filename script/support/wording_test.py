#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shows that wording.py catches each habit wherever people read texts, and lets plain English and names pass."""
import pathlib
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent))
import wording


class WordingTest(unittest.TestCase):
    def breaches(self, path, text):
        """What is wrong with a repository of this file alone, as (line, what)."""
        with tempfile.TemporaryDirectory() as folder:
            root = pathlib.Path(folder)
            (root / path).parent.mkdir(parents=True, exist_ok=True)
            (root / path).write_text(text, encoding="utf-8")
            return [(line, what) for _, line, what in wording.breaches(root)]

    def test_each_habit_is_caught(self):
        for text in ("S4 is no voter", "S1 leads no more", "keeps the entries behind index 3", "the snapshot, and the entry behind it",
                     "S1 ceases to lead", "S1 leads on", "S1 leads still", "this branch is shown already", "40 commands a second",
                     "one vote a term", "S1 takes itself for the leader", "S1 has two yeses", "the weather turns",
                     "what breaks by chance", "S1 waits for ever", "one after the other", "Whoever sees a higher term steps down"):
            self.assertEqual(len(self.breaches("widgets/A.cpp", f'say("{text}");')), 1, text)

    def test_a_majority_alone_commits_nothing(self):
        for text in ("Committed: once a majority holds it", "An entry is committed once a majority of the five holds it",
                     "A majority held it, so the new leader does"):
            self.assertEqual(len(self.breaches("resources/lessons/01-a.md", text)), 1, text)
        self.assertEqual(self.breaches("resources/lessons/01-a.md", "An entry of its own term is committed once a majority holds it"), [])

    def test_plain_english_passes(self):
        for text in ("S4 is not a voter", "S1 no longer leads", "there is no leader", "S3 takes no more commands", "S3 is behind",
                     "the log is no longer than that", "5 ms of randomness is no more than a message takes", "S1 steps down",
                     "40 commands per second", "--weather storm", "it leads once it has a majority"):
            self.assertEqual(self.breaches("widgets/A.cpp", f'say("{text}");'), [], text)

    def test_texts_are_found_where_they_stand(self):
        self.assertEqual(self.breaches("app/A.cpp", 'int a;\nsay("S4 is "\n    "no voter");')[0][0], 2)
        self.assertEqual(self.breaches("resources/scenarios/a.raft", '{\n"title": "S4 is no voter"}')[0][0], 2)
        self.assertEqual(self.breaches("resources/lessons/01-a.md", "# A\n\n1. `{}` [S1] S4 is no\n   voter.\n")[0][0], 3)
        self.assertEqual(self.breaches("docs/a.md", "# A\n\nS4 is no\nvoter.\n")[0][0], 3)

    def test_names_code_and_comments_are_left_alone(self):
        self.assertEqual(self.breaches("raftcore/A.cpp", '// S4 is no voter\nobject.find("weather");'), [])
        self.assertEqual(self.breaches("resources/scenarios/a.raft", '{"cluster": {"weather": "storm"}}'), [])
        self.assertEqual(self.breaches("docs/a.md", "`weather` is a field.\n\n```sh\n--weather storm # by chance\n```\n"), [])


if __name__ == "__main__":
    unittest.main()
