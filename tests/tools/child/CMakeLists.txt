# SPDX-License-Identifier: GPL-3.0-or-later
# The other process in the tests of raftcore/system.

raftarium_test_tool(child core_test_headers raftcore_system)
