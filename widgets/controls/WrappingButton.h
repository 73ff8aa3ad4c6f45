// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QPushButton>

/// A button for long texts.
namespace raftarium {

/// Wraps its text instead of cutting it off.
class WrappingButton : public QPushButton {
public:
    explicit WrappingButton(const QString& text, QWidget* parent = nullptr);

    [[nodiscard]] QSize minimumSizeHint() const override;
    [[nodiscard]] bool hasHeightForWidth() const override { return true; }
    [[nodiscard]] int heightForWidth(int width) const override;

protected:
    void initStyleOption(QStyleOptionButton* option) const override;

private:
    [[nodiscard]] QSize frameSize() const;
    [[nodiscard]] QString textFor(int width) const;
};

} // namespace raftarium
