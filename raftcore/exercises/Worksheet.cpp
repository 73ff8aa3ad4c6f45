// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/exercises/Worksheet.h"

#include "raftcore/exercises/Drafts.h"

namespace raft::exercises {

static std::string contentOfExercise(const Exercise& exercise) {
    std::string content = exercise.question.english();
    for (const Row& row : exercise.rows)
        content += "/" + listOf(row.terms);
    return content;
}

Worksheet worksheetOf(const WorksheetOrder& order) {
    constexpr std::uint64_t kFirstBlocks = 800'000;
    constexpr std::uint64_t kTries = 6;
    // Sheets with neighbouring seeds must not share exercises.
    Generator random(order.seed);
    const std::uint64_t first = random.below(kFirstBlocks) * kPatterns;
    const std::size_t kinds = order.kind ? 1 : kKindNames.size();
    Worksheet sheet(order.variants);
    for (std::size_t variant = 0; variant < order.variants; ++variant) {
        std::set<std::string> seen;
        for (std::size_t i = 0; i < order.count; ++i) {
            const ExerciseId model{order.kind.value_or(static_cast<Kind>(i % kinds)), order.level, first + i / kinds};
            const std::uint64_t block = random.below(kFirstBlocks);
            Exercise exercise = exerciseOf(model.twinIn(block));
            for (std::uint64_t tried = 1; !seen.insert(contentOfExercise(exercise)).second && tried < kTries; ++tried)
                exercise = exerciseOf(model.twinIn(block + tried));
            sheet[variant].push_back(std::move(exercise));
        }
        // The same pattern has the same yes or no.
        if (variant > 0)
            shuffleWith(random, sheet[variant]);
    }
    return sheet;
}

} // namespace raft::exercises
