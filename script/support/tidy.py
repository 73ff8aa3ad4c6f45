#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs clang-tidy over the sources that a change touches, or with --all over all of them.

tidy.py BUILD [--all]

BUILD is a folder configured with GCC; it need not be built. Several sources go into one run, since most of its time goes into
reading headers.
"""
import concurrent.futures
import functools
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import threading

ROOT = pathlib.Path(__file__).resolve().parents[2]
TIDY = "clang-tidy-22"
BATCH = 20
# How many states the analyzer looks at in one function. It goes first where it has not been. Most tests, and most functions that
# make JSON, use up any limit: with the usual one of 225,000, each takes seconds.
STATES = 15_000
# One of the compile commands, as CMake writes them.
Entry = dict[str, str]
INCLUDE = re.compile(rb'^#include "([^"]+)"', re.MULTILINE)
# A name that is declared at the beginning of a line, and so outside all classes and functions.
DECLARED = re.compile(r"^(?!namespace |using namespace )[a-zA-Z][^(={;\n]*? [*&]*(\w+)(?:\(| ?[={]| : )", re.MULTILINE)
# Clang cannot read the headers that GCC has precompiled.
PRECOMPILED = re.compile(r' -Winvalid-pch -include ("[^"]*"|\S+)')


def sources(path: pathlib.Path) -> list[pathlib.Path]:
    """The sources that a file of the compile commands stands for: itself, or those of a batch that CMake wrote."""
    if path.parent.name != "Unity":
        return [path]
    return [pathlib.Path(name) for name in re.findall(r'^#include "([^"]+)"', path.read_text(), re.MULTILINE)]


def entries(build: pathlib.Path) -> list[Entry]:
    """The compile commands of our own sources, a source once."""
    seen: dict[str, Entry] = {}
    for entry in json.loads((build / "compile_commands.json").read_text()):
        for path in sources(pathlib.Path(entry["file"])):
            if path.is_relative_to(ROOT) and not path.is_relative_to(ROOT / "build"):
                seen.setdefault(str(path), {**entry, "file": str(path)})
    if not seen:
        sys.exit(f"{build} tells of no source")
    return [seen[name] for name in sorted(seen)]


@functools.cache
def included(path: pathlib.Path, root: pathlib.Path) -> list[pathlib.Path]:
    """The files of ours that a file includes. Every include names its file from the root."""
    return [root / name.decode() for name in INCLUDE.findall(path.read_bytes())] if path.is_file() else []


def reached(path: pathlib.Path, root: pathlib.Path) -> set[pathlib.Path]:
    """A source, and all that it includes directly or through others."""
    found, open_ends = {path}, [path]
    while open_ends:
        new = set(included(open_ends.pop(), root)) - found
        found |= new
        open_ends += new
    return found


def git(root: pathlib.Path, *words: str, check: bool = True) -> str:
    return subprocess.run(["git", *words], cwd=root, check=check, capture_output=True, text=True).stdout.strip()


def base_commit(root: pathlib.Path) -> str:
    """Where the change begins: at RAFTARIUM_BASE, or else at the upstream branch if this one is ahead, or else at .ci/base."""
    base, origin = os.environ.get("RAFTARIUM_BASE"), "RAFTARIUM_BASE"
    if not base:
        base = git(root, "merge-base", "HEAD", "@{upstream}", check=False)
        if base in ("", git(root, "rev-parse", "HEAD")):
            base, origin = (root / ".ci/base").read_text().split()[-1], ".ci/base"
    if not git(root, "rev-parse", "--verify", "--quiet", base + "^{commit}", check=False):
        sys.exit(f"{origin}: this clone has no commit {base}; fetch it, or name another one in RAFTARIUM_BASE")
    return base


def changed_files(root: pathlib.Path, base: str) -> set[pathlib.Path]:
    """What differs from a commit. A file that has only moved, or whose includes have, holds no new code."""
    patch = git(root, "-c", "core.quotePath=false", "diff", "--no-color", "--no-ext-diff", "--no-prefix", "-U0", "-M", "-l0",
                '-I^#include "', "--ignore-blank-lines", base, "--", "*.cpp", "*.h", ".clang-tidy")
    names = re.findall(r"^\+\+\+ (.*?)\t?\n@@", patch, re.MULTILINE)
    names += git(root, "ls-files", "-z", "--others", "--exclude-standard").split("\0")
    return {root / name for name in names if name}


def touched(all_entries: list[Entry], root: pathlib.Path) -> list[Entry]:
    """The changed sources, and for each changed header one source that includes it; all if the checks have changed."""
    changed = changed_files(root, base_commit(root))
    if root / ".clang-tidy" in changed:
        return all_entries
    chosen, unseen = [], set(changed)
    for entry in sorted(all_entries, key=lambda entry: pathlib.Path(entry["file"]) not in changed):
        if seen := unseen & reached(pathlib.Path(entry["file"]), root):
            chosen.append(entry)
            unseen -= seen
    return chosen


def batches(entries: list[Entry]) -> list[list[Entry]]:
    """The entries in groups that need similar headers, which are then read once a group. Two sources that declare the same name
    are kept apart. The dearest groups come first, so that none is left to run by itself in the end."""
    groups: dict[tuple[bool, bool], list[tuple[list[Entry], set[str]]]] = {}
    for entry in entries:
        names = set(DECLARED.findall(pathlib.Path(entry["file"]).read_text()))
        alike = groups.setdefault(("-DQT_CORE_LIB" in arguments(entry), is_test(entry)), [])
        if not any(len(group) < BATCH and not names & taken for group, taken in alike):
            alike.append(([], set()))
        group, taken = next(each for each in alike if len(each[0]) < BATCH and not names & each[1])
        group.append(entry)
        taken |= names
    return [group for kind in sorted(groups, reverse=True) for group, _ in groups[kind]]


def is_test(entry: Entry) -> bool:
    return pathlib.Path(entry["file"]).is_relative_to(ROOT / "tests")


def arguments(entry: Entry) -> tuple[str, ...]:
    """How an entry is compiled, without the compiler, the source, the object and the precompiled header."""
    words = shlex.split(PRECOMPILED.sub("", entry["command"]))[1:]
    return tuple(words[:words.index("-o")])


@functools.cache
def gcc_folder(compiler: str) -> pathlib.Path:
    """Where Clang finds the standard library of this GCC. By itself it would take the system's, which can be too old."""
    return pathlib.Path(subprocess.check_output([compiler, "-print-libgcc-file-name"], text=True).strip()).parent


