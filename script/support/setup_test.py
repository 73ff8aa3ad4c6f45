#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs script/setup with stand-ins for apt, dnf and pacman."""
import unittest

import made_up

# Like the real one, this `apt-cache show` also knows names that cannot be installed.
APT = {
    "id": "echo 0",
    "dpkg-query": """if [ "$1" = -L ]; then cat ~/svg-files; else sed 's/^/installed /' ~/installed; fi""",
    "apt-cache": r"""[ "$1" = show ] || for name; do grep -qxFe "$name" ~/absent || printf '%s:\n  Candidate: 1\n' "$name"; done""",
    "apt-get": r"""for name; do ! grep -qxFe "$name" ~/absent || exit 100; done
                   [ "$1" != install ] || printf '%s\n' "$@" >>~/installed
                   [ "$1" != indextargets ] || echo Packages""",
}


class Apt(made_up.System):
    def setUp(self):
        super().setUp()
        self.add_real("awk env sed tr")
        self.add_stand_ins(APT)
        self.installed = self.write("installed")
        self.write("absent")

    def install(self, *options):
        result = self.call("script/setup", *options)
        self.assertEqual(result.returncode, 0, result.stderr)
        return self.installed.read_text().split()

    def test_debian_13_gets_the_plugins_for_svg(self):
        self.assertIn("qt6-svg-plugins", self.install())

    def test_debian_12_does_not_look_for_them_at_every_start(self):
        self.write("absent", "qt6-svg-plugins\n")
        self.install()
        self.write("svg-files", "plugins/iconengines/libqsvgicon.so\n")
        self.add_stand_ins({"apt-get": "echo asked >&2", "apt-cache": "echo asked >&2"})
        self.assertEqual(self.call("script/setup").stderr, "")

    def test_ubuntu_does_without_the_browsers(self):
        self.write("absent", "firefox-esr\nchromium\nchromium-driver\n")
        self.assertIn("golang-go", self.install("--ci"))

    def test_an_old_name_that_is_only_mentioned_gives_way_to_the_new_one(self):
        self.write("absent", "libqt6charts6-dev\n")
        self.assertIn("qt6-charts-dev", self.install())

    def test_a_system_without_clang_22_does_without_pages(self):
        self.write("absent", "clang-22\nlld-22\nlibc++-22-dev-wasm32\nlibclang-rt-22-dev-wasm32\n")
        self.assertIn("qt6-base-dev", self.install())

    def test_without_root_only_needed_packages_stop_it(self):
        names = set(self.install())
        self.add_stand_ins({"id": "echo 1000"})
        for missing, status in ("esbuild", 0), ("ninja-build", 2):
            self.write("installed", "\n".join(names - {missing}) + "\n")
            result = self.call("script/setup")
            self.assertEqual(result.returncode, status, result.stderr)
            self.assertIn(f"install {missing}", result.stderr)


class Elsewhere(made_up.System):
    def expect(self, status, words, *options):
        result = self.call("script/setup", *options)
        self.assertEqual(result.returncode, status, result.stderr)
        self.assertIn(words, result.stderr)

    def test_on_fedora_pages_are_optional_and_tests_need_googletest(self):
        self.add_stand_ins({"dnf": "", "rpm": 'case $3 in *esbuild | gtest-devel) exit 1; esac'})
        self.expect(0, "to export pages: sudo dnf install golang-github-evanw-esbuild")
        self.expect(2, "sudo dnf install gtest-devel", "--tests")

    def test_on_arch_pages_are_optional_and_tests_need_googletest(self):
        self.add_stand_ins({"pacman": 'case $2 in wasi-libc | gtest) exit 127; esac'})
        self.expect(0, "to export pages: sudo pacman -S --needed wasi-libc")
        self.expect(2, "sudo pacman -S --needed gtest", "--ci")


if __name__ == "__main__":
    unittest.main()
