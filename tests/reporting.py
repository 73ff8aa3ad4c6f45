# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs tests in Python, and writes what ran as GoogleTest does, so that script/test counts both in the same way."""
import os
import pathlib
import sys
import time
import unittest
import xml.etree.ElementTree as ElementTree

# See Sizes.h.
IS_FULL_SIZE = "RAFTARIUM_FULL" in os.environ


def some_of(items, step):
    """All items at full size, otherwise the first and every `step`th after it."""
    return list(items)[::1 if IS_FULL_SIZE else step]


class Result(unittest.TextTestResult):
    def __init__(self, *arguments, **options):
        super().__init__(*arguments, **options)
        self.passed, self.seconds, self.began = [], {}, time.monotonic()

    def startTest(self, test):
        super().startTest(test)
        self.began = time.monotonic()

    def stopTest(self, test):
        super().stopTest(test)
        self.seconds[test.id()] = time.monotonic() - self.began

    def addSuccess(self, test):
        super().addSuccess(test)
        self.passed.append((test, ""))


def write(result, path):
    suite = ElementTree.Element("testsuite")
    for kind, tests in ((None, result.passed), ("failure", result.failures + result.errors), ("skipped", result.skipped)):
        for test, why in tests:
            group, _, name = test.id().replace("__main__.", "").partition(".")
            case = ElementTree.SubElement(suite, "testcase", classname=group.removesuffix("Test"), name=name, status="run",
                                          time=f"{result.seconds.get(test.id(), 0):.1f}")
            if kind:
                ElementTree.SubElement(case, kind, message="".join(each for each in why if each >= " " or each == "\n"))
    path.parent.mkdir(parents=True, exist_ok=True)
    ElementTree.ElementTree(suite).write(path)


def main(arguments=()):
    """Runs the tests of the script that was called; `arguments` choose some. Ends with 77 if all are skipped."""
    runner = unittest.TextTestRunner(resultclass=Result, verbosity=2)
    result = unittest.main(argv=[sys.argv[0], *arguments], testRunner=runner, exit=False).result
    if "GTEST_OUTPUT" in os.environ:
        write(result, pathlib.Path(os.environ["GTEST_OUTPUT"].removeprefix("xml:")))
    sys.exit(1 if not result.wasSuccessful() else 0 if result.passed else 77 if result.skipped else 1)
