// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/scenario/ScenarioRun.h"

#include "raftcore/history/scenario/BranchRun.h"

#include <algorithm>

// Runs the branches of a file, and compares the result with its recording.

namespace raft {

namespace {

/// Runs branches in their order in the file.
class ScenarioRun {
public:
    ScenarioRun(const Scenario& scenario, Timeline& timeline, WhenRefuted whenRefuted, const RunLimits& limits)
        : scenario_(scenario)
        , timeline_(timeline)
        , computing_(timeline, limits)
        , whenRefuted_(whenRefuted) {}

    RunResult run(const std::vector<bool>& wanted) {
        const UndoBlocker blocker(timeline_);
        for (std::size_t i = 0; i < scenario_.branches.size() && mayGoOn(result_, whenRefuted_); ++i) {
            if (wanted[i])
                runBranch(i);
        }
        if (mayGoOn(result_, whenRefuted_))
            setBookmarks();
        result_.isWhole = mayGoOn(result_, whenRefuted_);
        if (misfits_.first && !isDifferenceReported_)
            reportMisfit();
        if (isDifferenceReported_ && result_.status == RunStatus::good)
            result_.status = RunStatus::refuted;
        if (result_.leftOut > 0)
            result_.problems.push_back(
                {scenario_.isOneBranch() ? "/actions" : "/branches",
                 {QT_TRANSLATE_NOOP("text", "actions left out because they are impossible now: %1"),
                  {number(result_.leftOut)}},
                 {}});
        return std::move(result_);
    }

private:
    void runBranch(std::size_t position) {
        const ScenarioBranch& branch = scenario_.branches[position];
        const std::string pointer = scenario_.isOneBranch() ? "/actions" : "/branches/" + number(position) + "/actions";
        if (branch.from && !enter(branch, pointer))
            return;
        if (!branch.from)
            std::ignore = timeline_.editor().rename(kMainBranch, branch.name);
        timeline_.editor().setUnknownFields(branch.unknownFields);
        numbers_[branch.name] = timeline_.branch();
        BranchRun running(timeline_, computing_, pointer, whenRefuted_, result_);
        if (scenario_.isRecorded())
            running.replay(misfits_, placesBefore(branch));
        running.run(branch.steps);
        places_[branch.name] = running.places();
        if (mayGoOn(result_, whenRefuted_) && scenario_.isRecorded() && !isDifferenceReported_)
            compareOutcome(branch);
        if (const auto end = scenario_.ends.find(branch.name);
            end != scenario_.ends.end() && mayGoOn(result_, whenRefuted_))
            goOnTo(places_[branch.name].of(end->second), "/ends/" + pointerPart(branch.name));
    }

    /// It is no error if the branch is longer than that, or comes to rest earlier: its actions can be edited by hand.
    void goOnTo(EventIndex end, const std::string& where) {
        if (end > timeline_.present().eventCount() && !computing_.seek(end) && !computing_.reason().empty())
            fail(RunStatus::notReached, where, computing_.reason());
    }

    /// The places of the moments that a branch shares with its parent.
    [[nodiscard]] ReplayPlaces placesBefore(const ScenarioBranch& branch) const {
        return branch.from ? places_.at(branch.from->branch).upTo(branch.from->event) : ReplayPlaces();
    }

    /// Goes to the place where a branch begins, and starts it there.
    bool enter(const ScenarioBranch& branch, const std::string& pointer) {
        const BranchId parent = numbers_.at(branch.from->branch);
        const EventIndex fork = places_.at(branch.from->branch).of(branch.from->event);
        timeline_.go({parent, std::min(fork, timeline_.history(parent).known()), 0});
        if (!reach(fork, pointer,
                   {QT_TRANSLATE_NOOP("text", "branch \"%1\" has no event %2 to start at"),
                    {branch.from->branch, number(branch.from->event)}}))
            return false;
        const Time earliest = timeline_.present().now();
        const Time latest = timeline_.present().nextEventTime();
        Time begins = branch.from->time.value_or(earliest);
        if (begins < earliest || begins > latest) {
            const Text problem = {QT_TRANSLATE_NOOP("text", "branch \"%1\" cannot start at %2 ms after event %3"),
                                  {branch.name, milliseconds(begins), number(branch.from->event)}};
            if (!scenario_.isRecorded())
                return fail(RunStatus::impossible, pointer, problem);
            misfits_.note(pointer, timeline_.present().eventCount(), problem);
            begins = std::clamp(begins, earliest, latest);
        }
        timeline_.advanceTo(begins);
        const auto started = timeline_.editor().startBranch(branch.name);
        if (started)
            return true;
        return fail(RunStatus::impossible, pointer, started.error().problem, started.error().allowed);
    }

