# SPDX-License-Identifier: GPL-3.0-or-later
# The browser's program, program.wasm.gz. Only the build for WebAssembly reads this file.

add_executable(program)
raftarium_add_folder(program)
raftarium_use_precompiled(program core_headers)
target_link_libraries(program PRIVATE widgets_page_questions)
target_link_options(program PRIVATE -mexec-model=reactor)

set(packed ${PROJECT_BINARY_DIR}/program.wasm.gz)
add_custom_command(OUTPUT ${packed} DEPENDS program
  COMMAND gzip -9nkf $<TARGET_FILE:program>
  COMMAND ${CMAKE_COMMAND} -E rename $<TARGET_FILE:program>.gz ${packed} VERBATIM)
add_custom_target(packed ALL DEPENDS ${packed})
# A build that takes this folder ready-made checks it.
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/version.txt CONTENT "${PROJECT_VERSION}\n")
