// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace raftarium {

/// Corrects what a PDF of Qt's says its Chinese characters are, so that readers can find and copy them.
/// A font has one glyph for a character such as 文 and for the radical of that shape, and Qt names the radical.
QByteArray searchable(QByteArray pdf);

} // namespace raftarium
