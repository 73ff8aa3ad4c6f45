// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/story/Narrator.h"
#include "raftcore/story/StoryBook.h"
#include "raftcore/story/folding/Folding.h"
#include "raftcore/story/folding/Shortening.h"
#include "tests/Sizes.h"
#include "tests/raftcore/explain/Claims.h"
#include "tests/support/runs/RandomRun.h"
#include "tests/support/runs/Weather.h"

#include <gtest/gtest.h>

#include <map>
#include <regex>
#include <set>

// Every step is held against the cluster. What is said to be impossible is tried: a copy of the cluster runs on.

namespace raft {
namespace {

bool contains(const std::string& text, const char* part) { return text.find(part) != std::string::npos; }

/// Whether this ever holds while nobody acts.
bool comesTrue(Cluster cluster, const std::function<bool(const Cluster&, const EventRecord&)>& holds) {
    for (int i = 0; i < 400 && cluster.nextEventTime() != kNever; ++i) {
        if (const EventRecord record = cluster.step(); holds(cluster, record))
            return true;
    }
    return false;
}

/// The server that a step says keeps an entry. After a healing, that need not be the step's first.
ServerId keeperIn(const StoryStep& step, const Cluster& now) {
    for (const Text& each : step.text.next) {
        for (const ServerId id : contains(each.source, " keeps %2") ? now.servers() : ServerSet()) {
            if (now.nameOf(id) == each.arguments.front())
                return id;
        }
    }
    return step.servers.front();
}

class StoryReader {
public:
    explicit StoryReader(std::string run) : run_(std::move(run)) {}

    /// Without a start, it begins after the first event that it gets.
    void start(const Cluster& cluster) {
        narrator_.emplace(cluster);
        safety_ = Safety(cluster);
        searched_ = cluster.committed().lastIndex();
    }

    void read(const Event& event, const Cluster& after) {
        noteVote(event, after);
        if (!narrator_)
            return start(after);
        if (testing::Test::HasFailure())
            return;
        safety_.observe(after, event.record);
        const std::size_t first = steps.size();
        narrator_->observe(event, after, safety_, steps);
        bool hasLeader = false;
        for (std::size_t i = first; i < steps.size(); ++i) {
            SCOPED_TRACE(run_ + ", event " + number(event.record.index) + ": " + steps[i].text.english());
            EXPECT_EQ(steps[i].event, event.record.index);
            check(steps[i], after);
            hasLeader = hasLeader || steps[i].kind == StoryKind::leader;
        }
        SCOPED_TRACE(run_ + ", event " + number(event.record.index));
        // With a mistake, a leader can come to lead another term without an election.
        if (const bool wins = (event.record.marks & mark::kLeader) != 0; wins || after.defects().empty())
            EXPECT_EQ(hasLeader, wins);
        if (event.action)
            EXPECT_GT(steps.size(), first) << "every action is told: " << event.action->name();
        followCommits(after.committed());
        end_ = after;
    }

    void finish() {
        SCOPED_TRACE(run_);
        if (!end_ || !narrator_ || testing::Test::HasFailure())
            return;
        safety_.conclude(*end_);
        narrator_->finish(*end_, safety_, steps);
        std::multiset<Place> told;
        std::size_t violations = 0;
        for (const StoryStep& step : steps) {
            violations += step.kind == StoryKind::violation ? 1 : 0;
            for (const IndexedEntry& each : step.commands) {
                if (step.kind == StoryKind::committed)
                    told.emplace(each.index, each.entry.term);
            }
        }
        EXPECT_EQ(violations, safety_.violations().size());
        if (safety_.holds())
            EXPECT_EQ(told, committed_) << "every commit is told once";
    }

    std::vector<StoryStep> steps;
    /// How often each kind of claim was tried.
    static inline std::map<std::string, int> tried;

private:
    using Place = std::pair<Index, Term>;

    void noteVote(const Event& event, const Cluster& after) {
        if (const Host* host = after.findHost(event.record.server)) {
            const PersistentState& state = host->server.state().persistent;
            votes_.emplace(host->id(), state.currentTerm, state.votedFor);
        }
    }

