#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs script/run on a made-up Mac, which has none of the tools of Linux. RAFTARIUM_BASH names a bash 3.2 to run it with."""
import os
import shutil
import unittest

import made_up

MADE_UP = {
    "uname": "echo Darwin",
    "brew": """[ "$1" = --prefix ] && echo "$HOME" && exit
               echo "brew $*" >>"$HOME/calls"; for name; do mkdir -p "$HOME/opt/$name"; done""",
    "cmake": """echo "cmake $*" >>"$HOME/calls"; echo '[3/4] Linking'; mkdir -p build/release/bin
                touch build/release/build.ninja build/release/BuildWeb.cmake; cp "$HOME/bin/raftarium" build/release/bin""",
    "raftarium": 'echo "started with $#: $*"',
}


class ScriptRun(made_up.System):
    def setUp(self):
        super().setUp()
        (self.bin / "bash").unlink()
        (self.bin / "bash").symlink_to(shutil.which(os.environ.get("RAFTARIUM_BASH", "bash")))
        self.add_stand_ins(MADE_UP)

    def start(self, *arguments):
        calls = self.write("calls")
        return self.call("script/run", *arguments), calls.read_text()

    def test_the_first_run_installs_builds_and_starts(self):
        result, calls = self.start("my run.raft")
        self.assertEqual(result.stdout, "started with 1: my run.raft\n", result.stderr)
        self.assertRegex(calls, r"brew install .*qtcharts.*\ncmake --fresh --preset macos\n.*--target raftarium web\n")

    def test_the_second_run_only_builds(self):
        self.start()
        result, calls = self.start()
        self.assertEqual((result.stdout, result.stderr), ("started with 0: \n", "building release: 75 %\n"))
        self.assertEqual(calls, "cmake --build --preset release --target raftarium web\n")

    def test_without_homebrew_it_says_where_to_get_it(self):
        (self.bin / "brew").unlink()
        result, _ = self.start()
        self.assertEqual(result.returncode, 2)
        self.assertIn("https://brew.sh", result.stderr)


if __name__ == "__main__":
    unittest.main()
