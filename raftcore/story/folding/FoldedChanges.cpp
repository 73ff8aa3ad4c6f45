// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/folding/FoldedChanges.h"

#include "raftcore/story/Members.h"
#include "raftcore/story/Names.h"
#include "raftcore/story/folding/StepTexts.h"

#include <algorithm>
#include <array>

namespace raft::story {
namespace {

using Kind = StoryKind;

constexpr const char* kWritesGoOn = QT_TRANSLATE_NOOP("text", "Writes go on during the change.");
constexpr const char* kLearnerCatchesUp = QT_TRANSLATE_NOOP("text", "The learner %1 catches up.");
constexpr const char* kLearnersCatchUp = QT_TRANSLATE_NOOP("text", "The learners %1 catch up.");
constexpr const char* kJointAfterCatchUp =
    QT_TRANSLATE_NOOP("text", "%1 has caught up, so a joint configuration begins.");

/// Their arguments are those of `kChangeCommitted`.
constexpr const char* kVoterAfterJoint = QT_TRANSLATE_NOOP("text", "After a joint configuration, %2 is a voter.");
constexpr const char* kLearnerBecomesVoter =
    QT_TRANSLATE_NOOP("text", "Once %2 has caught up, a joint configuration makes it a voter.");
constexpr const char* kGoneAfterJoint =
    QT_TRANSLATE_NOOP("text", "After a joint configuration, %3 is no longer a voter.");
constexpr const char* kReplacedAfterJoint =
    QT_TRANSLATE_NOOP("text", "After a joint configuration, %2 has replaced %3.");
constexpr const char* kVotersAfterJoint = QT_TRANSLATE_NOOP("text", "After a joint configuration, %1 are the voters.");

Text votersAfterJoint(Text commit) {
    const bool adds = !commit.arguments[1].empty();
    const bool removes = !commit.arguments[2].empty();
    return {adds ? (removes ? kReplacedAfterJoint : kVoterAfterJoint) : (removes ? kGoneAfterJoint : kVotersAfterJoint),
            std::move(commit.arguments)};
}

/// The sentence of a step that says who joins as a learner; empty if it has none.
Text learnersIn(const StoryStep& step) {
    const Text& last = step.text.next.empty() ? step.text : step.text.next.back();
    return last.source == kFirstLearner || last.source == kFirstLearners ? last : Text();
}

/// Whether the first of these steps is a request for a change, and the leader takes it up.
bool beginsChange(StepRun steps) {
    const bool isTakenUp = steps.size() > 1 && steps[1].event == steps[0].event &&
                           steps[1].kind == Kind::configuration && !isChangeRefusal(steps[1].text);
    return steps[0].kind == Kind::action && (isTakenUp || !learnersIn(steps[0]).empty());
}

bool isRoutinePhase(const StoryStep& step) {
    const Text& text = step.text;
    return (text.source == kBeginsJoint || text.source == kEndsJoint || !learnersIn(step).empty()) &&
           step.kind == Kind::configuration && !says(text, kChangeIsStuck) && !says(text, kLeadsWithoutVote);
}

/// Whether these steps are the end of a joint phase, a harmless action and the commit, with more actions to come.
/// People act at that point because they have just read that the new voters count.
bool endsBeforeHarmlessAction(StepRun steps, const IsPinned& isPinned) {
    return steps.size() > 2 && steps[0].text.source == kEndsJoint && isRoutinePhase(steps[0]) &&
           steps[1].kind == Kind::action && says(steps[1].text, kKeepsMajority) &&
           steps[2].text.source == kChangeCommitted && !isPinned(steps[2].event) &&
           std::ranges::contains(steps.subspan(3), Kind::action, &StoryStep::kind);
}

/// The steps from a request, with which these begin, to its commit, or to the end of its joint phase if a harmless
/// action follows that. Empty if anything else comes between.
StepRun undisturbedChange(StepRun steps, const IsPinned& isPinned) {
    bool hasLearners = !learnersIn(steps.front()).empty();
    bool isJoint = false;
    for (std::size_t i = 1; i < steps.size(); ++i) {
        const StoryStep& step = steps[i];
        // A request that adds learners keeps its own step.
        const bool isOwnStep = steps[i - 1].event == steps[0].event && (hasLearners || !learnersIn(step).empty());
        if (isPinned(steps[i - 1].event) && !isOwnStep)
            break;
        if (step.text.source == kChangeCommitted || endsBeforeHarmlessAction(steps.subspan(i), isPinned))
            return isJoint ? steps.first(i + 1) : StepRun();
        // Learners catch up before the joint phase. A catch-up with more to say is a repair.
        const bool isLearning = hasLearners && !isJoint && step.kind == Kind::caughtUp && !says(step.text, kHasDeleted);
        if (!isLearning && !isRoutinePhase(step))
            break;
        hasLearners = hasLearners || !learnersIn(step).empty();
        isJoint = isJoint || step.text.source == kBeginsJoint;
    }
    return {};
}

/// The request of a change that adds learners, whose picture shows them with empty logs. It has the kind of a client's
/// request, and so gives its picture up as easily. Nothing for other changes.
std::optional<StoryStep> arrivalOfLearners(StepRun run) {
    const auto later = std::ranges::find_if(run, [&run](const StoryStep& each) { return each.event > run[0].event; });
    const StepRun request(run.begin(), later);
    return learnersIn(request.back()).empty() ? std::nullopt : std::optional(joined(request, Kind::command));
}

/// The step has the moment of the last of `run`. The commit can come after that.
StoryStep changeAsOne(StepRun run, const StoryStep& commit) {
    StoryStep all{run.back().event, run.back().time, Kind::action, firstSentenceOf(run.front().text),
                  run.front().servers};
    if (const auto arrival = arrivalOfLearners(run)) {
        const Text learners = learnersIn(*arrival);
        all.text = {learners.source == kFirstLearner ? kLearnerCatchesUp : kLearnersCatchUp, learners.arguments};
    }
    // One sentence for both leaves room for those about the larger majority.
    if (const Text end = votersAfterJoint(commit.text);
        all.text.source == kLearnerCatchesUp && end.source == kVoterAfterJoint)
        all.text = {kLearnerBecomesVoter, end.arguments};
    else
        addSentences(all.text, end);
    // The request has just said who is to leave. Who is stopped can change until a later commit.
    for (const Text& aside : commit.text.next) {
        const bool isKnown = aside.source == kIsRemoved || aside.source == kAreRemoved || aside.source == kHasReplaced;
        if (!isKnown && (commit.event == all.event || aside.source == kMajorityIsNow))
            addSentences(all.text, aside);
    }
    return all;
}

} // namespace

Steps withWholeChanges(const Steps& steps, const IsPinned& isPinned) {
    std::vector<std::size_t> changes;
    std::vector<std::size_t> otherActions;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        // Shutting a removed server down only completes its change.
        if (steps[i].kind == Kind::action && steps[i].text.source != kIsShutDown)
            (beginsChange(StepRun(steps).subspan(i)) ? changes : otherActions).push_back(i);
    }
    // The story is about its first change if it has only changes, or if few other actions lead up to it. After more,
    // the change only tidies up after the trouble.
    constexpr std::size_t kMostBefore = 2;
    if (!changes.empty() && (otherActions.empty() || (changes.size() == 1 && otherActions.size() <= kMostBefore &&
                                                      otherActions.back() < changes.front())))
        changes.erase(changes.begin());
    Steps result;
    for (std::size_t i = 0; i < steps.size();) {
        const StepRun change =
            std::ranges::contains(changes, i) ? undisturbedChange(StepRun(steps).subspan(i), isPinned) : StepRun();
        if (change.empty()) {
            result.push_back(steps[i++]);
            continue;
        }
        if (const auto arrival = arrivalOfLearners(change))
            result.push_back(*arrival);
        i += change.size();
        if (change.back().text.source == kChangeCommitted) {
            result.push_back(changeAsOne(change, change.back()));
        } else {
            result.push_back(changeAsOne(change, steps[i + 1]));
            result.push_back(steps[i]);
            i += 2;
        }
    }
    return result;
}

