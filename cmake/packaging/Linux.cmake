# SPDX-License-Identifier: GPL-3.0-or-later
# What is installed on Linux, and how CPack makes a Debian package or a portable archive of it.

set(documentation ${CMAKE_INSTALL_DATADIR}/doc/raftarium)
set(data ${CMAKE_INSTALL_DATADIR}/raftarium)
cmake_path(REPLACE_FILENAME CMAKE_INSTALL_BINDIR share/raftarium/web OUTPUT_VARIABLE web)
raftarium_place_web(${PROJECT_BINARY_DIR}/share/raftarium/web)

# The program itself knows its options: whenever it is linked, it writes its manual page and its completion. A leak of a
# library is no reason to have none.
add_custom_command(TARGET raftarium POST_BUILD
  COMMAND ${CMAKE_COMMAND} -E env ASAN_OPTIONS=detect_leaks=0 $<TARGET_FILE:raftarium> --man > raftarium.1
  COMMAND gzip -9nf raftarium.1
  COMMAND ${CMAKE_COMMAND} -E env ASAN_OPTIONS=detect_leaks=0 $<TARGET_FILE:raftarium> --completion > raftarium
  WORKING_DIRECTORY ${made} COMMENT "Writing the manual page and the completion" VERBATIM)

# Desktops take the icon of the nearest size as it is; the program and its files have one each.
set(file_icon application-vnd.raftarium+json)
set(drawings ${icons}/raftarium-small.svg ${icons}/raftarium.svg ${icons}/raft-file.svg)
add_custom_command(OUTPUT ${made}/icons/drawn DEPENDS draw_icons ${drawings}
  COMMAND ${CMAKE_COMMAND} -E env ASAN_OPTIONS=detect_leaks=0
    $<TARGET_FILE:draw_icons> ${made}/icons/hicolor apps ${id} ${icons}/raftarium-small.svg ${icons}/raftarium.svg
  COMMAND ${CMAKE_COMMAND} -E env ASAN_OPTIONS=detect_leaks=0
    $<TARGET_FILE:draw_icons> ${made}/icons/hicolor mimetypes ${file_icon} ${icons}/raft-file.svg ${icons}/raft-file.svg
  COMMAND ${CMAKE_COMMAND} -E touch ${made}/icons/drawn
  COMMENT "Drawing the icons" VERBATIM)
add_custom_target(icons DEPENDS ${made}/icons/drawn)
add_dependencies(raftarium icons)

install(TARGETS raftarium RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
install(FILES ${made}/raftarium.1.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
install(FILES ${made}/raftarium DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
install(FILES ${desktop}/${id}.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications)
install(FILES ${desktop}/${id}.metainfo.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo)
install(FILES ${desktop}/raftarium.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/mime/packages)
install(DIRECTORY ${made}/icons/hicolor DESTINATION ${CMAKE_INSTALL_DATADIR}/icons)
install(FILES ${icons}/raftarium.svg RENAME ${id}.svg
  DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps)
install(FILES ${icons}/raft-file.svg RENAME ${file_icon}.svg
  DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/mimetypes)
# Desktops read tables of types and of who opens them; a package has its system bring them up to date.
install(CODE [[
  if(NOT DEFINED ENV{DESTDIR} AND NOT CMAKE_INSTALL_PREFIX MATCHES _CPack_Packages)
    execute_process(COMMAND update-mime-database ${CMAKE_INSTALL_PREFIX}/share/mime OUTPUT_QUIET ERROR_QUIET)
    execute_process(COMMAND update-desktop-database ${CMAKE_INSTALL_PREFIX}/share/applications OUTPUT_QUIET ERROR_QUIET)
  endif()
]])

# What the package says of itself is what software centres show: the first paragraph there.
file(READ ${desktop}/${id}.metainfo.xml metainfo)
string(REGEX MATCH "<p>([^<]+)</p>" paragraph "${metainfo}")
string(REGEX REPLACE "\n +" "\n" paragraph "${CMAKE_MATCH_1}")
string(STRIP "${paragraph}" CPACK_PACKAGE_DESCRIPTION)

set(CPACK_GENERATOR DEB)
# The project has no address: this one can never belong to anybody.
set(CPACK_PACKAGE_CONTACT "The Raftarium contributors <contributors@raftarium.invalid>")
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION education)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
# Without them there is a window: ffmpeg encodes videos, Chinese needs a font, and Qt has its own words in other
# languages and a way to Wayland in packages of their own.
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "ffmpeg, fonts-noto-cjk, qt6-translations-l10n, qt6-wayland")
# Nothing links the plugins for SVG, which newer releases have in a package of their own.
set(CPACK_DEBIAN_PACKAGE_DEPENDS "qt6-svg-plugins | libqt6svg6 (<< 6.7.2-5~)")

# The archive has the same program, linked once more. An RPATH, unlike a RUNPATH, also serves the libraries of libraries and
# plugins. Unlike LD_LIBRARY_PATH, it does not pass on to the programs that ours starts.
raftarium_program(raftarium_portable EXCLUDE_FROM_ALL)
target_link_options(raftarium_portable PRIVATE LINKER:--disable-new-dtags,--strip-all)
set_target_properties(raftarium_portable PROPERTIES BUILD_WITH_INSTALL_RPATH ON INSTALL_RPATH $ORIGIN/../lib)
set(CPACK_RAFTARIUM_PORTABLE ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/raftarium_portable)
set(CPACK_SYSTEM_NAME linux-${CMAKE_SYSTEM_PROCESSOR})
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_LIST_DIR}/DebianFiles.cmake ${CMAKE_CURRENT_LIST_DIR}/PortableFiles.cmake)
