# SPDX-License-Identifier: GPL-3.0-or-later
raftarium_test_program(window_tests window_test_headers SHARDS 8
  LINKS tests_support_window)
add_dependencies(window_tests victim)
# Only with a private header can a test unplug a screen. It is skipped where that is missing.
get_target_property(gui_headers Qt6::Gui INTERFACE_INCLUDE_DIRECTORIES)
find_path(RAFTARIUM_QPA_HEADERS qpa/qplatformnativeinterface.h HINTS ${gui_headers} PATH_SUFFIXES ${Qt6_VERSION}/QtGui)
if(RAFTARIUM_QPA_HEADERS)
  target_include_directories(window_tests SYSTEM PRIVATE ${RAFTARIUM_QPA_HEADERS})
endif()

if(NOT QT_FEATURE_accessibility_atspi_bridge)
  raftarium_skipped(reader "this Qt was built without its bridge to screen readers")
  return()
endif()
# A screen reader, in a process of its own, on a session bus and a display that nothing else uses.
raftarium_test(reader quick COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/window/reader/run $<TARGET_FILE:raftarium>
  ${scenarios}/log-replication.raft ${without_leaks})
