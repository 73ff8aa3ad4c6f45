// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/library/LibrarySearch.h"

#include <nlohmann/json_fwd.hpp>

#include <optional>

/// The paper and the search, for the library of the web page.
namespace scene {

class PageLibrary {
public:
    /// `files` has the paper's `contents`, `index` and `words`, `lessons` and `scenarios` with a `name` and a `text`
    /// each, the `language`, and its `translations`.
    explicit PageLibrary(const nlohmann::ordered_json& files);

    /// The entries that a request wants: those to `find`, those of a `section`, the one with an `id`, or the one that
    /// is `cited`.
    [[nodiscard]] nlohmann::ordered_json entries(const nlohmann::ordered_json& said);

private:
    raft::Library library_;
    raft::Tokenizer tokenizer_;
    std::string index_;
    /// Made for the first search, since a phone needs a moment for it.
    std::optional<raft::LibrarySearch> search_;
};

} // namespace scene
