// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/environment/Timing.h"

#include "raftcore/values/Text.h"

// The allowed ranges of all times.

namespace raft {

std::string millisecondsOf(const TimeRange& range) {
    return milliseconds(range.low) + (range.high == range.low ? "" : "–" + milliseconds(range.high));
}

namespace {

Expected<void> validateRange(const char* field, const TimeRange& range, Time least) {
    if (range.low >= least && range.low <= range.high && range.high <= kMaximumStretch)
        return {};
    return failure(
        field,
        {QT_TRANSLATE_NOOP("text", "%1 to %2 ms is not a range"), {milliseconds(range.low), milliseconds(range.high)}},
        {QT_TRANSLATE_NOOP("text", "allowed: from %1 to %2 ms, the lower end first"),
         {milliseconds(least), milliseconds(kMaximumStretch)}});
}

Expected<void> validateLikelihood(const char* field, std::uint32_t parts) {
    if (parts <= kCertain)
        return {};
    return failure(field, {QT_TRANSLATE_NOOP("text", "%1 in a million is more than 100 %"), {number(parts)}},
                   QT_TRANSLATE_NOOP("text", "allowed: 0 to 1,000,000"));
}

} // namespace

Expected<void> validate(const LinkTiming& link) {
    return firstFailure({validateRange("latency", link.latency, 0), validateLikelihood("loss", link.loss),
                         validateLikelihood("duplication", link.duplication)});
}

Expected<void> validate(const Timing& timing) {
    // A timer of length 0 would run out at the same moment forever.
    return firstFailure({validateRange("electionTimeout", timing.electionTimeout, 1),
                         validateRange("heartbeat", {timing.heartbeat, timing.heartbeat}, 1),
                         validateRange("diskWrite", timing.diskWrite, 0), validate(timing.link)});
}

} // namespace raft