bool tellsVotersAfterJoint(const Text& sentence) {
    static constexpr std::array kAll{kVoterAfterJoint, kGoneAfterJoint, kReplacedAfterJoint, kVotersAfterJoint};
    return std::ranges::contains(kAll, sentence.source);
}

bool tellsWholeChange(const StoryStep& step) {
    return followsItsRequest(step) || std::ranges::any_of(step.text.next, tellsVotersAfterJoint);
}

bool followsItsRequest(const StoryStep& step) {
    return step.text.source == kLearnerBecomesVoter || step.text.source == kLearnerCatchesUp ||
           step.text.source == kLearnersCatchUp;
}

/// The sentence that says who comes or goes, in the place of one that lists all voters.
static Text differenceOf(Text commit, bool stepsDown) {
    const bool adds = !commit.arguments[1].empty();
    const bool removes = !commit.arguments[2].empty();
    if (adds && removes)
        commit.source = QT_TRANSLATE_NOOP("text", "The change is committed: %2 has replaced %3.");
    else if (adds)
        commit.source = QT_TRANSLATE_NOOP("text", "The change is committed: %2 is now a voter.");
    else if (removes)
        commit.source = stepsDown ? QT_TRANSLATE_NOOP("text", "The change is committed.")
                                  : QT_TRANSLATE_NOOP("text", "The change is committed: %3 is no longer a voter.");
    return commit;
}

