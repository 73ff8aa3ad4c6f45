// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/ClientGlyph.h"

#include <algorithm>

// A client shows its name, its session and what it is waiting for; a narrow one shows its name, and a dot while it
// waits.

namespace scene {

namespace {

constexpr double kInset = 7;

class ClientPainter {
public:
    ClientPainter(Sketch& sketch, const ClientSeat& seat, const StageLayout& layout, const Words& words)
        : sketch_(sketch)
        , theme_(sketch.theme())
        , place_(seat.place)
        , unit_(layout.sizes.texts.unit)
        , font_{layout.sizes.texts.least, Weight::regular}
        , words_(words) {}

    void frame(bool waits) const {
        const double width = std::max(waits ? 1.8 : 1.2, theme_.minimumLine);
        sketch_.box(place_, 7, theme_.stage, {waits ? theme_.soft : theme_.line, width, {}});
    }

    void wide(const ClientFact& client) const {
        const double upper = place_.top() + place_.height * 0.3;
        const double lower = place_.top() + place_.height * 0.72;
        const double name = line(client.name, Weight::bold, place_.left() + kInset, upper, theme_.ink, place_.width);
        const double room = place_.width - 3 * kInset - name;
        if (client.session != 0) {
            const std::string session =
                words_.say({QT_TRANSLATE_NOOP("text", "session %1"), {std::to_string(client.session)}});
            if (sketch_.measure().width(session, font_) <= room)
                sketch_.centeredText({place_.right() - kInset, upper}, session, font_, theme_.soft, Anchor::right);
        }
        line(wordsOf(client), Weight::regular, place_.left() + kInset, lower, client.waits() ? theme_.ink : theme_.soft,
             place_.width - 2 * kInset);
    }

    void narrow(const ClientFact& client) const {
        const double middle = place_.center().y;
        line(client.name, Weight::bold, place_.left() + kInset, middle, theme_.ink, place_.width - 2 * kInset);
        if (client.waits())
            sketch_.disc({place_.right() - kInset, middle}, 3.5 * unit_, theme_.soft);
    }

    /// On one line, as in rows.
    void flat(const std::string& name, const std::string& state, bool waits) const {
        frame(waits);
        const double middle = place_.center().y;
        const double room = place_.width - 2 * kInset;
        const double used = line(name, Weight::bold, place_.left() + kInset, middle, theme_.ink, room) + kInset;
        line(state, Weight::regular, place_.left() + kInset + used, middle, waits ? theme_.ink : theme_.soft,
             room - used);
    }

    void flat(const ClientFact& client) const { flat(client.name, wordsOf(client), client.waits()); }

    void group(const std::vector<ClientFact>& clients, bool isFlat) const {
        const auto waiting =
            std::count_if(clients.begin(), clients.end(), [](const auto& each) { return each.waits(); });
        const std::string name =
            words_.say({QT_TRANSLATE_NOOP("text", "%1 clients"), {std::to_string(clients.size())}});
        const std::string state = words_.say({QT_TRANSLATE_NOOP("text", "%1 wait"), {std::to_string(waiting)}});
        if (isFlat)
            return flat(name, state, waiting > 0);
        frame(waiting > 0);
        const double room = place_.width - 2 * kInset;
        line(name, Weight::bold, place_.left() + kInset, place_.top() + place_.height * 0.3, theme_.ink, room);
        line(state, Weight::regular, place_.left() + kInset, place_.top() + place_.height * 0.72,
             waiting > 0 ? theme_.ink : theme_.soft, room);
    }

private:
    /// Draws one line, cut to the space available, and returns its width.
    double line(const std::string& text, Weight weight, double left, double middle, Color color, double room) const {
        const Font font{font_.size, weight};
        const std::string shown = elided(sketch_.measure(), text, font, room);
        sketch_.centeredText({left, middle}, shown, font, color, Anchor::left);
        return sketch_.measure().width(shown, font);
    }

    [[nodiscard]] std::string wordsOf(const ClientFact& client) const {
        if (!client.waits())
            return words_.say(QT_TRANSLATE_NOOP("text", "idle"));
        if (client.attempts > 1)
            return words_.say({"%1 ×%2", {client.command, std::to_string(client.attempts)}});
        return client.command;
    }

