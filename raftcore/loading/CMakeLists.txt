# SPDX-License-Identifier: GPL-3.0-or-later
# Finds out what a file holds, unpacks and decodes it. Not in the browser.

raftarium_library(raftcore_loading PRECOMPILED core_headers LINKS raftcore_logs raftcore_system ZLIB::ZLIB)
