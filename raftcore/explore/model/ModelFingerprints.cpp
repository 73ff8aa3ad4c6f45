// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/model/Model.h"

#include <algorithm>
#include <bit>
#include <cstring>

// One number for a state, and the same for those that differ only in the numbering of the servers.

namespace raft::explore {

/// Odd numbers without a pattern, to tell the parts of a sum apart.
static constexpr std::uint64_t kFirstFactor = 0x9e3779b97f4a7c15ULL;
static constexpr std::uint64_t kSecondFactor = 0xd1b54a32d192ed03ULL;

/// The hash of a message together with its position on its link, where that matters.
std::uint64_t Model::hashInLine(const State& state, std::size_t position) const {
    const std::uint32_t message = state.messages[position];
    const MessageFacts& own = messageFacts(message);
    if ((message & State::kLate) != 0)
        return mixBits(own.hash);
    if (!isOrdered_)
        return own.hash;
    std::uint64_t ahead = 1;
    for (std::size_t i = 0; i < position; ++i) {
        const std::uint32_t other = state.messages[i];
        if ((other & State::kLate) == 0 && messageFacts_[other].from == own.from && messageFacts_[other].to == own.to)
            ++ahead;
    }
    return mixBits(own.hash + ahead);
}

/// A state is a table of what each server knows of each other one, and has sent to it. The servers are sorted by a
/// hash of their row and column, and the table is hashed in that order. Where two tie without being interchangeable,
/// one state gets several fingerprints, which only costs time.
template <std::size_t count>
std::uint64_t Model::symmetricFingerprint(const State& state) const {
    std::array<std::array<std::uint64_t, count>, count> table{};
    for (std::size_t row = 0; row < count; ++row)
        std::copy_n(&parts_[state.nodes[row] * count], count, table[row].begin());
    for (std::size_t i = 0; i < state.messages.size(); ++i) {
        const std::uint32_t each = state.messages[i];
        const MessageFacts& message = messageFacts(each);
        table[message.from][message.to] += isOrdered_ || each >= State::kLate ? hashInLine(state, i) : message.hash;
    }
    // The lowest bits of each are the server's place.
    std::array<std::uint64_t, count> order{};
    for (std::size_t row = 0; row < count; ++row) {
        std::uint64_t sum = 0;
        for (std::size_t other = 0; other < count; ++other)
            sum += (table[row][other] + kFirstFactor * table[other][row]) * (table[other][other] | 1);
        const std::uint64_t own = sum << 4 | row;
        std::size_t position = row;
        for (; position > 0 && order[position - 1] > own; --position)
            order[position] = order[position - 1];
        order[position] = own;
    }
    std::uint64_t fingerprint = 0;
    for (const std::uint64_t row : order) {
        for (const std::uint64_t column : order)
            fingerprint = (std::rotl(fingerprint, 29) + table[row & 15][column & 15]) * kSecondFactor;
    }
    return fingerprint;
}

std::uint64_t Model::plainFingerprint(const State& state) const {
    std::uint64_t fingerprint = 0;
    for (const std::uint32_t number : state.nodes)
        fingerprint += nodeFacts_[number].hash;
    for (std::size_t i = 0; i < state.messages.size(); ++i) {
        const MessageFacts& message = messageFacts(state.messages[i]);
        fingerprint += mixBits(hashInLine(state, i) + kFirstFactor * message.from + kSecondFactor * message.to);
    }
    return fingerprint;
}

std::uint64_t Model::fingerprintOf(const State& state) const {
    const KnownPast& past = pasts_[state.past];
    bool isSymmetric = world_->reductions.symmetry;
    if (hasNames_) {
        isSymmetric &= !past.past.namesServers();
        for (const std::uint32_t number : state.nodes)
            isSymmetric &= !nodeFacts_[number].namesServers;
        for (const std::uint32_t message : state.messages)
            isSymmetric &= !messageFacts(message).namesServers;
    }
    // With a fixed size the loops are unrolled. Larger clusters are too large to search far anyway.
    static constexpr std::array kBySize{&Model::plainFingerprint,        &Model::plainFingerprint,
                                        &Model::symmetricFingerprint<2>, &Model::symmetricFingerprint<3>,
                                        &Model::symmetricFingerprint<4>, &Model::symmetricFingerprint<5>,
                                        &Model::symmetricFingerprint<6>, &Model::symmetricFingerprint<7>};
    const std::size_t size = state.nodes.size();
    std::uint64_t fingerprint = (this->*kBySize[isSymmetric && size < kBySize.size() ? size : 0])(state);
    std::array<std::uint64_t, 2> left{};
    std::memcpy(left.data(), state.left.data(), kAllowances);
    for (const std::uint8_t count : state.counts)
        left[1] = std::rotl(left[1], 8) ^ count;
    fingerprint = mixBits(fingerprint + past.hash + mixBits(left[0] + kFirstFactor) + kSecondFactor * left[1]);
    return fingerprint == 0 ? 1 : fingerprint;
}

} // namespace raft::explore
