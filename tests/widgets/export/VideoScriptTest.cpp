// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/Sizes.h"
#include "widgets/export/VideoPlanning.h"
#include "widgets/shipped/Shipped.h"

#include <QRegularExpression>
#include <gtest/gtest.h>

#include <QRegularExpression>
#include <algorithm>
#include <random>

// Videos that narrate a run with its captions.

namespace raftarium {

class VideoScriptTest : public testing::Test {
protected:
    static constexpr int kRate = 30;

    void open(raft::Scenario scenario, const ExportSettings& chosen = {}) {
        run = std::move(scenario);
        settings = chosen;
        const auto goesOn = [](double /*share*/) { return true; };
        auto opened = ExportSource::make(run, settings, goesOn);
        ASSERT_TRUE(opened) << opened.error().message();
        source = std::move(*opened);
        auto planned = videoOf(*source, settings, *formatOf(QStringLiteral("a.mp4")), goesOn);
        ASSERT_TRUE(planned) << planned.error().message();
        video = std::move(*planned);
    }
    void open(const char* name, const ExportSettings& chosen = {}) {
        open(*shippedScenario(QLatin1String(name)), chosen);
    }
    /// A run without captions: a leader, its crash, and another leader.
    static raft::Scenario plainRun() {
        return *raft::readScenario(R"({"format": "raftarium", "version": "1.0", "title": "A crash",
            "cluster": {"servers": 3, "seed": 7}, "actions": [
                {"do": "timeout", "server": 1},
                {"when": {"role": "leader"}, "do": "submit", "server": 1, "command": "set x 1"},
                {"when": {"elapsed": 200}, "do": "stop", "server": 1},
                {"when": {"role": "leader"}, "do": "expect", "server": 1, "stopped": true}]})");
    }
    [[nodiscard]] double seconds() const { return static_cast<double>(video.frames.size()) / kRate; }
    /// How many seconds each text is shown.
    [[nodiscard]] std::vector<double> stays() const {
        std::vector<double> found(video.texts.size(), 0);
        for (const scene::VideoFrame& frame : video.frames)
            found.at(frame.text - 1) += frame.isSilent ? 0 : 1.0 / kRate;
        return found;
    }
    [[nodiscard]] bool says(const std::string& text) const {
        return std::any_of(video.texts.begin(), video.texts.end(),
                           [&text](const scene::SheetText& each) { return each.main == text; });
    }

    /// Holds what a text says about leaders, crashes and links against the cluster, and counts those claims.
    static int checkedClaims(const std::string& text, const raft::Cluster& cluster) {
        static const QRegularExpression claim(
            R"(S(\d) (?:(?:leads|wins) term (\d+)|(crashes|crashed)|restarts)|(network splits)|network heals)");
        // A text can tell that a server crashes and then restarts.
        QMap<QString, QRegularExpressionMatch> latest;
        for (const auto& found : claim.globalMatch(
                 QString::fromStdString(text).replace(QRegularExpression(R"((S\d)( [^.]*\.) It )"), "\\1\\2 \\1 ")))
            latest[found.captured(1)] = found;
        int count = 0;
        for (const auto& found : latest) {
            ++count;
            if (!found.hasCaptured(1)) {
                EXPECT_EQ(cluster.network().hasCuts(), found.hasCaptured(4)) << text;
                continue;
            }
            const raft::Host& host = *cluster.findHost(found.captured(1).toUInt());
            const raft::ServerState& state = host.server.state();
            EXPECT_EQ(host.stopped, found.hasCaptured(3)) << text;
            EXPECT_TRUE(!found.hasCaptured(2) || (state.role == raft::Role::leader &&
                                                  state.persistent.currentTerm == found.captured(2).toUInt()))
                << text;
        }
        return count;
    }

    raft::Scenario run;
    ExportSettings settings;
    std::unique_ptr<ExportSource> source;
    scene::VideoScript video;
};

