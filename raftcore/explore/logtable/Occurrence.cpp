// SPDX-License-Identifier: GPL-3.0-or-later
// Asks the judge, executes its run in a real cluster, and then asks whether a different number of servers matters.
#include "raftcore/explore/logtable/Occurrence.h"

#include "raftcore/check/Reachability.h"
#include "raftcore/explore/logtable/LeaderOrderReplay.h"
#include "raftcore/explore/questions/Needs.h"
#include "raftcore/explore/search/Search.h"

#include <algorithm>

namespace raft::explore {

/// The answer for one number of servers.
class TableSolver {
public:
    TableSolver(const Table& table, std::size_t mostTries)
        : start_(startOf(table))
        , premises_(table.notes.premises)
        , judge_(start_, premises_, mostTries) {}

    [[nodiscard]] std::size_t servers() const { return start_.servers.size(); }

    /// Nothing while there is work left.
    std::optional<OccurrenceReply> advance() {
        if (judge_.advance())
            return std::nullopt;
        const StartVerdict& verdict = judge_.verdict();
        if (verdict.reachable == Reachable::no)
            return refused(verdict.refusal);
        if (verdict.reachable == Reachable::yes && !replay_)
            replay_ = std::make_unique<LeaderOrderReplay>(servers(), verdict.termPlans);
        if (replay_ && replay_->advance())
            return std::nullopt;
        OccurrenceReply reply = (replay_ ? replay_->finish(start_, premises_.open) : std::nullopt).value_or(givenUp());
        if (reply.witness && verdict.missingTerm > std::max({start_.servers[start_.mostUpToDate()].lastTerm(),
                                                             premises_.lastLed(), premises_.lastTerm}))
            nameLaterTerm(verdict, reply);
        if (!reply.start && !premises_.open.empty())
            return reply;
        reply.start = reply.start.value_or(start_);
        for (StartingServer& server : reply.start->servers)
            server.currentTerm = server.currentTerm.value_or(verdict.missingTerm);
        return reply;
    }

private:
    static OccurrenceReply refused(const Refusal& refusal) {
        Text brief = QT_TRANSLATE_NOOP("text", "No:");
        brief.next.push_back(refusal.reason);
        return {OccurrenceReply::Verdict::no, brief, refusal.detail, refusal.property, refusal.rule, refusal.cells};
    }

    [[nodiscard]] OccurrenceReply givenUp() const {
        return {OccurrenceReply::Verdict::unknown,
                QT_TRANSLATE_NOOP("text", "Unknown: no run was found"),
                {QT_TRANSLATE_NOOP("text", "The search ended after %1 choices of leaders and voters, without ruling "
                                           "these logs out. Try fewer servers or terms."),
                 {countOf(judge_.tries())}}};
    }

    static void nameLaterTerm(const StartVerdict& verdict, OccurrenceReply& reply) {
        const std::vector<std::string> values{number(verdict.missingTerm), number(reply.witness->steps)};
        reply.brief = {verdict.isLowest ? QT_TRANSLATE_NOOP("text", "Yes, but only if term %1 has begun")
                                        : QT_TRANSLATE_NOOP("text", "Yes, if term %1 has begun"),
                       values};
        reply.detail = {
            QT_TRANSLATE_NOOP("text",
                              "The run takes %2 steps, and has a leader of term %1 that leaves no entry of its own."),
            values};
    }

    ClusterConfiguration start_;
    Premises premises_;
    Reachability judge_;
    std::unique_ptr<LeaderOrderReplay> replay_;
};

class Occurrence::Work {
public:
    explicit Work(Table table)
        : table_(std::move(table))

        , solver_(std::make_unique<TableSolver>(table_, Reachability::kMostTries)) {}

    [[nodiscard]] OccurrenceReply reply() const {
        return isOver() ? reply_ : OccurrenceReply{Answer::searching, QT_TRANSLATE_NOOP("text", "Searching…")};
    }
    [[nodiscard]] bool isOver() const { return !solver_; }

