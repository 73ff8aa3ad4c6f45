// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/paint/PicturePainter.h"

/// Links in the labels of panels.
namespace raftarium {

/// A link without an underline. The label reports `target` when it is clicked; `words` is plain text.
inline QString linkHtml(std::uint64_t target, const QString& words, scene::Color color) {
    return QStringLiteral("<a href='%1' style='color:%2; text-decoration:none'>%3</a>")
        .arg(target)
        .arg(toQColor(color).name(), words.toHtmlEscaped());
}

} // namespace raftarium
