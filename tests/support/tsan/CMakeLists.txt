# SPDX-License-Identifier: GPL-3.0-or-later
# Goes into every program that starts jobs, the product too.

add_library(qt_under_tsan OBJECT UnseenQt.cpp)
target_link_libraries(qt_under_tsan PRIVATE raftarium_flags Qt6::Core)
target_link_libraries(widgets_jobs INTERFACE $<TARGET_OBJECTS:qt_under_tsan>)
target_link_options(widgets_jobs INTERFACE LINKER:--wrap=_ZN11QThreadPool5startEP9QRunnablei LINKER:--wrap=_ZN20QFutureInterfaceBaseD2Ev)
