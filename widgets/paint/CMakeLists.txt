# SPDX-License-Identifier: GPL-3.0-or-later
# Turns a picture into pixels. It runs for each shape, so it is optimised.

raftarium_precompiled(painting_headers Painting.h LINKS Qt6::Widgets Qt6::Svg)
raftarium_library(widgets_paint PRECOMPILED painting_headers LINKS widgets_shipped Qt6::Widgets)
