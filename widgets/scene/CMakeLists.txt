# SPDX-License-Identifier: GPL-3.0-or-later
# What a moment looks like, as shapes and words, without Qt.
#   picture/   shapes, colours and text measures. Each folder includes only those above it
#   frame/     what is known at a moment
#   logs/      logs as rows of cells, for the stage and the table alike
#   stage/     all that is drawn on the stage
#   words/     the same as text
#   overtime/  the diagrams over time
#   panels/    the table of logs, the board, the timeline strip and cards
#   sheet/     several pictures on one, as videos and pages show them

raftarium_library(widgets_scene PRECOMPILED core_headers LINKS raftcore_exercises raftcore_library raftcore_story)
