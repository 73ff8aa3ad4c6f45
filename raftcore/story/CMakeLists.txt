# SPDX-License-Identifier: GPL-3.0-or-later
# A run in a few plain steps; begin at Narrator.h.
#   folding/  the same steps merged, shortened and titled, for exports

raftarium_library(raftcore_story PRECOMPILED core_headers LINKS raftcore_explain raftcore_trace)
