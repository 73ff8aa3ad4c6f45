// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/lesson/PlayedLesson.h"

#include "raftcore/history/Conditions.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/lesson/RunFacts.h"

#include <algorithm>

// Looks for moments event by event, since a condition may hold for only one event.

namespace raft {

namespace {

/// How many events are computed after the end of a run to find a moment, and how much time they may take.
constexpr std::size_t kLookAhead = 20'000;
constexpr Time kLongestWait = kDefaultWithin;
/// How far a recording is extended to reach a moment that is given as a number of events.
constexpr EventIndex kLongestRun = 1'000'000;

std::string lineName(std::size_t line) { return "line " + number(line); }

Error atLine(std::size_t line, Error error) {
    error.where = lineName(line);
    return error;
}

/// The events of the actions that a scenario takes right after the previous action.
std::vector<EventIndex> followUpsOf(const Scenario& scenario, const PersistentVector<PlacedAction>& actions) {
    std::vector<bool> follows;
    bool isPlaced = true;
    for (const ScenarioStep& step : scenario.branches.front().steps) {
        isPlaced = isPlaced || !std::holds_alternative<placement::Next>(step.placement);
        if (!std::holds_alternative<Action>(step.what))
            continue;
        follows.push_back(!isPlaced);
        isPlaced = false;
    }
    std::vector<EventIndex> events;
    // Random faults are actions too, and then cannot be told apart from the scenario's.
    if (follows.size() != actions.size())
        return events;
    std::size_t position = 0;
    for (const PlacedAction& placed : actions) {
        if (follows[position++])
            events.push_back(placed.event);
    }
    return events;
}

class PartPlay {
public:
    PartPlay(LessonPart& part, const Scenario& scenario, PlayedPart& played)
        : part_(part)
        , problems_(played.problems)
        , timeline_(scenario.cluster) {
        const RunResult result = run(scenario, timeline_, WhenRefuted::keepRunning);
        for (const Error& problem : result.problems)
            add(part.line,
                {QT_TRANSLATE_NOOP("text", "the scenario does not run as described: %1"), {problem.message()}});
        timeline_.go({kMainBranch, timeline_.history(kMainBranch).known(), 0});
        followUps_ = followUpsOf(scenario, timeline_.history().actions());
        if (scenario.cluster.seed != part.seed)
            add(part.line, {QT_TRANSLATE_NOOP("text", "the scenario's seed is %1"), {number(scenario.cluster.seed)}});
        noteProblemSince(0, played.problem);
        if (result.status == RunStatus::refuted && scenario.isRecorded()) {
            played.state = PlayedPart::State::changed;
            played.problem = QT_TRANSLATE_NOOP("text", "this run was changed after its steps were written");
        } else if (result.status == RunStatus::good || result.status == RunStatus::refuted) {
            played.state = PlayedPart::State::playable;
        }
    }

    std::vector<PlayedStep> steps() {
        std::vector<PlayedStep> played;
        for (LessonStep& step : part_.steps) {
            const std::size_t before = problems_.size();
            const auto at = findMoment(timeline_, step.moment, now_, shown_, followUps_);
            if (!at) {
                add(step.line, {QT_TRANSLATE_NOOP("text", "after %1 events, the step's moment never comes"),
                                {number(std::max(now_, shown_))}});
                noteProblemSince(before, step.problem);
                played.push_back({now_, std::vector(step.questions.size(), PlayedQuestion{now_, now_})});
                continue;
            }
            now_ = *at;
            checkHighlights(step);
            checkAction(step);
            checkGoal(step);
            noteProblemSince(before, step.problem);
            played.push_back({now_, {}});
            for (Question& question : step.questions) {
                const std::size_t beforeQuestion = problems_.size();
                played.back().questions.push_back(ask(question));
                noteProblemSince(beforeQuestion, question.problem);
            }
        }
        return played;
    }

