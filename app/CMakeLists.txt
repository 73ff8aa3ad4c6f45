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

function(raftarium_program name)
  add_executable(${name} ${ARGN} main.cpp)
  target_link_libraries(${name} PRIVATE app_cli)
  raftarium_use_precompiled(${name} widget_headers)
  set_target_properties(${name} PROPERTIES qt_no_entrypoint ON)
  # Who gets a package or the archive may have only the older C++ library of their system. Qt keeps using that one.
  if(LINUX AND NOT RAFTARIUM_SANITIZE)
    target_link_options(${name} PRIVATE -static-libstdc++ LINKER:--exclude-libs,libstdc++.a)
  endif()
endfunction()

raftarium_program(raftarium WIN32 MACOSX_BUNDLE)
if(WIN32)
  # A program either always has a console, or no shell waits for it. So there are two, and shells prefer the .com.
  raftarium_program(raftarium_console)
  set_target_properties(raftarium_console PROPERTIES OUTPUT_NAME raftarium SUFFIX .com ARCHIVE_OUTPUT_NAME raftarium_console)
  add_dependencies(raftarium raftarium_console)
endif()

include(${PROJECT_SOURCE_DIR}/cmake/Packaging.cmake)