def arguments_of_all(group: list[Entry]) -> list[str]:
    """Those of the first entry, with the folders of headers and the macros of the others."""
    words = list(arguments(group[0]))
    for entry in group[1:]:
        for option in re.findall(r"(?:-isystem\0|-I|-D)[^\0]+", "\0".join(arguments(entry))):
            if option.split("\0")[-1] not in words:
                words += option.split("\0")
    return words


def run(group: list[Entry]) -> str:
    """What clang-tidy says about some sources put one after the other; empty when they are clean."""
    sources = [pathlib.Path(entry["file"]) for entry in group]
    if len(sources) == 1:
        one = sources[0]
    else:
        one = pathlib.Path(group[0]["directory"]) / f"tidy-{threading.get_ident()}.cpp"
        one.write_text("".join(source.read_text() + "\n" for source in sources))
    done = subprocess.run([TIDY, "--quiet", f"--config-file={ROOT / '.clang-tidy'}", str(one), "--", *arguments_of_all(group),
                           f"--gcc-install-dir={gcc_folder(shlex.split(group[0]['command'])[0])}", "-Wno-sign-conversion",
                           "-Xclang", "-analyzer-config", "-Xclang", f"max-nodes={STATES}"],
                          cwd=group[0]["directory"], capture_output=True, text=True)
    return "" if done.returncode == 0 else f"{done.stdout}{done.stderr}{one}: {TIDY} ended with status {done.returncode}\n"


def check(group: list[Entry]) -> str:
    """What is wrong with some sources. A group that is not clean, or whose sources cannot stand in one file because
    they use a name twice, is halved until the source to blame stands alone."""
    said = run(group)
    if said and len(group) > 1:
        first = next((line for line in said.splitlines() if "error:" in line), "")
        print(f"clang-tidy: halving {len(group)} sources from {group[0]['file']} on: {first}", file=sys.stderr)
        half = len(group) // 2
        return check(group[:half]) + check(group[half:])
    return said


def main() -> int:
    wanted = entries((ROOT / sys.argv[1]).resolve())
    if sys.argv[2:] != ["--all"]:
        wanted = touched(wanted, ROOT)
        print(f"clang-tidy: {len(wanted)} sources have changed since {base_commit(ROOT)}", file=sys.stderr)
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        said = "".join(pool.map(check, batches(wanted)))
    print(said, end="")
    return 1 if said else 0


if __name__ == "__main__":
    sys.exit(main())
