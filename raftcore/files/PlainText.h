// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Text.h"

#include <optional>
#include <string>
#include <string_view>

// Decodes text files that were saved by other programs.

namespace raft {

/// The text of a file as UTF-8 without a byte-order mark, whether it was saved as UTF-8 or as UTF-16. Bytes that are
/// neither stay as they are.
std::string inUtf8(std::string_view file);

/// The opposite: valid UTF-8 in the encoding of `file`, with a byte-order mark if that has one.
std::string encodedLike(std::string_view file, std::string_view text);

/// True if `inUtf8` would change a file, judging by its beginning.
bool needsDecoding(std::string_view file);

/// What to tell of a file that was taken for Chinese in GBK.
inline constexpr const char* kReadAsGbk =
    QT_TRANSLATE_NOOP("text", "The file was read as GBK, which is a guess. If its text looks wrong, save it as UTF-8.");

/// The length in bytes of the text's first character; 0 if it is not valid UTF-8.
std::size_t firstCharacter(std::string_view text);

/// The offset of the first byte that is not valid UTF-8; nothing if all bytes are valid.
std::optional<std::size_t> firstWrongByte(std::string_view text);

/// The error for a text that is not UTF-8, and its remedy.
inline constexpr const char* kNoUtf8 = QT_TRANSLATE_NOOP("text", "this character is not valid UTF-8");
inline constexpr const char* kSaveAsUtf8 = QT_TRANSLATE_NOOP("text", "save the file as UTF-8");

/// The line (from 1) and the column (from 1, in characters) just after `before`: "line 2, column 5".
std::string placeAfter(std::string_view before);

} // namespace raft
