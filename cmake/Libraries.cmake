# SPDX-License-Identifier: GPL-3.0-or-later
# The libraries of others, found before anything is declared.

find_package(nlohmann_json REQUIRED)
find_package(ZLIB REQUIRED)
# It comes with a file for pkg-config alone.
find_path(RAFTARIUM_PCRE2_HEADERS pcre2.h REQUIRED)
find_library(RAFTARIUM_PCRE2 pcre2-8 REQUIRED)
# Its packages for CMake have different names in different versions.
find_path(RAFTARIUM_MD4C_HEADERS md4c-html.h REQUIRED)
find_library(RAFTARIUM_MD4C md4c REQUIRED)
find_library(RAFTARIUM_MD4C_HTML md4c-html REQUIRED)

if(RAFTARIUM_GUI)
  find_path(RAFTARIUM_MINIZIP_HEADERS minizip/zip.h REQUIRED)
  find_library(RAFTARIUM_MINIZIP minizip REQUIRED)
  set(raftarium_qt_parts Widgets Charts Svg Concurrent)
  if(raftarium_system STREQUAL Linux)
    list(APPEND raftarium_qt_parts DBus)
    set(raftarium_dbus Qt6::DBus)
  endif()
  if(RAFTARIUM_TESTS)
    list(APPEND raftarium_qt_parts Test)
  endif()
  # A build that left the window out by itself would pass its tests without it.
  find_package(Qt6 6.4 REQUIRED COMPONENTS ${raftarium_qt_parts})
  set(raftarium_qt_programs ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_BINS})
  if(QT_HOST_PATH)
    set(raftarium_qt_programs ${QT_HOST_PATH}/${QT6_HOST_INFO_BINDIR})
  endif()
  if(RAFTARIUM_TESTS)
    # Qt Test wants the absolute place of every test on the command line, for a macro that is not used here and that
    # would differ between a precompiled header and its users.
    get_target_property(raftarium_qt_test Qt6::Test INTERFACE_COMPILE_DEFINITIONS)
    list(FILTER raftarium_qt_test EXCLUDE REGEX "QT_TESTCASE_")
    set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS "${raftarium_qt_test}")
  endif()
endif()

if(RAFTARIUM_TESTS)
  find_package(GTest REQUIRED)
  # MSYS2 and Homebrew do not have it.
  find_package(rapidcheck QUIET)
endif()
if(RAFTARIUM_BENCH)
  find_package(benchmark REQUIRED)
endif()
