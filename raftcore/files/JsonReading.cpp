// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/JsonReading.h"

#include "raftcore/files/PlainText.h"

#include <algorithm>

// Builds a tree from the parser's events, without exceptions and within fixed limits.

namespace raft {

namespace {

/// Receives the parser's events.
class TreeBuilder {
public:
    TreeBuilder(std::string_view text, std::vector<Error>& duplicateKeys)
        : text_(text)
        , duplicateKeys_(duplicateKeys) {}

    [[nodiscard]] const Error& error() const { return error_; }
    Json take() { return std::move(root_); }

    bool null() { return add(Json()); }
    bool boolean(bool value) { return add(value); }
    bool number_integer(std::int64_t value) {
        // "-0" is read as 0.
        return value == 0 ? add(std::uint64_t{0}) : add(value);
    }
    bool number_unsigned(std::uint64_t value) { return add(value); }
    bool number_float(double value, const std::string& token) {
        // The parser turns integers beyond 64 bits into floating point, which would silently change them.
        if (token.find_first_of(".eE") == std::string::npos) {
            return add(Json()) &&
                   refuse(open_.size(),
                          {QT_TRANSLATE_NOOP("text", "the number %1 is too large"), {shortened(token, 24)}},
                          QT_TRANSLATE_NOOP("text", "allowed: numbers of 64 bits"));
        }
        return add(value);
    }
    bool string(std::string& value) { return add(std::move(value)); }
    bool binary(std::vector<std::uint8_t>&) { return false; }

    bool start_object(std::size_t) { return open(Json::object()); }
    bool start_array(std::size_t) { return open(Json::array()); }
    bool end_array() {
        open_.pop_back();
        return true;
    }

    bool key(std::string& key) {
        Members& members = membersOf(*open_.back());
        if (members.size() >= kMaximumJsonFields) {
            return refuse(open_.size() - 1, QT_TRANSLATE_NOOP("text", "too many fields"),
                          {QT_TRANSLATE_NOOP("text", "allowed: at most %1"), {number(kMaximumJsonFields)}});
        }
        members.emplace_back(std::move(key), Json());
        return true;
    }

    bool end_object() {
        const Members& members = membersOf(*open_.back());
        std::vector<std::string_view> keys;
        keys.reserve(members.size());
        for (const auto& member : members)
            keys.push_back(member.first);
        std::sort(keys.begin(), keys.end());
        for (auto same = std::adjacent_find(keys.begin(), keys.end()); same != keys.end();) {
            noteDuplicate(*same);
            same = std::adjacent_find(std::upper_bound(same, keys.end(), *same), keys.end());
        }
        open_.pop_back();
        return true;
    }

    bool parse_error(std::size_t position, const std::string&, const nlohmann::detail::exception& exception) {
        const std::size_t place = std::min(position == 0 ? 0 : position - 1, text_.size());
        error_.where = placeAfter(text_.substr(0, place));
        describeSyntaxError(exception.what(), place);
        return false;
    }

private:
    using Members = std::vector<std::pair<const std::string, Json>>;

    /// The members as a list. Adding to the object itself would search for the key first, which takes quadratic time.
    static Members& membersOf(Json& object) { return object.get_ref<Json::object_t&>(); }

    bool add(Json value) { return place(std::move(value)) != nullptr; }

    bool open(Json value) {
        Json* placed = place(std::move(value));
        if (!placed)
            return false;
        if (open_.size() >= kMaximumJsonDepth) {
            return refuse(open_.size(), QT_TRANSLATE_NOOP("text", "lists and objects are nested too deeply"),
                          {QT_TRANSLATE_NOOP("text", "allowed: %1 levels"), {number(kMaximumJsonDepth)}});
        }
        open_.push_back(placed);
        return true;
    }

    /// Adds a value at the parser's position; null when there are too many values.
    Json* place(Json value) {
        if (++values_ > kMaximumJsonValues) {
            refuse(0, QT_TRANSLATE_NOOP("text", "too many values"),
                   {QT_TRANSLATE_NOOP("text", "allowed: at most %1"), {number(kMaximumJsonValues)}});
            return nullptr;
        }
        if (open_.empty()) {
            root_ = std::move(value);
            return &root_;
        }
        if (open_.back()->is_array()) {
            auto& items = open_.back()->get_ref<Json::array_t&>();
            items.push_back(std::move(value));
            return &items.back();
        }
        Json& member = membersOf(*open_.back()).back().second;
        member = std::move(value);
        return &member;
    }

    /// Notes an error at the parser's position, `levels` lists and objects deep.
    bool refuse(std::size_t levels, Text problem, Text allowed) {
        error_ = {pointer(levels), std::move(problem), std::move(allowed)};
        return false;
    }

