// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>
#include <vector>

// Changes some lines of a user's file, and keeps every byte of the others.

namespace raft {

/// Lines count from 1, and both ends belong to the range. It is empty if `first` is 0.
struct LineRange {
    std::size_t first = 0;
    std::size_t last = 0;
};

/// A text in UTF-8 whose lines keep their first numbers, whatever is inserted or removed. New text has a line feed
/// after each line, and gets the line endings of the file.
class EditedLines {
public:
    explicit EditedLines(std::string_view text);

    [[nodiscard]] std::size_t count() const { return lines_.size(); }
    /// A line without its ending.
    [[nodiscard]] std::string_view line(std::size_t number) const;
    /// These lines, with what was inserted beside them.
    [[nodiscard]] std::string text(LineRange range) const;
    [[nodiscard]] std::string text() const { return text({1, count()}); }
    [[nodiscard]] std::string withEndings(std::string text) const;

    /// Lines at both ends of the range that stay the same are not touched.
    void replace(LineRange range, std::string_view text);
    void insertBefore(std::size_t number, const std::string& text);
    void insertAfter(std::size_t number, const std::string& text);

private:
    struct Line {
        std::string text;
        std::string before{};
        std::string after{};
    };
    std::vector<Line> lines_;
    std::string ending_ = "\n";
};

} // namespace raft
