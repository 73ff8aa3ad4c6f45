# SPDX-License-Identifier: GPL-3.0-or-later
# How tests are declared. A program runs in shards: one process per shard instead of one per case, since starting a Qt program
# takes longer than most cases. Each shard writes what it ran to test-results/, which script/test counts.
#
# Each test has one label:
#   quick  every behaviour of the core, the window and the command line, at a small size (Sizes.h)
#   ci     the cases of tests/long.txt, the page in browsers, and the examples in other languages
#   full   both again at full size, the deep searches, and the fuzzers

# Freed memory is kept for a while, to notice who still uses it. More of it than this, and longer traces, would take a sixth
# more time.
set(asan_options detect_stack_use_after_return=1:quarantine_size_mb=64:malloc_context_size=12)
set(tests ${PROJECT_SOURCE_DIR}/tests)
set(scenarios ${PROJECT_SOURCE_DIR}/resources/scenarios)
set(without_leaks ENVIRONMENT ASAN_OPTIONS=detect_leaks=0)

file(STRINGS ${tests}/long.txt long_cases REGEX "^[^#]")
list(JOIN long_cases : long_cases)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${tests}/long.txt)
# By label: the names of the shards, and their cases.
set(shards_of_ci .long)
set(filter_of_quick GTEST_FILTER=-${long_cases})
set(filter_of_ci GTEST_FILTER=${long_cases})
set(labels quick ci full)
if(RAFTARIUM_SANITIZE STREQUAL thread)
  # Its preset chooses the cases.
  set(filter_of_quick "")
  set(labels quick)
endif()

# raftarium_skipped(NAME REASON) stands for tests that this build does not have.
function(raftarium_skipped name reason)
  add_test(NAME ${name} COMMAND ${CMAKE_COMMAND} -E echo "skipped: ${reason}")
  set_tests_properties(${name} PROPERTIES LABELS quick SKIP_REGULAR_EXPRESSION skipped)
endfunction()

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
  # Under Wine, GoogleTest would not take a path without a drive for an absolute one.
  file(RELATIVE_PATH report ${CMAKE_CURRENT_BINARY_DIR} ${PROJECT_BINARY_DIR}/test-results/${name}.xml)
  list(APPEND arg_ENVIRONMENT HOME=${home} XDG_CONFIG_HOME=${home}/config XDG_CACHE_HOME=${home}/cache XDG_DATA_HOME=${home}/data
    XDG_STATE_HOME=${home}/state XDG_RUNTIME_DIR=${home} GOCACHE=${PROJECT_BINARY_DIR}/test-homes/go LC_ALL=C.UTF-8 TZ=UTC
    PYTHONDONTWRITEBYTECODE=1 GTEST_OUTPUT=xml:${report})
  add_test(NAME ${name} COMMAND ${arg_COMMAND})
  # The limit catches a hang, not a slow machine.
  set_tests_properties(${name} PROPERTIES LABELS ${label} TIMEOUT 3600 SKIP_RETURN_CODE 77 ENVIRONMENT "${arg_ENVIRONMENT}")
endfunction()

# raftarium_test_tool(PROGRAM PRECOMPILED LIBRARY...): this folder as a program.
function(raftarium_test_tool program precompiled)
  add_executable(${program})
  raftarium_add_folder(${program})
  target_link_libraries(${program} PRIVATE test_places ${ARGN})
  raftarium_use_precompiled(${program} ${precompiled})
endfunction()

# raftarium_test_program(PROGRAM PRECOMPILED SHARDS n [PROPERTIES] LINKS ...): this folder as a program of GoogleTest's cases.
# PROPERTIES says that some of its sources need RapidCheck.
function(raftarium_test_program program precompiled)
  cmake_parse_arguments(PARSE_ARGV 2 arg "PROPERTIES" "SHARDS" "LINKS")
  if(arg_PROPERTIES AND rapidcheck_FOUND)
    list(APPEND arg_LINKS rapidcheck)
  elseif(arg_PROPERTIES)
    file(GLOB_RECURSE sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cpp)
    foreach(source IN LISTS sources)
      file(STRINGS ${source} includes REGEX "^#include <rapidcheck")
      if(includes)
        list(APPEND raftarium_left_out ${source})
      endif()
    endforeach()
    list(LENGTH raftarium_left_out count)
    raftarium_skipped(${program}.properties "${count} of its sources need RapidCheck")
  endif()
  # Only the product's sources are ever compiled singly.
  set(RAFTARIUM_BATCH 12)
  set(CMAKE_UNITY_BUILD ON)
  raftarium_test_tool(${program} ${precompiled} ${arg_LINKS})
  # GCC takes a fixture for one of a header, since it stands in a file that a batch includes. It also warns of the `else`
  # inside an EXPECT that follows an `if`.
  target_compile_options(${program} PRIVATE "$<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage;-Wno-dangling-else>")
  if(arg_PROPERTIES)
    # RapidCheck's headers use std::aligned_storage, and Clang warns of that even in a system header.
    target_compile_options(${program} PRIVATE $<$<CXX_COMPILER_ID:Clang,AppleClang>:-Wno-deprecated-declarations>)
  endif()
  math(EXPR last "${arg_SHARDS} - 1")
  foreach(label IN LISTS labels)
    foreach(shard RANGE ${last})
      raftarium_test(${program}${shards_of_${label}}.${shard} ${label} COMMAND ${program} ENVIRONMENT ${filter_of_${label}}
        GTEST_TOTAL_SHARDS=${arg_SHARDS} GTEST_SHARD_INDEX=${shard} GTEST_COLOR=no RC_PARAMS=seed=20140619
        QT_QPA_PLATFORM=offscreen:configfile=${tests}/data/screen.json QT_SCALE_FACTOR=1 DBUS_SESSION_BUS_ADDRESS=disabled:
        ASAN_OPTIONS=${asan_options} UBSAN_OPTIONS=print_stacktrace=1
        LSAN_OPTIONS=suppressions=${tests}/leaks.supp:print_suppressions=0)
    endforeach()
  endforeach()
endfunction()
