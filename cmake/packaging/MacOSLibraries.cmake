# SPDX-License-Identifier: GPL-3.0-or-later
# Run by CPack: copies Qt into the bundle, and signs the result without a certificate, as Apple's processors demand.

set(bundle ${CPACK_TEMPORARY_DIRECTORY}/Raftarium.app)
# The command line draws with this plugin, which macdeployqt leaves out.
file(REAL_PATH ${CPACK_RAFTARIUM_QT_PLUGINS}/platforms/libqoffscreen.dylib offscreen)
file(COPY ${offscreen} DESTINATION ${bundle}/Contents/PlugIns/platforms NO_SOURCE_PERMISSIONS)
execute_process(COMMAND ${CPACK_RAFTARIUM_DEPLOY} ${bundle} -libpath=${CPACK_RAFTARIUM_QT_LIBRARIES}
  -executable=${bundle}/Contents/PlugIns/platforms/libqoffscreen.dylib COMMAND_ERROR_IS_FATAL ANY)
file(WRITE ${bundle}/Contents/Resources/qt.conf "[Paths]\nPlugins = PlugIns\nTranslations = Resources/translations\n")
execute_process(COMMAND codesign --force --deep --sign - ${bundle} COMMAND_ERROR_IS_FATAL ANY)
