// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

// The window edits a text without its links and emphasis. This puts the edit into the text that has them.

namespace raft {

/// Makes the change from `before` to `after` in `marked`, which is `before` with more markup. Words are matched by
/// their order alone, so the caller has to check that the result reads as `after`.
std::string withSameChange(std::string_view marked, std::string_view before, std::string_view after);

/// The position of the text from which `edited` was most likely made; nothing if none shares enough words with it.
std::optional<std::size_t> likelyOriginal(const std::vector<std::string>& texts, std::string_view edited);

} // namespace raft
