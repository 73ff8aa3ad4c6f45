# SPDX-License-Identifier: GPL-3.0-or-later
# Uses the program once on any system, from a build or from a package:
# cmake -Dprogram=PATH [-Demulator=wine] [-Dhas_pages=ON] -P Smoke.cmake

cmake_minimum_required(VERSION 4.4)
set(root ${CMAKE_CURRENT_LIST_DIR}/../../../..)
set(folder "my 课程")
file(REMOVE_RECURSE ${folder})
file(MAKE_DIRECTORY ${folder})
set(inside "${folder}/")
if(program MATCHES "\\.(com|exe)$")
  set(inside "${folder}\\")
endif()

# expect(STATUS PATTERN ARGUMENT...): the pattern is for what the program prints.
function(expect status pattern)
  execute_process(COMMAND ${emulator} ${program} ${ARGN} RESULT_VARIABLE result OUTPUT_VARIABLE printed ERROR_VARIABLE printed
    ENCODING UTF-8 TIMEOUT 600)
  if(NOT result STREQUAL status OR NOT printed MATCHES "${pattern}")
    message(SEND_ERROR "${ARGN}: expected status ${status} and '${pattern}', but got ${result}:\n${printed}")
  endif()
endfunction()

file(READ ${root}/resources/scenarios/figure-8-d.raft scenario)
string(REPLACE "\n" "\r\n" scenario "${scenario}")
file(WRITE "${folder}/图 8.raft" "${scenario}")

expect(0 "^raftarium [0-9.]+\n$" --version)
expect(2 "课程.none.raft: there is no such file" check "${inside}none.raft")
expect(0 7a42f0bd429e6d51 simulate --seed 7 --weather storm --load 20 --until 60s --state)
expect(0 "选举.png" export "${inside}图 8.raft" -o "${inside}选举.png")
# Both hold their run.
set(endings pdf)
if(has_pages)
  list(APPEND endings html)
endif()
foreach(ending IN LISTS endings)
  expect(0 "选举.${ending}" export "${inside}图 8.raft" -o "${inside}选举.${ending}")
  expect(0 fcdbad05ddcda1b6 simulate "${inside}选举.${ending}" --state)
endforeach()
if(has_pages)
  # A page with CRLF loses its styles, whose hashes no longer fit.
  file(READ "${folder}/选举.html" page HEX)
  if(page MATCHES 0d0a)
    message(SEND_ERROR "The page has CRLF")
  endif()
endif()
file(GLOB leftovers "${folder}/.*")
if(leftovers)
  message(SEND_ERROR "Left behind: ${leftovers}")
endif()
