// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/MembershipActions.h"
#include "widgets/actions/ActionMenus.h"
#include "widgets/actions/ConfigurationQuestion.h"
#include "widgets/controls/Entry.h"
#include "widgets/scene/frame/Choices.h"
#include "widgets/text/ActionWords.h"
#include "widgets/text/ConfigurationWords.h"

#include <QActionGroup>

// Menu entries for adding and removing servers.

namespace raftarium {

/// The configuration with a server as a voter, as a learner, or without it.
static raft::Configuration withVoter(raft::Configuration configuration, raft::ServerId server) {
    configuration.learners.erase(server);
    configuration.voters.insert(server);
    return configuration;
}
static raft::Configuration withLearner(raft::Configuration configuration, raft::ServerId server) {
    configuration.voters.erase(server);
    configuration.learners.insert(server);
    return configuration;
}
static raft::Configuration without(raft::Configuration configuration, raft::ServerId server) {
    configuration.voters.erase(server);
    configuration.learners.erase(server);
    return configuration;
}

/// Changes one server at a time if allowed; otherwise, or if the user prefers it, uses joint consensus. If both are
/// off, it offers to switch that on.
void ActionMenus::addChange(QMenu& menu, const QString& text, const raft::Action& simple,
                            const raft::Configuration& target) {
    const raft::Options& options = session_.cluster().options();
    if (hasNoWayToChange(session_.cluster()) && !target.voters.empty()) {
        menu.addAction(text, this, [this, change = scene::changeTo(target, true)] {
            offerJointConsensus(session_, player_, *dialogs_, [this, change] { session_.act(change); });
        });
        return;
    }
    const bool joint = usesJointConsensus(options, changesJointly_);
    const bool needsMethod = joint && options.singleServerChanges;
    const auto change = scene::changeTo(target, joint);
    add(menu, text, needsMethod ? raft::Action(change) : simple, whyNoChange(change, session_.cluster()));
}

void ActionMenus::addConfiguration(QMenu& menu) {
    // If all methods of membership change are off, the window offers to switch one on.
    const raft::Cluster& cluster = session_.cluster();
    addEntry(menu, tr("Change configuration…") + QStringLiteral("\tR"),
             hasNoWayToChange(cluster) ? QString() : whyNoChanges(cluster), [this] { emit configurationWanted(); });
}

/// Adds the entry that leaves a joint configuration. It is enabled as soon as one is in force; the leader itself
/// reports what it is still waiting for.
void ActionMenus::addLeaving(QMenu& menu) {
    const raft::Cluster& cluster = session_.cluster();
    const raft::ServerId leader = cluster.leader();
    const bool isJoint = leader != 0 && !cluster.server(leader).configuration.outgoing.empty();
    add(menu, tr("Leave the joint configuration"), raft::action::LeaveJoint{},
        isJoint ? QString() : tr("No leader is in a joint configuration now"));
}

void ActionMenus::fillMembership(QMenu& menu, const raft::Host& host) {
    const raft::ServerId server = host.id();
    const raft::Cluster& cluster = session_.cluster();
    const raft::Configuration now = presentConfiguration(cluster);
    const QString who = nameOf(cluster, server);
    if (now.voters.contains(server)) {
        const raft::Configuration demoted = withLearner(now, server);
        addChange(menu, tr("Make %1 a learner").arg(who),
                  scene::changeTo(demoted, !cluster.options().singleServerChanges), demoted);
    } else if (now.learners.contains(server)) {
        addChange(menu, tr("Make %1 a voter").arg(who), raft::action::Promote{server}, withVoter(now, server));
    } else {
        addChange(menu, tr("Add %1 to the cluster").arg(who), raft::action::AddServer{server, true},
                  withVoter(now, server));
        addChange(menu, tr("Add %1 as a learner").arg(who), raft::action::AddServer{server, false},
                  withLearner(now, server));
    }
    addChange(menu, tr("Remove %1 from the cluster").arg(who), raft::action::RemoveServer{server},
              without(now, server));
    addConfiguration(menu);
}

/// Entries for a new server with the lowest free number, for removed servers, and for any other change.
void ActionMenus::fillGrowth(QMenu& menu) {
    const raft::Cluster& cluster = session_.cluster();
    const raft::Configuration now = presentConfiguration(cluster);
    const raft::ServerId added = scene::lowestFreeId(cluster);
    addChange(menu, tr("Add server %1").arg(nameOf(cluster, added)), raft::action::AddServer{added, true},
              withVoter(now, added));
    addChange(menu, tr("Add server %1 as a learner").arg(nameOf(cluster, added)), raft::action::AddServer{added, false},
              withLearner(now, added));
    const raft::ServerSet removed = cluster.servers().without(now.members());
    // A single removed server gets its own entry; several go into a submenu.
    QMenu& again = removed.size() > 1 ? *menu.addMenu(tr("Add again")) : menu;
    for (const raft::ServerId id : removed)
        addChange(again, tr("Add %1 again").arg(nameOf(cluster, id)), raft::action::AddServer{id, true},
                  withVoter(now, id));
    addConfiguration(menu);
    addLeaving(menu);
    fillMethods(*menu.addMenu(tr("Membership changes")));
}

void ActionMenus::fillMethods(QMenu& menu) {
    const raft::Options& options = session_.cluster().options();
    auto* methods = new QActionGroup(&menu);
    const auto addMethod = [&](const QString& text, bool joint, bool isOn, bool isUsed) {
        raft::action::SetOptions switchingOn{};
        (joint ? switchingOn.jointConsensus : switchingOn.singleServerChanges) = true;
        QAction* entry =
            addEntry(menu, text, isOn ? QString() : session_.whyNot(switchingOn), [this, joint, isOn, switchingOn] {
                if (isOn || session_.act(switchingOn))
                    setChangesJointly(joint);
            });
        methods->addAction(entry);
        entry->setCheckable(true);
        entry->setChecked(isUsed);
    };
    const bool joint = usesJointConsensus(options, changesJointly_);
    addMethod(tr("by joint consensus (§6)"), true, options.jointConsensus, joint);
    addMethod(tr("one at a time (dissertation 4.1)"), false, options.singleServerChanges,
              options.singleServerChanges && !joint);
}

} // namespace raftarium
