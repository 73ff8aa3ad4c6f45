// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/commands/Workspace.h"

#include <QScrollArea>

class QBoxLayout;
class QLabel;

namespace raftarium {

/// A few things to try, which tick themselves off, and the ways into the library.
class StartPanel : public QScrollArea {
    Q_OBJECT

public:
    /// The workspace must outlive this object.
    explicit StartPanel(const Workspace& work);

signals:
    void introductionWanted();
    void paperWanted();
    void lecturesWanted();
    void lessonWanted(std::uint32_t number);
    void fileWanted(const QString& path);

protected:
    void showEvent(QShowEvent* event) override;

private:
    void noteTries();
    void showTries();
    void fillWays();
    void addWay(const char* name, const QString& title, const QString& about, const std::function<void()>& go);

    const Workspace& work_;
    /// As `scene::triesDoneIn` gives them.
    unsigned done_;
    QWidget* tries_;
    QList<QLabel*> marks_;
    QList<QLabel*> texts_;
    QWidget* ways_;
};

} // namespace raftarium
