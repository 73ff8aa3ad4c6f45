#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shows which sources tidy.py takes for the change."""
import os
import pathlib
import sys
import tempfile
import unittest
from unittest import mock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent))
import tidy

FILES = {"app/A.cpp": '#include "app/A.h"\n#include <vector>\nint a();\n', "app/A.h": '#include "app/B.h"\n',
         "app/B.h": '#include "app/A.h"\nint b();\n', "app/C.h": "int c();\n"}


class ArgumentsTest(unittest.TestCase):
    def test_they_leave_out_the_precompiled_header(self):
        command = 'g++ -O1 -Winvalid-pch -include "/a b/cmake_pch.hxx" -o A.o -c A.cpp'
        self.assertEqual(tidy.arguments({"command": command}), ("-O1",))

    def test_a_group_has_the_folders_and_macros_of_all_its_sources(self):
        group = [{"file": "/A.cpp", "command": "c++ -Wall -I/a -isystem /qt -DA -o A.o"},
                 {"file": "/B.cpp", "command": "c++ -O0 -I/b -isystem /qt -isystem /charts -DA -DB -o B.o"}]
        self.assertEqual(" ".join(tidy.arguments_of_all(group)), "-Wall -I/a -isystem /qt -DA -I/b -isystem /charts -DB")

    def test_sources_that_declare_the_same_name_are_in_different_groups(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        texts = {"A": "namespace x {\nconstexpr int kSize = 1;", "B": "static int kSize(int a) {", "C": "namespace x {\n    int kSize = 1;"}
        for name, text in texts.items():
            (folder / name).write_text(text)
        groups = tidy.batches([{"file": str(folder / name), "command": "c++ -o A.o"} for name in texts])
        self.assertEqual(["".join(each["file"][-1] for each in group) for group in groups], ["AC", "B"])


class ChangeTest(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.enterContext(mock.patch.dict(os.environ, RAFTARIUM_BASE=""))
        tidy.git(self.root, "init", "-q")
        self.commit({**FILES, "app/D.cpp": '#include "app/B.h"\n', "app/E.cpp": ""})
        self.commit({".ci/base": f"# A comment\n{tidy.git(self.root, 'rev-parse', 'HEAD')}\n"})

    def commit(self, files):
        for name, text in files.items():
            (self.root / name).parent.mkdir(exist_ok=True)
            (self.root / name).write_text(text)
        tidy.git(self.root, "add", ".")
        tidy.git(self.root, "-c", "user.name=a", "-c", "user.email=a@b.invalid", "commit", "-q", "--no-gpg-sign", "-m", "Change")

    def touched(self):
        entries = [{"file": str(each)} for each in sorted(self.root.glob("app/*.cpp"))]
        return "".join(pathlib.Path(each["file"]).stem for each in tidy.touched(entries, self.root))

    def test_an_unknown_base_is_an_error(self):
        self.commit({".ci/base": "1234abcd"})
        self.assertRaisesRegex(SystemExit, ".ci/base: .*1234abcd", self.touched)

    def test_a_move_touches_nothing(self):
        (self.root / "app/B.h").rename(self.root / "app/F.h")
        self.commit({"app/D.cpp": '#include "app/F.h"\n'})
        self.assertEqual(self.touched(), "")

    def test_all_commits_since_the_base_count_and_new_files_too(self):
        self.commit({"app/D.cpp": "int d();"})
        self.commit({"app/E.cpp": "int e();"})
        (self.root / "app/F.cpp").touch()
        self.assertEqual(self.touched(), "DEF")
        os.environ["RAFTARIUM_BASE"] = "HEAD~"
        self.assertEqual(self.touched(), "EF")

    def test_the_upstream_branch_is_the_base_only_when_it_is_behind(self):
        self.commit({"app/D.cpp": "int d();"})
        tidy.git(self.root, "branch", "landed")
        tidy.git(self.root, "branch", "--set-upstream-to", "landed")
        self.assertEqual(self.touched(), "D")
        self.commit({"app/E.cpp": "int e();"})
        self.assertEqual(self.touched(), "E")

    def test_a_header_is_checked_through_one_source(self):
        self.commit({"app/B.h": "int c();"})
        self.assertEqual(self.touched(), "A")

    def test_what_is_not_included_does_not_matter(self):
        self.commit({"app/C.h": "int d();"})
        self.assertEqual(self.touched(), "")

    def test_new_checks_touch_all(self):
        self.commit({".clang-tidy": "Checks: misc-*"})
        self.assertEqual(self.touched(), "ADE")


if __name__ == "__main__":
    unittest.main()
