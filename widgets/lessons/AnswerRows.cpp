// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/lessons/AnswerRows.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QLineEdit>

namespace raftarium {

AnswerRows::AnswerRows() {
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins({});
    grid->setSizeConstraint(QLayout::SetMinimumSize);
    for (int row = 0; row < static_cast<int>(kMost); ++row) {
        auto* field = new QLineEdit;
        field->setObjectName(QStringLiteral("ownAnswer%1").arg(row + 1));
        field->setPlaceholderText(tr("Answer %1").arg(row + 1));
        field->setAccessibleName(field->placeholderText());
        auto* tick = new QCheckBox(tr("correct"));
        tick->setObjectName(QStringLiteral("ownAnswerTick%1").arg(row + 1));
        tick->setAccessibleName(tr("Answer %1 is correct").arg(row + 1));
        grid->addWidget(field, row, 0);
        grid->addWidget(tick, row, 1);
        connect(field, &QLineEdit::textEdited, this, &AnswerRows::showRows);
        connect(field, &QLineEdit::textEdited, this, &AnswerRows::changed);
        connect(tick, &QCheckBox::clicked, this, &AnswerRows::changed);
        rows_.emplace_back(field, tick);
    }
    showRows();
}

void AnswerRows::setAnswers(const std::vector<Answer>& answers) {
    for (std::size_t row = 0; row < rows_.size(); ++row) {
        rows_[row].first->setText(row < answers.size() ? answers[row].label : QString());
        rows_[row].second->setChecked(row < answers.size() && answers[row].isRight);
    }
    showRows();
}

std::vector<AnswerRows::Answer> AnswerRows::answers() const {
    std::vector<Answer> all;
    all.reserve(rows_.size());
    for (const auto& [field, tick] : rows_)
        all.push_back({field->text().trimmed(), tick->isChecked()});
    return all;
}

void AnswerRows::showRows() {
    std::size_t shown = 2;
    for (std::size_t row = 0; row < rows_.size(); ++row)
        shown = rows_[row].first->text().isEmpty() ? shown : row + 2;
    for (std::size_t row = 0; row < rows_.size(); ++row) {
        rows_[row].first->setVisible(row < shown);
        rows_[row].second->setVisible(row < shown);
    }
}

} // namespace raftarium
