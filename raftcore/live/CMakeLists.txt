# SPDX-License-Identifier: GPL-3.0-or-later
# Runs of other people's servers. Not in the browser.
#   wire/    the JSON lines that such a server reads and writes
#   trials/  the situations of “Test it”

raftarium_library(raftcore_live PRECOMPILED core_headers LINKS raftcore_files)
