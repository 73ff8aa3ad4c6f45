# SPDX-License-Identifier: GPL-3.0-or-later
raftarium_library(raftcore_explore PRECOMPILED core_headers LINKS raftcore_story raftcore_lesson)
