# SPDX-License-Identifier: GPL-3.0-or-later
# Finds Clang for WebAssembly, and sets raftarium_web_flags to what it needs.

# Debian's Clang knows where its libraries for WebAssembly are. Arch has them in a folder of their own; Fedora has no
# standard library of C++ among them, but there is one in the WASI SDK, with a Clang that knows it. Apple's Clang has no
# WebAssembly, but Homebrew's has.
find_program(RAFTARIUM_WEB_CLANG clang++ HINTS /opt/wasi-sdk/bin /opt/homebrew/opt/llvm/bin /usr/local/opt/llvm/bin)
set(raftarium_web_flags --target=wasm32-wasi -fno-exceptions)
if(CMAKE_HOST_APPLE)
  # The newer name of the same target.
  list(TRANSFORM raftarium_web_flags REPLACE wasi$ wasip1)
elseif(EXISTS /usr/share/wasi-sysroot/lib/wasm32-wasi/libc++.a)
  list(APPEND raftarium_web_flags --sysroot=/usr/share/wasi-sysroot)
endif()
