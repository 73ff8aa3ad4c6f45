# SPDX-License-Identifier: GPL-3.0-or-later
# What an exported page does, without a browser; with web/, Clang makes it into the program that the page carries.

raftarium_sources(page_sources widgets/page widgets/page/web/ widgets/page/questions/)
raftarium_library(page SOURCES ${page_sources} LINKS scene raftcore_files)
raftarium_portable(page)

# Its questions. The program carries them only as WebAssembly; this library is for the tests.
raftarium_sources(question_sources widgets/page/questions)
raftarium_library(page_questions SOURCES ${question_sources} LINKS page raftcore_explore)
raftarium_portable(page_questions)
