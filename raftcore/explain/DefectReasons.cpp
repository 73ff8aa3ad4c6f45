// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/DefectText.h"
#include "raftcore/explain/Reasons.h"

// Words for servers that leave a rule out.

namespace raft::explaining {

static const DefectText& defectIn(const Values& values) {
    return defectText(static_cast<Defect>(values[of::Why::cause]));
}

static constexpr ReasonRow kDefectRows[]{
    {{Reason::ruleLeftOut, 30, [](const Values& values) -> Rules { return defectIn(values).rule; }},
     QT_TRANSLATE_NOOP("text", "%1 leaves a rule out here. %7"),
     QT_TRANSLATE_NOOP("text", "leaves a rule out"),
     [](const Explainer&, const Values& values) { return asWords(defectIn(values).how); }},
    {{Reason::ownEntriesDropped, 75, Rule::leaders2},
     ifDiffer<of::Range::first, of::Range::last>,
     {{QT_TRANSLATE_NOOP("text", "%1 deletes the entry at index %3 of its own log while it leads."),
       QT_TRANSLATE_NOOP("text", "deletes its entry at index %3")},
      {QT_TRANSLATE_NOOP("text", "%1 deletes the entries from index %3 to %4 of its own log while it leads."),
       QT_TRANSLATE_NOOP("text", "deletes its entries %3 to %4")}}},
};

const std::span<const ReasonRow> defectReasons(kDefectRows);

const char* withoutReason(Reason reason) {
    switch (reason) {
    case Reason::voteGranted:
        return QT_TRANSLATE_NOOP("text", "%1 votes for %2.");
    case Reason::electionWon:
        return QT_TRANSLATE_NOOP("text", "%1 becomes leader of term %3 with %4 votes.");
    case Reason::transferSent:
        return QT_TRANSLATE_NOOP("text", "%1 tells %3 to campaign at once.");
    case Reason::matchAdvanced:
        return QT_TRANSLATE_NOOP("text", "%1 raises matchIndex[%3] from %4 to %5.");
    case Reason::commitAdvanced:
        return QT_TRANSLATE_NOOP("text", "%1 commits up to index %4.");
    case Reason::commitFollowed:
        return QT_TRANSLATE_NOOP("text", "%1 raises its commitIndex to %4.");
    case Reason::entriesApplied:
        return QT_TRANSLATE_NOOP("text", "%1 applies its log up to index %4.");
    case Reason::entriesDeleted:
        return QT_TRANSLATE_NOOP("text", "%1 deletes its log from index %3 on.");
    case Reason::readAnswered:
        return QT_TRANSLATE_NOOP("text", "%1 answers the read.");
    case Reason::logsAgree:
        return QT_TRANSLATE_NOOP("text", "%1 accepts %2's AppendEntries.");
    case Reason::voteRefusedLog:
        return QT_TRANSLATE_NOOP("text", "%1 denies %2 its vote.");
    case Reason::votesRequested:
        return QT_TRANSLATE_NOOP("text", "%1 asks the others for their votes.");
    case Reason::transferStarted:
        return QT_TRANSLATE_NOOP("text", "%1 begins to transfer its leadership to %3 and takes no more commands.");
    case Reason::configurationAppended:
    case Reason::configurationProposed:
        return QT_TRANSLATE_NOOP("text", "%1 appends the configuration %7 at index %3.");
    case Reason::logDiscarded:
        return QT_TRANSLATE_NOOP("text", "%1 replaces its log up to index %3 with the snapshot.");
    default:
        return nullptr;
    }
}

} // namespace raft::explaining
