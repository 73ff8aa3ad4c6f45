# SPDX-License-Identifier: GPL-3.0-or-later
# The options and libraries of the build for WebAssembly, which cmake/Web.cmake starts.

set(RAFTARIUM_GUI OFF)
set(CMAKE_CXX_FLAGS_RELEASE -Oz)
set(CMAKE_EXECUTABLE_SUFFIX .wasm)
add_compile_options(-fno-rtti -fvisibility=hidden)
add_compile_definitions(JSON_HAS_FILESYSTEM=0 JSON_HAS_EXPERIMENTAL_FILESYSTEM=0)
# With a level of optimisation, Clang would also run Binaryen where it finds it: pages would differ between machines.
add_link_options(-O0 LINKER:--gc-sections,--strip-all,--compress-relocations,-z,stack-size=1048576)
# The linker gets all objects from raftarium_library, so it needs no archives. Without llvm-ar they have no index.
string(REPLACE "<LINK_LIBRARIES>" "" CMAKE_CXX_LINK_EXECUTABLE "${CMAKE_CXX_LINK_EXECUTABLE}")

# The system's include folder also has the C library of this machine, so only this library is taken from it.
file(COPY ${RAFTARIUM_JSON_HEADERS}/nlohmann DESTINATION ${PROJECT_BINARY_DIR}/include)
include_directories(SYSTEM ${PROJECT_BINARY_DIR}/include)
add_library(nlohmann_json::nlohmann_json INTERFACE IMPORTED)
