# SPDX-License-Identifier: GPL-3.0-or-later
# How every file of ours is compiled: language, warnings, optimisation, precompiled headers, the compiler cache.

if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR "${CMAKE_CXX_COMPILER} is GCC ${CMAKE_CXX_COMPILER_VERSION}; Raftarium needs GCC 16 or newer. "
    "Put it first on the PATH, or name it in CXX, as in: CXX=g++-16 script/run")
endif()
# On Linux, Clang borrows the standard library of a GCC. By itself it looks only at the system's, which can be too old.
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang AND LINUX)
  execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
  cmake_path(GET libgcc PARENT_PATH gcc_folder)
  string(APPEND CMAKE_CXX_FLAGS " \"--gcc-install-dir=${gcc_folder}\"")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
set(CMAKE_ARCHIVE_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/lib)

if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "" FORCE)
endif()

# NDEBUG is never defined: assertions hold in every build that is tested, and the release build is one.
set(CMAKE_CXX_FLAGS_RELEASE "-O2")
set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "-O2 -g")
set(CMAKE_CXX_FLAGS_DEBUG "-O0 -g")
if(RAFTARIUM_SANITIZE)
  set(CMAKE_CXX_FLAGS_RELEASE "-O1 -g1")
endif()

# Most of a compilation is reading headers and instantiating their templates, so sources are compiled in batches, with
# precompiled headers. Both hide a missing include; with batches of 1, as in the preset core-only, there is neither.
set(RAFTARIUM_BATCH 12 CACHE STRING "How many sources are compiled together")
if(RAFTARIUM_BATCH GREATER 1)
  set(CMAKE_UNITY_BUILD ON)
else()
  set(CMAKE_DISABLE_PRECOMPILE_HEADERS ON)
endif()

# These settings let the cache work with precompiled headers. Those hold absolute paths, so it serves only a clone in the
# same place. In depend mode, a miss costs no run of the preprocessor.
find_program(RAFTARIUM_CCACHE ccache)
if(RAFTARIUM_CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_DEPEND=1
    CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime ${RAFTARIUM_CCACHE})
  add_compile_options("$<$<CXX_COMPILER_ID:Clang,AppleClang>:SHELL:-Xclang -fno-pch-timestamp>")
endif()

# Assertions and tests name their file from the root of the repository, so that every clone builds the same program.
add_compile_options(-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=)
# The same numbers on every machine, since a multiplication and an addition are never fused.
add_compile_options(-ffp-contract=off)

# Flags of our own targets. Not global, so that what Qt generates in helper targets is left alone.
add_library(raftarium_flags INTERFACE)
target_include_directories(raftarium_flags INTERFACE ${PROJECT_SOURCE_DIR})
target_compile_options(raftarium_flags INTERFACE -Wall -Wextra -Wconversion -Wshadow)
if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
  # GCC's -Wconversion leaves signs alone in C++; both compilers are to accept the same code.
  target_compile_options(raftarium_flags INTERFACE -Wno-sign-conversion)
endif()
if(RAFTARIUM_SANITIZE)
  add_compile_options(-fsanitize=${RAFTARIUM_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  add_link_options(-fsanitize=${RAFTARIUM_SANITIZE})
  add_compile_definitions(_GLIBCXX_ASSERTIONS)
endif()
if(RAFTARIUM_FUZZ)
  add_compile_options(-fsanitize=fuzzer-no-link)
endif()
if(RAFTARIUM_COVERAGE)
  add_compile_options(--coverage -fprofile-update=atomic)
  add_link_options(--coverage)
endif()

# raftarium_add_folder(TARGET) gives a target the sources of this folder and of those below it, down to where another
# CMakeLists.txt takes over, without those of other systems and those in raftarium_left_out.
function(raftarium_add_folder target)
  file(GLOB_RECURSE files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cpp *.h)
  file(GLOB_RECURSE other_lists RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */CMakeLists.txt)
  foreach(other IN LISTS other_lists)
    cmake_path(GET other PARENT_PATH folder)
    list(FILTER files EXCLUDE REGEX "^${folder}/")
  endforeach()
  list(FILTER files EXCLUDE REGEX "(^|/)(${raftarium_other_systems})/")
  list(REMOVE_ITEM files ${raftarium_left_out})
  target_sources(${target} PRIVATE ${files})
  # Batches of equal size: a last one with two sources would cost half as much as a full one.
  list(FILTER files INCLUDE REGEX "cpp$")
  list(LENGTH files count)
  math(EXPR batches "(${count} - ${RAFTARIUM_BATCH} / 2) / ${RAFTARIUM_BATCH} + 1")
  math(EXPR size "${count} / ${batches} + 1")
  set_target_properties(${target} PROPERTIES UNITY_BUILD_BATCH_SIZE ${size})
endfunction()

# raftarium_precompiled(NAME HEADER [UNOPTIMISED] LINKS ...): a header of cmake/precompiled/, compiled once for all targets
# that name it. It fits only targets with the same options, so it also decides whether they are optimised.
function(raftarium_precompiled name header)
  cmake_parse_arguments(PARSE_ARGV 2 arg "UNOPTIMISED" "" "LINKS")
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/empty.cpp CONTENT "")
  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${PROJECT_BINARY_DIR}/empty.cpp)
  target_precompile_headers(${name} PRIVATE ${PROJECT_SOURCE_DIR}/cmake/precompiled/${header})
  add_library(${name}_options INTERFACE)
  target_link_libraries(${name}_options INTERFACE raftarium_flags ${arg_LINKS})
  if(arg_UNOPTIMISED)
    target_compile_options(${name}_options INTERFACE -O0)
  endif()
  target_link_libraries(${name} PRIVATE ${name}_options)
  set_target_properties(${name} PROPERTIES RAFTARIUM_UNOPTIMISED ${arg_UNOPTIMISED})
endfunction()

function(raftarium_use_precompiled target name)
  target_link_libraries(${target} PRIVATE ${name}_options)
  if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
    target_precompile_headers(${target} REUSE_FROM ${name})
  endif()
endfunction()

# raftarium_library(NAME [MOC] PRECOMPILED name LINKS ...): this folder as a static library. script/check holds
# its includes against LINKS.
function(raftarium_library name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "MOC" "PRECOMPILED" "LINKS")
  add_library(${name} STATIC)
  raftarium_add_folder(${name})
  set_target_properties(${name} PROPERTIES AUTOMOC ${arg_MOC} AUTOGEN_ORIGIN_DEPENDS OFF)
  target_link_libraries(${name} PUBLIC raftarium_flags ${arg_LINKS})
  raftarium_use_precompiled(${name} ${arg_PRECOMPILED})
  # Of all copies of an inline function, the linker keeps the first. As options, optimised objects come before all others,
  # so the simulation never calls the slow copy of a dialog or a test.
  get_target_property(is_unoptimised ${arg_PRECOMPILED} RAFTARIUM_UNOPTIMISED)
  if(NOT is_unoptimised)
    target_link_options(${name} INTERFACE "$<FILTER:$<TARGET_OBJECTS:${name}>,EXCLUDE,cmake_pch>")
  endif()
endfunction()
