// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/loading/DecodedText.h"

#include "raftcore/files/PlainText.h"
#include "raftcore/system/Files.h"
#include "raftcore/system/Gb18030.h"
#include "raftcore/values/Letters.h"

#include <algorithm>

namespace raft {

namespace {

/// How many bytes beyond ASCII are wrong in UTF-8, and how many characters the others make.
struct Utf8Count {
    std::size_t wrong = 0;
    std::size_t characters = 0;
};

Utf8Count countAsUtf8(std::string_view text) {
    Utf8Count count;
    while (!text.empty()) {
        const std::size_t length = firstCharacter(text);
        count.wrong += length == 0 ? 1 : 0;
        count.characters += length > 1 ? 1 : 0;
        text.remove_prefix(std::max<std::size_t>(length, 1));
    }
    return count;
}

/// A letter with an accent in Latin-1 and the letter after it can pass for one Chinese character, but hardly for two.
bool hasTwoWideCharactersInARow(std::string_view text) {
    std::size_t characters = 0;
    bool hasWidePair = false;
    for (std::size_t at = 0; at + 1 < text.size(); ++at) {
        // The second byte of a traditional character can be ASCII; "été" has nothing but such pairs.
        const bool isWide = isBeyondAscii(text[at]) && static_cast<unsigned char>(text[at + 1]) >= 0x40;
        characters = isWide ? characters + 1 : 0;
        hasWidePair = isWide && (hasWidePair || isBeyondAscii(text[at + 1]));
        if (characters >= (hasWidePair ? 2U : 4U))
            return true;
        at += isWide ? 1 : 0;
    }
    return false;
}

} // namespace

// `decoded` in widgets/page/js/sharing.js decides in the same way.
std::optional<std::string> fromGb18030(std::string_view file) {
    constexpr std::size_t kLookedAt = 100'000;
    const auto first = static_cast<std::size_t>(std::find_if(file.begin(), file.end(), isBeyondAscii) - file.begin());
    const std::string_view sample = file.substr(first, kLookedAt);
    // UTF-8 stays UTF-8 where a few characters are torn, as when two servers write at once.
    const Utf8Count utf8 = countAsUtf8(sample);
    if (needsDecoding(file) || 2 * utf8.wrong <= utf8.characters || !hasTwoWideCharactersInARow(sample))
        return std::nullopt;
    // In an alphabet of single bytes, such as Russian, every other word ends in half a character.
    const auto tried = convertGb18030(sample);
    auto whole = tried && 50 * tried->wrong < utf8.wrong ? convertGb18030(file) : std::nullopt;
    return whole ? std::optional(std::move(whole->text)) : std::nullopt;
}

DecodedText decoded(std::string file) {
    auto chinese = fromGb18030(file);
    return chinese ? DecodedText{std::move(*chinese), true} : DecodedText{std::move(file)};
}

Expected<DecodedText> loadText(const std::string& path) { return loadFile(path).transform(&decoded); }

} // namespace raft
