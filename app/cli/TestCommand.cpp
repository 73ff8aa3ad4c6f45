// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/TestCommand.h"

#include "raftcore/files/Saving.h"
#include "widgets/live/OwnRaft.h"
#include "widgets/live/TestJob.h"
#include "widgets/scene/words/OrderWords.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"

// Prints a line a failure, and a summary.

namespace raftarium {

/// A shortened seed is told by its actions, which are what is needed to see it again.
static void printActions(const raft::Trial& trial, std::FILE* results) {
    const raft::Script script = raft::scriptOf(*trial.timeline);
    for (const raft::ScriptStep& step : script.branches.front().steps) {
        const std::string words = scene::actionWords(*step.action, trial.timeline->present(), pictureWords());
        std::fprintf(results, "  %8.3f s  %s\n", static_cast<double>(step.place.time) / 1e6, words.c_str());
    }
}

static void printInWords(const TestResults& all, std::FILE* results) {
    std::size_t wrong = 0;
    for (const raft::Trial* trial : all.failed()) {
        const raft::Failure& failure = *trial->failure;
        std::vector<std::string> ids;
        if (failure.rule)
            ids.emplace_back(raft::ruleText(*failure.rule).id);
        if (failure.property)
            ids.emplace_back(raft::propertyText(*failure.property).id);
        const std::string breach = ids.empty() ? std::string() : " (" + raft::listOf(ids) + ")";
        std::fprintf(results, "%s: %s%s\n", trial->name.c_str(), raft::printable(failure.text).c_str(), breach.c_str());
        if (trial->isWeather)
            printActions(*trial, results);
        else
            ++wrong;
    }
    std::fprintf(results, "%zu of %zu situations went as in Raft, in %.1f s; %zu more were not played.\n",
                 all.played() - wrong, all.played(), all.seconds.value_or(0), all.situations - all.played());
    if (all.seeds > 0)
        std::fprintf(results, "Runs with random faults: %s.\n", raft::number(all.seeds).c_str());
}

int testOwnRaft(const TestArguments& arguments, std::FILE* results, std::FILE* errors) {
    const auto program = startOwnRaft(arguments.program);
    if (!program) {
        std::fputs("raftarium: ", errors);
        for (const QString& line : program.error())
            std::fprintf(errors, "%s\n", raft::printable(line.trimmed().toStdString()).c_str());
        return 2;
    }
    TestJob job(*program, std::chrono::duration<double, std::ratio<60>>(arguments.minutes));
    job.wait();
    const TestResults all = job.results();
    if (arguments.asJson)
        std::fprintf(results, "%s\n", all.json().constData());
    else
        printInWords(all, results);
    if (!arguments.junit.isEmpty()) {
        if (const auto saved = raft::saveFile(systemName(arguments.junit), all.junit().toStdString()); !saved) {
            std::fprintf(errors, "%s\n", raft::printable(saved.error().message()).c_str());
            return 2;
        }
    }
    return all.failed().empty() ? 0 : 1;
}

} // namespace raftarium
