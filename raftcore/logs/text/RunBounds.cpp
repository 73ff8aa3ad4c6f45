// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/text/Inference.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

// A run ends where a test program says so, where the servers start afresh, or where an early term is won again. Its
// servers can keep printing long after that.

namespace raft {

namespace {

bool isElection(const LogLine& line) {
    return claims(line, Role::candidate, Claim::becomes) || claims(line, Role::leader, Claim::becomes) ||
           claims(line, Role::candidate, Claim::holds);
}

class Bounds {
public:
    Bounds(LogLines& lines, const LogBook& book) : lines_(lines), book_(book) {}

    /// The start of each run, and the end of the last.
    std::vector<std::size_t> find() && {
        for (std::size_t i = 0; i < lines_.size(); ++i) {
            const LogLine& line = lines_[i];
            if (i > begins_.back() && line.beginsRun)
                begin(line.clue && line.clue->followsTitle ? beforeStarts(i) : i);
            else if (line.clue && beginsAnew(i))
                begin(i);
            else if (isWonAgain(i))
                begin(campaignOf(i));
            note(i);
        }
        begins_.push_back(lines_.size());
        return std::move(begins_);
    }

private:
    void begin(std::size_t at) {
        if (at > begins_.back())
            begins_.push_back(at);
        terms_.clear();
        victories_.clear();
        highest_ = 0;
        first_.reset();
    }

    void note(std::size_t i) {
        const LogLine& line = lines_[i];
        if (!line.clue)
            return;
        Term& term = terms_[line.server];
        term = std::max(term, line.state.currentTerm.value_or(0));
        highest_ = std::max(highest_, term);
        if (isElection(line) && !first_)
            first_ = line.state.currentTerm;
        if (claims(line, Role::leader, Claim::becomes) && line.state.currentTerm)
            victories_.try_emplace(*line.state.currentTerm, i);
    }

    /// Servers start before their test prints its name.
    [[nodiscard]] std::size_t beforeStarts(std::size_t i) const {
        while (i > begins_.back() && lines_[i - 1].clue &&
               (lines_[i - 1].kind == LineKind::start || lines_[i - 1].state.currentTerm == 0U))
            --i;
        return i;
    }

    /// True if a server that has already printed starts again, or is back in one of the first terms.
    [[nodiscard]] bool isAnew(const LogLine& line) const {
        const auto known = terms_.find(line.server);
        const std::optional<Term> term = line.state.currentTerm;
        // Lines that only mention a term can mention an old one.
        const bool isOwn = term == 0U || line.kind == LineKind::start || line.votedFor ||
                           (line.clue && line.clue->claim >= Claim::holds);
        return known != terms_.end() &&
               (term ? *term <= kEarlyTerm && *term < known->second && isOwn : line.kind == LineKind::start);
    }

    /// True if most servers that print from here on start afresh, and their first election is in an early term.
    bool beginsAnew(std::size_t from) {
        constexpr std::size_t kReach = 300;
        constexpr std::size_t kPause = 20;
        if (highest_ == 0 || !isAnew(lines_[from]) || (from < quietUntil_ && lines_[from].kind != LineKind::start))
            return false;
        quietUntil_ = from + kPause;
        std::set<std::string> speaking;
        std::set<std::string> anew;
        std::set<std::string> fallen;
        std::optional<Term> election;
        for (std::size_t i = from; i < std::min(lines_.size(), from + kReach) && (i == from || !lines_[i].beginsRun);
             ++i) {
            const LogLine& line = lines_[i];
            if (terms_.contains(line.server))
                speaking.insert(line.server);
            if (isAnew(line))
                (line.state.currentTerm ? fallen : anew).insert(line.server);
            election = election || !isElection(line) ? election : line.state.currentTerm;
            if (claims(line, Role::leader, Claim::becomes) && election)
                break;
        }
        if (!election)
            return fallen.size() == terms_.size();
        anew.merge(fallen);
        return 2 * anew.size() > speaking.size() && anew.size() >= std::min<std::size_t>(2, terms_.size()) &&
               *election <= std::min(highest_, std::clamp<Term>(first_.value_or(1), 1, kEarlyTerm));
    }

