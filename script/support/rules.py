#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the rules that no compiler knows: layers, banned words, first lines, lengths.

rules.py [ROOT]   prints a line a breach, FILE:LINE: what is wrong; exit 1 if there is one.
Every rule is shown to catch something by rules_test.py.
"""
import collections.abc
import os
import pathlib
import re
import subprocess
import sys

# What is wrong in a file, as (line, what).
Breaches = collections.abc.Iterator[tuple[int, str]]

MAX_LINES = {".cpp": 700, ".h": 350}
SOURCE_FOLDERS = ("raftcore/", "widgets/", "app/", "tests/", "cmake/precompiled/")
MAX_FILES = 40
TEST_FOLDERS = ("raftcore", "widgets", "app", "support", "tools")
# What tests of all folders include.
TEST_HEADERS = ("Needs.h", "Places.h", "Sizes.h", "Waiting.h")
SPDX = "SPDX-License-Identifier: GPL-3.0-or-later"
SPDX_NAMES = re.compile(r"(\.(cpp|h|cmake|py|sh|js)|CMakeLists\.txt|\.clang-format|\.clang-tidy)$")
STANDARD_HEADER = re.compile(r"[a-z_]+$")

# What each layer may include. The longest folder that fits a file decides.
QT = re.compile(r"(Qt\w*/)?Q\w+$")
JSON = ("nlohmann/json.hpp", "nlohmann/json_fwd.hpp")
ALLOWED = {
    "raftcore/": (("raftcore/",), ()),
    "raftcore/files/": (("raftcore/",), JSON),
    "raftcore/files/md4c/": (("raftcore/",), ("md4c.h", "md4c-html.h")),
    "raftcore/library/": (("raftcore/",), JSON),
    "raftcore/logs/": (("raftcore/",), JSON),
    "raftcore/logs/pcre2/": (("raftcore/",), ("pcre2.h",)),
    "raftcore/live/wire/": (("raftcore/",), JSON),
    "raftcore/loading/": (("raftcore/",), (*JSON, "zlib.h")),
    "widgets/scene/": (("raftcore/", "widgets/scene/"), ()),
    "widgets/page/": (("raftcore/", "widgets/scene/", "widgets/page/"), JSON),
    "widgets/export/files/": (("raftcore/", "widgets/"), ("minizip/zip.h",)),
    "widgets/": (("raftcore/", "widgets/"), ()),
    "app/": (("raftcore/", "widgets/", "app/"), ()),
}
# Only folders named system may include these.
OF_THE_SYSTEM = re.compile(r"((sys|objc)/\w+|dirent|fcntl|iconv|io|poll|spawn|unistd|windows)\.h$|csignal$|QDBus")
STARTS_THREADS = re.compile(r"std::(j?thread|async)\b|QThread::create|\b(QThreadPool|QtConcurrent)\b")
WITH_THREADS = ("widgets/jobs/BackgroundJob.", "widgets/jobs/ThreadTeam.", "tests/")
LIBRARY = re.compile(r"raftarium_library\([^)]*?\bLINKS([^)]*)\)")
# The folders of the scene, each of which may include only those before it.
SCENE = ("picture", "frame", "logs", "stage", "words", "overtime", "panels", "sheet")
WITHOUT_QT = ("raftcore/", "widgets/scene/", "widgets/page/", "tests/raftcore/", "tests/widgets/scene/", "tests/widgets/page/")

# The same run everywhere, byte for byte, and in the browser: what would break that in the core and the scene.
PORTABLE = ("raftcore/", "widgets/scene/", "widgets/page/")
UNPORTABLE = [
    (re.compile(r"std::(mt19937|minstd_rand|ranlux|random_device|default_random_engine|\w+_distribution|shuffle|sample)\b"),
     "the standard's random numbers differ between libraries; use the cluster's generator"),
    (re.compile(r"\bunordered_\w+"), "the order of unordered containers differs between libraries"),
    (re.compile(r"\b(system_clock|steady_clock|high_resolution_clock)\b|\b(gettimeofday|clock_gettime)\s*\(|std::time\b"),
     "no wall clock here: time is logical"),
    (re.compile(r"\bs?rand\s*\("), "no rand: use the cluster's generator"),
    (re.compile(r"std::hash\b"), "std::hash differs between libraries; use the fixed 64-bit hash"),
    (re.compile(r"std::(bit_cast|format|vformat|views|thread|jthread|async|mutex|ranges::views)\b|std::ranges::\w+_view\b"),
     "not compiled by every compiler or not in the browser"),
    (re.compile(r"\bgetenv\s*\("), "the core reads no environment"),
    (re.compile(r"\b(throw|try|catch)\b(?!:)"), "no exceptions here: return an Expected"),
]
WITH_EXCEPTIONS = "raftcore/files/"

UNFINISHED = re.compile(r"\b(TODO|FIXME|XXX|HACK)\b|^\s*#\s*if\s+0\b")
DEAD = re.compile(r"^\s*//\s*(return\b.*;|(if|for|while|switch) \(.*\)( \{)?$|[\w.:>\-]+\(.*\);$|(const )?[\w:<>&*]+ \w+ = .*;$|#include)")
UNRUN = re.compile(r"\b(DISABLED_\w+|QSKIP)\b|\bGTEST_SKIP\(\)\s*;")
LOCAL = re.compile(r"(?<![\w:/.])/((home|Users|root)/\w|tmp/\w+/)")
TEST_NAME = re.compile(r"^(?:TEST(?:_[FP])?|RC_GTEST_\w*PROP)\(\w+,\s*(?:[A-Z]\d+[a-z]?_)*(\w+)", re.MULTILINE)
MAX_TEST_NAME = 60
INCLUDE = re.compile(r'\s*#\s*include\s*(<([^>]+)>|"([^"]+)")')


def files(root: pathlib.Path) -> list[str]:
    """The repository's files, relative, with those not yet added; a plain folder is walked."""
    if (root / ".git").exists():
        listed = subprocess.run(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], cwd=root, check=True,
                                capture_output=True).stdout.decode().split("\0")
        return sorted(name for name in set(listed) if name and (root / name).is_file())
    return sorted(str(p.relative_to(root)) for p in root.rglob("*") if p.is_file())


