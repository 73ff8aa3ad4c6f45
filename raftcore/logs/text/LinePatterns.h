// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/logs/lines/TextPattern.h"

#include <array>
#include <optional>
#include <span>

// The patterns by which lines of text are understood. Internal to raftcore/logs.
//
// A line becomes a sentence of senses with a space around each. Numbers are left out, the speaker is "me", and another
// server is "S" and the position of its token: " me grant vote to S7 , ". Patterns are regular expressions over such
// sentences.

namespace raft {

/// In the order of their table.
enum class LinePattern : std::uint8_t {
    preVote,
    doubtfulRoleNumber,
    roleNumberChanges,
    subjectBeforeVerb,
    becomesRole,
    arrowToRole,
    aboutMessage,
    fromRoleField,
    toRoleField,
    switchesToLeader,
    wins,
    electionSucceeds,
    resigns,
    campaigns,
    answersElection,
    receivesMessage,
    receiver,
    asksForVotes,
    bareVoteRequest,
    sendsEntries,
    getsMajority,
    aboutReplication,
    holdsRole,
    leads,
    titledLeader,
    noVoteGiven,
    votesFor,
    grantsServerVote,
    toServerVote,
    grantsVote,
    grantsRequestOf,
    arrowThenGrant,
    candidateThenGrant,
    grantedBeforeSpeaker,
    grantsRequest,
    saysGranted,
    aboutReply,
    getsReply,
    voteRequestFrom,
    fromServerVoteRequest,
    voteRequestOfCandidate,
    entriesFrom,
    fromServerHeartbeat,
    namesLeader,
    leaderNotHeard,
    starts,
    notOwnStart,
    recovers,
    withRole,
    crashes,
    deniedOrDoubtful,
    leaderReceives,
    termOfSomethingElse,
    cutsConflict,
    notOwnCut,
    receivesEntries,
    listOfSomethingElse,
    logThenList,
    end,
};

struct LinePatternRow {
    LinePattern name;
    /// A line of a log whose sentence it matches, and a similar one whose sentence it must not match.
    const char* example;
    const char* counterexample;
    const char* expression;
};

std::span<const LinePatternRow> linePatternTable();

/// Compiles each pattern when it is first needed.
class LinePatterns {
public:
    /// What the groups have captured, as views into the sentence.
    using Match = std::vector<std::string_view>;

    std::optional<Match> find(LinePattern pattern, std::string_view sentence);

private:
    std::array<std::optional<TextPattern>, static_cast<std::size_t>(LinePattern::end)> compiled_;
};

} // namespace raft
