# SPDX-License-Identifier: GPL-3.0-or-later
# One test program per layer, run in shards: one process per shard instead of one per case, since starting a Qt program takes
# longer than most cases. Each shard writes what it ran to test-results/, which script/test counts.

# Freed memory is kept for a while, to notice who still uses it. More of it than this, and longer traces, would take a sixth
# more time.
set(asan_options detect_stack_use_after_return=1:quarantine_size_mb=64:malloc_context_size=12)

# raftarium_test_program(PROGRAM FOLDER SHARDS n TIMEOUT seconds LINKS ...) makes PROGRAM from the sources in tests/FOLDER/.
function(raftarium_test_program program folder)
  cmake_parse_arguments(PARSE_ARGV 2 arg "" "SHARDS;TIMEOUT" "LINKS")
  raftarium_sources(sources tests/${folder})
  add_executable(${program} ${sources})
  target_link_libraries(${program} PRIVATE raftarium_flags test_places GTest::gtest ${arg_LINKS})
  set_target_properties(${program} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 12)
  # A test's own lines run few times: optimising them well takes longer than it saves. GCC takes a fixture for one of a
  # header, since it stands in a file that a batch includes.
  target_compile_options(${program} PRIVATE $<$<CONFIG:Release>:-O1> $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  if(NOT EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/main.cpp)
    target_link_libraries(${program} PRIVATE GTest::gtest_main)
  endif()

  math(EXPR last "${arg_SHARDS} - 1")
  foreach(shard RANGE ${last})
    set(test ${program}.${shard})
    set(home ${PROJECT_BINARY_DIR}/test-homes/${test})
    file(MAKE_DIRECTORY ${home})
    file(CHMOD ${home} PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE) # as Qt demands of a runtime folder
    add_test(NAME ${test} COMMAND ${program} --gtest_output=xml:${PROJECT_BINARY_DIR}/test-results/${test}.xml)
    # Nothing of the person who runs the tests is read or touched: no settings, no screen, no session bus.
    set_tests_properties(${test} PROPERTIES TIMEOUT ${arg_TIMEOUT} ENVIRONMENT
      "GTEST_TOTAL_SHARDS=${arg_SHARDS};GTEST_SHARD_INDEX=${shard};GTEST_COLOR=no;LC_ALL=C.UTF-8;TZ=UTC;\
HOME=${home};XDG_CONFIG_HOME=${home}/config;XDG_CACHE_HOME=${home}/cache;XDG_DATA_HOME=${home}/data;\
XDG_STATE_HOME=${home}/state;XDG_RUNTIME_DIR=${home};QT_QPA_PLATFORM=offscreen:configfile=${CMAKE_CURRENT_SOURCE_DIR}/data/screen.json;QT_SCALE_FACTOR=1;\
DBUS_SESSION_BUS_ADDRESS=disabled:;RC_PARAMS=seed=20140619;ASAN_OPTIONS=${asan_options};\
UBSAN_OPTIONS=print_stacktrace=1;LSAN_OPTIONS=suppressions=${CMAKE_CURRENT_SOURCE_DIR}/leaks.supp:print_suppressions=0")
  endforeach()
endfunction()

configure_file(Places.cpp.in Places.cpp @ONLY)
add_library(test_places STATIC ${CMAKE_CURRENT_BINARY_DIR}/Places.cpp)
target_link_libraries(test_places PUBLIC raftarium_flags)

# Sanitizers and builds without optimisation are several times slower.
set(timeout 600)
if(RAFTARIUM_SANITIZE OR RAFTARIUM_COVERAGE OR NOT CMAKE_BUILD_TYPE STREQUAL Release)
  set(timeout 1800)
endif()

# Random runs, for the tests and for the program that goes on with them until it is stopped.
raftarium_sources(random_run_sources tests/soak tests/soak/main)
add_library(random_runs STATIC ${random_run_sources})
target_link_libraries(random_runs PUBLIC raftarium_flags raftcore)
add_executable(soak soak/main.cpp)
target_link_libraries(soak PRIVATE random_runs raftcore_files)

raftarium_test_program(core_tests core SHARDS 4 TIMEOUT ${timeout}
  LINKS random_runs raftcore raftcore_files rapidcheck)
raftarium_test_program(explore_tests explore SHARDS 2 TIMEOUT ${timeout}
  LINKS random_runs page_questions raftcore_explore raftcore_files)
raftarium_test_program(scene_tests scene SHARDS 2 TIMEOUT ${timeout}
  LINKS page scene rapidcheck)

if(RAFTARIUM_GUI)
  raftarium_test_program(widget_tests widgets SHARDS 4 TIMEOUT ${timeout}
    LINKS widgets Qt6::Test)
  raftarium_test_program(app_tests app SHARDS 4 TIMEOUT ${timeout}
    LINKS raftarium_app Qt6::Test)
  raftarium_test_program(window_tests window SHARDS 4 TIMEOUT ${timeout}
    LINKS raftarium_app Qt6::Test)
  # Somebody's own Raft, from the core to the window. Each shard has a home, in which Go first compiles its own library.
  raftarium_test_program(live_tests live SHARDS 2 TIMEOUT ${timeout}
    LINKS raftarium_app Qt6::Test)
  add_dependencies(live_tests raftarium)
  # Searches, in the window and on the command line.
  raftarium_test_program(searching_tests searching SHARDS 2 TIMEOUT ${timeout}
    LINKS raftarium_app Qt6::Test)
  add_dependencies(searching_tests raftarium)
  # One application without a screen, in which a warning fails the test, as in the tests of the widgets.
  target_sources(window_tests PRIVATE widgets/main.cpp)
  target_sources(live_tests PRIVATE widgets/main.cpp)
  target_sources(searching_tests PRIVATE widgets/main.cpp)
  # The made-up stages of the scene's tests are painted too, and pictures in files follow the same rules.
  target_sources(widget_tests PRIVATE scene/StageSamples.cpp scene/PictureChecks.cpp)
  target_sources(window_tests PRIVATE scene/PictureChecks.cpp)
  set_target_properties(widget_tests app_tests window_tests PROPERTIES AUTOMOC ON)
  add_dependencies(app_tests raftarium)
  # A window that a test kills.
  add_executable(victim victim/main.cpp)
  target_link_libraries(victim PRIVATE raftarium_app)
  add_dependencies(window_tests victim)
  # Whatever a person can do, by chance: script/monkey goes on with it for as long as one likes.
  raftarium_sources(monkey_sources tests/monkey)
  add_executable(monkey ${monkey_sources})
  target_link_libraries(monkey PRIVATE raftarium_app test_places)
  # Names in what it tells of a crash.
  set_target_properties(monkey PROPERTIES ENABLE_EXPORTS ON AUTOMOC ON)
  foreach(shard RANGE 1)
    add_test(NAME monkey.${shard} COMMAND monkey --seed ${shard}000 --deeds 2000)
    set_tests_properties(monkey.${shard} PROPERTIES TIMEOUT ${timeout})
  endforeach()
  # A screen reader, in a process of its own, on a session bus and a display that nothing else uses.
  add_test(NAME reader COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/reader/run $<TARGET_FILE:raftarium>
    ${PROJECT_SOURCE_DIR}/resources/scenarios/log-replication.raft)
  set(home ${PROJECT_BINARY_DIR}/test-homes/reader)
  file(MAKE_DIRECTORY ${home})
  file(CHMOD ${home} PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE)
  set_tests_properties(reader PROPERTIES TIMEOUT ${timeout} ENVIRONMENT
    "LC_ALL=C.UTF-8;HOME=${home};XDG_CONFIG_HOME=${home}/config;XDG_CACHE_HOME=${home}/cache;\
XDG_DATA_HOME=${home}/data;XDG_RUNTIME_DIR=${home};ASAN_OPTIONS=detect_leaks=0")
  # Pages in real browsers, where there are any. They take longest and mostly wait, so they begin first.
  foreach(name phone page site firefox)
    add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/page/${name}_test.py $<TARGET_FILE:raftarium>
      ${PROJECT_SOURCE_DIR}/resources/scenarios ${PROJECT_BINARY_DIR}/test-results/${name}.xml)
    set(home ${PROJECT_BINARY_DIR}/test-homes/${name})
    file(MAKE_DIRECTORY ${home})
    set_tests_properties(${name} PROPERTIES COST 100 TIMEOUT 1800 SKIP_RETURN_CODE 77 ENVIRONMENT
      "LC_ALL=C.UTF-8;HOME=${home};PYTHONDONTWRITEBYTECODE=1;ASAN_OPTIONS=detect_leaks=0")
  endforeach()
  # The functions that the manual has for people who write a Raft.
  add_test(NAME printing COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/printing/printing_test.py $<TARGET_FILE:raftarium>
    ${PROJECT_SOURCE_DIR}/docs/your-own-raft.md)
  set_tests_properties(printing PROPERTIES TIMEOUT ${timeout} ENVIRONMENT
    "LC_ALL=C.UTF-8;HOME=${PROJECT_BINARY_DIR}/test-homes/printing;ASAN_OPTIONS=detect_leaks=0")
  file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/test-homes/printing)
  # The manual's servers in other languages. Sanitizers see the same with those of live_tests.
  if(NOT RAFTARIUM_SANITIZE)
    add_test(NAME examples COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/live/examples_test.py $<TARGET_FILE:raftarium>
      ${PROJECT_SOURCE_DIR}/docs/live)
    set_tests_properties(examples PROPERTIES COST 100 TIMEOUT 1800 ENVIRONMENT
      "LC_ALL=C.UTF-8;HOME=${PROJECT_BINARY_DIR}/test-homes/examples")
    file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/test-homes/examples)
  endif()
  # The golden run in WebAssembly: it has the same hashes as in every other build.
  get_property(core_objects GLOBAL PROPERTY raftarium_web_core)
  raftarium_web_objects(golden_objects golden ${CMAKE_CURRENT_SOURCE_DIR}/web/Determinism.cpp)
  set(golden ${PROJECT_BINARY_DIR}/web/golden.wasm)
  raftarium_web_program(${golden} ${core_objects} ${golden_objects})
  add_custom_target(golden ALL DEPENDS ${golden})
  add_test(NAME web COMMAND node ${CMAKE_CURRENT_SOURCE_DIR}/web/run.js ${golden})
  set_tests_properties(web PROPERTIES TIMEOUT ${timeout})
  # Takes pictures of the window: script/screenshot.
  add_executable(screenshot screenshot/main.cpp)
  target_link_libraries(screenshot PRIVATE raftarium_app test_places Qt6::Test)
