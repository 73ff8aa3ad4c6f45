# SPDX-License-Identifier: GPL-3.0-or-later
# The scene: a frame in, a picture out; standard C++ alone.

raftarium_sources(scene_sources widgets/scene)
raftarium_library(scene PRECOMPILED core_headers SOURCES ${scene_sources} LINKS raftcore raftcore_files)