TEST_F(VideoScriptTest, EveryShippedScenarioTakesTwentyToFortySeconds) {
    ExportSettings chosen;
    chosen.videoContent = VideoContent::story;
    for (const QString& name : shippedScenarios()) {
        open(*shippedScenario(name), chosen);
        EXPECT_GE(seconds(), 19.9) << name.toStdString();
        EXPECT_LE(seconds(), 40.1) << name.toStdString();
    }
}

TEST_F(VideoScriptTest, EveryTextStaysUntilItIsRead) {
    for (const QString& name : shippedScenarios()) {
        open(*shippedScenario(name));
        const std::vector<double> all = stays();
        for (std::size_t i = 0; i < all.size(); ++i) {
            const std::string& text = video.texts[i].main;
            const auto words = static_cast<double>(std::count(text.begin(), text.end(), ' ') + 1);
            // A difference of one frame is not visible.
            EXPECT_GE(all[i], std::max(1.5, 0.3 * words) - 1.5 / kRate) << name.toStdString() << ": " << text;
        }
    }
}

TEST_F(VideoScriptTest, ForeignTextsGetEnoughReadingTime) {
    EXPECT_GT(scene::readingTime("リーダーは過半数がなければコミットできない"), 3);
    raft::Scenario plain = plainRun();
    plain.branches.front().steps.push_back({{}, raft::BookmarkStep{""}});
    open(plain);
    EXPECT_TRUE(std::all_of(video.texts.begin(), video.texts.end(), [](const auto& each) {
        return !each.main.empty();
    })) << "a bookmark without a caption is no text";
}

TEST_F(VideoScriptTest, ItBeginsWithALeaderUnlessTheElectionIsItsSubject) {
    open("minority-leader");
    EXPECT_EQ(source->timeline().history().stateAfter(video.from).leader(), 1U);
    EXPECT_EQ(video.texts[1].main, "S1 wins term 1 with the votes of S4 and S5.");
    for (const char* name : {"first-election", "split-vote"}) {
        open(name);
        EXPECT_EQ(video.from, 0U) << name;
    }
    ExportSettings chosen;
    chosen.from = ExportPlace{2, 0};
    open("minority-leader", chosen);
    EXPECT_EQ(video.from, 2U) << "exactly where the author wants";
}

TEST_F(VideoScriptTest, RepetitionIsLeftOut) {
    open("deaf-leader");
    const raft::Time told =
        source->timeline().history().timeAfter(video.to) - source->timeline().history().timeAfter(video.from);
    ASSERT_GT(told, 1'900'000) << "two seconds, with a heartbeat every 50 ms";
    ASSERT_GT(video.hidden.size(), 50U);
    const scene::SheetLook look = source->look({960, 540}, {scene::Part::stage});
    std::size_t most = 0;
    for (std::size_t i = 0; i < video.frames.size(); i += 5) {
        const scene::Sheet sheet = source->frame(video, i, look);
        std::set<std::uint64_t> shown;
        for (const scene::HitShape& hit : sheet.find(scene::Part::stage)->picture.hits) {
            if (hit.id.subject == scene::Subject::message)
                shown.insert(hit.id.number);
        }
        for (const raft::InFlight& flight : source->timeline().present().inFlight()) {
            const bool isHidden = video.hidden.contains({flight.cause, flight.message->to});
            EXPECT_FALSE(isHidden && shown.contains(flight.id)) << i;
        }
        most = std::max(most, shown.size());
    }
    EXPECT_GT(most, 0U) << "messages that bring something are shown";
}

