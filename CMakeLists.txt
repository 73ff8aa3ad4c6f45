# SPDX-License-Identifier: GPL-3.0-or-later
# Raftarium: the five layers of docs/architecture.md from the bottom up, then the tests.
cmake_minimum_required(VERSION 3.25)
project(Raftarium VERSION 0.1.0 LANGUAGES CXX
  DESCRIPTION "Watch, steer and rewind a whole Raft cluster")

option(RAFTARIUM_GUI "Build the window (needs Qt 6.4); without it only raftcore and the scene" ON)
option(RAFTARIUM_TESTS "Build the tests (needs GoogleTest and RapidCheck)" OFF)
option(RAFTARIUM_FUZZ "Build the fuzzers with the tests (needs Clang)" OFF)
option(RAFTARIUM_BENCH "Build the benchmarks (needs Google Benchmark)" OFF)
option(RAFTARIUM_COVERAGE "Count which lines run" OFF)
set(RAFTARIUM_SANITIZE "" CACHE STRING "Sanitizers, as for -fsanitize=, for example address,undefined")

include(cmake/Compiling.cmake)
# The browser's program is a build of its own, which cmake/Web.cmake starts.
if(CMAKE_SYSTEM_PROCESSOR STREQUAL wasm32)
  add_subdirectory(widgets/page/web)
  return()
endif()

include(GNUInstallDirs)
include(cmake/Libraries.cmake)

add_subdirectory(raftcore)
add_subdirectory(widgets/scene)
add_subdirectory(widgets/page)
if(RAFTARIUM_GUI)
  include(cmake/Web.cmake)
  add_subdirectory(widgets)
  add_subdirectory(app)
endif()
if(RAFTARIUM_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
if(RAFTARIUM_BENCH)
  add_subdirectory(tests/bench)
endif()
