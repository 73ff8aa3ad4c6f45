// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLabel>

/// Text that changes constantly.
namespace raftarium {

/// A single-line label whose text can change many times a second. It is as large as its text, and triggers a new layout
/// only when its size changes.
class LiveLabel : public QLabel {
    Q_OBJECT

public:
    void showText(const QString& text);

protected:
    void changeEvent(QEvent* event) override;
};

} // namespace raftarium
