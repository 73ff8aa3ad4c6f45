// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Session.h"
#include "widgets/playback/ViewState.h"

#include <QLineEdit>
#include <QStringList>

class QStringListModel;
class QToolButton;

/// Commands for the replicated store.
namespace raftarium {

/// A line for entering commands: Enter sends them to the leader, Shift+Enter to the selected server. Up and Down recall
/// earlier commands, and words are completed. While it is empty, Enter sends what it suggests, and the keys that step
/// and play go to the window.
class CommandField : public QLineEdit {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    CommandField(Session& session, const ViewState& view, QWidget* parent = nullptr);

    /// The hint in the field that says where Enter sends the command.
    [[nodiscard]] QString destination() const;

public slots:
    /// Takes the focus. Enter then sends the command to this server, or to the leader if 0.
    void openFor(raft::ServerId server);
    /// Sends what is typed, or else what it proposes, to this server; 0 means the leader.
    void submit(raft::ServerId server);

signals:
    /// The result of the last command, or why it could not be submitted.
    void answered(const QString& answer);
    /// The user is done with the field.
    void left();

protected:
    bool event(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    void recall(int step);
    void lookForAnswer();
    [[nodiscard]] QStringList candidates() const;
    void makeRoom();

    Session& session_;
    const ViewState& view_;
    QStringListModel* completions_;
    QToolButton* send_;
    QStringList history_;
    /// The history line being shown; the size of the history if none.
    qsizetype recalled_ = 0;
    /// The server to which Enter sends the command; 0 means the leader.
    raft::ServerId target_ = 0;
    /// The request whose result is awaited; 0 if none.
    std::uint64_t request_ = 0;
    /// What was last said about that request.
    QString outcome_;
};

} // namespace raftarium