    void advance() {
        const std::optional<OccurrenceReply> found = solver_->advance();
        if (!found)
            return;
        const std::size_t servers = solver_->servers();
        solver_.reset();
        const bool isFirst = reply_.verdict == Answer::searching;
        if (isFirst)
            reply_ = *found;
        // Notes are about exactly these servers.
        if (table_.notes != TableNotes{.firstIndex = table_.notes.firstIndex, .premises = {table_.notes.premises.open}})
            return;
        if (reply_.verdict == Answer::yes && isFirst)
            askWithoutEmptyRows();
        else if (reply_.verdict == Answer::yes && found->verdict == Answer::no)
            nameFewerServers(servers);
        else if (reply_.verdict == Answer::no && found->verdict == Answer::yes)
            reply_.brief = {QT_TRANSLATE_NOOP("text", "No with %1 servers, Yes with %2"),
                            {number(table_.logs.size()), number(servers)}};
        else if (reply_.verdict == Answer::no && reply_.rule == Rule::electionRestriction &&
                 servers < kMostTableServers)
            askWith(servers + 1);
    }

private:
    using Answer = OccurrenceReply::Verdict;

    static constexpr std::size_t kTriesForPremise = Reachability::kMostTries / 20;

    void askWithoutEmptyRows() {
        Table fewer;
        for (ServerId id = 1; id <= table_.logs.size(); ++id) {
            if (table_.logs[id - 1].empty())
                continue;
            fewer.logs.emplace_back();
            fewer.setRow(static_cast<ServerId>(fewer.logs.size()), table_.logs[id - 1],
                         table_.notes.premises.open.contains(id));
        }
        if (fewer.logs.size() < table_.logs.size() && !fewer.logs.empty())
            solver_ = std::make_unique<TableSolver>(fewer, kTriesForPremise);
    }

    void askWith(std::size_t servers) {
        Table more{table_.logs, {.premises = table_.notes.premises}};
        while (more.logs.size() < servers) {
            more.logs.emplace_back();
            more.notes.premises.open.insert(static_cast<ServerId>(more.logs.size()));
        }
        solver_ = std::make_unique<TableSolver>(more, kTriesForPremise);
    }

    void nameFewerServers(std::size_t servers) {
        reply_.brief = {QT_TRANSLATE_NOOP("text", "Yes with %1 servers, No with %2"),
                        {number(table_.logs.size()), number(servers)}};
        Text detail = QT_TRANSLATE_NOOP("text", "The servers with empty rows vote, too.");
        addSentences(detail, std::move(reply_.detail));
        reply_.detail = std::move(detail);
    }

    Table table_;

    OccurrenceReply reply_;
    std::unique_ptr<TableSolver> solver_;
};

/// Tries every term in every open cell.
class Occurrence::Fillings {
public:
    explicit Fillings(Table table)
        : table_(std::move(table))
        , cells_(openCellsOf(table_))
        , fitting_(cells_.size())
        , highest_(table_.notes.premises.lastTerm) {
        // With this many new terms, each open cell can have one of its own.
        if (highest_ == 0)
            highest_ = std::min<Term>(kHighestTableTerm, highestTermOf(table_) + cells_.size());
        for (std::size_t i = 0; i < cells_.size(); ++i)
            termOf(i) = 1;
    }

    bool isOver() const { return isOver_; }

    void advance() {
        if (!solver_ && isWorthTrying())
            solver_ = std::make_unique<TableSolver>(table_, Reachability::kMostTries / 10);
        if (solver_) {
            std::optional<OccurrenceReply> found = solver_->advance();
            if (!found)
                return;
            solver_.reset();
            take(std::move(*found));
        }
        std::size_t i = cells_.size();
        for (; i > 0 && termOf(i - 1) == highest_; --i)
            termOf(i - 1) = 1;
        isOver_ = i == 0;
        if (!isOver_)
            ++termOf(i - 1);
    }

