// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/SheetMaker.h"

#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/system/Files.h"
#include "tests/Places.h"
#include "tests/support/scene/PictureChecks.h"
#include "widgets/scene/picture/InterMeasure.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/sheet/Svg.h"
#include "widgets/scene/sheet/Video.h"

#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <set>

// Sheets, and the videos that are made of them.

namespace scene {

/// A scenario of the gallery.
static raft::Scenario shipped(const std::string& name) {
    const auto text = raft::loadFile(std::string(tests::resourcesFolder()) + "/scenarios/" + name + ".raft");
    EXPECT_TRUE(text.has_value()) << name;
    return *raft::readScenario(*text);
}

class SheetTest : public testing::Test {
protected:
    void open(const std::string& name) {
        const raft::Scenario scenario = shipped(name);
        timeline.emplace(scenario.cluster);
        raft::run(scenario, *timeline);
        timeline->switchTo(raft::kMainBranch);
        timeline->seek(timeline->history().known());
        maker.emplace(*timeline, pace, measure, words);
    }
    Sheet sheet(Size size) {
        look.size = size;
        return maker->sheet(look, {"A title", "a note", "A hint for whoever reads this", {}});
    }
    /// Everything that is wrong with a sheet.
    static std::string problemsOf(const Sheet& sheet) {
        Problems problems;
        for (const PlacedPicture& each : sheet.parts) {
            const std::string part = partNames()[static_cast<std::size_t>(each.part)];
            for (const auto& check : {whatLeaves, whatOverlaps, whatIsHardToRead, whatIsHardToHit}) {
                for (const std::string& problem : check(each.picture))
                    problems.push_back(part + ": " + problem);
            }
            if (!Rect{0, 0, sheet.size.width + 0.01, sheet.size.height + 0.01}.contains(each.place))
                problems.push_back(part + " leaves the sheet");
            for (const PlacedPicture& other : sheet.parts) {
                if (&other != &each && other.place.grown(-0.01).intersects(each.place))
                    problems.push_back(part + " lies on another part");
            }
        }
        return joined(problems);
    }

