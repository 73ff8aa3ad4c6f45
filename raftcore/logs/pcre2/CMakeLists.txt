# SPDX-License-Identifier: GPL-3.0-or-later
# Regular expressions outside the browser, which brings its own.

target_sources(raftcore_logs PRIVATE TextPattern.cpp)
target_include_directories(raftcore_logs SYSTEM PRIVATE ${RAFTARIUM_PCRE2_HEADERS})
target_link_libraries(raftcore_logs PUBLIC ${RAFTARIUM_PCRE2})
if(WIN32 AND NOT RAFTARIUM_PCRE2 MATCHES "dll(\\.a)?$")
  target_compile_definitions(raftcore_logs PRIVATE PCRE2_STATIC)
endif()
