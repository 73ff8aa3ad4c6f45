// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

// The parts of a file that only a newer program understands.

namespace raft {

/// A field from a file of a newer minor version that this program does not know. It is kept so that it can be written
/// back.
struct UnknownField {
    /// The object or list that contains it, as a JSON pointer relative to the field's owner.
    std::string parent;
    /// Its name in the object, or its position in the list.
    std::string name;
    /// Its value, as JSON on one line.
    std::string json;
    bool operator==(const UnknownField&) const = default;
};

} // namespace raft
