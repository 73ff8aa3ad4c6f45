# SPDX-License-Identifier: GPL-3.0-or-later
raftarium_library(raftcore_files PRECOMPILED core_headers
  LINKS raftcore_explain raftcore_story raftcore_lesson nlohmann_json::nlohmann_json)
