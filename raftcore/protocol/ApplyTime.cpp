// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/protocol/Server.h"

// Configurations that take effect when they are applied (option applyTimeConfiguration), as in one production system.
// Without the option, they take effect as soon as they are in the log (§6).

namespace raft {

/// True once the latest configuration in the log is committed (with the option: applied), so that another can follow.
bool Server::isConfigurationDecided() const {
    const Index decided = options_.applyTimeConfiguration ? state_.lastApplied : state_.commitIndex;
    return !state_.nextConfiguration && state_.configurationIndex <= decided;
}

/// Called when the entry of a configuration is in the log.
void Server::noteInLog(Index index, const Configuration& configuration, Effects& effects) {
    if (!options_.applyTimeConfiguration) {
        if (state_.role != Role::leader)
            effects.reasons.add(Reason::configurationAdopted, {index});
        return putInForce(index, configuration, effects);
    }
    // Departs: a configuration takes effect once another follows it, even if it is not applied here. A leader appends
    // one only after it has applied the previous one, which is therefore committed, though this server may not know it.
    // If it campaigned with a still earlier one, its majority might not overlap with one of the latest, and both could
    // decide. So no server is ever more than one configuration behind its log.
    if (state_.nextConfiguration)
        enforceNext(effects);
    if (state_.role != Role::leader)
        effects.reasons.add(Reason::configurationAwaited, {index});
    state_.nextConfiguration = ConfigurationAt{index, configuration};
    effects.changed |= change::kConfiguration;
}

/// Puts the waiting configuration in force, and keeps it in force after a restart.
void Server::enforceNext(Effects& effects) {
    const ConfigurationAt next = *state_.nextConfiguration;
    state_.helpsOut = false;
    const bool couldCampaign = mayCampaign();
    state_.nextConfiguration.reset();
    putInForce(next.index, next.configuration, effects);
    effects.reasons.add(Reason::configurationEnforced, {next.index});
    state_.persistent.appliedConfiguration = next.index;
    mustWrite(change::kAppliedConfiguration, effects);
    if (!couldCampaign && mayCampaign() && state_.role != Role::leader)
        effects.electionTimer = TimerOrder::restart;
}

/// Called when entries were applied, perhaps including the waiting configuration.
void Server::enforceApplied(Effects& effects) {
    if (state_.nextConfiguration && state_.nextConfiguration->index <= state_.lastApplied) {
        enforceNext(effects);
        sendToIdle(effects);
    }
    if (state_.role == Role::leader)
        configurationCommitted(effects);
}

/// True while a configuration is committed but not applied: a server that campaigned now would use one that the cluster
/// has left.
bool Server::hasUnappliedConfiguration() const {
    return state_.nextConfiguration && state_.nextConfiguration->index <= state_.commitIndex;
}

/// Called when this server denied its vote to a voter whose log lacks entries. If this server has applied its own
/// removal and that voter has not, the voter may need this server's vote, cannot get it, and nobody else can lead.
/// Example: S1 of {S1, S2} removes itself, applies that and steps down before S2 hears that it is committed. So S1
/// campaigns and leads once more.
void Server::helpOut(ServerId candidate, Effects& effects) {
    const Configuration& now = state_.configuration;
    const bool isNeeded = !now.isVoter(state_.id) && now.isVoter(candidate) && !hasRecentLeader();
    if (!options_.applyTimeConfiguration || state_.helpsOut || !isNeeded)
        return;
    state_.helpsOut = true;
    effects.electionTimer = TimerOrder::restart;
    effects.reasons.add(Reason::removedHelps, {candidate});
}

} // namespace raft
