# SPDX-License-Identifier: GPL-3.0-or-later
# CommonMark outside the browser.

target_sources(raftcore_files PRIVATE CommonMark.cpp InlineText.cpp)
target_include_directories(raftcore_files SYSTEM PRIVATE ${RAFTARIUM_MD4C_HEADERS})
target_link_libraries(raftcore_files PUBLIC ${RAFTARIUM_MD4C_HTML} ${RAFTARIUM_MD4C})
