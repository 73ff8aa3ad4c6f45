# SPDX-License-Identifier: GPL-3.0-or-later
# The guide to the paper, the glossary, and the search through all that is shipped.

raftarium_library(raftcore_library PRECOMPILED core_headers LINKS raftcore_files)
