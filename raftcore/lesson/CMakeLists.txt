# SPDX-License-Identifier: GPL-3.0-or-later
# Lessons, whose answers come from a run, and lectures with their screens.

raftarium_library(raftcore_lesson PRECOMPILED core_headers LINKS raftcore_explain raftcore_story)
