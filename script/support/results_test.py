#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shows that results.py counts the cases of shards, and that nothing that failed is lost."""
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest
from unittest import mock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent))
import results

GOOD = '<testcase name="{}" classname="Log" status="run"/>'
BAD = '<testcase name="{}" classname="Log" status="run"><failure message="a.cpp:1&#x0A;no"/></testcase>'
NOT_RUN = '<testcase name="{}" classname="Log" status="notrun"/>'
SKIPPED = '<testcase name="reads" classname="{}" status="run"><skipped message="a.cpp:1&#x0A;{}"/></testcase>'
# How CTest reports a program.
ENDINGS = {True: 'status="run">', False: 'status="fail">', "missing": 'status="notrun"><skipped message="Unable to find executable"/>',
           "skipped": 'status="notrun"><skipped message="SKIP_RETURN_CODE=77"/><system-out>skipped: it needs nodejs</system-out>'}
IN_PYTHON = """
import reporting, unittest
class PageTest(unittest.TestCase):
    def test_good(self): pass
    def test_skipped(self): self.skipTest("it needs Firefox")
    def test_bad(self):
        with self.subTest("de"): self.fail()
reporting.main()
"""


class ResultsTest(unittest.TestCase):
    def count(self, programs, reports):
        found = self.results(programs, reports)
        return found.passed, found.failed

    def results(self, programs, reports, ci="false"):
        """Counts a build where ctest saw these programs (name: ending) and these shards wrote reports (name: cases)."""
        with tempfile.TemporaryDirectory() as folder, mock.patch.dict(os.environ, CI=ci):
            build = pathlib.Path(folder)
            (build / "test-results").mkdir()
            (build / "ctest.xml").write_text("<testsuite>" + "".join(
                f'<testcase name="{name}" {ENDINGS[ending]}</testcase>' for name, ending in programs.items()) + "</testsuite>")
            for name, cases in reports.items():
                (build / "test-results" / f"{name}.xml").write_text(f"<testsuites><testsuite>{cases}</testsuite></testsuites>")
            return results.count(build)

    def test_a_shard_counts_as_the_cases_that_it_ran(self):
        cases = GOOD.format("appends") + GOOD.format("cuts") + NOT_RUN.format("of another shard")
        self.assertEqual(self.count({"core.0": True}, {"core.0": cases}), (2, []))

    def test_a_failed_case_is_named_with_its_reason(self):
        cases = GOOD.format("appends") + BAD.format("cuts")
        self.assertEqual(self.count({"core.0": False}, {"core.0": cases}), (1, ["Log.cuts: a.cpp:1\n    no"]))

    def test_a_program_that_died_counts_as_a_failure(self):
        self.assertEqual(self.count({"core.0": False}, {}), (0, ["core.0"]))

    def test_a_leak_found_at_the_end_counts_as_a_failure(self):
        passed, failed = self.count({"core.0": False}, {"core.0": GOOD.format("appends")})
        self.assertEqual((passed, len(failed)), (1, 1))

    def test_a_skipped_case_is_counted_with_its_reason(self):
        found = self.results({"core.0": True}, {"core.0": SKIPPED.format("Log", "it needs go")})
        self.assertEqual(found, results.Results(0, [], {"it needs go": ["Log.reads"]}))

    def test_a_skipped_program_is_counted_with_its_reason(self):
        self.assertEqual(self.results({"web": "skipped"}, {}), results.Results(0, [], {"it needs nodejs": ["web"]}))

    def test_a_skip_without_a_reason_is_a_failure(self):
        self.assertEqual(self.count({"core.0": True}, {"core.0": SKIPPED.format("Log", "")}), (0, ["Log.reads: skipped without a reason"]))

    def test_a_program_that_is_missing_is_a_failure(self):
        self.assertEqual(self.count({"web": "missing"}, {}), (0, ["web"]))

    def test_ci_refuses_the_skips_that_it_does_not_expect(self):
        cases = SKIPPED.format("Log", "it needs go") + SKIPPED.format("OutsideTheRepository/RealLogs", "no logs")
        found = self.results({"core.0": True, "web": "skipped"}, {"core.0": cases}, ci="true")
        self.assertEqual([each.partition(":")[0] for each in found.failed], ["Log.reads", "web"])
        self.assertEqual(list(found.skipped), ["no logs"])

    def test_cases_in_python_are_counted_like_those_of_googletest(self):
        with tempfile.TemporaryDirectory() as folder:
            report = pathlib.Path(folder) / "page.xml"
            done = subprocess.run([sys.executable, "-B", "-c", IN_PYTHON], cwd=results.EXPECTED_SKIPS.parent, capture_output=True,
                                  env={**os.environ, "GTEST_OUTPUT": f"xml:{report}"})
            found = self.results({"page": False}, {"page": report.read_text()})
        self.assertEqual((done.returncode, found.passed, found.skipped), (1, 1, {"it needs Firefox": ["Page.test_skipped"]}))
        self.assertEqual([each.partition(":")[0] for each in found.failed], ["Page.test_bad [de]"])

    def test_a_program_without_cases_counts_as_one(self):
        self.assertEqual(self.count({"fuzz": True}, {}), (1, []))


if __name__ == "__main__":
    unittest.main()
