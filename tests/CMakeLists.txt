# SPDX-License-Identifier: GPL-3.0-or-later
# One test program per layer, run in shards: one process per shard instead of one per case, since starting a Qt program takes
# longer than most cases. Each shard writes what it ran to test-results/, which script/test counts.
#
# Each test has one label:
#   quick  every behaviour of the core, the window and the command line, at a small size (Sizes.h)
#   ci     the page in browsers and the examples in other languages; skipped where those are not installed
#   full   both again at full size, the deep searches, and the fuzzers

# Freed memory is kept for a while, to notice who still uses it. More of it than this, and longer traces, would take a sixth
# more time.
set(asan_options detect_stack_use_after_return=1:quarantine_size_mb=64:malloc_context_size=12)
set(here ${CMAKE_CURRENT_SOURCE_DIR})

# raftarium_test(NAME LABEL COMMAND ... [ENVIRONMENT ...] [NEEDS_WEB]). Status 77 means skipped, and a line that begins with
# "skipped: " says why.
function(raftarium_test name label)
  cmake_parse_arguments(PARSE_ARGV 2 arg "NEEDS_WEB" "" "COMMAND;ENVIRONMENT")
  if(arg_NEEDS_WEB AND NOT RAFTARIUM_WEB)
    set(arg_COMMAND sh -c "echo skipped: it needs a build with RAFTARIUM_WEB && exit 77")
  endif()
  if(label STREQUAL full)
    string(APPEND name .full)
    list(APPEND arg_ENVIRONMENT RAFTARIUM_FULL=1)
  endif()
  # Nothing of the person who runs the tests is read or touched.
  set(home ${PROJECT_BINARY_DIR}/test-homes/${name})
  file(MAKE_DIRECTORY ${home})
  file(CHMOD ${home} PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE) # as Qt demands of a runtime folder
  list(APPEND arg_ENVIRONMENT HOME=${home} XDG_CONFIG_HOME=${home}/config XDG_CACHE_HOME=${home}/cache XDG_DATA_HOME=${home}/data
    XDG_STATE_HOME=${home}/state XDG_RUNTIME_DIR=${home} GOCACHE=${PROJECT_BINARY_DIR}/test-homes/go LC_ALL=C.UTF-8 TZ=UTC
    PYTHONDONTWRITEBYTECODE=1 GTEST_OUTPUT=xml:${PROJECT_BINARY_DIR}/test-results/${name}.xml)
  add_test(NAME ${name} COMMAND ${arg_COMMAND})
  # The limit catches a hang, not a slow machine.
  set_tests_properties(${name} PROPERTIES LABELS ${label} TIMEOUT 3600 SKIP_RETURN_CODE 77 ENVIRONMENT "${arg_ENVIRONMENT}")
endfunction()

function(raftarium_test_tool program precompiled)
  cmake_parse_arguments(PARSE_ARGV 2 arg "" "" "SOURCES;LINKS")
  add_executable(${program} ${arg_SOURCES})
  target_link_libraries(${program} PRIVATE test_places ${arg_LINKS})
  raftarium_use_precompiled(${program} ${precompiled})
endfunction()

