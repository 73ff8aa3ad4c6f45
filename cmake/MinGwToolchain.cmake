# SPDX-License-Identifier: GPL-3.0-or-later
# Builds for Windows with Debian's MinGW-w64, and runs the result under Wine. script/support/windows makes the libraries.

set(CMAKE_SYSTEM_NAME Windows)
set(CMAKE_SYSTEM_PROCESSOR x86_64)
set(CMAKE_C_COMPILER x86_64-w64-mingw32-gcc-posix)
set(CMAKE_CXX_COMPILER x86_64-w64-mingw32-g++-posix)
set(CMAKE_RC_COMPILER x86_64-w64-mingw32-windres)
set(CMAKE_CROSSCOMPILING_EMULATOR wine)

cmake_path(SET raftarium_mingw NORMALIZE ${CMAKE_CURRENT_LIST_DIR}/../build/mingw)
set(CMAKE_FIND_ROOT_PATH ${raftarium_mingw} /usr/x86_64-w64-mingw32)
foreach(kind LIBRARY INCLUDE PACKAGE)
  set(CMAKE_FIND_ROOT_PATH_MODE_${kind} ONLY)
endforeach()
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
