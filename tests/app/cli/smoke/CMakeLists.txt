# SPDX-License-Identifier: GPL-3.0-or-later
set(program raftarium)
if(WIN32)
  set(program raftarium_console)
endif()
raftarium_test(smoke quick ${without_leaks} COMMAND ${CMAKE_COMMAND} -Dprogram=$<TARGET_FILE:${program}>
  -Demulator=${CMAKE_CROSSCOMPILING_EMULATOR} -Dhas_pages=${RAFTARIUM_WEB} -P ${CMAKE_CURRENT_SOURCE_DIR}/Smoke.cmake)
