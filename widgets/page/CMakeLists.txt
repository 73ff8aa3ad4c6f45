# SPDX-License-Identifier: GPL-3.0-or-later
# What an exported page does, without a browser; with web/, Clang makes it into the program that the page carries.

# Only the browser's build of this has to be fast.
raftarium_precompiled(page_headers Core.h UNOPTIMISED LINKS tl::expected nlohmann_json::nlohmann_json)

raftarium_sources(page_sources widgets/page widgets/page/web/ widgets/page/questions/)
raftarium_library(page PRECOMPILED page_headers SOURCES ${page_sources} LINKS scene raftcore_files)

# Its questions. The program carries them only as WebAssembly; this library is for the tests.
raftarium_sources(question_sources widgets/page/questions)
raftarium_library(page_questions PRECOMPILED page_headers SOURCES ${question_sources} LINKS page raftcore_explore)
set_target_properties(page_questions PROPERTIES EXCLUDE_FROM_ALL ON)