Text changeForVideo(const Text& text) {
    std::vector<Text> sentences = text.next;
    sentences.insert(sentences.begin(), firstSentenceOf(text));
    Text result;
    bool isNamed = false;
    for (Text& each : sentences) {
        if (each.source == kChangeCommitted) {
            isNamed = !each.arguments[1].empty() || !each.arguments[2].empty();
            each = differenceOf(each, says(text, kIsNoVoter));
        } else if (each.source == kMajorityIsNow && each.arguments[0] == each.arguments[2]) {
            each.source = QT_TRANSLATE_NOOP("text", "A majority is now %1 of %2.");
        } else if (each.source == kLearnerCatchesUp) {
            each.source = kJointAfterCatchUp;
        } else if (each.source == kLearnersCatchUp) {
            each.source = QT_TRANSLATE_NOOP("text", "%1 have caught up, so a joint configuration begins.");
        } else if (each.source == kLearnerBecomesVoter) {
            addSentences(result, {kJointAfterCatchUp, {each.arguments[1]}});
            each.source = QT_TRANSLATE_NOOP("text", "%2 is now a voter.");
        }
        if (!isNamed || (each.source != kHasReplaced && each.source != kIsRemoved))
            addSentences(result, std::move(each));
    }
    return result;
}

void tellWritesDuringChange(Steps& steps) {
    bool isOpen = false;
    for (StoryStep& step : steps) {
        if (isOpen && tellsSendingAndCommit(step) && step.text.next.empty())
            return addSentences(step.text, kWritesGoOn);
        // Any other news of the change ends it. After a fault or an election, the steps do not tell whether it is open.
        if (step.kind == Kind::action || step.kind == Kind::leader || says(step.text, kChangeCommitted) ||
            (step.kind == Kind::configuration && step.text.source != kEndsJoint))
            isOpen = false;
        isOpen = isOpen || says(step.text, kFirstLearner) || says(step.text, kFirstLearners) ||
                 step.text.source == kBeginsJoint || says(step.text, kBeginsJointInShort);
    }
}

void tellMajorityBeforeFault(Steps& steps) {
    StoryStep* end = nullptr;
    bool hasFault = false;
    for (StoryStep& step : steps) {
        // Without an aside, the new voters do not count yet.
        if (step.text.source == kEndsJoint && !step.text.next.empty())
            std::tie(end, hasFault) = std::pair(&step, false);
        hasFault = hasFault || step.kind == Kind::action;
        if (step.text.source != kChangeCommitted)
            continue;
        const auto majority = std::ranges::find(step.text.next, std::string_view(kMajorityIsNow), &Text::source);
        if (end && hasFault && majority != step.text.next.end()) {
            addSentences(end->text, *majority);
            step.text.next.erase(majority);
            // "Now a voter" would be just as late.
            step.text.arguments[1].clear();
        }
        end = nullptr;
    }
}

void foldRoutineEndsOfJoint(Steps& steps, const IsPinned& isPinned) {
    bool isDisturbed = true;
    StoryStep* end = nullptr;
    for (StoryStep& step : steps) {
        const bool isRefused = &step != &steps.back() && isChangeRefusal(std::next(&step)->text);
        isDisturbed = step.text.source != kBeginsJoint &&
                      (isDisturbed || (step.kind == Kind::action && !isRefused) || step.kind == Kind::leader);
        end = step.text.source == kEndsJoint ? &step : end;
        if (end && !isDisturbed && !says(end->text, kLeadsWithoutVote) &&
            (step.text.source == kChangeCommitted || &step == &steps.back()))
            std::exchange(end, nullptr)->kind = Kind::detail;
        end = step.text.source == kBeginsJoint ? nullptr : end;
    }
    const auto beginsJoint = [](const StoryStep& each) {
        return each.text.source == kBeginsJoint || tellsWholeChange(each);
    };
    if (std::count_if(steps.begin(), steps.end(), beginsJoint) > 1)
        std::erase_if(steps, [&isPinned](const StoryStep& each) {
            return each.text.source == kEndsJoint && each.kind == Kind::detail && !isPinned(each.event);
        });
}

} // namespace raft::story
