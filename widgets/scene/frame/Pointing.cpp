// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/Pointing.h"

#include "raftcore/simulation/actions/NetworkActions.h"
#include "widgets/scene/frame/Details.h"

namespace scene {

std::vector<Id> pointedAt(const std::vector<raft::Highlight>& highlights, const raft::Cluster& cluster) {
    using Kind = raft::Highlight::Kind;
    std::vector<Id> things;
    for (const raft::Highlight& each : highlights) {
        switch (each.kind) {
        case Kind::server:
            things.push_back(serverId(each.from));
            break;
        case Kind::log:
            things.push_back(tailId(each.from));
            break;
        case Kind::entry:
            things.push_back(entryId(each.from, each.index));
            break;
        case Kind::link:
            things.push_back(linkId(each.from, each.to));
            break;
        case Kind::client:
            things.push_back(clientId(each.from));
            break;
        case Kind::messages:
            for (const raft::InFlight& flight : cluster.inFlight()) {
                if (flight.message->from == each.from && flight.message->to == each.to)
                    things.push_back(messageId(flight.id));
            }
            break;
        case Kind::panel:
            break;
        }
    }
    return things;
}

std::optional<raft::Highlight> highlightOf(const Id& thing, const raft::Cluster& cluster) {
    using Kind = raft::Highlight::Kind;
    const raft::InFlight* flight = thing.subject == Subject::message ? cluster.findMessage(thing.number) : nullptr;
    if (flight && !flight->message->isClients())
        return raft::Highlight{Kind::messages, flight->message->from, flight->message->to};
    if (thing.subject == Subject::client)
        return raft::Highlight{Kind::client, static_cast<std::uint32_t>(thing.number)};
    const raft::Host* host = cluster.findHost(thing.server);
    if (host && thing == serverId(thing.server))
        return raft::Highlight{Kind::server, thing.server};
    if (host && thing == tailId(thing.server))
        return raft::Highlight{Kind::log, thing.server};
    if (host && thing.subject == Subject::link)
        return raft::Highlight{Kind::link, thing.server, thing.peer};
    if (host && thing.subject == Subject::entry && host->server.state().persistent.log.has(thing.number))
        return raft::Highlight{Kind::entry, thing.server, 0, thing.number};
    return std::nullopt;
}

static std::string subjectOf(const raft::Question& question) {
    std::string subject = question.text + " " + question.value;
    for (const raft::Choice& choice : question.choices)
        subject += " " + choice.label;
    return subject;
}

raft::Highlight valuesHighlight() { return {.kind = raft::Highlight::Kind::panel, .panel = "Fields"}; }

Details detailsOf(const raft::LessonStep& step) {
    if (std::find(step.highlights.begin(), step.highlights.end(), valuesHighlight()) != step.highlights.end())
        return {true, true, true, true};
    const raft::StepText parts = raft::partsOf(step);
    std::string text = parts.before + parts.request + parts.after;
    std::string asked;
    for (const raft::Question& question : step.questions)
        asked += subjectOf(question);
    Details details = detailsIn(text + asked);
    // Many captions mention an election in passing.
    details.votes = detailsIn(asked.empty() ? text : asked).votes;
    return details;
}

LessonView stepView(const raft::LessonPart& part, const raft::PlayedPart& played, std::size_t step, bool isAsking,
                    const raft::Cluster& cluster) {
    const raft::LessonStep& written = part.steps[step];
    LessonView view{pointedAt(written.highlights, cluster)};
    view.isAsking = isAsking;
    view.showsValues = raft::asksAboutValues(part);
    view.isOpen = true;
    view.details = detailsOf(written);
    // If a question is about this very moment, the value must not stand on the stage.
    for (std::size_t i = 0; isAsking && i < written.questions.size(); ++i) {
        const raft::PlayedQuestion& moments = played.steps[step].questions[i];
        if (moments.asked == moments.shown && detailsIn(subjectOf(written.questions[i])).indexes() > 0)
            view.details = {.votes = view.details.votes};
    }
    return view;
}

LessonView screenView(const raft::Screens& screens, const raft::Screen& screen, const raft::Cluster& cluster) {
    if (!screen.hasStep())
        return {.details = {.nextIndex = screens.isAboutRepair}};
    LessonView view = stepView(screens.played->lesson.parts.front(), screens.played->parts.front(), screen.step,
                               screen.kind == raft::Screen::Kind::question, cluster);
    // It could be the answer.
    view.details.nextIndex =
        view.details.nextIndex || (screens.isAboutRepair && !view.isAsking && view.details.indexes() == 0);
    return view;
}

LessonView lessonView(const raft::GuidedRun& lesson, const raft::Cluster& cluster) {
    const raft::Guide& guide = lesson.guide();
    const raft::LessonStop& stop = guide.stop();
    const bool isAsking = guide.question() != nullptr && lesson.isThere() && !lesson.isComing();
    LessonView view =
        stepView(guide.lesson().parts[stop.part], stop.lesson->parts[stop.part], stop.step, isAsking, cluster);
    if (lesson.highlights().empty())
        view.pointedAt.clear();
    view.reveals = guide.reveals();
    const auto& action = guide.step().action;
    const auto* wanted = action ? action->as<raft::action::Partition>() : nullptr;
    const bool isToAct = guide.phase() == raft::Guide::Phase::acts && !lesson.isComing();
    if (view.reveals && isToAct && wanted != nullptr)
        view.wantedGroups = wanted->groups;
    return view;
}

} // namespace scene
