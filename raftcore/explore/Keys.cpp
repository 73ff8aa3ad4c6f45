// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/Model.h"

#include <algorithm>

// One number for a situation, and the same for those that differ only in the numbering of the servers.

namespace raft::explore {

/// Larger clusters are seldom symmetric, and the effort grows with the square.
static constexpr std::size_t kMostSymmetric = 9;
/// Odd numbers without a pattern, to tell the parts of a sum apart.
static constexpr std::uint64_t kFirstFactor = 0x9e3779b97f4a7c15ULL;
static constexpr std::uint64_t kSecondFactor = 0xd1b54a32d192ed03ULL;

/// The hash of a message together with its position on its link, where that matters.
std::uint64_t Model::hashInLine(const Situation& situation, std::size_t position) const {
    const std::uint32_t message = situation.messages[position];
    const MessageFacts& own = messageFacts(message);
    if ((message & Situation::kLate) != 0)
        return mixBits(own.hash);
    if (!isOrdered_)
        return own.hash;
    std::uint64_t ahead = 1;
    for (std::size_t i = 0; i < position; ++i) {
        const std::uint32_t other = situation.messages[i];
        if ((other & Situation::kLate) == 0 && messageFacts_[other].from == own.from &&
            messageFacts_[other].to == own.to)
            ++ahead;
    }
    return mixBits(own.hash + ahead);
}

/// A situation is a table of what each server knows of each other one, and has sent to it. The servers are sorted by a
/// hash of their row and column, and the table is hashed in that order. Where two tie without being interchangeable,
/// one situation gets several keys, which only costs time.
std::uint64_t Model::symmetricKey(const Situation& situation) {
    const std::size_t count = situation.nodes.size();
    std::array<std::array<std::uint64_t, kMostSymmetric>, kMostSymmetric>
        table; // only `count` rows and columns are used
    for (std::size_t row = 0; row < count; ++row) {
        const std::uint64_t* parts = &parts_[situation.nodes[row] * count];
        for (std::size_t column = 0; column < count; ++column)
            table[row][column] = parts[column];
    }
    for (std::size_t i = 0; i < situation.messages.size(); ++i) {
        const MessageFacts& message = messageFacts(situation.messages[i]);
        table[message.from][message.to] += hashInLine(situation, i);
    }
    // The lowest bits of each are the server's place.
    std::array<std::uint64_t, kMostSymmetric> order{};
    for (std::size_t row = 0; row < count; ++row) {
        std::uint64_t sum = 0;
        for (std::size_t other = 0; other < count; ++other)
            sum += mixBits(table[row][other] + kFirstFactor * table[other][row] + kSecondFactor * table[other][other]);
        const std::uint64_t own = sum << 4 | row;
        std::size_t position = row;
        for (; position > 0 && order[position - 1] > own; --position)
            order[position] = order[position - 1];
        order[position] = own;
    }
    std::uint64_t key = 0;
    std::uint64_t cell = 0;
    for (std::size_t row = 0; row < count; ++row) {
        for (std::size_t column = 0; column < count; ++column)
            key += mixBits(table[order[row] & 15][order[column] & 15] + (cell += kFirstFactor));
    }
    return key;
}

std::uint64_t Model::keyOf(const Situation& situation) {
    const KnownPast& past = pasts_[situation.past];
    bool namesServers = past.past.namesServers();
    for (const std::uint32_t number : situation.nodes)
        namesServers |= nodeFacts_[number].namesServers;
    for (const std::uint32_t message : situation.messages)
        namesServers |= messageFacts(message).namesServers;
    std::uint64_t key = 0;
    if (world_->reductions.symmetry && !namesServers && situation.nodes.size() <= kMostSymmetric) {
        key = symmetricKey(situation);
    } else {
        for (const std::uint32_t number : situation.nodes)
            key += nodeFacts_[number].hash;
        for (std::size_t i = 0; i < situation.messages.size(); ++i) {
            const MessageFacts& message = messageFacts(situation.messages[i]);
            key += mixBits(hashInLine(situation, i) + kFirstFactor * message.from + kSecondFactor * message.to);
        }
    }
    std::array<std::uint64_t, 2> left{};
    for (std::size_t i = 0; i < kAllowances; ++i)
        left[i / 8] |= std::uint64_t{situation.left[i]} << (i % 8 * 8);
    key = mixBits(key + past.hash + mixBits(left[0] + kFirstFactor) + kSecondFactor * left[1]);
    return key == 0 ? 1 : key;
}

} // namespace raft::explore
