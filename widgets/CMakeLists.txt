# SPDX-License-Identifier: GPL-3.0-or-later
# The widgets: painters, views, playback; everything with Qt that is not the program itself.

raftarium_sources(widgets_sources widgets widgets/scene/ widgets/page/ widgets/explore/ widgets/live/)
raftarium_library(widgets SOURCES ${widgets_sources}
  LINKS page scene raftcore raftcore_files raftcore_live Qt6::Widgets Qt6::Charts Qt6::Svg Qt6::DBus LibLZMA::LibLZMA)

# The only part that starts other people's programs.
raftarium_sources(live_sources widgets/live)
raftarium_library(widgets_live SOURCES ${live_sources} LINKS widgets)

# Searches: their threads, and their panels.
raftarium_sources(explore_sources widgets/explore)
raftarium_library(widgets_explore SOURCES ${explore_sources} LINKS widgets raftcore_explore)

set_target_properties(widgets widgets_explore widgets_live PROPERTIES AUTOMOC ON)

# resources/fonts/Inter-Regular.otf is ":/fonts/Inter-Regular.otf" in the program.
file(GLOB_RECURSE resource_files CONFIGURE_DEPENDS
  ${PROJECT_SOURCE_DIR}/resources/fonts/*.otf ${PROJECT_SOURCE_DIR}/resources/fonts/*.txt
  ${PROJECT_SOURCE_DIR}/resources/icons/*.svg
  ${PROJECT_SOURCE_DIR}/resources/themes/* ${PROJECT_SOURCE_DIR}/resources/scenarios/*
  ${PROJECT_SOURCE_DIR}/resources/lessons/* ${PROJECT_SOURCE_DIR}/resources/page/*
  ${PROJECT_SOURCE_DIR}/resources/live/*.go)
qt_add_resources(widgets shipped PREFIX / BASE ${PROJECT_SOURCE_DIR}/resources FILES ${resource_files})

# The programs that pages carry, packed: `program` for a page with one run, and `site`, which can also open logs and
# search, for the one with everything.
raftarium_sources(web_core raftcore raftcore/explore/ raftcore/files/ raftcore/live/)
raftarium_sources(web_files raftcore/files raftcore/files/FolderHold raftcore/files/OpenFile raftcore/files/RunText
  raftcore/files/Saving raftcore/files/Unpacking raftcore/files/LogFiles raftcore/files/logs/TextPattern
  raftcore/files/live/)
raftarium_sources(web_scene widgets/scene)
raftarium_sources(web_page widgets/page widgets/page/web/logs/ widgets/page/web/unpacker/ widgets/page/questions/)
raftarium_sources(web_explore raftcore/explore raftcore/explore/Disasters raftcore/explore/Hint
  raftcore/explore/Targets raftcore/explore/Walk)
raftarium_sources(web_questions widgets/page/questions)
raftarium_web_objects(core_objects core ${web_core})
raftarium_web_objects(other_objects files ${web_files})
raftarium_web_objects(other_objects scene ${web_scene})
raftarium_web_objects(other_objects page ${web_page})
set_property(GLOBAL PROPERTY raftarium_web_core ${core_objects})
set(player ${PROJECT_BINARY_DIR}/web/page)
raftarium_web_objects(program_objects without_logs ${CMAKE_CURRENT_SOURCE_DIR}/page/web/logs/Without.cpp)
raftarium_web_objects(site_objects with_logs ${CMAKE_CURRENT_SOURCE_DIR}/page/web/logs/With.cpp ${web_questions})
raftarium_web_objects(site_objects explore ${web_explore})
foreach(program program site)
  raftarium_web_program(${player}/${program}.wasm ${core_objects} ${other_objects} ${${program}_objects}
    -mexec-model=reactor)
endforeach()
add_custom_command(OUTPUT ${player}/program.wasm.gz DEPENDS ${player}/program.wasm
  WORKING_DIRECTORY ${PROJECT_BINARY_DIR}
  COMMAND ${PROJECT_SOURCE_DIR}/cmake/once.sh ${player}/program.wasm.gz ${player}/program.wasm --
    ${RAFTARIUM_ZOPFLI} ${player}/program.wasm VERBATIM)
# The unpacker is built for speed, and for exactly these settings of xz. PageFile.cpp packs the library alike.
set(unpacker ${CMAKE_CURRENT_SOURCE_DIR}/page/web/unpacker/Lzma.cpp)
add_custom_command(OUTPUT ${player}/unpacker.wasm DEPENDS ${unpacker}
  COMMAND ${RAFTARIUM_WEB_CLANG} ${raftarium_web_flags} -O2 -fno-builtin -nostdlib -Wl,--no-entry -Wl,--strip-all
    ${unpacker} -o ${player}/unpacker.wasm
  COMMENT "Building WebAssembly program unpacker" VERBATIM)
add_custom_command(OUTPUT ${player}/site.wasm.lzma DEPENDS ${player}/site.wasm
  COMMAND ${RAFTARIUM_XZ} --keep --force --format=lzma --lzma1=preset=9e,dict=4MiB,lc=4,lp=0,pb=0 ${player}/site.wasm
  VERBATIM)
qt_add_resources(widgets program PREFIX / BASE ${PROJECT_BINARY_DIR}/web
  FILES ${player}/program.wasm.gz ${player}/site.wasm.lzma ${player}/unpacker.wasm)
