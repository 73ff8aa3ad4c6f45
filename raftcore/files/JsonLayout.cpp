// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/JsonLayout.h"

#include <algorithm>

// Writes JSON so that people can read it easily.

namespace raft {

namespace {

struct Layout {
    const std::vector<std::string>& broken;
    std::string text{};

    void print(const Json& json, const std::string& place, const std::string& indent) {
        if (!json.is_structured()) {
            text += onOneLine(json);
            return;
        }
        const bool isObject = json.is_object();
        const bool isBroken = !json.empty() && std::find(broken.begin(), broken.end(), place) != broken.end();
        text += isObject ? '{' : '[';
        bool isFirst = true;
        for (const auto& item : json.items()) {
            text += isFirst ? "" : isBroken ? "," : ", ";
            if (isBroken)
                text += "\n" + indent + "  ";
            if (isObject)
                text += onOneLine(item.key()) + ": ";
            // Nothing nested in a one-line value gets line breaks.
            print(item.value(), isBroken ? place + "/" + (isObject ? item.key() : "*") : "-", indent + "  ");
            isFirst = false;
        }
        if (isBroken)
            text += "\n" + indent;
        text += isObject ? '}' : ']';
    }
};

} // namespace

std::string laidOut(const Json& json, const std::vector<std::string>& broken) {
    Layout layout{broken};
    layout.print(json, "", "");
    return std::move(layout.text);
}

std::string spaced(const Json& json) { return laidOut(json, {}); }

} // namespace raft
