// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commands/Commands.h"

#include "raftcore/simulation/actions/ServerActions.h"
#include "widgets/controls/Entry.h"
#include "widgets/controls/Keyboard.h"
#include "widgets/scene/frame/Choices.h"
#include "widgets/views/stage/StageView.h"

#include <QApplication>
#include <QStringList>
#include <QWidget>

#include <algorithm>

// Commands are QActions; those on the cluster ask the core whether they are possible.

namespace raftarium {

Commands::Commands(Session& session, Player& player, ViewState& view, QWidget* window)
    : QObject(window)
    , session_(session)
    , player_(player)
    , view_(view)
    , window_(window) {
    makeTransport();
}

void Commands::makeTransport() {
    const QString group = tr("Time");
    const auto make = [&](const QString& text, const QKeySequence& keys, auto verb) {
        return command(group, text, {keys}, [this, verb] { (player_.*verb)(); });
    };
    transport_.play = make(tr("Play"), Qt::Key_Space, &Player::togglePlaying);
    transport_.play->setAutoRepeat(false);
    transport_.forward = make(tr("Step forward"), Qt::Key_Right, &Player::stepForward);
    transport_.back = make(tr("Step back"), Qt::Key_Left, &Player::stepBack);
    transport_.nextInteresting =
        make(tr("Next interesting event"), {Qt::CTRL | Qt::Key_Right}, &Player::stepToNextInteresting);
    transport_.previousInteresting =
        make(tr("Previous interesting event"), {Qt::CTRL | Qt::Key_Left}, &Player::stepToPreviousInteresting);
    transport_.toStart = make(tr("Go to the beginning"), Qt::Key_Home, &Player::goToStart);
    transport_.toEnd = make(tr("Go to the last known event"), Qt::Key_End, &Player::goToEnd);
}

static QString keysInWords(const QList<QKeySequence>& keys) {
    QStringList words;
    for (const QKeySequence& each : keys) {
        const QString word = keyName(each);
        if (!words.contains(word))
            words += word;
    }
    return words.join(QStringLiteral("  "));
}

/// Whether a key sequence moves or changes the run, as letters, arrows and the space bar do.
static bool isPlain(const QKeySequence& keys) {
    if (keys.isEmpty() || (keys[0].keyboardModifiers() & ~(Qt::ShiftModifier | Qt::KeypadModifier)) != 0)
        return false;
    const Qt::Key key = keys[0].key();
    return key != Qt::Key_Escape && (key < Qt::Key_F1 || key > Qt::Key_F35);
}

void Commands::setRunShown(bool isShown) {
    for (QAction* each : plain_)
        each->setEnabled(isShown);
}

QAction* Commands::command(const QString& group, const QString& text, const QList<QKeySequence>& keys,
                           std::function<void()> run) {
    auto* action = new QAction(text, this);
    for (const QKeySequence& each : keys)
        action->setShortcuts(action->shortcuts() + keysFor(each));
    const QString words = keysInWords(keys);
    action->setToolTip(words.isEmpty() ? text : tr("%1 (%2)", "a command and its keys").arg(text, words));
    connect(action, &QAction::triggered, this, [run = std::move(run)] { run(); });
    window_->addAction(action);
    if (std::any_of(keys.begin(), keys.end(), isPlain))
        plain_.append(action);
    if (!keys.isEmpty() && !group.isEmpty())
        keys_.append({group, words, text});
    return action;
}

QAction* Commands::stageCommand(const QString& group, const QString& text, const QList<QKeySequence>& keys,
                                std::function<void()> run) {
    QAction* action = command(group, text, keys, [this, run = std::move(run)] {
        const QWidget* focus = QApplication::focusWidget();
        const bool takesLetters = focus && (focus->inherits("QAbstractItemView") || focus->inherits("QComboBox"));
        if (qobject_cast<const StageView*>(focus) || (view_.selected() && !takesLetters))
            run();
        else
            emit statusMessage(tr("This key works only on the stage. Press Esc to go there."));
    });
    // Holding S down would stop and restart the server over and over.
    action->setAutoRepeat(false);
    return action;
}

std::function<void()> Commands::unlessClassSees(std::function<void()> run) {
    return [this, run = std::move(run)] {
        if (classSeesControls_)
            emit statusMessage(tr("That has to wait until Esc ends the presentation."));
        else
            run();
    };
}

QAction* Commands::offer(const QString& text, const QString& name,
                         const std::function<std::optional<raft::Action>()>& make, const QString& whyNone) {
    auto* entry = new QAction(text, this);
    entry->setObjectName(name);
    connect(entry, &QAction::triggered, this, [this, make] {
        if (const auto action = make())
            session_.act(*action);
    });
    const auto refresh = [this, entry, make, whyNone] {
        const auto action = make();
        enableUnless(*entry, action ? session_.whyNot(*action) : whyNone);
    };
    connect(&session_, &Session::momentChanged, entry, refresh);
    refresh();
    return entry;
}

std::optional<raft::Action> Commands::stopLeader() const {
    const raft::ServerId leader = session_.cluster().leader();
    return leader == 0 ? std::nullopt : std::optional<raft::Action>(raft::action::Stop{leader});
}

void Commands::stopOrRestartChosen() {
    const raft::Host* host = session_.cluster().findHost(view_.selectedServer());
    if (host)
        session_.act(scene::stopOrRestart(*host));
    else if (const auto stop = stopLeader(); stop && isPresenting_)
        session_.act(*stop);
    else
        emit statusMessage(tr("Select a server first: click it, or press its number."));
}

void Commands::timeOutChosen() {
    if (view_.selectedServer() == 0)
        emit statusMessage(tr("Select a server first: click it, or press its number."));
    else
        session_.act(raft::action::Timeout{view_.selectedServer()});
}

void Commands::selectServer(int number) {
    const auto id = static_cast<raft::ServerId>(number);
    if (session_.cluster().findHost(id))
        view_.select(scene::serverId(id));
    else
        emit statusMessage(tr("There is no server %1.").arg(number));
}

} // namespace raftarium
