// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/search/Captions.h"

#include "raftcore/explain/Reach.h"

#include <algorithm>

// Names the most important thing that a step did. The panel Why has the whole sentence.

namespace raft::explore {

namespace {

/// A caption for a reason: %1 is the server, %2 the sender of the message, %3 the server's term, and %4 a value of the
/// reason.
struct ReasonCaption {
    Reason reason;
    const char* text;
    std::size_t value = 0;
};

/// The most important first.
constexpr auto kReasonCaptions = std::to_array<ReasonCaption>({
    {Reason::commitAdvanced, QT_TRANSLATE_NOOP("text", "%1 commits index %4."), of::Commit::after},
    {Reason::snapshotInstalled, QT_TRANSLATE_NOOP("text", "%1 installs %2's snapshot up to index %4."),
     of::Installed::lastIncludedIndex},
    {Reason::ownEntriesDropped, QT_TRANSLATE_NOOP("text", "%1 deletes its own entries from index %4 on."),
     of::Range::first},
    {Reason::entriesDeleted, QT_TRANSLATE_NOOP("text", "%2's message overwrites %1's log from index %4 on."),
     of::Deletion::first},
    {Reason::entriesAppended, QT_TRANSLATE_NOOP("text", "%1 accepts %2's entries up to index %4."), of::Range::last},
    {Reason::voteGranted, QT_TRANSLATE_NOOP("text", "%1 votes for %2 in term %3.")},
    {Reason::voteGrantedAgain, QT_TRANSLATE_NOOP("text", "%1 votes for %2 in term %3.")},
    {Reason::voteRefusedLog, QT_TRANSLATE_NOOP("text", "%1 enters term %3, but does not vote for %2.")},
    {Reason::votesRequested, QT_TRANSLATE_NOOP("text", "%1 asks for votes in term %3.")},
    {Reason::preVoteStarted, QT_TRANSLATE_NOOP("text", "%1 asks whether it could win term %4."), of::Campaign::term},
    {Reason::preVoteGranted, QT_TRANSLATE_NOOP("text", "%1 would vote for %2.")},
    {Reason::voteReceived, QT_TRANSLATE_NOOP("text", "%1 counts %2's vote.")},
    {Reason::preVoteReceived, QT_TRANSLATE_NOOP("text", "%1 counts %2's pre-vote.")},
    {Reason::readAnswered, QT_TRANSLATE_NOOP("text", "%1 answers the read.")},
    {Reason::commitFollowed, QT_TRANSLATE_NOOP("text", "%1 learns that index %4 is committed."),
     of::FollowedCommit::after},
    {Reason::leaderSteppedDown, QT_TRANSLATE_NOOP("text", "%1 hears of term %3, and steps down.")},
    {Reason::matchAdvanced, QT_TRANSLATE_NOOP("text", "%1 counts %2 as holding index %4."), of::PeerIndex::after},
    {Reason::appendRefusedMissing, QT_TRANSLATE_NOOP("text", "%1 refuses: it lacks index %4."),
     of::Missing::prevLogIndex},
    {Reason::appendRefusedTerm, QT_TRANSLATE_NOOP("text", "%1 refuses: its entry at index %4 is different."),
     of::Mismatch::prevLogIndex},
    {Reason::nextSteppedBack, QT_TRANSLATE_NOOP("text", "%1 goes back to index %4 for %2."), of::PeerIndex::after},
    {Reason::nextSkippedBack, QT_TRANSLATE_NOOP("text", "%1 goes back to index %4 for %2."), of::PeerIndex::after},
    {Reason::logsAgree, QT_TRANSLATE_NOOP("text", "%1 hears from the leader %2.")},
    {Reason::termAdopted, QT_TRANSLATE_NOOP("text", "%1 hears of term %3 from %2.")},
});

Text captionOfInput(const Step& step, const Cluster& after) {
    const std::string name = after.nameOf(step.server);
    switch (step.kind) {
    case StepKind::delivery:
        return {QT_TRANSLATE_NOOP("text", "%1 gets %2's %3."),
                {name, after.nameOf(step.message->from), messageKindName(step.message->kind())}};
    case StepKind::timeout:
        return {QT_TRANSLATE_NOOP("text", "%1's election timer runs out."), {name}};
    case StepKind::heartbeat:
        return {QT_TRANSLATE_NOOP("text", "%1 sends heartbeats."), {name}};
    case StepKind::command:
        return {QT_TRANSLATE_NOOP("text", "%1 appends “%2” at index %3."),
                {name, step.command->text(), number(after.server(step.server).persistent.log.lastIndex())}};
    case StepKind::read:
        return {QT_TRANSLATE_NOOP("text", "A client reads %2 from %1."), {name, step.command->key}};
    case StepKind::change:
        return {QT_TRANSLATE_NOOP("text", "%1 begins to change the voters to %2."),
                {name, namesIn(step.configuration->voters, after)}};
    case StepKind::leaveJoint:
        return {QT_TRANSLATE_NOOP("text", "%1 leaves the joint configuration."), {name}};
    case StepKind::snapshot:
        return {QT_TRANSLATE_NOOP("text", "%1 takes a snapshot."), {name}};
    case StepKind::transfer:
        return {QT_TRANSLATE_NOOP("text", "%1 begins to transfer its leadership to %2."),
                {name, after.nameOf(step.target)}};
    case StepKind::crash:
        return {step.lostEntries > 0
                    ? QT_TRANSLATE_NOOP("text", "%1 crashes before its disk has written, and restarts.")
                    : QT_TRANSLATE_NOOP("text", "%1 crashes and restarts."),
                {name}};
    case StepKind::silence:
        break;
    }
    return QT_TRANSLATE_NOOP("text", "An election timeout passes in silence.");
}

Text captionOfEffect(const Step& step, const std::vector<Because>& reasons, const Cluster& after) {
    if (step.kind > StepKind::heartbeat)
        return captionOfInput(step, after);
    for (const ReasonCaption& caption : kReasonCaptions) {
        const auto found = std::find_if(reasons.begin(), reasons.end(),
                                        [&caption](const Because& each) { return each.reason == caption.reason; });
        if (found != reasons.end()) {
            return {caption.text,
                    {after.nameOf(step.server), step.message ? after.nameOf(step.message->from) : "",
                     number(after.server(step.server).persistent.currentTerm), number(found->values[caption.value])}};
        }
    }
    return captionOfInput(step, after);
}

} // namespace

std::string namesIn(const ServerSet& servers, const Cluster& cluster) {
    constexpr std::size_t kMostNamed = 6;
    if (servers.size() < 2 || servers.size() > kMostNamed)
        return explaining::namesOf(servers, cluster);
    ServerId last = 0;
    for (const ServerId id : servers)
        last = id;
    ServerSet others = servers;
    others.erase(last);
    return explaining::namesOf(others, cluster) + " " + asWords(QT_TRANSLATE_NOOP("text", "and")) + " " +
           cluster.nameOf(last);
}

Text captionOf(const Step& step, const std::vector<Because>& reasons, const std::vector<StoryStep>& told,
               const Cluster& after) {
    Text text;
    for (const StoryStep& each : told) {
        if (each.kind == StoryKind::leader || (each.kind == StoryKind::committed && step.kind == StepKind::delivery))
            addSentences(text, {each.text.source.c_str(), each.text.arguments});
    }
    if (text.empty())
        text = captionOfEffect(step, reasons, after);
    if (std::any_of(reasons.begin(), reasons.end(),
                    [](const Because& each) { return each.reason == Reason::ruleLeftOut; }))
        text.next.push_back(QT_TRANSLATE_NOOP("text", "A rule is left out here."));
    return text;
}

Text captionOf(const Repairs& repairs, const Cluster& cluster) {
    std::vector<Text> parts;
    const auto add = [&](const ServerSet& servers, const char* one, const char* several) {
        if (!servers.empty())
            parts.push_back({servers.size() == 1 ? one : several, {namesIn(servers, cluster)}});
    };
    add(repairs.restarted, QT_TRANSLATE_NOOP("text", "%1 restarts."), QT_TRANSLATE_NOOP("text", "%1 restart."));
    add(repairs.resumed, QT_TRANSLATE_NOOP("text", "%1 resumes."), QT_TRANSLATE_NOOP("text", "%1 resume."));
    add(repairs.cleared, QT_TRANSLATE_NOOP("text", "The disk of %1 has room again."),
        QT_TRANSLATE_NOOP("text", "The disks of %1 have room again."));
    if (repairs.healsLinks)
        parts.emplace_back(QT_TRANSLATE_NOOP("text", "All links heal."));
    if (parts.empty())
        return QT_TRANSLATE_NOOP("text", "It takes no step to get here.");
    Text text = parts.front();
    text.next.assign(parts.begin() + 1, parts.end());
    return text;
}

} // namespace raft::explore
