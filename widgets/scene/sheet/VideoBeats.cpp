// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/VideoBeats.h"

#include <algorithm>
#include <cmath>

namespace scene {

static double timeOfTitle(const ScriptPlan& plan) { return std::max(2.0, readingTime(plan.title)); }

double readingTimeOf(const SheetText& text) {
    return std::max(kShortestText, readingTime(text.main) + (text.below.empty() ? 0 : readingTime(text.below)));
}

double lengthOf(const Beats& beats, const ScriptPlan& plan) {
    double seconds = timeOfTitle(plan);
    for (const Beat& beat : beats)
        seconds += beat.still + beat.moves;
    return seconds;
}

void setMoves(Beats& beats, const ScriptPlan& plan, double speed, double most) {
    // Otherwise a slow write would look as fast as any other. The first is in seconds, and the second a factor.
    constexpr double kUsualRequest = 5;
    constexpr double kSlowestRequest = 2.5;
    for (Beat& beat : beats) {
        const double natural = beat.way.secondsAt(speed);
        const double times = beat.isRequest ? std::clamp(natural / kUsualRequest, 1.0, kSlowestRequest) : 1;
        beat.moves = plan.speed ? natural : std::min({times * most, natural, kLongestMove});
    }
}

bool FrameWriter::isDue() const { return static_cast<double>(script_.frames.size()) < std::round(due_ * rate_); }

static bool getsLost(const raft::InFlight& flight, const raft::BranchHistory& history, raft::EventIndex now) {
    for (raft::EventIndex event = now; event < history.known() && history.record(event).time <= flight.due; ++event) {
        const raft::EventRecord record = history.record(event);
        const bool isDrop = record.kind == raft::EventKind::action && (record.marks & raft::mark::kLoss) != 0;
        if (isDrop || wayOf(record) == MessageWay(flight.cause, flight.message->to))
            return isDrop || record.kind == raft::EventKind::lose;
    }
    return false;
}

void FrameWriter::addSamples() {
    const raft::Cluster& cluster = timeline_.present();
    for (const raft::InFlight& flight : cluster.inFlight()) {
        if (script_.hidden.contains({flight.cause, flight.message->to}) && !flight.message->isClients())
            continue;
        MessageFact fact = messageFact(flight, cluster.now());
        fact.isLost = getsLost(flight, timeline_.history(), cluster.eventCount());
        fact.meetsOneWayCut = !fact.isClients && isCutOneWay(cluster.network(), fact.from, fact.to);
        const auto isAlike = [&fact](const MessageFact& each) {
            return each.shape == fact.shape && each.isVote == fact.isVote && each.isLost == fact.isLost &&
                   each.meetsOneWayCut == fact.meetsOneWayCut;
        };
        if (std::none_of(script_.samples.begin(), script_.samples.end(), isAlike))
            script_.samples.push_back(std::move(fact));
    }
}

void FrameWriter::addFrame(double speed) {
    const raft::Moment now = timeline_.moment();
    const bool isNew = script_.frames.empty() || script_.frames.back().events != now.events;
    if (isNew)
        addSamples();
    const double before = isNew ? 0 : script_.frames.back().towardsLoss;
    script_.frames.push_back({now.events, now.time, speed, script_.texts.size()});
    // The clock stands still, but a message that does so too would not look lost.
    constexpr double kSecondsToLoss = 0.8;
    const auto& flights = timeline_.present().inFlight();
    if (std::any_of(flights.begin(), flights.end(), isLostAtOnce))
        script_.frames.back().towardsLoss = std::min(1.0, before + 1 / (kSecondsToLoss * rate_));
}

/// Lost messages fade out while the moment is shown.
void FrameWriter::stay(double seconds, double speed, double lossesStay) {
    const double settled = std::round((due_ + lossesStay) * rate_);
    due_ += seconds;
    while (isDue()) {
        const bool isSettled = static_cast<double>(script_.frames.size()) >= settled;
        addFrame(speed);
        script_.frames.back().isSettled = isSettled;
    }
}

bool FrameWriter::open(const Beats& beats, const ScriptPlan& plan, raft::EventIndex moment, const std::string& below) {
    if (lengthOf(beats, plan) * rate_ > static_cast<double>(kLongestVideo)) {
        script_.frames.resize(kLongestVideo + 1);
        return false;
    }
    timeline_.seek(moment);
    if (!plan.title.empty())
        script_.texts.push_back({plan.title, below});
    else
        script_.texts.push_back(below.empty() ? beats.front().text : SheetText{below});
    stay(timeOfTitle(plan), kOpeningSpeed, 0);
    return true;
}

/// Whether the last of these events is the arrival of entries, or of a delayed message, that changes nothing.
static bool arrivesInVain(const raft::BranchHistory& history, raft::EventIndex events) {
    if (events == 0 || history.record(events - 1).kind != raft::EventKind::deliver)
        return false;
    const raft::Cluster before = history.stateAfter(events - 1);
    const raft::InFlight* flight = before.nextDelivery();
    if (!flight || flight->arrived || flight->message->isClients())
        return false;
    const raft::Message& message = *flight->message;
    const bool isLate = flight->due - flight->sent > before.linkTiming(message.from, message.to).latency.high;
    const bool hasEntries = message.kind() == raft::MessageKind::appendEntries && !message.isHeartbeat();
    if ((!isLate && !hasEntries) || (history.record(events - 1).marks & raft::mark::kCommit) != 0 ||
        !before.findHost(message.to))
        return false;
    const raft::Cluster after = history.stateAfter(events);
    return before.server(message.to).role == after.server(message.to).role &&
           before.server(message.to).persistent == after.server(message.to).persistent;
}

void FrameWriter::play(const Beat& beat, double speed) {
    // The share of the time that goes to the beginning, if the middle is left out.
    constexpr double kBeginning = 0.6;
    const raft::BranchHistory& history = timeline_.history();
    if (!beat.goesOn)
        script_.texts.push_back(beat.text);
    // Such a message would be gone when its text appears, so it waits at its receiver for a moment.
    constexpr double kLongestWait = 1.5;
    const double waits = !beat.goesOn && arrivesInVain(history, beat.events) ? std::min(kLongestWait, beat.still) : 0;
    if (waits > 0) {
        timeline_.seek(beat.events - 1);
        timeline_.advanceTo(history.timeAfter(beat.events));
        stay(waits, speed, 0);
    }
    timeline_.seek(beat.events);
    // A message that somebody has dropped is what the text is about.
    const bool isDrop = beat.events > 0 && history.actionAt(beat.events - 1) &&
                        (history.record(beat.events - 1).marks & raft::mark::kLoss) != 0;
    // After an action of the same moment, what has faded out would come back.
    const bool staysSettled = !isDrop && !script_.frames.empty() && script_.frames.back().isSettled &&
                              script_.frames.back().events + 1 == beat.events &&
                              script_.frames.back().time == timeline_.moment().time;
    stay(beat.still - waits, speed, isDrop ? beat.still : staysSettled ? 0 : kLossFades);
    const bool hasSettled = beat.still > kLossFades && !isDrop;
    const double skips = beat.way.secondsAt(speed) - beat.moves;
    const double begin = due_;
    due_ += beat.moves;
    while (isDue()) {
        const double at = std::max(0.0, static_cast<double>(script_.frames.size()) / rate_ - begin);
        const bool hasSkipped = skips > 1e-6 && at >= beat.moves * kBeginning;
        beat.way.goTo(hasSkipped ? at + skips : at, speed, timeline_);
        addFrame(speed);
        // What has faded out must not come back.
        script_.frames.back().isSettled = hasSettled && timeline_.moment().events == beat.events;
        script_.frames.back().isSilent = timeline_.moment().events > beat.until;
    }
}

} // namespace scene
