#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the last step of the disk image on a made-up bundle, whose binaries are the text that `otool -l` would print."""
import unittest

import made_up

CONTENTS = "image/Raftarium.app/Contents/"
QT_SVG = "QtSvg.framework/Versions/A/QtSvg"


class Bundle(made_up.System):
    def setUp(self):
        super().setUp()
        self.add_real("cmake")
        self.add_stand_ins({"macdeployqt": "", "codesign": "", "brew": 'echo "$HOME"', "otool": 'cat "$2"'})
        for name in "platforms/libqoffscreen.dylib", f"opt/qtsvg/lib/{QT_SVG}", "opt/pcre2/lib/libpcre2.dylib", "opt/pcre2/LICENCE.md":
            self.write(name)
        self.write(CONTENTS + "Resources/doc/LICENSE")
        self.link("MacOS/Raftarium", "/usr/lib/libc++.1.dylib", "@executable_path/../Frameworks/libpcre2.dylib")
        self.link("Frameworks/libpcre2.dylib")
        self.link(f"Frameworks/{QT_SVG}", "@loader_path/../../../libpcre2.dylib")
        self.link("PlugIns/imageformats/libqsvg.dylib", f"@rpath/{QT_SVG}")

    def link(self, binary, *libraries):
        commands = [("ID", "/opt/its/own/name"), *(("LOAD", name) for name in libraries)]
        self.write(CONTENTS + binary, "".join(f" cmd LC_{kind}_DYLIB\n cmdsize 56\n name {name} (offset 24)\n" for kind, name in commands))

    def errors(self):
        result = self.call("cmake", f"-DCPACK_TEMPORARY_DIRECTORY={self.home}/image", f"-DCPACK_RAFTARIUM_QT_PLUGINS={self.home}",
                           "-DCPACK_RAFTARIUM_DEPLOY=macdeployqt", "-P", made_up.ROOT / "cmake/packaging/MacOSLibraries.cmake")
        self.assertEqual(bool(result.returncode), bool(result.stderr), result.stderr)
        return " ".join(result.stderr.split())

    def test_a_complete_one_gets_the_licences(self):
        self.assertEqual(self.errors(), "")
        for name in "pcre2/LICENCE.md", "qt/LICENSE":
            self.assertTrue((self.home / "image/Licences" / name).exists(), name)

    def test_a_library_that_is_missing_is_an_error(self):
        (self.home / CONTENTS / "Frameworks" / QT_SVG).unlink()
        self.assertIn(f"libqsvg.dylib needs @rpath/{QT_SVG}", self.errors())

    def test_a_library_of_homebrew_is_an_error(self):
        self.link(f"Frameworks/{QT_SVG}", self.home / "opt/pcre2/lib/libpcre2.dylib")
        self.assertIn("libpcre2.dylib, which is not in the bundle", self.errors())

    def test_a_library_without_its_licence_is_an_error(self):
        (self.home / "opt/pcre2/LICENCE.md").unlink()
        self.assertIn("No licence was found for libpcre2.dylib", self.errors())


if __name__ == "__main__":
    unittest.main()
