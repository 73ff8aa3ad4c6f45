// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QPushButton>

/// A button for one answer of a multiple-choice question.
namespace raftarium {

/// A button with a key beside a text, which can take several lines. It stays pressed while it is chosen.
class ChoiceButton : public QPushButton {
    Q_OBJECT
public:
    ChoiceButton(const QString& key, const QString& text, QWidget* parent = nullptr);

    /// Shows a sign in place of the key, unless it is empty.
    void showVerdict(const QString& sign, bool isWrong);

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }
    [[nodiscard]] bool hasHeightForWidth() const override { return true; }
    [[nodiscard]] int heightForWidth(int width) const override;
};

} // namespace raftarium
