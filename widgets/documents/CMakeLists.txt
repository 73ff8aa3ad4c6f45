# SPDX-License-Identifier: GPL-3.0-or-later
raftarium_library(widgets_documents MOC PRECOMPILED widget_headers LINKS widgets_controls)
