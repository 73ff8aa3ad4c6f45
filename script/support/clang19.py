#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the syntax of the browser's sources with Clang 19 and its libc++, as Debian 13 has them: clang19.py BUILD.

BUILD is the folder of the browser's program; the batches and options are taken from there. Exit 77 if a tool is missing.
"""
import concurrent.futures
import json
import os
import pathlib
import shutil
import subprocess
import sys

import tidy

CLANG = "clang++-19"
# Not the libc++ of the desktop: in the one for WebAssembly, fewer iterators are pointers.
LIBRARY = "libc++-19-dev-wasm32"
FOLDER = tidy.ROOT / "build/clang-19"
HEADERS = FOLDER / "usr/lib/llvm-19/include/wasm32-wasi/c++/v1"
PRECOMPILED = FOLDER / "Core.pch"


def unpack_library() -> bool:
    """Installing the package would remove the version with which the browser's program is built."""
    FOLDER.mkdir(parents=True, exist_ok=True)
    if not HEADERS.is_dir() and shutil.which("apt-get"):
        subprocess.run(["apt-get", "download", "-qq", LIBRARY], cwd=FOLDER)
        for package in FOLDER.glob("*.deb"):
            subprocess.run(["dpkg-deb", "--extract", package, FOLDER], check=True)
    return HEADERS.is_dir()


def compiles(entry: tidy.Entry, *words: str | pathlib.Path) -> bool:
    return subprocess.run([CLANG, *tidy.arguments(entry), "-nostdinc++", "-isystem", HEADERS, "-Werror", *words]).returncode == 0


def main() -> int:
    commands = pathlib.Path(sys.argv[1]) / "compile_commands.json"
    if not (commands.exists() and shutil.which(CLANG) and unpack_library()):
        print(f"skipped: it needs the browser's program, {CLANG} and the package {LIBRARY}", file=sys.stderr)
        return 77
    entries = [entry for entry in json.loads(commands.read_text()) if "cmake_pch" not in entry["file"]]
    header = tidy.ROOT / "cmake/precompiled/Core.h"
    if not compiles(entries[0], "-fpch-instantiate-templates", "-x", "c++-header", header, "-o", PRECOMPILED):
        return 1
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(lambda entry: compiles(entry, "-fsyntax-only", "-include-pch", PRECOMPILED, entry["file"]), entries))
    print(f"Clang 19: {sum(results)} of {len(results)} batches compile", file=sys.stderr)
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
