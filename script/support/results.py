#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Counts what a run of ctest did: results.py BUILD prints "PASSED FAILED SKIPPED", and on stderr the reasons.

A shard counts as the cases that it ran, as it wrote them to BUILD/test-results; a program that died before it could
write, and one whose cases passed but that failed at its end (a leak), count as one failure. Anything else counts as one.
In continuous integration, a skip that tests/expected-skips.txt does not list is a failure.
"""
import dataclasses
import fnmatch
import os
import pathlib
import re
import sys
import xml.etree.ElementTree as ElementTree


# How much of a failed case's messages is repeated behind its name, where the end of a long output is all that is kept.
LINES_OF_A_FAILURE = 12
EXPECTED_SKIPS = pathlib.Path(__file__).resolve().parents[2] / "tests/expected-skips.txt"


@dataclasses.dataclass
class Results:
    passed: int = 0
    failed: list[str] = dataclasses.field(default_factory=list)
    # The names of the tests, by the reason.
    skipped: dict[str, list[str]] = dataclasses.field(default_factory=dict)

    def skip(self, name: str, reason: str) -> None:
        expected = [line for line in EXPECTED_SKIPS.read_text(encoding="utf-8").splitlines() if not line.startswith("#")]
        if not reason:
            self.failed.append(f"{name}: skipped without a reason")
        elif os.environ.get("CI") == "true" and not any(fnmatch.fnmatchcase(name, pattern) for pattern in expected):
            self.failed.append(f"{name}: skipped, which continuous integration does not expect: {reason}")
        else:
            self.skipped.setdefault(reason, []).append(name)

    def add_case(self, case: ElementTree.Element) -> None:
        name = f"{case.get('classname')}.{case.get('name')}"
        if failures := case.findall("failure"):
            lines = [line for each in failures for line in each.get("message", "").splitlines()]
            self.failed.append(f"{name}: " + "\n    ".join(lines[:LINES_OF_A_FAILURE]))
        elif (skipped := case.find("skipped")) is not None:
            # GoogleTest puts the file and line first.
            self.skip(name, re.sub(r"^.*:\d+(\n|$)", "", skipped.get("message", "")).strip())
        elif case.get("status") == "run":
            self.passed += 1


def count(build: pathlib.Path) -> Results:
    results = Results()
    for test in ElementTree.parse(build / "ctest.xml").iter("testcase"):
        name, is_good = str(test.get("name")), test.get("status") == "run"
        # CTest also calls a program skipped that it cannot find.
        is_skipped = any(each.get("message", "").startswith("SKIP_") for each in test.findall("skipped"))
        report = build / "test-results" / f"{name}.xml"
        if report.is_file():
            before = len(results.failed)
            for case in ElementTree.parse(report).iter("testcase"):
                results.add_case(case)
            if not (is_good or is_skipped) and len(results.failed) == before:
                results.failed.append(f"{name} (failed outside of its cases)")
        elif is_skipped:
            results.skip(name, "; ".join(re.findall(r"^skipped: (.*)", test.findtext("system-out", ""), re.MULTILINE)))
        elif is_good:
            results.passed += 1
        else:
            results.failed.append(name)
    return results


def main() -> None:
    results = count(pathlib.Path(sys.argv[1]))
    for reason, names in results.skipped.items():
        suites = ", ".join(sorted({name.partition(".")[0] for name in names}))
        print(f"skipped: {names[0] if len(names) == 1 else f'{len(names)} of {suites}'}: {reason}", file=sys.stderr)
    for failure in results.failed:
        print(f"FAILED in {sys.argv[1]}: {failure}", file=sys.stderr)
    print(results.passed, len(results.failed), sum(map(len, results.skipped.values())))


if __name__ == "__main__":
    main()
