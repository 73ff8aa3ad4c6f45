#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts script/support/fresh on a made-up system, where a stand-in for unshare does the work in the bare root."""
import unittest

import made_up

# While the first run has a file in its root, a second run starts.
UNSHARE = """[ "$2" != true ] && [ -z "$IS_SECOND" ] || exit 0
mkdir -p build/fresh
touch build/fresh/work
IS_SECOND=yes RAFTARIUM_OWN_MOUNTS= script/support/fresh bookworm
echo "second run: $?"
[ -e build/fresh/work ]"""


class BareRoot(made_up.System):
    def setUp(self):
        super().setUp()
        self.add_real("flock realpath")
        self.add_stand_ins({"id": "echo 0", "debootstrap": "", "unshare": ""})

    def test_a_second_run_is_refused_and_the_first_keeps_its_root(self):
        self.add_stand_ins({"unshare": UNSHARE})
        result = self.call("script/support/fresh", "trixie")
        self.assertEqual((result.returncode, result.stdout), (0, "second run: 2\n"), result.stderr)
        self.assertIn(f"another run is using {self.clone}/build/fresh", result.stderr)

    def test_both_releases_run_one_after_the_other(self):
        self.add_stand_ins({"unshare": 'echo "$*"'})
        result = self.call("script/support/fresh")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertRegex(result.stdout, "(?s)fresh trixie.*fresh bookworm")


if __name__ == "__main__":
    unittest.main()
