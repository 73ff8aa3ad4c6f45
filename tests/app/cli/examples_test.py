#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The manual's example servers, each built and played through the scenarios: examples_test.py PROGRAM FOLDER [TEST...].

Python and C++ are always there. The others are tried where their compilers and libraries are, as on the machines of developers.
"""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2]))
import reporting

PROGRAM, EXAMPLES = pathlib.Path(sys.argv[1]).resolve(), pathlib.Path(sys.argv[2])
# Where Debian puts the libraries, so that no test needs the network.
GSON = pathlib.Path("/usr/share/java/gson.jar")
CRATES = pathlib.Path("/usr/share/cargo/registry")
GOPATH = pathlib.Path("/usr/share/gocode")


def works(*command: str) -> bool:
    """A compiler can be there and have nothing to compile with."""
    return bool(shutil.which(command[0])) and subprocess.run(command, capture_output=True, check=False).returncode == 0


class ExamplesTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "live"
        # Without what somebody has built there by hand.
        shutil.copytree(EXAMPLES, self.folder, ignore=shutil.ignore_patterns("target", "Cargo.lock"))

    def succeed(self, *command: str | pathlib.Path, **environment: str) -> str:
        """Runs a command in the copy of the examples; what it has printed."""
        done = subprocess.run(command, cwd=self.folder, env=os.environ | environment, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    def assert_passes(self, *server: str | pathlib.Path, played: int = 60, options: tuple[str, ...] = ()) -> None:
        result = json.loads(self.succeed(PROGRAM, "test", "--json", *options, "--", *server))
        self.assertEqual(result["failed"], [])
        self.assertGreaterEqual(result["played"], played)

    def test_python(self) -> None:
        self.assert_passes(sys.executable, self.folder / "raft.py")

    def test_cpp(self) -> None:
        self.succeed("c++", "-std=c++17", "raft.cpp", "-o", "raft")
        self.assert_passes(self.folder / "raft")

    def test_java(self) -> None:
        if not (GSON.exists() and works("javac", "--version")):
            self.skipTest("it needs a JDK and Gson")
        self.succeed("javac", "-cp", GSON, "Raft.java")
        # Hundreds of processes live for a moment each: the optimizing compiler would only cost time.
        server = ("java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", f"{GSON}:{self.folder}", "Stage")
        if reporting.IS_FULL_SIZE:
            self.assert_passes(*server)
        else:
            # This part needs elections and logs, too.
            self.assert_passes(*server, played=30, options=("--part", "C"))

    def test_rust(self) -> None:
        # That of rustup finds no toolchain when the tests have a home of their own.
        cargo = next((found for found in ("cargo", "/usr/bin/cargo") if works(found, "--version")), None)
        if not (cargo and any(CRATES.glob("serde_json-1*"))):
            self.skipTest("it needs cargo and serde_json")
        rustc = pathlib.Path(shutil.which(cargo) or cargo).with_name("rustc")
        self.succeed(cargo, "build", "--offline", "--manifest-path", "rust/Cargo.toml", "--target-dir", "target",
                     "--config", 'source.crates-io.replace-with="debian"', "--config", f'source.debian.directory="{CRATES}"',
                     CARGO_HOME=str(self.folder / "cargo"), RUSTC=str(rustc))
        self.assert_passes(self.folder / "target/debug/raft")

    def test_etcd(self) -> None:
        if not ((GOPATH / "src/go.etcd.io/etcd/raft").is_dir() and works("go", "version")):
            self.skipTest("it needs Go and the sources of etcd")
        self.succeed("go", "build", "-o", "etcd-raft", "etcd/main.go", GO111MODULE="off", GOPATH=str(GOPATH))
        # It reads only etcd's own bytes in a message, so no scenario can give it a log to begin with.
        self.assert_passes(self.folder / "etcd-raft", played=45)


if __name__ == "__main__":
    reporting.main(sys.argv[3:])
