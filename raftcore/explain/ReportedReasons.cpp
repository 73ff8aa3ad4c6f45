// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explain/Reasons.h"

// Words for reported changes of a guest, whose cause is unknown.

namespace raft::explaining {

static constexpr ReasonRow kReportedRows[]{
    {{Reason::termReported, 35, Rules::none()},
     QT_TRANSLATE_NOOP("text", "%1 is in term %4; it was in term %3."),
     QT_TRANSLATE_NOOP("text", "is in term %4")},
    {{Reason::roleReported, 90, Rules::none()},
     byValue<of::NewRole::role>, // a Role
     {{QT_TRANSLATE_NOOP("text", "%1 is a follower in term %4."),
       QT_TRANSLATE_NOOP("text", "is a follower in term %4")},
      {QT_TRANSLATE_NOOP("text", "%1 asks in term %4 whether it could win an election."),
       QT_TRANSLATE_NOOP("text", "asks whether it could win")},
      {QT_TRANSLATE_NOOP("text", "%1 is a candidate in term %4."),
       QT_TRANSLATE_NOOP("text", "is a candidate in term %4")},
      {QT_TRANSLATE_NOOP("text", "%1 leads term %4."), QT_TRANSLATE_NOOP("text", "leads term %4")}}},
    {{Reason::voteReported, 80, Rules::none(), {As::server}},
     byServer<of::Vote::candidate>,
     {{QT_TRANSLATE_NOOP("text", "%1 votes for itself in term %4."),
       QT_TRANSLATE_NOOP("text", "votes for itself in term %4")},
      {QT_TRANSLATE_NOOP("text", "%1 votes for %3 in term %4."), QT_TRANSLATE_NOOP("text", "votes for %3 in term %4")},
      {QT_TRANSLATE_NOOP("text", "%1 reports no vote in term %4."),
       QT_TRANSLATE_NOOP("text", "reports no vote in term %4")}}},
    {{Reason::entriesReported, 50, Rules::none()},
     ifDiffer<of::Range::first, of::Range::last>,
     {{QT_TRANSLATE_NOOP("text", "%1 has a new entry at index %3."),
       QT_TRANSLATE_NOOP("text", "has a new entry at index %3")},
      {QT_TRANSLATE_NOOP("text", "%1 has new entries from index %3 to %4."),
       QT_TRANSLATE_NOOP("text", "has new entries %3 to %4")}}},
    {{Reason::deletionReported, 70, Rules::none()},
     ifDiffer<of::Range::first, of::Range::last>,
     {{QT_TRANSLATE_NOOP("text", "%1 has lost its entry at index %3."),
       QT_TRANSLATE_NOOP("text", "has lost its entry at index %3")},
      {QT_TRANSLATE_NOOP("text", "%1 has lost its entries from index %3 to %4."),
       QT_TRANSLATE_NOOP("text", "has lost its entries %3 to %4")}}},
    {{Reason::commitReported, 60, Rules::none()},
     QT_TRANSLATE_NOOP("text", "%1's commitIndex is %4; it was %3."),
     QT_TRANSLATE_NOOP("text", "commitIndex is %4")},
    {{Reason::appliedReported, 55, Rules::none()},
     QT_TRANSLATE_NOOP("text", "%1 has applied its entries up to index %4."),
     QT_TRANSLATE_NOOP("text", "has applied up to index %4")},
    {{Reason::snapshotReported, 75, Rules::none()},
     QT_TRANSLATE_NOOP("text", "%1 has a snapshot in place of its entries up to index %3."),
     QT_TRANSLATE_NOOP("text", "has a snapshot up to index %3")},
};

const std::span<const ReasonRow> reportedReasons(kReportedRows);

} // namespace raft::explaining
