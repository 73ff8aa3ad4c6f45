# SPDX-License-Identifier: GPL-3.0-or-later
# CPack runs this on the files of the package before it packs them: what Debian wants otherwise than `cmake --install`.

if(NOT CPACK_GENERATOR STREQUAL DEB)
  return()
endif()
set(documentation ${CPACK_TEMPORARY_DIRECTORY}/usr/share/doc/raftarium)

# Every Debian has the text of the licence already.
file(REMOVE ${documentation}/LICENSE)

# A changelog in Debian's own form. With SOURCE_DATE_EPOCH, this is the time that it says.
string(TIMESTAMP date "%a, %d %b %Y %H:%M:%S +0000" UTC)
file(WRITE ${documentation}/changelog "raftarium (${CPACK_PACKAGE_VERSION}) unstable; urgency=medium

  * What changed for users is in CHANGELOG.md.

 -- ${CPACK_PACKAGE_CONTACT}  ${date}
")
execute_process(COMMAND gzip -9n ${documentation}/changelog COMMAND_ERROR_IS_FATAL ANY)
