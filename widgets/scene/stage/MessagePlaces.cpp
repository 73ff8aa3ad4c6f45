// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/MessagePlaces.h"

#include "widgets/scene/stage/Lanes.h"

#include <numbers>
#include <span>

namespace scene {

namespace {

/// Messages rotate in steps of two degrees, too small to notice, so that a back end can cache their images.
constexpr double kAngleStep = std::numbers::pi / 90;

void sortBy(auto& items, const auto& keyOf) {
    std::stable_sort(items.begin(), items.end(),
                     [&keyOf](const auto& a, const auto& b) { return keyOf(a) < keyOf(b); });
}

/// Whether two messages look alike and go the same way.
bool isAlike(const MessageFact& a, const MessageFact& b) {
    return a.from == b.from && a.to == b.to && a.shape == b.shape && a.isVote == b.isVote && a.term == b.term &&
           a.entries == b.entries;
}

/// How much a message can change. Where messages overlap, the one with the higher weight is drawn on top.
int weightOf(MessageShape shape) {
    switch (shape) {
    case MessageShape::heartbeat:
        return 0;
    case MessageShape::readIndex:
    case MessageShape::client:
        return 1;
    case MessageShape::granted:
    case MessageShape::denied:
    case MessageShape::undecided:
        return 2;
    case MessageShape::appendEntries:
    case MessageShape::installSnapshot:
        return 3;
    case MessageShape::preVote:
    case MessageShape::requestVote:
    case MessageShape::timeoutNow:
        break;
    }
    return 4;
}

/// The position along its route at which a message covers no taken place, as close to `part` as possible.
double freePart(const Route& route, double part, double reach, const std::vector<Rect>& taken) {
    constexpr int kTries = 20;
    const auto isFree = [&](double there) {
        const Point center = route.at(there);
        return std::none_of(taken.begin(), taken.end(),
                            [&](const Rect& place) { return distance(place.nearest(center), center) < reach + 1; });
    };
    for (int step = 0; step <= kTries; ++step) {
        for (const double side : {1.0, -1.0}) {
            const double there = part + side * step / kTries;
            if (there >= 0 && there <= 1 && isFree(there))
                return there;
        }
    }
    return part;
}

/// Equal for messages that travel on one line. In the ring, replies have a line on each side of the requests.
std::tuple<raft::ServerId, raft::ServerId, bool> trackOf(const MessageFact& message, const StageLayout& layout) {
    if (!layout.rows && message.isReply())
        return {message.from, message.to, true};
    return {std::min(message.from, message.to), std::max(message.from, message.to), false};
}

/// Moves the messages of one line apart, as far as its length allows. They keep their order on it.
void spread(std::span<DrawnMessage> messages, const StageLayout& layout) {
    const Route line = messages.front().route;
    const raft::ServerId start = messages.front().fact->from;
    // A crowded lane is used up to its corners.
    const double extra = line.ports ? std::abs(line.from.y - line.ports->front().y) : 0;
    const double length = std::max(1.0, line.length());
    const auto along = [&](const DrawnMessage& each) {
        return length * (each.fact->from == start ? each.part : 1 - each.part);
    };
    sortBy(messages, along);
    const auto gapBefore = [&](std::size_t i) {
        // Messages that wait at a paused server form a pile.
        const double wanted = messages[i].fact->queued > 0 && messages[i - 1].fact->queued > 0
                                  ? 0.4 * layout.sizes.glyph
                                  : 0.9 * (messages[i - 1].reach + messages[i].reach);
        return std::min(wanted, (length + 2 * extra) / static_cast<double>(messages.size() - 1));
    };
    std::vector<double> places{along(messages.front())};
    for (std::size_t i = 1; i < messages.size(); ++i)
        places.push_back(std::max(along(messages[i]), places.back() + gapBefore(i)));
    places.back() = std::min(places.back(), length);
    for (std::size_t i = messages.size() - 1; i > 0; --i)
        places[i - 1] = std::min(places[i - 1], places[i] - gapBefore(i));
    const double shift = std::max(0.0, -places.front() / 2);
    for (std::size_t i = 0; i < messages.size(); ++i) {
        DrawnMessage& each = messages[i];
        const double part = (places[i] + shift) / length;
        each.pose.center = each.route.at(each.fact->from == start ? part : 1 - part);
    }
}

} // namespace

std::optional<DrawnMessage> placeMessage(const MessageFact& message, const StageLayout& layout,
                                         const std::vector<Rect>& taken) {
    if (!layout.hasRoute(message.from, message.to))
        return std::nullopt;
    const double glyph = layout.sizes.glyph;
    const double reach = layout.rows ? uprightReach(glyph) : glyphReach(message, glyph);
    const Route route = layout.route(message.from, message.to, message.isReply(), reach);
    // Messages queued at a paused server line up behind one another.
    const double back = message.queued > 1 ? (message.queued - 1) * glyph * 0.4 : 0;
    const double gone = std::clamp(message.part - back / std::max(1.0, route.length()), 0.0, 1.0);
    const double part = freePart(route, gone, reach, taken);
    MessagePose pose{route.at(part), std::round(route.angle(part) / kAngleStep) * kAngleStep, glyph,
                     layout.sizes.texts.least};
    if (layout.rows)
        pose.uprightWidth = 2 * std::min(laneMargin(layout), std::max(layout.rows->laneStep, 0.8 * glyph));
    return DrawnMessage{&message, route, pose, reach, part};
}

std::vector<DrawnMessage> placeMessages(const std::vector<MessageFact>& messages, const StageLayout& layout,
                                        const std::vector<Rect>& taken) {
    std::vector<const MessageFact*> byTrack;
    byTrack.reserve(messages.size());
    for (const MessageFact& message : messages)
        byTrack.push_back(&message);
    const auto track = [&layout](const MessageFact* message) { return trackOf(*message, layout); };
    sortBy(byTrack, track);
    std::vector<DrawnMessage> all;
    std::size_t first = 0;
    for (std::size_t i = 0; i < byTrack.size(); ++i) {
        if (const auto drawn = placeMessage(*byTrack[i], layout, taken)) {
            const auto neighbours = std::span(all).subspan(first);
            const auto alike = std::find_if(neighbours.begin(), neighbours.end(), [&](const DrawnMessage& each) {
                return isAlike(*each.fact, *drawn->fact) && each.fact->isDelayed == drawn->fact->isDelayed &&
                       distance(each.pose.center, drawn->pose.center) < layout.sizes.glyph * 0.9;
            });
            if (alike == neighbours.end())
                all.push_back(*drawn);
            else
                ++alike->count;
        }
        if (i + 1 < byTrack.size() && track(byTrack[i + 1]) == track(byTrack[i]))
            continue;
        if (all.size() > first + 1)
            spread(std::span(all).subspan(first), layout);
        first = all.size();
    }
    sortBy(all, [](const DrawnMessage& each) { return std::pair(weightOf(each.fact->shape), each.fact->id); });
    return all;
}

} // namespace scene