# raftarium_test_program(PROGRAM FOLDER PRECOMPILED SHARDS n [SOURCES ...] LINKS ...) makes PROGRAM from the sources in
# tests/FOLDER/, and those that are named.
function(raftarium_test_program program folder precompiled)
  cmake_parse_arguments(PARSE_ARGV 3 arg "" "SHARDS" "SOURCES;LINKS")
  raftarium_sources(sources tests/${folder})
  raftarium_test_tool(${program} ${precompiled} SOURCES ${sources} ${arg_SOURCES} LINKS GTest::gtest_main ${arg_LINKS})
  set_target_properties(${program} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 12)
  # GCC takes a fixture for one of a header, since it stands in a file that a batch includes.
  target_compile_options(${program} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  math(EXPR last "${arg_SHARDS} - 1")
  foreach(label quick full)
    foreach(shard RANGE ${last})
      raftarium_test(${program}.${shard} ${label} COMMAND ${program} ENVIRONMENT
        GTEST_TOTAL_SHARDS=${arg_SHARDS} GTEST_SHARD_INDEX=${shard} GTEST_COLOR=no RC_PARAMS=seed=20140619
        QT_QPA_PLATFORM=offscreen:configfile=${here}/data/screen.json QT_SCALE_FACTOR=1 DBUS_SESSION_BUS_ADDRESS=disabled:
        ASAN_OPTIONS=${asan_options} UBSAN_OPTIONS=print_stacktrace=1
        LSAN_OPTIONS=suppressions=${here}/leaks.supp:print_suppressions=0)
    endforeach()
  endforeach()
endfunction()

configure_file(Places.cpp.in Places.cpp @ONLY)
add_library(test_places STATIC ${CMAKE_CURRENT_BINARY_DIR}/Places.cpp)
target_link_libraries(test_places PUBLIC raftarium_flags)

# A test's own lines run few times: optimising them takes longer than it saves.
raftarium_precompiled(core_test_headers CoreTests.h UNOPTIMISED LINKS tl::expected nlohmann_json::nlohmann_json GTest::gtest)

# Random runs, for the tests and for the program that goes on with them until it is stopped.
raftarium_sources(random_run_sources tests/soak tests/soak/main)
raftarium_library(random_runs PRECOMPILED core_headers SOURCES ${random_run_sources} LINKS raftcore_files)
raftarium_test_tool(soak core_test_headers SOURCES soak/main.cpp LINKS random_runs)

raftarium_test_program(core_tests core core_test_headers SHARDS 4 LINKS random_runs rapidcheck)
raftarium_test_program(explore_tests explore core_test_headers SHARDS 2 LINKS random_runs page_questions)
raftarium_test_program(scene_tests scene core_test_headers SHARDS 2 LINKS page rapidcheck)

if(RAFTARIUM_GUI)
  raftarium_precompiled(window_test_headers WindowTests.h UNOPTIMISED LINKS widget_headers_options GTest::gtest Qt6::Test)
  # The made-up stages of the scene's tests are painted too, and pictures in files follow the same rules.
  raftarium_test_program(widget_tests widgets window_test_headers SHARDS 4
    SOURCES scene/StageSamples.cpp scene/PictureChecks.cpp LINKS widgets)
  raftarium_test_program(app_tests app window_test_headers SHARDS 4 LINKS raftarium_app)
  # widgets/main.cpp is one application without a screen, in which a warning fails the test.
  raftarium_test_program(window_tests window window_test_headers SHARDS 8
    SOURCES widgets/main.cpp scene/PictureChecks.cpp LINKS raftarium_app)
  # Somebody's own Raft, from the core to the window.
  raftarium_test_program(live_tests live window_test_headers SHARDS 2 SOURCES widgets/main.cpp LINKS raftarium_app)
  # Searches, in the window and on the command line.
  raftarium_test_program(searching_tests searching window_test_headers SHARDS 2 SOURCES widgets/main.cpp LINKS raftarium_app)
  foreach(program app_tests live_tests searching_tests)
    add_dependencies(${program} raftarium)
  endforeach()
  # A window that a test kills.
  raftarium_test_tool(victim window_test_headers SOURCES victim/main.cpp LINKS raftarium_app)
  add_dependencies(window_tests victim)
  # Takes pictures of the window: script/screenshot.
  raftarium_test_tool(screenshot window_test_headers SOURCES screenshot/main.cpp LINKS raftarium_app)

  # Whatever a person can do, by chance: script/monkey goes on with it for as long as one likes.
  raftarium_sources(monkey_sources tests/monkey)
  raftarium_test_tool(monkey window_test_headers SOURCES ${monkey_sources} LINKS raftarium_app)
  # Names in what it tells of a crash.
  set_target_properties(monkey PROPERTIES ENABLE_EXPORTS ON AUTOMOC ON)
  foreach(shard RANGE 1)
    raftarium_test(monkey.${shard} quick COMMAND monkey --seed ${shard}000 --deeds 300)
    raftarium_test(monkey.${shard} full COMMAND monkey --seed ${shard}000 --deeds 2000)
  endforeach()

  set(program $<TARGET_FILE:raftarium>)
  set(scenarios ${PROJECT_SOURCE_DIR}/resources/scenarios)
  set(without_leaks ENVIRONMENT ASAN_OPTIONS=detect_leaks=0)
  # A screen reader, in a process of its own, on a session bus and a display that nothing else uses.
  raftarium_test(reader quick COMMAND ${here}/reader/run ${program} ${scenarios}/log-replication.raft ${without_leaks})
  # Pages in real browsers. They take longest and mostly wait, so they begin first.
  foreach(name phone page site firefox)
    foreach(label ci full)
      raftarium_test(${name} ${label} NEEDS_WEB COMMAND ${here}/page/${name}_test.py ${program} ${scenarios} ${without_leaks})
    endforeach()
    set_tests_properties(${name} ${name}.full PROPERTIES COST 1000)
  endforeach()
  # The functions that the manual has for people who write a Raft, and its servers in other languages.
  raftarium_test(printing ci COMMAND ${here}/printing/printing_test.py ${program} ${PROJECT_SOURCE_DIR}/docs/your-own-raft.md
    ${without_leaks})
  raftarium_test(examples ci COMMAND ${here}/live/examples_test.py ${program} ${PROJECT_SOURCE_DIR}/docs/live ${without_leaks})
  set_tests_properties(examples PROPERTIES COST 1000)
  # The golden run in WebAssembly: it has the same hashes as in every other build.
  raftarium_test(web ci NEEDS_WEB COMMAND ${here}/web/run ${RAFTARIUM_WEB_BUILD}/bin/golden.wasm)
  if(RAFTARIUM_WEB)
    add_custom_target(golden ALL COMMAND ${CMAKE_COMMAND} -Dtarget=golden -P ${PROJECT_BINARY_DIR}/BuildWeb.cmake VERBATIM)
    add_dependencies(golden web)
  endif()
endif()

# Fuzzers need the core compiled with counters, so it is compiled once more for them.
file(GLOB fuzz_sources CONFIGURE_DEPENDS fuzz/*.cpp)
if(RAFTARIUM_FUZZ)
  raftarium_sources(fuzzed_sources raftcore raftcore/explore/)
  add_library(raftcore_fuzzed STATIC ${fuzzed_sources})
  target_link_libraries(raftcore_fuzzed PUBLIC raftarium_flags tl::expected nlohmann_json::nlohmann_json ZLIB::ZLIB
    ${RAFTARIUM_PCRE2})
  target_compile_options(raftcore_fuzzed PUBLIC -fno-sanitize-recover=all
    -fsanitize=fuzzer-no-link,address,undefined)
  target_link_options(raftcore_fuzzed PUBLIC -fsanitize=fuzzer,address,undefined)
  foreach(source IN LISTS fuzz_sources)
    get_filename_component(subject ${source} NAME_WE)
    add_executable(fuzz_${subject} ${source})
    target_link_libraries(fuzz_${subject} PRIVATE raftcore_fuzzed)
    # What is found goes into the first folder; the corpus of the sources is only read.
    raftarium_test(fuzz_${subject} full COMMAND fuzz_${subject} -max_total_time=10 -timeout=5 -rss_limit_mb=1024 -seed=1
      ${PROJECT_BINARY_DIR}/corpus/${subject} ${CMAKE_CURRENT_SOURCE_DIR}/data/fuzz/${subject}
      ${PROJECT_SOURCE_DIR}/resources/scenarios)
    file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/corpus/${subject})
  endforeach()
endif()
