# SPDX-License-Identifier: GPL-3.0-or-later
# The toolchain file for the browser's program: Clang, for WebAssembly.

include(${CMAKE_CURRENT_LIST_DIR}/WebCompiler.cmake)
set(CMAKE_SYSTEM_NAME Generic)
set(CMAKE_SYSTEM_PROCESSOR wasm32)
set(CMAKE_CXX_COMPILER ${RAFTARIUM_WEB_CLANG})
list(JOIN raftarium_web_flags " " CMAKE_CXX_FLAGS_INIT)
