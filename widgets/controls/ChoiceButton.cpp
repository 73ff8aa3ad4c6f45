// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/ChoiceButton.h"

#include "widgets/controls/Setup.h"

#include <QLabel>
#include <QStyle>

// The text is a label on the button, because a button's own text cannot wrap.

namespace raftarium {

ChoiceButton::ChoiceButton(const QString& key, const QString& text, QWidget* parent) : QPushButton(parent) {
    setCheckable(true);
    setAutoDefault(false);
    setAccessibleName(text);
    setProperty("choice", true);
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    auto* row = makeRow(this, {10, 7, 10, 7}, 10);
    auto* keyLabel = styled("keySign", new QLabel(key));
    keyLabel->setAlignment(Qt::AlignCenter);
    auto* words = new QLabel(text);
    words->setWordWrap(true);
    row->addWidget(keyLabel, 0, Qt::AlignTop);
    row->addWidget(words, 1);
    for (QLabel* label : {keyLabel, words})
        label->setAttribute(Qt::WA_TransparentForMouseEvents);
}

void ChoiceButton::showVerdict(const QString& sign, bool isWrong) {
    if (!sign.isEmpty())
        findChild<QLabel*>()->setText(sign);
    for (QLabel* label : findChildren<QLabel*>()) {
        label->setProperty("trouble", isWrong);
        label->style()->polish(label);
    }
}

QSize ChoiceButton::sizeHint() const { return {layout()->minimumSize().width(), heightForWidth(width())}; }

int ChoiceButton::heightForWidth(int width) const { return layout()->heightForWidth(width); }

} // namespace raftarium
