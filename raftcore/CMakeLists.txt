# SPDX-License-Identifier: GPL-3.0-or-later
# The core: standard C++ alone, and its files part, which also reads and writes JSON.

raftarium_precompiled(core_headers Core.h LINKS tl::expected nlohmann_json::nlohmann_json)

raftarium_sources(core_sources raftcore raftcore/explore/ raftcore/files/ raftcore/live/)
raftarium_library(raftcore PRECOMPILED core_headers SOURCES ${core_sources} LINKS tl::expected)

raftarium_sources(explore_sources raftcore/explore)
raftarium_library(raftcore_explore PRECOMPILED core_headers SOURCES ${explore_sources} LINKS raftcore)

raftarium_sources(files_sources raftcore/files raftcore/files/live/)
raftarium_library(raftcore_files PRECOMPILED core_headers SOURCES ${files_sources}
  LINKS raftcore nlohmann_json::nlohmann_json ZLIB::ZLIB ${RAFTARIUM_PCRE2})

# Somebody's own servers. Pages only show what was recorded of them, so this is not compiled for the browser.
raftarium_sources(live_sources raftcore/live)
raftarium_sources(lines_sources raftcore/files/live)
raftarium_library(raftcore_live PRECOMPILED core_headers SOURCES ${live_sources} ${lines_sources} LINKS raftcore_files)
