#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the worst habits of wording in what people read: texts of the program, scenarios, lessons and docs.

wording.py [ROOT]   prints a line a breach, FILE:LINE: the words, and what to write instead; exit 1 if there is one.
The rules behind it are in docs/contributing.md. Comments and names are not looked at.
"""
import collections.abc
import json
import pathlib
import re
import sys

import rules

# A habit, and what to write instead.
HABITS = [(re.compile(pattern), better) for pattern, better in (
    (r"(?<!\b[Tt]here )\b(is|are|was|were) no (?!longer\b|more than\b|less than\b|fewer than\b|later than\b)", "is not a …"),
    (r"\bno more(?=[.,;:!?”]|$)", "no longer …"),
    (r"\bbehind ((an?|the|its|that|this) )?(\w+ )?(index|snapshot|entry|entries|gap|conflict)\b|\b(entry|entries|log) behind (it|them)\b",
     "after …: only a server is behind"),
    (r"\bceas(e|es|ed|ing) to\b", "steps down, or stops …"),
    (r"\b(lead|leads|led) (on|still)\b", "still leads"),
    (r"\b(is|are) (\w+ed|cut|open|shown|so) already\b", "is already …"),
    (r"\b(commands?|events?|messages?|frames?|votes?|leader|candidate|entries|bytes|object|file|line|rates?|faults?|times|once|picture)"
     r" an? (second|minute|term|message|chunk|server|event|line|caption|follower)\b", "… per …"),
    (r"\btak(e|es|en|ing) (itself|themselves|it|them|that) for\b", "believes that …"),
    (r"\byeses\b", "pre-votes, or votes"),
    (r"(?<!-)\b[Ww]eather\b", "random faults"),
    (r"\bby chance\b", "at random"),
    (r"\bfor ever\b", "forever"),
    (r"\bone after the other\b", "one after another"),
    (r"\b[Ww]hoever\b", "a server that …, or anyone who …"),
    (r"\b(comes?|came) (of|out of) it\b", "what follows, or the result"),
    # Figure 8 refutes this for entries of older terms.
    (r"(?<!own term is )\b[Cc]ommitted:? (once|when|as soon as|if) a majority\b|\b[Aa] majority (holds|held) it, so\b",
     "a leader commits an entry of its own term once …"),
)]

LITERAL = re.compile(r'//[^\n]*|/\*.*?\*/|R"(\w*)\(.*?\)\1"|(?<!\w)\'(?:\\.|[^\'\\\n])+\'|("(?:\\.|[^"\\\n])*"(?:\s*"(?:\\.|[^"\\\n])*")*)',
                     re.DOTALL)
TEXT_KEYS = {"title", "description", "caption", "notes", "name"}

# A text, and the line where it begins.
Texts = collections.abc.Iterator[tuple[int, str]]


def literals(text: str) -> Texts:
    """The strings of C++, those that are split over lines as one. A single word is a name."""
    for match in LITERAL.finditer(text):
        words = re.sub(r'"\s*"', "", match.group(2) or "")[1:-1]
        if " " in words:
            yield text.count("\n", 0, match.start()) + 1, words.replace('\\"', '"')


def scenario(text: str) -> Texts:
    """What a scenario says in words."""
    for number, line in enumerate(text.splitlines(), 1):
        for key, value in re.findall(r'"(\w+)": ("(?:\\.|[^"\\])*")', line):
            if key in TEXT_KEYS:
                yield number, json.loads(value)


def paragraphs(text: str) -> Texts:
    """The prose of Markdown, a paragraph at a time, without code."""
    is_code = False
    begin, words = 1, ""
    for number, line in enumerate([*text.splitlines(), ""], 1):
        is_code ^= line.lstrip().startswith("```")
        if is_code or not line.strip() or re.match(r"\s*([-|#*]|\d+\.)", line):
            if words:
                yield begin, re.sub(r"`[^`]*`", "`…`", words)
            begin, words = number + (not line.strip()), ""
        if not is_code:
            words += " " + line.strip()
    if words:
        yield begin, re.sub(r"`[^`]*`", "`…`", words)


def reader_of(name: str) -> collections.abc.Callable[[str], Texts] | None:
    if re.match(r"(raftcore|widgets|app)/.*\.(cpp|h)$", name):
        return literals
    if re.match(r"resources/scenarios/.*\.raft$", name):
        return scenario
    return paragraphs if re.match(r"(README|CHANGELOG|(docs|resources/lessons)/[\w.-]+)\.md$", name) else None


def breaches(root: pathlib.Path) -> collections.abc.Iterator[tuple[str, int, str]]:
    """Every breach as (file, line, what)."""
    for name in rules.files(root):
        reader = reader_of(name)
        for line, text in reader((root / name).read_text(encoding="utf-8")) if reader else ():
            for pattern, better in HABITS:
                for found in pattern.finditer(text):
                    yield name, line, f"“{text[max(0, found.start() - 30):found.end() + 30].strip()}”: {better}"


if __name__ == "__main__":
    sys.exit(rules.report(breaches))
