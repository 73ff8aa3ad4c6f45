// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/TestCommand.h"

#include "app/cli/Printing.h"
#include "app/system/Terminal.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/system/Files.h"
#include "widgets/jobs/LiveTest.h"
#include "widgets/jobs/OwnRaft.h"
#include "widgets/scene/words/OrderWords.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"

// Prints each finding, and a summary.

namespace raftarium {

/// Prints the actions of a trial.
static void printActions(const raft::Trial& trial) {
    const raft::Script script = raft::scriptOf(*trial.timeline);
    for (const raft::ScriptStep& step : script.branches.front().steps) {
        const std::string words = scene::actionWords(*step.action, trial.timeline->present(), pictureWords());
        std::printf("  %8.3f s  ", static_cast<double>(step.place.time) / 1e6);
        printLine(words);
    }
}

static std::string someOf(std::vector<std::string> names) {
    constexpr std::size_t kMost = 3;
    const std::string more = names.size() > kMost ? " and " + raft::number(names.size() - kMost) + " more" : "";
    names.resize(std::min(names.size(), kMost));
    return raft::listOf(names) + more;
}

static void printDiagnosis(const raft::Failure& failure) {
    const auto printRule = [](const char* label, const auto& text, const std::string& sentence) {
        printLine(std::string(label) + text.title + " (" + text.section + "): " + sentence);
    };
    if (failure.rule)
        printRule("  Rule: ", raft::ruleText(*failure.rule), ruleInWords(*failure.rule).english());
    if (failure.property)
        printRule("  Promise: ", raft::propertyText(*failure.property), raft::propertyText(*failure.property).sentence);
    if (!failure.diagnosis.handler.empty())
        printLine("  Handler: " + failure.diagnosis.handler);
    for (const std::string& line : failure.diagnosis.lines)
        printLine("  " + line);
    if (!failure.diagnosis.logs.empty())
        printLine(std::string("  ") + raft::kLogsCaption);
    for (const std::string& row : failure.diagnosis.logs)
        printLine("  " + row);
}

static void printFinding(const Finding& finding, const TestArguments& arguments) {
    const raft::Trial& smallest = *finding.front();
    const raft::Failure& failure = *smallest.failure;
    std::vector<std::string> ids;
    if (failure.rule)
        ids.emplace_back(raft::ruleText(*failure.rule).id);
    if (failure.property)
        ids.emplace_back(raft::propertyText(*failure.property).id);
    const std::string breach = ids.empty() ? std::string() : " (" + raft::listOf(ids) + ")";
    printLine("  " + failure.text + breach);
    printDiagnosis(failure);
    std::vector<std::string> names;
    for (const raft::Trial* trial : finding) {
        if (!trial->isWeather)
            names.push_back(trial->name);
    }
    if (!names.empty())
        printLine("  Seen in " + raft::number(names.size()) + (names.size() == 1 ? " situation: " : " situations: ") +
                  someOf(names) + ".");
    for (const raft::Trial* trial : finding) {
        if (!trial->isWeather)
            continue;
        printLine("  Seen with random faults, in " + trial->name + ":");
        printActions(*trial);
    }
    if (arguments.situation.isEmpty())
        printLine("  To repeat the run above: raftarium test --situation " + smallest.name +
                  (smallest.isWeather ? " --part " + raft::letterOf(smallest.part) : "") + " -o run.raft " +
                  argumentsFor(arguments.program).toStdString());
    printLine("");
}

static void printInWords(const TestResults& all, const TestArguments& arguments) {
    using raft::TrialOutcome;
    if (!arguments.situation.isEmpty() && all.trials.front().timeline) {
        printLine("The actions of " + all.trials.front().name + ":");
        printActions(all.trials.front());
    }
    std::size_t position = 0;
    for (const Finding& each : all.findings()) {
        printLine(raft::number(++position) + ". " + headingOf(costOf(each)).english() + ". " +
                  consequenceOf(each).english());
        printFinding(each, arguments);
    }
    for (const std::string& each : all.remarks())
        printLine("Remark: " + each);
    for (const auto& [reason, names] : all.byReason(TrialOutcome::gaveUp))
        printLine("Gave up on " + raft::number(names.size()) + ": " + reason + " (" + someOf(names) + ")");
    for (const auto& [reason, names] : all.byReason(TrialOutcome::notApplicable))
        printLine("Does not apply, " + (names.size() == 1 ? "once" : raft::number(names.size()) + " times") + ": " +
                  reason + (names.size() == 1 ? " (" + names.front() + ")" : ""));
    for (const std::string& each : all.unchecked)
        printLine("Not checked: " + each);
    for (const raft::LabPart part : all.parts)
        printLine(all.summaryOf(part).english());
    std::printf("%zu of %zu situations went as in Raft, in %.1f s: %zu failed, %zu given up; %zu more did not apply.\n",
                all.count(TrialOutcome::passed), all.played() + all.count(TrialOutcome::gaveUp),
                all.seconds.value_or(0), all.count(TrialOutcome::failed), all.count(TrialOutcome::gaveUp),
                all.count(TrialOutcome::notApplicable));
    if (all.seeds + all.seedsGivenUp > 0)
        printLine("Runs with random faults: " + raft::number(all.seeds + all.seedsGivenUp) +
                  "; failed: " + raft::number(all.seedsFailed()) +
                  (all.seedsGivenUp > 0 ? "; given up: " + raft::number(all.seedsGivenUp) + "." : "."));
    if (all.wasStopped)
        printLine("The test was interrupted.");
}

/// The recording opens at the failure, and can go on live.
static raft::Expected<void> saveRun(const raft::Trial& trial, const TestArguments& arguments) {
    if (!trial.timeline)
        return raft::failure("-o", "the situation does not apply, so there is no run to save");
    if (trial.failure)
        trial.timeline->editor().setBookmark({raft::kMainBranch, trial.failure->event + 1, trial.failure->text});
    raft::Scenario recording = raft::recordingOf(*trial.timeline);
    recording.title = trial.name;
    recording.program = arguments.program;
    if (trial.failure)
        recording.view = R"({"moment":{"branch":"main","event":)" + raft::number(trial.failure->event + 1) + "}}";
    const auto text = raft::writeRecording(recording);
    if (!text)
        return std::unexpected(text.error());
    return raft::saveFile(systemName(arguments.saved), *text);
}

/// Empty if the options fit together.
static std::string conflictIn(const TestArguments& arguments) {
    if (!arguments.saved.isEmpty() && arguments.situation.isEmpty())
        return "-o: only the run of one situation can be saved; allowed: --situation NAME -o OUT";
    if (!arguments.saved.isEmpty() && !arguments.saved.endsWith(u".raft"))
        return "-o: \"" + arguments.saved.toStdString() +
               "\" is not the name of a run; allowed: a name such as run.raft";
    if (!arguments.situation.isEmpty() && arguments.minutes > 0)
        return "--minutes: this cannot be combined with --situation; allowed: one of the two";
    return {};
}

int testOwnRaft(const TestArguments& arguments) {
    if (const std::string conflict = conflictIn(arguments); !conflict.empty())
        return failWith("raftarium: " + conflict);
    catchInterrupts();
    const auto program = startOwnRaft(arguments.program, [] { return !isInterrupted(); });
    if (!program && isInterrupted()) {
        printLine("The test was interrupted.", stderr);
        return 3;
    }
    if (!program) {
        std::fputs("raftarium: ", stderr);
        for (const QString& line : program.error())
            printLine(line.trimmed().toStdString(), stderr);
        return 2;
    }
    LiveTest test(*program, [] { return !isInterrupted(); });
    const auto part = arguments.part ? std::optional(raft::kLabParts[*arguments.part]) : std::nullopt;
    const raft::Expected<TestResults> results =
        arguments.situation.isEmpty() ? test.run(std::chrono::duration<double, std::ratio<60>>(arguments.minutes), part)
                                      : test.repeat(arguments.situation.toStdString(), part);
    if (!results)
        return failWith("raftarium: --situation: " + results.error().message());
    const TestResults& all = *results;
    if (arguments.asJson)
        std::printf("%s\n", all.json().constData());
    else
        printInWords(all, arguments);
    if (!arguments.junit.isEmpty()) {
        if (const auto saved = raft::saveFile(systemName(arguments.junit), all.junit().toStdString()); !saved)
            return failWith(saved.error().message());
    }
    if (!arguments.saved.isEmpty()) {
        if (const auto saved = saveRun(all.trials.front(), arguments); !saved)
            return failWith(saved.error().message());
    }
    if (!all.failed().empty())
        return 1;
    return all.wasStopped || all.played() == 0 || all.count(raft::TrialOutcome::gaveUp) + all.seedsGivenUp > 0 ? 3 : 0;
}

} // namespace raftarium
