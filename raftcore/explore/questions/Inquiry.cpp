// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/questions/Inquiry.h"

#include "raftcore/explore/questions/Prelude.h"
#include "raftcore/explore/questions/Subquestion.h"

#include <algorithm>

// Goes through all matters twice. The first round is quick, and finds the obvious runs; the second shares what is left
// of the bounds among the searches that could still improve an answer.

namespace raft::explore {

namespace {

/// Enough for a search to try its scripts, and to end in order.
constexpr std::uint64_t kFewestStates = 16;

/// A state costs about the square of the number of servers, so a large cluster gets fewer of them.
std::uint64_t statesFor(const Cluster& cluster, std::uint64_t states) {
    constexpr std::uint64_t kUsualSize = 5;
    const std::uint64_t size = cluster.hosts().size();
    return size <= kUsualSize ? states : states / (size * size) * kUsualSize * kUsualSize;
}

} // namespace

class Inquiry::Work {
public:
    Work(Cluster cluster, const Background& background, const FutureQuestion& question, const Bounds& bounds)
        : cluster_(std::move(cluster))
        , background_(background)
        , question_(question)
        , bounds_(bounds)
        , left_(statesFor(cluster_, bounds.states)) {}

    bool advance(std::size_t effort, const Workers& workers) {
        if (isOver_)
            return false;
        if (subquestions_.empty())
            plan();
        else if (search_)
            search(std::min(effort, mostEffortFor(cluster_)), workers);
        else
            beginSearch();
        return !isOver_;
    }

    [[nodiscard]] Reply reply(bool isCutShort) const {
        Reply reply{wordsOf(question_, cluster_), {}, {}, isOver_ || isCutShort};
        if (error_) {
            reply.answer = {Certainty::unknown, 0, QT_TRANSLATE_NOOP("text", "Unknown"), sentenceOf(*error_)};
            return reply;
        }
        if (subquestions_.empty()) {
            reply.answer.brief = QT_TRANSLATE_NOOP("text", "Searching…");
            if (isCutShort) {
                reply.answer = {Certainty::unknown, 0, QT_TRANSLATE_NOOP("text", "Unknown"),
                                QT_TRANSLATE_NOOP("text", "The search was stopped before it began.")};
            }
            return reply;
        }
        std::vector<Claim> claims;
        for (const Subquestion& subquestion : subquestions_)
            claims.push_back(claimOf(subquestion, cluster_, reply.isFinal));
        const bool isElection = question_.topic == Topic::election;
        reply.answer =
            isElection && question_.server == 0 ? summaryOf(subquestions_, claims, cluster_) : claims.front();
        if (isElection)
            reply.servers = std::move(claims);
        return reply;
    }

private:
    void fail(Error error) {
        error_ = std::move(error);
        isOver_ = true;
    }

    void plan() {
        auto subquestions = subquestionsOf(cluster_, background_, question_);
        if (!subquestions)
            return fail(subquestions.error());
        subquestions_ = std::move(*subquestions);
        skipWhatIsDecided();
    }

    [[nodiscard]] bool isOpen(std::size_t subquestion, std::size_t approach) const {
        return approach < subquestions_[subquestion].worthTrying() &&
               !subquestions_[subquestion].approaches[approach].isClosed();
    }

    /// Moves on to the next search that is worth its time.
    void skipWhatIsDecided() {
        while (!isOver_ && !isOpen(subquestion_, approach_)) {
            if (++approach_ < subquestions_[subquestion_].approaches.size())
                continue;
            approach_ = 0;
            subquestion_ = (subquestion_ + 1) % subquestions_.size();
            if (subquestion_ == 0) {
                takeRunByTerms(subquestions_.front());
                isOver_ = std::exchange(isThorough_, true);
            }
        }
    }

    void takeRunByTerms(Subquestion& subquestion) const {
        if (subquestion.needs || !subquestion.byTerms)
            return;
        subquestion.needs = needsOf(cluster_, subquestion.goal, subquestion.byTerms);
        // The approaches without repairs could still do better.
        subquestion.foundBy = subquestion.byTerms->repairs.empty() ? 0 : subquestion.approaches.size() / 2;
    }

    /// This search's part of the bounds.
    [[nodiscard]] Bounds share() const {
        std::uint64_t open = 0;
        for (std::size_t subquestion = subquestion_; subquestion < subquestions_.size(); ++subquestion) {
            for (std::size_t each = subquestion == subquestion_ ? approach_ : 0;
                 each < subquestions_[subquestion].approaches.size(); ++each)
                open += isOpen(subquestion, each) ? 1 : 0;
        }
        const std::uint64_t fair = left_ / std::max<std::uint64_t>(open, 1);
        const std::uint64_t forShortest = statesFor(cluster_, bounds_.forShortest) / subquestions_.size();
        return {std::max(kFewestStates, isThorough_ ? fair : std::min(fair / 4, forShortest)), bounds_.memory,
                forShortest};
    }

    void beginSearch() {
        const Approach& approach = subquestions_[subquestion_].approaches[approach_];
        const Bounds bounds = share();
        if (isThorough_ && bounds.states <= approach.finding.states)
            return endSearch();
        prelude_.emplace(Start{cluster_});
        for (const ServerId id : approach.crashing)
            prelude_->crash(id);
        auto search = Search::begin(prelude_->end(), subquestions_[subquestion_].goal, approach.limits, bounds);
        if (!search)
            return fail(search.error());
        search_.emplace(std::move(*search));
    }

    void search(std::size_t effort, const Workers& workers) {
        const bool goesOn = search_->advance(effort, workers);
        Subquestion& subquestion = subquestions_[subquestion_];
        Finding finding = search_->finding();
        if (finding.witness && finding.witness.get() != lastWitness_.get()) {
            lastWitness_ = finding.witness;
            subquestion.needs = needsOf(cluster_, subquestion.goal, Shared(prelude_->before(*finding.witness)));
            subquestion.foundBy = approach_;
        }
        if (!goesOn)
            left_ -= std::min(left_, finding.states);
        // The second search begins anew, and must not take back what the first has covered.
        Finding& known = subquestion.approaches[approach_].finding;
        if (finding.ending == Ending::exhausted || finding.depth >= known.depth)
            known = std::move(finding);
        if (!goesOn)
            endSearch();
    }

    void endSearch() {
        search_.reset();
        ++approach_;
        skipWhatIsDecided();
    }

    Cluster cluster_;
    Background background_;
    FutureQuestion question_;
    Bounds bounds_;
    /// How many states all further searches may visit together.
    std::uint64_t left_;
    /// Empty before the first piece of work.
    std::vector<Subquestion> subquestions_;
    std::optional<Error> error_;
    /// The positions of the present search.
    std::size_t subquestion_ = 0;
    std::size_t approach_ = 0;
    std::optional<Prelude> prelude_;
    std::optional<Search> search_;
    Shared<Witness> lastWitness_;
    /// True in the second round.
    bool isThorough_ = false;
    bool isOver_ = false;
};

Inquiry::Inquiry(Cluster cluster, const Background& background, const FutureQuestion& question, const Bounds& bounds)
    : work_(std::make_unique<Work>(std::move(cluster), background, question, bounds)) {}

Inquiry::~Inquiry() = default;

bool Inquiry::advance(std::size_t effort, const Workers& workers) { return work_->advance(effort, workers); }

Reply Inquiry::reply(bool isCutShort) const { return work_->reply(isCutShort); }

} // namespace raft::explore
