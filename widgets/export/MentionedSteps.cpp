// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/MentionedSteps.h"

#include "raftcore/story/Members.h"
#include "raftcore/story/Names.h"
#include "raftcore/story/folding/FoldedActions.h"
#include "raftcore/story/folding/FoldedElections.h"
#include "raftcore/story/folding/Shortening.h"
#include "raftcore/story/folding/StepTexts.h"
#include "widgets/text/Catalogue.h"

#include <algorithm>

namespace raftarium {

ExportedStep& listingOf(const raft::StoryStep& step, raft::BranchId branch, ExportedSteps& steps) {
    return *std::ranges::find(steps, raft::Moment{branch, step.event + 1, 0}, &ExportedStep::moment);
}

std::string wordsOf(raft::Text text, const raft::StoryStep& step, const raft::BranchHistory& history) {
    if (step.kind == raft::StoryKind::committed)
        raft::addSentences(text, raft::majorityOf(step, history.stateAfter(step.event + 1)));
    // After the crash of its successor, "still leads" would make it the rightful leader again.
    if (const auto count =
            std::ranges::find(text.next, std::string_view(raft::story::kCannotCommit), &raft::Text::source);
        count != text.next.end()) {
        const raft::Cluster then = history.stateAfter(step.event + 1);
        if (then.leader() != 0 && then.server(then.leader()).persistent.currentTerm < then.committed().lastTerm())
            count->source = QT_TRANSLATE_NOOP("text", "The old leader %1 has only %2 of %3, and cannot commit.");
    }
    return pictureWords().say(text);
}

std::string shortestWordsOf(raft::Text text, const raft::StoryStep& step, const std::vector<raft::StoryStep>& story,
                            const raft::BranchHistory& history) {
    // A step can be several actions, so the comparison is with the step before it.
    const raft::EventIndex before = &step == story.data() ? step.event : std::prev(&step)->event + 1;
    text =
        raft::withShortestReason(std::move(text), step, history.stateAfter(before), history.stateAfter(step.event + 1));
    return pictureWords().say(raft::tersely(std::move(text), step));
}

namespace {

constexpr std::size_t kMostMissing = 3;

/// A write that is sent and committed in one step is an action too.
bool isUsersAction(const raft::StoryStep& step) { return step.isAction() || raft::tellsSendingAndCommit(step); }

using Missing = std::vector<const raft::StoryStep*>;

/// Of many steps without a picture, only the actions and the last leader are named.
Missing worthNaming(Missing missing, const raft::StoryStep& next) {
    using Kind = raft::StoryKind;
    const auto isLeader = [](const raft::StoryStep* each) { return each->kind == Kind::leader; };
    const auto last = std::find_if(missing.rbegin(), missing.rend(), isLeader);
    const raft::StoryStep* leader = last == missing.rend() ? nullptr : *last;
    if (missing.size() > kMostMissing)
        std::erase_if(missing, [&](const auto* each) {
            return each != leader && (isLeader(each) || each->kind == Kind::caughtUp);
        });
    if (missing.size() > kMostMissing)
        std::erase_if(missing, [&](const auto* each) {
            // Without the removed server, the election would seem to be the cost of any removal.
            return each != leader && !each->isAction() && raft::sendingOf(*each).empty() &&
                   each->text.source != raft::story::kAsksThoughRemoved;
        });
    if (missing.size() > kMostMissing + 1)
        std::erase_if(missing, [&](const auto* each) { return each != leader && each->kind != Kind::action; });
    if (missing.size() > kMostMissing + 1)
        std::erase_if(missing, [&](const auto* each) { return each != leader; });
    // The commit of a change implies the end of its joint phase, so that need not crowd other news.
    const auto isOfJoint = [](const raft::StoryStep* each) {
        return raft::story::says(each->text, raft::story::kNeedsBothMajorities) ||
               raft::story::says(each->text, raft::story::kLeadsWithoutVote);
    };
    if (next.text.source == raft::story::kChangeCommitted && missing.size() > 1 &&
        std::ranges::none_of(missing, isOfJoint))
        std::erase_if(missing, [](const auto* each) { return each->text.source == raft::story::kEndsJoint; });
    // How things stand names the leader, if there is one.
    if (next.kind == Kind::standing && !next.text.arguments.empty() && !missing.empty() && missing.back() == leader)
        missing.pop_back();
    return missing;
}

/// A text that precedes a step's own need not say what that one says.
raft::Text withoutAsidesOf(const raft::StoryStep& step, raft::Text text) {
    std::erase_if(text.next, [own = raft::briefTextOf(step).next](const raft::Text& each) {
        return std::ranges::count(own, each) > 0;
    });
    return text;
}

/// Whether a leader has stepped down in an earlier term than the picture of `next` shows.
bool isLongPast(const raft::StoryStep& step, const raft::StoryStep& next) {
    if (step.kind != raft::StoryKind::stepsDown)
        return false;
    if (next.kind != raft::StoryKind::leader)
        return next.text.source == raft::story::kAsksAgain;
    // Both texts have the term as their second argument.
    return step.servers.front() == next.servers.front() ||
           (raft::story::tellsWhoDeposes(step.text) && next.text.arguments.size() > 1 &&
            step.text.arguments[1] != next.text.arguments[1]);
}

class Mentioner {
public:
    Mentioner(ExportSource& source, raft::BranchId branch, const std::vector<raft::StoryStep>& story, StepsFor use,
              ExportedSteps& steps)
        : source_(source)
        , branch_(branch)
        , story_(story)
        , use_(use)
        , steps_(steps) {}

