// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/ExportSteps.h"

#include "raftcore/story/Folding.h"
#include "raftcore/story/StoryBook.h"
#include "widgets/text/Catalogue.h"

#include <algorithm>

namespace raftarium {

raft::Expected<std::vector<ExportedStep>> exportedSteps(ExportSource& source, const ExportProgress& progress,
                                                        std::size_t most) {
    std::vector<ExportedStep> all;
    std::set<raft::BranchId> captioned;
    for (const raft::Moment& moment : source.bookmarked()) {
        all.push_back({moment, source.captionAt(moment), true});
        captioned.insert(moment.branch);
    }
    const raft::Timeline& timeline = source.timeline();
    const raft::BranchId shown = source.moment(0).branch;
    for (const raft::BranchInfo& branch : timeline.tree().branches()) {
        if (captioned.contains(branch.id) || (branch.id != shown && !source.showsAllBranches()))
            continue;
        const raft::EventIndex from = branch.id == shown ? source.from() : branch.fork;
        const raft::EventIndex to = branch.id == shown ? source.to() : timeline.history(branch.id).known();
        const raft::Cluster end = timeline.history(branch.id).stateAfter(to);
        std::vector<raft::StoryStep> steps =
            raft::folded(raft::storyOf(timeline, branch.id, from, to, [&progress] { return progress(0); }), end);
        if (!progress(0))
            return cancelled();
        raft::endOnStanding(steps, end);
        raft::shorten(steps, std::min(most, raft::mostProposedSteps(end)));
        for (const raft::StoryStep& step : steps)
            all.push_back({{branch.id, step.event + 1, 0}, pictureWords().say(step.text)});
        if (steps.empty() && branch.id == shown)
            all.push_back({source.moment(to), source.title()});
    }
    if (!std::ranges::all_of(all, &ExportedStep::isCaption))
        std::ranges::stable_sort(all, {}, [](const ExportedStep& each) { return each.moment.branch; });
    return all;
}

raft::Expected<void> bookmarkSteps(ExportSource& source, const ExportProgress& progress) {
    if (!source.bookmarked().empty())
        return {};
    return exportedSteps(source, progress).map([&source](const std::vector<ExportedStep>& steps) {
        for (const ExportedStep& each : steps)
            source.timeline().editor().setBookmark({each.moment.branch, each.moment.events, each.text});
        source.maker().changeBookmarks();
    });
}

} // namespace raftarium
