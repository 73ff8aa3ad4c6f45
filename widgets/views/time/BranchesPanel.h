// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Session.h"
#include "widgets/playback/ViewState.h"

#include <QWidget>

#include <optional>

class QLabel;
class QPushButton;
class QTreeWidget;
class QTreeWidgetItem;

/// The branches of a run as a list.
namespace raftarium {

class ThrottledUpdate;

/// Lists each branch under its parent; switches to, renames, removes and restores branches, and shows where two of them
/// diverge.
class BranchesPanel : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    BranchesPanel(Session& session, const ViewState& view, QWidget* parent = nullptr);

    /// The branch selected in the list, if any.
    [[nodiscard]] std::optional<raft::BranchId> chosen() const;
    /// The text about where the selected branch and the current one diverge.
    [[nodiscard]] QString comparison() const;

public slots:
    /// Selects a branch, and compares it with the current one.
    void choose(raft::BranchId branch);
    /// Opens the editor for a branch's name.
    void rename(raft::BranchId branch);

signals:
    /// Why something failed, in words.
    void statusMessage(const QString& message);
    void menuWanted(raft::BranchId branch, const QPoint& globalPlace);

private:
    void prepareList();
    QWidget* makeButtons();
    /// The field in which a branch is being renamed; null if there is none.
    [[nodiscard]] QWidget* nameField() const;
    void fill();
    void editName();
    void finishRename(const QTreeWidgetItem& item);
    void showBranch();
    void removeBranch();
    void refreshButtons();
    void compare();
    [[nodiscard]] QString eventLine(raft::BranchId branch, raft::EventIndex event) const;

    Session& session_;
    const ViewState& view_;
    QTreeWidget* list_;
    /// The run whose branches are listed.
    raft::RunId run_;
    QPushButton* show_ = nullptr;
    QPushButton* rename_ = nullptr;
    QPushButton* remove_ = nullptr;
    QPushButton* back_ = nullptr;
    QLabel* comparison_;
    ThrottledUpdate* updater_;
    /// True while the list is being filled, so that those changes do not count as edits.
    bool filling_ = false;
    /// True while a new name is being applied: the list's editor still uses the item.
    bool renaming_ = false;
};

} // namespace raftarium
