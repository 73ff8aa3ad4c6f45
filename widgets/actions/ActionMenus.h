// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/questions/FutureQuestion.h"
#include "widgets/actions/ActionPrompts.h"
#include "widgets/playback/Player.h"
#include "widgets/scene/picture/Id.h"

#include <QAction>
#include <QMenu>
#include <QObject>

class QPoint;

/// Context menus for objects on the stage and in the logs.
namespace raftarium {

/// Creates menus with every action on an object: frequent ones first, the rest in submenus, and questions last.
/// Impossible actions are disabled, with the reason as tool tip. An open menu pauses playback.
class ActionMenus : public QObject {
    Q_OBJECT

public:
    /// The arguments must outlive this object. Menus belong to `parent`, and dialogs to `dialogs`, or to `parent` too
    /// if that is null.
    ActionMenus(Session& session, Player& player, QWidget* parent, QWidget* dialogs = nullptr);

    /// The menu of an object, or of the whole cluster for the background. It deletes itself when closed.
    QMenu* menuFor(const scene::Id& id);
    /// Opens the menu of an object at a screen position.
    void popup(const scene::Id& id, const QPoint& globalPlace);
    /// The same without what the object's card has.
    void popupMore(const scene::Id& id, const QPoint& globalPlace);
    /// Adds the actions on the whole cluster to a menu.
    void fillCluster(QMenu& menu);
    /// Whether membership changes use joint consensus or one server at a time, if both are allowed.
    [[nodiscard]] bool changesJointly() const { return changesJointly_; }
    void setChangesJointly(bool joint) { changesJointly_ = joint; }

signals:
    /// The user wants to enter a command for this server; 0 means the leader.
    void submitWanted(raft::ServerId server);
    void detailsWanted(const scene::Id& id);
    /// The user asked why something is the way it is; this is the answer.
    void asked(const QString& answer);
    /// The user asked what can happen from the present moment on.
    void searchWanted(const raft::explore::FutureQuestion& question);
    /// The user asked how likely the futures are, and what becomes of this entry; 0 and 0 for no particular one.
    void likelihoodWanted(raft::ServerId server, raft::Index index);
    /// The user asked what becomes of all entries.
    void entriesSearchWanted();
    /// The user wants to ask whether logs could occur.
    void logsSearchWanted();
    void partitionWanted();
    void partitionByNameWanted();
    void timingWanted();
    /// The user wants to choose the members of the cluster.
    void configurationWanted();

private:
    void fillMembership(QMenu& menu, const raft::Host& host);
    void fillGrowth(QMenu& menu);
    void fillMethods(QMenu& menu);
    void addChange(QMenu& menu, const QString& text, const raft::Action& simple, const raft::Configuration& target);
    void addConfiguration(QMenu& menu);
    void addLeaving(QMenu& menu);
    void addReads(QMenu& menu, const raft::Host& host);
    void fillEntry(QMenu& menu, const scene::Id& id);
    void fillServer(QMenu& menu, raft::ServerId server);
    void fillLeadership(QMenu& menu, const raft::Host& host);
    void fillFaults(QMenu& menu, const raft::Host& host);
    void fillSettings(QMenu& menu, raft::ServerId server);
    void fillLink(QMenu& menu, raft::ServerId low, raft::ServerId high);
    void fillDisk(QMenu& menu, raft::ServerId server);
    void fillLosses(QMenu& menu, raft::ServerId server);
    void addQuestions(QMenu& menu, const scene::Id& id);
    void addSearches(QMenu& menu, const scene::Id& id);
    void addSearch(QMenu& menu, const QString& text, const raft::explore::FutureQuestion& question);
    void fillLoad(QMenu& menu);
    void fillWeather(QMenu& menu);
    void fillClock(QMenu& menu, raft::ServerId server);
    void fillPriority(QMenu& menu, raft::ServerId server);
    void fillDirection(QMenu& menu, raft::ServerId from, raft::ServerId to);
    void fillClient(QMenu& menu, std::uint64_t number);
    [[nodiscard]] QString titleOf(const raft::Message& message) const;
    void fillMessage(QMenu& menu, std::uint64_t number);
    void addBlocks(QMenu& menu, raft::ServerId from, raft::ServerId to);
    void addDetails(QMenu& menu, const scene::Id& id);
    /// The label that a page gives the same action.
    [[nodiscard]] QString labelOf(const raft::Action& action) const;
    /// An entry that takes the action. It is disabled if the action is impossible, or if `whyIdle` says why it would
    /// change nothing.
    QAction* add(QMenu& menu, const QString& text, const raft::Action& action, const QString& whyIdle = {});
    /// For an action that needs an option with no other effect. If that is off, the entry switches it on.
    QAction* addWithOption(QMenu& menu, const QString& text, const raft::Action& action,
                           const raft::Action& switchingOn);
    /// Like `add`, with a check mark if the action's result is already in place.
    void addChoice(QMenu& menu, const QString& text, const raft::Action& action, bool isMade);

    Session& session_;
    Player& player_;
    QWidget* parent_;
    QWidget* dialogs_;
    /// True while a menu is made that goes with a card.
    bool isBesideCard_ = false;
    ActionPrompts prompts_;
    /// By default one server at a time, like the simple actions in files.
    bool changesJointly_ = false;
};

} // namespace raftarium
