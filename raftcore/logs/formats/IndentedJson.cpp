// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/formats/IndentedJson.h"

#include "raftcore/values/Letters.h"

#include <algorithm>

// Only brackets and strings are followed; the readers find out whether an object is valid.

namespace raft {

/// True if JSON can go on with `rest` in a new line, after the character `last` and inside the bracket `open`.
static bool continuesJson(char open, char last, std::string_view rest) {
    skipLeading(rest, " \t\r\n");
    if (rest.empty() || rest[0] == '}' || rest[0] == ']')
        return !rest.empty();
    return last == ':' || ((last == ',' || last == open) && (open == '[' || rest[0] == '"'));
}

/// Appends the object at the beginning of a text, or as much as there is of it, as one line. Returns its length there.
static std::size_t appendJoined(std::string_view text, std::string& out) {
    std::string open;
    bool isInString = false;
    std::size_t at = 0;
    for (bool isEscaped = false; at < text.size() && (at == 0 || !open.empty()); ++at) {
        const char c = text[at];
        if (c == '\n' || c == '\r') {
            if (isInString || !continuesJson(open.back(), out.back(), text.substr(at)))
                break;
            at = text.find_first_not_of(" \t\r\n", at) - 1;
            continue;
        }
        if (isInString || (c != ' ' && c != '\t'))
            out += c;
        if (c == '"' && !isEscaped)
            isInString = !isInString;
        else if (!isInString && (c == '{' || c == '['))
            open += c;
        else if (!isInString && (c == '}' || c == ']'))
            open.pop_back();
        isEscaped = c == '\\' && !isEscaped;
    }
    return at;
}

void joinIndentedObjects(std::string& text) {
    if (text.find('\n') == std::string::npos)
        std::replace(text.begin(), text.end(), '\r', '\n');
    std::string out;
    std::size_t done = 0;
    for (std::string_view rest = text; !rest.empty();) {
        const std::string_view line = trimmed(takeUntil(rest, '\n'));
        const std::size_t brace = line.ends_with('{') || line.ends_with(',') ? line.find('{') : std::string_view::npos;
        if (brace == std::string_view::npos || !trimmed(rest.substr(0, rest.find('\n'))).starts_with('"'))
            continue;
        const auto begin = static_cast<std::size_t>(line.data() - text.data()) + brace;
        std::string joined;
        const std::string_view from = std::string_view(text).substr(begin);
        const std::string_view object = from.substr(0, appendJoined(from, joined));
        const auto breaks = static_cast<std::size_t>(std::count(object.begin(), object.end(), '\n'));
        if (breaks == 0)
            continue;
        out.append(text, done, begin - done).append(joined).append(breaks, '\n');
        done = begin + object.size();
        rest = from.substr(object.size());
    }
    if (done != 0)
        text = std::move(out.append(text, done));
}

} // namespace raft
