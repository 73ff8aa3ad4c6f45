// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <span>

// Words with a meaning in Raft.

namespace raft {

struct GlossaryEntry {
    /// The word in its basic form; a template for translation (context "text"), like the meaning.
    const char* word;
    /// Other forms of it, separated by spaces or, in Chinese, by "、"; a template.
    const char* forms;
    const char* meaning;
    /// A shipped scenario that shows it: "split-vote".
    const char* scenario;
    /// The lesson of the course that teaches it.
    std::uint32_t lesson;
};

/// All words, each once.
std::span<const GlossaryEntry> glossary();

} // namespace raft
