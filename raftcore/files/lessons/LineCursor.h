// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Letters.h"

// Reads the fixed forms within the lines of a lesson.

namespace raft {

/// Consumes a line from the front, piece by piece.
class LineCursor {
public:
    explicit LineCursor(std::string_view line) : rest_(line) {}

    bool take(std::string_view piece) {
        if (!rest_.starts_with(piece))
            return false;
        rest_.remove_prefix(piece.size());
        return true;
    }
    std::optional<std::uint64_t> number() {
        std::uint64_t value = 0;
        const auto read = std::from_chars(rest_.data(), rest_.data() + rest_.size(), value);
        if (read.ec != std::errc())
            return std::nullopt;
        rest_.remove_prefix(static_cast<std::size_t>(read.ptr - rest_.data()));
        return value;
    }
    /// Everything up to `piece`, which is consumed too; nothing if it doesn't occur.
    std::optional<std::string_view> upTo(std::string_view piece) {
        const std::size_t end = rest_.find(piece);
        if (end == std::string_view::npos)
            return std::nullopt;
        const std::string_view before = rest_.substr(0, end);
        rest_.remove_prefix(end + piece.size());
        return before;
    }
    /// Everything up to the bracket that closes an already consumed one.
    std::optional<std::string_view> upToClosing() {
        int open = 1;
        for (std::size_t i = 0; i < rest_.size(); ++i) {
            open += rest_[i] == '[' ? 1 : rest_[i] == ']' ? -1 : 0;
            if (open != 0)
                continue;
            const std::string_view before = rest_.substr(0, i);
            rest_.remove_prefix(i + 1);
            return before;
        }
        return std::nullopt;
    }
    [[nodiscard]] std::string_view rest() const { return trimmed(rest_); }

private:
    std::string_view rest_;
};

} // namespace raft
