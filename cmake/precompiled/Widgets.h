// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// What most sources with Qt include.

#include "raftcore/lesson/PlayedLesson.h"
#include "widgets/controls/Setup.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/playback/Player.h"
#include "widgets/playback/Session.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/stage/Stage.h"

#include <QtWidgets/QtWidgets>
