#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints resources/paper/index.txt: which words each section of the Raft paper uses, in alphabetical order.

The search needs it to place a pasted sentence. Usage: paper_index.py raft.pdf, with the extended version and Poppler's pdftohtml.
"""

import json
import re
import subprocess
import sys
import textwrap
import unicodedata
from pathlib import Path
from xml.etree import ElementTree

FOLDER = Path(__file__).resolve().parents[2] / "resources/paper"
BODY_SIZE = 15


def texts_by_section(pdf: str) -> dict[str, str]:
    """Figures float, so what is in small print goes to the section that lists the nearest figure."""
    contents = json.loads((FOLDER / "contents.json").read_text())
    homes = {item["figure"]: each["section"] for each in contents for item in each["items"] if item["kind"] == "figure"}
    root = ElementTree.fromstring(subprocess.check_output(["pdftohtml", "-xml", "-stdout", "-i", pdf]))
    fonts = {font.get("id"): (int(font.get("size", "0")), "Medi" in font.get("family", "")) for font in root.iter("fontspec")}
    texts: dict[str, str] = {}
    section = figure = drawing = ""
    for piece in root.iter("text"):
        text = unicodedata.normalize("NFKC", "".join(piece.itertext()))
        size, is_bold = fonts[piece.get("font")]
        if caption := is_bold and re.match(r"Figure (\d+):", text):
            figure, text, drawing = homes[caption[1]], drawing, ""
        elif size >= BODY_SIZE:
            figure = ""
            if is_bold and re.fullmatch(r"\d+(\.\d)*", text):
                section = "9.1" if text == "9" else text
            if len(text.split()) > 5:
                text, drawing = drawing + text, ""
        elif not figure:
            drawing += text + "\n"
            continue
        texts[figure or section] = texts.get(figure or section, "") + text + "\n"
    return {each["section"]: texts[each["section"]] for each in contents}


def main() -> None:
    ignored = set(json.loads((FOLDER / "words.json").read_text())["en"]["ignored"].split())
    print("An index to Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (Extended Version), 2014.")
    print("Written by script/support/paper_index.py.")
    for section, text in texts_by_section(sys.argv[1]).items():
        words = set(re.findall("[a-z]{2,}", text.replace("-\n", "").lower())) - ignored
        print(f"\n#{section}\n" + textwrap.fill(" ".join(sorted(words)), 140))


if __name__ == "__main__":
    main()
