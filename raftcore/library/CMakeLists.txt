# SPDX-License-Identifier: GPL-3.0-or-later
raftarium_library(raftcore_library PRECOMPILED core_headers LINKS raftcore_files)
