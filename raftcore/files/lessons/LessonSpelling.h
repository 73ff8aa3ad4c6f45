// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>

// Editors save the same Markdown in different ways.

namespace raft {

/// Normalizes a lesson, line by line, to the one spelling that its reader accepts: list items begin with "- " or "1. ",
/// lines end with a line feed, and significant spaces are plain ones. No-break spaces between words and code blocks are
/// unchanged.
std::string respelled(std::string_view lesson);

/// Follows the fences of code blocks through a text.
class CodeFence {
public:
    /// Takes the next line; true if it is code, or a fence.
    bool take(std::string_view line);
    [[nodiscard]] bool isOpen() const { return !opening_.empty(); }

private:
    std::string opening_;
};

} // namespace raft
