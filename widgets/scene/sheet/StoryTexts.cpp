// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/StoryTexts.h"

#include "raftcore/values/Typesetting.h"
#include "widgets/scene/picture/Joining.h"

#include <algorithm>
#include <utility>

namespace scene {

/// The sentence of an event, before and after its colon.
static std::pair<std::string, std::string> statementAndReason(const ExplainedEvent& explained, const Words& words) {
    const std::string sentence = words.say(explained.explanation.sentence);
    const std::string_view colon = sentence.find("：") < sentence.find(": ") ? "：" : ": ";
    const std::size_t end = sentence.find(colon);
    if (end == std::string::npos)
        return {std::string(raft::withoutFullStop(sentence)), {}};
    std::string reason = sentence.substr(end + colon.size());
    if (char& first = reason[0]; first >= 'a' && first <= 'z')
        first = static_cast<char>(first - 'a' + 'A');
    return {sentence.substr(0, end), reason};
}

static bool hasRunningTimers(const raft::Cluster& cluster) {
    return cluster.timing().electionTimers != raft::TimerMode::manual && !cluster.hasGuests();
}

std::string headlineOf(const ExplainedEvent& explained, const Words& words) {
    return explained.event.record.server == 0 ? statementAndReason(explained, words).first
                                              : words.headline(explained.headline);
}

std::string electionReasonOf(const ExplainedEvent& explained, const raft::Cluster& before, const Words& words) {
    const raft::EventRecord& record = explained.event.record;
    if (record.server == 0)
        return {};
    if ((record.marks & raft::mark::kStop) != 0 && record.server == before.leader() && hasRunningTimers(before))
        return words.say(QT_TRANSLATE_NOOP("text", "After its last heartbeats, the election timers run down."));
    if ((record.marks & (raft::mark::kElection | raft::mark::kLeader)) == 0)
        return {};
    const auto isVote = [&record](const raft::InFlight& each) {
        return each.message->to == record.server && each.message->kind() == raft::MessageKind::requestVoteReply;
    };
    std::string reason = statementAndReason(explained, words).second;
    // One of these replies is the one that decides.
    if ((record.marks & raft::mark::kLeader) != 0 && !reason.empty() &&
        std::count_if(before.inFlight().begin(), before.inFlight().end(), isVote) > 1)
        return raft::sideBySide(reason, words.say(QT_TRANSLATE_NOOP("text", "It does not wait for more replies.")));
    return reason;
}

std::string countOfVotes(const raft::Cluster& cluster, raft::ServerId candidate, const Words& words) {
    std::vector<std::string> counted;
    for (const raft::ServerId voter : cluster.server(candidate).votesGranted) {
        if (voter != candidate)
            counted.push_back(cluster.nameOf(voter));
    }
    const std::string rule = words.say(
        QT_TRANSLATE_NOOP("text", "With its own vote, it wins as soon as enough of these replies have arrived."));
    return counted.empty()
               ? rule
               : raft::sideBySide(rule, words.say({QT_TRANSLATE_NOOP("text", "It has already heard from %1."),
                                                   {enumeration(counted, words)}}));
}

std::string whyNoElection(const raft::Cluster& cluster, const Words& words) {
    if (cluster.leader() == 0 || !hasRunningTimers(cluster))
        return {};
    return words.say(QT_TRANSLATE_NOOP("text", "Its heartbeats restart the others' election timers, the grey arcs."));
}

} // namespace scene