TEST_F(VideoScriptTest, ItEndsWithHowThingsStand) {
    const auto endOf = [this](const char* name) {
        open(name);
        return video.texts.back().below;
    };
    EXPECT_EQ(endOf("minority-leader"), "S3 leads term 2, and x is 2.");
    EXPECT_TRUE(endOf("deaf-leader").starts_with("S1 still leads, but with only 1 of 3 servers it cannot commit new"));
    EXPECT_TRUE(endOf("half-is-enough").starts_with("Election Safety is broken."));
    EXPECT_TRUE(endOf("needless-snapshots").starts_with("S2 leads term 2"));
    EXPECT_NE(video.texts.back().below.find("S1 acts as leader, too."), std::string::npos);
}

TEST_F(VideoScriptTest, TurningPointsAreNarratedWhereNoCaptionApplies) {
    open("minority-leader");
    std::string all;
    for (const scene::SheetText& text : video.texts)
        all += text.main + "\n";
    for (const char* text : {"The network splits", "S3 wins term 2", "The network heals."})
        EXPECT_NE(all.find(text), std::string::npos) << all;
    open("acknowledgements");
    for (const scene::SheetText& text : video.texts)
        EXPECT_EQ(text.main.find("AppendEntries"), std::string::npos) << "a means of the scenario: " << text.main;
}

TEST_F(VideoScriptTest, ItOpensWithItsTitleOverTheMostTellingMoment) {
    open("minority-leader");
    const scene::VideoFrame& first = video.frames.front();
    EXPECT_EQ(video.texts[first.text - 1].main, run.title);
    EXPECT_TRUE(first.isSettled) << "without messages that were just lost";
    const raft::Cluster shown = source->timeline().history().stateAfter(first.events);
    EXPECT_TRUE(shown.network().hasCuts());
    EXPECT_EQ(shown.server(1).role, raft::Role::leader);
    EXPECT_EQ(shown.server(3).role, raft::Role::leader);
    ExportSettings chosen;
    chosen.preview = ExportPlace{30, 0};
    open("minority-leader", chosen);
    EXPECT_EQ(video.frames.front().events, 30U);
}

TEST_F(VideoScriptTest, ItHasExactlyTheLengthThatIsAskedFor) {
    ExportSettings chosen;
    chosen.videoContent = VideoContent::story;
    for (const double wanted : {25.0, 60.0}) {
        chosen.length = wanted;
        open("minority-leader", chosen);
        EXPECT_EQ(seconds(), wanted);
        EXPECT_TRUE(says("x=9 is on two of five servers: it waits"));
    }
    chosen.length = 5;
    const auto goesOn = [](double /*share*/) { return true; };
    const auto planned = videoOf(*source, chosen, *formatOf(QStringLiteral("a.mp4")), goesOn);
    ASSERT_FALSE(planned) << "nobody could read that";
    EXPECT_NE(planned.error().message().find("allowed: "), std::string::npos);
}

