// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/ExportSource.h"

#include <QListWidget>

/// The steps of a run in the export dialog.
namespace raftarium {

/// Each step has a tick, and a text that can be edited. The list changes nothing itself: it says what the user wants.
class ExportStepList : public QListWidget {
    Q_OBJECT

public:
    ExportStepList();

    /// Keeps the selected step and a text that is being typed, as far as they are still there.
    void showSteps(ExportedSteps steps);
    /// Null if none is selected.
    [[nodiscard]] const ExportedStep* selected() const;
    /// Takes a text that is being typed.
    void finishEditing();

signals:
    /// Nothing means that the program's proposal holds again.
    void tickWanted(const raft::Moment& moment, std::optional<bool> isShown);
    /// An empty text gives the step the program's words back. The next step comes `lasts` events later; 0 if none does.
    void captionWanted(const raft::Moment& moment, const QString& text, raft::EventIndex lasts);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void followItem(QListWidgetItem* item);

    ExportedSteps steps_;
};

} // namespace raftarium
