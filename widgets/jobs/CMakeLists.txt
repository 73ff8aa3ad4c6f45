# SPDX-License-Identifier: GPL-3.0-or-later
raftarium_library(widgets_jobs PRECOMPILED widget_headers LINKS widgets_shipped Qt6::Concurrent)