    void mentionAll() {
        bool hasBegun = false;
        for (const raft::StoryStep& step : story_) {
            const ExportedStep& listed = listing(step);
            // The proposal for a video is made without the author's ticks.
            const std::optional<bool> tick = use_ == StepsFor::video ? std::nullopt : source_.tickAt(listed.moment);
            // An unticked picture takes its whole text with it. Only actions and new leaders wait for the next one.
            if (tick == false && listed.isProposed)
                std::erase_if(missing_, [](const raft::StoryStep* each) {
                    return !isUsersAction(*each) && each->kind != Kind::leader;
                });
            const bool isShown = tick.value_or(listed.isProposed);
            listing(step).isNamed = tick && !listed.isProposed && mustBeNamed(step, hasBegun);
            if (isShown)
                addPicture(step);
            else if (!tick && (listed.isCaption || mustBeNamed(step, hasBegun)))
                missing_.push_back(&step);
            hasBegun = hasBegun || isShown || !missing_.empty();
        }
        showCaptionsNotIn({});
    }

private:
    using Kind = raft::StoryKind;

    ExportedStep& listing(const raft::StoryStep& step) { return listingOf(step, branch_, steps_); }

    /// A figure or a deck that opens on a leader's crash shows no crown, so its text has to say who has led.
    [[nodiscard]] bool isLeaderThatCrashesFirst(const raft::StoryStep& step) const {
        if (use_ == StepsFor::video || &step != story_.data() || step.kind != Kind::leader)
            return false;
        const auto first = std::find_if(std::next(story_.begin()), story_.end(), [this](const raft::StoryStep& each) {
            const ExportedStep& listed = listingOf(each, branch_, steps_);
            return source_.tickAt(listed.moment).value_or(listed.isProposed);
        });
        return first != story_.end() &&
               (raft::story::tellsStop(first->text) || raft::story::tellsSeveralStops(first->text)) &&
               std::ranges::count(first->servers, step.servers.front()) > 0;
    }

    [[nodiscard]] bool mustBeNamed(const raft::StoryStep& step, bool hasBegun) const {
        const bool isKept = raft::actionDuring(story_, static_cast<std::size_t>(&step - story_.data())) ||
                            !raft::shortestTextOf(step).empty() ||
                            (step.kind == Kind::committed && missing_.size() < kMostMissing);
        return step.isAction() || (isKept && hasBegun) || isLeaderThatCrashesFirst(step);
    }

    /// An author's words that no other text takes in need a picture of their own.
    void showCaptionsNotIn(const Missing& named) {
        for (const raft::StoryStep* each : missing_) {
            if (listing(*each).isCaption && std::ranges::count(named, each) == 0)
                listing(*each).isProposed = true;
        }
    }

    void addPicture(const raft::StoryStep& step) {
        Missing named = worthNaming(missing_, step);
        // An author's text may replace what was said of the way there, but an action is added unless it has that.
        const auto isCovered = [&](const raft::StoryStep* each) {
            return !isUsersAction(*each) || listing(*each).isCaption ||
                   listing(step).text.find(pictureWords().say(raft::firstSentenceOf(each->text))) != std::string::npos;
        };
        if (use_ != StepsFor::video && listing(step).isCaption)
            std::erase_if(named, isCovered);
        // That a candidate lacks a command must not be said beside a picture in which it has caught up.
        if (use_ != StepsFor::video &&
            (step.kind == Kind::caughtUp || std::ranges::count(missing_, Kind::caughtUp, &raft::StoryStep::kind) > 0))
            std::erase_if(named, [](const raft::StoryStep* each) {
                return raft::isRefusedForItsLog(*each) && raft::stepDownOf(*each).empty();
            });
        showCaptionsNotIn(named);
        if (use_ == StepsFor::video)
            proposeInPassing(named, step);
        else if (!named.empty())
            beginWith(named, step);
        missing_.clear();
    }

