// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/questions/FutureQuestion.h"
#include "raftcore/explore/search/Search.h"
#include "raftcore/protocol/Rule.h"

// Answers questions about the future, each with a run or a rule as its proof.

namespace raft::explore {

enum class Certainty : std::uint8_t {
    searching,
    yes,     ///< a run shows it, or it has already happened
    no,      ///< a rule forbids it, or a search was exhaustive within the limits that the text names
    unknown, ///< no run was found, and the text says what was covered
};

/// One statement of a reply.
struct Claim {
    Certainty certainty = Certainty::searching;
    /// The server that it is about, or 0.
    ServerId server = 0;
    /// In a few words: "Yes, in 4 steps".
    Text brief{};
    /// What it would take, why it cannot happen, or what was covered.
    Text detail{};
    /// The rule that proves it.
    std::optional<Rule> rule{};
    /// What "Show me" plays.
    Shared<Witness> witness{};
    /// With `yes`: false if repairs have to come first, or the server has to catch up.
    bool isAsThingsStand = true;
};

struct Reply {
    /// The question in words: "Can x=3 still be lost?"
    Text question{};
    /// The answer as a whole. About the next election, `brief` names the servers that could win.
    Claim answer{};
    /// About the next election: one for each server. Otherwise none.
    std::vector<Claim> servers{};
    /// False while it may still change.
    bool isFinal = false;
};

/// What a question needs to know of a run besides its cluster.
struct Background {
    /// True if a promise is already broken, or something was done that Raft does not allow for: a disk lost what it
    /// had written, a message was made up, a rule was left out. The rules then prove nothing.
    bool isTampered = false;
    /// When the entry in question was committed, if it is.
    std::optional<Time> committedAt{};
    /// Since when the rules show that it cannot be lost, which can be earlier. Only for a question about its loss.
    std::optional<Time> safeAt{};
    /// Who has won the term in question, or 0.
    ServerId winner = 0;
};

Background backgroundOf(const Timeline& timeline, const FutureQuestion& question);

/// The question in words, as Reply::question.
Text wordsOf(const FutureQuestion& question, const Cluster& cluster);

/// The questions worth asking about a moment, at most `most`: who could win, and about the latest entries.
std::vector<FutureQuestion> questionsNow(const Cluster& cluster, std::size_t most);

/// At most `most` questions whose answers together say what becomes of all entries. Neighbours that share their term
/// and their holders are one group: if its first entry can be lost, so can the others, and likewise with committing its
/// last.
std::vector<FutureQuestion> questionsAboutEntries(const Cluster& cluster, std::size_t most);

/// Bounds that let a question end within a second or two.
inline constexpr Bounds kQuestionBounds{400'000, std::uint64_t{256} << 20, 20'000};

class Inquiry final : public Task {
public:
    /// Takes no time; all work is done in `advance`. If the cluster cannot be searched, the reply says why.
    Inquiry(Cluster cluster, const Background& background, const FutureQuestion& question,
            const Bounds& bounds = kQuestionBounds);
    ~Inquiry() override;

    bool advance(std::size_t effort, const Workers& workers) override;
    /// What is known so far. With `isCutShort`, what is still being searched is reported as unknown, with its coverage.
    [[nodiscard]] Reply reply(bool isCutShort = false) const;

private:
    class Work;
    std::unique_ptr<Work> work_;
};

} // namespace raft::explore
