// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <nlohmann/json_fwd.hpp>

// For headers that only name a JSON value: the whole library takes long to compile.

namespace raft {

/// A JSON value whose keys keep the order in which they were added.
using Json = nlohmann::ordered_json;

} // namespace raft
