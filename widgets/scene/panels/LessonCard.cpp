// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/panels/LessonCard.h"

#include "raftcore/simulation/actions/ActionPlace.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/MembershipActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/values/Typesetting.h"
#include "widgets/scene/words/OrderWords.h"

#include <algorithm>

namespace scene {

namespace {

using raft::Guide;
using raft::number;
using Role = LessonLine::Role;

/// The action as the learner finds it in the menus: a server is isolated from its own menu.
raft::Action asOffered(const raft::Action& action, const raft::Cluster& cluster) {
    const auto* partition = action.as<raft::action::Partition>();
    if (partition == nullptr || partition->groups.size() != 2)
        return action;
    const auto& one = partition->groups[0];
    const auto& other = partition->groups[1];
    const raft::action::Partition isolated{{one.size() == 1 ? one : other}};
    const bool isWhole = one.size() + other.size() == cluster.servers().size();
    return isWhole && isolated.groups[0].size() == 1 ? raft::Action(isolated) : action;
}

/// Explains where to find an action, for a learner who uses it for the first time.
raft::Text howToAct(const raft::Action& action, const raft::Cluster& cluster, const Words& words, Medium medium) {
    using namespace raft::action;
    const bool isWindow = medium != Medium::page;
    if (const auto* cut = action.as<Cut>())
        return {isWindow ? QT_TRANSLATE_NOOP("text", "Double-click the link between %1 and %2.")
                         : QT_TRANSLATE_NOOP("text", "Click the link between %1 and %2, and choose “%3”."),
                {cluster.nameOf(cut->from), cluster.nameOf(cut->to), orderWords(action, cluster, words)}};
    const std::string name = cluster.nameOf(std::max<raft::ServerId>(1, subjectOf(action)));
    if (!isWindow)
        return {QT_TRANSLATE_NOOP("text", "Click %1 and choose “%2”."), {name, orderWords(action, cluster, words)}};
    if (action.is<HealAll>())
        return QT_TRANSLATE_NOOP("text", "Press H, or “Heal all” at the top.");
    const raft::ActionPlace place = raft::placeOf(action);
    // Typed commands go to the leader.
    const auto* submit = action.as<Submit>();
    if (submit != nullptr && (place == raft::ActionPlace::cluster || submit->server == cluster.leader()))
        return QT_TRANSLATE_NOOP("text", "Press : and type the command.");
    if (place == raft::ActionPlace::message)
        return QT_TRANSLATE_NOOP("text", "Right-click the message in flight and use its menu.");
    if (place == raft::ActionPlace::cluster)
        return QT_TRANSLATE_NOOP("text", "Use the “Cluster” menu.");
    if (action.is<Stop>() || action.is<Restart>())
        return {QT_TRANSLATE_NOOP("text", "Click %1 and press S."), {name}};
    if (action.is<Timeout>())
        return {QT_TRANSLATE_NOOP("text", "Click %1 and press T."), {name}};
    if (action.is<Read>())
        return {QT_TRANSLATE_NOOP("text", "Right-click %1 and choose “by ReadIndex”."), {name}};
    if (action.is<RemoveServer, Promote>())
        return {QT_TRANSLATE_NOOP("text", "Right-click %1: “Membership” in its menu has it."), {name}};
    if (action.is<Partition>())
        return {QT_TRANSLATE_NOOP("text", "Right-click %1 and choose “%2”."),
                {name, orderWords(action, cluster, words)}};
    return {QT_TRANSLATE_NOOP("text", "Right-click %1 and use its menu."), {name}};
}

raft::Text hintFor(raft::QuestionKind kind) {
    switch (kind) {
    case raft::QuestionKind::server:
        return QT_TRANSLATE_NOOP("text", "Click a server, or type its number.");
    case raft::QuestionKind::entry:
        return QT_TRANSLATE_NOOP("text", "Click an entry, or type its index.");
    case raft::QuestionKind::number:
        return QT_TRANSLATE_NOOP("text", "Type a number.");
    case raft::QuestionKind::answers:
        break;
    }
    return {};
}

/// In tenths of a second; 0 if there is no countdown.
std::uint64_t tenthsToGoal(const raft::GuidedRun& run) {
    const std::optional<raft::Time> left = run.timeToGoal();
    return left ? static_cast<std::uint64_t>(std::max<raft::Time>(1, (*left - 1) / 100'000)) : 0;
}

class CardMaker {
public:
    CardMaker(const raft::GuidedRun& run, const raft::Cluster& cluster, const Words& words, Medium medium)
        : run_(run)
        , guide_(run.guide())
        , cluster_(cluster)
        , words_(words)
        , medium_(medium) {}

    LessonCard make() && {
        const raft::Lesson& lesson = guide_.lesson();
        // Questions that are asked again come first; the title is still that of the lesson that was chosen.
        const bool isAgain = guide_.stop().isAgain;
        card_.title = (isAgain ? guide_.stops().back().lesson->lesson : lesson).title;
        card_.steps = guide_.stops().size();
        card_.at = guide_.isOver() ? card_.steps : guide_.at();
        card_.isPassed = guide_.isPassed();
        card_.place = words_.say({QT_TRANSLATE_NOOP("text", "%1 of %2"),
                                  {number(std::uint64_t{guide_.at() + 1}), number(std::uint64_t{card_.steps})}});
        if (!lesson.section.empty() && !isAgain)
            card_.place += " · " + lesson.section;
        if (guide_.isOver()) {
            if (!raft::isChallenge(lesson))
                add(Role::heading, QT_TRANSLATE_NOOP("text", "The end of the lesson."));
            // A challenge ends with what it demonstrates instead of its aim.
            if (!raft::isChallenge(lesson) || !guide_.stop().after.empty())
                addSaid(Role::text, guide_.stop().after.empty() ? raft::literalText(lesson.aim) : guide_.stop().after);
            if (!guide_.isDone())
                addSaid(Role::text, learnedFrom(guide_.step()));
            if (const raft::Score score = guide_.score(); score.answered > 0 && medium_ != Medium::projector)
                add(Role::text, {QT_TRANSLATE_NOOP("text", "You answered %1 of %2 questions right."),
                                 {number(std::uint64_t{score.right}), number(std::uint64_t{score.answered})}});
            addGoalReached();
        } else if (run_.isComing()) {
            addTransition();
        } else {
            addStep();
            addQuestion();
            addOutcomes();
        }
        if (!run_.isThere() && !isGoalReached() && !guide_.isOver())
            card_.waits = words_.say(waits());
        addButtons();
        return std::move(card_);
    }

private:
    bool isGoalReached() const { return guide_.isDone() && guide_.step().goal; }
    bool isPending() const { return (guide_.step().action || guide_.step().goal) && !guide_.isDone(); }

    void add(Role role, const raft::Text& text) { card_.lines.push_back({role, words_.say(text)}); }
    void addSaid(Role role, const std::string& text) {
        if (!text.empty())
            card_.lines.push_back({role, text});
    }

    /// While the run plays up to a new step, holds back the step's text, which describes what the stage does not show
    /// yet.
    void addTransition() {
        const raft::LessonStop& last = guide_.stops()[guide_.at() - 1];
        if (last.part != guide_.stop().part || last.lesson != guide_.stop().lesson)
            add(Role::text, QT_TRANSLATE_NOOP("text", "Another run starts."));
        add(Role::quiet, QT_TRANSLATE_NOOP("text", "Watch what happens…"));
    }

    raft::Text waits() const {
        if (run_.isComing() || guide_.phase() == Guide::Phase::shows)
            return QT_TRANSLATE_NOOP("text", "The lesson continues when the run reaches its next step.");
        if (guide_.question() != nullptr)
            return QT_TRANSLATE_NOOP("text", "You have moved away from the lesson. It waits for your answer.");
        if (guide_.phase() != Guide::Phase::acts)
            return QT_TRANSLATE_NOOP("text", "You have moved away from the lesson. It waits where you left it.");
        if (run_.timeToGoal())
            return {QT_TRANSLATE_NOOP("text", "Now let it play: %1 s are left."),
                    {raft::asFigure(raft::decimalText(tenthsToGoal(run_), 10))}};
        if (guide_.step().goal)
            return medium_ != Medium::page
                       ? QT_TRANSLATE_NOOP("text",
                                           "The lesson waits until you have reached the goal. Page Down skips it.")
                       : QT_TRANSLATE_NOOP("text", "The lesson waits until you have reached the goal.");
        return QT_TRANSLATE_NOOP("text", "The lesson cannot go on from here. Go back to it, and try again.");
    }

    void addStep() {
        const raft::LessonStop& stop = guide_.stop();
        addSaid(Role::quiet, stop.note);
        if (stop.isAgain)
            add(Role::quiet, {QT_TRANSLATE_NOOP("text", "First, once more: what you missed in lesson %1"),
                              {number(guide_.lesson().number)}});
        if (guide_.at() == 0 || guide_.stops()[guide_.at() - 1].lesson != stop.lesson) {
            if (!stop.isAgain && stop.note.empty())
                addSaid(Role::quiet, raft::literalText(guide_.lesson().aim));
            for (const std::string& note : raft::proseOf(guide_.lesson().opening))
                addSaid(Role::quiet, note);
        }
        const raft::StepText text = raft::partsOf(guide_.step());
        addSaid(Role::text, text.before);
        addSaid(Role::request, text.request.empty() ? text.request : (guide_.isDone() ? "✓ " : "") + text.request);
        addHowTo();
        addHelp();
        if (!guide_.step().goal)
            addSaid(Role::text, text.after);
        if (medium_ != Medium::page)
            addSaid(Role::text, guide_.step().inWindow);
        if (guide_.isDone() && guide_.phase() == Guide::Phase::asks)
            add(Role::quiet, QT_TRANSLATE_NOOP("text", "Answer first, then see what happens."));
        addGoalReached();
        if (guide_.phase() == Guide::Phase::shows && run_.isThere())
            add(Role::quiet, QT_TRANSLATE_NOOP("text", "Watch what happens…"));
    }

    /// Explains how to do what the step asks for.
    void addHowTo() {
        if (isPending() && guide_.question() != nullptr)
            add(Role::quiet, QT_TRANSLATE_NOOP("text", "Answer the question first."));
        else if (isPending() && guide_.step().action)
            add(Role::quiet, howToAct(asOffered(*guide_.step().action, cluster_), cluster_, words_, medium_));
        else if (isPending())
            add(Role::quiet,
                medium_ != Medium::page
                    ? QT_TRANSLATE_NOOP("text", "Click a server: T lets its election timer run out, S stops "
                                                "it, and a right click offers more. Space plays on.")
                    : QT_TRANSLATE_NOOP("text", "Click a server or a link to act on it, then let the cluster play."));
    }

    /// The step's hint, on request, and why a goal that was reached does not count.
    void addHelp() {
        if (guide_.phase() != Guide::Phase::acts)
            return;
        if (guide_.isHintShown())
            add(Role::reply, {QT_TRANSLATE_NOOP("text", "**Hint:** %1"), {guide_.step().hint}});
        else if (!guide_.step().hint.empty())
            card_.hint = words_.say(QT_TRANSLATE_NOOP("text", "Hint"));
        if (const raft::Detour* detour = guide_.detour())
            add(Role::reply, {QT_TRANSLATE_NOOP("text", "**Not yet:** %1"), {detour->text}});
    }

    void addGoalReached() {
        if (!isGoalReached())
            return;
        add(Role::heading, QT_TRANSLATE_NOOP("text", "Goal reached."));
        addSaid(Role::text, learnedFrom(guide_.step()));
        card_.save = words_.say(QT_TRANSLATE_NOOP("text", "Save the result…"));
    }

    void addQuestion() {
        const raft::Question* question = guide_.question();
        if (question == nullptr)
            return;
        LessonQuestion asked{question->kind, question->text};
        if (question->kind == raft::QuestionKind::answers) {
            for (const raft::Choice& choice : question->choices)
                asked.choices.push_back(choice.label);
        }
        asked.hint = words_.say(hintFor(question->kind));
        asked.confirm =
            words_.say(guide_.questionNumber() < guide_.questionCount() ? QT_TRANSLATE_NOOP("text", "Next question")
                       : isPending()                                    ? QT_TRANSLATE_NOOP("text", "Next")
                                     : QT_TRANSLATE_NOOP("text", "Show what happens"));
        asked.skip = words_.say(QT_TRANSLATE_NOOP("text", "I don't know"));
        card_.question = std::move(asked);
    }

    void addOutcomes() {
        for (const raft::Explained& each : guide_.explained()) {
            std::string verdict = each.isRight
                                      ? "✓ **" + each.right + "**"
                                      : words_.say({QT_TRANSLATE_NOOP("text", "**The answer: %1**"), {each.right}});
            std::string correction;
            if (!each.isRight && !each.given.empty())
                correction = raft::sideBySide(
                    words_.say({QT_TRANSLATE_NOOP("text", "**You said “%1”, which is wrong.**"), {each.given}}),
                    each.correction);
            card_.outcomes.push_back({each.question->text, std::move(verdict), each.text, std::move(correction)});
        }
        if (!card_.outcomes.empty())
            card_.showAgain = words_.say(QT_TRANSLATE_NOOP("text", "Show again, slowly"));
    }

    void addButtons() {
        const bool isTask = guide_.phase() == Guide::Phase::acts && guide_.step().goal;
        card_.isTask = isTask;
        if (!run_.isThere() && !isGoalReached()) {
            card_.isComeBackUsual = !isTask && guide_.question() == nullptr;
            card_.comeBack = words_.say(isTask ? QT_TRANSLATE_NOOP("text", "Start the task again")
                                               : QT_TRANSLATE_NOOP("text", "Back to the lesson"));
            if (!isTask)
                return;
        }
        const bool isReached = isGoalReached() && !guide_.isOver();
        card_.back = words_.say(isReached ? QT_TRANSLATE_NOOP("text", "Start the task again")
                                          : QT_TRANSLATE_NOOP("text", "Back"));
        card_.canGoBack = guide_.at() > 0 || guide_.isDone() || guide_.isOver() || guide_.questionNumber() > 1;
        if (guide_.isOver()) {
            card_.again = words_.say(QT_TRANSLATE_NOOP("text", "Start again"));
            return;
        }
        if (guide_.question() != nullptr && !run_.isComing())
            return;
        const bool isToAct = guide_.phase() == Guide::Phase::acts && !run_.isComing() && medium_ != Medium::projector;
        card_.isNextUsual = !isToAct;
        card_.next = words_.say(isToAct && guide_.step().action ? QT_TRANSLATE_NOOP("text", "Do it for me")
                                : isToAct                       ? QT_TRANSLATE_NOOP("text", "Skip it")
                                                                : QT_TRANSLATE_NOOP("text", "Next"));
    }

    const raft::GuidedRun& run_;
    const Guide& guide_;
    const raft::Cluster& cluster_;
    const Words& words_;
    Medium medium_;
    LessonCard card_;
};

} // namespace

std::string proseOf(const raft::LessonStep& step) {
    const raft::StepText text = raft::partsOf(step);
    if (step.goal)
        return text.before;
    return raft::sideBySide(text.before, text.after);
}

std::string learnedFrom(const raft::LessonStep& step) { return step.goal ? raft::partsOf(step).after : std::string(); }

LessonCard lessonCard(const raft::GuidedRun& run, const raft::Cluster& cluster, const Words& words, Medium medium) {
    if (raft::isIntroduction(run.guide().lesson()))
        return introductionCard(run, words);
    return CardMaker(run, cluster, words, medium).make();
}

std::string cardKey(const raft::GuidedRun& run) {
    const raft::Guide& guide = run.guide();
    return raft::listOf(std::vector<std::uint64_t>{static_cast<std::uint64_t>(guide.phase()), guide.at(),
                                                   guide.questionNumber(), guide.place(), guide.isDone(),
                                                   guide.isOver(), run.isThere(), run.isComing(), guide.isHintShown(),
                                                   guide.detour() == nullptr ? 0 : guide.detour()->line,
                                                   tenthsToGoal(run)},
                        "-");
}

} // namespace scene
