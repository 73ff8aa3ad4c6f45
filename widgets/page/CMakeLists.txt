# SPDX-License-Identifier: GPL-3.0-or-later
# What an exported page does, without a browser.

set(page_headers core_headers)
if(NOT raftarium_in_browser)
  # Only the browser's build of this has to be fast.
  set(page_headers plain_headers)
  raftarium_precompiled(plain_headers Core.h UNOPTIMISED LINKS nlohmann_json::nlohmann_json)
endif()
raftarium_library(widgets_page PRECOMPILED ${page_headers} LINKS raftcore_logs widgets_scene)

# The desktop program carries the questions only as WebAssembly; tests link them.
add_subdirectory(questions EXCLUDE_FROM_ALL)
if(raftarium_in_browser)
  add_subdirectory(js)
  add_subdirectory(wasm)
endif()