    void followCommits(const Log& log) {
        for (Index index = std::max(searched_, log.baseIndex()) + 1; index <= log.lastIndex(); ++index) {
            const Command* command = log.at(index).command();
            if (command && command->kind != CommandKind::openSession && command->kind != CommandKind::noOp)
                committed_.emplace(index, log.termAt(index));
            // A leader that deletes entries of its own can put another command into the same place.
            EXPECT_EQ(std::ranges::count(lost_, IndexedEntry{index, log.at(index)}), 0)
                << "entry " << index << " was called lost";
        }
        searched_ = log.lastIndex();
    }

    void check(const StoryStep& step, const Cluster& now) {
        const std::string text = step.text.english();
        EXPECT_EQ(tests::falseClaim(text, now), "");
        if (step.kind != StoryKind::violation && step.kind != StoryKind::mistake && !contains(text, "mistake")) {
            static const std::regex jargon("[a-z][A-Z]|%");
            // An option is named as the user has found it, and explained in the same sentence.
            static const std::regex option("(^|\\. )\\w+ is turned on:|^With CheckQuorum,");
            EXPECT_FALSE(std::regex_search(std::regex_replace(text, option, ""), jargon));
        }
        checkImpossible(step, text, now);
        if (contains(text, "does not know that, and cannot commit yet"))
            checkHeldButUncommitted(step, now);
        if (step.kind == StoryKind::leader) {
            const ServerState& leader = now.server(step.servers.front());
            const Term term = leader.persistent.currentTerm;
            EXPECT_EQ(leader.role, Role::leader);
            checkTermsWithoutWinner(text, term);
            for (std::size_t i = 1; i < step.servers.size() && now.defects().empty(); ++i)
                EXPECT_TRUE(votes_.contains({step.servers[i], term, leader.id}));
        } else if (step.kind == StoryKind::stepsDown) {
            EXPECT_NE(now.server(step.servers.front()).role, Role::leader);
        } else if (step.kind == StoryKind::caughtUp && safety_.holds() && now.defects().empty()) {
            const Log& log = now.server(step.servers.front()).persistent.log;
            EXPECT_EQ(log.hash(), now.server(now.leader()).persistent.log.hash());
        }
        for (const IndexedEntry& each : step.commands) {
            if (step.kind == StoryKind::lost)
                lost_.push_back(each);
            if (step.kind == StoryKind::committed)
                EXPECT_LE(each.index, now.committed().lastIndex());
        }
        ++tried[storyKindName(step.kind)];
    }

    /// The step is about a lost answer, so its last server is the leader.
    static void checkHeldButUncommitted(const StoryStep& step, const Cluster& now) {
        const ServerState& leader = now.server(step.servers.back());
        const Index next = leader.commitIndex + 1;
        ServerSet holders;
        for (const Host& host : now.hosts()) {
            const Log& log = host.server.state().persistent.log;
            if (log.has(next) && log.at(next) == leader.persistent.log.at(next))
                holders.insert(host.id());
        }
        EXPECT_TRUE(leader.configuration.isMajority(holders));
    }

    void checkTermsWithoutWinner(const std::string& victory, Term term) {
        static const std::regex claim("Term (\\d+) had no winner");
        if (std::smatch found; std::regex_search(victory, found, claim))
            EXPECT_FALSE(won_.contains(std::stoull(found[1])));
        won_.insert(term);
    }

