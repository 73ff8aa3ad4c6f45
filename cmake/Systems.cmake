# SPDX-License-Identifier: GPL-3.0-or-later
# What differs between Linux, macOS and Windows when compiling. Sources in a folder with one of these names are compiled only
# for that system; posix is for Linux and macOS.

if(WIN32)
  set(raftarium_system Windows)
  set(raftarium_other_systems "linux|macos|posix")
elseif(APPLE)
  set(raftarium_system MacOS)
  set(raftarium_other_systems "linux|windows")
else()
  set(raftarium_system Linux)
  set(raftarium_other_systems "macos|windows")
endif()

if(WIN32)
  if(NOT MINGW)
    message(FATAL_ERROR "On Windows, Raftarium is built with MinGW-w64; docs/installing.md says how to get it from MSYS2")
  endif()
  enable_language(RC)
  # A batch has more sections than an ordinary object file can hold.
  add_compile_options($<$<COMPILE_LANGUAGE:CXX>:-Wa,-mbig-obj>)
  # As much stack as on Linux.
  add_link_options(LINKER:--stack,8388608)

  # Every program gets the icon, the version and the manifest, which makes arguments and names of files UTF-8.
  set(desktop ${PROJECT_SOURCE_DIR}/resources/desktop)
  configure_file(${desktop}/raftarium.rc.in raftarium.rc @ONLY)
  # windres cannot read every name of a folder, so it finds these where it runs.
  configure_file(${desktop}/raftarium.manifest raftarium.manifest COPYONLY)
  configure_file(${PROJECT_SOURCE_DIR}/resources/icons/raftarium.ico raftarium.ico COPYONLY)
  set(resources ${PROJECT_BINARY_DIR}/raftarium.rc.obj)
  add_custom_command(OUTPUT ${resources} COMMAND ${CMAKE_RC_COMPILER} -O coff raftarium.rc raftarium.rc.obj
    DEPENDS ${PROJECT_BINARY_DIR}/raftarium.rc ${PROJECT_BINARY_DIR}/raftarium.manifest ${PROJECT_BINARY_DIR}/raftarium.ico VERBATIM)
  add_custom_target(windows_resources DEPENDS ${resources})
  add_dependencies(raftarium_flags windows_resources)
  target_link_options(raftarium_flags INTERFACE ${resources})
  set_target_properties(raftarium_flags PROPERTIES INTERFACE_LINK_DEPENDS ${resources})
endif()
