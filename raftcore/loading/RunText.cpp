// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/loading/RunText.h"

#include <nlohmann/json.hpp>

#include "raftcore/files/Json.h"
#include "raftcore/files/PlainText.h"
#include "raftcore/loading/Unpacking.h"
#include "raftcore/system/Files.h"
#include "raftcore/values/Assert.h"
#include "raftcore/values/Letters.h"

#include <cstdint>
#include <optional>
#include <vector>
#include <zlib.h>

// Compresses with zlib, which also adds the checksum, and encodes in base64 (RFC 4648).

namespace raft {

namespace {

constexpr std::string_view kBegin = "raftarium-run:";
constexpr std::string_view kEnd = ":end";
constexpr std::string_view kDigits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
constexpr std::size_t kLineLength = 72;

using Bytes = std::vector<unsigned char>;

std::string base64(const Bytes& bytes) {
    std::string text;
    for (std::size_t i = 0; i < bytes.size(); i += 3) {
        if (i % (kLineLength / 4 * 3) == 0)
            text += '\n';
        std::uint32_t word = 0;
        for (std::size_t k = 0; k < 3; ++k)
            word = word << 8 | (i + k < bytes.size() ? bytes[i + k] : 0U);
        for (std::size_t k = 0; k < 4; ++k)
            text += i + k > bytes.size() ? '=' : kDigits[word >> (18 - 6 * k) & 63U];
    }
    return text;
}

/// The bytes of a base64 text; skips all other characters, such as line breaks and quote marks.
Bytes bytesOf(std::string_view text) {
    Bytes bytes;
    bytes.reserve(text.size() / 4 * 3);
    std::uint32_t word = 0;
    unsigned bits = 0;
    for (const char c : text) {
        const std::size_t digit = kDigits.find(c);
        if (digit == std::string_view::npos)
            continue;
        word = (word << 6 | static_cast<std::uint32_t>(digit)) & 0xffffffU;
        bits += 6;
        if (bits < 8)
            continue;
        bits -= 8;
        bytes.push_back(static_cast<unsigned char>(word >> bits));
    }
    return bytes;
}

Bytes compressed(std::string_view file) {
    auto size = ::compressBound(static_cast<uLong>(file.size()));
    Bytes bytes(size, 0);
    const int done = ::compress2(bytes.data(), &size, reinterpret_cast<const Bytef*>(file.data()),
                                 static_cast<uLong>(file.size()), Z_BEST_COMPRESSION);
    RAFT_ASSERT(done == Z_OK);
    bytes.resize(size);
    return bytes;
}

/// True if a text begins like a page, whatever program saved it: browsers and editors change case, and put comments
/// first.
bool isPage(std::string_view text) {
    const std::size_t begin = text.find_first_not_of(" \r\n\t");
    if (begin == std::string_view::npos || text[begin] != '<')
        return false;
    const std::string first = lowerCase(std::string(text.substr(begin)));
    return first.find("<!doctype html") != std::string::npos || first.find("<html") != std::string::npos;
}

/// The content of a page's script element with the id "run".
std::optional<std::string> runInPage(std::string_view page) {
    constexpr std::string_view kOpening = "id=\"run\">";
    const std::size_t begin = page.find(kOpening);
    const std::size_t end = page.find("</script>", begin);
    if (begin == std::string_view::npos || end == std::string_view::npos)
        return std::nullopt;
    std::string run(page.substr(begin + kOpening.size(), end - begin - kOpening.size()));
    if (!run.starts_with('"'))
        return run;
    // A lesson is Markdown, embedded as a JSON string.
    const Json lesson = Json::parse(run, nullptr, false);
    return lesson.is_string() ? std::optional(lesson.get<std::string>()) : std::nullopt;
}

/// The first stream of a PDF that holds a run: its attachment.
std::optional<std::string> runInPdf(std::string_view pdf) {
    constexpr std::string_view kBegins = "stream";
    for (std::size_t at = pdf.find(kBegins); at != std::string_view::npos; at = pdf.find(kBegins, at + 1)) {
        std::string_view rest = pdf.substr(at + kBegins.size());
        // Programs that merge pages end this line with PDF's other line ending.
        const std::size_t lineEnd = rest.starts_with("\r\n") ? 2 : rest.starts_with('\n') ? 1 : 0;
        if (lineEnd == 0)
            continue;
        rest.remove_prefix(lineEnd);
        const std::string_view stream = rest.substr(0, rest.find("endstream"));
        const auto content = unpacked(stream, kMaximumFileBytes);
        const std::string_view text = content ? std::string_view(*content) : stream;
        if (text.starts_with('{') && text.substr(0, 64).find("\"raftarium\"") != std::string_view::npos)
            return std::string(text);
    }
    return std::nullopt;
}

} // namespace

bool isPdf(std::string_view file) { return file.starts_with("%PDF-"); }

bool isExport(std::string_view file) {
    // An editor may have saved a page in a different encoding.
    constexpr std::size_t kBeginning = 2'048;
    return isPdf(file) || isPage(inUtf8(file.substr(0, kBeginning)));
}

Expected<std::string> runInFile(std::string file) {
    if (!isExport(file))
        return file;
    const auto run = isPdf(file) ? runInPdf(file) : runInPage(inUtf8(file));
    if (run)
        return *run;
    return failure({}, QT_TRANSLATE_NOOP("text", "there is no run in this file"),
                   QT_TRANSLATE_NOOP("text", "allowed: files that Raftarium has written"));
}

std::string toRunText(std::string_view file) {
    RAFT_ASSERT(file.size() <= kMaximumFileBytes);
    return std::string(kBegin) + base64(compressed(file)) + "\n" + std::string(kEnd);
}

Expected<std::string> fromRunText(std::string_view text) {
    const std::size_t begin = text.find(kBegin);
    if (begin == std::string_view::npos) {
        return failure({}, QT_TRANSLATE_NOOP("text", "there is no run in this text"),
                       {QT_TRANSLATE_NOOP("text", "a run begins with \"%1\""), {std::string(kBegin)}});
    }
    text.remove_prefix(begin + kBegin.size());
    const std::size_t end = text.find(kEnd);
    if (end == std::string_view::npos) {
        return failure({}, QT_TRANSLATE_NOOP("text", "the run in this text is cut off"),
                       {QT_TRANSLATE_NOOP("text", "a run ends with \"%1\""), {std::string(kEnd)}});
    }
    // Limits how much of a damaged text is decoded to the maximum size of a run.
    if (end > kMaximumFileBytes * 2)
        return failure({}, QT_TRANSLATE_NOOP("text", "the run in this text is too large"));
    const Bytes bytes = bytesOf(text.substr(0, end));
    return unpacked({reinterpret_cast<const char*>(bytes.data()), bytes.size()}, kMaximumFileBytes);
}

} // namespace raft
