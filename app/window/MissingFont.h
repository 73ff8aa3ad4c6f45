// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/controls/MessageBox.h"
#include "widgets/text/Languages.h"

namespace raftarium {

/// Tells why the window does not speak Chinese.
inline void tellOfMissingFont(QWidget& window) {
    auto* box = makeMessageBox("missingFont", QMessageBox::Information, QStringLiteral("Raftarium"),
                               QString::fromLatin1(kChineseFontIsMissing), &window);
    box->setStandardButtons(QMessageBox::Ok);
    box->setTextInteractionFlags(Qt::TextSelectableByMouse);
    box->open();
}

} // namespace raftarium
