// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Event.h"

#include <cstdint>
#include <vector>

// Stores the records of a long run in twelve bytes per event.

namespace raft {

/// Selects events that have any of these marks, or are of any of these kinds.
struct EventFilter {
    /// Bits of `mark`.
    std::uint16_t marks = 0;
    /// Bits of `kindBit`.
    std::uint16_t kinds = 0;
};

constexpr std::uint16_t kindBit(EventKind kind) {
    return static_cast<std::uint16_t>(1U << static_cast<unsigned>(kind));
}

/// True when the filter selects an event with these marks and of this kind.
constexpr bool isAmong(std::uint16_t marks, EventKind kind, EventFilter filter) {
    return (marks & filter.marks) != 0 || (kindBit(kind) & filter.kinds) != 0;
}

/// The records of consecutive events. Appending is cheap, and a record can be found by index or by time.
class RecordStore {
public:
    /// An empty store whose first record will be that of event `first`.
    explicit RecordStore(EventIndex first = 0) : first_(first), end_(first) {}

    /// One past the index of the last event.
    [[nodiscard]] EventIndex end() const { return end_; }

    /// Appends the record of event `end()`; its time must not be before that of the previous one.
    void append(const EventRecord& record);
    /// The record of event `index`, which must be in the store.
    [[nodiscard]] EventRecord at(EventIndex index) const;
    /// True when the filter selects event `index`, which must be in the store.
    [[nodiscard]] bool matches(EventIndex index, EventFilter filter) const;
    /// The first event in the store that is later than `time`; end() when there is none.
    [[nodiscard]] EventIndex firstAfter(Time time) const;

private:
    struct Packed {
        /// Microseconds since the block's base.
        std::uint32_t time;
        /// How many events before this one its cause was; 0 for no cause.
        std::uint32_t causeAgo;
        std::uint16_t marks;
        /// The server, or the client if the kind says so.
        std::uint8_t place;
        /// The kind of event, and kAtClient.
        std::uint8_t kind;
    };
    static constexpr std::uint8_t kAtClient = 128;
    /// Up to kBlock events within 2^32 microseconds, a little over an hour.
    struct Block {
        EventIndex first;
        Time base;
        std::vector<Packed> records;
    };
    static constexpr std::size_t kBlock = 4096;

    [[nodiscard]] const Block& blockOf(EventIndex index) const;

    EventIndex first_;
    EventIndex end_;
    std::vector<Block> blocks_;
};

} // namespace raft
