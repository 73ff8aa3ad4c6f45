// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/Telling.h"

#include <map>

// The part of a story that is about what clients hear: reads, refusals and second attempts.

namespace raft::story {

inline constexpr const char* kStaysDeleted = QT_TRANSLATE_NOOP("text", "That is right: %1 was deleted.");
inline constexpr const char* kChecksLeadership =
    QT_TRANSLATE_NOOP("text", "%1 first asks a majority whether it still leads.");
inline constexpr const char* kAvoidsStaleRead = QT_TRANSLATE_NOOP("text", "That is better than the outdated %1.");

class Clients {
public:
    void observe(const Telling& telling);

private:
    /// What the most advanced server had when a read began.
    struct Latest {
        Index applied = 0;
        Result value{};
    };

    static Latest latestOf(const Telling& telling, const std::string& key);
    static Text avoidedValueText(const Telling& telling, const Request& request, const Latest& latest);
    void beginRead(const Telling& telling, const Request& request);
    void endRead(const Telling& telling, const Request& request, const Latest& latest);
    void tellRoutine(const Telling& telling);
    [[nodiscard]] bool isFirst(Reason reason, const Telling& telling);

    /// The reads that the user has started, by the number of their request.
    std::map<std::uint64_t, Latest> reads_;
    /// What happens to the clients of a load is told once.
    std::vector<Reason> told_;
    bool isLoadReadTold_ = false;
};

} // namespace raft::story