    /// Advances to just after `events` events. If the run ends earlier, a scenario fails with `over`, but a recording's
    /// replay merely differs.
    bool reach(EventIndex events, const std::string& where, const Text& over) {
        if (computing_.seek(events))
            return true;
        const Text reason = computing_.reason();
        if (!scenario_.isRecorded() || !reason.empty())
            return fail(RunStatus::notReached, where, reason.empty() ? over : reason);
        misfits_.note(where, timeline_.present().eventCount(), over);
        return true;
    }

    /// Reports the event from which a branch differs from its recording. Only the first such branch is examined,
    /// because later differences mostly follow from it.
    void compareOutcome(const ScenarioBranch& branch) {
        const bool hasHashes = scenario_.minorVersion >= kHashesSince;
        const auto expected = scenario_.outcome.find(branch.name);
        const bool isSame =
            !hasHashes || expected == scenario_.outcome.end() || expected->second == timeline_.present().hash();
        if (isSame && !misfits_.first)
            return;
        const std::string where = "/outcome/" + pointerPart(branch.name);
        // The state matched the recording after `same` events, but no longer after `other`.
        EventIndex same = branch.from ? branch.from->event : 0;
        EventIndex other = timeline_.present().eventCount();
        const auto waypoints = scenario_.waypoints.find(branch.name);
        const bool hasWaypoints = hasHashes && waypoints != scenario_.waypoints.end();
        if (hasWaypoints)
            narrow(waypoints->second, same, other);
        if (misfits_.first)
            other = std::min(other, misfits_.first->event + 1);
        if (hasWaypoints && other > same)
            return reportDifference(
                where,
                {QT_TRANSLATE_NOOP("text", "the run differs from the recording: first between event %1 and event %2"),
                 {number(same), number(other - 1)}});
        if (misfits_.first)
            return reportMisfit();
        if (other == 0)
            return reportDifference(where,
                                    QT_TRANSLATE_NOOP("text", "the run differs from the recording at its beginning"));
        reportDifference(where,
                         {QT_TRANSLATE_NOOP("text", "the run differs from the recording: another state after event %1"),
                          {number(other - 1)}});
    }

    /// Compares the states along the current branch with their recorded hashes.
    void narrow(const std::map<EventIndex, std::uint64_t>& waypoints, EventIndex& same, EventIndex& other) const {
        std::vector<EventIndex> places;
        for (const auto& [events, hash] : waypoints) {
            if (events <= timeline_.history().known())
                places.push_back(events);
        }
        for (const auto& [events, hash] : timeline_.history().hashes(places)) {
            if (hash != waypoints.at(events)) {
                other = events;
                return;
            }
            same = std::max(same, events);
        }
    }

    void reportMisfit() {
        reportDifference({}, {QT_TRANSLATE_NOOP("text", "the run differs from the recording from event %1 on"),
                              {number(misfits_.first->event)}});
    }

    /// Adds the single message about a difference. If a step did not fit, it says which one, and why.
    void reportDifference(const std::string& where, Text difference) {
        isDifferenceReported_ = true;
        const auto& misfit = misfits_.first;
        result_.problems.push_back(
            {misfit ? misfit->where : where, std::move(difference), misfit ? misfit->why : Text()});
    }