def without_comments(text: str) -> str:
    """The text with comments, strings and characters blanked, lines kept."""
    pattern = re.compile(r'//[^\n]*|/\*.*?\*/|R"(\w*)\(.*?\)\1"|"(\\.|[^"\\\n])*"|(?<!\w)\'(\\.|[^\'\\\n])+\'', re.DOTALL)
    return pattern.sub(lambda m: re.sub(r"[^\n]", " ", m.group(0)), text)


def first_lines(name: str, lines: list[str]) -> Breaches:
    """The SPDX line, and #pragma once right after it in headers."""
    start = 1 if lines and lines[0].startswith("#!") else 0
    if len(lines) <= start or SPDX not in lines[start]:
        yield start + 1, f"the file must begin with '{SPDX}'"
    elif name.endswith(".h") and (len(lines) < 2 or lines[1].strip() != "#pragma once"):
        yield 2, "'#pragma once' stands right after the SPDX line of a header"


def scene_rank(name: str) -> int:
    """The position of a file's folder among those of the scene; -1 for other files."""
    return next((rank for rank, folder in enumerate(SCENE) if name.startswith(f"widgets/scene/{folder}/")), -1)


def includes(name: str, lines: list[str], root: pathlib.Path) -> Breaches:
    """An include only ever points down, and is rooted at the repository."""
    layer = max((folder for folder in ALLOWED if name.startswith(folder)), key=len, default=None)
    for number, line in enumerate(lines, 1):
        match = INCLUDE.match(line)
        if not match:
            continue
        system, own = match.group(2), match.group(3)
        if own and not own.endswith(".moc") and not (root / own).is_file():
            yield number, f'"{own}" is not a file of the repository; includes are rooted there'
            continue
        if system and QT.match(system) and name.startswith(WITHOUT_QT):
            yield number, f"<{system}>: Qt is not allowed here"
        elif layer and system and OF_THE_SYSTEM.match(system):
            if "/system/" not in name:
                yield number, f"<{system}>: calls of the operating system stand in folders named system"
        elif layer and system and not (STANDARD_HEADER.match(system) or QT.match(system) or system in ALLOWED[layer][1]):
            yield number, f"<{system}>: {layer} may not use this library"
        if layer and own and not own.startswith(ALLOWED[layer][0]) and not own.endswith(".moc"):
            yield number, f'"{own}": {layer} may not include this; includes only point down'
        if own and 0 <= scene_rank(name) < scene_rank(own):
            yield number, f'"{own}": a folder of the scene includes only those before it in {", ".join(SCENE)}'


def words(name: str, lines: list[str], code: list[str]) -> Breaches:
    """Banned words: unfinished and dead work everywhere, what is not portable in the core and the scene."""
    for number, line in enumerate(lines, 1):
        if UNFINISHED.search(line):
            yield number, "unfinished work is finished or left out, not marked"
        if DEAD.match(line):
            yield number, "commented-out code"
        if LOCAL.search(line):
            yield number, "a path of one machine"
    for number, line in enumerate(code, 1):
        if name.startswith("tests/") and UNRUN.search(line):
            yield number, "a test that does not run, and does not say why"
        if STARTS_THREADS.search(line) and not name.startswith(WITH_THREADS):
            yield number, "work in the background is a BackgroundJob, and on all processors a ThreadTeam"
        elif name.startswith(PORTABLE) and "/system/" not in name:
            for pattern, why in UNPORTABLE:
                if pattern.search(line) and not (name.startswith(WITH_EXCEPTIONS) and "exceptions" in why):
                    yield number, why