    void checkImpossible(const StoryStep& step, const std::string& text, const Cluster& now) const {
        const auto expectNever = [&](const char* claim, const auto& holds) {
            if (!contains(text, claim))
                return;
            ++tried[claim];
            EXPECT_FALSE(comesTrue(now, holds)) << claim;
        };
        const auto commitsBeyond = [&now](ServerId id, Index index) {
            const Term term = id == 0 ? 0 : now.server(id).persistent.currentTerm;
            return [=](const Cluster& later, const EventRecord& record) {
                return record.server == id && (record.marks & mark::kCommit) != 0 &&
                       later.server(id).persistent.currentTerm == term && later.server(id).commitIndex > index;
            };
        };
        const ServerId first = step.servers.empty() ? 0 : step.servers.front();
        const ServerId leader = now.leader();
        if (step.kind == StoryKind::stuck) {
            for (const char* claim : {"cannot commit it", "cannot commit that read"})
                expectNever(claim, commitsBeyond(first, step.commands.front().index - 1));
        }
        if (leader != 0) {
            expectNever("cannot commit.", commitsBeyond(leader, now.server(leader).commitIndex));
            expectNever("cannot commit new", commitsBeyond(leader, now.server(leader).persistent.log.lastIndex()));
        }
        if (step.kind == StoryKind::configuration && first != 0)
            expectNever("cannot commit the change", commitsBeyond(first, now.server(first).configurationIndex - 1));
        expectNever("since the leader has nothing else", [&](const Cluster& later, const EventRecord& /*record*/) {
            const PersistentState& leading = now.server(leader).persistent;
            const bool isSame = later.leader() == leader && later.server(leader).persistent == leading;
            return isSame && later.server(keeperIn(step, now)).persistent.log.lastIndex() <= leading.log.lastIndex();
        });
        const auto winsItsTerm = [&](const Cluster& later, const EventRecord& record) {
            const auto end = step.kind == StoryKind::noWinner ? step.servers.end() : step.servers.begin() + 1;
            return (record.marks & mark::kLeader) != 0 && std::find(step.servers.begin(), end, record.server) != end &&
                   later.server(record.server).persistent.currentTerm == now.server(first).persistent.currentTerm;
        };
        expectNever("cannot win", winsItsTerm);
        if (step.kind == StoryKind::stuck) {
            const IndexedEntry& entry = step.commands.front();
            const ServerSet reached = story::reachOf(now, first, MessageKind::appendEntries);
            expectNever("can copy it only to", [&](const Cluster& later, const EventRecord& record) {
                const Host* host = later.findHost(record.server);
                const Log& log = host ? host->server.state().persistent.log : later.committed();
                return host && !reached.contains(record.server) && log.has(entry.index) &&
                       log.at(entry.index) == entry.entry && later.server(first).role == Role::leader;
            });
        }
        expectNever("nobody has a majority", winsItsTerm);
        expectNever("nobody can be elected", [](const Cluster& /*later*/, const EventRecord& record) {
            return (record.marks & mark::kLeader) != 0;
        });
    }

