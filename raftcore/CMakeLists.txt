# SPDX-License-Identifier: GPL-3.0-or-later
# The core: standard C++, without Qt.

raftarium_precompiled(core_headers Core.h LINKS tl::expected nlohmann_json::nlohmann_json)

add_subdirectory(values)
add_subdirectory(protocol)
add_subdirectory(simulation)
add_subdirectory(check)
add_subdirectory(history)
add_subdirectory(explain)
add_subdirectory(lesson)
add_subdirectory(trace)
add_subdirectory(files)
add_subdirectory(logs)
add_subdirectory(explore)
add_subdirectory(exercises)
if(NOT raftarium_in_browser)
  add_subdirectory(files/md4c)
  add_subdirectory(logs/pcre2)
  add_subdirectory(system)
  add_subdirectory(loading)
  add_subdirectory(live)
endif()
