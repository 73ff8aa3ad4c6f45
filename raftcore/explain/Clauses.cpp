// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explain/Clauses.h"

#include "raftcore/simulation/actions/ServerActions.h"

#include <algorithm>
#include <array>

// Builds an event's sentence from what the event changed.

namespace raft::explaining {

namespace {

/// True for a reason that ends a role because of another server's term.
bool endsRole(const Because& because) {
    return because.reason == Reason::leaderSteppedDown || because.reason == Reason::candidateGaveUp ||
           because.reason == Reason::candidateFoundLeader;
}

/// True for a reason that can follow from others in its event, such as a victory from a campaign without other voters,
/// or a read from a commit. Such an event is described in chronological order.
bool isResult(const Because& because) {
    switch (because.reason) {
    case Reason::electionWon:
    case Reason::leaderRemoved:
    case Reason::configurationAppended:
    case Reason::configurationProposed:
    case Reason::readIndexNoted:
    case Reason::readIndexSent:
        return true;
    default:
        return false;
    }
}

int weightOf(const Because& because, const Event& event) {
    // A heartbeat is described by what it brought, if anything.
    if (because.reason == Reason::logsAgree && event.message && event.message->message->isHeartbeat())
        return 30;
    const bool isPassed = because.reason == Reason::configurationAdopted &&
                          isConfigurationPassed(event, because.values[of::Change::index]);
    return isPassed ? 0 : rowOf(because.reason).head.weight;
}

/// The changes that an action's own sentence covers. A server that stops no longer has a role.
std::uint32_t mattersOfAction(const Action& action) {
    const auto* disk = action.as<action::Disk>();
    const bool stops = action.is<action::Stop>() || (disk && disk->state == DiskState::lost);
    return stops ? matter::kRole | matter::kVote | matter::kCommit | matter::kConfiguration : 0;
}

constexpr std::array kRefusals{
    Reason::voteRefusedOldTerm,   Reason::voteRefusedGiven,
    Reason::voteRefusedLog,       Reason::voteHeldOff,
    Reason::voteHeldAfterRestart, Reason::preVoteRefusedTerm,
    Reason::preVoteRefusedGiven,  Reason::preVoteRefusedLog,
    Reason::preVoteRefusedLeader, Reason::appendRefusedOldTerm,
    Reason::appendRefusedMissing, Reason::appendRefusedTerm,
    Reason::secondLeader,         Reason::entriesWithoutRoom,
    Reason::snapshotWithoutRoom,  Reason::snapshotRefusedOldTerm,
    Reason::commandRefused,       Reason::commandRefusedFull,
    Reason::commandHeldBack,      Reason::commandWithoutRoom,
    Reason::changeRefused,        Reason::readRefused,
    Reason::readIndexRefused,     Reason::readDropped,
    Reason::readsFailed,
};

/// The changes that a reason describes: bits of `matter`.
std::uint32_t mattersOf(const Because& because) {
    switch (because.reason) {
    case Reason::leaderSteppedDown:
    case Reason::candidateGaveUp:
    case Reason::candidateFoundLeader:
    case Reason::preVoteStarted:
    case Reason::electionWon:
    case Reason::quorumLost:
    case Reason::leaderWithoutRoom:
    case Reason::roleReported:
        return matter::kRole;
    case Reason::leaderRemoved:
        return matter::kRole | matter::kConfiguration;
    case Reason::electionStarted:
    case Reason::electionRestarted:
    case Reason::electionAfterPreVote:
    case Reason::electionTransferred:
        return matter::kRole | matter::kVote;
    case Reason::voteGranted:
    case Reason::voteReported:
        return matter::kVote;
    case Reason::entriesDeleted:
    case Reason::deletionReported:
    case Reason::ownEntriesDropped:
        return matter::kDeletion;
    case Reason::ruleLeftOut:
        return matter::kDefect;
    case Reason::commitReported:
    case Reason::commitAdvanced:
    case Reason::commitFollowed:
        return matter::kCommit;
    case Reason::snapshotInstalled:
        // A snapshot brings its configuration with it.
        return matter::kCommit | matter::kConfiguration;
    case Reason::suffixKept:
        return because.values[of::Suffix::lastIncludedIndex] < because.values[of::Suffix::lastIndex] ? matter::kSnapshot
                                                                                                     : 0;
    case Reason::logDiscarded:
        return because.values[of::Suffix::lastIndex] > 0 ? matter::kSnapshot | matter::kDeletion : 0;
    case Reason::configurationAppended:
        // The sentence for leaving a joint configuration already says that it is committed.
        return leavesJoint(because.values) ? matter::kConfiguration | matter::kCommit : matter::kConfiguration;
    case Reason::configurationAdopted:
    case Reason::configurationRolledBack:
    case Reason::configurationProposed:
    case Reason::configurationEnforced:
        return matter::kConfiguration;
    default:
        return std::find(kRefusals.begin(), kRefusals.end(), because.reason) != kRefusals.end() ? matter::kRefusal : 0;
    }
}

/// The reasons to mention besides those whose changes are already `mentioned`, in order.
std::vector<const Because*> clausesOf(const Event& event, std::uint32_t mentioned, bool hasMain) {
    std::vector<const Because*> byWeight;
    for (const Because& because : event.reasons)
        byWeight.push_back(&because);
    std::stable_sort(byWeight.begin(), byWeight.end(), [&event](const Because* a, const Because* b) {
        return weightOf(*a, event) > weightOf(*b, event);
    });
    std::vector<const Because*> clauses;
    for (const Because* because : byWeight) {
        const bool isMain = hasMain && because == byWeight.front();
        if (!isMain && (mattersOf(*because) & ~mentioned) == 0)
            continue;
        clauses.push_back(because);
        mentioned |= mattersOf(*because);
    }
    std::stable_partition(clauses.begin(), clauses.end(), [](const Because* because) { return endsRole(*because); });
    if (std::any_of(clauses.begin(), clauses.end(), [](const Because* because) { return isResult(*because); }))
        std::sort(clauses.begin(), clauses.end());
    // Mistakes go last, since they explain the clauses before them.
    std::stable_partition(clauses.begin(), clauses.end(),
                          [](const Because* because) { return because->reason != Reason::ruleLeftOut; });
    return clauses;
}

} // namespace

bool leavesJoint(const Values& values) {
    return values[of::Change::form] == reasonValue(ConfigurationForm::simple) &&
           static_cast<ChangeStep>(values[of::Change::step]) == ChangeStep::joint;
}

bool isConfigurationPassed(const Event& event, Index index) {
    return std::any_of(event.reasons.begin(), event.reasons.end(), [index](const Because& because) {
        return because.reason == Reason::configurationAdopted && because.values[of::Change::index] > index;
    });
}

const Because* mainReason(const Event& event) {
    const ReasonList& reasons = event.reasons;
    return std::max_element(reasons.begin(), reasons.end(), [&event](const Because& a, const Because& b) {
        return weightOf(a, event) < weightOf(b, event);
    });
}

Description describeEvent(const Explainer& explainer) {
    const Event& event = explainer.event;
    Description description;
    const auto say = [&description](Text text, std::uint32_t mentions) {
        description.mentions |= mentions;
        if (description.sentence.empty())
            description.sentence = std::move(text);
        else
            description.sentence.next.push_back(std::move(text));
    };
    if (!event.remark.empty()) {
        say({"%1", {event.remark}}, 0);
        return description;
    }
    const auto acted = actionPhrase(explainer);
    if (acted) {
        say(acted->sentence, mattersOfAction(*event.action));
        if (Text warning = warningOf(*event.action, explainer); !warning.empty())
            say(std::move(warning), 0);
    } else if (event.reasons.size() == 0) {
        // Without a reason, a client is refused because nobody leads or the leader is paused.
        say(eventPhrase(explainer).sentence, event.record.kind == EventKind::client ? matter::kRefusal : 0);
    }
    // An action that concerns several servers has no state to describe.
    if (event.record.server == 0 && event.record.client == 0 && acted)
        return description;
    description.reasons = clausesOf(event, description.mentions, !acted);
    for (std::size_t i = 0; i < description.reasons.size(); ++i) {
        const Because& because = *description.reasons[i];
        Phrase phrase = phraseOf(because, explainer);
        const bool goesOn = i + 1 < description.reasons.size() && !phrase.opening.empty() &&
                            phraseOf(*description.reasons[i + 1], explainer).sentence.source.starts_with("%1 ");
        say(goesOn ? std::move(phrase.opening) : std::move(phrase.sentence), mattersOf(because));
        if (Consequence more = consequenceOf(because, explainer); !more.text.empty())
            say(std::move(more.text), more.mentions);
    }
    if (Text delay = delayedAnswer(explainer); !delay.empty())
        say(std::move(delay), 0);
    return description;
}

} // namespace raft::explaining
