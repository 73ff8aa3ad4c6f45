// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// What most sources that paint include.

#include "widgets/paint/PicturePainter.h"
#include "widgets/playback/Session.h"
#include "widgets/scene/stage/Stage.h"

#include <QPainter>
#include <QWidget>
