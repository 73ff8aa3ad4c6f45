# SPDX-License-Identifier: GPL-3.0-or-later
# Exercises from a seed, their proofs, worksheets and practice.

raftarium_library(raftcore_exercises PRECOMPILED core_headers LINKS raftcore_explore)
