# SPDX-License-Identifier: GPL-3.0-or-later
# Containers, hashes, texts and errors.

raftarium_library(raftcore_values PRECOMPILED core_headers)
