# SPDX-License-Identifier: GPL-3.0-or-later
raftarium_library(app_storage MOC PRECOMPILED widget_headers LINKS app_theme widgets_lessons)
