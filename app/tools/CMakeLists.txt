# SPDX-License-Identifier: GPL-3.0-or-later
# Programs that only the build and the scripts run.

add_executable(draw_icons EXCLUDE_FROM_ALL DrawIcons.cpp)
target_link_libraries(draw_icons PRIVATE raftarium_flags Qt6::Svg)

# script/translate asks it for the texts of scenarios and lessons.
add_executable(shipped_texts EXCLUDE_FROM_ALL ShippedTexts.cpp)
target_link_libraries(shipped_texts PRIVATE raftcore_library raftcore_system)
raftarium_use_precompiled(shipped_texts plain_headers)
