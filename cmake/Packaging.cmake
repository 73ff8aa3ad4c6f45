# SPDX-License-Identifier: GPL-3.0-or-later
# What is installed and packed on every system. The system's file in packaging/ adds the rest, and names the folders
# `documentation`, `data` and `web`; widgets/export/BrowserProgram.cpp looks in the last.

set(id org.raftarium.Raftarium)
set(desktop ${PROJECT_SOURCE_DIR}/resources/desktop)
set(icons ${PROJECT_SOURCE_DIR}/resources/icons)
set(made ${PROJECT_BINARY_DIR}/installed)
file(MAKE_DIRECTORY ${made})

# Whoever has the program has the notices of all whose work is in it. In Debian's form, a line of a licence is indented
# and an empty one has a full stop.
file(READ ${PROJECT_SOURCE_DIR}/resources/fonts/OFL.txt font_licence)
string(STRIP "${font_licence}" font_licence)
foreach(pass RANGE 1)
  string(REPLACE "\n\n" "\n.\n" font_licence "${font_licence}")
endforeach()
string(REPLACE "\n" "\n " font_licence " ${font_licence}")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS
  ${PROJECT_SOURCE_DIR}/resources/fonts/OFL.txt ${desktop}/${id}.metainfo.xml)
configure_file(${desktop}/copyright.in ${made}/copyright @ONLY)

# For packages that carry Qt: its plugins, and its own words, such as "Cancel", in our languages.
set(CPACK_RAFTARIUM_QT_PLUGINS ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_PLUGINS})
file(GLOB CPACK_RAFTARIUM_QT_TRANSLATIONS RELATIVE ${PROJECT_SOURCE_DIR}/translations ${PROJECT_SOURCE_DIR}/translations/*.ts)
list(TRANSFORM CPACK_RAFTARIUM_QT_TRANSLATIONS REPLACE "raftarium(.*)ts" "${QT6_INSTALL_PREFIX}/${QT6_INSTALL_TRANSLATIONS}/qtbase\\1qm")

set(CPACK_PACKAGE_NAME raftarium)
include(${CMAKE_CURRENT_LIST_DIR}/packaging/${raftarium_system}.cmake)

if(RAFTARIUM_WEB)
  install(FILES ${raftarium_web_folder}/program.wasm.gz ${raftarium_web_folder}/version.txt DESTINATION ${web})
  install(DIRECTORY ${raftarium_web_folder}/scripts DESTINATION ${web})
endif()
install(FILES ${PROJECT_SOURCE_DIR}/resources/schema/raftarium-1.schema.json
  DESTINATION ${data}/schema)
# People's editors know it by its first name too.
install(FILES ${PROJECT_SOURCE_DIR}/resources/schema/raftarium-1.schema.json RENAME raftarium-1.0.schema.json
  DESTINATION ${data}/schema)
install(FILES ${PROJECT_SOURCE_DIR}/LICENSE ${PROJECT_SOURCE_DIR}/README.md ${PROJECT_SOURCE_DIR}/README.zh.md
  ${PROJECT_SOURCE_DIR}/CHANGELOG.md ${made}/copyright DESTINATION ${documentation})
install(DIRECTORY ${PROJECT_SOURCE_DIR}/resources/screenshots DESTINATION ${documentation}/resources)
install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs DESTINATION ${documentation})
include(CPack)
