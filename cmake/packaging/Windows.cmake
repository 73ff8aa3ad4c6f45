# SPDX-License-Identifier: GPL-3.0-or-later
# A zip with the program and all that it needs, which runs wherever it is unpacked.

set(documentation doc)
set(data .)
set(web web)
raftarium_place_web(${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/web)

install(TARGETS raftarium raftarium_console RUNTIME DESTINATION .)
install(FILES ${desktop}/libraries.txt DESTINATION ${documentation}/licences)

# A static Qt has its plugins in the program.
get_target_property(qt_kind Qt6::Core TYPE)
if(qt_kind STREQUAL SHARED_LIBRARY)
  foreach(plugin platforms/qwindows imageformats/qsvg iconengines/qsvgicon)
    cmake_path(GET plugin PARENT_PATH kind)
    install(FILES ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_PLUGINS}/${plugin}.dll DESTINATION plugins/${kind})
  endforeach()
  # For the pictures of people's lessons.
  foreach(plugin qjpeg qgif)
    install(FILES ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_PLUGINS}/imageformats/${plugin}.dll DESTINATION plugins/imageformats OPTIONAL)
  endforeach()
endif()
install(FILES ${CPACK_RAFTARIUM_QT_TRANSLATIONS} DESTINATION translations OPTIONAL)
file(CONFIGURE OUTPUT ${made}/qt.conf CONTENT "[Paths]\nPrefix = .\nPlugins = plugins\nTranslations = translations\n")
install(FILES ${made}/qt.conf DESTINATION .)

cmake_path(GET CMAKE_CXX_COMPILER PARENT_PATH dll_folders)
list(APPEND dll_folders ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_BINS} ${CMAKE_CXX_IMPLICIT_LINK_DIRECTORIES})
foreach(library IN ITEMS ${RAFTARIUM_PCRE2} ${RAFTARIUM_MD4C} ${RAFTARIUM_MINIZIP} ${ZLIB_LIBRARIES})
  cmake_path(GET library PARENT_PATH folder)
  list(APPEND dll_folders ${folder} ${folder}/../bin)
endforeach()
configure_file(${CMAKE_CURRENT_LIST_DIR}/WindowsLibraries.cmake.in ${made}/WindowsLibraries.cmake @ONLY)
install(SCRIPT ${made}/WindowsLibraries.cmake)

set(CPACK_GENERATOR ZIP)
set(CPACK_SYSTEM_NAME windows)
set(CPACK_STRIP_FILES ON)
