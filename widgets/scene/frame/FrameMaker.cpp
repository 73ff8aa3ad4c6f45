// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/FrameMaker.h"

#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/trace/Trace.h"
#include "widgets/scene/frame/Details.h"

#include <algorithm>

// Looks back over the last events for those that are still visible.

namespace scene {

/// The maximum number of events to look back over, however fast or busy the run is.
static constexpr raft::EventIndex kFarthest = 400;
static constexpr raft::EventIndex kFarthestLost = 4000;
/// The most losses to show at once.
static constexpr std::size_t kMostLosses = 60;

static constexpr std::uint16_t kRoleMarks =
    raft::mark::kElection | raft::mark::kLeader | raft::mark::kStepDown | raft::mark::kStop | raft::mark::kStart;

Frame FrameMaker::frame() const { return withPast(timeline_.present(), timeline_.branch()); }

Frame FrameMaker::frameOf(raft::BranchId branch) const {
    if (branch == timeline_.branch())
        return frame();
    if (!cursor_)
        cursor_.emplace(timeline_);
    cursor_->seekTime(branch, timeline_.present().now());
    return withPast(cursor_->cluster(), branch);
}

Frame FrameMaker::withPast(const raft::Cluster& cluster, raft::BranchId branch) const {
    Frame frame{cluster, cluster.now()};
    const double secondsAMicrosecond = 1e-6 / pace_.speed();
    const double longest = std::max(kLossFades, kFlashFades);
    const raft::EventIndex events = cluster.eventCount();
    bool hasActed = false;
    for (raft::EventIndex back = 1; back <= std::min(events, kFarthestLost); ++back) {
        const raft::EventRecord record = timeline_.history(branch).record(events - back);
        const double age = static_cast<double>(frame.time - record.time) * secondsAMicrosecond;
        const bool isRecent = back <= kFarthest && age < longest;
        // Lost entries stay visible until the next action.
        const bool showsLost = !hasActed && frame.time - record.time < kLostStays;
        if (!isRecent && !showsLost)
            break;
        if (isRecent && (record.marks & (kRoleMarks | raft::mark::kLoss)) != 0)
            addPast(frame, branch, record, age);
        if (showsLost && (record.marks & raft::mark::kDeleted) != 0) {
            const std::vector<raft::LostEntry>& lost = book_.at(branch, record.index).event.lost;
            frame.lost.insert(frame.lost.begin(), lost.begin(), lost.end());
        }
        hasActed = hasActed || (record.marks & raft::mark::kAction) != 0;
    }
    if (const auto broken = raft::brokenIn(timeline_, branch, events); !broken.empty())
        frame.witnesses = witnessesOf(broken.back());
    const raft::Bookmark* bookmark = timeline_.tree().bookmarkAt({branch, events, cluster.now()});
    if (bookmark)
        frame.captioned = detailsIn(bookmark->caption);
    if (bookmark && bookmark->breach && bookmark->events == events) {
        frame.witnesses.clear();
        for (const raft::EventIndex event : {bookmark->breach->witness, events - 1}) {
            const raft::ServerId server = event < events ? timeline_.history(branch).record(event).server : 0;
            if (server != 0)
                frame.witnesses.push_back({server, 0, event});
        }
    }
    return frame;
}

std::vector<WitnessMark> witnessesOf(const raft::Violation& violation) {
    std::vector<WitnessMark> marks;
    for (const raft::Evidence* each : {&violation.other, &violation.witness}) {
        if (each->server != 0)
            marks.push_back({each->server, violation.index, each->event});
    }
    // An unknown event comes first, because it happened earlier: kNoEvent + 1 is 0.
    std::stable_sort(marks.begin(), marks.end(),
                     [](const WitnessMark& a, const WitnessMark& b) { return a.event + 1 < b.event + 1; });
    return marks;
}

void FrameMaker::addPast(Frame& frame, raft::BranchId branch, const raft::EventRecord& record, double age) const {
    if ((record.marks & kRoleMarks) != 0 && record.server != 0 && age < kFlashFades)
        frame.flashes.push_back({record.server, age});
    if ((record.marks & raft::mark::kLoss) == 0 || age >= kLossFades || frame.losses.size() >= kMostLosses)
        return;
    const raft::Event& event = book_.at(branch, record.index).event;
    if (event.message)
        frame.losses.push_back({*event.message, record.time, event.loss, age});
}

static std::optional<Transition> transitionIn(const raft::Event& event) {
    const auto has = [&event](std::uint16_t mark) { return (event.record.marks & mark) != 0; };
    const bool wasCandidate = std::any_of(event.changes.begin(), event.changes.end(), [](const raft::Change& each) {
        return each.field == raft::Field::role && each.from == raft::FieldValue(raft::roleName(raft::Role::candidate));
    });
    const bool keepsRole = std::none_of(event.changes.begin(), event.changes.end(),
                                        [](const raft::Change& each) { return each.field == raft::Field::role; });
    if (has(raft::mark::kStop) || event.record.server == 0)
        return std::nullopt;
    if (has(raft::mark::kStart))
        return Transition::start;
    if (has(raft::mark::kLeader))
        return Transition::win;
    if (has(raft::mark::kElection))
        return keepsRole ? Transition::campaignAgain : Transition::campaign;
    if (has(raft::mark::kStepDown))
        return Transition::stepDown;
    return wasCandidate ? std::optional(Transition::giveUp) : std::nullopt;
}

void FrameMaker::addRoleChange(Frame& frame, raft::BranchId branch) const {
    // Each event has to be explained for this, so the arrow goes dark after a while.
    constexpr raft::EventIndex kFarthestRole = 60;
    if (!frame.options.hasRoles())
        return;
    const raft::EventIndex events = frame.cluster.eventCount();
    for (raft::EventIndex back = 1; back <= std::min(events, kFarthestRole); ++back) {
        const raft::Event& event = book_.at(branch, events - back).event;
        if (const auto transition = transitionIn(event)) {
            frame.roleChange = {*transition, event.record.server};
            return;
        }
    }
    if (events <= kFarthestRole)
        frame.roleChange = RoleChange();
}

void FrameMaker::addVictory(Frame& frame) const {
    const raft::BranchHistory& history = timeline_.history();
    const raft::EventIndex events = frame.cluster.eventCount();
    if (events == 0 || (history.record(events - 1).marks & raft::mark::kLeader) == 0)
        return;
    const raft::EventRecord last = history.record(events - 1);
    const raft::Cluster before = history.stateAfter(events - 1);
    const raft::InFlight* vote = last.kind == raft::EventKind::deliver ? before.nextDelivery() : nullptr;
    const raft::Host* host = before.findHost(last.server);
    // Other servers may count in some other way.
    if (!vote || !host || host->isGuest() || !host->server.defects().empty())
        return;
    frame.victory = {last.server, host->server.state().votesGranted, host->server.state().votesDenied};
    frame.victory.granted.insert(vote->message->from);
}

void FrameMaker::addLastCommitIndexes(Frame& frame) const {
    const raft::BranchHistory& history = timeline_.history();
    for (const raft::Host& host : frame.cluster.hosts()) {
        auto stop = host.stopped ? history.previous(frame.cluster.eventCount(), {raft::mark::kStop}) : std::nullopt;
        while (stop && history.record(*stop).server != host.id())
            stop = history.previous(*stop, {raft::mark::kStop});
        if (stop)
            frame.lastCommitIndexes[host.id()] = history.stateAfter(*stop).server(host.id()).commitIndex;
    }
}

void FrameMaker::addDelays(Frame& frame) const {
    for (const raft::PlacedAction& placed : timeline_.history().actions()) {
        if (placed.event >= frame.cluster.eventCount() || !placed.action.is<raft::action::Delay>())
            continue;
        if (const auto& message = book_.at(placed.event).event.message)
            frame.delayed.push_back(message->id);
    }
}

} // namespace scene