else()
  # The proof that raftcore and the scene stand without Qt: here its headers cannot be included at all.
  add_test(NAME core_only.no_qt_headers COMMAND ${CMAKE_CXX_COMPILER} -fsyntax-only -x c++ ${CMAKE_CURRENT_SOURCE_DIR}/no_qt.cc)
  set_tests_properties(core_only.no_qt_headers PROPERTIES WILL_FAIL ON)
endif()

# Fuzzers need the core compiled with counters, so it is compiled once more for them.
file(GLOB fuzz_sources CONFIGURE_DEPENDS fuzz/*.cpp)
if(fuzz_sources AND CMAKE_CXX_COMPILER_ID MATCHES Clang AND NOT RAFTARIUM_SANITIZE)
  raftarium_sources(fuzzed_sources raftcore raftcore/explore/)
  add_library(raftcore_fuzzed STATIC ${fuzzed_sources})
  target_link_libraries(raftcore_fuzzed PUBLIC raftarium_flags tl::expected nlohmann_json::nlohmann_json ZLIB::ZLIB
    ${RAFTARIUM_PCRE2})
  target_compile_options(raftcore_fuzzed PUBLIC -ffp-contract=off -fno-sanitize-recover=all
    -fsanitize=fuzzer-no-link,address,undefined)
  target_link_options(raftcore_fuzzed PUBLIC -fsanitize=fuzzer,address,undefined)
  foreach(source IN LISTS fuzz_sources)
    get_filename_component(subject ${source} NAME_WE)
    add_executable(fuzz_${subject} ${source})
    target_link_libraries(fuzz_${subject} PRIVATE raftcore_fuzzed)
    # What is found goes into the first folder; the corpus of the sources is only read.
    add_test(NAME fuzz_${subject} COMMAND fuzz_${subject} -max_total_time=10 -timeout=5 -rss_limit_mb=1024 -seed=1
      ${PROJECT_BINARY_DIR}/corpus/${subject} ${CMAKE_CURRENT_SOURCE_DIR}/data/fuzz/${subject}
      ${PROJECT_SOURCE_DIR}/resources/scenarios)
    file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/corpus/${subject})
  endforeach()
endif()
