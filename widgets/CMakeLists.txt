# SPDX-License-Identifier: GPL-3.0-or-later
# Pictures and pages without Qt, and then everything with Qt that is not the program itself.

add_subdirectory(scene)
add_subdirectory(page)
if(NOT RAFTARIUM_GUI)
  return()
endif()

# Dialogs, menus and panels spend their time in Qt and in the core, and compile several times faster without optimisation.
raftarium_precompiled(widget_headers Widgets.h UNOPTIMISED
  LINKS Qt6::Widgets Qt6::Charts Qt6::Svg ${raftarium_dbus} Qt6::Concurrent)

add_subdirectory(text)
add_subdirectory(shipped)
add_subdirectory(controls)
add_subdirectory(documents)
add_subdirectory(paint)
add_subdirectory(playback)
add_subdirectory(jobs)
add_subdirectory(settings)
add_subdirectory(actions)
add_subdirectory(views)
add_subdirectory(inspector)
add_subdirectory(charts)
add_subdirectory(lessons)
add_subdirectory(mapping)
add_subdirectory(export)
add_subdirectory(explore)
add_subdirectory(exercises)
add_subdirectory(live)
