// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/text/ConfigurationWords.h"

#include "widgets/scene/frame/Choices.h"
#include "widgets/text/ActionWords.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/JoinedText.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>

// Predicts how a leader would answer a change.

namespace raftarium {

namespace {

/// Checks and describes one change.
class ChangeFormatter {
    Q_DECLARE_TR_FUNCTIONS(ChangeFormatter)

public:
    ChangeFormatter(const raft::action::ChangeConfiguration& change, const raft::Cluster& cluster)
        : cluster_(cluster)
        , joint_(change.joint)
        , leavesOnRequest_(change.leavesOnRequest)
        , leader_(cluster.leader())
        , now_(presentConfiguration(cluster)) {
        for (const raft::ServerId id : change.voters)
            next_.voters.insert(id);
        for (const raft::ServerId id : change.learners)
            next_.learners.insert(id);
    }

    [[nodiscard]] QString whyNot() const {
        switch (refusal()) {
        case raft::ChangeRefusal::noVoters:
            return tr("There would be no voters: a cluster needs at least one.");
        case raft::ChangeRefusal::unchanged:
            return tr("Nothing would change.");
        case raft::ChangeRefusal::tooMany:
            return tr("One at a time changes at most one voter; this would change %1: %2.")
                .arg(changedVoters().size())
                .arg(namesOf(changedVoters(), cluster_));
        default:
            return {};
        }
    }

    [[nodiscard]] QString words() const {
        const QStringList refusal = refusalWords();
        return sentences(refusal.isEmpty() ? QStringList{courseWords(), catchUpWords(), leaderWords()} : refusal);
    }

private:
    [[nodiscard]] raft::ChangeRefusal refusal() const {
        return cluster_.findHost(leader_)->server.refusalOf(next_, joint_);
    }

    /// What the leader still has to do first. The change can be requested anyway; the leader then refuses it.
    [[nodiscard]] QStringList refusalWords() const {
        const QString who = name(leader_);
        switch (refusal()) {
        case raft::ChangeRefusal::pending:
            return {tr("%1 will refuse this now: an earlier change is still in progress.").arg(who)};
        case raft::ChangeRefusal::tooEarly:
            return {tr("%1 will refuse this now: it has not committed an entry of its own term yet (the 2015 fix).")
                        .arg(who)};
        case raft::ChangeRefusal::noRoom:
            return {tr("%1 will refuse this now: its disk is full.").arg(who)};
        case raft::ChangeRefusal::handingOver:
            return {tr("%1 will refuse this now: it is transferring its leadership.").arg(who)};
        default:
            return {};
        }
    }

    [[nodiscard]] QString courseWords() const {
        QString words;
        if (next_.voters == now_.voters)
            words = tr("The voters stay %1.").arg(namesOf(now_.voters, cluster_));
        else if (joint_)
            words = tr("Joint consensus: C-old %1, C-new %2.")
                        .arg(namesOf(now_.voters, cluster_), namesOf(next_.voters, cluster_));
        else
            words =
                tr("One at a time: %1, which makes the voters %2.").arg(voterWords(), namesOf(next_.voters, cluster_));
        if (next_.voters != now_.voters && joint_ && leavesOnRequest_)
            words = sentences({words, tr("C-old counts until you leave the joint configuration.")});
        if (!next_.learners.empty())
            words = sentences({words, tr("Learners: %1.").arg(namesOf(next_.learners, cluster_))});
        else if (!now_.learners.empty())
            words = sentences({words, tr("No learners.")});
        return words;
    }

    /// The single voter that is added or removed.
    [[nodiscard]] QString voterWords() const {
        const raft::ServerId changed = *changedVoters().begin();
        if (next_.voters.contains(changed))
            return tr("%1 votes from then on").arg(name(changed));
        return next_.learners.contains(changed) ? tr("%1 becomes a learner").arg(name(changed))
                                                : tr("%1 leaves").arg(name(changed));
    }

    [[nodiscard]] QString catchUpWords() const {
        const bool areKnown = now_.voters.united(next_.voters) == now_.voters;
        return areKnown ? QString() : tr("Before they vote, new voters catch up as learners.");
    }

    [[nodiscard]] QString leaderWords() const {
        return next_.voters.contains(leader_)
                   ? QString()
                   : tr("%1 leads until that is committed, and then steps down.").arg(name(leader_));
    }

    [[nodiscard]] raft::ServerSet changedVoters() const {
        return now_.voters.united(next_.voters).without(now_.voters.intersection(next_.voters));
    }

    [[nodiscard]] QString name(raft::ServerId id) const { return nameOf(cluster_, id); }

    const raft::Cluster& cluster_;
    bool joint_;
    bool leavesOnRequest_;
    raft::ServerId leader_;
    raft::Configuration now_;
    raft::Configuration next_;
};

} // namespace

raft::Configuration presentConfiguration(const raft::Cluster& cluster) {
    const raft::Host* knows = cluster.findHost(cluster.leader());
    if (!knows) {
        const auto latest = [](const raft::Host& a, const raft::Host& b) {
            return a.server.state().configurationIndex < b.server.state().configurationIndex;
        };
        knows = &*std::max_element(cluster.hosts().begin(), cluster.hosts().end(), latest);
    }
    raft::Configuration now = knows->server.state().configuration;
    now.outgoing = {};
    return now;
}

bool usesJointConsensus(const raft::Options& options, bool isPreferred) {
    return options.jointConsensus && (isPreferred || !options.singleServerChanges);
}

bool hasNoWayToChange(const raft::Cluster& cluster) {
    return !cluster.options().jointConsensus && !cluster.options().singleServerChanges;
}

QString whyNoChanges(const raft::Cluster& cluster) {
    const raft::Options& options = cluster.options();
    if (hasNoWayToChange(cluster)) {
        return QCoreApplication::translate("ChangeFormatter",
                                           "Membership cannot change: joint consensus and one at a time are both off; "
                                           "switch one on under Timing and options");
    }
    const auto possible = cluster.check(scene::changeTo(presentConfiguration(cluster), options.jointConsensus));
    return possible ? QString() : errorText(possible.error(), cluster);
}

QString whyNoChange(const raft::action::ChangeConfiguration& change, const raft::Cluster& cluster) {
    if (const QString why = whyNoChanges(cluster); !why.isEmpty())
        return why;
    if (const auto possible = cluster.check(change); !possible)
        return errorText(possible.error(), cluster);
    return ChangeFormatter(change, cluster).whyNot();
}

QString changeWords(const raft::action::ChangeConfiguration& change, const raft::Cluster& cluster) {
    return ChangeFormatter(change, cluster).words();
}

} // namespace raftarium
