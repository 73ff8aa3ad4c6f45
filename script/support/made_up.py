# SPDX-License-Identifier: GPL-3.0-or-later
"""What the tests of scripts share: a copy of the scripts on a made-up system, which has only the programs that a test gives it."""
import pathlib
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]


class System(unittest.TestCase):
    def setUp(self) -> None:
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="my home "))).resolve()
        self.clone = self.home / "clone"
        shutil.copytree(ROOT / "script", self.clone / "script")
        self.bin = self.home / "bin"
        self.bin.mkdir()
        self.add_real("bash basename cat cp dirname grep mkdir rm tee touch")
        self.add_stand_ins({"uname": "echo Linux"})

    def add_real(self, names: str) -> None:
        for name in names.split():
            (self.bin / name).symlink_to(shutil.which(name) or self.fail(f"this test needs {name}"))

    def add_stand_ins(self, scripts: dict[str, str]) -> None:
        for name, lines in scripts.items():
            # It may be a link to the real program.
            (self.bin / name).unlink(missing_ok=True)
            self.write(f"bin/{name}", f"#!/bin/sh\n{lines}\n").chmod(0o755)

    def write(self, name: str, text: str = "") -> pathlib.Path:
        path = self.home / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def call(self, *command: str | pathlib.Path) -> subprocess.CompletedProcess[str]:
        return subprocess.run(command, cwd=self.clone, env={"PATH": str(self.bin), "HOME": str(self.home)}, capture_output=True, text=True)
