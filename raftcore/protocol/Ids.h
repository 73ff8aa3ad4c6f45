// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Assert.h"
#include "raftcore/values/Hash.h"

#include <array>
#include <bit>
#include <cstdint>

// The protocol's basic numbers, and sets of servers.

namespace raft {

/// A server's number, from 1 to kMaximumServerId; 0 stands for no server.
using ServerId = std::uint32_t;
/// A term (§5.1); 0 before the first election.
using Term = std::uint64_t;
/// A place in a log, from 1 (§5.3); 0 before the first entry.
using Index = std::uint64_t;
/// Logical time in microseconds since the start of the run.
using Time = std::int64_t;

inline constexpr ServerId kMaximumServerId = 255;

/// The highest number of clients in a load.
inline constexpr std::uint32_t kMaximumClients = 100;

/// A client's address in messages: clients are numbered from 1, and their addresses follow those of the servers.
constexpr ServerId clientParty(std::uint64_t client) { return kMaximumServerId + static_cast<ServerId>(client); }
/// True if this address is a client's, not a server's.
constexpr bool isClientParty(ServerId end) { return end > kMaximumServerId; }
/// The server with this address; 0 for a client's.
constexpr ServerId serverAt(ServerId end) { return isClientParty(end) ? 0 : end; }
/// The client with this address, from 1.
constexpr std::uint64_t clientAt(ServerId end) { return end - kMaximumServerId; }

/// A small set of servers, copied by value and iterated in ascending order.
class ServerSet {
public:
    /// Adds a server; false if it was already in the set.
    bool insert(ServerId id) {
        const bool added = !contains(id);
        words_[id / 64] |= bit(id);
        return added;
    }
    /// Removes a server; false if it was not in the set.
    bool erase(ServerId id) {
        const bool removed = contains(id);
        words_[id / 64] &= ~bit(id);
        return removed;
    }
    [[nodiscard]] bool contains(ServerId id) const {
        RAFT_ASSERT(id <= kMaximumServerId);
        return (words_[id / 64] & bit(id)) != 0;
    }
    [[nodiscard]] std::size_t size() const {
        std::size_t sum = 0;
        for (const auto word : words_)
            sum += static_cast<std::size_t>(std::popcount(word));
        return sum;
    }
    [[nodiscard]] bool empty() const { return words_ == std::array<std::uint64_t, 4>{}; }
    [[nodiscard]] ServerSet intersection(const ServerSet& other) const {
        ServerSet both;
        for (std::size_t i = 0; i < words_.size(); ++i)
            both.words_[i] = words_[i] & other.words_[i];
        return both;
    }
    [[nodiscard]] ServerSet united(const ServerSet& other) const {
        ServerSet either;
        for (std::size_t i = 0; i < words_.size(); ++i)
            either.words_[i] = words_[i] | other.words_[i];
        return either;
    }
    [[nodiscard]] ServerSet without(const ServerSet& other) const {
        ServerSet rest;
        for (std::size_t i = 0; i < words_.size(); ++i)
            rest.words_[i] = words_[i] & ~other.words_[i];
        return rest;
    }
    [[nodiscard]] std::uint64_t hash() const { return hashOf(words_); }

    bool operator==(const ServerSet&) const = default;

    class Iterator {
    public:
        Iterator(const ServerSet& set, ServerId id) : set_(&set), id_(id) { skip(); }
        ServerId operator*() const { return id_; }
        Iterator& operator++() {
            ++id_;
            skip();
            return *this;
        }
        bool operator!=(const Iterator& other) const { return id_ != other.id_; }

    private:
        void skip() {
            while (id_ <= kMaximumServerId) {
                const std::uint64_t rest = set_->words_[id_ / 64] >> (id_ % 64);
                if (rest != 0) {
                    id_ += static_cast<ServerId>(std::countr_zero(rest));
                    return;
                }
                id_ = (id_ / 64 + 1) * 64;
            }
            id_ = kMaximumServerId + 1;
        }
        const ServerSet* set_;
        ServerId id_;
    };
    [[nodiscard]] Iterator begin() const { return {*this, 0}; }
    [[nodiscard]] Iterator end() const { return {*this, kMaximumServerId + 1}; }

private:
    static std::uint64_t bit(ServerId id) { return std::uint64_t{1} << (id % 64); }

    std::array<std::uint64_t, 4> words_{};
};

} // namespace raft
