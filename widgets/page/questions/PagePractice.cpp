// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/questions/PagePractice.h"

#include "raftcore/exercises/Proofs.h"
#include "raftcore/files/ScenarioFile.h"
#include "widgets/page/RequestFields.h"
#include "widgets/scene/picture/Joining.h"
#include "widgets/scene/picture/Theme.h"

namespace scene {

using Json = nlohmann::ordered_json;
namespace exercises = raft::exercises;

namespace {

Json jsonOfPick(const exercises::Practice& practice, const std::optional<exercises::Pick>& pick, const Words& words) {
    if (!pick)
        return Json::object();
    const auto mark = static_cast<std::size_t>(practice.markOf(*pick));
    return {{"isPicked", practice.given().contains(*pick)},
            {"sign", exercises::kMarkSigns[mark]},
            {"mark", words.say(exercises::kMarkWords[mark])}};
}

Json jsonOfExerciseRow(const exercises::Practice& practice, const exercises::Row& row, const Words& words) {
    // Filled cells can be read on a dark page, too.
    const Theme theme = makeTheme(ThemeKind::light);
    const std::string label = words.say(row.label);
    Json cells = Json::array({jsonOfPick(practice, practice.exercise().pickAt(row, 0), words)});
    cells[0]["text"] = label;
    raft::Index index = row.firstIndex;
    for (const raft::Term term : row.terms) {
        const auto pick = practice.exercise().pickAt(row, index);
        const TermColors& colors = theme.term(term);
        Json cell = jsonOfPick(practice, pick && pick->term != 0 ? pick : std::nullopt, words);
        const auto mark = static_cast<std::size_t>(practice.markAt(row, index));
        cell["sign"] = exercises::kMarkSigns[mark];
        cell["mark"] = words.say(exercises::kMarkWords[mark]);
        cell["text"] = raft::number(term);
        cell["name"] = clauses({label, words.say({QT_TRANSLATE_NOOP("text", "index %1, term %2"),
                                                  {raft::number(index), raft::number(term)}})},
                               words);
        cell["fill"] = {colors.fill.red, colors.fill.green, colors.fill.blue};
        cell["ink"] = {colors.ink.red, colors.ink.green, colors.ink.blue};
        cells[static_cast<std::size_t>(index++)] = std::move(cell);
    }
    return cells;
}

Json practiceCard(const exercises::Practice& practice, const Words& words) {
    const exercises::Exercise& exercise = practice.exercise();
    Json card{{"name", exercise.id.name()},
              {"kind", static_cast<unsigned>(exercise.id.kind)},
              {"level", exercise.id.level},
              {"isMixed", practice.isMixed()},
              {"isChecked", practice.isChecked()},
              {"canCheck", practice.canCheck()},
              {"question", words.say(exercise.question)},
              {"assumptions", words.say(exercise.assumptions)},
              {"status", words.say(practice.status())},
              {"reason", practice.isChecked() ? words.say(exercise.reason) : ""},
              {"tally", words.say(practice.tally())},
              {"rows", Json::array()},
              {"choices", Json::array()}};
    card["kinds"].push_back(words.say(exercises::kAllKinds));
    for (const char* title : exercises::kKindTitles)
        card["kinds"].push_back(words.say(title));
    for (const char* title : exercises::kLevelTitles)
        card["levels"].push_back(words.say(title));
    for (const exercises::Row& row : exercise.rows)
        card["rows"].push_back(jsonOfExerciseRow(practice, row, words));
    for (std::size_t i = 0; i < exercise.choices.size(); ++i) {
        card["choices"][i] = jsonOfPick(practice, exercises::Pick{exercises::Pick::Of::choice, i}, words);
        card["choices"][i]["text"] = words.say(exercise.choices[i]);
    }
    return card;
}

std::optional<exercises::Pick> pickIn(const Json& said, const exercises::Exercise& exercise) {
    if (const auto choice = count(said, "choice"); choice && *choice < exercise.choices.size())
        return exercises::Pick{exercises::Pick::Of::choice, *choice};
    const auto row = count(said, "row");
    return row && *row < exercise.rows.size() ? exercise.pickAt(exercise.rows[*row], count(said, "index").value_or(0))
                                              : std::nullopt;
}

} // namespace

raft::Expected<void> PagePractice::answer(const Json& said, const Words& words, Json& answer) {
    const std::string step = text(said, "step");
    if (step == "open" || !practice_) {
        const auto id = exercises::exerciseNamed(text(said, "name"));
        if (!id)
            return std::unexpected(id.error());
        if (!practice_)
            practice_.emplace(*id, flag(said, "isMixed"));
        if (practice_->exercise().id != *id)
            practice_->open(*id);
    } else if (step == "choose") {
        const std::size_t kind = count(said, "kind").value_or(exercises::kKindNames.size());
        practice_->choose(kind < exercises::kKindNames.size() ? std::optional(static_cast<exercises::Kind>(kind))
                                                              : std::nullopt,
                          std::clamp<std::size_t>(count(said, "level").value_or(1), 1, exercises::kLevelTitles.size()));
    } else if (step == "check" || step == "next") {
        if (step == "check")
            practice_->check();
        else
            practice_->next();
    } else if (const auto pick = pickIn(said, practice_->exercise())) {
        practice_->toggle(*pick);
    }
    answer["card"] = practiceCard(*practice_, words);
    if (step != "proof")
        return {};
    const exercises::Exercise& exercise = practice_->exercise();
    answer["scenario"] = exercise.scenario;
    if (!exercise.scenario.empty())
        return {};
    return proofOf(exercise, practice_->given(),
                   [&words](const std::string& source) { return words.translated(source); })
        .transform([&answer](const raft::Scenario& run) { answer["run"] = raft::writeScenario(run); });
}

} // namespace scene
