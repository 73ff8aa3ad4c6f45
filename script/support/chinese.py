# SPDX-License-Identifier: GPL-3.0-or-later
"""Holds a Chinese text to the glossary, and to the rules of Chinese punctuation."""
import collections.abc
import dataclasses
import pathlib
import re

HAN = "\u4e00-\u9fff"
STOPS = "，。、；：？！（）《》"

# What is quoted from files and programs is not prose: code, strings, tags, options, and the syntax of a lesson.
QUOTED = re.compile(r'`[^`]*`|"[^"]*"|<[^<>]*>|--[a-z-]+|Scenario \*\*\S+ \(seed 7\)|\(&\w\)|\(\*\.[^()]*\)|\(\*\)')
# AppendEntries, nextIndex, leaseReads.
NAME = re.compile(r"\b[A-Za-z][a-z]+(?:[A-Z][a-z]+)+")
SENTENCE = re.compile(r"\b[a-z]{2,} [a-z]{2,} [a-z]{2,}\b")
MISTAKES = {
    "has a space between Chinese characters": re.compile(f"[{HAN}] +[{HAN}]"),
    "has a space beside full-width punctuation": re.compile(f" [{STOPS}]|[{STOPS}] |[{HAN}] “|” [{HAN}]"),
    "has punctuation that is not full-width": re.compile(f"[{HAN}”](?:[,:;?!()]|\\.(?!\\w))|[,;?!()][{HAN}]"),
    "has no space between Chinese and Latin letters or digits": re.compile(f"[{HAN}][A-Za-z0-9]|(?<!%)[A-Za-z0-9][{HAN}]"),
}


@dataclasses.dataclass
class Term:
    english: re.Pattern[str]
    chinese: list[str]
    never: list[str]


def read_glossary(path: pathlib.Path) -> list[Term]:
    """The rows of all tables of a Markdown file, without their heads."""
    terms = []
    for line in path.read_text(encoding="utf-8").splitlines():
        if line.startswith("| ") and not line.startswith("| English |"):
            english, chinese, never = (re.findall(r"[^,、 ][^,、]*", cell.strip()) for cell in line.split("|")[1:4])
            # Not as part of a name: "pre-vote", "commitIndex", "S1.log".
            pattern = r"(?<![\w.-])(?:" + "|".join(map(re.escape, english)) + r")(?![\w\[=-])"
            terms.append(Term(re.compile(pattern, re.IGNORECASE), chinese, never))
    return terms


def flaws_of(source: str, text: str, glossary: list[Term]) -> collections.abc.Iterator[str]:
    """What is wrong with `text` as the Chinese for `source`, in words."""
    english, prose = QUOTED.sub("□", source).replace("&", ""), QUOTED.sub("□", text)
    for term in glossary:
        found = term.english.search(english)
        if found and term.chinese and not any(word in prose for word in term.chinese):
            yield f"does not say {'、'.join(term.chinese)} for “{found[0]}”"
        for word in term.never:
            if word in prose:
                yield f"says {word}, which the glossary rules out"
    for name in sorted(set(NAME.findall(english))):
        if name not in text:
            yield f"lacks the name {name}"
    if SENTENCE.search(english) and not re.search(f"[{HAN}]", prose):
        yield "is still English"
    for flaw, pattern in MISTAKES.items():
        if pattern.search(prose):
            yield flaw
