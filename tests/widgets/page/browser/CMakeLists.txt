# SPDX-License-Identifier: GPL-3.0-or-later
# Pages in real browsers. They take longest and mostly wait, so they begin first.

foreach(name phone page site practice firefox)
  foreach(label ci full)
    raftarium_test(${name} ${label} NEEDS_WEB
      COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py $<TARGET_FILE:raftarium> ${scenarios} ${without_leaks})
  endforeach()
  set_tests_properties(${name} ${name}.full PROPERTIES COST 1000)
endforeach()
