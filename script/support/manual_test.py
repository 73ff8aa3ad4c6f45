#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Types the examples of the manual and of `raftarium help` into an installed program, outside the clone: manual_test.py PREFIX."""
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest

PREFIX = pathlib.Path(sys.argv.pop(1)).resolve()
DOCS = PREFIX / "share/doc/raftarium/docs"
LAB = pathlib.Path(__file__).resolve().parents[2] / "tests/data/labs/2025"


def blocks(page, language):
    return re.findall(rf"^```{language}\n(.*?)^```", (DOCS / page).read_text(encoding="utf-8"), re.DOTALL | re.MULTILINE)


class ManualTest(unittest.TestCase):
    def setUp(self):
        """A home with the files that the examples call the reader's own."""
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.home / "exam.raft").write_text(blocks("files.md", "json")[0], encoding="utf-8")
        (self.home / "lesson.md").write_text(blocks("lessons.md", "markdown")[0], encoding="utf-8")
        self.type("raftarium export leader-crash -o out.jsonl --content states && mv out.jsonl out.log")
        shutil.copy(DOCS / "live/raft.py", self.home)
        shutil.copytree(LAB, self.home / "6.5840")

    def type(self, line):
        environment = {"HOME": str(self.home), "PATH": f"{PREFIX}/bin:{os.environ['PATH']}", "LANG": "C.UTF-8"}
        return subprocess.run(["bash", "-c", line], cwd=self.home, env=environment, capture_output=True, text=True, check=False)

    def test_each_example_works(self):
        commands = re.findall(r"^  (\w+)  ", self.type("raftarium --help").stdout, re.MULTILINE)
        texts = [block for page in sorted(DOCS.glob("*.md")) for block in blocks(page.name, "sh")]
        texts += [self.type(f"raftarium help {name}").stdout.partition("Examples:")[2] for name in ["window", *commands]]
        lines = dict.fromkeys(re.findall(r"^ *(raftarium .*?)(?: +# .*)?$", "\n".join(texts), re.MULTILINE))
        self.assertGreater(len(lines), 50)
        for line in lines:
            with self.subTest(line):
                done = self.type(line)
                command = shlex.split(line)[1]
                if command not in ["help", *commands]:
                    # The window's arguments are checked before it looks for a screen.
                    self.assertIn("there is no display", done.stderr)
                else:
                    may_find = command == "explore" or "--defect" in line
                    self.assertIn(done.returncode, (0, 1) if may_find else (0,), done.stdout[-500:] + done.stderr)


if __name__ == "__main__":
    unittest.main()
