// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/lesson/MessageSelection.h"

#include "raftcore/protocol/MessageFields.h"
#include "raftcore/values/Letters.h"

namespace raft {

namespace {

struct FieldText {
    std::string operator()(bool value) const { return value ? "true" : "false"; }
    std::string operator()(std::uint64_t value) const { return number(value); }
    std::string operator()(std::uint32_t value) const { return number(value); }
    std::string operator()(const std::string& value) const { return value; }
    std::string operator()(NamedServer value) const { return value.id == 0 ? "null" : number(value.id); }
    std::string operator()(const NumberedEntries& value) const { return number(value.entries.size()); }
    template <typename T>
    std::string operator()(const Unless0<T>& value) const {
        return (*this)(value.value);
    }
    template <typename T>
    std::string operator()(const std::optional<T>& value) const {
        return value ? (*this)(*value) : "null";
    }
    std::string operator()(const auto& /*other*/) const { return {}; }
};

} // namespace

std::map<std::string, std::string> fieldTextsOf(const Message& message) {
    std::map<std::string, std::string> values{{"term", number(message.term)}};
    forEachField(message, [&values](const char* name, const auto& value) { values[name] = FieldText()(value); });
    return values;
}

bool MessageSelection::fits(const Message& message) const {
    if (!choice.fits(0, message))
        return false;
    const auto values = fieldTextsOf(message);
    return std::all_of(fields.begin(), fields.end(), [&values](const auto& wanted) {
        const auto found = values.find(wanted.first);
        return found != values.end() && found->second == wanted.second;
    });
}

Expected<MessageSelection> messageSelectionOf(const std::string& text) {
    MessageSelection selection;
    std::size_t at = std::min(text.find(' '), text.size());
    const auto kind = messageKindNamed(std::string_view(text).substr(0, at));
    if (!kind)
        return std::unexpected(kind.error());
    selection.choice.message = *kind;
    while (at < text.size()) {
        const std::size_t end = std::min(text.find(' ', at + 1), text.size());
        const std::string word = text.substr(at + 1, end - at - 1);
        const std::size_t arrow = word.find('>');
        const std::size_t equals = word.find('=');
        if (arrow != std::string::npos) {
            selection.choice.from = leadingNumber(std::string_view(word).substr(0, arrow));
            selection.choice.to = leadingNumber(std::string_view(word).substr(arrow + 1));
        } else if (equals != std::string::npos) {
            selection.fields.emplace_back(word.substr(0, equals), word.substr(equals + 1));
        } else {
            return failure({}, {QT_TRANSLATE_NOOP("text", "“%1” selects no messages"), {printable(word)}},
                           QT_TRANSLATE_NOOP("text", "allowed: a kind, then 1>2 and FIELD=VALUE"));
        }
        at = end;
    }
    return selection;
}

} // namespace raft