    void noteDuplicate(std::string_view key) {
        if (duplicateKeys_.size() < kMaximumDuplicateKeys)
            duplicateKeys_.push_back({pointer(open_.size() - 1),
                                      {QT_TRANSLATE_NOOP("text", "the field \"%1\" appears twice"), {pointerPart(key)}},
                                      {}});
    }

    [[nodiscard]] std::string pointer(std::size_t levels) const {
        std::string pointer;
        for (std::size_t i = 0; i < levels; ++i) {
            if (open_[i]->is_array())
                pointer += "/" + number(open_[i]->size() - 1);
            else
                pointer += "/" + pointerPart(membersOf(*open_[i]).back().first);
        }
        return pointer;
    }

    /// The word around a position, up to the nearest space or JSON punctuation.
    [[nodiscard]] std::string wordAt(std::size_t place) const {
        constexpr std::string_view kBounds = " \t\r\n,:[]{}";
        const std::size_t before = place == 0 ? std::string_view::npos : text_.find_last_of(kBounds, place - 1);
        const std::size_t begin = before == std::string_view::npos ? 0 : before + 1;
        return shortened(printable(text_.substr(begin, text_.find_first_of(kBounds, place) - begin)), 24);
    }
    /// True if the last non-space character before a position is a comma.
    [[nodiscard]] bool followsComma(std::size_t place) const {
        const std::string_view before = text_.substr(0, place);
        const std::size_t last = before.find_last_not_of(" \t\r\n");
        return last != std::string_view::npos && before[last] == ',';
    }

    /// Reports the parser's own explanation of what it found at `place`, without its technical names.
    void describeSyntaxError(std::string_view what, std::size_t place) {
        const std::size_t reason = what.rfind(" - ");
        if (reason == std::string_view::npos) {
            error_.problem = QT_TRANSLATE_NOOP("text", "a number is too large");
            return;
        }
        std::string_view found = what.substr(reason + 3);
        const std::size_t expected = found.rfind("; expected ");
        if (expected != std::string_view::npos) {
            error_.allowed = {QT_TRANSLATE_NOOP("text", "expected %1"), {shortened(found.substr(expected + 11), 60)}};
            found = found.substr(0, expected);
        }
        found = found.substr(0, found.find("; last read"));
        const bool isEnd = found == "unexpected '}'" || found == "unexpected ']'";
        if (isEnd && followsComma(place)) {
            error_.problem = QT_TRANSLATE_NOOP("text", "not JSON: there is a comma before the closing bracket");
            error_.allowed = {};
        } else if (found == "invalid literal") {
            error_.problem = {QT_TRANSLATE_NOOP("text", "not JSON: found %1"), {wordAt(place)}};
            if (error_.allowed.empty())
                error_.allowed = QT_TRANSLATE_NOOP(
                    "text", "allowed: a number, a string in double quotes, true, false, null, a list or an object");
        } else {
            error_.problem = {QT_TRANSLATE_NOOP("text", "not JSON: %1"), {shortened(found, 80)}};
        }
    }

    std::string_view text_;
    std::vector<Error>& duplicateKeys_;
    Json root_;
    /// The lists and objects that are still open. A parent does not grow while a child is open, so these pointers stay
    /// valid.
    std::vector<Json*> open_;
    std::size_t values_ = 0;
    Error error_;
};

} // namespace

Expected<Json> readJson(std::string_view text, std::vector<Error>& duplicateKeys) {
    if (text.size() > kMaximumJsonBytes) {
        return failure({}, {QT_TRANSLATE_NOOP("text", "the file has %1 bytes"), {number(text.size())}},
                       {QT_TRANSLATE_NOOP("text", "allowed: at most %1"), {number(kMaximumJsonBytes)}});
    }
    // The parser would take a NUL for the end of the text.
    if (const std::size_t nul = text.find('\0'); nul != std::string_view::npos)
        return failure(placeAfter(text.substr(0, nul)), QT_TRANSLATE_NOOP("text", "not JSON: a zero byte"));
    if (const auto wrong = firstWrongByte(text))
        return failure(placeAfter(text.substr(0, *wrong)), kNoUtf8, kSaveAsUtf8);
    TreeBuilder builder(text, duplicateKeys);
    // For an empty text, some versions of the parser report an error that TreeBuilder doesn't recognize.
    const std::string_view parsed = text.empty() ? " " : text;
    if (!Json::sax_parse(parsed.begin(), parsed.end(), &builder))
        return std::unexpected<Error>(builder.error());
    return builder.take();
}

} // namespace raft
