// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/live/LiveNotes.h"
#include "widgets/playback/Session.h"
#include "widgets/playback/ViewState.h"

#include <QWidget>

class QLabel;
class QPlainTextEdit;
class QToolButton;
class QTreeWidget;

/// The internal state of a live server.
namespace raftarium {

/// The variables of the selected server under their own names, and what it has printed. Without a selection, it shows
/// the server of the last event.
class OwnServerPanel : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    OwnServerPanel(const Session& session, const ViewState& view, LiveNotes& notes, QWidget* parent = nullptr);

private:
    void refresh();
    void showVariables(const LiveNotes::Server& server, const raft::Host& host);
    void showPrints(raft::ServerId server);

    const Session& session_;
    const ViewState& view_;
    LiveNotes& notes_;
    QLabel* title_;
    QLabel* end_;
    QTreeWidget* variables_;
    QLabel* printsTitle_;
    QToolButton* allServers_;
    QPlainTextEdit* prints_;
};

} // namespace raftarium
