// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/Gb18030.h"

#include "raftcore/system/windows/Win32.h"

#include <array>

// Windows does not say where a text is wrong, so it gets one character at a time.

namespace raft {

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
        std::array<wchar_t, 2> character{};
        const std::size_t units = isLead && isWhole
                                      ? ::MultiByteToWideChar(page, MB_ERR_INVALID_CHARS, file.data(),
                                                              static_cast<int>(length), character.data(), 2)
                                      : 0;
        converted.text += units > 0 ? win32::narrow({character.data(), units}) : "\uFFFD";
        converted.wrong += units == 0 && (isWhole || !isLead) ? 1 : 0;
        file.remove_prefix(units > 0 ? length : 1);
    }
    return converted;
}

} // namespace raft
