# SPDX-License-Identifier: GPL-3.0-or-later
# The widgets: painters, views, playback; everything with Qt that is not the program itself.

set(qt Qt6::Widgets Qt6::Charts Qt6::Svg Qt6::DBus)
raftarium_precompiled(painting_headers Painting.h LINKS tl::expected ${qt})
# Dialogs, menus and panels spend their time in Qt and in the core, and compile several times faster without optimisation.
raftarium_precompiled(widget_headers Widgets.h UNOPTIMISED LINKS tl::expected ${qt})

# What runs for each shape or pixel.
raftarium_sources(paint_sources widgets/paint)
raftarium_library(widgets_paint PRECOMPILED painting_headers SOURCES ${paint_sources} export/VideoPlanes.cpp LINKS scene ${qt})

raftarium_sources(widgets_sources widgets widgets/scene/ widgets/page/ widgets/paint/ widgets/export/VideoPlanes
  widgets/explore/ widgets/live/)
raftarium_library(widgets PRECOMPILED widget_headers SOURCES ${widgets_sources} LINKS widgets_paint page raftcore_live)

# The only part that starts other people's programs.
raftarium_sources(live_sources widgets/live)
raftarium_library(widgets_live PRECOMPILED widget_headers SOURCES ${live_sources} LINKS widgets)

# Searches: their threads, and their panels.
raftarium_sources(explore_sources widgets/explore)
raftarium_library(widgets_explore PRECOMPILED widget_headers SOURCES ${explore_sources} LINKS widgets raftcore_explore)

set_target_properties(widgets widgets_explore widgets_live PROPERTIES AUTOMOC ON)

# resources/fonts/Inter-Regular.otf is ":/fonts/Inter-Regular.otf" in the program.
file(GLOB_RECURSE resource_files CONFIGURE_DEPENDS
  ${PROJECT_SOURCE_DIR}/resources/fonts/*.otf ${PROJECT_SOURCE_DIR}/resources/fonts/*.txt
  ${PROJECT_SOURCE_DIR}/resources/icons/*.svg
  ${PROJECT_SOURCE_DIR}/resources/themes/* ${PROJECT_SOURCE_DIR}/resources/scenarios/*.raft
  ${PROJECT_SOURCE_DIR}/resources/lessons/*.md ${PROJECT_SOURCE_DIR}/resources/page/*
  ${PROJECT_SOURCE_DIR}/resources/live/*.go)
qt_add_resources(widgets shipped PREFIX / BASE ${PROJECT_SOURCE_DIR}/resources FILES ${resource_files})
