// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/live/wire/OwnNames.h"

#include <map>

// Finds the variable or field that had the expected values. Internal to raftcore/live/wire.

namespace raft::own {

/// Whole numbers, by the names of their variables or fields.
using Numbers = std::map<std::string, std::int64_t>;
Numbers numbersIn(const Json& object);

class Evidence {
public:
    /// A name whose value was always the expected one, after adding `shift`.
    struct Match {
        std::string name;
        std::int64_t shift = 0;
    };

    /// `meaning` is the paper's name. Indexes may be off by one throughout.
    Evidence(std::string meaning, bool isIndex) : meaning_(std::move(meaning)), isIndex_(isIndex) {}

    void add(Numbers numbers, std::int64_t expected) { cases_.emplace_back(std::move(numbers), expected); }
    /// The match with the likeliest name. Nothing if the expected value never changed, since any constant would match.
    [[nodiscard]] std::optional<Match> best() const;
    /// Notes the best match, if there is one.
    void noteIn(OwnNames& names) const;

private:
    std::string meaning_;
    bool isIndex_;
    std::vector<std::pair<Numbers, std::int64_t>> cases_;
};

/// As `rankOf` for the last part of a path; a name that does not match ranks last.
std::size_t rankOfPath(const std::string& path, std::string_view meaning);

} // namespace raft::own