    OccurrenceReply reply() const {
        using Answer = OccurrenceReply::Verdict;
        if (!isOver_)
            return {Answer::searching, QT_TRANSLATE_NOOP("text", "Searching…")};
        OccurrenceReply reply = first_.value_or(
            isComplete_ ? OccurrenceReply{Answer::no,
                                          {QT_TRANSLATE_NOOP("text", "No: no term up to %1 fits"), {number(highest_)}}}
                        : OccurrenceReply{Answer::unknown, QT_TRANSLATE_NOOP("text", "Unknown: no run was found")});
        std::vector<std::string> parts;
        for (std::size_t i = 0; i < cells_.size(); ++i)
            parts.push_back("S" + number(cells_[i].server) + "[" + number(cells_[i].index) + "] = " +
                            listOf(fitting_[i], (" " + asWords(QT_TRANSLATE_NOOP("text", "or")) + " ").c_str()));
        if (first_)
            reply.brief = {QT_TRANSLATE_NOOP("text", "Yes, with %1"),
                           {listOf(parts, asWords(QT_TRANSLATE_NOOP("text", ", ")).c_str())}};
        reply.detail = {QT_TRANSLATE_NOOP("text", "Each open cell was tried with the terms up to %1."),
                        {number(highest_)}};
        if (table_.notes.premises.lastTerm == 0 && table_.notes.currentTerms.empty())
            addSentences(reply.detail,
                         QT_TRANSLATE_NOOP("text", "Later terms may have begun, unless you add “no term after”."));
        if (first_ && cells_.size() > 1)
            addSentences(reply.detail, QT_TRANSLATE_NOOP("text", "Not every combination need fit."));
        if (!isComplete_)
            addSentences(reply.detail,
                         QT_TRANSLATE_NOOP("text", "The search gave up on some terms, which may fit, too."));
        reply.fitting = fitting_;
        return reply;
    }

private:
    Term& termOf(std::size_t cell) {
        return table_
            .logs[cells_[cell].server - 1][static_cast<std::size_t>(cells_[cell].index - table_.notes.firstIndex)];
    }

    bool isWorthTrying() {
        bool isNew = false;
        for (std::size_t i = 0; i < cells_.size(); ++i)
            isNew = isNew || !fitting_[i].contains(termOf(i));
        const auto isInOrder = [](const std::vector<Term>& log) { return std::is_sorted(log.begin(), log.end()); };
        return isNew && std::all_of(table_.logs.begin(), table_.logs.end(), isInOrder) && validate(table_);
    }

    void take(OccurrenceReply found) {
        isComplete_ = isComplete_ && found.verdict != OccurrenceReply::Verdict::unknown;
        if (!found.witness)
            return;
        for (std::size_t i = 0; i < cells_.size(); ++i)
            fitting_[i].insert(termOf(i));
        if (!first_)
            first_ = std::move(found);
    }

    /// With the terms that are being tried.
    Table table_;
    std::vector<TableCell> cells_;
    std::vector<std::set<Term>> fitting_;
    Term highest_;
    std::unique_ptr<TableSolver> solver_;
    std::optional<OccurrenceReply> first_;
    bool isComplete_ = true;
    bool isOver_ = false;
};

Occurrence::Occurrence(Table table) {
    RAFT_ASSERT(validate(table).has_value());
    if (openCellsOf(table).empty())
        work_ = std::make_unique<Work>(std::move(table));
    else
        fillings_ = std::make_unique<Fillings>(std::move(table));
}

Occurrence::~Occurrence() = default;

bool Occurrence::advance(std::size_t effort, const Workers& /*workers*/) {
    const auto run = [&effort](auto& work) {
        for (; effort > 0 && !work.isOver(); --effort)
            work.advance();
        return !work.isOver();
    };
    return work_ ? run(*work_) : run(*fillings_);
}

OccurrenceReply Occurrence::reply() const { return work_ ? work_->reply() : fillings_->reply(); }

} // namespace raft::explore
