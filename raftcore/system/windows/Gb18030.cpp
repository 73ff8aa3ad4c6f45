// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/Gb18030.h"

#include "raftcore/system/windows/Win32.h"

// Windows does not say where a text is wrong, so it gets one character at a time.

namespace raft {

/// Empty if these bytes are not a character.
static std::wstring characterIn(std::string_view bytes, UINT page) {
    const auto at = [bytes](std::size_t i, unsigned first) { return static_cast<unsigned char>(bytes[i]) - first; };
    // From U+10000 on, the codes count upwards and need no table.
    if (bytes.size() == 4 && at(0, 0x90) < 0x54 && at(2, 0x81) < 126 && at(3, '0') < 10) {
        const unsigned count = ((at(0, 0x90) * 10 + at(1, '0')) * 126 + at(2, 0x81)) * 10 + at(3, '0');
        if (count < 0x100000)
            return {static_cast<wchar_t>(0xD800 + (count >> 10)), static_cast<wchar_t>(0xDC00 + (count & 0x3FF))};
    }
    std::wstring character(2, L'\0');
    character.resize(::MultiByteToWideChar(page, MB_ERR_INVALID_CHARS, bytes.data(), static_cast<int>(bytes.size()),
                                           character.data(), 2));
    return character;
}

std::optional<Converted> convertGb18030(std::string_view file) {
    // Wine has only GBK, the part of GB 18030 with two bytes.
    constexpr UINT kGb18030 = 54936;
    constexpr UINT kGbk = 936;
    const UINT page = ::IsValidCodePage(kGb18030) ? kGb18030 : kGbk;
    if (!::IsValidCodePage(page))
        return std::nullopt;
    Converted converted;
    converted.text.reserve(file.size());
    while (!file.empty()) {
        const auto first = static_cast<unsigned char>(file.front());
        if (first < 0x80) {
            converted.text += file.front();
            file.remove_prefix(1);
            continue;
        }
        const std::size_t length = file.size() > 1 && file[1] >= '0' && file[1] <= '9' ? 4 : 2;
        const bool isLead = first != 0x80 && first != 0xFF;
        const bool isWhole = length <= file.size();
        const std::wstring character = isLead && isWhole ? characterIn(file.substr(0, length), page) : std::wstring();
        converted.text += character.empty() ? "\uFFFD" : win32::narrow(character);
        converted.wrong += character.empty() && (isWhole || !isLead) ? 1 : 0;
        file.remove_prefix(character.empty() ? 1 : length);
    }
    return converted;
}

} // namespace raft
