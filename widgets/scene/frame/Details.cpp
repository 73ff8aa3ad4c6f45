// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/Details.h"

namespace scene {

Details detailsIn(std::string_view text) {
    const auto has = [text](std::string_view word) { return text.find(word) != std::string_view::npos; };
    // Who the voters are has nothing to do with whom they have voted for, and neither has PreVote.
    const auto hasApartFrom = [text](std::string_view word, std::string_view ending) {
        std::size_t at = text.find(word);
        while (at != std::string_view::npos &&
               (text.substr(at + word.size()).starts_with(ending) || text.substr(0, at).ends_with("Pre")))
            at = text.find(word, at + 1);
        return at != std::string_view::npos;
    };
    const bool votes = hasApartFrom("vote", "r") || hasApartFrom("Vote", "r") || has("Stimme") || has("gestimmt") ||
                       hasApartFrom("票", "成员");
    return {has("nextIndex"), has("matchIndex"), has("commitIndex"), votes};
}

Details neededDetails(const Frame& frame) {
    const LessonView& lesson = frame.options.lesson;
    Details details = lesson.isOpen ? lesson.details : frame.captioned;
    // Other endings of an example have captions instead of steps.
    details.nextIndex = details.nextIndex || lesson.details.nextIndex;
    return details;
}

Details wantedDetails(const Frame& frame) {
    const ViewOptions& options = frame.options;
    // While a lesson asks, a click on a server is the answer.
    if (frame.selected && frame.selected->subject == Subject::server && !options.lesson.isAsking)
        return {true, true, true, true};
    Details details = neededDetails(frame);
    if (!options.presentation && !options.lesson.isOpen && !options.isRecording)
        details.nextIndex = details.matchIndex = true;
    return details;
}

} // namespace scene
