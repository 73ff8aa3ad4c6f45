// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLabel>

/// Text that shrinks when space is short.
namespace raftarium {

/// A single-line label that is elided with "…" if space is short; the full text is then its tool tip. With word wrap it
/// is an ordinary label.
class ElidedLabel : public QLabel {
    Q_OBJECT

public:
    using QLabel::QLabel;

    /// Whether to show nothing instead of a part of the text.
    void setWhole(bool whole) { isWhole_ = whole; }

    [[nodiscard]] QSize minimumSizeHint() const override;
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    bool isWhole_ = false;
};

} // namespace raftarium
