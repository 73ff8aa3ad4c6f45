# SPDX-License-Identifier: GPL-3.0-or-later
# The browser's program, program.wasm.gz. Only the build for WebAssembly reads this file.

set(CMAKE_CXX_FLAGS_RELEASE -Oz)
set(CMAKE_EXECUTABLE_SUFFIX .wasm)
add_compile_options(-fno-rtti -fvisibility=hidden)
add_compile_definitions(JSON_HAS_FILESYSTEM=0 JSON_HAS_EXPERIMENTAL_FILESYSTEM=0)
# With a level of optimisation, Clang would also run Binaryen where it finds it: pages would differ between machines.
add_link_options(-O0 LINKER:--gc-sections,--strip-all,--compress-relocations,-z,stack-size=1048576)

# The system's include folder also has the C library of this machine, so only these libraries are taken from it.
file(COPY ${RAFTARIUM_WEB_HEADERS} DESTINATION ${PROJECT_BINARY_DIR}/include)
include_directories(SYSTEM ${PROJECT_BINARY_DIR}/include)

raftarium_sources(core raftcore raftcore/explore/ raftcore/files/ raftcore/live/)
raftarium_sources(files raftcore/files raftcore/files/FolderHold raftcore/files/OpenFile raftcore/files/RunText
  raftcore/files/Saving raftcore/files/Unpacking raftcore/files/LogFiles raftcore/files/logs/TextPattern
  raftcore/files/SystemLimits raftcore/files/live/)
raftarium_sources(explore raftcore/explore raftcore/explore/Disasters raftcore/explore/Hint raftcore/explore/Targets
  raftcore/explore/Walk)
raftarium_sources(scene widgets/scene)
raftarium_sources(page widgets/page)

raftarium_precompiled(web_headers Core.h)
add_executable(program)
foreach(part core files explore scene page)
  add_library(${part} OBJECT ${${part}})
  raftarium_use_precompiled(${part} web_headers)
  target_link_libraries(program PRIVATE ${part})
endforeach()
target_link_options(program PRIVATE -mexec-model=reactor)

set(packed ${PROJECT_BINARY_DIR}/program.wasm.gz)
add_custom_command(OUTPUT ${packed} DEPENDS program
  COMMAND gzip -9nkf $<TARGET_FILE:program>
  COMMAND ${CMAKE_COMMAND} -E rename $<TARGET_FILE:program>.gz ${packed} VERBATIM)
add_custom_target(packed ALL DEPENDS ${packed})

# For the test that a run has the same hashes here as in every other build.
add_executable(golden EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/tests/web/Determinism.cpp)
raftarium_use_precompiled(golden web_headers)
target_link_libraries(golden PRIVATE core)