    /// The scenario without the actions after the current step; nothing if it has none.
    [[nodiscard]] std::optional<Scenario> withoutRest(const Scenario& scenario) const {
        const auto& actions = timeline_.history().actions();
        auto before = firstActionFrom(actions, now_) - actions.begin();
        Scenario rest = scenario;
        auto& steps = rest.branches.front().steps;
        const auto next = std::find_if(steps.begin(), steps.end(), [&before](const ScenarioStep& step) {
            return std::holds_alternative<Action>(step.what) && before-- == 0;
        });
        if (next == steps.end())
            return std::nullopt;
        steps.erase(next, steps.end());
        rest.branches.resize(1);
        const std::string& main = rest.branches.front().name;
        std::erase_if(rest.bookmarks,
                      [&](const ScenarioBookmark& each) { return each.branch != main || each.event > now_; });
        rest.outcome.clear();
        rest.waypoints.clear();
        rest.ends.clear();
        return rest;
    }

private:
    void add(std::size_t line, Text problem, Text allowed = {}) {
        problems_.push_back({lineName(line), std::move(problem), std::move(allowed)});
    }

    /// An earlier problem stays: it was found with the moments as their author wrote them.
    void noteProblemSince(std::size_t count, Text& problem) const {
        if (problems_.size() > count && problem.empty())
            problem = problems_[count].problem;
    }

    PlayedQuestion ask(const Question& question) {
        const auto shown = findMoment(timeline_, question.shown, now_, 0, followUps_);
        if (!shown) {
            add(question.line, {QT_TRANSLATE_NOOP("text", "after %2 events, the moment of Q%1's answer never comes"),
                                {number(question.number), number(now_)}});
            return {now_, now_, {}, 0};
        }
        shown_ = std::max(shown_, *shown);
        auto played = answer(question, timeline_, now_, *shown);
        if (played)
            return std::move(*played);
        problems_.push_back(std::move(played.error()));
        return {now_, *shown, {}, 0};
    }

    void checkHighlights(const LessonStep& step) {
        const Cluster cluster = timeline_.history().stateAfter(now_);
        for (const Highlight& each : step.highlights) {
            if (each.kind == Highlight::Kind::panel || each.kind == Highlight::Kind::client)
                continue;
            const Host* host = cluster.findHost(each.from);
            if (host == nullptr || (each.to != 0 && cluster.findHost(each.to) == nullptr))
                add(step.line, {QT_TRANSLATE_NOOP("text", "there is no server %1"),
                                {"S" + number(host == nullptr ? each.from : each.to)}});
            else if (each.index != 0 && !host->server.state().persistent.log.has(each.index))
                add(step.line, {QT_TRANSLATE_NOOP("text", "the log of S%1 has no entry %2 at this moment"),
                                {number(each.from), number(each.index)}});
        }
    }

    /// Checks that the learner's task is the run's next action.
    void checkAction(const LessonStep& step) {
        if (!step.action)
            return;
        const PlacedAction* next = timeline_.history().actionAt(now_);
        if (next == nullptr)
            add(step.line, QT_TRANSLATE_NOOP("text", "the run has no action at this moment"),
                QT_TRANSLATE_NOOP("text", "allowed: a step without an action, or another moment"));
        else if (next->action != *step.action)
            add(step.line, {QT_TRANSLATE_NOOP("text", "the run's next action is “%1”"), {next->action.name()}},
                QT_TRANSLATE_NOOP("text", "allowed: the scenario's next action, exactly as it is there"));
    }

    void checkGoal(const LessonStep& step) {
        if (!step.goal)
            return;
        const Moment end = timeline_.moment();
        timeline_.seek(now_);
        const auto reached = isReached(*step.goal, timeline_, now_);
        if (!reached)
            problems_.push_back(atLine(step.line, reached.error()));
        else if (*reached)
            add(step.line, QT_TRANSLATE_NOOP("text", "the goal is already reached"));
        for (const Detour& each : step.detours) {
            const auto isTaken = isReached(each.condition, timeline_, now_);
            if (!isTaken)
                problems_.push_back(atLine(each.line, isTaken.error()));
        }
        timeline_.go(end);
    }

