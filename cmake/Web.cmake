# SPDX-License-Identifier: GPL-3.0-or-later
# Programs for the browser, compiled by Clang for WebAssembly within the same build: no second configuration, and the
# same compiler cache.

# Debian's Clang knows where its libraries for WebAssembly are. Arch has them in a folder of their own; Fedora has no
# standard library of C++ among them, but there is one in the WASI SDK, with a Clang that knows it.
find_program(RAFTARIUM_WEB_CLANG clang++ HINTS /opt/wasi-sdk/bin REQUIRED)
find_path(RAFTARIUM_WEB_SYSROOT lib/wasm32-wasi/libc++.a PATHS /usr/share/wasi-sysroot NO_DEFAULT_PATH)
set(raftarium_web_target --target=wasm32-wasi)
if(RAFTARIUM_WEB_SYSROOT)
  list(APPEND raftarium_web_target --sysroot=${RAFTARIUM_WEB_SYSROOT})
endif()
find_program(RAFTARIUM_ZOPFLI zopfli REQUIRED)
find_program(RAFTARIUM_XZ xz REQUIRED)
find_program(RAFTARIUM_WASM_OPT wasm-opt)
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/web/page)

# What is taken from the system's include folder, the whole of which belongs to another machine.
find_path(RAFTARIUM_EXPECTED_HEADERS tl/expected.hpp REQUIRED)
find_path(RAFTARIUM_JSON_HEADERS nlohmann/json.hpp REQUIRED)
file(COPY ${RAFTARIUM_EXPECTED_HEADERS}/tl ${RAFTARIUM_JSON_HEADERS}/nlohmann DESTINATION ${PROJECT_BINARY_DIR}/web/include)

set(raftarium_web_flags ${raftarium_web_target} ${raftarium_file_names} -std=c++20 -Oz -flto -fno-exceptions -fno-rtti -ffp-contract=off
  -fvisibility=hidden -DJSON_HAS_FILESYSTEM=0 -DJSON_HAS_EXPERIMENTAL_FILESYSTEM=0
  -I${PROJECT_SOURCE_DIR} -isystem ${PROJECT_BINARY_DIR}/web/include -Wall -Wextra -Wconversion -Wshadow
  -Wno-sign-conversion)

# raftarium_web_objects(VARIABLE NAME sources...): compiles them, in batches like everything else, and appends the
# objects to the variable.
function(raftarium_web_objects variable name)
  set(sources ${ARGN})
  list(FILTER sources INCLUDE REGEX "\\.cpp$")
  list(SORT sources)
  set(objects ${${variable}})
  set(number 0)
  while(sources)
    set(text "")
    foreach(i RANGE 1 ${RAFTARIUM_BATCH})
      if(sources)
        list(POP_FRONT sources source)
        file(RELATIVE_PATH source ${PROJECT_SOURCE_DIR} ${source})
        string(APPEND text "#include \"${source}\"\n")
      endif()
    endforeach()
    set(unit ${PROJECT_BINARY_DIR}/web/${name}_${number})
    file(CONFIGURE OUTPUT ${unit}.cpp CONTENT "${text}" @ONLY)
    add_custom_command(OUTPUT ${unit}.o DEPENDS ${unit}.cpp DEPFILE ${unit}.d
      COMMAND ${CMAKE_CXX_COMPILER_LAUNCHER} ${RAFTARIUM_WEB_CLANG} ${raftarium_web_flags} -MD -MF ${unit}.d
        -c ${unit}.cpp -o ${unit}.o
      COMMENT "Building WebAssembly object ${name}_${number}" VERBATIM)
    list(APPEND objects ${unit}.o)
    math(EXPR number "${number} + 1")
  endwhile()
  set(${variable} ${objects} PARENT_SCOPE)
endfunction()

# raftarium_web_program(FILE objects... [options of the linker]...)
# Where Binaryen is installed, Clang lets its `wasm-opt` make the program a sixth smaller. That has to know which
# instructions are allowed, so only names and debug information are stripped, not the section that says so.
function(raftarium_web_program file)
  set(objects ${ARGN})
  list(FILTER objects INCLUDE REGEX "\\.o$")
  # The linker leaves the first KB of memory empty, which Clang doesn't tell Binaryen. Knowing it saves another 1 %.
  set(shrink "")
  if(RAFTARIUM_WASM_OPT)
    set(shrink COMMAND ${PROJECT_SOURCE_DIR}/cmake/once.sh ${file} ${file} --
      ${RAFTARIUM_WASM_OPT} -Oz --low-memory-unused ${file} -o ${file})
  endif()
  add_custom_command(OUTPUT ${file} DEPENDS ${objects} WORKING_DIRECTORY ${PROJECT_BINARY_DIR}
    COMMAND ${PROJECT_SOURCE_DIR}/cmake/once.sh ${file} ${objects} --
      ${RAFTARIUM_WEB_CLANG} ${raftarium_web_target} -Oz -flto -fno-exceptions ${ARGN} -Wl,--gc-sections
      -Wl,--strip-debug -Wl,-z,stack-size=1048576 -o ${file}
    ${shrink}
    COMMENT "Linking WebAssembly program ${file}" VERBATIM)
endfunction()
