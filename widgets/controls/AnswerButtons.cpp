// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/AnswerButtons.h"

#include <QPushButton>

// Since Qt 6.5, the tab order is reset to the buttons' positions whenever they are laid out.

namespace raftarium {

AnswerButtons::AnswerButtons(const QString& yes, QDialog* dialog)
    : QDialogButtonBox(Cancel, dialog)
    , yes_(addButton(yes, AcceptRole)) {
    yes_->setDefault(true);
    connect(this, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    connect(this, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
}

void AnswerButtons::changeEvent(QEvent* event) {
    QDialogButtonBox::changeEvent(event);
    putYesFirst();
}

void AnswerButtons::showEvent(QShowEvent* event) {
    QDialogButtonBox::showEvent(event);
    putYesFirst();
}

void AnswerButtons::putYesFirst() { setTabOrder(yes_, button(Cancel)); }

} // namespace raftarium
