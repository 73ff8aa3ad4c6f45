// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/trace/Doubt.h"

#include <array>

// The sentences are in the order of the enumerations.

namespace raft {

Text Doubt::textOf(const std::string& server, const std::string& line) const {
    static constexpr std::array kSteps{
        QT_TRANSLATE_NOOP("text",
                          "Cannot be told: %1 seems to be a second leader of term %2, beside the one at line %3."),
        QT_TRANSLATE_NOOP("text", "Cannot be told: %1 seems to vote twice in term %2, first at line %3."),
        QT_TRANSLATE_NOOP("text", "Cannot be told: %1 seems to have forgotten term %2, which it was in at line %3."),
        QT_TRANSLATE_NOOP("text",
                          "Cannot be told: %1 seems to go on leading, although it got the higher term %2 at line %3.")};
    static constexpr std::array kExcuses{
        QT_TRANSLATE_NOOP("text",
                          "Another run may have begun in between. To settle it, print a line when a server starts."),
        QT_TRANSLATE_NOOP("text", "Two servers may have the same name. To settle it, print the group on each line, and "
                                  "nothing after a server is killed."),
        QT_TRANSLATE_NOOP("text", "One of the two lines names no term. To settle it, print the term there."),
        QT_TRANSLATE_NOOP("text", "One of the two lines names no server. To settle it, print the server there."),
        QT_TRANSLATE_NOOP("text", "A line may have been printed before or after what it describes. To settle it, print "
                                  "role, term and vote at each change, while you hold the lock."),
        QT_TRANSLATE_NOOP("text", "One of the two is known only from messages, which can be late or have a term that "
                                  "their sender did not win. To settle it, print role and term at each change."),
        QT_TRANSLATE_NOOP("text", "The message may have been dropped, or handled later. To settle it, print role and "
                                  "term after each message."),
        QT_TRANSLATE_NOOP("text", "The meaning of one of the two lines is a guess. Does it give the server's own role "
                                  "or vote? To settle it, explain the line with “Log format…”.")};
    if (!excuse)
        return {QT_TRANSLATE_NOOP("text", "%1 goes on leading: it got the higher term %2 at line %3."),
                {server, number(term), line}};
    Text text{kSteps[static_cast<std::size_t>(step)], {server, number(term), line}};
    text.next.emplace_back(kExcuses[static_cast<std::size_t>(*excuse)]);
    return text;
}

} // namespace raft
