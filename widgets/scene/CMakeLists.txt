# SPDX-License-Identifier: GPL-3.0-or-later
raftarium_library(widgets_scene PRECOMPILED core_headers LINKS raftcore_exercises raftcore_library raftcore_story)