TEST_F(VideoScriptTest, RandomRunsNameEveryActionAndSayNothingFalse) {
    using namespace raft::action;
    int claims = 0;
    for (std::uint32_t seed = 1; seed <= tests::runsHere(60); ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        std::mt19937 random(seed);
        raft::Timeline made(raft::ClusterConfiguration::ofSize(5, seed));
        for (int i = 0; i < 12; ++i) {
            made.seek(made.moment().events + random() % 3 * 25);
            const auto server = static_cast<raft::ServerId>(1 + random() % 5);
            const std::array<raft::Action, 6> actions{
                Stop{server},          Restart{server}, Timeout{server},
                Partition{{{server}}}, HealAll{},       Submit{*raft::Command::parse("set x 1"), server}};
            if (const raft::Action& action = actions[random() % actions.size()]; made.present().check(action)) {
                ASSERT_TRUE(made.act(action));
            }
        }
        open(raft::recordingOf(made));
        raft::Timeline& timeline = source->timeline();
        std::map<raft::EventIndex, std::string> told;
        const std::vector<double> stay = stays();
        for (std::size_t i = 1; i < video.frames.size(); ++i) {
            const scene::VideoFrame& frame = video.frames[i];
            if (frame.text != video.frames[i - 1].text && stay[frame.text - 1] > 1.45)
                told[frame.events] += video.texts[frame.text - 1].main + video.texts[frame.text - 1].below;
            timeline.seek(frame.events);
            claims += frame.isSilent ? 0 : checkedClaims(video.texts[frame.text - 1].main, timeline.present());
        }
        // The first election may be over when the video begins.
        for (raft::EventIndex event = video.from; event < source->to(); ++event) {
            const raft::EventRecord record = timeline.history().record(event);
            const raft::PlacedAction* placed = timeline.history().actionAt(event);
            const std::string name = "S" + std::to_string(record.server);
            const std::string words = (record.marks & raft::mark::kLeader) != 0 ? "wins term"
                                      : !placed                                 ? ""
                                      : placed->action.is<Stop>()               ? "go(es)? down|crash"
                                      : placed->action.is<Restart>()            ? "restart"
                                      : placed->action.is<Partition>()          ? "cuts off"
                                      : placed->action.is<HealAll>()            ? "network heals"
                                      : placed->action.is<Submit>()             ? "x=1"
                                                                                : "";
            // Steps that follow each other at once are told together.
            const auto next = told.upper_bound(event);
            const auto saysIt = [&](const auto& each) {
                return QString::fromStdString(each.second)
                           .contains(QRegularExpression(QString::fromStdString(words))) &&
                       (placed || each.second.find(name + " wins") != std::string::npos ||
                        each.second.find(name + " times out, and wins") != std::string::npos);
            };
            EXPECT_TRUE(words.empty() || std::any_of(next, told.end(), saysIt))
                << words << ", event " << event << ": " << testing::PrintToString(told);
        }
    }
    EXPECT_GT(claims, 0);
}

TEST_F(VideoScriptTest, TheCaptionsOfFigure8EndWhenTheyAreOvertaken) {
    for (const auto content : {std::optional<VideoContent>(), std::optional(VideoContent::story)}) {
        ExportSettings chosen;
        chosen.videoContent = content;
        open("figure-8", chosen);
        int claims = 0;
        for (const scene::VideoFrame& frame : video.frames) {
            source->timeline().seek(frame.events);
            claims +=
                frame.isSilent ? 0 : checkedClaims(video.texts[frame.text - 1].main, source->timeline().present());
        }
        EXPECT_GT(claims, 100);
        EXPECT_EQ(source->captionAt(source->momentOf(video, 0)).substr(0, 3), "(c)") << "which the title is about";
    }
}

TEST_F(VideoScriptTest, ACaptionWithoutAnyEventIsAStory) {
    raft::Scenario still = plainRun();
    still.branches.front().steps = {{{}, raft::BookmarkStep{"Who will win?"}}};
    open(still);
    EXPECT_TRUE(says("Who will win?"));
}

TEST_F(VideoScriptTest, RandomFaultsAreNotTakenForActionsOfTheUser) {
    open(*raft::readScenario(R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 5, "seed": 3,
        "weather": "storm"}, "actions": [{"at": 20000, "do": "expect", "servers": "all"}]})"));
    EXPECT_LT(video.texts.size(), source->timeline().history().actions().size());
}

TEST_F(VideoScriptTest, TheOldOptionsGiveWhatTheyGave) {
    ExportSettings chosen;
    chosen.captionPause = 0.5;
    open("minority-leader", chosen);
    scene::VideoPlan plan;
    plan.to = source->to();
    plan.speed = source->speed();
    plan.captionPause = 0.5;
    plan.captions = source->captions();
    EXPECT_EQ(video.frames, scene::framesOf(source->timeline(), plan));
    chosen = {};
    chosen.eventTakes = 0.1;
    open("minority-leader", chosen);
    plan.eventTakes = 0.1;
    plan.captionPause = 2;
    EXPECT_EQ(video.frames, scene::framesOf(source->timeline(), plan));
}

} // namespace raftarium
