# SPDX-License-Identifier: GPL-3.0-or-later
raftarium_test_program(cli_tests window_test_headers SHARDS 12
  LINKS app_cli GTest::gtest_main)
add_dependencies(cli_tests raftarium)
# One shard begins early and fills Go's cache, so that the others do not all compile Go's library at once.
set_tests_properties(cli_tests.0 PROPERTIES COST 2000)

# The manual's servers in other languages.
raftarium_test(examples ci COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/examples_test.py $<TARGET_FILE:raftarium>
  ${PROJECT_SOURCE_DIR}/docs/live ${without_leaks})
set_tests_properties(examples PROPERTIES COST 1000)

raftarium_test(office full COMMAND xvfb-run -a -s "-screen 0 960x540x24" ${CMAKE_CURRENT_SOURCE_DIR}/office_test.py
  $<TARGET_FILE:raftarium> ${PROJECT_SOURCE_DIR}/docs/exports.md)
