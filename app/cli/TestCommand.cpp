// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/TestCommand.h"

#include "app/cli/Printing.h"
#include "app/system/Terminal.h"
#include "raftcore/system/Files.h"
#include "widgets/jobs/LiveTest.h"
#include "widgets/jobs/OwnRaft.h"
#include "widgets/scene/words/OrderWords.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"

// Prints each finding, and a summary.

namespace raftarium {

/// Prints the actions of a shrunk seed, which are needed to reproduce the failure.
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

static void printFinding(const Finding& finding) {
    const raft::Failure& failure = *finding.front()->failure;
    std::vector<std::string> ids;
    if (failure.rule)
        ids.emplace_back(raft::ruleText(*failure.rule).id);
    if (failure.property)
        ids.emplace_back(raft::propertyText(*failure.property).id);
    const std::string breach = ids.empty() ? std::string() : " (" + raft::listOf(ids) + ")";
    printLine(failure.text + breach);
    std::vector<std::string> names;
    for (const raft::Trial* trial : finding)
        names.push_back(trial->name);
    printLine("  Seen in " + someOf(names) + ".");
    for (const raft::Trial* trial : finding) {
        if (!trial->isWeather)
            continue;
        printLine("  " + trial->name + ":");
        printActions(*trial);
    }
}

static void printInWords(const TestResults& all) {
    using raft::TrialOutcome;
    for (const Finding& each : all.findings())
        printFinding(each);
    for (const std::string& each : all.remarks())
        printLine("Remark: " + each);
    for (const auto& [reason, names] : all.byReason(TrialOutcome::gaveUp))
        printLine("Gave up on " + raft::number(names.size()) + ": " + reason + " (" + someOf(names) + ")");
    for (const auto& [reason, names] : all.byReason(TrialOutcome::notApplicable))
        printLine("Does not apply, " + raft::number(names.size()) + " times: " + reason);
    for (const std::string& each : all.unchecked)
        printLine("Not checked: " + each);
    for (const raft::LabPart part : all.parts)
        printLine(all.summaryOf(part).english());
    std::printf("%zu of %zu situations went as in Raft, in %.1f s: %zu failed, %zu given up; %zu more do not apply.\n",
                all.count(TrialOutcome::passed), all.played() + all.count(TrialOutcome::gaveUp),
                all.seconds.value_or(0), all.count(TrialOutcome::failed), all.count(TrialOutcome::gaveUp),
                all.count(TrialOutcome::notApplicable));
    if (all.seeds + all.seedsGivenUp > 0)
        printLine("Runs with random faults: " + raft::number(all.seeds) +
                  (all.seedsGivenUp > 0 ? "; given up: " + raft::number(all.seedsGivenUp) + "." : "."));
    if (all.wasStopped)
        printLine("The test was interrupted.");
}

int testOwnRaft(const TestArguments& arguments) {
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
    const TestResults all = test.run(std::chrono::duration<double, std::ratio<60>>(arguments.minutes),
                                     arguments.part ? std::optional(raft::kLabParts[*arguments.part]) : std::nullopt);
    if (arguments.asJson)
        std::printf("%s\n", all.json().constData());
    else
        printInWords(all);
    if (!arguments.junit.isEmpty()) {
        if (const auto saved = raft::saveFile(systemName(arguments.junit), all.junit().toStdString()); !saved)
            return failWith(saved.error().message());
    }
    if (!all.failed().empty())
        return 1;
    return all.wasStopped || all.played() == 0 || all.count(raft::TrialOutcome::gaveUp) + all.seedsGivenUp > 0 ? 3 : 0;
}

} // namespace raftarium
