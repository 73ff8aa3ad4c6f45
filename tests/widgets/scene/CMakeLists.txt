# SPDX-License-Identifier: GPL-3.0-or-later
raftarium_test_program(scene_tests core_test_headers SHARDS 2
  LINKS tests_support_scene raftcore_loading GTest::gtest_main)
