// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDialog>

class QListWidget;

namespace raftarium {

/// Shows the manual, whose pages and pictures are inside the program.
class ManualWindow : public QDialog {
    Q_OBJECT

public:
    explicit ManualWindow(QWidget* parent);

    void bringUp();

private:
    class Browser;

    void follow(const QUrl& link);

    QListWidget* contents_;
    Browser* browser_;
};

} // namespace raftarium
