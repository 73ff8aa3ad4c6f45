// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explain/Reasons.h"

// Words for the receiver's side of AppendEntries (§5.3).

namespace raft::explaining {

namespace {

/// The sentence for an accepted AppendEntries that starts where a snapshot has replaced the follower's entries, so
/// there was no entry to compare (§7).
const char* coveredTemplate(const AppendEntries& request, Index snapshotIndex) {
    const bool heartbeat = request.entries.empty();
    if (request.prevLogIndex < snapshotIndex) {
        return heartbeat ? QT_TRANSLATE_NOOP("text", "%1 accepts %2's heartbeat: %1's snapshot covers prevLogIndex %7; "
                                                     "what is committed is the same in both logs.")
                         : QT_TRANSLATE_NOOP("text",
                                             "%1 accepts %2's AppendEntries: %1's snapshot covers prevLogIndex %7; "
                                             "what is committed is the same in both logs. They agree up to index %3.");
    }
    return heartbeat ? QT_TRANSLATE_NOOP(
                           "text", "%1 accepts %2's heartbeat: its snapshot matches at its end, index %7, term %8.")
                     : QT_TRANSLATE_NOOP("text", "%1 accepts %2's AppendEntries: its snapshot matches at its end, "
                                                 "index %7, term %8; now the logs agree up to index %3.");
}

/// An AppendEntries whose entries are all there already: a late copy, or a repeated one (§5.3).
Words nothingNew(const AppendEntries& request, Index ownLast) {
    const Index first = request.prevLogIndex + 1;
    const Index last = request.prevLogIndex + request.entries.size();
    const char* brief = first == last ? QT_TRANSLATE_NOOP("text", "already has entry %7")
                                      : QT_TRANSLATE_NOOP("text", "already has entries %7 to %8");
    std::vector<std::string> range{number(first), number(last)};
    // Later entries may come from a newer message, and the reader will wonder whether they are deleted.
    if (ownLast > last) {
        return {first == last ? QT_TRANSLATE_NOOP("text", "%1 finds nothing new in %2's AppendEntries: it has the "
                                                          "entry at index %7, and those after it stay.")
                              : QT_TRANSLATE_NOOP("text", "%1 finds nothing new in %2's AppendEntries: it has the "
                                                          "entries from index %7 to %8, and those after them stay."),
                brief, std::move(range)};
    }
    return {first == last
                ? QT_TRANSLATE_NOOP("text",
                                    "%1 finds nothing new in %2's AppendEntries: it already has the entry at index %7.")
                : QT_TRANSLATE_NOOP(
                      "text",
                      "%1 finds nothing new in %2's AppendEntries: it already has the entries from index %7 to %8."),
            brief, std::move(range)};
}

/// True if the two logs actually differ up to `index`: after a lost disk or a rule that was left out, equal terms prove
/// nothing.
bool disagreesWithLeader(const Explainer& explainer, Index index) {
    const Host* leader = explainer.after.findHost(explainer.event.message->message->from);
    if (!leader)
        return false;
    const Log& own = explainer.state().persistent.log;
    const Log& other = leader->server.state().persistent.log;
    const auto reaches = [index](const Log& log) { return log.baseIndex() <= index && index <= log.lastIndex(); };
    return reaches(own) && reaches(other) && own.termAt(index) == other.termAt(index) &&
           own.hashUpTo(index) != other.hashUpTo(index);
}

/// The sentence for an accepted AppendEntries, depending on what was compared.
const char* agreementTemplate(const AppendEntries& request, Index snapshotIndex) {
    const bool heartbeat = request.entries.empty();
    if (request.prevLogIndex == 0 && heartbeat)
        return QT_TRANSLATE_NOOP("text", "%1 accepts %2's heartbeat: prevLogIndex is 0, where all logs agree.");
    if (request.prevLogIndex == 0) {
        return QT_TRANSLATE_NOOP(
            "text",
            "%1 accepts %2's AppendEntries: prevLogIndex is 0, where all logs agree; now they agree up to index %3.");
    }
    if (request.prevLogIndex <= snapshotIndex)
        return coveredTemplate(request, snapshotIndex);
    if (heartbeat)
        return QT_TRANSLATE_NOOP("text", "%1 accepts %2's heartbeat: its log matches at index %7, term %8.");
    return QT_TRANSLATE_NOOP(
        "text",
        "%1 accepts %2's AppendEntries: its log matches at index %7, term %8; now the logs agree up to index %3.");
}

} // namespace

static constexpr ReasonRow kFollowerRows[]{
    {{Reason::appendRefusedOldTerm, 70, Rule::appendEntriesReceiver1},
     QT_TRANSLATE_NOOP("text", "%1 refuses %2's AppendEntries: it is of term %3, and %1 is in term %4."),
     QT_TRANSLATE_NOOP("text", "refuses: term %3 is over")},
    {{Reason::secondLeader, 70, Rule::firstComeFirstServed},
     QT_TRANSLATE_NOOP("text", "%1 refuses %2's AppendEntries: it leads term %4 itself; two leaders in "
                               "one term break Election Safety."),
     QT_TRANSLATE_NOOP("text", "refuses: it leads term %4 itself")},
    {{Reason::appendRefusedMissing, 70, Rule::appendEntriesReceiver2},
     ifAny<of::Missing::ownLastIndex>,
     {{QT_TRANSLATE_NOOP("text",
                         "%1 refuses %2's AppendEntries: it has no entry at index %3 with term %4; its log is empty."),
       QT_TRANSLATE_NOOP("text", "refuses: no entry at index %3")},
      {QT_TRANSLATE_NOOP("text",
                         "%1 refuses %2's AppendEntries: it has no entry at index %3 with term %4; its log ends "
                         "at index %5.")}}},
    {{Reason::appendRefusedTerm, 70, Rule::appendEntriesReceiver2},
     QT_TRANSLATE_NOOP(
         "text",
         "%1 refuses %2's AppendEntries: it has no entry at index %3 with term %4; its own entry there has term %5."),
     QT_TRANSLATE_NOOP("text", "refuses: no match at index %3")},
    {{Reason::conflictNamed, 10, Rule::acceleratedBackoff},
     ifAny<of::Conflict::index>,
     {{QT_TRANSLATE_NOOP("text", "%1 tells %2 that the logs have no entry in common."),
       QT_TRANSLATE_NOOP("text", "says that no entry matches")},
      {QT_TRANSLATE_NOOP("text", "%1 tells %2 that the logs can agree at most up to index %3, its entry of term %4."),
       QT_TRANSLATE_NOOP("text", "names index %3, term %4")}}},
    {{Reason::logsAgree, 50, {Rule::appendEntriesReceiver2, Rule::followers1}},
     [](const Explainer& explainer, const Values& values) -> Words {
         const auto& request = std::get<AppendEntries>(explainer.event.message->message->body);
         if (!request.entries.empty() && !explainer.has(Reason::entriesAppended) && explainer.has(Reason::entriesKnown))
             return nothingNew(request, explainer.state().persistent.log.lastIndex());
         if (disagreesWithLeader(explainer, values[of::Agreement::index])) {
             return {QT_TRANSLATE_NOOP("text", "%1 accepts %2's AppendEntries."),
                     QT_TRANSLATE_NOOP("text", "accepts %2's AppendEntries")};
         }
         const char* brief = request.entries.empty()
                                 ? QT_TRANSLATE_NOOP("text", "accepts the heartbeat, matches to index %3")
                                 : QT_TRANSLATE_NOOP("text", "accepts, matches to index %3");
         return {agreementTemplate(request, values[of::Agreement::snapshot]),
                 brief,
                 {number(request.prevLogIndex), number(request.prevLogTerm)}};
     }},
    {{Reason::entriesDeleted, 70, Rule::appendEntriesReceiver3},
     ifDiffer<of::Deletion::first, of::Deletion::last>,
     {{QT_TRANSLATE_NOOP("text", "%1 deletes its entry at index %3: it has term %5, and %2's entry there has term %6."),
       QT_TRANSLATE_NOOP("text", "deletes its entry at index %3")},
      {QT_TRANSLATE_NOOP("text",
                         "%1 deletes its entries from index %3 to %4: at index %3 it has term %5, and %2 has term %6."),
       QT_TRANSLATE_NOOP("text", "deletes its entries %3 to %4")}}},
    {{Reason::entriesAppended, 20, Rule::appendEntriesReceiver4},
     [](const Explainer& explainer, const Values& values) -> Words {
         const Term term = explainer.state().persistent.log.termAt(values[of::Range::last]);
         if (values[of::Range::first] == values[of::Range::last]) {
             return {QT_TRANSLATE_NOOP("text", "%1 appends %7 at index %3, an entry of term %8."),
                     QT_TRANSLATE_NOOP("text", "appends %7 at index %3"),
                     {explainer.entry(values[of::Range::first]), number(term)}};
         }
         return {QT_TRANSLATE_NOOP("text", "%1 appends the entries from index %3 to %4."),
                 QT_TRANSLATE_NOOP("text", "appends entries %3 to %4")};
     }},
    {{Reason::entriesKnown, 20, Rule::appendEntriesReceiver4},
     [](const Explainer&, const Values& values) -> Words {
         if (values[of::Range::last] <= values[of::Range::snapshot]) {
             return values[of::Range::first] == values[of::Range::last]
                        ? Words{QT_TRANSLATE_NOOP("text", "%1 needs no entry at index %3: its snapshot covers it."),
                                QT_TRANSLATE_NOOP("text", "has index %3 in its snapshot")}
                        : Words{QT_TRANSLATE_NOOP("text",
                                                  "%1 needs no entries from index %3 to %4: its snapshot covers them."),
                                QT_TRANSLATE_NOOP("text", "has entries %3 to %4 in its snapshot")};
         }
         if (values[of::Range::first] <= values[of::Range::snapshot]) {
             return {QT_TRANSLATE_NOOP("text", "%1 needs no entries from index %3 to %4: its snapshot covers them up "
                                               "to index %5, and it already has the others."),
                     QT_TRANSLATE_NOOP("text", "already has entries %3 to %4")};
         }
         if (values[of::Range::first] == values[of::Range::last]) {
             return {QT_TRANSLATE_NOOP("text", "%1 already has the entry at index %3 and keeps it."),
                     QT_TRANSLATE_NOOP("text", "already has index %3")};
         }
         return {QT_TRANSLATE_NOOP("text", "%1 already has the entries from index %3 to %4 and keeps them."),
                 QT_TRANSLATE_NOOP("text", "already has entries %3 to %4")};
     }},
    {{Reason::commitFollowed, 45, Rule::appendEntriesReceiver5},
     ifDiffer<of::FollowedCommit::after, of::FollowedCommit::leaderCommit>,
     {{QT_TRANSLATE_NOOP("text", "%1 raises its commitIndex to %4: %2 has committed up to there."),
       QT_TRANSLATE_NOOP("text", "commits up to index %4")},
      {QT_TRANSLATE_NOOP("text", "%1 raises its commitIndex to %4: %2 has committed up to index %5, but this message "
                                 "confirms the log only up to index %4.")}}},
    {{Reason::leaderHeard, 40, Rule::electionTimer, {As::server}},
     QT_TRANSLATE_NOOP("text", "%1 follows %3: that message comes from the leader of term %4."),
     QT_TRANSLATE_NOOP("text", "follows %3 in term %4")},
};

const std::span<const ReasonRow> followerReasons(kFollowerRows);

} // namespace raft::explaining
