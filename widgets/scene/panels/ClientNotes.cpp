// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/panels/ClientNotes.h"

#include "raftcore/story/Names.h"

#include <algorithm>
#include <span>

namespace scene {

namespace {

using NoteState = ClientNote::State;
using Requests = std::span<const raft::SeenRequest>;

// In sizes of the font.
constexpr double kNoteLine = 1.25;
constexpr double kNotePadding = 0.45;
constexpr double kNoteGap = 0.6;
/// Beside a write that is stuck, a time that any write may take would make it look harmless.
constexpr raft::Time kNotableWait = 50'000;
/// In characters.
constexpr std::size_t kLongestCommand = 32;

raft::Text refusalOf(const raft::Request& request, const raft::Cluster& cluster) {
    if (request.hint == 0 || request.hint == request.server)
        return QT_TRANSLATE_NOOP("text", "refused");
    //: A server's answer to a client
    return {QT_TRANSLATE_NOOP("text", "refused: ask %1"), {cluster.nameOf(request.hint)}};
}

bool isFailedSwap(const raft::Request& request) {
    return request.command->kind == raft::CommandKind::compareAndSet && request.result.kind != raft::ResultKind::done;
}

raft::Text answerOf(const raft::SeenRequest& seen) {
    const raft::Result& result = seen.request.result;
    const std::string time = raft::wholeMilliseconds(seen.duration);
    const std::string value = raft::story::valueName(std::string(result.value.text()));
    const raft::CommandKind kind = seen.request.command->kind;
    if (kind == raft::CommandKind::get && result.kind != raft::ResultKind::value)
        return seen.isOutOfDate ? QT_TRANSLATE_NOOP("text", "outdated answer: no value")
                                : QT_TRANSLATE_NOOP("text", "answer: no value");
    if (seen.isOutOfDate)
        return {QT_TRANSLATE_NOOP("text", "outdated answer: %1"), {value}};
    if (kind == raft::CommandKind::get)
        return {time == "0" ? QT_TRANSLATE_NOOP("text", "answer: %1, at once")
                            : QT_TRANSLATE_NOOP("text", "answer: %1, after %2 ms"),
                {value, time}};
    if (isFailedSwap(seen.request))
        return QT_TRANSLATE_NOOP("text", "answer: failed");
    return {time == "0" ? QT_TRANSLATE_NOOP("text", "OK at once") : QT_TRANSLATE_NOOP("text", "OK after %1 ms"),
            {time}};
}

std::pair<raft::Text, NoteState> newsOfRequest(const raft::SeenRequest& seen, const raft::Cluster& cluster) {
    const std::string time = raft::wholeMilliseconds(seen.duration);
    switch (seen.request.status) {
    case raft::RequestStatus::waiting:
        return {{seen.duration < kNotableWait ? QT_TRANSLATE_NOOP("text", "waiting")
                                              : QT_TRANSLATE_NOOP("text", "waiting for %1 ms"),
                 {time}},
                NoteState::waiting};
    case raft::RequestStatus::answered:
        return {answerOf(seen),
                seen.isOutOfDate || isFailedSwap(seen.request) ? NoteState::failed : NoteState::answered};
    case raft::RequestStatus::refused:
        return {refusalOf(seen.request, cluster), NoteState::failed};
    case raft::RequestStatus::unknown:
        break;
    }
    return {seen.fate == raft::WriteFate::committed ? QT_TRANSLATE_NOOP("text", "no answer, yet committed")
            : seen.fate == raft::WriteFate::lost    ? QT_TRANSLATE_NOOP("text", "no answer, and lost")
                                                    : QT_TRANSLATE_NOOP("text", "no answer"),
            NoteState::failed};
}

bool wentWell(const raft::SeenRequest& seen) {
    return seen.request.status == raft::RequestStatus::answered && seen.request.command->kind == raft::CommandKind::set;
}

/// Several requests have all gone well, at one server.
ClientNote noteOfRequests(Requests requests, const raft::Cluster& cluster, const Words& words) {
    const raft::Request& first = requests.front().request;
    // Unlike a sentence, a note needs no quotes around "get x".
    std::string asked = first.command->kind == raft::CommandKind::set
                            ? raft::story::commandNames({{0, raft::Entry{0, first.command}}})
                            : raft::shortened(raft::printable(first.command->text()), kLongestCommand);
    // Beside a read that takes another way, it would seem to be the same request with another answer.
    if (first.read == raft::ReadMode::local)
        //: %1 is a read, such as "get x", that a server answers from its own state
        asked = words.say({QT_TRANSLATE_NOOP("text", "local %1"), {asked}});
    auto [news, state] = newsOfRequest(requests.front(), cluster);
    if (requests.size() > 1) {
        //: After a number above 1
        asked = raft::number(requests.size()) + raft::asWords(QT_TRANSLATE_NOOP("text", " writes"));
        news = {QT_TRANSLATE_NOOP("text", "each OK within %1 ms"),
                {raft::wholeMilliseconds(std::ranges::max(requests, {}, &raft::SeenRequest::duration).duration)}};
    }
    //: %1 is a server, and %2 what a client has sent to it
    const raft::Text toServer(QT_TRANSLATE_NOOP("text", "client to %1: %2"), {cluster.nameOf(first.server), asked});
    return {words.say(first.server == 0 ? raft::Text(QT_TRANSLATE_NOOP("text", "client: %1"), {asked}) : toServer),
            words.say(news), state};
}

ClientNote noteOfOutage(const raft::Outage& outage, const Words& words) {
    const std::string time = raft::wholeMilliseconds(outage.duration);
    if (outage.isHandover)
        return {words.say(QT_TRANSLATE_NOOP("text", "handover")),
                words.say({outage.isOver ? QT_TRANSLATE_NOOP("text", "writes paused for %1 ms")
                                         : QT_TRANSLATE_NOOP("text", "writes are paused"),
                           {time}}),
                outage.isOver ? NoteState::answered : NoteState::waiting};
    return {words.say(QT_TRANSLATE_NOOP("text", "outage for writes")),
            words.say({outage.isOver ? QT_TRANSLATE_NOOP("text", "over after %1 ms")
                       : time == "0" ? QT_TRANSLATE_NOOP("text", "has just begun")
                                     : QT_TRANSLATE_NOOP("text", "%1 ms so far"),
                       {time}}),
            outage.isOver ? NoteState::answered : NoteState::failed};
}

/// As with entries, a dashed outline means that something is still open.
Stroke outlineOf(NoteState state, const Theme& theme, double fontSize) {
    const double width = std::max(0.09 * fontSize, theme.minimumLine);
    if (state == NoteState::waiting)
        return {theme.ink, width, {0.35 * fontSize, 0.25 * fontSize}};
    return {state == NoteState::failed ? theme.danger : theme.faint, width, {}};
}

Color inkOf(NoteState state, const Theme& theme) { return state == NoteState::failed ? theme.danger : theme.ink; }

double widthOfNote(const ClientNote& note, double fontSize, const TextMeasure& measure) {
    return std::max(measure.width(note.subject, {fontSize, Weight::regular}),
                    measure.width(note.news, {fontSize, Weight::semiBold})) +
           2 * kNotePadding * fontSize;
}

void drawBoxedNote(Sketch& sketch, const ClientNote& note, const Rect& place, double fontSize) {
    const Theme& theme = sketch.theme();
    sketch.box(place, 0.35 * fontSize, theme.stage, outlineOf(note.state, theme, fontSize));
    const double room = place.width - 2 * kNotePadding * fontSize + 0.5;
    const auto write = [&](const std::string& text, Weight weight, Color ink, double lines) {
        const Font font{fontSize, weight};
        sketch.centeredText({place.x + kNotePadding * fontSize, place.center().y + lines * kNoteLine * fontSize},
                            elided(sketch.measure(), text, font, room), font, ink, Anchor::left);
    };
    write(note.subject, Weight::regular, theme.ink, -0.5);
    write(note.news, Weight::semiBold, inkOf(note.state, theme), 0.5);
}

} // namespace

ClientNotes clientNotes(const raft::ClientFacts& facts, const raft::Cluster& cluster, std::size_t most,
                        const Words& words) {
    const std::size_t room = most - (facts.outage && most > 0 ? 1 : 0);
    ClientNotes notes;
    std::size_t tooMany = facts.requests.size() - std::min(room, facts.requests.size());
    for (Requests rest(facts.requests); !rest.empty();) {
        std::size_t count = 1;
        for (; tooMany > 0 && count < rest.size() && wentWell(rest[0]) && wentWell(rest[count]) &&
               rest[count].request.server == rest[0].request.server;
             ++count)
            --tooMany;
        notes.push_back(noteOfRequests(rest.first(count), cluster, words));
        rest = rest.subspan(count);
    }
    // What has gone wrong, or is still open, stays longer than an old answer. The latest request stays longest.
    while (notes.size() > room) {
        const auto answered = std::ranges::find(notes, NoteState::answered, &ClientNote::state);
        notes.erase(answered < std::prev(notes.end()) ? answered : notes.begin());
    }
    if (facts.outage && most > 0)
        notes.push_back(noteOfOutage(*facts.outage, words));
    return notes;
}

raft::ClientFacts newsSince(const raft::ClientFacts& before, raft::ClientFacts now) {
    std::erase_if(now.requests, [&before](const raft::SeenRequest& each) {
        const auto isKnown = [&each](const raft::SeenRequest& old) {
            return old.request.id == each.request.id && old.request.status == each.request.status &&
                   old.fate == each.fate;
        };
        return each.request.status != raft::RequestStatus::waiting && std::ranges::any_of(before.requests, isKnown);
    });
    if (now.outage && before.outage && now.outage->first == before.outage->first &&
        now.outage->isOver == before.outage->isOver)
        now.outage.reset();
    return now;
}

double clientRowHeight(double fontSize) { return (2 * kNoteLine + 2 * kNotePadding + kNoteGap) * fontSize; }

void drawClientRow(Sketch& sketch, const raft::ClientFacts& facts, const raft::Cluster& cluster, const Rect& place,
                   double fontSize, const Words& words) {
    const double gap = kNoteGap * fontSize;
    const auto widthOf = [&](const ClientNotes& notes) {
        double width = gap;
        for (const ClientNote& each : notes)
            width += widthOfNote(each, fontSize, sketch.measure()) + gap;
        return width;
    };
    constexpr std::size_t kMostNotes = 6;
    ClientNotes notes = clientNotes(facts, cluster, kMostNotes, words);
    while (notes.size() > 1 && widthOf(notes) > place.width)
        notes = clientNotes(facts, cluster, notes.size() - 1, words);
    sketch.show({Subject::operation, 0, 0, 0});
    Rect box{place.x + gap, place.y + gap / 3, 0, place.height - gap};
    for (const ClientNote& note : notes) {
        box.width = std::min(widthOfNote(note, fontSize, sketch.measure()), place.width - 2 * gap);
        // The outage keeps one place while requests come and go.
        if (facts.outage && &note == &notes.back())
            box.x = place.right() - gap - box.width;
        drawBoxedNote(sketch, note, box, fontSize);
        box.x += box.width + gap;
    }
}

double drawClientList(Sketch& sketch, const ClientNotes& notes, const Rect& column) {
    constexpr double kSize = kSmallestText;
    const Font plain{kSize, Weight::regular};
    const Font strong{kSize, Weight::semiBold};
    const double padding = kNotePadding * kSize;
    double y = column.y;
    sketch.show({Subject::operation, 0, 0, 0});
    for (const ClientNote& note : notes) {
        const std::string subject = note.subject + " · ";
        const double first = sketch.measure().width(subject, plain);
        Rect box{column.x, y, first + sketch.measure().width(note.news, strong) + 2 * padding,
                 kNoteLine * kSize + padding};
        if (box.width > column.width) {
            box.width = std::min(column.width, widthOfNote(note, kSize, sketch.measure()));
            box.height += kNoteLine * kSize;
            drawBoxedNote(sketch, note, box, kSize);
        } else {
            sketch.box(box, 0.35 * kSize, sketch.theme().stage, outlineOf(note.state, sketch.theme(), kSize));
            const Point left{box.x + padding, box.center().y};
            sketch.centeredText(left, subject, plain, sketch.theme().ink, Anchor::left);
            sketch.centeredText(left + Point{first, 0}, note.news, strong, inkOf(note.state, sketch.theme()),
                                Anchor::left);
        }
        y = box.bottom() + padding;
    }
    return y;
}

} // namespace scene
