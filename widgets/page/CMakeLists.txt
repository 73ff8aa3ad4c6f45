# SPDX-License-Identifier: GPL-3.0-or-later
# What an exported page does, without a browser; with web/, Clang makes it into the program that the page carries.

raftarium_sources(page_sources widgets/page widgets/page/web/)
raftarium_library(page SOURCES ${page_sources} LINKS scene raftcore_files)
raftarium_portable(page)
