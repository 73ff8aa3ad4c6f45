#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs script/run with the real cmake/Web.cmake and a tiny project, while the tools for pages are missing or fail."""
import shutil
import unittest

import made_up

PROJECT = """cmake_minimum_required(VERSION 4.4)
project(Tiny NONE)
if(CMAKE_SYSTEM_PROCESSOR STREQUAL wasm32)
  add_custom_target(program ALL COMMAND compile-web ${CMAKE_CXX_FLAGS})
else()
  set(CMAKE_FIND_USE_CMAKE_SYSTEM_PATH OFF)
  set(RAFTARIUM_JSON_HEADERS .)
  set(RAFTARIUM_WEB_CLANG $ENV{HOME}/bin/clang++)
  include(cmake/Web.cmake)
  file(COPY $ENV{HOME}/bin/raftarium DESTINATION bin)
  add_custom_target(raftarium COMMAND compile-desktop)
endif()
"""
WORKING = {"raftarium": "echo window", "clang++": "", "esbuild": "", "compile-desktop": "",
           "compile-web": 'echo "$*" >program.wasm.gz'}


class ScriptRun(made_up.System):
    def setUp(self):
        super().setUp()
        self.add_real("cmake find flock nice ninja setsid tail true")
        self.add_stand_ins(WORKING)
        self.write("clone/CMakeLists.txt", PROJECT)
        shutil.copytree(made_up.ROOT / "cmake", self.clone / "cmake")
        shutil.copy(made_up.ROOT / "CMakePresets.json", self.clone)
        self.program = self.clone / "build/web/program.wasm.gz"

    def start(self):
        """What it says before the window opens. Waits for the build in the background."""
        result = self.call("script/run")
        self.assertEqual(result.stdout, "window\n", result.stderr)
        if self.program.parent.exists():
            self.call("flock", "build/web", "true")
        return result.stderr

    def test_the_window_opens_without_a_tool_and_pages_come_with_it(self):
        for tool in "esbuild", "clang++":
            shutil.rmtree(self.clone / "build", ignore_errors=True)
            (self.bin / tool).unlink()
            self.assertIn("cannot export pages", self.start())
            self.add_stand_ins(WORKING)
            self.assertNotIn("cannot export pages", self.start())
            self.assertTrue(self.program.exists())

    def test_either_name_of_the_target_will_do(self):
        for target in "wasm32-wasi", "wasm32-wasip1":
            self.add_stand_ins({"clang++": f'[ "$1" = --target={target} ]'})
            shutil.rmtree(self.clone / "build/release", ignore_errors=True)
            self.start()
            self.assertIn(f"--target={target} ", self.program.read_text())

    def test_a_failed_build_is_told_at_each_start_until_one_succeeds(self):
        self.start()
        self.add_stand_ins({"compile-web": "echo 'a.cpp:1: error: no viable overload' >&2; exit 1"})
        self.assertNotIn("failed", self.start())
        self.assertFalse(self.program.exists())
        self.assertRegex(self.start(), r"failed last time.*build/web/failure.log:\na.cpp:1: error: no viable overload")
        self.add_stand_ins(WORKING)
        self.start()
        self.assertNotIn("failed", self.start())

    def test_a_developers_build_repeats_a_warning_and_keeps_other_objects(self):
        self.add_real("awk env sort xargs")
        warns = r"printf '[1/9] Building CXX object a.o\na.cpp:1: warning: x [-Wx]\n'"
        self.add_stand_ins({"compile-desktop": f"[ -f a.o ] || {warns}; touch a.o"})
        other = self.write("clone/build/release/b.o")
        self.assertIn("warning: x", self.start())
        result = self.call("env", "warnings_are_errors=yes", "script/build")
        self.assertIn("the warnings above are errors", result.stderr)
        self.assertTrue(other.exists())

    def test_precompiled_headers_are_made_again_after_an_upgrade(self):
        stale = "[ ! -f a.pch ] || { echo 'stddef.h has been modified since the precompiled header'; exit 1; }; touch program.wasm.gz"
        self.add_stand_ins({"compile-desktop": stale, "compile-web": stale})
        self.write("clone/build/release/a.pch")
        self.write("clone/build/web/a.pch")
        self.assertIn("compiled again", self.start())
        self.start()
        self.assertTrue(self.program.exists())


if __name__ == "__main__":
    unittest.main()
