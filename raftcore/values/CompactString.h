// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Hash.h"
#include "raftcore/values/Shared.h"

#include <string>
#include <string_view>
#include <utility>

// A string that takes only a pointer's space.

namespace raft {

/// An immutable string in a single pointer; copies share the text. For strings that are mostly empty, or much larger
/// than the fields beside them.
class CompactString {
public:
    CompactString() = default;
    CompactString(std::string text) {
        if (!text.empty())
            text_ = Shared<std::string>(std::move(text));
    }
    CompactString(const char* text) : CompactString(std::string(text)) {}

    [[nodiscard]] const std::string& text() const {
        static const std::string kNone;
        return text_ ? *text_ : kNone;
    }
    operator const std::string&() const { return text(); }
    /// Its length in bytes.
    [[nodiscard]] std::size_t size() const { return text().size(); }
    [[nodiscard]] bool empty() const { return !text_; }

    bool operator==(const CompactString&) const = default;
    [[nodiscard]] std::uint64_t hash() const { return hashOf(text()); }

private:
    /// Invariant: never an empty string.
    Shared<std::string> text_;
};

} // namespace raft