    /// In ascending order, so that each branch is extended only once, however many bookmarks it has.
    void setBookmarks() {
        const Moment end = timeline_.moment();
        // Events computed only to reach a bookmark after the last action are not part of the run.
        timeline_.setListener({});
        std::vector<std::pair<BranchId, std::size_t>> places;
        for (std::size_t i = 0; i < scenario_.bookmarks.size(); ++i) {
            if (const auto branch = numbers_.find(scenario_.bookmarks[i].branch); branch != numbers_.end())
                places.emplace_back(branch->second, i);
        }
        const auto eventAt = [this](std::size_t i) { return scenario_.bookmarks[i].event; };
        std::stable_sort(places.begin(), places.end(), [&](const auto& a, const auto& b) {
            return a.first != b.first ? a.first < b.first : eventAt(a.second) < eventAt(b.second);
        });
        std::optional<BranchId> over;
        for (const auto& [branch, position] : places) {
            // If one bookmark was not reached, later ones in the same branch cannot be either.
            if (branch != over && !setBookmark(branch, position))
                over = branch;
        }
        if (bookmark_)
            timeline_.editor().setBookmark(std::move(*bookmark_));
        timeline_.go(end);
    }

    /// False when the branch does not reach the bookmark.
    bool setBookmark(BranchId branch, std::size_t position) {
        const ScenarioBookmark& bookmark = scenario_.bookmarks[position];
        const EventIndex known = timeline_.history(branch).known();
        EventIndex events = places_.at(bookmark.branch).of(bookmark.event);
        if (events > known) {
            timeline_.go({branch, known, 0});
            if (!reach(events, "/bookmarks/" + number(position),
                       {QT_TRANSLATE_NOOP("text", "branch \"%1\" does not reach event %2"),
                        {bookmark.branch, number(bookmark.event)}}))
                return false;
            events = timeline_.present().eventCount();
        }
        keepBookmark({branch, events, bookmark.caption, bookmark.unknownFields, bookmark.until, bookmark.notes,
                      bookmark.breach});
        return true;
    }

    /// A moment can hold only one bookmark. If a diverging replay puts several at the same moment, their captions are
    /// joined, one per line.
    void keepBookmark(Bookmark bookmark) {
        if (misfits_.first && bookmark_ && bookmark_->branch == bookmark.branch &&
            bookmark_->events == bookmark.events) {
            bookmark_->caption += "\n" + bookmark.caption;
            if (!bookmark.notes.empty())
                bookmark_->notes += (bookmark_->notes.empty() ? "" : "\n") + bookmark.notes;
            return;
        }
        if (bookmark_)
            timeline_.editor().setBookmark(std::move(*bookmark_));
        bookmark_ = std::move(bookmark);
    }

    bool fail(RunStatus status, std::string where, Text problem, Text allowed = {}) {
        result_.status = status;
        result_.problems.push_back({std::move(where), std::move(problem), std::move(allowed)});
        return false;
    }

    const Scenario& scenario_;
    Timeline& timeline_;
    Computing computing_;
    WhenRefuted whenRefuted_;
    RunResult result_;
    /// The last bookmark, which may get further captions before it is set.
    std::optional<Bookmark> bookmark_;
    ReplayMisfits misfits_;
    bool isDifferenceReported_ = false;
    std::map<std::string, BranchId> numbers_;
    /// By the branch's name.
    std::map<std::string, ReplayPlaces> places_;
};

} // namespace

EventIndex maximumEvents(const ClusterConfiguration& cluster) {
    constexpr EventIndex kMost = 50'000'000;
    constexpr EventIndex kServers = 16;
    return kMost * kServers / std::max<EventIndex>(kServers, cluster.servers.size());
}

RunResult run(const Scenario& scenario, Timeline& timeline, WhenRefuted whenRefuted, const RunLimits& limits) {
    return ScenarioRun(scenario, timeline, whenRefuted, limits).run(std::vector<bool>(scenario.branches.size(), true));
}

RunResult runBranch(const Scenario& scenario, const std::string& branch, Timeline& timeline, const RunLimits& limits) {
    std::vector<bool> wanted(scenario.branches.size(), false);
    std::string needed = branch;
    for (std::size_t i = scenario.branches.size(); i-- > 0;) {
        if (scenario.branches[i].name != needed)
            continue;
        wanted[i] = true;
        if (scenario.branches[i].from)
            needed = scenario.branches[i].from->branch;
    }
    return ScenarioRun(scenario, timeline, WhenRefuted::end, limits).run(wanted);
}

} // namespace raft
