// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/lessons/Notices.h"

#include <QFrame>

class QLabel;
class QPushButton;

/// What `raftarium check` would say about the lesson or lecture that was opened.
namespace raftarium {

/// A bar above the stage, which is there only while it has notices. A message in the status line would be gone before
/// anybody has looked up its line.
class NoticeBar : public QFrame {
    Q_OBJECT

public:
    NoticeBar();

    /// With `canConfirm`, a button offers to settle the notices about version 1.0.0.
    void setNotices(const QString& path, std::vector<raft::FileNotice> notices, bool canConfirm);

signals:
    void confirmWanted();

private:
    void refresh();

    QLabel* text_;
    QPushButton* next_;
    QPushButton* confirm_;
    QString name_;
    std::vector<raft::FileNotice> notices_;
    std::size_t at_ = 0;
    bool canConfirm_ = false;
};

} // namespace raftarium