    LessonPart& part_;
    std::vector<Error>& problems_;
    Timeline timeline_;
    std::vector<EventIndex> followUps_;
    /// The moment of the current step, and the latest moment shown by its questions or earlier ones.
    EventIndex now_ = 0;
    EventIndex shown_ = 0;
};

/// For questions whose answer is a value.
Expected<PlayedQuestion> valueAnswer(const Question& question, const RunFacts& facts, PlayedQuestion played) {
    auto value = evaluate(question.value, facts);
    if (!value)
        return std::unexpected(atLine(question.line, value.error()));
    if (*value == LessonValue())
        return failure(lineName(question.line),
                       {QT_TRANSLATE_NOOP("text", "%1 has no value at this moment"), {question.value}});
    const std::string text = valueText(*value);
    for (const Choice& wrong : question.choices) {
        for (const std::string& each : wrong.values) {
            if (each == text || each == "S" + text)
                return failure(lineName(wrong.line),
                               {QT_TRANSLATE_NOOP("text", "%1 is the right answer, but marked as wrong"), {each}});
        }
    }
    played.answer = std::move(*value);
    return played;
}

/// Whether its author must have foreseen that several answers can be right. Otherwise that is a mistake.
bool allowsSeveral(const Question& question) {
    return std::all_of(question.choices.begin(), question.choices.end(), [](const Choice& each) {
        return each.condition == "true" || each.condition == "false" || each.condition.ends_with(".couldWin");
    });
}

/// For questions whose answer is one of several.
Expected<PlayedQuestion> chosenAnswer(const Question& question, const RunFacts& facts, PlayedQuestion played) {
    std::string right;
    std::size_t count = 0;
    for (std::size_t i = 0; i < question.choices.size(); ++i) {
        const auto isRight = evaluate(question.choices[i].condition, facts);
        if (!isRight)
            return std::unexpected(atLine(question.choices[i].line, isRight.error()));
        if (*isRight != LessonValue(true))
            continue;
        (count == 0 ? played.right : played.alsoRight.emplace_back()) = i;
        right += (++count == 1 ? "“" : ", “") + question.choices[i].label + "”";
    }
    if (count == 0)
        return failure(lineName(question.line),
                       {QT_TRANSLATE_NOOP("text", "no answer of Q%1 is right"), {number(question.number)}});
    if (count > 1 && !allowsSeveral(question))
        return failure(lineName(question.line), {QT_TRANSLATE_NOOP("text", "several answers of Q%1 are right: %2"),
                                                 {number(question.number), right}});
    return played;
}

} // namespace

std::optional<EventIndex> findMoment(Timeline& timeline, const LessonMoment& moment, EventIndex since,
                                     EventIndex notBefore, const std::vector<EventIndex>& followUps) {
    const BranchHistory& history = timeline.history();
    if (const auto* placed = std::get_if<placement::AtEvent>(&moment)) {
        // A recording ends with its last action, and its author may have seen more.
        while (history.known() < std::min<EventIndex>(placed->event, kLongestRun) &&
               history.end().nextEventTime() != kNever)
            timeline.extendTo(timeline.branch(), history.end().nextEventTime(), kLookAhead);
        return placed->event >= std::max(since, notBefore) && placed->event <= history.known()
                   ? std::optional(placed->event)
                   : std::nullopt;
    }
    const auto& condition = std::get<Condition>(moment);
    const auto* elapsed = condition.as<condition::Elapsed>();
    const bool isQuiet = condition.is<condition::Quiet>();
    TimelineCursor cursor(timeline);
    cursor.seek(timeline.branch(), since);
    const Moment began{timeline.branch(), since, cursor.cluster().now()};
    const EventIndex most = history.known() + kLookAhead;
    const Time latest = history.knownTime() + kLongestWait;
    const auto computeNext = [&] {
        const Time next = history.end().nextEventTime();
        return next <= latest && timeline.extendTo(timeline.branch(), next, kLookAhead);
    };
    for (EventIndex events = std::max(notBefore, since + 1); events <= most; ++events) {
        if (events > history.known() && !computeNext())
            return std::nullopt;
        cursor.seek(timeline.branch(), events);
        const Time next = events < history.known() ? history.record(events).time : cursor.cluster().nextEventTime();
        if (elapsed != nullptr ? next >= began.time + elapsed->time : holds(condition, cursor.cluster(), began)) {
            if (!isQuiet || !std::binary_search(followUps.begin(), followUps.end(), events))
                return events;
        }
    }
    return std::nullopt;
}

Expected<PlayedQuestion> answer(const Question& question, const Timeline& timeline, EventIndex asked,
                                EventIndex shown) {
    const RunFacts facts(timeline, asked, shown);
    const PlayedQuestion played{asked, shown, {}, 0};
    return question.kind == QuestionKind::answers ? chosenAnswer(question, facts, played)
                                                  : valueAnswer(question, facts, played);
}

std::string answerText(const Question& question, const PlayedQuestion& played) {
    if (question.kind == QuestionKind::answers)
        return std::string(1, static_cast<char>('a' + played.right));
    return (question.kind == QuestionKind::server ? "S" : "") + valueText(played.answer);
}

bool PlayedQuestion::isRight(std::size_t choice) const {
    return choice == right || std::find(alsoRight.begin(), alsoRight.end(), choice) != alsoRight.end();
}

std::string answerLabel(const Question& question, const PlayedQuestion& played) {
    std::vector<std::string> labels;
    for (std::size_t i = 0; i < question.choices.size(); ++i) {
        if (question.kind == QuestionKind::answers && played.isRight(i))
            labels.push_back(question.choices[i].label);
    }
    return labels.empty() ? answerText(question, played) : listOf(labels);
}

static PlayedPart playPart(LessonPart& part, const ScenarioFinder& find) {
    PlayedPart played;
    auto scenario = find(part);
    if (!scenario) {
        for (const Error& error : scenario.error())
            played.problems.push_back({lineName(part.line) + ", " + part.scenario, error.problem, error.allowed});
        played.scenario = played.shown = std::make_shared<const Scenario>();
        return played;
    }
    PartPlay playing(part, *scenario, played);
    played.steps = playing.steps();
    const bool endsWithGoal = !part.steps.empty() && part.steps.back().goal;
    auto rest = endsWithGoal ? playing.withoutRest(*scenario) : std::nullopt;
    played.scenario = std::make_shared<const Scenario>(std::move(*scenario));
    played.shown = rest ? std::make_shared<const Scenario>(std::move(*rest)) : played.scenario;
    return played;
}

PlayedLesson play(Lesson lesson, const ScenarioFinder& find, std::vector<Error>& problems) {
    PlayedLesson played{std::move(lesson), {}};
    for (LessonPart& part : played.lesson.parts) {
        const PlayedPart& result = played.parts.emplace_back(playPart(part, find));
        problems.insert(problems.end(), result.problems.begin(), result.problems.end());
    }
    return played;
}

bool areAlike(const Cluster& one, const Cluster& other) {
    const auto isSame = [](const Host& a, const Host& b) {
        const ServerState& left = a.server.state();
        const ServerState& right = b.server.state();
        return a.id() == b.id() && a.stopped == b.stopped && a.paused == b.paused && left.role == right.role &&
               left.persistent == right.persistent && left.commitIndex == right.commitIndex &&
               left.configuration == right.configuration && a.diskState == b.diskState &&
               a.server.priority() == b.server.priority() && a.store == b.store;
    };
    if (!std::equal(one.hosts().begin(), one.hosts().end(), other.hosts().begin(), other.hosts().end(), isSame))
        return false;
    for (const ServerId from : one.servers()) {
        for (const ServerId to : one.servers()) {
            if (from != to && one.network().isCut(from, to) != other.network().isCut(from, to))
                return false;
        }
    }
    const auto isSameRequest = [](const Request& a, const Request& b) {
        return a.server == b.server && a.read == b.read && *a.command == *b.command && a.status == b.status;
    };
    const auto& asked = one.requests();
    const auto& others = other.requests();
    return asked.size() == others.size() && (asked.empty() || isSameRequest(asked.back(), others.back())) &&
           one.inFlight().size() == other.inFlight().size() &&
           one.network().blockades() == other.network().blockades() && one.timing() == other.timing() &&
           one.options() == other.options() && one.defects() == other.defects() && one.load() == other.load();
}

Expected<bool> isReached(const LessonGoal& goal, const Timeline& timeline, EventIndex since) {
    if (const auto* expected = std::get_if<Expectation>(&goal))
        return differences(*expected, timeline.present()).empty();
    return evaluate(std::get<std::string>(goal), RunFacts(timeline, since, timeline.present().eventCount()))
        .transform([](const LessonValue& value) { return value == LessonValue(true); });
}

std::optional<std::size_t> detourTaken(const LessonStep& step, const Timeline& timeline, EventIndex since) {
    for (std::size_t i = 0; i < step.detours.size(); ++i) {
        if (isReached(step.detours[i].condition, timeline, since).value_or(false))
            return i;
    }
    return std::nullopt;
}

} // namespace raft
