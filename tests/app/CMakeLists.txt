# SPDX-License-Identifier: GPL-3.0-or-later
raftarium_test_program(window_tests window_test_headers SHARDS 8
  LINKS tests_support_window)
add_dependencies(window_tests victim)

if(NOT QT_FEATURE_accessibility_atspi_bridge)
  raftarium_skipped(reader "this Qt was built without its bridge to screen readers")
  return()
endif()
# A screen reader, in a process of its own, on a session bus and a display that nothing else uses.
raftarium_test(reader quick COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/window/reader/run $<TARGET_FILE:raftarium>
  ${scenarios}/log-replication.raft ${without_leaks})
