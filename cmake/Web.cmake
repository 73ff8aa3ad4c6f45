# SPDX-License-Identifier: GPL-3.0-or-later
# The option RAFTARIUM_WEB and the target `web`: the WebAssembly program that exported pages carry.

# raftarium_place_web(FOLDER): makes it appear where the desktop program of this build looks for it.
function(raftarium_place_web place)
  cmake_path(GET place PARENT_PATH parent)
  if(NOT RAFTARIUM_WEB)
    file(REMOVE_RECURSE ${place})
  elseif(WIN32)
    # A link needs a privilege there.
    add_custom_target(placed_web ALL
      COMMAND ${CMAKE_COMMAND} -E copy_directory ${raftarium_web_folder}/scripts ${place}/scripts
      COMMAND ${CMAKE_COMMAND} -E copy ${raftarium_web_folder}/program.wasm.gz ${place} VERBATIM)
    add_dependencies(placed_web web)
  else()
    file(MAKE_DIRECTORY ${raftarium_web_folder} ${parent})
    file(RELATIVE_PATH link ${parent} ${raftarium_web_folder})
    if(APPLE)
      # People move an app.
      set(link ${raftarium_web_folder})
    endif()
    file(CREATE_LINK ${link} ${place} SYMBOLIC)
  endif()
endfunction()

set(RAFTARIUM_WEB_FROM "" CACHE PATH "The folder `web` of another build or of a package, to take in place of building it")
if(RAFTARIUM_WEB_FROM)
  if(EXISTS ${RAFTARIUM_WEB_FROM}/version.txt)
    file(STRINGS ${RAFTARIUM_WEB_FROM}/version.txt web_version)
  endif()
  if(NOT "${web_version}" STREQUAL PROJECT_VERSION OR NOT EXISTS ${RAFTARIUM_WEB_FROM}/program.wasm.gz
      OR NOT EXISTS ${RAFTARIUM_WEB_FROM}/scripts)
    message(FATAL_ERROR "RAFTARIUM_WEB_FROM: ${RAFTARIUM_WEB_FROM} is not the browser's program of version ${PROJECT_VERSION}; "
      "allowed: a folder such as build/web, with program.wasm.gz, scripts and version.txt")
  endif()
  set(RAFTARIUM_WEB ON)
  set(raftarium_web_folder ${RAFTARIUM_WEB_FROM})
  file(REMOVE ${PROJECT_BINARY_DIR}/BuildWeb.cmake)
  add_custom_target(web)
  return()
endif()

include(${CMAKE_CURRENT_LIST_DIR}/WebCompiler.cmake)
find_program(RAFTARIUM_ESBUILD esbuild NO_CACHE)
set(has_web_tools OFF)
if(web_flags AND RAFTARIUM_ESBUILD)
  set(has_web_tools ON)
endif()

set(RAFTARIUM_WEB AUTO CACHE STRING "Build the browser's program, which pages need: ON, OFF, or AUTO for where its tools are found")
if(RAFTARIUM_WEB STREQUAL AUTO)
  set(RAFTARIUM_WEB ${has_web_tools})
  if(NOT has_web_tools)
    # script/support/common.sh looks for these words.
    message(STATUS "The tools for pages are missing:\n${web_errors}esbuild: ${RAFTARIUM_ESBUILD}")
  endif()
endif()
set(RAFTARIUM_WEB_BUILD ${PROJECT_BINARY_DIR}/web CACHE PATH "Where the browser's program is built; builds can share it")
set(raftarium_web_folder ${RAFTARIUM_WEB_BUILD})

if(NOT RAFTARIUM_WEB)
  message(STATUS "RAFTARIUM_WEB is off: this build cannot export pages")
  file(REMOVE ${PROJECT_BINARY_DIR}/BuildWeb.cmake)
  add_custom_target(web)
  return()
elseif(NOT has_web_tools)
  message(FATAL_ERROR "RAFTARIUM_WEB needs Clang 22, LLD, esbuild and the libraries for WebAssembly that docs/installing.md lists.\n${web_errors}")
endif()

find_path(RAFTARIUM_JSON_HEADERS nlohmann/json.hpp REQUIRED)
# A script, so that script/run can start it in the background and leave this build folder free.
configure_file(${CMAKE_CURRENT_LIST_DIR}/BuildWeb.cmake.in BuildWeb.cmake @ONLY)
add_custom_target(web ALL COMMAND ${CMAKE_COMMAND} -P ${PROJECT_BINARY_DIR}/BuildWeb.cmake
  COMMENT "Building the browser's program" VERBATIM)
