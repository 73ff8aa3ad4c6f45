#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exercises on a phone: practice_test.py PROGRAM SCENARIOS [TEST...]."""
import json
import unittest

from browsing import CATCH_COPY, IS_FULL_SIZE, needs_chromium, program, run
from devices import Chromium
from phone_test import SMALL, UNFIT, Phone

TERMS = """[...document.querySelectorAll("#practice tr")].slice(1).map(
  row => [...row.querySelectorAll("td .part")].map(cell => Number(cell.textContent)))"""


def exercises(*arguments):
    return json.loads(program("exercises", "--json", *arguments))["exercises"]


@needs_chromium
class PracticeTest(Phone, unittest.TestCase):
    device = Chromium

    def go_to(self, name):
        self.js(f"void raftarium.open('raftarium.html#exercise={name}')")
        self.phone.until(f"location.hash === '#exercise={name}'")

    def test_a_link_gives_the_exercise_of_the_command_line_and_it_fits(self):
        self.open(size=SMALL)
        for level in "123":
            for exercise in exercises("--level", level, "--count", "300" if IS_FULL_SIZE else "20"):
                self.go_to(exercise["name"])
                self.assertTrue(exercise["question"].startswith(self.text("#practice h2")), exercise["name"])
                logs = [server["log"] for server in exercise["servers"] if server["log"]]
                is_reply = exercise["kind"] == "reply"
                self.assertEqual(self.js(TERMS)[:1 if is_reply else None], logs[1:2] if is_reply else logs, exercise["name"])
                self.assertEqual(self.js(UNFIT), [], exercise["name"])

    def test_an_answer_by_touch_gets_its_reason_and_the_next_exercise_a_link(self):
        exercise = exercises("--kind", "winners")[0]
        self.open("#exercise=" + exercise["name"])
        for server in exercise["answer"]:
            self.tap(f"S{server}$")
        self.tap("Check")
        self.assertIn("✓ Right", self.text("#outcome"))
        self.assertIn(exercise["reason"], self.text("#outcome"))
        self.tap("Next exercise")
        terms = self.js(TERMS)
        self.js(f"void ({CATCH_COPY})")
        self.tap("Share")
        self.open("#" + self.phone.until("window.copied").split("#")[1])
        self.assertEqual(self.js(TERMS), terms)
        self.assertNotIn(exercise["name"], self.js("location.hash"))

    def test_each_kind_plays_its_run_and_leads_back(self):
        self.open()
        self.tap("Practise")
        for _ in range(6):
            self.js("document.getElementById('choice0')?.click()")
            self.tap("Check")
            outcome = self.text("#outcome")
            self.tap("Show me")
            self.phone.until("raftarium.event > 0")
            self.tap("Back to the exercise")
            self.until_shown("#practice")
            self.assertEqual(self.text("#outcome"), outcome)
            self.tap("Next exercise")

    def test_a_lesson_ends_with_exercises_of_its_kind(self):
        self.open("#lesson=7&step=99")
        for _ in range(200):
            if not self.has("#lesson .onward"):
                self.js("document.querySelector('#lesson .last').click()")
        self.tap("Practise")
        self.assertTrue(self.js("location.hash").startswith("#exercise=entries-"))

    def test_a_damaged_link_says_what_is_allowed(self):
        self.open("#exercise=winners-7")
        self.until_shown("#home")
        self.assertIn("as in winners-2-17", self.text("#notice"))


if __name__ == "__main__":
    run()
