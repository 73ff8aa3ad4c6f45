// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/search/Witness.h"

#include "raftcore/history/scenario/Recording.h"
#include "raftcore/history/scenario/ScenarioRun.h"

// Turns a run that was found into a branch, or a recording.

namespace raft::explore {

static Expected<void> goTo(Timeline& timeline, EventIndex events, Time time) {
    const Cluster& present = timeline.present();
    if (events < present.eventCount() || (events > present.eventCount() && !timeline.seek(events)) ||
        time < present.now() || time > present.nextEventTime())
        return failure({}, QT_TRANSLATE_NOOP("text", "this run begins at a different moment"));
    timeline.advanceTo(time);
    return {};
}

Expected<void> play(const Witness& witness, Timeline& timeline, const std::string& name, const Text::Wording& wording) {
    if (timeline.present().eventCount() != witness.firstEvent)
        return failure({}, QT_TRANSLATE_NOOP("text", "this run begins at a different moment"));
    for (std::size_t tried = 1; !name.empty(); ++tried) {
        if (timeline.editor().startBranch(tried == 1 ? name : name + " " + number(tried)))
            break;
        if (tried > timeline.tree().branches().size())
            return failure(name, QT_TRANSLATE_NOOP("text", "a branch cannot have this name"));
    }
    const UndoBlocker blocker(timeline);
    for (const PlacedAction& placed : witness.actions) {
        if (auto there = goTo(timeline, placed.event, placed.time); !there)
            return there;
        if (auto done = timeline.act(placed.action); !done)
            return std::unexpected(done.error());
    }
    for (const Caption& caption : witness.captions) {
        timeline.seek(caption.events);
        timeline.editor().setBookmark({timeline.branch(), caption.events, caption.text.in(wording)});
    }
    if (!witness.captions.empty())
        return goTo(timeline, witness.captions.back().events, witness.captions.back().time);
    return {};
}

Expected<Scenario> recordingOf(const ClusterConfiguration& cluster, const Witness& witness,
                               const Text::Wording& wording) {
    Timeline timeline(cluster);
    return play(witness, timeline, {}, wording).transform([&timeline] { return presentBranchOf(timeline); });
}

Scenario pastOf(const Timeline& timeline) {
    Scenario past = presentBranchOf(timeline);
    past.bookmarks.clear();
    std::erase_if(past.branches.front().steps, [&timeline](const ScenarioStep& step) {
        return std::get<placement::AtEvent>(step.placement).event >= timeline.moment().events;
    });
    return past;
}

Timeline timelineAt(const Scenario& past, EventIndex events, Time time) {
    Timeline timeline(past.cluster);
    run(past, timeline, WhenRefuted::keepRunning);
    // All random faults up to the moment were among the actions.
    timeline.setInputsSuspended(true);
    timeline.seek(events, static_cast<std::size_t>(maximumEvents(past.cluster)));
    if (time >= timeline.present().now() && time <= timeline.present().nextEventTime())
        timeline.advanceTo(time);
    timeline.conclude();
    return timeline;
}

std::string inEnglish(const std::string& text) { return text; }

} // namespace raft::explore
