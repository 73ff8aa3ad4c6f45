# SPDX-License-Identifier: GPL-3.0-or-later
raftarium_library(raftcore_exercises PRECOMPILED core_headers LINKS raftcore_explore)
