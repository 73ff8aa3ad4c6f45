// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/text/LinePatterns.h"

#define ROLE "(leader|candidate|precandidate|follower) "
#define SERVER "(?:(?:leader|candidate|follower) )?S(\\d+) "
/// Up to two words of the same clause.
#define FEW "(?:[^ ,]+ ){0,2}?"

namespace raft {

static constexpr auto kLinePatterns = std::to_array<LinePatternRow>({
    {LinePattern::preVote, "S1 starts pre-vote", "S1 starts election", " pre "},
    {LinePattern::doubtfulRoleNumber, "S1 sees S2 state is fine", "S1 state=2", " maybe | S\\d+ role "},
    {LinePattern::roleNumberChanges, "S1 changes state from 1 to 2", "S1 state=2",
     " become role | role (?:from |to |arrow )"},
    {LinePattern::subjectBeforeVerb, "S1 hears that S2 is", "S1 hears that S2 sends",
     " S(\\d+) (?:is |as |role |new |leader |candidate |election )*$"},
    {LinePattern::becomesRole, "S1 becomes leader", "S1 changes leader timeout",
     " ((?:become|new role|new leader is me) (?:role |me |own |self )*(?:from (?:role )?\\w+ "
     "|(?:leader|candidate|follower|_) (?=to|arrow))?(?:to |arrow |as |is |new |role )*" ROLE
     ")(?!timer|to S|beat|commit|log)"},
    {LinePattern::arrowToRole, "S1 follower -> candidate", "S1 -> leader 2",
     " ((?:arrow|(?:leader|candidate|follower) to) (?:role )?" ROLE ")(?!S\\d|timer|arrow)"},
    {LinePattern::aboutMessage, "S1 heartbeat from=leader to=follower", "S1 from=leader to=follower",
     " beat | entry | voterpc "},
    {LinePattern::fromRoleField, "S1 from=follower, to=candidate", "S1 hears from leader 2",
     " from (?:role )?" ROLE "(?:,|$)"},
    {LinePattern::toRoleField, "S1 from=follower, to=candidate", "S1 replies to leader 2",
     " (to (?:role )?" ROLE ")(?:,|$)"},
    {LinePattern::switchesToLeader, "S1 switches to leader 2", "S1 switches to leader", " (?:to|new) leader S(\\d+) "},
    {LinePattern::wins, "S1 won the election", "S1 wins vote of S2",
     " ((?:election |is )?win )(?!(?:as |new )?leader (?:is )?S|S\\d|vote|pre )"},
    {LinePattern::electionSucceeds, "S1 election succeeded", "S1 election failed",
     " (election success |success to (?:become |is )?leader |leader get (?=$|,))"},
    {LinePattern::resigns, "S1 steps down", "S1 is down", " (resign )"},
    {LinePattern::campaigns, "S1 starts a new election", "S1 starts to vote for S2",
     " ((?:start|call|run|boot) (?:for |to |new |start |_ )*(?:election|vote) (?!for S|to S|from)|election (?:is "
     ")?start |vote start |vote (?:for |to )?self |to self vote )"},
    {LinePattern::answersElection, "S1 received a vote", "S1 starts a vote",
     " pre |(?:get|reply) " FEW "(?:election|vote) "},
    {LinePattern::receivesMessage, "S1 received heartbeat", "S1 sends heartbeat",
     "^ (?:[^ ]+ )*?(?:get|reply|grant|from) (?:[^ ]+ )*?(?:voterpc|beat|entry|vote) "},
    {LinePattern::receiver, "S1 sends heartbeat to S2", "S1 gets heartbeat from S2", " (?:to|arrow) " SERVER},
    {LinePattern::asksForVotes, "S1 sends RequestVote to S2", "S1 sends RequestVote reply",
     " ((?:send|call|start) (?:to )?(?:" SERVER ")?" FEW "voterpc |(?:to|arrow) " SERVER FEW
     "(?:voterpc|ask vote) |(?:voterpc|send vote) to S|(?:me|is|^) ?ask (?:for )?vote )(?!by |reply|grant|not )"},
    {LinePattern::bareVoteRequest, "S1 请求投票", "S1 请求投票失败", " (?:me|S\\d+) voterpc (?:$|,)"},
    {LinePattern::sendsEntries, "S1 sends AppendEntries to S2", "S1 sends AppendEntries reply",
     " ((?:send|start) " FEW "beat |send " FEW "entry |(?:to|arrow) " SERVER FEW "beat |beat (?:to|arrow) S)(?!reply)"},
    {LinePattern::getsMajority, "S1 got a majority of votes", "S1 needs a majority", " (get " FEW "majority )"},
    {LinePattern::aboutReplication, "S1 got a majority for the entry", "S1 got a majority",
     " commit | entry | log | append | beat "},
    {LinePattern::holdsRole, "S1 is the leader", "S1 thinks it is leader 2",
     " ((?:role (?:is )?|is (?:new |own )?|(?:start|run) as )" ROLE ")(?!S\\d|maybe|timer|is (?!true))"},
    {LinePattern::leads, "S1 leads", "S1 follows", " (leads )"},
    {LinePattern::titledLeader, "Leader 1 wakes up", "S1 leader is gone",
     "^ (?:_ |, )*leader (?:, )?me |^ (?:_ )*me leader (?!S\\d|commit|is|not|timer)"},
    {LinePattern::noVoteGiven, "S1 already voted for S2", "S1 voted for S2",
     " not | already | maybe |get (?:\\w+ )?(?:vote|reply) (?!for)|reply from | ask | by S| send _ vote "},
    {LinePattern::votesFor, "S1 votes for S2", "S1 has a vote from S2",
     " vote (?:grant |true )?(?:for|to|arrow) " SERVER},
    {LinePattern::grantsServerVote, "S1 grants S2 its vote", "S1 grants S2 a lease",
     " grant (?:to )?" SERVER "(?:to |is |become |_ )*(?:vote|leader) "},
    {LinePattern::toServerVote, "S1 to S2 vote", "S1 sends to S2 vote", "(?:^|me) (?:grant )?to " SERVER FEW "vote "},
    {LinePattern::grantsVote, "S1 granted vote to S2", "S1 granted vote",
     " (?:grant (?:own )?(?:vote|voterpc)|(?:vote|voterpc) grant) (?:true |, )?(?:for |to |arrow )?" SERVER},
    {LinePattern::grantsRequestOf, "S1 accepts RequestVote from S2", "S1 receives RequestVote from S2",
     " grant " FEW "voterpc (?:from )?" SERVER},
    {LinePattern::arrowThenGrant, "S1 -> S2 vote granted", "S1 <- S2 vote granted",
     " arrow " SERVER "(?:, )?(?:vote (?:grant|true)|grant vote) "},
    {LinePattern::candidateThenGrant, "S1 RequestVote from S2, vote granted", "S1 RequestVote from S2, vote denied",
     " (?:candidate|voterpc (?:from|to)|from(?= .* vote true)) S(\\d+) .*(?:vote (?:grant|true)|grant "
     "vote|(?:reply|grant) true|grant $)"},
    {LinePattern::grantedBeforeSpeaker, "got candidate 2 asking, vote granted, me=1",
     "got candidate 2 asking, vote denied, me=1", " candidate S(\\d+) .* vote grant (?:, )?me "},
    {LinePattern::grantsRequest, "S1 accepts RequestVote", "S1 rejects RequestVote", " grant " FEW "voterpc "},
    {LinePattern::saysGranted, "S1 finished, vote granted", "S1 finished the vote", " grant | true "},
    {LinePattern::aboutReply, "S1 got reply from S2", "S1 will reply true", " reply (?!true|not)"},
    {LinePattern::getsReply, "S1 got reply from S2", "S1 sends reply to S2",
     " get " FEW "reply | reply " FEW "from | beat (?:to|arrow) .* reply | S\\d+ " FEW "reply "},
    {LinePattern::voteRequestFrom, "S1 got RequestVote from S2", "S1 sent RequestVote to S2",
     " (?:voterpc|vote ask) " FEW "(?:from|by) " SERVER},
    {LinePattern::fromServerVoteRequest, "S1 <- S2 RequestVote", "S1 -> S2 RequestVote",
     " from " SERVER FEW "voterpc "},
    {LinePattern::voteRequestOfCandidate, "S1 received RequestVote, candidate 2", "S1 sent RequestVote, candidate 2",
     " get voterpc .*?candidate S(\\d+) "},
    {LinePattern::entriesFrom, "S1 got heartbeat from S2", "S1 sent heartbeat to S2",
     " (?:beat|entry) " FEW "from " SERVER},
    {LinePattern::fromServerHeartbeat, "S1 <- S2 heartbeat", "S1 -> S2 heartbeat", " (?:from|get) " SERVER FEW "beat "},
    {LinePattern::namesLeader, "S1 knows the leader is S2", "S1 is the leader",
     " leader (?:is |become |win |to )*S(\\d+) "},
    {LinePattern::leaderNotHeard, "S1 timeout waiting for leader 2", "S1 rejects heartbeat from S2",
     " (?:not (?!beat from )|maybe |old (?:_ )?leader |timer )"},
    {LinePattern::starts, "S1 started", "S1 started election",
     "^ (?:_ |, |old |is |rpc )*(?:(?:follower )?me )?(?:, |is |old |server )*(start|boot|recover) (?:server |me "
     "|start |_ (?=me))*(?:$|, |at |with |as |follower |role |from |success |persist )"},
    {LinePattern::notOwnStart, "S1 starts as leader", "S1 starts as follower",
     " not | maybe | leader me | as leader | as candidate | S\\d"},
    {LinePattern::recovers, "S1 recovered from disk", "S1 started", " recover | persist |start with (?:role |$)"},
    {LinePattern::withRole, "S1 restarts with state leader", "S1 restarts with term 3", " with (?:role )+" ROLE},
    {LinePattern::crashes, "S1 crashed", "S1 crashed timer", "^ (?:_ )*(?:me (?:is |old )?crash |crash me )(?:$|,)"},
    {LinePattern::deniedOrDoubtful, "S1 does not commit", "S1 commits", " not | maybe "},
    {LinePattern::leaderReceives, "Leader 1 got a reply", "Leader 1 sends heartbeat",
     "^ (?:_ |, )*leader .*(?:get|reply) "},
    {LinePattern::termOfSomethingElse, "S1 applies entry of term 3", "S1 is in term 3",
     " get | from | reply | not | log | entry | apply | commit | S\\d"},
    {LinePattern::cutsConflict, "S1 conflict at index 3, truncating", "S1 conflict at index 3",
     " conflict .*cut |cut .*conflict "},
    {LinePattern::notOwnCut, "S1 tells S2 to truncate the conflict", "S1 truncates the conflict",
     " not | maybe | S\\d"},
    {LinePattern::receivesEntries, "S1 received AppendEntries, commit=3", "S1 commit=3",
     " (?:get|from) .*(?:beat|entry) "},
    {LinePattern::listOfSomethingElse, "S1 sends log [1 1 2]", "S1 log [1 1 2]",
     " (?:send|get|append|apply|cut) .*list | S\\d"},
    {LinePattern::logThenList, "S1 log after appending [{1 x}]", "S1 sends its log to S2 [{1 x}]",
     "(?:^|,) (?:(?!send|get|args|S\\d)\\w+ )*?log (?:(?!send|args|S\\d)\\w+ )*?list "},
});

std::span<const LinePatternRow> linePatternTable() { return kLinePatterns; }

std::optional<LinePatterns::Match> LinePatterns::find(LinePattern pattern, std::string_view sentence) {
    const auto row = static_cast<std::size_t>(pattern);
    if (!compiled_[row])
        compiled_[row] = *TextPattern::compile(kLinePatterns[row].expression);
    Match match;
    if (compiled_[row]->find(sentence, match) == std::string_view::npos)
        return std::nullopt;
    return match;
}

} // namespace raft

#undef ROLE
#undef SERVER
#undef FEW
