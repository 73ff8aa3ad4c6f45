// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/picture/Words.h"

#include <algorithm>

// Fills translated arguments into translated templates.

namespace scene {

std::string Words::say(const raft::Text& text) const {
    return text.in([this](const std::string& source) { return translated(source); });
}

std::string Words::section(std::string text) const {
    // Only these words occur among the numbers: "unlike D 4.1", "beyond D 3.10".
    using Wording = std::pair<std::string_view, const char*>;
    for (const auto& [given, said] : {Wording("Figure", QT_TRANSLATE_NOOP("text", "Figure")),
                                      Wording("unlike D", QT_TRANSLATE_NOOP("text", "unlike dissertation")),
                                      Wording("beyond D", QT_TRANSLATE_NOOP("text", "beyond dissertation"))}) {
        if (const std::size_t at = text.find(given); at != std::string::npos)
            text.replace(at, given.size(), translated(said));
    }
    for (std::size_t at = text.find("D "); at != std::string::npos; at = text.find("D ", at + 1))
        text.replace(at, 1, translated(QT_TRANSLATE_NOOP("text", "dissertation")));
    const std::size_t comma = text.find(", ");
    if (comma == std::string::npos)
        return text;
    return raft::fillPlaces(translated(QT_TRANSLATE_NOOP("text", "%1, %2")),
                            {text.substr(0, comma), section(text.substr(comma + 2))});
}

std::string Words::withAllowed(const std::string& line, const raft::Error& error) const {
    //: What is wrong, and what would be allowed
    const std::string pattern = translated(QT_TRANSLATE_NOOP("text", "%1; %2"));
    return error.allowed.empty() ? line : raft::fillPlaces(pattern, {line, say(error.allowed)});
}

/// A place in a file. In a lesson it is a line, and that word needs a translation.
static std::string placeWords(std::string_view place, const Words& words) {
    constexpr std::string_view kLineWord = "line ";
    std::string said;
    while (place.starts_with(kLineWord)) {
        const std::size_t end = std::min(place.find_first_not_of("0123456789–", kLineWord.size()), place.size());
        if (end == kLineWord.size())
            break;
        said += words.say({QT_TRANSLATE_NOOP("text", "line %1"),
                           {std::string(place.substr(kLineWord.size(), end - kLineWord.size()))}});
        const std::size_t next = end + (place.substr(end).starts_with(", ") ? 2 : 0);
        said += place.substr(end, next - end);
        place.remove_prefix(next);
    }
    return said.append(place);
}

std::string Words::problem(const raft::Error& error) const {
    const std::string what = say(error.problem);
    //: A place in a file, and what is wrong there
    const std::string pattern = translated(QT_TRANSLATE_NOOP("text", "%1: %2"));
    return withAllowed(error.where.empty() ? what : raft::fillPlaces(pattern, {placeWords(error.where, *this), what}),
                       error);
}

std::string Words::refusal(const raft::Error& error, const raft::Cluster& cluster) const {
    const auto& hosts = cluster.hosts();
    const bool isServers = std::any_of(
        hosts.begin(), hosts.end(), [&](const raft::Host& host) { return cluster.nameOf(host.id()) == error.where; });
    return isServers ? withAllowed(headline({error.where, error.problem}), error) : problem(error);
}

std::string Words::headline(const raft::Headline& headline) const {
    const std::string what = say(headline.text);
    //: A server's name, and what it does or what is wrong with it: "S2 starts an election"
    const std::string pattern = translated(QT_TRANSLATE_NOOP("text", "%1 %2"));
    return headline.server.empty() ? what : raft::fillPlaces(pattern, {headline.server, what});
}

} // namespace scene
