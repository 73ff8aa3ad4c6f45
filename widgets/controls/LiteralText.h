// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

namespace raftarium {

/// Qt takes tags in labels and tooltips for markup, and an ampersand in menus and buttons for a key. Names, commands
/// and captions come from users, so this watches the whole application and lets every text appear as it is. A label
/// that wants markup sets Qt::RichText, and escapes what it inserts.
class LiteralText : public QObject {
public:
    explicit LiteralText(QObject* parent = nullptr);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
};

} // namespace raftarium
