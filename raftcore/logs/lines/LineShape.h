// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/logs/lines/LogTime.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

// Splits a line into its template and its values. Internal to raftcore/logs.

namespace raft {

/// A part of a line that varies between lines of its kind.
struct LineValue {
    enum class Kind : std::uint8_t {
        number,
        name, ///< an address, or a hexadecimal number
        list, ///< "[1 2 3]", "[{1 x} {1 y}]"
        time,
    };
    std::uint32_t begin = 0;
    std::uint32_t end = 0;
    Kind kind = Kind::number;
};

/// A line as its template and the values in it. This is the only work done for every line of a log, so it has to be
/// fast.
class LineShape {
public:
    static constexpr std::size_t kMostValues = 32;

    /// Scans the next line. `hasShortCounts` is as for `timeInLine`.
    void scan(std::string_view line, bool hasShortCounts);

    /// The scanned part of the line: long lines have the important part first.
    [[nodiscard]] std::string_view text() const { return text_; }
    /// The same for lines that differ only in their values and in white space.
    [[nodiscard]] std::uint64_t hash() const { return hash_; }
    [[nodiscard]] const std::optional<TimeInLine>& time() const { return time_; }
    /// The container that `docker compose` or `kubectl` names in front of the line; usually empty.
    [[nodiscard]] std::string_view container() const { return container_; }

    [[nodiscard]] std::size_t size() const { return size_; }
    [[nodiscard]] const LineValue& operator[](std::size_t slot) const { return values_[slot]; }
    [[nodiscard]] std::string_view textOf(std::size_t slot) const {
        return text_.substr(values_[slot].begin, values_[slot].end - values_[slot].begin);
    }
    /// The whole number in a slot; nothing for anything else.
    [[nodiscard]] std::optional<std::int64_t> numberOf(std::size_t slot) const;

private:
    std::size_t add(std::size_t begin, std::size_t end, LineValue::Kind kind);
    std::size_t scanWord(std::size_t at);
    void mix(char c) { hash_ = (hash_ ^ static_cast<unsigned char>(c)) * 0x100000001b3U; }

    std::string_view text_;
    std::string_view container_;
    std::uint64_t hash_ = 0;
    std::optional<TimeInLine> time_;
    std::array<LineValue, kMostValues> values_{};
    std::size_t size_ = 0;
};

/// The end of the terminal colour code that begins at `at`.
std::size_t endOfColour(std::string_view line, std::size_t at);
/// A text without the codes that colour it in a terminal.
std::string withoutColours(std::string_view text);

} // namespace raft
