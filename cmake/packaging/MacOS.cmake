# SPDX-License-Identifier: GPL-3.0-or-later
# The app bundle, and a disk image in which the bundle carries its own Qt.

set(data Raftarium.app/Contents/Resources)
set(documentation ${data}/doc)
set(web ${data}/web)
raftarium_place_web(${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/${web})

# Homebrew builds its libraries for the version of macOS that it runs on, so an older deployment target would not help.
cmake_host_system_information(RESULT macos_version QUERY OS_RELEASE)
string(REGEX MATCH "^[0-9]+" oldest_macos "${macos_version}")
configure_file(${desktop}/Info.plist.in ${made}/Info.plist @ONLY)
set_target_properties(raftarium PROPERTIES OUTPUT_NAME Raftarium MACOSX_BUNDLE_INFO_PLIST ${made}/Info.plist
  INSTALL_RPATH_USE_LINK_PATH ON)
target_sources(raftarium PRIVATE ${icons}/raftarium.icns)
set_source_files_properties(${icons}/raftarium.icns PROPERTIES MACOSX_PACKAGE_LOCATION Resources)

# bin/raftarium, as on Linux. Through a link, the program would not find its bundle.
file(GENERATE OUTPUT ${made}/raftarium CONTENT "#!/bin/sh\nexec \"$<TARGET_FILE:raftarium>\" \"$@\"\n"
  FILE_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
add_custom_command(TARGET raftarium POST_BUILD
  COMMAND ${CMAKE_COMMAND} -E copy ${made}/raftarium ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} VERBATIM)

# The bundle brings its link to the browser's program along; the files take the link's place.
set(remove_web "file(REMOVE_RECURSE \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/${web}\")")
install(CODE "${remove_web}")
install(TARGETS raftarium BUNDLE DESTINATION .)
install(CODE "${remove_web}")
install(FILES ${desktop}/libraries.txt DESTINATION ${documentation}/licences)
install(FILES ${CPACK_RAFTARIUM_QT_TRANSLATIONS} DESTINATION ${data}/translations OPTIONAL)

find_program(CPACK_RAFTARIUM_DEPLOY macdeployqt HINTS ${raftarium_qt_programs})
set(CPACK_RAFTARIUM_QT_LIBRARIES ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_LIBS})
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_LIST_DIR}/MacOSLibraries.cmake)
set(CPACK_GENERATOR DragNDrop)
set(CPACK_MONOLITHIC_INSTALL ON)
set(CPACK_SYSTEM_NAME macos-${CMAKE_SYSTEM_PROCESSOR})
