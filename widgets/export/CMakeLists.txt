# SPDX-License-Identifier: GPL-3.0-or-later
raftarium_library(widgets_export MOC PRECOMPILED widget_headers LINKS widgets_charts widgets_jobs widgets_page)
target_link_libraries(widgets_export PRIVATE ${RAFTARIUM_MINIZIP} ZLIB::ZLIB)
target_include_directories(widgets_export SYSTEM PRIVATE ${RAFTARIUM_MINIZIP_HEADERS})