def test_names(lines: list[str]) -> Breaches:
    """A test's name is a short sentence in one capitalization, after the number of a rule if it has one."""
    text = "\n".join(lines)
    for match in TEST_NAME.finditer(text):
        if not match[1][0].isupper() or len(match[1]) > MAX_TEST_NAME:
            yield (text.count("\n", 0, match.start()) + 1,
                   f"a test's name begins with a capital and has at most {MAX_TEST_NAME} letters")


def place(name: str, lines: list[str]) -> Breaches:
    """Sources lie where the build finds them, and are no longer than a reader can follow."""
    limit = MAX_LINES[pathlib.Path(name).suffix]
    if len(lines) > limit:
        yield limit + 1, f"{len(lines)} lines; at most {limit}, better half of it: divide the file"
    parts = name.split("/")
    if not name.startswith(SOURCE_FOLDERS):
        yield 1, "the build looks for sources in raftcore, widgets, app and tests only"
    elif parts[0] == "tests" and parts[1] not in TEST_FOLDERS and parts[-1] not in TEST_HEADERS:
        yield 1, f"the build looks for tests in tests/{{{','.join(TEST_FOLDERS)}}} only"


def reachable(start: str, edges: dict[str, set[str]]) -> set[str]:
    """Where one or more edges lead from the start."""
    found: set[str] = set()
    open_ends = [start]
    while open_ends:
        new = edges.get(open_ends.pop(), set()) - found
        found |= new
        open_ends += new
    return found


def folders(root: pathlib.Path, included: dict[str, list[str]]) -> collections.abc.Iterator[tuple[str, int, str]]:
    """Folders are small, include each other in one direction, and include only targets that theirs links."""
    links = {os.path.dirname(name): {each.replace("_", "/") for each in match[1].split()} for name in files(root)
             if name.endswith("/CMakeLists.txt") and (match := LIBRARY.search((root / name).read_text()))}

    def target(name: str) -> str:
        """The folder of the nearest CMakeLists.txt."""
        return next((str(each) for each in pathlib.PurePosixPath(name).parents if (root / each / "CMakeLists.txt").exists()), "")

    targets = {name: target(name) for name in included}
    edges: dict[str, set[str]] = collections.defaultdict(set)
    for name, others in included.items():
        edges[os.path.dirname(name)] |= {os.path.dirname(other) for other in others} - {os.path.dirname(name)}
        own = targets[name]
        if own in links and not name.startswith("tests/"):
            for other in sorted({targets.get(other, own) for other in others} - reachable(own, links) - {own}):
                yield name, 1, f"it includes {other}/, which {own}/CMakeLists.txt does not link"
    for folder, count in collections.Counter(os.path.dirname(name) for name in included).items():
        if count > MAX_FILES:
            yield folder, 1, f"{count} sources; at most {MAX_FILES}: divide the folder"
        if circle := sorted(other for other in edges[folder] if folder in reachable(other, edges)):
            yield folder, 1, f"this folder and {', '.join(circle)} include each other"


def modules(root: pathlib.Path) -> collections.abc.Iterator[tuple[str, int, str]]:
    """In a circle of imports, what a module finds at its start depends on which one was loaded first."""
    folder = "widgets/page/js"
    imports = {path.name: set(re.findall(r'from "\./([\w-]+\.js)"', path.read_text(encoding="utf-8")))
               for path in sorted((root / folder).glob("*.js"))}
    for name in imports:
        if name in reachable(name, imports):
            yield f"{folder}/{name}", 1, "this module imports one that imports it in turn"


def breaches(root: pathlib.Path) -> collections.abc.Iterator[tuple[str, int, str]]:
    """Every breach as (file, line, what)."""
    included = {}
    for name in files(root):
        # The manual's examples are programs of their own.
        is_source = name.endswith((".cpp", ".h")) and not name.startswith("docs/")
        if not (is_source or SPDX_NAMES.search(name) or re.match(r"(script|\.ci)/(?!.*\.json$)", name)):
            continue
        try:
            text = (root / name).read_text(encoding="utf-8")
        except UnicodeDecodeError:
            yield name, 1, "not UTF-8"
            continue
        lines = text.splitlines()
        found = list(first_lines(name, lines))
        if is_source:
            included[name] = [match[3] for match in map(INCLUDE.match, lines) if match and match[3]]
            found += includes(name, lines, root)
            found += words(name, lines, without_comments(text).splitlines())
            found += place(name, lines)
            found += test_names(lines)
        for number, what in found:
            yield name, number, what
    yield from folders(root, included)
    yield from modules(root)


def report(find: collections.abc.Callable[[pathlib.Path], collections.abc.Iterator[tuple[str, int, str]]]) -> int:
    """Prints what is found in the folder that the command line names, or else in this repository; the exit status."""
    found = list(find(pathlib.Path(sys.argv[1] if len(sys.argv) > 1 else pathlib.Path(__file__).resolve().parents[2])))
    for name, number, what in found:
        print(f"{name}:{number}: {what}")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(report(breaches))
