# SPDX-License-Identifier: GPL-3.0-or-later
# The program: libraries, which tests can link, and main.

add_subdirectory(system)
add_subdirectory(theme)
add_subdirectory(presenting)
add_subdirectory(panels)
add_subdirectory(storage)
add_subdirectory(lecture)
add_subdirectory(commands)
add_subdirectory(window)
add_subdirectory(cli)
add_subdirectory(tools)

add_executable(raftarium main.cpp)
target_link_libraries(raftarium PRIVATE app_cli)
raftarium_use_precompiled(raftarium widget_headers)

include(${PROJECT_SOURCE_DIR}/cmake/Packaging.cmake)
