# SPDX-License-Identifier: GPL-3.0-or-later
# Finds a Clang that can link C++ for WebAssembly.

# raftarium_probe_web_compiler(CLANG): sets web_flags to what it needs. If nothing works, they are empty, and web_errors says why.
function(raftarium_probe_web_compiler clang)
  file(CONFIGURE OUTPUT web-probe.cpp CONTENT "#include <expected>\nint main() { delete new std::expected<int, int>; }\n")
  set(web_errors "")
  # Two names of one target. Old libraries know only the second, and new ones only the first.
  foreach(target wasm32-wasip1 wasm32-wasi)
    # Most Clangs know where their libraries are. Arch has them in a folder of their own.
    foreach(sysroot "" --sysroot=/usr/share/wasi-sysroot)
      set(web_flags --target=${target} -fno-exceptions ${sysroot})
      if(target STREQUAL wasm32-wasi)
        # Clang calls this name deprecated, for every source.
        list(APPEND web_flags -Wno-deprecated)
      endif()
      execute_process(COMMAND ${clang} ${web_flags} -std=c++23 web-probe.cpp -o web-probe.wasm
        WORKING_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR} RESULT_VARIABLE status OUTPUT_QUIET ERROR_VARIABLE errors)
      list(JOIN web_flags " " web_flags)
      if(status EQUAL 0)
        return(PROPAGATE web_flags)
      endif()
      string(APPEND web_errors "${clang} ${web_flags}: ${status}\n${errors}")
    endforeach()
  endforeach()
  set(web_flags "")
  return(PROPAGATE web_flags web_errors)
endfunction()

# Fedora has no standard library of C++ for WebAssembly, but the WASI SDK has one, with a Clang that knows it. Apple's Clang has no
# WebAssembly, but Homebrew's has. The result is not cached, so that an SDK that is installed later is found.
find_program(RAFTARIUM_WEB_CLANG NAMES clang++-22 clang++ NAMES_PER_DIR NO_CACHE
  HINTS /opt/wasi-sdk/bin /opt/homebrew/opt/llvm/bin /usr/local/opt/llvm/bin)
raftarium_probe_web_compiler(${RAFTARIUM_WEB_CLANG})
