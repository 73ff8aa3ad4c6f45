// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Player.h"
#include "widgets/playback/ViewState.h"
#include "widgets/views/time/TransportBar.h"

#include <QAction>
#include <QKeySequence>
#include <QList>
#include <QObject>

#include <functional>
#include <optional>

/// Everything that keys, menus and the tool bar do.
namespace raftarium {

/// One line in the list of keys.
struct KeyLine {
    QString group;
    QString keys;
    QString what;
};

/// Owns the program's commands and their keys. A key always has an effect: if the command is impossible, the status
/// line says why. Menus and buttons show it disabled instead, with the reason as tool tip.
class Commands : public QObject {
    Q_OBJECT

public:
    /// The arguments must outlive this object; keys work in `window`.
    Commands(Session& session, Player& player, ViewState& view, QWidget* window);

    [[nodiscard]] const TransportActions& transport() const { return transport_; }
    /// All keys, for the list that F1 opens.
    [[nodiscard]] const QList<KeyLine>& keys() const { return keys_; }

    /// An entry for menus or tool bars. When triggered, it performs the action that `make` returns. If `make` returns
    /// none, the entry is disabled and shows `whyNone` as the reason.
    QAction* offer(const QString& text, const QString& name, const std::function<std::optional<raft::Action>()>& make,
                   const QString& whyNone = {});
    /// An entry that calls `run`, with its keys; they appear in the list of keys unless the group is empty. Keys
    /// work wherever the focus is, except in text fields.
    QAction* command(const QString& group, const QString& text, const QList<QKeySequence>& keys,
                     std::function<void()> run);
    /// Sets whether the run is visible. While it is not, keys without Ctrl or Alt are disabled.
    void setRunShown(bool isShown);
    /// Like `command`, for letters that change the cluster: they work only on the stage, or with a selection
    /// and outside lists, so that stray typing changes nothing.
    QAction* stageCommand(const QString& group, const QString& text, const QList<QKeySequence>& keys,
                          std::function<void()> run);
    /// Lets a command say why it does nothing while a class sees the screen with the controls.
    [[nodiscard]] std::function<void()> unlessClassSees(std::function<void()> run);
    void setClassSeesControls(bool sees) { classSeesControls_ = sees; }
    /// Lists a key that a view handles itself.
    void listKey(const QString& group, const QString& keys, const QString& what) { keys_.append({group, keys, what}); }

    /// The action that stops the leader; none without a leader.
    [[nodiscard]] std::optional<raft::Action> stopLeader() const;

public slots:
    void stopOrRestartChosen();
    /// In front of a class, the key that stops a server means the leader if none is selected.
    void setPresenting(bool isPresenting) { isPresenting_ = isPresenting; }
    void timeOutChosen();
    void selectServer(int number);

    void say(const QString& news) { emit statusMessage(news); }

signals:
    /// A message for the status line, such as why a command did nothing.
    void statusMessage(const QString& news);

private:
    void makeTransport();

    Session& session_;
    Player& player_;
    ViewState& view_;
    bool isPresenting_ = false;
    bool classSeesControls_ = false;
    QWidget* window_;
    TransportActions transport_;
    /// Commands with keys that need neither Ctrl nor Alt.
    QList<QAction*> plain_;
    QList<KeyLine> keys_;
};

} // namespace raftarium
