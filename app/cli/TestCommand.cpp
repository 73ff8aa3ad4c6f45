// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/TestCommand.h"

#include "app/cli/Printing.h"
#include "raftcore/files/Saving.h"
#include "widgets/live/OwnRaft.h"
#include "widgets/live/TestJob.h"
#include "widgets/scene/words/OrderWords.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"

// Prints one line per failure, and a summary.

namespace raftarium {

/// Prints the actions of a shrunk seed, which are needed to reproduce the failure.
static void printActions(const raft::Trial& trial) {
    const raft::Script script = raft::scriptOf(*trial.timeline);
    for (const raft::ScriptStep& step : script.branches.front().steps) {
        const std::string words = scene::actionWords(*step.action, trial.timeline->present(), pictureWords());
        std::printf("  %8.3f s  %s\n", static_cast<double>(step.place.time) / 1e6, words.c_str());
    }
}

static void printInWords(const TestResults& all) {
    std::size_t wrong = 0;
    for (const raft::Trial* trial : all.failed()) {
        const raft::Failure& failure = *trial->failure;
        std::vector<std::string> ids;
        if (failure.rule)
            ids.emplace_back(raft::ruleText(*failure.rule).id);
        if (failure.property)
            ids.emplace_back(raft::propertyText(*failure.property).id);
        const std::string breach = ids.empty() ? std::string() : " (" + raft::listOf(ids) + ")";
        printLine(trial->name + ": " + failure.text + breach);
        if (trial->isWeather)
            printActions(*trial);
        else
            ++wrong;
    }
    std::printf("%zu of %zu situations went as in Raft, in %.1f s; %zu more were not played.\n", all.played() - wrong,
                all.played(), all.seconds.value_or(0), all.situations - all.played());
    if (all.seeds > 0)
        std::printf("Runs with random faults: %s.\n", raft::number(all.seeds).c_str());
}

int testOwnRaft(const TestArguments& arguments) {
    const auto program = startOwnRaft(arguments.program);
    if (!program) {
        std::fputs("raftarium: ", stderr);
        for (const QString& line : program.error())
            printLine(line.trimmed().toStdString(), stderr);
        return 2;
    }
    TestJob job(*program, std::chrono::duration<double, std::ratio<60>>(arguments.minutes));
    job.wait();
    const TestResults all = job.results();
    if (arguments.asJson)
        std::printf("%s\n", all.json().constData());
    else
        printInWords(all);
    if (!arguments.junit.isEmpty()) {
        if (const auto saved = raft::saveFile(systemName(arguments.junit), all.junit().toStdString()); !saved)
            return failWith(saved.error().message());
    }
    return all.failed().empty() ? 0 : 1;
}

} // namespace raftarium
