// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QColor>
#include <QIcon>

/// Icons for buttons, drawn in the theme's colours at any size.
namespace raftarium {

enum class Icon { play, pause, forward, back, next, previous, toStart, toEnd, hidden };

/// The icon in `color`, or in `disabled` on a disabled control.
QIcon makeIcon(Icon icon, const QColor& color, const QColor& disabled);

} // namespace raftarium
