# SPDX-License-Identifier: GPL-3.0-or-later
# The functions that the manual has for people who write a Raft.

raftarium_test(printing ci COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/printing_test.py $<TARGET_FILE:raftarium>
  ${PROJECT_SOURCE_DIR}/docs/your-log.md ${without_leaks})
