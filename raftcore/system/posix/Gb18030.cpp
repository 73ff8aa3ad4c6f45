// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/Gb18030.h"

#include <array>
#include <cerrno>
#include <cstdint>
#include <iconv.h>

namespace raft {

std::optional<Converted> convertGb18030(std::string_view file) {
    iconv_t converter = ::iconv_open("UTF-8", "GB18030");
    if (reinterpret_cast<std::intptr_t>(converter) == -1)
        return std::nullopt;
    Converted converted;
    converted.text.reserve(file.size());
    // It only reads its input, though its declaration does not say so.
    char* next = const_cast<char*>(file.data());
    std::array<char, 16'384> piece{};
    for (std::size_t left = file.size(); left > 0;) {
        char* end = piece.data();
        std::size_t room = piece.size();
        ::iconv(converter, &next, &left, &end, &room);
        converted.text.append(piece.data(), end);
        if (end == piece.data()) {
            converted.wrong += errno == EILSEQ ? 1 : 0;
            converted.text += "\uFFFD";
            ++next;
            --left;
        }
    }
    ::iconv_close(converter);
    return converted;
}

} // namespace raft
