// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/RequestBox.h"

#include <algorithm>

namespace scene {

const raft::Request* requestToShow(const Frame& frame) {
    constexpr std::size_t kLatest = 20;
    const auto& all = frame.cluster.requests();
    if (!(frame.options.isRecording || frame.arrows) || !frame.cluster.clients().empty())
        return nullptr;
    for (std::size_t back = 1; back <= std::min(all.size(), kLatest); ++back) {
        const raft::Request& each = all[all.size() - back];
        const raft::EventIndex last = frame.cluster.eventCount() - 1;
        const bool isRead = each.command->kind == raft::CommandKind::get;
        if ((each.endedIn == last || each.event == last) && frame.cluster.findHost(each.server) &&
            (isRead || each.status == raft::RequestStatus::refused))
            return &each;
    }
    return nullptr;
}

/// Nothing while there is none.
static std::optional<std::string> answerTo(const raft::Request& request, const raft::Cluster& cluster,
                                           const Words& words) {
    if (request.status == raft::RequestStatus::answered && request.result.kind == raft::ResultKind::value)
        return raft::printable(request.result.value.text());
    if (request.status == raft::RequestStatus::answered)
        return words.say(QT_TRANSLATE_NOOP("text", "no value"));
    if (request.status != raft::RequestStatus::refused)
        return {};
    if (request.hint == 0 || request.hint == request.server)
        return words.say(QT_TRANSLATE_NOOP("text", "refused"));
    //: A server's answer to a client
    return words.say({QT_TRANSLATE_NOOP("text", "ask %1"), {cluster.nameOf(request.hint)}});
}

RequestBox::RequestBox(const raft::Request& request, const raft::Cluster& cluster, double fontSize, Form form,
                       const Canvas& canvas)
    : font_{fontSize, Weight::semiBold}
    , size_{0, 3.2 * fontSize} {
    const Words& words = canvas.words;
    const raft::Command& command = *request.command;
    const std::string asked =
        raft::printable(command.kind == raft::CommandKind::set ? command.key + "=" + command.value : command.text());
    const std::optional<std::string> answer = answerTo(request, cluster, words);
    const bool isBare = form == Form::bare;
    lines_ = {isBare ? asked : words.say({QT_TRANSLATE_NOOP("text", "client: %1"), {asked}}),
              !answer  ? words.say(QT_TRANSLATE_NOOP("text", "no answer"))
              : isBare ? "→ " + *answer
                       : words.say({QT_TRANSLATE_NOOP("text", "answer: %1"), {*answer}})};
    for (std::string& line : lines_) {
        line = elided(canvas.measure, line, font_, 12 * fontSize);
        size_.width = std::max(size_.width, canvas.measure.width(line, font_) + fontSize);
    }
}

void RequestBox::draw(Sketch& sketch, const Rect& place, Point server) const {
    const Theme& theme = sketch.theme();
    const Stroke stroke{theme.ink, 2, {}};
    sketch.show(kId);
    sketch.line(place.nearest(server), server, stroke);
    sketch.box(place.grown(-1), 0.4 * font_.size, theme.stage, stroke);
    sketch.centeredText(place.center() - Point{0, 0.65 * font_.size}, lines_[0], font_, theme.soft);
    sketch.centeredText(place.center() + Point{0, 0.65 * font_.size}, lines_[1], font_, theme.ink);
}

} // namespace scene
