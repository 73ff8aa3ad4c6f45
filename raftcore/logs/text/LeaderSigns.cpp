// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/text/LeaderSigns.h"

#include "raftcore/logs/text/Inference.h"
#include "raftcore/simulation/actions/Observation.h"

#include <utility>

namespace raft {

/// Calls `take` with the line of each sign, its term and leader, and whether the line has that term.
static void forEachLeaderSign(LogLines& lines, const auto& take) {
    std::map<std::string, Term> terms;
    for (LogLine& line : lines) {
        if (!line.clue || line.clue->claim == Claim::heard)
            continue;
        const Clue& clue = *line.clue;
        Term& own = terms[line.server];
        if (line.state.currentTerm || (line.follows & part::kCurrentTerm) != 0)
            own = line.state.currentTerm.value_or(0);
        if (clue.sendsEntries || claims(line, Role::leader, Claim::becomes))
            take(line, own, line.server, line.state.currentTerm.has_value());
        if (clue.doesOtherLead && !clue.other.empty())
            take(line, clue.otherTerm.value_or(own), clue.other, clue.otherTerm.has_value());
    }
}

LeaderSigns leaderSignsIn(LogLines& lines) {
    std::map<Term, std::set<std::string>> elected;
    for (const LogLine& line : lines) {
        if (line.clue && line.clue->claim >= Claim::holds && line.state.role == Role::leader && line.state.currentTerm)
            elected[*line.state.currentTerm].insert(line.server);
    }
    std::map<std::uint32_t, std::set<std::pair<Term, std::string>>> counted;
    std::map<std::uint32_t, std::int64_t> fits;
    forEachLeaderSign(lines, [&](const LogLine& line, Term term, const std::string& server, bool) {
        if (elected.contains(term) && counted[line.clue->kind].emplace(term, server).second)
            fits[line.clue->kind] += elected[term].contains(server) ? 2 : -1;
    });
    LeaderSigns signs;
    forEachLeaderSign(lines, [&](LogLine& line, Term term, const std::string& server, bool hasTerm) {
        if (term == 0 || (fits[line.clue->kind] < -1 && !line.clue->isMapped))
            return;
        LeaderSign& sign = signs[term].try_emplace(server, LeaderSign{&line}).first->second;
        if (hasTerm && !std::exchange(sign.hasTerm, true))
            sign.line = &line;
        if (hasTerm && line.clue->isOtherTermSure && server != line.server)
            sign.receivers.insert(line.server);
    });
    return signs;
}

} // namespace raft
