// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/questions/Inquiry.h"

// "Since when?": the event at which the answer to a question became what it is now.

namespace raft::explore {

struct Turning {
    /// The answer has been the same since this many events had happened. Nothing if there is no answer now.
    std::optional<EventIndex> events{};
    Time time = 0;
    /// False if the answer just before is unknown, so that it may have turned earlier.
    bool isExact = true;
    Text text{};
};

class TurningPoint final : public Task {
public:
    /// The question is about an entry, or about one server. All work is done in `advance`.
    TurningPoint(const Timeline& timeline, const FutureQuestion& question, const Bounds& bounds = kQuestionBounds);

    bool advance(std::size_t effort, const Workers& workers) override;
    /// What is known so far.
    Turning turning() const;

private:
    enum class Answer : std::uint8_t { unknown, impossible, possible, happened };

    void askAt(EventIndex events);
    void take(std::optional<Answer> answer);
    bool turnsOnce() const { return question_.topic != Topic::election || question_.term != 0; }

    Scenario past_;
    Moment moment_;
    FutureQuestion question_;
    Bounds bounds_;
    Background background_;
    std::optional<Timeline> timeline_;
    std::optional<Inquiry> inquiry_;
    std::optional<Answer> answer_;
    /// The answer is the same from `high_` events on, and was different or unknown before `low_`.
    EventIndex low_ = 0;
    EventIndex high_;
    EventIndex asked_;
    /// What the last question depended on, to skip heartbeats.
    std::uint64_t key_ = 0;
    bool isExact_ = true;
    bool isOver_ = false;
};

} // namespace raft::explore
