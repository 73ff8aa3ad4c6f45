#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names the texts of translation files that are missing, or have other blanks, code or marks than the original.

translations.py FILE.ts…   File names end with the language, as in raftarium_de.ts or raftarium_zh_CN.ts.
Chinese texts are also held to the glossary beside their file; see chinese.py.
translations.py README.zh.md…   A translated README is held to the README.md beside it.
"""
import collections
import collections.abc
import pathlib
import re
import sys
import xml.etree.ElementTree as xml

import chinese

# How many forms a language has for numbers; Qt asks for as many.
PLURAL_FORMS = {"en": 2, "de": 2, "zh_CN": 1}

BLANK = re.compile(r"%L?\d")
# What must stay as it is, each as often as in the original: code, where bold begins and ends, tags, ends of lines, and a
# mnemonic, which may stand at another letter.
KEPT = re.compile(r"`[^`]*`|\*\*|</?[a-z]+[^<>]*>|\n|&(?=\w)")
# What a translated README repeats: commands without their comments, and where links lead.
COMMANDS = re.compile(r"^```sh\n(.*?)^```", re.DOTALL | re.MULTILINE)
LINK = re.compile(r"\]\(([^)]+)\)")


def kept_in(text: str) -> collections.Counter[str]:
    """How often each part is there. A blank counts once: where English says "it", a language may need the name again."""
    return collections.Counter(KEPT.findall(text)) + collections.Counter(set(BLANK.findall(text)))


def flaws_of(source: str, forms: list[str], plural: bool, count: int) -> collections.abc.Iterator[str]:
    """What is wrong with the forms of a translation, in words."""
    if len(forms) != (count if plural else 1) or not all(forms):
        yield "is not translated"
        return
    for form in forms:
        wanted, found = kept_in(source), kept_in(form)
        for part in sorted((wanted - found) + (found - wanted), key=source.find):
            yield f"has {found[part]} instead of {wanted[part]} times {part!r}: “{form}”"
        # One may do without its figure, as in "a minute".
        if "%n" in source and "%n" not in form and form is forms[-1]:
            yield f"does not say how many: “{form}”"
        if source.endswith("…") != form.endswith("…"):
            yield f"ends otherwise: “{form}”"


def check(path: str) -> collections.abc.Iterator[str]:
    """The flaws of a file, a line each."""
    language = pathlib.Path(path).stem.partition("_")[2]
    glossary = chinese.read_glossary(pathlib.Path(path).with_name("glossary_zh_CN.md")) if language == "zh_CN" else None
    for context in xml.parse(path).getroot().iter("context"):
        for message in context.iter("message"):
            source, translation = message.findtext("source", ""), message.find("translation")
            if translation is None:
                yield f"{path}: {context.findtext('name')}: “{source}” has no place for a translation"
                continue
            plural = message.get("numerus") == "yes"
            forms = [form.text or "" for form in translation.iter("numerusform")] if plural else [translation.text or ""]
            if translation.get("type") == "unfinished":
                forms = []
            flaws = list(flaws_of(source, forms, plural, PLURAL_FORMS[language]))
            if glossary is not None and not flaws:
                flaws = [f"{flaw}: “{forms[0]}”" for flaw in chinese.flaws_of(source, forms[0], glossary)]
            for flaw in flaws:
                yield f"{path}: {context.findtext('name')}: “{source}” {flaw}"


def commands_and_links(text: str) -> set[str]:
    commands = {line.partition(" # ")[0].strip() for block in COMMANDS.findall(text) for line in block.splitlines()}
    return commands | set(LINK.findall(text))


def check_readme(path: str) -> collections.abc.Iterator[str]:
    """The flaws of a translated README, a line each."""
    translated = pathlib.Path(path)
    english = translated.with_name("README.md")
    for one, other in (english, translated), (translated, english):
        if other.name not in LINK.findall(one.read_text(encoding="utf-8").partition("\n")[0]):
            yield f"{one}: its first line does not link {other.name}"
    wanted, found = (commands_and_links(each.read_text(encoding="utf-8")) for each in (english, translated))
    for part in sorted(wanted - found - {translated.name}):
        yield f"{path}: lacks “{part}”, which {english.name} has"


def main() -> None:
    flaws = [flaw for path in sys.argv[1:] for flaw in (check_readme if path.endswith(".md") else check)(path)]
    print(*flaws, sep="\n", end="\n" if flaws else "")
    sys.exit(bool(flaws))


if __name__ == "__main__":
    main()
