# SPDX-License-Identifier: GPL-3.0-or-later
# Run by CPack: copies Qt and the licences into the bundle, and signs the result without a certificate, as Apple's processors demand.

cmake_policy(VERSION 4.4)
set(bundle ${CPACK_TEMPORARY_DIRECTORY}/Raftarium.app)
# The command line draws with this plugin, which macdeployqt leaves out.
file(REAL_PATH ${CPACK_RAFTARIUM_QT_PLUGINS}/platforms/libqoffscreen.dylib offscreen)
file(COPY ${offscreen} DESTINATION ${bundle}/Contents/PlugIns/platforms NO_SOURCE_PERMISSIONS)
execute_process(COMMAND ${CPACK_RAFTARIUM_DEPLOY} ${bundle} -libpath=${CPACK_RAFTARIUM_QT_LIBRARIES}
  -executable=${bundle}/Contents/PlugIns/platforms/libqoffscreen.dylib COMMAND_ERROR_IS_FATAL ANY)
file(WRITE ${bundle}/Contents/Resources/qt.conf "[Paths]\nPlugins = PlugIns\nTranslations = Resources/translations\n")

# macdeployqt only logs a library that it cannot find, and on the Mac that built it, the app would take Homebrew's.
set(frameworks ${bundle}/Contents/Frameworks)
file(GLOB_RECURSE binaries ${bundle}/Contents/*)
list(FILTER binaries INCLUDE REGEX "\\.dylib$|/MacOS/[^/]+$|/Versions/A/Qt[^/.]+$")
foreach(binary IN LISTS binaries)
  cmake_path(GET binary PARENT_PATH folder)
  execute_process(COMMAND otool -l ${binary} OUTPUT_VARIABLE commands COMMAND_ERROR_IS_FATAL ANY)
  string(REGEX MATCHALL "LC_(LOAD|REEXPORT)_DYLIB\n[^\n]*\n[^\n]*" references "${commands}")
  list(TRANSFORM references REPLACE ".*\n *name (.*) \\(offset.*" "\\1")
  list(FILTER references EXCLUDE REGEX "^/(usr/lib|System)/")
  foreach(reference IN LISTS references)
    string(REPLACE @rpath ${frameworks} path ${reference})
    string(REPLACE @executable_path ${bundle}/Contents/MacOS path ${path})
    string(REPLACE @loader_path ${folder} path ${path})
    cmake_path(IS_PREFIX bundle ${path} NORMALIZE is_inside)
    if(NOT is_inside OR NOT EXISTS ${path})
      message(FATAL_ERROR "${binary} needs ${reference}, which is not in the bundle")
    endif()
  endforeach()
endforeach()

# Homebrew keeps the licence of a formula at the top of its folder. Qt is passed on under the GPL, whose text is our own licence.
set(documentation ${bundle}/Contents/Resources/doc)
file(COPY ${documentation}/LICENSE DESTINATION ${documentation}/licences/qt)
execute_process(COMMAND brew --prefix OUTPUT_VARIABLE homebrew OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
file(GLOB libraries RELATIVE ${frameworks} ${frameworks}/*)
foreach(library IN LISTS libraries)
  file(GLOB origins RELATIVE ${homebrew}/opt ${homebrew}/opt/*/lib/${library})
  string(REGEX MATCH "^[^/]+" formula "${origins}")
  file(GLOB texts RELATIVE ${homebrew}/opt/${formula} ${homebrew}/opt/${formula}/*)
  list(FILTER texts INCLUDE REGEX "LICEN[CS]E|[Ll]icen[cs]e|COPY|NOTICE|GPL")
  if(NOT texts AND NOT library MATCHES ^Qt)
    message(FATAL_ERROR "No licence was found for ${library} in ${homebrew}/opt/${formula}")
  endif()
  list(TRANSFORM texts PREPEND ${homebrew}/opt/${formula}/)
  file(COPY ${texts} DESTINATION ${documentation}/licences/${formula} NO_SOURCE_PERMISSIONS)
endforeach()
file(CREATE_LINK Raftarium.app/Contents/Resources/doc/licences ${CPACK_TEMPORARY_DIRECTORY}/Licences SYMBOLIC)

execute_process(COMMAND codesign --force --deep --sign - ${bundle} COMMAND_ERROR_IS_FATAL ANY)
