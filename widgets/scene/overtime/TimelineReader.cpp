// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/overtime/TimelineReader.h"

#include "raftcore/trace/Trace.h"

#include <algorithm>

namespace scene {

/// Events that can change who leads or what is broken. The reader looks at the cluster only after these.
static constexpr std::uint16_t kStatusChanges = raft::mark::kLeader | raft::mark::kStepDown | raft::mark::kStop |
                                                raft::mark::kStart | raft::mark::kCut | raft::mark::kHeal;

std::vector<ViolationMark> violationMarks(const raft::Timeline& timeline, raft::EventIndex shown, const Words& words) {
    std::vector<ViolationMark> marks;
    for (const raft::Violation& violation : raft::brokenIn(timeline, timeline.branch(), shown))
        marks.push_back({violation.time, words.translated(raft::propertyText(violation.property).title)});
    return marks;
}

TimelineFrame TimelineReader::frame(bool hidesFuture, raft::EventIndex captionsUntil,
                                    const std::vector<raft::Bookmark>& steps) {
    TimelineFrame frame;
    if (std::exchange(run_, timeline_.version().run) != run_)
        tracks_.clear();
    const std::vector<raft::BranchInfo> infos = timeline_.tree().branches({hidesFuture});
    order_.clear();
    for (const raft::BranchInfo& info : infos)
        order_.push_back(info.id);
    for (const raft::BranchInfo& info : infos) {
        Track& track = trackOf(info);
        read(track, info);
        TimelineBranch branch;
        branch.name = info.name;
        if (info.id != raft::kMainBranch) {
            const auto parent = std::find(order_.begin(), order_.end(), info.parent);
            branch.parent = static_cast<std::size_t>(parent - order_.begin());
            branch.begin = timeline_.history(info.id).timeAfter(info.fork);
        }
        const bool present = info.id == timeline_.branch();
        branch.end = std::max({branch.begin, info.knownTime, present ? timeline_.present().now() : 0});
        branch.facts = track.facts;
        if (present)
            frame.branch = frame.branches.size();
        frame.branches.push_back(std::move(branch));
    }
    const std::shared_ptr<TrackFacts>& log = tracks_[raft::kMainBranch].facts;
    if (raft::isJudgedByLines(timeline_) && !log->times.empty())
        frame.spacing = Spacing({log, &log->times});
    frame.present = timeline_.present().now();
    frame.hideFuture = hidesFuture;
    bookmarks_.clear();
    for (const raft::Bookmark& step : steps)
        addBookmark(frame, step);
    for (const raft::Bookmark& bookmark : timeline_.tree().bookmarks()) {
        if (bookmark.branch != raft::kMainBranch || (steps.empty() && bookmark.events <= captionsUntil))
            addBookmark(frame, bookmark);
    }
    return frame;
}

std::optional<raft::Moment> TimelineReader::momentOf(const Id& mark) const {
    if (mark.subject != Subject::bookmark || mark.server >= order_.size() || !timeline_.tree().has(order_[mark.server]))
        return std::nullopt;
    std::uint64_t number = 0;
    for (const raft::Moment& each : bookmarks_) {
        if (each.branch == order_[mark.server] && number++ == mark.number)
            return each;
    }
    return std::nullopt;
}

/// The track of a branch. A new track starts from the cluster's state where the branch begins.
TimelineReader::Track& TimelineReader::trackOf(const raft::BranchInfo& info) {
    const auto [place, isNew] = tracks_.try_emplace(info.id);
    Track& track = place->second;
    const raft::BranchVersion version = timeline_.version(info.id);
    if (!isNew && track.fork == info.fork && track.version == version)
        return track;
    track = {};
    track.version = version;
    track.fork = track.read = info.fork;
    track.facts = std::make_shared<TrackFacts>();
    const raft::Cluster start = timeline_.history(info.id).stateAfter(info.fork);
    note(track, start, start.now());
    return track;
}

void TimelineReader::read(Track& track, const raft::BranchInfo& info) {
    if (track.read == info.known)
        return;
    // Earlier frames share these facts and must not change.
    if (track.facts.use_count() > 1)
        track.facts = std::make_shared<TrackFacts>(*track.facts);
    const bool isLog = info.id == raft::kMainBranch && raft::isLogged(timeline_);
    if (isLog && track.facts->times.empty())
        track.facts->times.push_back(0);
    std::optional<raft::TimelineCursor> cursor;
    for (; track.read < info.known; ++track.read) {
        const raft::EventRecord record = timeline_.history(info.id).record(track.read);
        if (isLog && record.time > track.facts->times.back())
            track.facts->times.push_back(record.time);
        if ((record.marks & kStatusChanges) != 0) {
            if (!cursor)
                cursor.emplace(timeline_);
            cursor->seek(info.id, track.read + 1);
            note(track, cursor->cluster(), record.time);
        }
        // While something is broken, losses are part of that trouble and get no marks of their own.
        constexpr std::uint16_t kRemarkable = raft::mark::kLoss | raft::mark::kInteresting;
        if ((record.marks & kRemarkable) == kRemarkable && track.open.empty())
            noteLoss(track, record.time);
    }
}

/// Begins and ends leaders' bands and troubles so that the open ones match this state.
void TimelineReader::note(Track& track, const raft::Cluster& after, raft::Time time) {
    noteLeaders(track, after, time);
    std::vector<TroubleSpan>& troubles = track.facts->troubles;
    const auto set = [&](raft::ServerId key, bool isBroken) {
        const auto open = track.open.find(key);
        if (isBroken && open == track.open.end()) {
            track.open[key] = troubles.size();
            troubles.push_back({time, {}, key == 0 ? std::string() : after.nameOf(key)});
        } else if (!isBroken && open != track.open.end()) {
            troubles[open->second].to = time;
            track.open.erase(open);
        }
    };
    set(0, after.network().hasCuts() || !after.network().blockades().empty());
    for (const raft::Host& host : after.hosts())
        set(host.id(), !host.isActive());
}

void TimelineReader::noteLeaders(Track& track, const raft::Cluster& after, raft::Time time) {
    TrackFacts& facts = *track.facts;
    const auto bandOf = [&](raft::ServerId id) {
        return LeadingBand{time, raft::kNever, after.server(id).persistent.currentTerm, after.nameOf(id)};
    };
    const raft::ServerId leader = after.leader();
    const bool isSame = leader != 0 && leader == track.leader && !facts.bands.empty() &&
                        facts.bands.back().term == after.server(leader).persistent.currentTerm;
    if (!isSame) {
        if (track.leader != 0)
            facts.bands.back().to = time;
        if (leader != 0)
            facts.bands.push_back(bandOf(leader));
        track.leader = leader;
    }
    for (const raft::Host& host : after.hosts()) {
        const bool isStale = !host.stopped && host.server.state().role == raft::Role::leader && host.id() != leader;
        const auto open = track.stale.find(host.id());
        if (isStale && open == track.stale.end()) {
            track.stale[host.id()] = facts.stale.size();
            facts.stale.push_back(bandOf(host.id()));
        } else if (!isStale && open != track.stale.end()) {
            facts.stale[open->second].to = time;
            track.stale.erase(open);
        }
    }
}

void TimelineReader::noteLoss(Track& track, raft::Time time) {
    std::vector<LossMark>& losses = track.facts->losses;
    if (!losses.empty() && time - losses.back().time < track.spacing) {
        ++losses.back().count;
        return;
    }
    losses.push_back({time, 1});
    if (losses.size() <= kMostLosses)
        return;
    track.spacing = std::max<raft::Time>(1000, track.spacing * 2);
    std::vector<LossMark> fewer;
    for (const LossMark& each : losses) {
        if (!fewer.empty() && each.time - fewer.back().time < track.spacing)
            fewer.back().count += each.count;
        else
            fewer.push_back(each);
    }
    losses = std::move(fewer);
}

void TimelineReader::addBookmark(TimelineFrame& frame, const raft::Bookmark& bookmark) {
    const auto place = std::find(order_.begin(), order_.end(), bookmark.branch);
    // On a branch that the current one forked from, everything after the fork counts as future, whatever its time.
    const bool isReached = bookmark.events <= timeline_.present().eventCount() &&
                           timeline_.tree().includes(bookmark.branch, bookmark.events);
    const bool isHidden = frame.hideFuture && !isReached;
    if (place == order_.end() || isHidden || bookmark.events > timeline_.history(bookmark.branch).known())
        return;
    bookmarks_.push_back({bookmark.branch, bookmark.events, 0});
    frame.branches[static_cast<std::size_t>(place - order_.begin())].bookmarks.push_back(
        {timeline_.history(bookmark.branch).timeAfter(bookmark.events), bookmark.caption, bookmark.breach.has_value()});
}

} // namespace scene
