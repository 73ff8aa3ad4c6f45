# SPDX-License-Identifier: GPL-3.0-or-later
raftarium_test_program(core_tests core_test_headers SHARDS 4 PROPERTIES
  LINKS tests_support_core tests_support_runs GTest::gtest_main)
add_dependencies(core_tests child)