    std::string run_;
    std::set<Term> won_;
    std::optional<Narrator> narrator_;
    std::optional<Cluster> end_;
    Safety safety_;
    Index searched_ = 0;
    std::multiset<Place> committed_;
    std::vector<IndexedEntry> lost_;
    /// Voter, term and candidate.
    std::set<std::tuple<ServerId, Term, ServerId>> votes_;
};

void readRandomRun(std::uint64_t seed, const Defects& defects, const std::string& name) {
    StoryReader reader(name + tests::replayCommand(seed));
    tests::RunSettings settings;
    settings.defects = defects;
    settings.afterwards = 300;
    settings.listener = [&reader](const Event& event, const Cluster& after) { reader.read(event, after); };
    tests::randomRun(seed, settings);
    reader.finish();
}

ClusterConfiguration stormy(std::size_t preset, std::uint64_t seed) {
    ClusterConfiguration configuration = ClusterConfiguration::ofSize(2 + seed % 4, seed);
    configuration.options = presetAt(preset);
    configuration.load.clients = seed % 2 == 0 ? 3 : 0;
    configuration.load.rate = seed % 2 == 0 ? 0 : 20;
    configuration.load.reads = 30;
    configuration.load.readMode = static_cast<ReadMode>(seed % 4);
    configuration.weather = {.crashes = 150, .cuts = 300, .losses = 300, .pauses = 100, .repair = 300'000};
    return configuration;
}

} // namespace

TEST(StoryTruth, HoldsInRunsWithFaultsOfEveryKind) {
    for (std::uint64_t seed = 1; seed <= tests::runsHere(400) && !HasFailure(); ++seed) {
        readRandomRun(seed, {}, "");
        readRandomRun(tests::Weather::kFirstNewSeed + seed, {}, "");
    }
    for (const char* claim : {"lost", "caughtUp", "cannot commit it", "cannot commit.", "cannot win",
                              "nobody can be elected", "configuration", "since the leader has nothing else"})
        EXPECT_GT(StoryReader::tried[claim], 0) << claim;
}

TEST(StoryTruth, HoldsWhateverRuleIsLeftOut) {
    for (std::size_t i = 0; i < kDefects; ++i) {
        for (std::uint64_t seed = 1; seed <= tests::runsHere(5) && !HasFailure(); ++seed)
            readRandomRun(seed * kDefects + i, Defects(static_cast<Defect>(i)), "defect " + number(i) + ", ");
    }
    EXPECT_GT(StoryReader::tried["violation"], 0);
}

TEST(StoryTruth, HoldsInAStormWithEveryPreset) {
    for (std::size_t preset = 0; preset < presetNames().size(); ++preset) {
        for (std::uint64_t seed = 1; seed <= tests::runsHere(40) && !HasFailure(); ++seed) {
            StoryReader reader(std::string(presetNames()[preset]) + ", seed " + number(seed));
            Timeline timeline(stormy(preset, seed));
            reader.start(timeline.present());
            timeline.setListener([&reader](const Event& event, const Cluster& after) { reader.read(event, after); });
            timeline.seek(3'000);
            reader.finish();
            EXPECT_GT(reader.steps.size(), 10U);
        }
    }
}

TEST(StoryTruth, WhatComesLaterChangesNoStep) {
    for (std::uint64_t seed = 1; seed <= tests::runsHere(20); ++seed) {
        Timeline timeline(stormy(seed % presetNames().size(), seed));
        timeline.seek(1'000);
        StoryBook book(timeline);
        const std::span<const StoryStep> told = book.upTo(kMainBranch, 1'000);
        const std::vector<StoryStep> early(told.begin(), told.end());
        const std::vector<StoryStep> foreseen = book.ahead(1'000, [](const auto& /*soFar*/) { return false; }).steps;
        EXPECT_EQ(timeline.history().known(), 1'000U) << "looking ahead computes nothing in the run";

        timeline.seek(3'000);
        std::vector<StoryStep> all = storyOf(timeline, kMainBranch, 0, 3'000);
        std::erase_if(all, [](const StoryStep& each) { return each.event >= 2'000; });
        const auto isViolation = [](const StoryStep& each) { return each.kind == StoryKind::violation; };
        std::vector<StoryStep> expected = early;
        expected.insert(expected.end(), foreseen.begin(), foreseen.end());
        if (std::none_of(all.begin(), all.end(), isViolation))
            EXPECT_TRUE(all == expected) << "seed " << seed;
    }
}

TEST(StoryTruth, AShortenedStoryKeepsTheArrivalOfItsCommands) {
    for (std::uint64_t seed = 1; seed <= tests::runsHere(40); ++seed) {
        ClusterConfiguration configuration = stormy(0, seed);
        configuration.load = {};
        Timeline timeline(configuration);
        for (int i = 0; i < 12; ++i) {
            timeline.seek(timeline.moment().events + 60);
            static_cast<void>(timeline.act(action::Submit{*Command::parse("set x " + number(i)), 0}));
        }
        std::vector<StoryStep> steps =
            folded(storyOf(timeline, kMainBranch, 0, timeline.moment().events), timeline.present());
        for (std::size_t most = steps.size(); most > 0; --most) {
            shorten(steps, most);
            ASSERT_EQ(steps.size(), most);
            std::string told;
            for (const StoryStep& step : steps) {
                const std::string text = step.text.english();
                told += contains(text, "A client sends") ? text : "";
                for (const IndexedEntry& each : step.commands) {
                    const std::string name = "x=" + each.entry.command()->value;
                    EXPECT_TRUE(!contains(text, name.c_str()) || contains(told, name.c_str()) ||
                                contains(told, " commands"))
                        << "seed " << seed << ": " << text;
                }
            }
        }
    }
}

} // namespace raft
