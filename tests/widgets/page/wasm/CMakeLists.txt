# SPDX-License-Identifier: GPL-3.0-or-later
# The golden run in WebAssembly: it has the same hashes as in every other build.

if(raftarium_in_browser)
  add_executable(golden EXCLUDE_FROM_ALL Determinism.cpp)
  raftarium_use_precompiled(golden core_headers)
  target_link_libraries(golden PRIVATE raftcore_explain)
  return()
endif()

if(RAFTARIUM_WEB_FROM)
  raftarium_skipped(web "the browser's program is that of another build")
  return()
endif()
raftarium_test(web ci NEEDS_WEB COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run ${RAFTARIUM_WEB_BUILD}/bin/golden.wasm)
if(RAFTARIUM_WEB)
  add_custom_target(golden ALL COMMAND ${CMAKE_COMMAND} -Dtarget=golden -P ${PROJECT_BINARY_DIR}/BuildWeb.cmake VERBATIM)
  add_dependencies(golden web)
endif()
