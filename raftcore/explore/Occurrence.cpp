// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/Occurrence.h"

#include "raftcore/explore/Enactment.h"
#include "raftcore/explore/Limits.h"

// First the rules that some cells may break, then the search for leaders, then the run in a real cluster.

namespace raft::explore {

class Occurrence::Work {
public:
    explicit Work(LogTable table) : table_(std::move(table)) { reply_.brief = QT_TRANSLATE_NOOP("text", "Searching…"); }

    [[nodiscard]] const OccurrenceReply& reply() const { return reply_; }
    [[nodiscard]] bool isOver() const { return reply_.verdict != OccurrenceReply::Verdict::searching; }

    void advance() {
        if (enactment_)
            enact(*enactment_);
        else if (succession_)
            search(*succession_);
        else
            begin();
    }

private:
    void begin() {
        std::optional<OccurrenceReply> refusal = refusalOfShape(table_);
        if (!refusal) {
            tree_ = std::make_unique<LogTree>(table_);
            refusal = refusalOfVotes(table_, *tree_);
        }
        if (refusal)
            reply_ = std::move(*refusal);
        else
            succession_ = std::make_unique<Succession>(*tree_);
    }

    void search(Succession& succession) {
        const Succession::Status status = succession.advance();
        if (status == Succession::Status::found)
            enactment_ = std::make_unique<Enactment>(table_.size(), succession.reigns());
        else if (status == Succession::Status::impossible)
            reply_ = refusalOfHistories(table_, *tree_);
        else if (status == Succession::Status::givenUp)
            giveUp();
    }

    void enact(Enactment& enactment) {
        if (enactment.advance())
            return;
        if (auto reply = enactment.finish(table_))
            reply_ = std::move(*reply);
        else
            giveUp();
    }

    void giveUp() {
        reply_.verdict = OccurrenceReply::Verdict::unknown;
        reply_.brief = QT_TRANSLATE_NOOP("text", "Unknown: no run was found");
        reply_.detail = {QT_TRANSLATE_NOOP("text", "The search ended after %1 choices of leaders and voters, without "
                                                   "ruling these logs out. Try fewer servers or terms."),
                         {countOf(succession_->tries())}};
    }

    LogTable table_;
    OccurrenceReply reply_;
    std::unique_ptr<LogTree> tree_;
    std::unique_ptr<Succession> succession_;
    std::unique_ptr<Enactment> enactment_;
};

Occurrence::Occurrence(LogTable table) {
    RAFT_ASSERT(validate(table).has_value());
    work_ = std::make_unique<Work>(std::move(table));
}

Occurrence::~Occurrence() = default;

bool Occurrence::advance(std::size_t effort, const Workers& /*workers*/) {
    for (; effort > 0 && !work_->isOver(); --effort)
        work_->advance();
    return !work_->isOver();
}

OccurrenceReply Occurrence::reply() const { return work_->reply(); }

} // namespace raft::explore
