# SPDX-License-Identifier: GPL-3.0-or-later
# Whatever a person can do, by chance: script/monkey goes on with it for as long as one likes.

raftarium_test_tool(monkey window_test_headers app_cli)
# Names in what it tells of a crash.
set_target_properties(monkey PROPERTIES ENABLE_EXPORTS ON AUTOMOC ON)
foreach(shard RANGE 1)
  raftarium_test(monkey.${shard} quick COMMAND monkey --seed ${shard}000 --deeds 300)
  raftarium_test(monkey.${shard} full COMMAND monkey --seed ${shard}000 --deeds 2000)
endforeach()
# Sanitizers slow the simulation down many times over.
set(longest_work 60)
if(RAFTARIUM_SANITIZE)
  set(longest_work 300)
endif()
target_compile_definitions(monkey PRIVATE MONKEY_LONGEST_WORK=${longest_work})
