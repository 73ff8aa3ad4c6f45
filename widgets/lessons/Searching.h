// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <optional>

/// Finds scenarios and lessons by their words.
namespace raftarium {

struct SearchedTexts {
    QString title;
    /// An alternative name: "log-compaction" from its file, "7" from its position in the course. Can be empty.
    QString name;
    /// All other text about the entry.
    QString text;
};

/// How well an entry matches a search; lower is better. Exact titles come first, then words in titles, then words in
/// other texts. Nothing if any word is missing. Numbers match only in full: 8 does not match 18.
std::optional<int> searchRank(const QString& wanted, const SearchedTexts& entry);

} // namespace raftarium
