// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>

// Where UTF-8 text has spaces, and where its lines may end. Chinese has no spaces between its words.

namespace raft {

/// Whether the character that `text` begins with fills a square of one em: a Chinese character, a kana, or full-width
/// punctuation.
bool beginsWide(std::string_view text);
/// The same for its last character.
bool endsWide(std::string_view text);
bool hasWide(std::string_view text);

/// Appends a piece of a Chinese text. A space at the seam is dropped if it would stand between two Chinese characters,
/// or beside full-width punctuation. Spaces within either part stay.
void appendClosely(std::string& text, std::string_view piece);

/// Two sentences or phrases, one after the other, with a space between them unless Chinese has none there. Either may
/// be empty.
std::string sideBySide(std::string left, std::string_view right);

/// The text without the full stop at its end, if it has one.
std::string_view withoutFullStop(std::string_view text);

/// The first place after `from` at which a line may end: before a space, beside a Chinese character, or at the end of
/// the text. Punctuation stays with the word that it belongs to.
std::size_t nextLineEnd(std::string_view text, std::size_t from);

} // namespace raft