    /// True if an early term is won again: the only sign of a new run in logs that report little besides victories.
    bool isWonAgain(std::size_t i) {
        LogLine& line = lines_[i];
        const Term term = line.state.currentTerm.value_or(kEarlyTerm + 1);
        const auto earlier = victories_.find(term);
        if (!claims(line, Role::leader, Claim::becomes) || term > kEarlyTerm || earlier == victories_.end())
            return false;
        const LogLine& first = lines_[earlier->second];
        if (term < highest_ && term <= first_ && (first.server != line.server || term < terms_[line.server]))
            return true;
        if (first.server == line.server || areNear(first, line) || book_.hasTitleBefore(first.place))
            return false;
        line.clue->doubt = Doubt{Doubt::Step::secondLeader, Doubt::Excuse::anotherRun, term, first.place};
        return true;
    }

    [[nodiscard]] std::size_t campaignOf(std::size_t victory) const {
        const std::size_t last = victories_.rbegin()->second;
        for (std::size_t i = victory; i > last + 1; --i) {
            if (lines_[i - 1].server == lines_[victory].server && isElection(lines_[i - 1]))
                return i - 1;
        }
        return victory;
    }

    LogLines& lines_;
    const LogBook& book_;
    std::vector<std::size_t> begins_{0};
    /// For the current run: each server's term, the highest term, the term of the first election, and each term's first
    /// winner.
    std::map<std::string, Term> terms_;
    Term highest_ = 0;
    std::optional<Term> first_;
    std::map<Term, std::size_t> victories_;
    std::size_t quietUntil_ = 0;
};

/// The highest term of each server of a run.
std::map<std::string, Term> termsAtEnd(const LogLines& lines) {
    std::map<std::string, Term> terms;
    for (const LogLine& line : lines) {
        if (line.state.currentTerm.value_or(0) > 0)
            terms[line.server] = std::max(terms[line.server], *line.state.currentTerm);
    }
    return terms;
}

/// Removes and returns the lines of a run that the previous run's servers printed. Their terms are too high to have
/// been reached yet.
LogLines takeStragglers(RunOfText& run, std::map<std::string, Term> old) {
    std::vector<Term> nextElection(run.lines.size() + 1, ~Term{0});
    for (std::size_t i = run.lines.size(); i-- > 0;) {
        const std::optional<Term> term = run.lines[i].state.currentTerm;
        nextElection[i] = term && isElection(run.lines[i]) ? std::min(*term, nextElection[i + 1]) : nextElection[i + 1];
    }
    for (const auto& [server, term] : old) {
        run.firstStaleTerm = run.lastStaleTerm == 0 ? term : std::min(run.firstStaleTerm, term);
        run.lastStaleTerm = std::max(run.lastStaleTerm, term + 1);
    }
    // A log that shows candidates only now and then skips terms.
    const auto showsCampaigns = [&run](Claim claim) {
        return std::any_of(run.lines.begin(), run.lines.end(),
                           [claim](const LogLine& line) { return claims(line, Role::candidate, claim); });
    };
    const Term stride = showsCampaigns(Claim::holds) && !showsCampaigns(Claim::becomes) ? 3 : 1;
    LogLines own;
    LogLines stragglers;
    std::set<std::string> straggling;
    Term highest = 0;
    for (std::size_t i = 0; !run.lines.empty(); ++i, run.lines.pop_front()) {
        LogLine& line = run.lines.front();
        const std::optional<Term> term = line.state.currentTerm;
        const auto before = old.find(line.server);
        const bool goesOn = before != old.end() && term >= before->second && term <= before->second + 1;
        const bool isOld = term ? *term > highest + stride && (nextElection[i] <= highest + 1 || goesOn)
                                : straggling.contains(line.server) && line.kind != LineKind::start && highest == 0;
        if (isOld && term) {
            straggling.insert(line.server);
            old[line.server] = *term;
            run.firstStaleTerm = run.lastStaleTerm == 0 ? *term : std::min(run.firstStaleTerm, *term);
            run.lastStaleTerm = std::max(run.lastStaleTerm, *term + 1);
        } else if (!isOld && line.clue) {
            straggling.erase(line.server);
            highest = std::max(highest, term.value_or(0));
        }
        (isOld ? stragglers : own).push_back(std::move(line));
    }
    run.lines = std::move(own);
    return stragglers;
}

/// Removes the logs that servers of earlier runs still print: those with which a run ended, and those that are there
/// before the first election. `old` collects them, the newest first.
void dropOldLogs(LogLines& lines, std::deque<std::vector<Entry>>& old, bool isFirstRun) {
    constexpr std::size_t kMostOld = 50;
    const auto election = std::find_if(lines.begin(), lines.end(), isElection);
    std::map<std::string, const LogLine*> last;
    for (auto line = lines.begin(); line != lines.end(); ++line) {
        if (!line->log || !line->clue || line->clue->isMapped || line->log->entries.empty())
            continue;
        const bool isOld = std::find(old.begin(), old.end(), line->log->entries) != old.end();
        const bool isEarly = !isFirstRun && election != lines.end() && line < election;
        if (isEarly && !isOld)
            old.push_front(line->log->entries);
        old.resize(std::min(old.size(), kMostOld));
        if (isOld || isEarly) {
            line->log.reset();
            line->state.commitIndex.reset();
        } else
            last[line->server] = &*line;
    }
    for (const auto& [server, line] : last)
        old.push_front(line->log->entries);
}

} // namespace

bool areNear(const LogLine& earlier, const LogLine& later) {
    constexpr std::size_t kLines = 40;
    constexpr Time kMoments = 3'000'000;
    const bool isTimed = earlier.time && later.time;
    if (isTimed && *later.time - *earlier.time > kMoments)
        return false;
    return earlier.place.file == later.place.file ? later.place.line <= earlier.place.line + kLines : isTimed;
}

std::vector<RunOfText> splitIntoRuns(LogLines lines, const LogBook& book) {
    const std::vector<std::size_t> begins = Bounds(lines, book).find();
    std::vector<RunOfText> runs;
    for (std::size_t i = 0; i + 1 < begins.size() && !lines.empty(); ++i) {
        RunOfText run{.hasUnnamedGroups = book.hasUnnamedGroups};
        for (std::size_t line = begins[i]; line < begins[i + 1]; ++line, lines.pop_front())
            run.lines.push_back(std::move(lines.front()));
        run.isTitled = book.hasTitleBefore(run.lines.back().place);
        const bool isNextFile = !runs.empty() && runs.back().lines.back().place.file != run.lines.front().place.file;
        LogLines stragglers;
        if (!runs.empty() || run.isTitled)
            stragglers = takeStragglers(run, runs.empty() || isNextFile ? std::map<std::string, Term>()
                                                                        : termsAtEnd(runs.back().lines));
        const bool hasBegun = std::any_of(run.lines.begin(), run.lines.end(), [](const LogLine& line) {
            return line.kind == LineKind::start || isElection(line) || line.votedFor || line.state.currentTerm > 0U;
        });
        if (!hasBegun && !runs.empty()) {
            std::move(run.lines.begin(), run.lines.end(), std::back_inserter(stragglers));
            std::stable_sort(stragglers.begin(), stragglers.end(),
                             [](const LogLine& one, const LogLine& other) { return one.place < other.place; });
        }
        for (LogLine& line : stragglers) {
            if (line.clue)
                line.clue->excuses.set(Excuse::sameName);
            if (!runs.empty())
                runs.back().lines.push_back(std::move(line));
        }
        if ((hasBegun || runs.empty()) && !run.lines.empty())
            runs.push_back(std::move(run));
    }
    std::deque<std::vector<Entry>> oldLogs;
    for (RunOfText& run : runs)
        dropOldLogs(run.lines, oldLogs, &run == &runs.front());
    return runs;
}

} // namespace raft
