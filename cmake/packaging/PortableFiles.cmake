# SPDX-License-Identifier: GPL-3.0-or-later
# CPack runs this on the files of the archive for Linux before it packs them: it adds Qt, what Qt needs, and their licences.

if(NOT CPACK_GENERATOR STREQUAL TGZ)
  return()
endif()
cmake_policy(VERSION 4.4)
set(top ${CPACK_TEMPORARY_DIRECTORY})

# Qt 6.10 has renamed this plugin.
set(wayland platforms/libqwayland-generic)
if(NOT EXISTS ${CPACK_RAFTARIUM_QT_PLUGINS}/${wayland}.so)
  set(wayland platforms/libqwayland)
endif()
set(plugins
  platforms/libqxcb platforms/libqoffscreen
  ${wayland} wayland-shell-integration/libxdg-shell
  # On GNOME, a window has a title bar only with both of these.
  wayland-decoration-client/libbradient wayland-graphics-integration-client/libqt-plugin-wayland-egl
  iconengines/libqsvgicon imageformats/libqsvg imageformats/libqjpeg imageformats/libqgif
  # For typing accents and Chinese.
  platforminputcontexts/libcomposeplatforminputcontextplugin platforminputcontexts/libibusplatforminputcontextplugin)
# Every desktop has these. They must fit its settings, or its own libraries need them and would get our older copy. Some desktops
# lack the small libraries that pass calls of OpenGL on to the driver, so the archive has those.
set(of_the_desktop
  c m dl rt pthread gcc_s "stdc[+][+]" z zstd pcre2-8 glib-2.0 dbus-1 uuid
  fontconfig freetype harfbuzz png16 X11 X11-xcb xcb wayland-client wayland-cursor wayland-egl)

file(COPY_FILE ${CPACK_RAFTARIUM_PORTABLE} ${top}/bin/raftarium)
file(CREATE_LINK bin/raftarium ${top}/raftarium SYMBOLIC)
set(resources ${CMAKE_CURRENT_LIST_DIR}/../../resources)
file(COPY_FILE ${resources}/desktop/portable.txt ${top}/README.txt)
# In the same place as in a clone, for the examples of the manual.
file(COPY ${resources}/scenarios DESTINATION ${top}/resources)
file(WRITE ${top}/bin/qt.conf "[Paths]\nPrefix = ..\nPlugins = lib/plugins\nTranslations = share/translations\n")
file(COPY ${CPACK_RAFTARIUM_QT_TRANSLATIONS} DESTINATION ${top}/share/translations)

set(modules "")
foreach(plugin IN LISTS plugins)
  cmake_path(GET plugin PARENT_PATH kind)
  file(COPY ${CPACK_RAFTARIUM_QT_PLUGINS}/${plugin}.so DESTINATION ${top}/lib/plugins/${kind})
  list(APPEND modules ${CPACK_RAFTARIUM_QT_PLUGINS}/${plugin}.so)
endforeach()

list(TRANSFORM of_the_desktop REPLACE ".+" "^lib\\0[.]so")
file(GET_RUNTIME_DEPENDENCIES EXECUTABLES ${CPACK_RAFTARIUM_PORTABLE} MODULES ${modules} RESOLVED_DEPENDENCIES_VAR libraries
  PRE_EXCLUDE_REGEXES ^ld-linux ${of_the_desktop})
foreach(library IN LISTS libraries)
  # One file under the name that is asked for, since a memory stick cannot hold links.
  cmake_path(GET library FILENAME name)
  file(COPY_FILE ${library} ${top}/lib/${name})
endforeach()

set(licences ${top}/licences)
file(COPY ${top}/share/doc/raftarium/copyright DESTINATION ${licences}/raftarium)
# The files of the packages refer to these texts.
file(COPY /usr/share/common-licenses DESTINATION ${licences})
set(packages "")
foreach(file IN LISTS libraries modules CPACK_RAFTARIUM_QT_TRANSLATIONS)
  # dpkg knows a file under /lib or under /usr/lib.
  file(REAL_PATH ${file} file)
  string(REGEX REPLACE "^/usr" "*" pattern ${file})
  execute_process(COMMAND dpkg-query --search ${pattern} OUTPUT_VARIABLE owner COMMAND_ERROR_IS_FATAL ANY)
  string(REGEX MATCH "^[^:]+" package "${owner}")
  list(APPEND packages ${package})
  file(MAKE_DIRECTORY ${licences}/${package})
  file(COPY_FILE /usr/share/doc/${package}/copyright ${licences}/${package}/copyright)
endforeach()
list(REMOVE_DUPLICATES packages)
execute_process(COMMAND dpkg-query --show [[--showformat=${Package}: apt-get source ${source:Package}=${source:Version}\n]] ${packages}
  OUTPUT_VARIABLE sources COMMAND_ERROR_IS_FATAL ANY)
cmake_host_system_information(RESULT system QUERY DISTRIB_PRETTY_NAME)
file(WRITE ${licences}/sources.txt "The libraries are unchanged files of these packages of ${system}.\n"
  "There, each command fetches the sources.\n\n${sources}")