    Sketch& sketch_;
    const Theme& theme_;
    const Rect& place_;
    double unit_;
    Font font_;
    const Words& words_;
};

} // namespace

void drawClient(Sketch& sketch, const StageFacts& facts, const ClientSeat& seat, const StageLayout& layout,
                const Words& words) {
    const ClientPainter painter(sketch, seat, layout, words);
    if (seat.client == 0) {
        sketch.show(clientsId());
        painter.group(facts.clients, layout.rows.has_value());
        return;
    }
    const ClientFact& client = facts.clients[static_cast<std::size_t>(seat.client - 1)];
    sketch.show(clientId(client.id));
    if (layout.rows)
        return painter.flat(client);
    painter.frame(client.waits());
    if (layout.wideClients)
        painter.wide(client);
    else
        painter.narrow(client);
}

const raft::Request* requestToShow(const Frame& frame) {
    constexpr std::size_t kLatest = 20;
    const auto& all = frame.cluster.requests();
    if (!(frame.options.isRecording || frame.arrows) || !frame.cluster.clients().empty())
        return nullptr;
    const raft::Request* waiting = nullptr;
    for (std::size_t back = 1; back <= std::min(all.size(), kLatest); ++back) {
        const raft::Request& each = all[all.size() - back];
        const raft::EventIndex last = frame.cluster.eventCount() - 1;
        const bool isRead = each.command->kind == raft::CommandKind::get;
        const raft::Host* host = frame.cluster.findHost(each.server);
        if (!host || (!isRead && each.status != raft::RequestStatus::refused))
            continue;
        if (each.endedIn == last || each.event == last)
            return &each;
        // A server that is about to apply an entry may be about to answer.
        const raft::ServerState& state = host->server.state();
        if (!waiting && each.status == raft::RequestStatus::waiting && frame.options.isOfStory &&
            state.lastApplied == state.commitIndex)
            waiting = &each;
    }
    return waiting;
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
    : font_{fontSize, Weight::semiBold} {
    const Words& words = canvas.words;
    const raft::Command& command = *request.command;
    const std::string asked =
        raft::printable(command.kind == raft::CommandKind::set ? command.key + "=" + command.value : command.text());
    const std::optional<std::string> answer = answerTo(request, cluster, words);
    const bool isBare = form == Form::bare;
    lines_ = {isBare ? asked : words.say({QT_TRANSLATE_NOOP("text", "client: %1"), {asked}}),
              !answer  ? words.say(request.status == raft::RequestStatus::waiting
                                       ? QT_TRANSLATE_NOOP("text", "no answer yet")
                                       : QT_TRANSLATE_NOOP("text", "no answer"))
              : isBare ? "→ " + *answer
                       : words.say({QT_TRANSLATE_NOOP("text", "answer: %1"), {*answer}})};
    for (std::string& line : lines_)
        line = elided(canvas.measure, line, font_, 12 * fontSize);
    if (form == Form::line)
        lines_ = {lines_.front() + " · " + lines_.back()};
    size_.height = (1.3 * static_cast<double>(lines_.size()) + (form == Form::line ? 0.3 : 0.6)) * fontSize;
    for (const std::string& line : lines_)
        size_.width = std::max(size_.width, canvas.measure.width(line, font_) + fontSize);
}

void RequestBox::draw(Sketch& sketch, const Rect& place, Point server) const {
    const Theme& theme = sketch.theme();
    const Stroke stroke{theme.ink, 2, {}};
    sketch.show(kId);
    sketch.line(place.nearest(server), server, stroke);
    sketch.box(place.grown(-1), 0.4 * font_.size, theme.stage, stroke);
    if (lines_.size() == 1)
        return sketch.centeredText(place.center(), lines_.front(), font_, theme.ink);
    sketch.centeredText(place.center() - Point{0, 0.65 * font_.size}, lines_[0], font_, theme.soft);
    sketch.centeredText(place.center() + Point{0, 0.65 * font_.size}, lines_[1], font_, theme.ink);
}

} // namespace scene
