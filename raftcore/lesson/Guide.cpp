// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/lesson/Guide.h"

#include "raftcore/values/Letters.h"

#include <algorithm>

// Questions come first, then the learner's action, then the run shows its result.

namespace raft {

std::vector<LessonStop> stopsOf(const std::shared_ptr<const PlayedLesson>& lesson) {
    std::vector<LessonStop> stops;
    for (std::size_t part = 0; part < lesson->lesson.parts.size(); ++part) {
        const auto& steps = lesson->lesson.parts[part].steps;
        for (std::size_t step = 0; step < steps.size(); ++step) {
            LessonStop stop{lesson, part, step};
            for (std::size_t i = 0; i < steps[step].questions.size(); ++i)
                stop.questions.push_back(i);
            stops.push_back(std::move(stop));
        }
    }
    return stops;
}

Guide::Guide(std::vector<LessonStop> stops, const LessonPosition& from) : stops_(std::move(stops)) {
    go(from.at);
    // The actions that reached a goal are gone, so only an action counts as done.
    isDone_ = from.isDone && step().action.has_value();
    settle();
    for (const auto& given : from.given)
        answer(given);
    while (phase_ == Phase::shows && place_ < from.place) {
        arrive();
        next();
    }
    scores_ = from.scores;
}

LessonPosition Guide::standing() const { return {at_, given_, isDone_, place_, {}, scores_}; }

void Guide::go(std::size_t stop) {
    at_ = std::min(stop, stops_.size() - 1);
    given_.clear();
    isDone_ = false;
    isOver_ = false;
    isHintShown_ = false;
    detour_.reset();
    place_ = part().steps[this->stop().step].at;
    settle();
}

const PlayedQuestion& Guide::played(std::size_t position) const {
    return part().steps[stop().step].questions[stop().questions[position]];
}

const Question& Guide::asked(std::size_t position) const { return step().questions[stop().questions[position]]; }

const Question* Guide::question() const { return phase_ == Phase::asks ? &asked(given_.size()) : nullptr; }

/// Picks the next phase at this stop, with the run at the stop's moment.
void Guide::settle() {
    if (given_.size() < stop().questions.size())
        phase_ = Phase::asks;
    else if ((step().action || step().goal) && !isDone_)
        phase_ = Phase::acts;
    else if (!given_.empty())
        showNext();
    else {
        phase_ = Phase::reads;
        if (isDone_ && step().action)
            place_ = std::max(place_, part().steps[stop().step].at + 1);
    }
}

/// Plays on to the next answer.
void Guide::showNext() {
    EventIndex next = kNoEvent;
    for (std::size_t i = 0; i < given_.size(); ++i) {
        if (played(i).shown > place_)
            next = std::min(next, played(i).shown);
    }
    // The answer may already be visible when the question is asked.
    shownFrom_ = place_;
    place_ = next == kNoEvent ? place_ : next;
    phase_ = Phase::shows;
}

bool Guide::answer(const std::optional<std::string>& given) {
    const Question* open = question();
    if (open == nullptr)
        return false;
    if (given) {
        const auto value = numberIn(*given);
        const std::uint64_t choices = open->choices.size();
        if (!value || (open->kind == QuestionKind::answers && (*value == 0 || *value > choices)))
            return false;
    }
    given_.push_back(given);
    settle();
    return true;
}

std::vector<Explained> Guide::explained() const {
    std::vector<Explained> all;
    if (phase_ != Phase::explains)
        return all;
    for (std::size_t i = 0; i < given_.size(); ++i) {
        const PlayedQuestion& played = this->played(i);
        if (played.shown > place_)
            continue;
        const Question& question = asked(i);
        const bool isChoice = question.kind == QuestionKind::answers;
        const std::string sign = question.kind == QuestionKind::server ? "S" : "";
        const Choice& right = question.choices[played.right];
        Explained explained{&question, {}, answerLabel(question, played), false, right.text};
        if (given_[i]) {
            const std::string& given = *given_[i];
            const auto position = static_cast<std::size_t>(numberIn(given).value_or(1) - 1);
            explained.given = isChoice ? question.choices[position].label : sign + given;
            explained.isRight = isChoice ? played.isRight(position) : given == valueText(played.answer);
            for (const Choice& choice : question.choices) {
                const bool isMeant = isChoice ? &choice == &question.choices[position]
                                              : std::find(choice.values.begin(), choice.values.end(),
                                                          explained.given) != choice.values.end();
                if (isMeant && !explained.isRight)
                    explained.correction = choice.text;
            }
        }
        all.push_back(std::move(explained));
    }
    return all;
}

std::optional<Reveals> Guide::reveals() const {
    if (!isIntroduction(lesson()))
        return std::nullopt;
    Reveals all;
    for (std::size_t i = 0; i <= at_; ++i) {
        const LessonStop& stop = stops_[i];
        const Reveals& own = stop.lesson->lesson.parts[stop.part].steps[stop.step].reveals;
        all.insert(own.begin(), own.end());
    }
    return all;
}

Score Guide::score() const {
    Score whole;
    for (const auto& [stop, score] : scores_) {
        whole.answered += score.answered;
        whole.right += score.right;
    }
    return whole;
}

void Guide::arrive() {
    if (phase_ != Phase::shows)
        return;
    phase_ = Phase::explains;
    const std::vector<Explained> all = explained();
    const auto right = std::count_if(all.begin(), all.end(), [](const Explained& each) { return each.isRight; });
    scores_[at_] = {all.size(), static_cast<std::size_t>(right)};
}

void Guide::translate(std::vector<LessonStop> stops) {
    RAFT_ASSERT(stops.size() == stops_.size());
    stops_ = std::move(stops);
}

void Guide::next() {
    switch (phase_) {
    case Phase::asks:
        answer(std::nullopt);
        return;
    case Phase::acts:
        isDone_ = step().action.has_value();
        if (isDone_)
            return settle();
        break;
    case Phase::shows:
        return arrive();
    case Phase::explains:
        for (std::size_t i = 0; i < given_.size(); ++i) {
            if (played(i).shown > place_)
                return showNext();
        }
        break;
    case Phase::reads:
        break;
    }
    if (at_ + 1 == stops_.size()) {
        isOver_ = true;
        return;
    }
    // Going back in an introduction means doing the step again.
    if (!step().goal && !isIntroduction(lesson()))
        left_[at_] = {phase_, given_, isDone_, place_, shownFrom_};
    go(at_ + 1);
}

void Guide::back() {
    if (isOver_) {
        isOver_ = false;
        return;
    }
    const bool isUntouched = given_.empty() && !isDone_;
    go(isUntouched && at_ > 0 ? at_ - 1 : at_);
    if (const auto left = left_.find(at_); isUntouched && left != left_.end()) {
        phase_ = left->second.phase;
        given_ = left->second.given;
        isDone_ = left->second.isDone;
        place_ = left->second.place;
        shownFrom_ = left->second.shownFrom;
    }
}

bool Guide::observe(const Timeline& timeline) {
    if (isDone_ || isOver_ || (phase_ != Phase::acts && phase_ != Phase::asks))
        return false;
    const EventIndex begin = part().steps[stop().step].at;
    if (const auto& action = step().action) {
        Cluster wanted = timeline.history(kMainBranch).stateAfter(begin);
        if (!wanted.act(*action))
            return false;
        isDone_ = areAlike(timeline.present(), wanted);
    } else if (const auto& goal = step().goal) {
        const bool isReached = timeline.tree().includes(kMainBranch, begin) &&
                               timeline.present().eventCount() >= begin &&
                               raft::isReached(*goal, timeline, begin).value_or(false);
        detour_ = isReached ? detourTaken(step(), timeline, begin) : std::nullopt;
        isDone_ = isReached && !detour_;
    }
    if (isDone_)
        settle();
    return isDone_;
}

} // namespace raft