    void beginWith(Missing named, const raft::StoryStep& step) {
        for (const raft::StoryStep* each : named)
            listing(*each).isNamed = true;
        std::string whole = textAfter(named, step);
        const auto stays = [this](const auto* each) { return isUsersAction(*each) && !listing(*each).isCaption; };
        raft::Text actions;
        for (const raft::StoryStep* each : named)
            raft::addSentences(actions, stays(each) ? raft::mentionOf(*each, step, named.size() == 1) : raft::Text());
        listing(step).textOfActions = pictureWords().say(actions);
        std::erase_if(named, stays);
        listing(step).textAfterActions = textAfter(named, step);
        listing(step).text = std::move(whole);
    }

    /// The text of a step, with words for these steps before it.
    std::string textAfter(const Missing& named, const raft::StoryStep& step) {
        std::string said;
        raft::Text text;
        // Beside the picture of a finished change, one sentence does for both of its phases.
        const auto joint = std::ranges::adjacent_find(named, [this](const auto* begin, const auto* end) {
            return raft::story::says(begin->text, raft::story::kNeedsBothMajorities) && !begin->isAction() &&
                   end->text.source == raft::story::kEndsJoint && !listing(*begin).isCaption &&
                   !listing(*end).isCaption;
        });
        for (const raft::StoryStep* each : named) {
            if (joint != named.end() && (each == joint[0] || each == joint[1]))
                raft::addSentences(
                    text, each == joint[0]
                              ? QT_TRANSLATE_NOOP("text", "A joint configuration gets an old and a new majority.")
                              : raft::Text());
            else if (listing(*each).isCaption)
                said = raft::sideBySide(raft::sideBySide(said, pictureWords().say(std::exchange(text, {}))),
                                        listing(*each).text);
            else if (isLongPast(*each, step) || std::ranges::any_of(named, [each](const auto* other) {
                         return other->event > each->event && isLongPast(*each, *other);
                     }))
                raft::addSentences(text, raft::pastStepDownOf(*each));
            else if (const raft::Text mention = withoutAsidesOf(step, raft::mentionOf(*each, step, named.size() == 1));
                     mention != raft::firstSentenceOf(step.text))
                raft::addSentences(text, text.empty() ? mention : raft::afterOtherSentences(mention));
        }
        if (listing(step).isCaption)
            return raft::sideBySide(pictureWords().say(text), listing(step).text);
        raft::Text own = raft::afterOtherSentences(raft::briefTextOf(step));
        // The request has just said who is to leave.
        if (std::ranges::any_of(named, [](const auto* each) {
                return each->isAction() && raft::story::says(each->text, raft::story::kBeginsJointInShort);
            }))
            std::erase_if(own.next, [](const raft::Text& each) {
                return each.source == raft::story::kIsRemoved || each.source == raft::story::kHasReplaced;
            });
        // Right after its refusal, "the change" would be the one that was refused.
        if (own.source == raft::story::kChangeCommitted && std::ranges::any_of(text.next, raft::story::isChangeRefusal))
            own.source = QT_TRANSLATE_NOOP("text", "Then the earlier change is committed: %1 are the voters.");
        raft::addSentences(text, std::move(own));
        return raft::sideBySide(said, wordsOf(text, step, source_.timeline().history(branch_)));
    }

    [[nodiscard]] bool followsUnnamedLeader(const raft::StoryStep& step, const Missing& named) const {
        return std::ranges::any_of(missing_, [&](const raft::StoryStep* each) {
            return each->kind == Kind::leader && each->event < step.event && std::ranges::count(named, each) == 0;
        });
    }

    /// A video has time for a few words at each step's own moment.
    void proposeInPassing(const Missing& named, const raft::StoryStep& next) {
        for (const raft::StoryStep* each : named) {
            ExportedStep& listed = listing(*each);
            // A slide explains the entries of a change, but a video has no time for that.
            const raft::Text fewest = each->kind == Kind::configuration ? raft::shortestTextOf(*each) : raft::Text();
            // A commit names its leader if the election has no words.
            const bool namesLeader = each->kind == Kind::committed && followsUnnamedLeader(*each, named);
            listed.text = shortestWordsOf(fewest.empty() ? raft::mentionOf(*each, next, namesLeader) : fewest, *each,
                                          story_, source_.timeline().history(branch_));
            listed.parts = {.rank = 1,
                            .isRoutine = true,
                            .stepDown = listed.text.starts_with(listed.parts.stepDown) ? listed.parts.stepDown : "",
                            .shortest = listed.parts.isRemark ? "" : listed.text,
                            .keeping = listed.parts.keeping,
                            .isRemark = listed.parts.isRemark};
            listed.isProposed = true;
        }
    }

    ExportSource& source_;
    raft::BranchId branch_;
    const std::vector<raft::StoryStep>& story_;
    StepsFor use_;
    ExportedSteps& steps_;
    /// Since the last picture.
    Missing missing_;
};

} // namespace

void mentionMissingSteps(ExportSource& source, raft::BranchId branch, const std::vector<raft::StoryStep>& story,
                         StepsFor use, ExportedSteps& steps) {
    Mentioner(source, branch, story, use, steps).mentionAll();
}

} // namespace raftarium
