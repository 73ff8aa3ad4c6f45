// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/trace/GuessedSteps.h"

#include "raftcore/simulation/actions/GuestActions.h"

#include <algorithm>

namespace raft {

/// Bits of `part`.
static std::uint8_t groundsOf(const WrongStep& wrong) {
    if (wrong.rule == Rule::appendEntriesReceiver3 || wrong.rule == Rule::electionRestriction ||
        wrong.property == Property::logMatching || wrong.property == Property::leaderAppendOnly)
        return part::kLog;
    const bool isAboutCommits = wrong.rule == Rule::appendEntriesReceiver5 || wrong.rule == Rule::ownTermCommit ||
                                wrong.rule == Rule::allServers1 || wrong.property == Property::leaderCompleteness ||
                                wrong.property == Property::stateMachineSafety;
    return isAboutCommits ? part::kLog | part::kCommitIndex : 0;
}

/// The step from which a server's present value of one of these parts was guessed; nothing if all were stated.
static std::optional<std::size_t> guessBehind(const LogRun& run, std::size_t step, unsigned parts) {
    const auto observe = [&run](std::size_t each) { return run.trace.steps[each].action.as<action::Observe>(); };
    for (std::size_t each = step + 1; each-- > 0 && parts != 0;) {
        const unsigned given = observe(each)->server == observe(step)->server ? observe(each)->what->parts() : 0;
        if (each < run.guessed.size() && (run.guessed[each] & given & parts) != 0)
            return each;
        parts &= ~given;
    }
    return std::nullopt;
}

void questionGuesses(const LogRun& run, const std::vector<std::string>& files, LogVerdict& verdict) {
    if (run.guessed.empty())
        return;
    for (WrongStep& wrong : std::exchange(verdict.wrong, {})) {
        std::optional<std::size_t> guess = guessBehind(run, wrong.step, groundsOf(wrong));
        if (!guess && wrong.witness)
            guess = guessBehind(run, *wrong.witness, groundsOf(wrong));
        if (!guess) {
            verdict.wrong.push_back(std::move(wrong));
            continue;
        }
        Text text{QT_TRANSLATE_NOOP("text",
                                    "Cannot be told: does line %1 give its server's own log or commitIndex? To settle "
                                    "it, explain the line with “Log format…”. If it does, this step is wrong:"),
                  {lineText(run.places[*guess], files)}};
        text.next.push_back(std::move(wrong.text));
        verdict.unsure.push_back({wrong.step, std::move(text)});
    }
    std::stable_sort(verdict.unsure.begin(), verdict.unsure.end(),
                     [](const UnsureStep& one, const UnsureStep& other) { return one.step < other.step; });
    verdict.unsure.resize(std::min(verdict.unsure.size(), kMaximumWrongSteps));
}

} // namespace raft
