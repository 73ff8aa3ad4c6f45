// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/folding/FoldedRepairs.h"

#include "raftcore/story/Names.h"
#include "raftcore/story/folding/StepTexts.h"

#include <algorithm>
#include <set>

namespace raft::story {

/// Says what the servers that catch up in these steps have deleted for that. Where that differs, it names only two.
static Text deletionsText(StepRun run) {
    std::set<std::string> all;
    Text each;
    for (const StoryStep& step : run) {
        if (step.kind != StoryKind::caughtUp)
            continue;
        const bool hasDeleted = !step.text.next.empty() && step.text.next.front().source == kHasDeleted;
        all.insert(hasDeleted ? step.text.next.front().arguments.back() : "");
        addSentences(each, hasDeleted ? step.text.next.front() : Text());
    }
    if (all.size() == 1 && !each.empty())
        return {kHaveDeleted, {*all.begin()}};
    return each.next.size() < 2 ? each : Text();
}

/// Says what several servers have got, if nothing else is said of them. Where that differs, it names only two.
static Text gainsText(StepRun run) {
    const auto isPlain = [](const StoryStep& each) {
        return each.text.source == kHasCaughtUp && each.text.next.empty();
    };
    const auto differ = [](const StoryStep& a, const StoryStep& b) { return a.commands != b.commands; };
    if (!std::all_of(run.begin(), run.end(), isPlain))
        return {};
    if (std::adjacent_find(run.begin(), run.end(), differ) == run.end())
        return {QT_TRANSLATE_NOOP("text", "Each got %1."), {run[0].text.arguments[1]}};
    if (run.size() != 2)
        return {};
    return {QT_TRANSLATE_NOOP("text", "Each got only what it lacked: %1 got %2, and %3 got %4."),
            {run[0].text.arguments[0], run[0].text.arguments[1], run[1].text.arguments[0], run[1].text.arguments[1]}};
}

Text replacementText(const Text& catchUp, const Text& loss) {
    const auto deletion = std::find_if(catchUp.next.begin(), catchUp.next.end(),
                                       [](const Text& each) { return each.source == kHasDeleted; });
    Text text = firstSentenceOf(catchUp);
    if (catchUp.source == kHasCaughtUp && deletion != catchUp.next.end())
        text = {QT_TRANSLATE_NOOP("text", "The logs conflict, so %1 deletes %3 and takes %2 instead."),
                {catchUp.arguments[0], catchUp.arguments[1], deletion->arguments.back()}};
    const bool isPlain = loss.source == kIsHeldNowhere && says(loss, kWasNeverCommitted);
    addSentences(text, isPlain
                           ? Text(QT_TRANSLATE_NOOP("text", "%1 was never committed, and is now lost."), loss.arguments)
                           : loss);
    return text;
}

static StoryStep repairsAsOne(StepRun run, const Cluster& names) {
    ServerSet repaired;
    Steps parts;
    Steps lost;
    for (const StoryStep& step : run) {
        if (step.kind == StoryKind::caughtUp)
            repaired.insert(step.servers.front());
        else if (step.kind != StoryKind::detail)
            (step.kind == StoryKind::lost ? lost : parts).push_back(step);
    }
    StoryStep all = unionOf(run, !lost.empty()      ? StoryKind::lost
                                 : repaired.empty() ? run.back().kind
                                                    : StoryKind::caughtUp);
    // A detail at the end is not told, so the picture must not be that of its moment.
    for (const StoryStep& step : run) {
        if (step.kind != StoryKind::detail)
            std::tie(all.event, all.time) = std::tie(step.event, step.time);
    }
    all.kind = all.kind == StoryKind::detail && !parts.empty() ? parts.back().kind : all.kind;
    ServerSet deposed;
    for (const StoryStep& step : parts)
        deposed.insert(step.servers.front());
    // The first may have heard of another term than the one in the picture.
    if (deposed.size() > 1 &&
        std::all_of(parts.begin(), parts.end(), [](const StoryStep& each) { return tellsWhoDeposes(each.text); }))
        parts = {{.text = {kHearOfHigherTerm, {serverNames(deposed, names)}}}};
    for (StoryStep& step : parts) {
        // The picture shows the message that repairs the log, and not that request or refusal. It can have a later
        // term.
        const bool namesTerm = step.text.source == kHearsOfTermLate || tellsWhoDeposes(step.text);
        if (namesTerm && !repaired.empty() && !all.commands.empty() &&
            std::stoull(step.text.arguments[1]) < all.commands.back().entry.term)
            step.text.source = kHearsOfHigherTerm;
        else if (step.text.source == kHearsOfTermLate && !repaired.empty())
            step.text.source = kHearsOfTerm;
        else if (step.text.source == kRejectsOldLeader && !repaired.empty())
            step.text.source = kHearsOfTermFrom;
        addSentences(all.text, step.text);
    }
    for (const StoryStep& step : run) {
        if (step.kind != StoryKind::caughtUp || repaired.size() != 1)
            continue;
        if (lost.size() == 1 && step.text.source == kHasCaughtUp && says(step.text, kHasDeleted)) {
            addSentences(all.text, replacementText(step.text, lost.front().text));
            return all;
        }
        // The deletion comes first, and is the news.
        if (!all.text.empty() && step.text.source == kHasCaughtUp && step.text.next.size() == 1 &&
            says(step.text, kHasDeleted))
            addSentences(all.text,
                         {kDeletesAndTakes,
                          {step.text.arguments[0], step.text.arguments[1], step.text.next.front().arguments.back()}});
        else
            addSentences(all.text, all.text.empty() ? step.text : afterOtherSentences(step.text));
    }
    if (repaired.size() > 1)
        addSentences(all.text, {QT_TRANSLATE_NOOP("text", "%1 have caught up."), {serverNames(repaired, names)}});
    if (repaired.size() > 1 && lost.empty() && parts.empty())
        addSentences(all.text, gainsText(run));
    if (repaired.size() > 1 && lost.empty())
        addSentences(all.text, deletionsText(run));
    if (repaired.size() > 1 && says(run.back().text, kWaitsForNewEntry))
        addSentences(all.text, run.back().text.next.back());
    if (lost.size() == 1)
        addSentences(all.text, lost.front().text);
    else if (!lost.empty())
        addSentences(all.text, {QT_TRANSLATE_NOOP("text", "%1 are lost."),
                                {commandNames(unionOf(lost, StoryKind::lost).commands, Place::atBeginning)}});
    return all.text.empty() ? run.back() : all;
}

Steps withRepairsAsOne(const Steps& steps, const Cluster& names) {
    constexpr Time kSoon = 200'000;
    const auto isRepair = [](const StoryStep& step) {
        return step.kind == StoryKind::caughtUp || step.kind == StoryKind::stepsDown || step.kind == StoryKind::lost;
    };
    const auto continues = [&](StepRun run, const StoryStep& next) {
        // A read that has waited at a leader ends as that steps down, and must not split the repair in two.
        if (run.size() > 1 && next.event == run.back().event &&
            (run.back().kind == StoryKind::stepsDown ? next.kind == StoryKind::read
                                                     : run.back().kind == StoryKind::read && isRepair(next)))
            return true;
        // The refusal of an old leader's message is only how it hears of the new term.
        const bool isPart =
            isRepair(run.back()) || (run.back().text.source == kOldLeaderRefused && next.kind == StoryKind::stepsDown);
        // A candidate that has just caught up begins something new.
        return isPart &&
               (next.kind != StoryKind::stepsDown || next.servers.size() == 1 ||
                run.back().kind != StoryKind::caughtUp) &&
               (isRepair(next) || (next.kind == StoryKind::detail && next.text.source == kOldLeaderRefused)) &&
               next.time - run.back().time < kSoon && !(run.size() == 1 && run.front().kind == StoryKind::lost);
    };
    return mergedRuns(steps, continues, [&names](StepRun run) { return repairsAsOne(run, names); });
}

} // namespace raft::story
