// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/exercises/Exercise.h"

#include "raftcore/exercises/Drafts.h"
#include "raftcore/values/Letters.h"

#include <numeric>

namespace raft::exercises {

static std::array<std::size_t, kPatterns> patternsOfBlock(const ExerciseId& id, std::uint64_t block) {
    std::array<std::size_t, kPatterns> patterns{};
    std::iota(patterns.begin(), patterns.end(), 0);
    const std::uint64_t seed = id.edition == 1 ? Hasher().add(id.kind).add(block).value()
                                               : Hasher().add(block).add(id.kind).add(std::uint64_t{id.level}).value();
    shuffleWith(Generator(seed), patterns);
    return patterns;
}

std::string ExerciseId::name() const {
    return kKindNames[static_cast<std::size_t>(kind)] + ("-" + number(level)) + "-" + number(seed) +
           (edition == 1 ? "" : "-e" + number(edition));
}

std::size_t ExerciseId::pattern() const { return patternsOfBlock(*this, seed / kPatterns)[seed % kPatterns]; }

ExerciseId ExerciseId::twinIn(std::uint64_t block) const {
    const auto patterns = patternsOfBlock(*this, block);
    return {kind, level,
            block * kPatterns +
                static_cast<std::uint64_t>(std::find(patterns.begin(), patterns.end(), pattern()) - patterns.begin()),
            edition};
}

Expected<ExerciseId> exerciseNamed(std::string_view text) {
    constexpr std::string_view kField = "exercise=";
    if (const std::size_t at = text.find(kField); at != std::string_view::npos)
        text = text.substr(at + kField.size(), text.find_first_of("& ", at) - at - kField.size());
    std::string name = lowerCase(std::string(trimmed(text)));
    replaceAll(name, "–", "-");
    std::string_view rest = name;
    const auto kind = std::find(kKindNames.begin(), kKindNames.end(), takeUntil(rest, '-'));
    const std::uint64_t level = numberIn(takeUntil(rest, '-')).value_or(0);
    const bool isSecond = rest.ends_with("-e2");
    const auto seed = numberIn(rest.substr(0, rest.size() - (isSecond ? 3 : 0)));
    if (kind != kKindNames.end() && level >= 1 && level <= kLevelTitles.size() && seed && *seed <= kMaximumSeed)
        return ExerciseId{static_cast<Kind>(kind - kKindNames.begin()), static_cast<std::size_t>(level), *seed,
                          isSecond ? 2U : 1U};
    return failure(
        {}, {QT_TRANSLATE_NOOP("text", "there is no exercise “%1”"), {printable(shortened(name, 40))}},
        {QT_TRANSLATE_NOOP(
             "text", "allowed: a kind (%1), a level from 1 to 3, a number and the edition, as in winners-2-17-e2"),
         {listOf(kKindNames)}});
}

Index Exercise::lastIndex() const {
    Index last = 0;
    for (const Row& row : rows)
        last = std::max<Index>(last, row.firstIndex + row.terms.size() - 1);
    return last;
}

bool Exercise::asksForLog() const {
    return message && (id.edition == 1 || message->kind() == MessageKind::appendEntries);
}

std::optional<Pick> Exercise::pickAt(const Row& row, Index index) const {
    if (id.kind == Kind::winners)
        return Pick{Pick::Of::server, row.server};
    if ((id.kind != Kind::entries && !asksForLog()) || index < row.firstIndex ||
        index - row.firstIndex >= row.terms.size())
        return std::nullopt;
    return Pick{Pick::Of::entry, index, row.terms[static_cast<std::size_t>(index - row.firstIndex)]};
}

Exercise exerciseOf(const ExerciseId& id) {
    constexpr std::array kDrafts{draftLogs, draftWinners, draftEntries, draftReply, draftRule};
    const std::uint64_t seed = Hasher().add(id.kind).add(std::uint64_t{id.level}).add(id.seed).value();
    Generator random(id.edition == 1 ? seed : Hasher().add(seed).add(std::uint64_t{id.edition}).value());
    for (;;) {
        Exercise exercise{id};
        if (kDrafts[static_cast<std::size_t>(id.kind)](random, exercise))
            return exercise;
    }
}

Answer answerWith(std::optional<std::size_t> choice, const std::vector<Term>& log) {
    Answer answer;
    if (choice)
        answer.insert({Pick::Of::choice, *choice});
    for (std::size_t i = 0; i < log.size(); ++i)
        answer.insert({Pick::Of::entry, i + 1, log[i]});
    return answer;
}

Text wordsOf(const Answer& answer, const Exercise& exercise) {
    Text text;
    ServerSet servers;
    std::vector<Term> terms;
    for (const Pick& pick : answer) {
        if (pick.of == Pick::Of::choice)
            text = exercise.choices[static_cast<std::size_t>(pick.number)];
        else if (pick.of == Pick::Of::server)
            servers.insert(static_cast<ServerId>(pick.number));
        else
            terms.push_back(pick.term);
    }
    if (exercise.id.kind == Kind::winners)
        return {QT_TRANSLATE_NOOP("text", "As things stand, %1 could win."), {namesOf(servers)}};
    if (exercise.id.kind == Kind::entries)
        return {terms.size() == 1 ? QT_TRANSLATE_NOOP("text", "Only the entry at index 1 is safe.")
                                  : QT_TRANSLATE_NOOP("text", "The first %1 entries are safe, with the terms %2."),
                {number(terms.size()), listOf(terms, " ")}};
    if (exercise.asksForLog())
        text.next.push_back({QT_TRANSLATE_NOOP("text", "Its log is then %1."), {listOf(terms, " ")}});
    return text;
}

std::optional<Kind> kindAfterLesson(std::uint32_t number) {
    const std::array<std::set<std::uint32_t>, kKindNames.size()> lessons{
        {{5}, {6, 19}, {7, 25, 28}, {4}, {8, 16, 18, 21, 22, 24, 27}}};
    const auto found =
        std::find_if(lessons.begin(), lessons.end(), [number](const auto& each) { return each.contains(number); });
    return found == lessons.end() ? std::nullopt : std::optional(static_cast<Kind>(found - lessons.begin()));
}

} // namespace raft::exercises
