// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

// User-visible text, as a template and its arguments, so that another layer can translate it.

#ifndef QT_TRANSLATE_NOOP
/// Marks a template for lupdate, and expands to it. Named as in Qt, which defines the same macro.
#define QT_TRANSLATE_NOOP(scope, x) x
#endif

namespace raft {

/// A user-visible sentence: an English template with the placeholders %1 to %9, and their values.
struct Text {
    /// Translates a template, or words within one of its values.
    using Wording = std::function<std::string(const std::string&)>;

    /// The template, in English; also the key for finding its translation.
    std::string source;
    /// Arguments by position: %1 is the first. They are not translated, since they can be user-given names, except what
    /// `asWords` or `asFigure` has marked.
    std::vector<std::string> arguments;
    /// The following sentences, one template each. One that begins with the same subject as the previous one, "%1 ",
    /// continues with "It"; or, if the previous one has no full stop, with its verb: "S1 steps down, … and" "votes for
    /// S2."
    std::vector<Text> next;

    Text() = default;
    // Not inline: thousands of places make a text, and each would compile these again.
    Text(const char* source_);
    Text(const char* source_, std::vector<std::string> arguments_);
    Text(const Text& other);
    Text(Text&& other) noexcept;
    Text& operator=(const Text& other);
    Text& operator=(Text&& other) noexcept;
    ~Text();

    bool operator==(const Text&) const = default;

    [[nodiscard]] bool empty() const { return source.empty(); }
    /// The English sentence, or sentences.
    [[nodiscard]] std::string english() const;
    /// The same in another language.
    [[nodiscard]] std::string in(const Wording& wording) const;
};

/// Appends the sentences of `more`. Either can be empty.
void addSentences(Text& text, Text more);
/// As one of `Text::next`, this ends the sentence before it, which has no full stop of its own.
inline constexpr const char* kFullStop = QT_TRANSLATE_NOOP("text", "%1.");

/// Words within an argument that are to be translated themselves, such as "a no-op"; a template without placeholders.
std::string asWords(const char* source);
/// A decimal number within an argument: the point in "12.5" is a comma in other languages.
std::string asFigure(std::string number);

/// Replaces the placeholders %1 to %9 of `pattern` (translated or not) by `arguments`. Placeholders without an argument
/// stay.
std::string fillPlaces(const std::string& pattern, const std::vector<std::string>& arguments);

/// A text on one line, with a "?" for each character that would break the line or control a terminal: control
/// characters, including U+0080 to U+009F, line separators, and characters that change the writing direction.
std::string printable(std::string_view text);

/// The same for an argument of a text; what `asFigure` has marked stays marked.
std::string printableArgument(std::string_view argument);

/// Cuts a text to at most `characters`, never inside a character, and marks the cut with "…".
std::string shortened(std::string_view text, std::size_t characters);

/// The decimal digits of a whole number, the same on every platform.
template <typename Whole, typename = std::enable_if_t<std::is_integral_v<Whole>>>
std::string number(Whole value) {
    return std::to_string(value);
}

/// The items with `separator` between them: numbers by their digits, texts as they are.
std::string listOf(const auto& items, const char* separator = ", ") {
    std::string list;
    for (const auto& item : items) {
        list += list.empty() ? "" : separator;
        if constexpr (requires { number(item); })
            list += number(item);
        else
            list += item;
    }
    return list;
}

/// `parts` divided by `whole`, a power of ten, without trailing zeros: "41", "12.5".
std::string decimalText(std::uint64_t parts, std::uint64_t whole);

/// A hash as written in files and on screen: 16 hexadecimal digits in lower case.
std::string hexadecimal(std::uint64_t value);

/// A time in microseconds as milliseconds, for an argument: at most three decimals, no trailing zeros, `asFigure`.
std::string milliseconds(std::int64_t microseconds);

/// A duration in microseconds, rounded to whole milliseconds.
std::string wholeMilliseconds(std::int64_t microseconds);

} // namespace raft
