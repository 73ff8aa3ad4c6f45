# SPDX-License-Identifier: GPL-3.0-or-later
# An event in words, and what people ask about the moment.

raftarium_library(raftcore_explain PRECOMPILED core_headers LINKS raftcore_history)
