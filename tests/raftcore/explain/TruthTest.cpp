// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explain/Explain.h"
#include "tests/Places.h"
#include "tests/Sizes.h"
#include "tests/raftcore/explain/Claims.h"
#include "tests/raftcore/explain/PlayedScenario.h"
#include "tests/support/runs/RandomRun.h"
#include "tests/support/runs/Weather.h"

#include <gtest/gtest.h>

#include <optional>

// Whatever happens, sentences name only servers, terms and indices that exist, and their claims about the present
// moment are true. A failing run is printed with its seed.

namespace raft {

namespace {

/// Reads all explanations of one run's events.
class SentenceReader {
public:
    explicit SentenceReader(std::string run) : run_(std::move(run)) {}

    void read(const Event& event, const Cluster& after) {
        const Cluster& before = before_ ? *before_ : after;
        const Explanation words = explain(event, after);
        check(words.sentence.english(), event, before, after);
        for (const Text& more : words.more)
            check(more.english(), event, before, after);
        check(headline(event, after).text.english(), event, before, after);
        before_ = after;
        ++events_;
    }
    [[nodiscard]] std::size_t events() const { return events_; }

private:
    void check(const std::string& text, const Event& event, const Cluster& before, const Cluster& after) const {
        if (testing::Test::HasFailure())
            return;
        const std::string place = run_ + ", event " + number(event.record.index) + ": " + text;
        EXPECT_EQ(tests::unknownName(text, event, before, after), "") << place;
        EXPECT_EQ(tests::falseClaim(text, after), "") << place;
    }

    std::string run_;
    std::optional<Cluster> before_;
    std::size_t events_ = 0;
};

/// Reads a random run with these rules left out, and returns how many events it had.
std::size_t readRun(std::uint64_t seed, const Defects& defects, const std::string& name) {
    SentenceReader reader(name + tests::replayCommand(seed));
    tests::RunSettings settings;
    settings.defects = defects;
    settings.afterwards = 300;
    settings.listener = [&reader](const Event& event, const Cluster& after) { reader.read(event, after); };
    tests::randomRun(seed, settings);
    return reader.events();
}

} // namespace

TEST(Truth, HoldsForEverySentenceOfRunsWithManyFaults) {
    std::size_t events = 0;
    for (std::uint64_t seed = 1; seed <= tests::runsHere(60) && !testing::Test::HasFailure(); ++seed)
        events += readRun(seed, {}, "") + readRun(tests::Weather::kFirstNewSeed + seed, {}, "");
    EXPECT_GT(events, tests::runsHere(50'000));
}

TEST(Truth, HoldsForEverySentenceWhateverRuleIsLeftOut) {
    for (std::size_t i = 0; i < kDefects; ++i) {
        for (std::uint64_t seed = 1; seed <= tests::runsHere(3) && !testing::Test::HasFailure(); ++seed)
            readRun(seed * kDefects + i, Defects(static_cast<Defect>(i)), "defect " + std::to_string(i) + ", ");
    }
}

TEST(Truth, HoldsForEverySentenceOfEveryShippedRun) {
    for (const auto& file : filesIn(std::string(tests::resourcesFolder()) + "/scenarios", ".raft")) {
        SCOPED_TRACE(file.stem().string());
        SentenceReader reader(file.stem().string());
        play(contentOf(file), [&reader](const Event& event, const Cluster& after) { reader.read(event, after); });
    }
}

TEST(Truth, HoldsForEverySentenceOfEveryPreset) {
    for (std::size_t preset = 0; preset < presetNames().size(); ++preset) {
        for (std::uint64_t seed = 1; seed <= 6 && !testing::Test::HasFailure(); ++seed) {
            if (!tests::isPairTried(preset, seed, 2))
                continue;
            ClusterConfiguration configuration = ClusterConfiguration::ofSize(2 + seed % 4, seed);
            configuration.options = presetAt(preset);
            configuration.load.clients = 3;
            configuration.load.reads = 30;
            configuration.load.readMode = static_cast<ReadMode>(seed % 4);
            configuration.weather = {.crashes = 150, .cuts = 300, .losses = 300, .pauses = 100, .repair = 300'000};
            SentenceReader reader(std::string(presetNames()[preset]) + ", seed " + number(seed));
            Timeline timeline(configuration);
            timeline.setListener([&reader](const Event& event, const Cluster& after) { reader.read(event, after); });
            timeline.seek(3'000);
            EXPECT_GT(reader.events(), 2'000U);
        }
    }
}

} // namespace raft
