// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/ExportSteps.h"

#include "raftcore/simulation/actions/Actions.h"
#include "raftcore/story/CommitReasons.h"
#include "raftcore/story/LogValues.h"
#include "raftcore/story/Names.h"
#include "raftcore/story/Retries.h"
#include "raftcore/story/Standing.h"
#include "raftcore/story/StoryBook.h"
#include "raftcore/story/folding/FoldedActions.h"
#include "raftcore/story/folding/FoldedElections.h"
#include "raftcore/story/folding/Folding.h"
#include "raftcore/story/folding/Shortening.h"
#include "raftcore/story/folding/StepTexts.h"
#include "raftcore/trace/Trace.h"
#include "widgets/export/MentionedSteps.h"
#include "widgets/scene/frame/Highlights.h"
#include "widgets/text/Catalogue.h"

#include <algorithm>
#include <cmath>

namespace raftarium {

namespace {

using Story = std::vector<raft::StoryStep>;

/// With its title, a scene of five actions takes ten slides.
constexpr double kUsualActions = 5;
constexpr double kUsualSteps = 9;
constexpr std::size_t kFewestPanels = 3;
constexpr std::size_t kMostPanels = 6;
/// Nobody reads a longer list.
constexpr std::size_t kMostListed = 100;

/// The event counts between which a branch is exported.
std::pair<raft::EventIndex, raft::EventIndex> exportedPartOf(ExportSource& source, raft::BranchId branch) {
    if (branch == source.moment(0).branch)
        return {source.from(), source.to()};
    return {source.timeline().tree().branchInfo(branch).fork, source.timeline().history(branch).known()};
}

/// The event of the outcome that shows most of what is going on: two leaders, a split vote, logs that differ.
raft::EventIndex turningPointOf(const Story& story, const raft::Timeline& timeline, raft::BranchId branch) {
    using Kind = raft::StoryKind;
    std::vector<raft::EventIndex> moments;
    std::vector<raft::EventIndex> routine;
    // What comes before the first action only sets the scene.
    auto first = std::ranges::find_if(story, [](const raft::StoryStep& each) {
        return each.kind == Kind::action || each.text.source == raft::story::kTimerRunsOut ||
               each.text.source == raft::story::kTimerRunsOutEarly;
    });
    const auto command =
        std::ranges::find_if(story, [](const raft::StoryStep& each) { return !each.commands.empty(); });
    if (first == story.end())
        first = std::any_of(command, story.end(), std::mem_fn(&raft::StoryStep::isOutcome)) ? command : story.begin();
    else if (std::none_of(first, story.end(), std::mem_fn(&raft::StoryStep::isOutcome)))
        return first->event;
    for (auto step = first; step != story.end(); ++step) {
        const bool isRoutine = step->kind == Kind::committed || step->kind == Kind::caughtUp ||
                               step->kind == Kind::detail || raft::isSideCandidacy(story, *step);
        // Of pictures that show equally much, the first is taken. What is stuck surprises more than an election.
        if (step->isOutcome() && step->kind == Kind::stuck)
            moments.insert(moments.begin(), step->event + 1);
        else if (step->isOutcome())
            (isRoutine ? routine : moments).push_back(step->event + 1);
    }
    if (moments.empty())
        moments = routine;
    const auto isViolation = [](const raft::StoryStep& step) { return step.kind == raft::StoryKind::violation; };
    if (const auto broken = std::ranges::find_if(story, isViolation); broken != story.end())
        return broken->event;
    return moments.empty() ? raft::kNoEvent : scene::mostInformativeMoment(timeline, branch, moments) - 1;
}

/// Whether the last step only says how things stand after an outcome. Where room is short, the outcome is the better
/// end. One that leaves a server in a term that is over is not.
bool endsTwice(const Story& story, const std::set<raft::EventIndex>& kept) {
    return story.size() > kFewestPanels && story.back().kind == raft::StoryKind::standing &&
           !kept.contains(story.back().event) && story[story.size() - 2].isOutcome() &&
           story[story.size() - 2].text.source != raft::story::kHearsOfTermLate;
}

/// Whether an action, a command or a new leader comes after all that a shortened story tells before its last step.
bool skipsToEnd(const Story& shortened, const Story& whole) {
    using Kind = raft::StoryKind;
    return shortened.size() > 1 && std::ranges::any_of(whole, [&](const raft::StoryStep& each) {
               return each.event > shortened[shortened.size() - 2].event &&
                      (each.kind == Kind::command || !raft::shortestTextOf(each).empty());
           });
}

/// At most this many steps. A summary that only names the leader gives its place to any other step. One that says that
/// all logs are equal gives it to an action or the last outcome.
Story proposalOf(const Story& story, std::size_t most, const std::set<raft::EventIndex>& kept) {
    const auto actionsIn = [](const Story& steps) {
        return std::ranges::count_if(
            steps, [](const raft::StoryStep& each) { return each.isAction() || raft::tellsSendingAndCommit(each); });
    };
    Story proposed = story;
    raft::shorten(proposed, most, kept);
    if (story.size() <= most || !endsTwice(story, kept))
        return proposed;
    const bool losesMuch =
        actionsIn(proposed) < actionsIn(story) || !std::ranges::contains(proposed, story[story.size() - 2]);
    if (story.back().text.next.empty() || (losesMuch && raft::story::says(story.back().text, raft::story::kSameLogs))) {
        proposed.assign(story.begin(), std::prev(story.end()));
        raft::shorten(proposed, most, kept);
    }
    return proposed;
}

/// How many panels a figure has as a rule, and how many if those would tell less.
struct PanelCounts {
    std::size_t usual = kMostPanels;
    std::size_t most = kMostPanels;
};

/// A scene of more than five actions can get two more, if its logs leave room for them on a page. Configurations need
/// wide cells and high rows, and so do long commands beside values. With many servers, six of such panels fill a page,
/// or do not fit at all.
PanelCounts panelCountsOf(ExportSource& source, raft::BranchId branch) {
    constexpr std::size_t kWidePanels = 4;
    const raft::EventIndex to = exportedPartOf(source, branch).second;
    const raft::Cluster end = source.timeline().history(branch).stateAfter(to);
    const bool hasLongChange = std::ranges::any_of(
        end.hosts(), [](const raft::Host& host) { return host.server.state().configurationIndex > 3; });
    // In short entries. A stale read needs few panels, so it need not fill the page.
    const raft::Index widestLog = raft::brokenIn(source.timeline(), branch, to).empty() ? 12 : 4;
    if (end.hosts().size() >= 5 && (hasLongChange || (source.isAboutValues() && widthOfLogs(end) > widestLog)))
        return {kWidePanels, kWidePanels};
    if (end.hosts().size() == 4 && hasLongChange)
        return {.usual = kWidePanels};
    const bool isShort = widthOfLogs(end) <= (end.hosts().size() > 3 ? 2U : source.isAboutValues() ? 3U : 4U);
    return {.most = kMostPanels + (sizeOfScene(source, branch) > 1 && isShort ? 2 : 0)};
}

/// A figure has the captions, and as many steps as there is room for beside them.
void shortenForFigure(Story& story, const std::set<raft::EventIndex>& kept, const ExportedSteps& captions,
                      PanelCounts panels) {
    if (endsTwice(story, kept))
        story.pop_back();
    std::size_t room = panels.most;
    for (const ExportedStep& caption : captions) {
        const bool isStep = std::ranges::count(story, caption.moment.events - 1, &raft::StoryStep::event) > 0;
        room -= !isStep && room > 0 ? 1 : 0;
    }
    const Story whole = story;
    raft::shortenForPictures(story, room, kept);
    if (story.size() <= panels.usual || !captions.empty())
        return;
    Story usual = whole;
    raft::shortenForPictures(usual, panels.usual, kept);
    // Further panels can cost a third of a page. A seventh would stand alone in its row.
    if (story.size() == kMostPanels + 1 || raft::tellsAsMuch(usual, story, whole))
        story = std::move(usual);
}

/// If the author takes the outcome out, a figure must not end on the trouble before it.
void replaceUntickedOutcome(Story& proposed, const Story& story, const ExportSource& source, raft::BranchId branch) {
    const auto endsTrouble = [](const raft::StoryStep& step) {
        return step.kind == raft::StoryKind::leader &&
               std::ranges::none_of(step.text.next, raft::story::namesOldLeaders);
    };
    if (proposed.size() > 1 && endsTrouble(proposed.end()[-2]))
        return;
    if (endsTwice(story, {}) && !proposed.empty() && proposed.back().event != story.back().event &&
        source.tickAt({branch, proposed.back().event + 1, 0}) == false)
        proposed.push_back(story.back());
}

/// If a video is short of time, the outcome is a better end than how things stand after it.
void letOutcomeEnd(const Story& story, raft::BranchId branch, ExportedSteps& steps) {
    if (!endsTwice(story, {}))
        return;
    ExportedStep& outcome = listingOf(story[story.size() - 2], branch, steps);
    if (!outcome.isProposed)
        return;
    outcome.parts.rank = outcome.parts.rank == 0 ? 0 : story.size();
    outcome.parts.isRoutine = false;
    outcome.parts.keeping = raft::Keeping::longest;
    outcome.parts.shortest = outcome.parts.brief.empty() ? outcome.parts.shortest : outcome.parts.brief;
    scene::StepParts& standing = listingOf(story.back(), branch, steps).parts;
    standing.isRoutine = true;
    standing.shortest.clear();
}

/// A figure or a video seldom has room for how things stand. If it ends with a server that gets a compare-and-set, only
/// the value tells whether that has succeeded.
void endOnValue(Story& story, const raft::BranchHistory& history) {
    if (!endsTwice(story, {}))
        return;
    raft::StoryStep& outcome = story[story.size() - 2];
    const auto isSwap = [](const raft::IndexedEntry& each) {
        return each.entry.command()->kind == raft::CommandKind::compareAndSet;
    };
    if (outcome.kind != raft::StoryKind::caughtUp || std::ranges::none_of(outcome.commands, isSwap))
        return;
    raft::addSentences(outcome.text,
                       raft::firstSentenceOf(raft::story::standingOf(history.stateAfter(outcome.event + 1))));
    story.pop_back();
}

/// Whether a server hears only after this step that its commands are committed.
bool isCommitLearntLater(const raft::StoryStep& step, const raft::BranchHistory& history, const raft::Cluster& end) {
    if (step.commands.empty())
        return false;
    const raft::Cluster then = history.stateAfter(step.event + 1);
    raft::Index index = step.commands.back().index;
    // A compare-and-set that fails changes no value.
    while (end.committed().has(index) && raft::isFailedSwap(end.committed(), index))
        --index;
    return std::ranges::any_of(then.hosts(), [&](const raft::Host& host) {
        const raft::Host* later = end.findHost(host.id());
        return host.server.state().commitIndex < index && later && later->server.state().commitIndex >= index;
    });
}

/// In the picture of a commit or a catch-up, servers can still show the old value. Beside "lock is now bob", they would
/// seem to disagree, so the story ends when they have applied the new one.
void endOnAppliedValues(Story& story, const raft::BranchHistory& history, const raft::Cluster& end) {
    using Kind = raft::StoryKind;
    if (story.empty() || (story.back().kind != Kind::committed && story.back().kind != Kind::caughtUp) ||
        !isCommitLearntLater(story.back(), history, end))
        return;
    if (raft::Text standing = raft::story::standingOf(end); !standing.empty())
        story.push_back({end.eventCount() - 1, end.now(), Kind::standing, std::move(standing)});
}

/// Beside its old value, a server that has caught up would look wrong.
void explainOldValues(Story& story, const raft::BranchHistory& history) {
    for (raft::StoryStep& step : story) {
        if (step.kind != raft::StoryKind::caughtUp || step.servers.size() != 1 || step.commands.empty())
            continue;
        const raft::Cluster then = history.stateAfter(step.event + 1);
        const raft::IndexedEntry& last = step.commands.back();
        const raft::Host* host = then.findHost(step.servers.front());
        const raft::Host* leader = then.findHost(then.leader());
        if (const std::string& key = last.entry.command()->key;
            host && leader && host->server.state().commitIndex < last.index &&
            leader->server.state().lastApplied >= last.index && host->store.read(key) != leader->store.read(key))
            raft::addSentences(step.text, QT_TRANSLATE_NOOP("text", "Its value follows when it hears of the commit."));
    }
}

/// In the picture of a commit, only the leader has the new value. If all servers crash next, nobody would see the
/// others lose it.
void showValuesBeforePowerCut(Story& story, const raft::BranchHistory& history) {
    const auto stopsAll = [&history](const raft::StoryStep& commit, const raft::StoryStep& next) {
        return commit.kind == raft::StoryKind::committed && raft::story::tellsSeveralStops(next.text) &&
               std::ranges::all_of(history.stateAfter(next.event + 1).hosts(), &raft::Host::stopped);
    };
    const auto commit = std::ranges::adjacent_find(story, stopsAll);
    if (commit == story.end())
        return;
    const auto crash = history.first(commit->event, std::next(commit)->event, {raft::mark::kStop});
    const raft::Cluster before = history.stateAfter(crash.value_or(0));
    const auto hasApplied = [&before](const raft::Host& host) {
        return host.server.state().lastApplied == before.committed().lastIndex();
    };
    if (crash > commit->event + 1 && std::ranges::all_of(before.hosts(), hasApplied))
        story.insert(std::next(commit),
                     {before.eventCount() - 1, before.now(), raft::StoryKind::detail,
                      QT_TRANSLATE_NOOP("text", "All servers have heard of that commit, and have applied it.")});
}

/// Whether only the last step of this story shows the values that the one before it leads to.
bool needsStandingForValues(const Story& story, StepsFor use, const raft::BranchHistory& history) {
    if (story.size() < 2 || story.back().kind != raft::StoryKind::standing)
        return false;
    const raft::StoryStep& outcome = story[story.size() - 2];
    // A video goes on by itself until the followers have heard of a commit.
    return (outcome.kind == raft::StoryKind::caughtUp ||
            (outcome.kind == raft::StoryKind::committed && use != StepsFor::video)) &&
           isCommitLearntLater(outcome, history, history.stateAfter(story.back().event + 1));
}

/// Whether a server that was cut off unseats the first leader. After an earlier change of leader, that is a side issue.
bool isAboutReturningServer(const Story& story) {
    const auto unseats =
        std::ranges::find_if(story, [&story](const raft::StoryStep& each) { return raft::unseatsLeader(story, each); });
    return unseats != story.end() &&
           std::ranges::count(story.begin(), unseats, raft::StoryKind::leader, &raft::StoryStep::kind) <= 1;
}

/// Whether the term that this candidate raises matters later: it unseats a leader that works, or earns no vote.
bool isAboutHighTerm(const Story& story, const raft::StoryStep& candidacy, const raft::BranchHistory& history) {
    const auto isUseless = [](const raft::StoryStep& each) {
        return raft::story::says(each.text, raft::story::kTermIsUseless);
    };
    return isAboutReturningServer(story) || std::ranges::any_of(story, isUseless) ||
           (raft::unseatsLeader(story, candidacy) && raft::story::prospectOf(history.stateAfter(candidacy.event + 1)) ==
                                                         raft::story::Prospect::leaderHasMajority);
}

/// The commit of a write without an answer has two asides, and an election that is cut out would cost more than one of
/// them. If an earlier step has told the rule, it goes. Otherwise the client's box has to say that nothing is lost.
raft::Text shortOutcomeOf(raft::Text text, const Story& proposed) {
    using namespace raft::story;
    const auto isMoral = [](const raft::Text& each) {
        return each.source == kUnansweredIsKept || each.source == kUnansweredAreKept;
    };
    const auto tellsRule = [](const raft::StoryStep& each) { return says(each.text, kWaitsForNewEntry); };
    if (std::ranges::any_of(text.next, isMoral) && std::ranges::any_of(proposed, tellsRule))
        std::erase(text.next, raft::Text(kOwnTermCommits));
    else
        std::erase_if(text.next, isMoral);
    return text;
}

/// Whether this step of the story is the election of a leader that goes on to commit something.
bool electsWorkingLeader(const raft::StoryStep& step, const Story& story) {
    using Kind = raft::StoryKind;
    const auto next = std::ranges::find_if(story, [&step](const raft::StoryStep& each) {
        return each.event > step.event && (each.kind == Kind::leader || each.kind == Kind::committed);
    });
    return step.kind == Kind::leader && next != story.end() && next->kind == Kind::committed;
}

/// A video tells the sending of a command at its own moment, so that has to be a sentence of its own.
raft::Text shortestForVideo(raft::StoryStep step) {
    step.text = raft::shortestTextOf(step);
    return raft::tellsSendingAndCommit(step) ? raft::forVideo(step).text : step.text;
}

/// `step` is one of `story`.
scene::StepParts partsOf(const raft::StoryStep& step, const Story& story, const Story& proposed, bool isRoutine,
                         const raft::BranchHistory& history) {
    const scene::Words& words = pictureWords();
    const raft::StoryStep told = raft::forVideo(step);
    scene::StepParts parts{.isRoutine = isRoutine,
                           .sending = words.say(raft::sendingOf(step)),
                           .stepDown = words.say(raft::stepDownOf(told)),
                           .brief = words.say(raft::briefTextOf(told)),
                           .shortest = shortestWordsOf(shortestForVideo(step), step, story, history),
                           .hasRareAside = raft::losesRareAside(step),
                           .keeping = electsWorkingLeader(step, story) ? raft::Keeping::longest : raft::keepingOf(step),
                           .isRemark = raft::leavesNoTrace(step)};
    if (parts.isRemark)
        parts.shortest.clear();
    // Otherwise the try that has failed would seem to be committed.
    if (step.text.source == raft::story::kRetryCommitted)
        parts.shortest = parts.brief;
    // A hopeless candidacy goes before the election that decides, unless its high term is the point.
    if (step.kind == raft::StoryKind::noMajority && !raft::isSideCandidacy(story, step)) {
        raft::Text failure = raft::shortFailureOf(step);
        if (raft::story::says(step.text, raft::story::kRaisesTerm) && isAboutHighTerm(story, step, history)) {
            raft::addSentences(failure, raft::story::kRaisesTerm);
            parts.shortest = words.say(failure);
        }
        parts.brief = words.say(failure);
    }
    // It says how far the term of the returning server has risen.
    if (step.text.source == raft::story::kHeals && isAboutReturningServer(story))
        parts.shortest = parts.brief;
    // That a command is sent is not the news then.
    if (raft::story::tellsSending(step.text) && (step.kind == raft::StoryKind::stuck || parts.shortest.empty()))
        parts.shortest = parts.brief;
    // A first election or commit only sets the scene, and the title can say how it has ended.
    if ((&step == &story.front() && step.kind == raft::StoryKind::leader) ||
        (isRoutine && step.kind == raft::StoryKind::committed && !proposed.empty() &&
         step.event == proposed.front().event))
        parts.shortest.clear();
    // The outcome stays longest, and whole. An author's captions can have taken all panels.
    if (!proposed.empty() && step.event == proposed.back().event) {
        raft::Text text = raft::briefTextOf(told);
        parts.brief = wordsOf(text, step, history);
        text = shortOutcomeOf(std::move(text), proposed);
        // A last write only shows that the cluster works again, so its majority need not be named.
        parts.shortest = raft::tellsSendingAndCommit(step) ? words.say(text) : wordsOf(text, step, history);
        parts.keeping = raft::Keeping::longest;
    }
    return parts;
}

/// A video or a full figure opens on a cluster that has its leader, unless somebody has had a hand in that election.
bool isUnaidedElection(const raft::StoryStep& step, const raft::BranchHistory& history) {
    return step.kind == raft::StoryKind::leader && !history.actions().empty() &&
           history.actions().front().event > step.event;
}

/// Adds the steps of a branch's story to its captions. A caption replaces the text of the step at its moment.
void addStory(ExportSource& source, raft::BranchId branch, Story story, StepsFor use, ExportedSteps& steps) {
    const bool proposes = steps.empty() || source.mixesStory();
    const raft::EventIndex turn = turningPointOf(story, source.timeline(), branch);
    std::set<raft::EventIndex> kept{turn};
    const bool endsOnValues =
        source.isAboutValues() && needsStandingForValues(story, use, source.timeline().history(branch));
    if (endsOnValues)
        kept.insert(story.back().event);
    raft::shorten(story, kMostListed, kept);
    Story proposed =
        proposalOf(story, static_cast<std::size_t>(std::lround(kUsualSteps * sizeOfScene(source, branch))), kept);
    if (skipsToEnd(proposed, story))
        kept.insert(proposed.back().event);
    if (use != StepsFor::slides && proposed.size() > (use == StepsFor::video ? 2 : kMostPanels) &&
        proposed.front().event != turn && isUnaidedElection(proposed.front(), source.timeline().history(branch)))
        proposed.erase(proposed.begin());
    Story unaided = proposed;
    if (use == StepsFor::figure)
        shortenForFigure(unaided, kept, {}, panelCountsOf(source, branch));
    // Other words for a step must not take another step's panel away.
    const auto rewords = [&story](const ExportedStep& caption) {
        return std::ranges::count(story, caption.moment.events - 1, &raft::StoryStep::event) > 0;
    };
    if (std::ranges::all_of(steps, rewords)) {
        proposed = std::move(unaided);
    } else {
        for (const ExportedStep& caption : steps)
            kept.insert(caption.moment.events - 1);
        if (use == StepsFor::figure)
            shortenForFigure(proposed, kept, steps, panelCountsOf(source, branch));
    }
    if (use == StepsFor::figure)
        replaceUntickedOutcome(proposed, story, source, branch);
    std::map<raft::EventIndex, std::size_t> ranks;
    if (endsTwice(proposed, kept) && !skipsToEnd(proposed, story)) {
        ranks[proposed.back().event] = 1;
        proposed.pop_back();
    }
    for (const std::size_t position : raft::orderOfLeavingOut(proposed, kept))
        ranks.emplace(proposed[position].event, ranks.size() + 1);
    const std::set<raft::EventIndex> needed = raft::beyondRoutine(proposed, kept);
    for (const raft::StoryStep& step : story) {
        const raft::Moment moment{branch, step.event + 1, 0};
        auto listed = std::ranges::find(steps, moment, &ExportedStep::moment);
        const bool isProposed = proposes && ranks.contains(step.event);
        const std::string text = wordsOf(use == StepsFor::video ? raft::forVideo(step).text : step.text, step,
                                         source.timeline().history(branch));
        scene::StepParts parts =
            partsOf(step, story, proposed, !needed.contains(step.event), source.timeline().history(branch));
        parts.rank = isProposed ? ranks[step.event] : 0;
        if (listed == steps.end()) {
            listed = steps.insert(
                listed, {.moment = moment, .text = text, .isProposed = isProposed, .parts = std::move(parts)});
        } else if (proposes) {
            listed->parts = std::move(parts);
            listed->parts.original = text;
            // One more panel could make all of them narrower, so it stays the beginning of the next one's text.
            listed->isProposed = use != StepsFor::figure || ranks.contains(step.event) || !step.isAction();
        }
        listed->isStanding = step.kind == raft::StoryKind::standing && !listed->isCaption;
        listed->isOfStory = proposes || !listed->isCaption;
        listed->isTurn = proposes && step.event == turn;
    }
    if (proposes)
        mentionMissingSteps(source, branch, story, use, steps);
    if (use == StepsFor::video && !endsOnValues)
        letOutcomeEnd(story, branch, steps);
    std::ranges::stable_sort(steps, {}, [](const ExportedStep& each) { return each.moment.events; });
}

} // namespace

double sizeOfScene(ExportSource& source, raft::BranchId branch) {
    const auto [from, to] = exportedPartOf(source, branch);
    const raft::BranchHistory& history = source.timeline().history(branch);
    double actions = 0;
    const raft::PlacedAction* last = nullptr;
    for (const raft::PlacedAction& placed : history.actions()) {
        // It takes an action for each direction to set a link, and a click for each server to make a partition.
        const raft::PlacedAction* before = std::exchange(last, &placed);
        if (before && before->time == placed.time &&
            ((before->action.is<raft::action::SetTiming>() && placed.action.is<raft::action::SetTiming>()) ||
             (before->action.is<raft::action::Partition>() && placed.action.is<raft::action::Partition>())))
            continue;
        // The window turns these on by itself, together with the first action that needs them.
        const auto* options = placed.action.as<raft::action::SetOptions>();
        const bool isByHand =
            !options || !(options->jointConsensus || options->singleServerChanges || options->electionPriority ||
                          options->leadershipTransfer || options->snapshots);
        actions += isByHand && placed.event >= from && placed.event < to ? 1 : 0;
    }
    // Each further action gets a step, and one for what it leads to.
    const double steps = kUsualSteps + 2 * std::max(0.0, actions - kUsualActions);
    return std::min(steps, static_cast<double>(raft::mostProposedSteps(history.stateAfter(to)))) / kUsualSteps;
}

raft::Expected<ExportedSteps> listedSteps(ExportSource& source, const ExportProgress& progress, StepsFor use) {
    const raft::Timeline& timeline = source.timeline();
    const raft::BranchId shown = source.moment(0).branch;
    ExportedSteps all;
    for (const raft::BranchInfo& branch : timeline.tree().branches()) {
        if (branch.id != shown && !source.showsAllBranches())
            continue;
        ExportedSteps steps = source.ownCaptions();
        std::erase_if(steps, [&branch](const ExportedStep& each) { return each.moment.branch != branch.id; });
        const auto [from, to] = exportedPartOf(source, branch.id);
        const raft::Cluster end = timeline.history(branch.id).stateAfter(to);
        const auto isPinned = [&](raft::EventIndex event) {
            const raft::Moment moment{branch.id, event + 1, 0};
            return source.tickAt(moment) || std::ranges::count(steps, moment, &ExportedStep::moment) > 0;
        };
        Story story = raft::folded(raft::storyOf(timeline, branch.id, from, to, [&progress] { return progress(0); }),
                                   end, isPinned);
        if (!progress(0))
            return cancelled();
        raft::story::nameStopsNeutrally(story);
        raft::endOnStanding(story, end);
        if (source.isAboutValues()) {
            showValuesBeforePowerCut(story, timeline.history(branch.id));
            endOnAppliedValues(story, timeline.history(branch.id), end);
            if (use != StepsFor::video)
                explainOldValues(story, timeline.history(branch.id));
        }
        if (const raft::Text lasted = raft::whatHasLasted(story, end);
            !lasted.empty() && raft::brokenIn(timeline, branch.id, to).empty())
            raft::addSentences(story.back().text, lasted);
        // The picture of a catch-up can still show the old value.
        if (use != StepsFor::slides &&
            !(source.isAboutValues() && needsStandingForValues(story, use, timeline.history(branch.id))))
            endOnValue(story, timeline.history(branch.id));
        addStory(source, branch.id, std::move(story), use, steps);
        if (steps.empty() && branch.id == shown)
            steps.push_back({source.moment(to), source.title()});
        all.insert(all.end(), steps.begin(), steps.end());
    }
    for (ExportedStep& step : all)
        step.tick = source.tickAt(step.moment);
    source.setSteps(all);
    return all;
}

raft::Expected<ExportedSteps> exportedSteps(ExportSource& source, const ExportProgress& progress, StepsFor use) {
    auto steps = listedSteps(source, progress, use);
    if (!steps)
        return steps;
    std::erase_if(*steps, [](const ExportedStep& each) { return !each.isShown(); });
    if (steps->empty())
        return noStepIsTicked();
    return steps;
}

} // namespace raftarium
