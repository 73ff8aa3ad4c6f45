// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/values/Error.h"

#include "raftcore/values/Assert.h"

// An error on one line, and the most common checks.

namespace raft {

std::string Error::message() const {
    std::string out = where.empty() ? std::string() : where + ": ";
    out += problem.english();
    if (!allowed.empty())
        out += "; " + allowed.english();
    return out;
}

std::string pointerPart(std::string_view key) {
    std::string part;
    for (const char c : printable(shortened(key, 40))) {
        if (c == '~')
            part += "~0";
        else if (c == '/')
            part += "~1";
        else
            part += c;
    }
    return part;
}

Expected<void> mustBeWithin(const char* where, const char* found, std::uint64_t value, std::uint64_t low,
                            std::uint64_t high) {
    RAFT_ASSERT(low <= 1);
    if (value >= low && value <= high)
        return {};
    const char* allowed =
        low == 0 ? QT_TRANSLATE_NOOP("text", "allowed: 0 to %1") : QT_TRANSLATE_NOOP("text", "allowed: 1 to %1");
    return failure(where, {found, {number(value)}}, {allowed, {number(high)}});
}

Expected<void> firstFailure(std::initializer_list<Expected<void>> results) {
    for (const Expected<void>& each : results) {
        if (!each)
            return each;
    }
    return {};
}

} // namespace raft
