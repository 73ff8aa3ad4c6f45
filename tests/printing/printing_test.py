#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The functions that the manual gives to people who write a Raft, each in a small program: printing_test.py PROGRAM MANUAL.

Python and C++ are always there. The other languages are tried where their compilers are, as on the machines of developers.
"""
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest

PROGRAM, MANUAL = pathlib.Path(sys.argv[1]), pathlib.Path(sys.argv[2])
# The language as the manual names it, the program around the function, and how that is run in the folder where it lies.
LANGUAGES = {
    "python": ("main.py", [["python3", "main.py"]]),
    "cpp": ("main.cpp", [["c++", "-std=c++17", "main.cpp", "-o", "main"], ["./main"]]),
    "go": ("main.go", [["go", "run", "main.go"]]),
    "rust": ("main.rs", [["rustc", "main.rs"], ["./main"]]),
    "java": ("Main.java", [["javac", "Main.java"], ["java", "Main"]]),
}


def function(language: str) -> str:
    """The function that the manual has for a language."""
    found = re.search(rf"^```{language}\n(.*?)^```", MANUAL.read_text(encoding="utf-8"), re.MULTILINE | re.DOTALL)
    assert found, language
    return found[1]


class PrintingTest(unittest.TestCase):
    def test_the_line_that_each_function_prints_shows_the_second_vote(self):
        for language, (name, commands) in LANGUAGES.items():
            # A compiler can be there and have nothing to compile with.
            probe = [commands[0][0], "version" if commands[0][0] == "go" else "--version"]
            if not shutil.which(probe[0]) or subprocess.run(probe, capture_output=True, check=False).returncode != 0:
                continue
            with self.subTest(language), tempfile.TemporaryDirectory() as folder:
                around = (pathlib.Path(__file__).parent / name).read_text(encoding="utf-8")
                indent, mark = re.search(r"^( *)(\S+ TRACE)$", around, re.MULTILINE).groups()
                lines = [indent + line if line else line for line in function(language).splitlines()]
                (pathlib.Path(folder) / name).write_text(around.replace(indent + mark, "\n".join(lines)), encoding="utf-8")
                for command in commands:
                    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
                    self.assertEqual(done.returncode, 0, done.stderr)
                log = pathlib.Path(folder) / "out.log"
                log.write_text(done.stderr, encoding="utf-8")
                checked = subprocess.run([PROGRAM, "check", "--trace", log], capture_output=True, text=True, check=False)
                self.assertEqual(checked.returncode, 1, checked.stdout + checked.stderr)
                self.assertIn("S1 votes for S2 in term 1: it voted for S0", checked.stderr)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
