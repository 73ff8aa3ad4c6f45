// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

// Finds "§5.3", "section 5.3", "Fig. 6" and the like in a text of any of the program's languages.

namespace raft {

/// The three publications of Raft number their sections and figures differently.
enum class Publication : std::uint8_t { extended, conference, dissertation };

struct Reference {
    enum class Kind : std::uint8_t { section, figure, lesson };
    Kind kind = Kind::section;
    /// "5.3"
    std::string number{};
    /// The extended version, unless the text names another.
    Publication publication = Publication::extended;
    /// The part of a figure: 'd' in "Figure 8(d)"; otherwise 0.
    char panel = 0;
    /// Where it stands in the text, in bytes.
    std::size_t begin = 0;
    std::size_t end = 0;
};

/// A number with a point in it counts as a section even without a word before it.
std::vector<Reference> referencesIn(std::string_view text);

/// The text without its references and the names of publications.
std::string withoutReferences(std::string_view text);

} // namespace raft
