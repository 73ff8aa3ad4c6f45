// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/CoveringPage.h"

#include <QKeyEvent>

namespace raftarium {

CoveringPage::CoveringPage(const char* name, QWidget* window) : QWidget(window) {
    setObjectName(QString::fromLatin1(name));
    setAttribute(Qt::WA_StyledBackground);
    resizeWithParent(*this);
    // This page takes Find and all keys without Ctrl or Alt, except F1.
    claimKeys(*this, [](const QKeyEvent& key) {
        const bool isPlain = (key.modifiers() & (Qt::ControlModifier | Qt::AltModifier)) == 0;
        return (isPlain && key.key() != Qt::Key_F1) || key.matches(QKeySequence::Find);
    });
    hide();
}

void CoveringPage::cover() {
    setGeometry(parentWidget()->rect());
    show();
    raise();
}

} // namespace raftarium
