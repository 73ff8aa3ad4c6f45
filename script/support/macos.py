#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compiles for macOS all sources that a Mac builds: macos.py BUILD. Exit 77 without Zig.

Zig brings Clang with the headers of macOS and libc++. The batches, their options and Qt's headers are those of BUILD, a folder
that is configured for Linux. Nothing is linked or run.
"""
import concurrent.futures
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys

import tidy

FOLDER = tidy.ROOT / "build/macos"
ON_A_MAC = re.compile(r"(?!.*/linux/)(raftcore|widgets|app|"
                      r"tests/(raftcore|widgets/(scene|page)|support/(core|runs|scene)|tools/(child|soak)))/")
# The system's include folder also has the C library of Linux, so only these are taken from it.
LIBRARIES = ("nlohmann", "gtest", "rapidcheck", "rapidcheck.h", "pcre2.h", "md4c.h", "md4c-html.h", "zlib.h", "zconf.h", "minizip")
OPTIONS = ("-target", "aarch64-macos", "-O0", "-g0", "-fno-sanitize=all", "-Werror", "-DQT_NO_OPENGL", f"-isystem{FOLDER}/include")


def sources_for_mac(entry: tidy.Entry) -> list[pathlib.Path]:
    """A batch, with the folder macos in place of the folder linux."""
    own = [path for path in tidy.sources(pathlib.Path(entry["file"])) if path.is_relative_to(tidy.ROOT)]
    others = {each for path in own if path.parent.name == "linux" for each in path.parent.with_name("macos").glob("*.cpp")}
    return sorted(path for path in {*own, *others} if ON_A_MAC.match(str(path.relative_to(tidy.ROOT))))


def compiles(entry: tidy.Entry) -> bool:
    sources = sources_for_mac(entry)
    words = shlex.split(entry["command"].replace("-isystem ", "-isystem"))
    precompiled = [word for word in words if word.endswith("cmake_pch.hxx")]
    batch = FOLDER / "-".join(sources[0].relative_to(tidy.ROOT).parts)
    batch.write_text("".join(f'#include "{path}"\n' for path in (*precompiled, *sources)))
    options = [word for word in words if word.startswith(("-D", "-I", "-isystem", "-std", "-W"))]
    return subprocess.run(["zig", "c++", *options, *OPTIONS, "-c", batch, "-o", batch.with_suffix(".o")]).returncode == 0


def main() -> int:
    if not shutil.which("zig"):
        print("skipped: compiling for macOS needs zig, from ziglang.org or conda-forge", file=sys.stderr)
        return 77
    build = pathlib.Path(sys.argv[1])
    # Sources can have come and gone since it was configured.
    subprocess.run(["ninja", "-C", build, "build.ninja"], check=True, stdout=subprocess.DEVNULL)
    shutil.rmtree(FOLDER / "include", ignore_errors=True)
    (FOLDER / "include").mkdir(parents=True)
    for name in LIBRARIES:
        (FOLDER / "include" / name).symlink_to(f"/usr/include/{name}")
    entries = [entry for entry in json.loads((build / "compile_commands.json").read_text()) if sources_for_mac(entry)]
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(compiles, entries))
    count = sum(len(sources_for_mac(entry)) for entry in entries)
    print(f"macOS: {sum(results)} of {len(results)} batches compile, with {count} sources in all", file=sys.stderr)
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
