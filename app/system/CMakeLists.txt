# SPDX-License-Identifier: GPL-3.0-or-later
raftarium_library(app_system MOC PRECOMPILED widget_headers LINKS raftcore_system Qt6::Gui ${raftarium_dbus})
if(APPLE)
  target_link_libraries(app_system PRIVATE objc)
endif()