    InterMeasure measure;
    Words words;
    Pace pace;
    std::optional<raft::Timeline> timeline;
    std::optional<SheetMaker> maker;
    SheetLook look;
};

TEST_F(SheetTest, EveryPartIsLegibleWhateverTheProportions) {
    look.parts = {Part::title, Part::stage, Part::sentence, Part::captions, Part::logs, Part::strip, Part::controls};
    for (const char* name : {"log-replication", "minority-leader"}) {
        open(name);
        for (const Size size : {Size{914, 621}, Size{800, 580}, Size{390, 844}, Size{360, 640}, Size{960, 540},
                                Size{1280, 720}, Size{540, 960}, Size{1920, 1080}}) {
            const Sheet shown = sheet(size);
            EXPECT_EQ(problemsOf(shown), "") << name << " " << size.width << "x" << size.height;
            // On a small phone, the stage and the words leave no room for the logs.
            const bool isSmall = size.width < 380;
            for (const Part part : {isSmall ? Part::stage : Part::logs, Part::title, Part::stage, Part::sentence,
                                    Part::strip, Part::controls})
                EXPECT_NE(shown.find(part), nullptr)
                    << partNames()[static_cast<std::size_t>(part)] << " " << size.width;
        }
    }
}

TEST_F(SheetTest, TheStageWins) {
    const Parts page{Part::title, Part::stage, Part::sentence, Part::captions, Part::logs, Part::strip, Part::controls};
    const Parts video{Part::stage, Part::sentence, Part::logs, Part::strip, Part::spaceTime};
    open("minority-leader");
    for (const Size size : {Size{960, 540}, Size{540, 960}, Size{320, 568}, Size{320, 480}, Size{480, 360},
                            Size{400, 400}, Size{600, 360}, Size{600, 400}, Size{844, 390}}) {
        const bool isVideo = size.width * size.height > 500'000;
        look.parts = isVideo ? video : page;
        const Sheet shown = sheet(size);
        const std::string name = std::to_string(size.width) + " x " + std::to_string(size.height);
        // Nothing in a video needs to be clickable.
        if (!isVideo) {
            EXPECT_EQ(problemsOf(shown), "") << name;
        }
        const PlacedPicture* stage = shown.find(Part::stage);
        ASSERT_NE(stage, nullptr) << name;
        EXPECT_GE(stage->place.height, 0.4 * size.height) << name;
        std::set<std::string> texts;
        for (const Primitive* each : textsOf(stage->picture, [](LayerKind) { return true; }))
            texts.insert(std::get<Text>(each->shape).text);
        for (const char* server : {"S1", "S2", "S3", "S4", "S5"})
            EXPECT_EQ(texts.count(server), 1U) << name << " " << server;
    }
}

TEST_F(SheetTest, AllLogsOfFigure7FitAPhone) {
    open("figure-7");
    look.parts = {Part::logs, Part::sentence, Part::strip, Part::controls};
    const Sheet phone = sheet({390, 422});
    EXPECT_EQ(phone.find(Part::sentence), nullptr);
    for (raft::ServerId server = 1; server <= 7; ++server)
        EXPECT_NE(phone.find(Part::logs)->picture.hitShape(serverId(server)), nullptr) << server;
    EXPECT_NE(sheet({390, 700}).find(Part::sentence), nullptr);
}

TEST_F(SheetTest, ALongTitleBecomesSmallerBeforeItIsCutShort) {
    look.parts = {Part::title, Part::stage};
    open("minority-leader");
    const std::string title = "A leader without a majority commits nothing";
    const auto shown = [&](double width) {
        look.size = {width, 844};
        const Sheet all = maker->sheet(look, {title, {}, {}, {}});
        return std::get<Text>(textsOf(all.find(Part::title)->picture, [](LayerKind) { return true; }).at(0)->shape);
    };
    EXPECT_EQ(shown(390).text, title);
    EXPECT_LT(shown(390).font.size, shown(800).font.size);
    EXPECT_NE(shown(200).text, title);
    EXPECT_GE(shown(200).font.size, 14);
}

TEST_F(SheetTest, APartThatIsAloneFillsTheSheet) {
    open("log-replication");
    for (const Part part : {Part::stage, Part::logs, Part::spaceTime}) {
        look.parts = {part};
        const Sheet shown = sheet({640, 400});
        ASSERT_EQ(shown.parts.size(), 1U);
        EXPECT_EQ(shown.parts[0].place, (Rect{0, 0, 640, 400}));
        EXPECT_FALSE(shown.parts[0].picture.layers.empty());
    }
}

TEST_F(SheetTest, AThingIsFoundWhereItIsDrawn) {
    open("log-replication");
    look.parts = {Part::stage, Part::strip, Part::controls};
    const Sheet shown = sheet({900, 600});
    for (const PlacedPicture& placed : shown.parts) {
        for (const HitShape& hit : placed.picture.hits) {
            const Point middle = bounds(hit).center() + Point{placed.place.x, placed.place.y};
            const auto found = shown.hitTest(middle);
            ASSERT_TRUE(found.has_value());
            EXPECT_EQ(found->part, placed.part);
        }
    }
    EXPECT_FALSE(shown.hitTest({-5, 10}).has_value());
}

TEST_F(SheetTest, AVideoLastsAsLongAsItsSpeedSays) {
    open("log-replication");
    const raft::EventIndex last = timeline->history().known();
    const double seconds = static_cast<double>(timeline->history().knownTime()) / 1e6;
    VideoPlan plan{0, last, 30, 0.1, false, 0, 0, {}};
    const std::vector<VideoFrame> frames = framesOf(*timeline, plan);
    EXPECT_NEAR(static_cast<double>(frames.size()), seconds / 0.1 * 30, 3);
    EXPECT_EQ(frames.front(), (VideoFrame{0, 0, 0.1}));
    EXPECT_EQ(frames.back().events, last);
    EXPECT_TRUE(std::is_sorted(frames.begin(), frames.end(),
                               [](const VideoFrame& a, const VideoFrame& b) { return a.time < b.time; }));
    EXPECT_EQ(framesOf(*timeline, plan), frames) << "the same video every time";
}

TEST_F(SheetTest, EachEventCanTakeTheSameTime) {
    open("log-replication");
    const std::vector<VideoFrame> frames = framesOf(*timeline, {10, 30, 10, 0.02, true, 0.5, 0, {}});
    EXPECT_EQ(frames.size(), 1 + 20 * 5 + 1U);
    for (raft::EventIndex event = 11; event < 30; ++event)
        EXPECT_EQ(
            std::count_if(frames.begin(), frames.end(), [event](const VideoFrame& f) { return f.events == event; }), 5)
            << event;
}

TEST_F(SheetTest, AVideoPausesWhereACaptionBegins) {
    open("log-replication");
    VideoPlan plan{0, timeline->history().known(), 20, 0.05, true, 0, 0, {}};
    const std::size_t without = framesOf(*timeline, plan).size();
    plan.captionPause = 1.5;
    plan.captions = {12, 20};
    const std::vector<VideoFrame> frames = framesOf(*timeline, plan);
    // Two pauses at captions, and one at the end, which has one frame anyway.
    EXPECT_EQ(frames.size(), without + 3 * 30 - 1);
    for (const raft::EventIndex caption : plan.captions)
        EXPECT_GE(std::count_if(frames.begin(), frames.end(), [&](const VideoFrame& f) { return f.events == caption; }),
                  30);
}

TEST_F(SheetTest, AVideoHasTheRequestedLength) {
    open("log-replication");
    VideoPlan plan;
    plan.to = timeline->history().known();
    for (const double eventTakes : {0.0, 0.5}) {
        plan.eventTakes = eventTakes;
        for (const std::size_t wanted : {300U, 900U, 1'501U}) {
            const std::vector<VideoFrame> frames = framesOfLength(*timeline, plan, wanted);
            ASSERT_EQ(frames.size(), wanted) << eventTakes;
            EXPECT_EQ(frames.back().events, plan.to);
            const auto moved = std::count_if(frames.begin() + 1, frames.end(), [&frames](const VideoFrame& frame) {
                return frame.time != (&frame - 1)->time && &frame != frames.data();
            });
            EXPECT_GT(static_cast<double>(moved), 0.6 * static_cast<double>(wanted) - 75) << "it does not just stand";
        }
        EXPECT_NE(framesOfLength(*timeline, plan, 10).size(), 10U) << "no speed is so fast";
    }
}

TEST_F(SheetTest, PartsKeepTheirSizeWhileLogsGrow) {
    raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(5, 7);
    configuration.load = 20;
    timeline.emplace(configuration);
    timeline->seek(300);
    maker.emplace(*timeline, pace, measure, words);
    look.theme = makeTheme(ThemeKind::light);
    for (const Size size : {Size{960, 540}, Size{540, 960}, Size{914, 621}}) {
        maker->keepRoom(0, 300);
        std::set<std::pair<double, double>> stages;
        std::set<std::pair<double, double>> tables;
        for (raft::EventIndex events = 0; events <= 300; events += 10) {
            timeline->seek(events);
            const Sheet shown = sheet(size);
            stages.emplace(shown.find(Part::stage)->place.width, shown.find(Part::stage)->place.height);
            tables.emplace(shown.find(Part::logs)->place.width, shown.find(Part::logs)->place.height);
        }
        EXPECT_EQ(stages.size(), 1U) << size.width;
        EXPECT_EQ(tables.size(), 1U) << size.width;
    }
}

/// Whether a picture has an empty row of committed entries.
static bool hasEmptyRow(const Picture& picture) {
    bool hasName = false;
    bool hasEntry = false;
    for (const Layer& layer : picture.layers) {
        for (const Primitive& each : layer.primitives) {
            const auto* text = std::get_if<Text>(&each.shape);
            hasName = hasName || (text && text->text == "Committed");
            hasEntry = hasEntry || (each.id.subject == Subject::committed && each.id.number > 0);
        }
    }
    return hasName && !hasEntry;
}

TEST_F(SheetTest, CommittedEntriesAreShownHoweverLongTheirCommandsAre) {
    std::string actions;
    for (int i = 1; i <= 14; ++i)
        actions +=
            (i == 1 ? R"({"when": {"role": "leader"})" : R"(, {"when": {"committed": )" + std::to_string(i - 1) + "}") +
            R"(, "do": "submit", "server": "leader", "command": "set account)" + std::to_string(i) + ' ' +
            std::to_string(i * 1'000) + "\"}";
    for (const int servers : {3, 5, 7}) {
        const auto scenario =
            raft::readScenario(R"({"format": "raftarium", "version": "1.0", "cluster": {"seed": 7, "servers": )" +
                               std::to_string(servers) + R"(}, "actions": [)" + actions + "]}");
        ASSERT_TRUE(scenario) << scenario.error().front().message();
        timeline.emplace(scenario->cluster);
        raft::run(*scenario, *timeline);
        maker.emplace(*timeline, pace, measure, words);
        const raft::EventIndex known = timeline->history().known();
        for (raft::EventIndex events = 0; events <= known; ++events) {
            timeline->seek(events);
            if (timeline->present().committed().lastIndex() == 0)
                continue;
            for (const Size size : {Size{960, 540}, Size{540, 540}, Size{540, 960}}) {
                for (const PlacedPicture& part : sheet(size).parts)
                    EXPECT_FALSE(hasEmptyRow(part.picture)) << servers << " " << events << " " << size.width;
            }
        }
    }
}

TEST_F(SheetTest, ALeaderThatAppendsInVainHidesNothingThatIsCommitted) {
    std::string appends;
    for (int i = 0; i < 40; ++i)
        appends += R"(, {"do": "submit", "server": 1, "command": "set x 2"})";
    const auto scenario = raft::readScenario(R"({
        "format": "raftarium", "version": "1.0",
        "cluster": {"servers": 3, "seed": 7, "timing": {"electionTimers": "manual"}},
        "actions": [
            {"do": "timeout", "server": 1},
            {"when": {"role": "leader"}, "do": "submit", "server": 1, "command": "set x 1"},
            {"when": {"committed": 1}, "do": "partition", "groups": [[1], [2, 3]]})" +
                                             appends + "]}");
    ASSERT_TRUE(scenario) << scenario.error().front().message();
    timeline.emplace(scenario->cluster);
    raft::run(*scenario, *timeline);
    timeline->seek(timeline->history().known());
    maker.emplace(*timeline, pace, measure, words);
    ASSERT_EQ(timeline->present().committed().lastIndex(), 1U);
    ASSERT_GT(timeline->present().server(1).persistent.log.lastIndex(), 40U);

    const Sheet shown = sheet({960, 540});

    ASSERT_NE(shown.find(Part::logs), nullptr);
    EXPECT_FALSE(hasEmptyRow(shown.find(Part::logs)->picture));
}

TEST_F(SheetTest, OnPaperTermsAreDistinguishableWithoutColours) {
    look.theme = makeTheme(ThemeKind::paper);
    for (const Color text : {look.theme.ink, look.theme.soft, look.theme.danger, look.theme.accent})
        EXPECT_GE(contrast(text, look.theme.stage), 4.5);
    Picture terms{{800, 100}, look.theme.stage, {}, {}};
    Sketch sketch(look.theme, measure);
    for (std::size_t term = 1; term <= kTermColors; ++term) {
        const double left = static_cast<double>(term - 1) * 100;
        sketch.show({Subject::entry, 1, 0, term});
        sketch.box({left, 0, 80, 80}, 5, look.theme.term(term).fill, {look.theme.ink, 1, {}});
        sketch.centeredText({left + 40, 40}, std::to_string(term), {24, Weight::bold}, look.theme.term(term).ink);
    }
    terms.layers.push_back(std::move(sketch).layer(LayerKind::bodies, true));

    const Picture printed = hatched(terms, look.theme);

    // What a term looks like: its lines from its middle, and its grey.
    std::map<std::size_t, std::string> looks;
    for (const Primitive& each : printed.layers[0].primitives) {
        const double left = static_cast<double>(each.id.number - 1) * 100;
        const auto* line = std::get_if<Polyline>(&each.shape);
        if (line) {
            const Rect place = bounds(each);
            EXPECT_TRUE((Rect{left, 0, 80, 80}.contains(place))) << each.id.number << " leaves its shape";
            const double angle = angleOf(line->points[1] - line->points[0]);
            looks[each.id.number] +=
                std::to_string(std::lround(angle * 10)) + (each.stroke.dash[1] > 0 ? "dots " : " ");
        }
    }
    std::vector<std::string> seen;
    for (std::size_t term = 1; term <= kTermColors; ++term) {
        const double light = luminance(look.theme.term(term).fill);
        const std::string tone =
            looks.count(term) != 0 ? looks[term] : "tone " + std::to_string(std::lround(light * 6));
        EXPECT_EQ(std::count(seen.begin(), seen.end(), tone), 0) << term << " looks like another: " << tone;
        seen.push_back(tone);
        const double next = luminance(look.theme.term(term + 1).fill);
        EXPECT_GT(std::max(light, next) / (std::min(light, next) + 0.05), 1.25) << term << " and the next one";
        EXPECT_GE(contrast(look.theme.term(term).fill, look.theme.term(term).ink), 4.5) << term;
    }
    open("minority-leader");
    for (const PlacedPicture& part : sheet({960, 540}).parts) {
        for (const Layer& layer : part.picture.layers) {
            EXPECT_EQ(layer.key, layerKey(layer.primitives));
            for (const Primitive& each : layer.primitives) {
                for (const Color color : {each.fill, each.stroke.color})
                    EXPECT_TRUE(color.red == color.green && color.green == color.blue);
            }
        }
    }
}

TEST_F(SheetTest, SvgHasRealTextAndTheNamesOfThings) {
    open("log-replication");
    look.parts = {Part::stage};
    const Sheet shown = sheet({640, 400});
    const std::string text =
        svg(shown, {"Five < six & \"so\"", [this](const Sheet::Hit& hit) { return maker->describe(hit, {}); }, {}});
    EXPECT_NE(text.find("<title>Five &lt; six &amp; &quot;so&quot;</title>"), std::string::npos);
    EXPECT_NE(text.find(">leader</text>"), std::string::npos);
    EXPECT_NE(text.find("<title>S1, "), std::string::npos);
    EXPECT_EQ(text.find("nan"), std::string::npos);
}

TEST_F(SheetTest, AnSvgCanBeEdited) {
    open("log-replication");
    timeline->seek(12);
    look.parts = {Part::stage};
    const Sheet shown = sheet({960, 540});
    SvgWords how;
    how.idOf = [this](const Sheet::Hit& hit) { return maker->nameOf(hit); };
    const std::string text = svg(shown, how);
    for (const char* id : {"stage", "server-S1", "entry-S1-2", "message-AppendEntries-S1-S2", "link-S1-S2"})
        EXPECT_NE(text.find(" id=\"" + std::string(id) + "\""), std::string::npos) << id;
    std::multiset<std::string> ids;
    for (std::size_t at = text.find(" id=\""); at != std::string::npos; at = text.find(" id=\"", at + 1))
        ids.insert(text.substr(at + 5, text.find('"', at + 5) - at - 5));
    EXPECT_EQ(ids.size(), std::set<std::string>(ids.begin(), ids.end()).size()) << "each stands for one group";
    // A longer word keeps its shape, and its place in the middle of the disc.
    EXPECT_EQ(text.find("textLength"), std::string::npos);
    EXPECT_EQ(text.find("<tspan"), std::string::npos);
    EXPECT_NE(text.find("text-anchor=\"middle\" fill=\"#101418\">leader</text>"), std::string::npos);
}

} // namespace scene
