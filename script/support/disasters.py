#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints docs/disasters.md: disasters.py PROGRAM SCHEMA searches once for each defect that the schema of files names."""
import json
import os
import pathlib
import subprocess
import sys
import typing

HEAD = """\
# The shortest disasters

You want a short run that shows why a rule is needed. Choose a [mistake](files.md#mistakes) from the table, and
[search](search.md) for its run:

```sh
raftarium explore --defect forgetVote -o found.raft
```

The table has each mistake that breaks a promise. Where the search could not rule out a shorter run, the table says up to which length
it has seen all runs.
`script/disasters` writes this page; the seconds are from {cores} cores, and only show which searches take long.

| mistake | breaks | steps | shortest? | servers | limits | situations | seconds | MB |
|---|---|--:|---|--:|---|--:|--:|--:|"""


def search(program: str, defect: str) -> dict[str, typing.Any]:
    ran = subprocess.run([program, "explore", "--defect", defect, "--json"], stdout=subprocess.PIPE, check=False)
    if ran.returncode not in (0, 1):
        sys.exit(f"{defect}: the search ended with status {ran.returncode}")
    result: dict[str, typing.Any] = json.loads(ran.stdout)
    return result


def row(defect: str, found: dict[str, typing.Any]) -> str:
    limits = found["allowed"].replace(",losses=any", "").replace(",", ", ")
    cells = (f"`{defect}`", found["property"], found["steps"], "yes" if found["shortest"] else f"none up to {found['depth']}",
             found["cluster"]["servers"], limits, f"{found['situations']:,}", f"{found['seconds']:.2f}",
             max(1, round(found["memory"] / 1e6)))
    return "| " + " | ".join(map(str, cells)) + " |"


def main() -> None:
    program, schema = sys.argv[1:]
    defects = json.loads(pathlib.Path(schema).read_text(encoding="utf-8"))["$defs"]["defects"]["items"]["enum"]
    found = {defect: result for defect in defects if (result := search(program, defect))["found"]}
    print(HEAD.format(cores=len(os.sched_getaffinity(0))))
    for defect in sorted(found, key=lambda each: (found[each]["steps"], each)):
        print(row(defect, found[defect]))


if __name__ == "__main__":
    main()
