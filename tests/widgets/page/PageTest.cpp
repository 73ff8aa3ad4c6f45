// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/Page.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"

#include "raftcore/files/ScenarioFile.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/files/reports/StateJson.h"
#include "raftcore/system/Files.h"
#include "tests/Places.h"
#include "widgets/page/DrawList.h"
#include "widgets/page/Requests.h"
#include "widgets/scene/picture/InterMeasure.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <filesystem>

// What a reader can do with an exported page, without a browser.

namespace scene {

class PageTest : public testing::Test {
protected:
    void open(const PageSettings& settings = {}) {
        page = std::make_unique<Page>(*raft::readScenario(run()), settings, measure, words);
    }
    void openFreeCluster(const PageSettings& settings) {
        const auto free = raft::readScenario(R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 5},
            "actions": [{"do": "timeout", "server": 1}, {"at": 100, "do": "submit", "server": "leader", "command": "set x 1"}]})");
        page = std::make_unique<Page>(free.value(), settings, measure, words);
    }
    static std::string run() {
        return *raft::loadFile(std::string(tests::resourcesFolder()) + "/scenarios/log-replication.raft");
    }
    void playToTheEnd() {
        page->play();
        for (int frames = 0; frames < 100'000 && page->isPlaying(); ++frames)
            page->tick(1.0 / 60);
        ASSERT_FALSE(page->isPlaying());
    }
    [[nodiscard]] raft::EventIndex events() const { return page->timeline().moment().events; }
    /// Presses the middle of a thing on a part of the sheet.
    std::optional<Id> press(Part part, const Id& id) {
        const PlacedPicture& placed = *page->sheet().find(part);
        const Point middle = bounds(*placed.picture.hitShape(id)).center() + Point{placed.place.x, placed.place.y};
        return page->press({part, id}, middle);
    }

    InterMeasure measure;
    Words words;
    std::unique_ptr<Page> page;
};

TEST_F(PageTest, PlayTellsEachStepAndHurriesThroughTheAuthorsPauses) {
    openFreeCluster({.to = 900, .steps = {{10, "First"}, {800, "Much later"}}});
    page->play();
    std::map<std::string, int> frames;
    int all = 0;
    for (; page->isPlaying() && all < 10'000; ++all) {
        frames[page->sentence()] += events() == 10 || events() == 800 ? 1 : 0;
        page->tick(0.1);
    }
    EXPECT_EQ(events(), 900U);
    EXPECT_GE(std::min(frames["First"], frames["Much later"]), 14);
    EXPECT_LT(all, 150);
}

TEST_F(PageTest, InANarrowFrameTheTableGivesWayToRolesAndTerms) {
    openFreeCluster({});
    page->setLook({.size = {680, 420}});
    page->toEnd();
    std::string texts;
    for (const Layer& layer : page->sheet().find(Part::stage)->picture.layers) {
        for (const Primitive& each : layer.primitives) {
            if (const auto* text = std::get_if<Text>(&each.shape); text && each.id == serverId(2))
                texts += text->text + "|";
        }
    }
    EXPECT_EQ(page->sheet().find(Part::logs), nullptr);
    EXPECT_TRUE(texts.find("term 1") != std::string::npos && texts.find("follower") != std::string::npos) << texts;
}

TEST_F(PageTest, AStoryEndsWhereItsAuthorSaysAndTheReaderCanContinue) {
    open({.from = 5, .to = 20});
    EXPECT_EQ(events(), 5U);
    playToTheEnd();
    EXPECT_EQ(events(), 20U);
    EXPECT_NE(page->news(), "");
    page->play();
    for (int frames = 0; frames < 600; ++frames)
        page->tick(1.0 / 60);
    EXPECT_GT(events(), 20U);
}

TEST_F(PageTest, AViewOnlyReaderCanRestartButChangeNothing) {
    open({.to = 20, .watchOnly = true});
    playToTheEnd();
    page->play();
    page->tick(1.0 / 60);
    EXPECT_LT(events(), 20U) << "it plays from the beginning";
    EXPECT_NE(page->act(raft::action::Stop{1}), "");
    EXPECT_TRUE(page->offers(serverId(1)).empty());
    EXPECT_FALSE(page->seek(21));
    EXPECT_EQ(events(), 20U);
    EXPECT_EQ(page->timeline().tree().branches().size(), 1U);
}

TEST_F(PageTest, ActingInThePastBeginsAFutureOfTheReadersOwn) {
    open();
    page->seek(20);
    const std::size_t known = page->timeline().history().known();
    EXPECT_EQ(page->act(raft::action::Stop{1}), "");
    ASSERT_EQ(page->timeline().tree().branches().size(), 2U);
    EXPECT_EQ(page->timeline().tree().branches()[0].known, known) << "the old one is as it was";
    EXPECT_NE(page->news().find("main"), std::string::npos);
    EXPECT_TRUE(page->timeline().present().findHost(1)->stopped);
    EXPECT_EQ(page->act(raft::action::Stop{1}), "S1 is already stopped");
    EXPECT_TRUE(page->undo());
    EXPECT_FALSE(page->timeline().present().findHost(1)->stopped);
    EXPECT_FALSE(page->undo()) << "what the author did stays";
    EXPECT_TRUE(page->switchTo("main"));
    EXPECT_EQ(page->timeline().history().known(), known);
}

TEST_F(PageTest, ActingAtTheEndLeavesTheMainBranchAsItWas) {
    open();
    page->toEnd();
    const raft::EventIndex end = events();
    EXPECT_EQ(page->act(raft::action::Stop{1}), "");
    EXPECT_EQ(page->timeline().tree().branches().size(), 2U);
    EXPECT_EQ(page->timeline().tree().branches()[0].known, end);
    EXPECT_TRUE(page->undo());
    EXPECT_EQ(page->timeline().moment(), (raft::Moment{raft::kMainBranch, end, page->timeline().moment().time}));
}

TEST_F(PageTest, UndoLeadsBackToTheAuthorsRun) {
    open();
    page->seek(20);
    const raft::EventIndex known = page->timeline().history().known();
    page->act(raft::action::Stop{1});
    page->act(raft::action::Stop{2});
    EXPECT_TRUE(page->undo());
    EXPECT_TRUE(page->timeline().present().findHost(1)->stopped);
    EXPECT_TRUE(page->undo());
    EXPECT_EQ(page->timeline().branch(), raft::kMainBranch);
    EXPECT_EQ(page->timeline().history().known(), known);
    EXPECT_EQ(events(), 20U);
}

TEST_F(PageTest, TheOutcomeOfAnActionIsShown) {
    open();
    page->seek(20);
    EXPECT_EQ(page->act(raft::action::Submit{raft::Command::parse("set y 5").value(), 2}), "");
    EXPECT_NE(page->news().find("S2 refuses"), std::string::npos) << page->news();
    EXPECT_NE(page->news().find("main"), std::string::npos) << page->news();
}

TEST_F(PageTest, ExplainsWhyNothingMoreHappens) {
    open();
    page->seek(20);
    page->act(raft::action::Stop{1});
    playToTheEnd();
    EXPECT_NE(page->news().find("Election timers are manual"), std::string::npos) << page->news();
    page->switchTo("main");
    page->seek(20);
    page->act(raft::action::Stop{3});
    playToTheEnd();
    EXPECT_EQ(page->news(), "Nothing more happens until you act.") << "S1 leads still";
}

TEST_F(PageTest, APressOnARowChoosesItsBranch) {
    open();
    page->setLook({{914, 621}, makeTheme(ThemeKind::light), {}, {}});
    page->seek(20);
    page->act(raft::action::Stop{1});
    const PlacedPicture strip = *page->sheet().find(Part::strip);
    // A band of the first row, which lies above the row itself.
    const auto band = std::find_if(strip.picture.hits.begin(), strip.picture.hits.end(),
                                   [](const HitShape& hit) { return hit.id.subject == Subject::band; });
    ASSERT_NE(band, strip.picture.hits.end());
    const Point place = bounds(*band).center() + Point{strip.place.x, strip.place.y};
    page->press({Part::strip, band->id}, place);
    EXPECT_EQ(page->timeline().branch(), raft::kMainBranch);
    page->switchTo("branch 1");
    const raft::Time time = page->timeline().moment().time;
    page->press({Part::strip, {}}, {strip.place.x + 14, place.y});
    EXPECT_EQ(page->timeline().branch(), raft::kMainBranch) << "by its name, too";
    EXPECT_EQ(page->timeline().moment().time, time) << "at the same time";
}

TEST_F(PageTest, OnlyPossibleActionsAreOffered) {
    open();
    page->seek(20);
    const auto labels = [this](const Id& id) {
        std::string all;
        for (const Offer& each : page->offers(id))
            all += each.label + "|";
        return all;
    };
    EXPECT_NE(labels(serverId(1)).find("Stop S1|"), std::string::npos) << labels(serverId(1));
    EXPECT_EQ(labels(serverId(1)).find("Restart"), std::string::npos);
    EXPECT_EQ(labels(linkId(1, 2)), "Cut S1–S2|");
    page->act(raft::action::Cut{1, 2, false});
    EXPECT_EQ(labels(linkId(1, 2)), "Heal S1–S2|Heal all links|");
}

/// Opens a challenge of the course as a reader of the page.
class ChallengeOnPage : public testing::Test {
protected:
    void open(const std::string& file) {
        const std::string folder = std::string(tests::resourcesFolder()) + "/";
        raft::Lesson lesson = raft::readLessons(*raft::loadFile(folder + "lessons/" + file))->front();
        lesson.parts[0].run = *raft::loadFile(folder + "scenarios/" + lesson.parts[0].scenario + ".raft");
        ask({{"do", "open"}, {"run", raft::writeLesson(lesson)}});
        ask({{"do", "look"}, {"width", 1000}, {"height", 700}, {"reducedMotion", true}});
    }
    nlohmann::json ask(const nlohmann::json& request) { return nlohmann::json::parse(requests.answer(request.dump())); }
    /// Chooses from a server's menu.
    void choose(int server, const std::string& label) {
        const nlohmann::json offers = ask({{"do", "select"}, {"server", server}})["offers"];
        for (std::size_t i = 0; i < offers.size(); ++i) {
            if (offers[i]["label"] == label) {
                ask({{"do", "take"}, {"offer", i}});
                play();
                return;
            }
        }
        ADD_FAILURE() << label << " is not in " << offers.dump();
    }
    /// Lets the cluster play until nothing more happens.
    void play() {
        ask({{"do", "play"}});
        for (int frames = 0; frames < 10'000 && requests.page()->isPlaying(); ++frames)
            requests.page()->tick(0.1);
        ask({{"do", "moment"}});
    }
    std::string card() { return ask({{"do", "lesson"}})["card"].dump(); }

    InterMeasure measure;
    Requests requests{measure};
};

TEST_F(ChallengeOnPage, AnOldValueIsReadByTheMenus) {
    open("23-an-old-answer.md");
    choose(1, "Isolate S1");
    choose(2, "Trigger the election timeout of S2");
    ask({{"do", "act"}, {"action", {{"do", "submit"}, {"server", 2}, {"command", "set x 2"}}}});
    play();
    choose(1, "Read x from S1");
    EXPECT_NE(card().find("Goal reached."), std::string::npos) << card();
}

TEST_F(PageTest, AnswersThatCouldNotBeCheckedAreNotCalledSafe) {
    Requests requests(measure);
    const auto ask = [&](const nlohmann::json& request) {
        return nlohmann::json::parse(requests.answer(request.dump()));
    };
    ask({{"do", "open"}, {"run", *raft::loadFile(std::string(tests::dataFolder()) + "/too-many-orders.raft")}});
    requests.page()->seek(requests.page()->events());

    const nlohmann::json rows = ask({{"do", "panel"}, {"name", "safety"}})["panel"];
    EXPECT_EQ(rows.front()["holds"], true);
    EXPECT_EQ(rows.back()["holds"], nullptr);
    EXPECT_EQ(rows.back()["text"], "Unknown: there are too many possible orders to try.");
    EXPECT_EQ(ask({{"do", "moment"}})["isUnknown"], true);
}

TEST_F(PageTest, ACheckThatWasPutOffIsMadeWhenThePageStandsStill) {
    // Without sessions, a repeated command puts the answers in doubt; among hundreds, they are searched only at times.
    raft::Scenario scenario;
    scenario.cluster = raft::ClusterConfiguration::ofSize(3, 1);
    scenario.cluster.load.clients = 3;
    scenario.cluster.weather = raft::weatherAt(1);
    raft::Timeline unconcluded(scenario.cluster);
    while (!unconcluded.history().safety().isUnknown() && unconcluded.moment().events < 50'000)
        unconcluded.seek(unconcluded.moment().events + 100);
    ASSERT_TRUE(unconcluded.history().safety().isUnknown());
    const raft::EventIndex doubtful = unconcluded.moment().events;

    page = std::make_unique<Page>(scenario, PageSettings{.to = doubtful}, measure, words);
    EXPECT_FALSE(page->timeline().history().safety().isUnknown()) << "when it is opened";
    page->step(static_cast<int>(doubtful));
    page->step(500);
    EXPECT_FALSE(page->timeline().history().safety().isUnknown()) << "after a step";
}

TEST_F(PageTest, TheTextsOfAShippedLessonsRunAreTranslated) {
    const std::string folder = std::string(tests::resourcesFolder()) + "/";
    raft::Lesson lesson = raft::readLessons(*raft::loadFile(folder + "lessons/13-reading-without-lying.md"))->front();
    lesson.parts.resize(1);
    lesson.parts[0].run = *raft::loadFile(folder + "scenarios/" + lesson.parts[0].scenario + ".raft");
    const auto captionWith = [&](const nlohmann::json& translations) {
        Requests requests(measure);
        requests.answer(nlohmann::json{
            {"do", "open"}, {"run", raft::writeLesson(lesson)}, {"shipped", true}, {"words", translations}}
                            .dump());
        return requests.page()->timeline().tree().captions().front()->caption;
    };
    const std::string caption = captionWith(nlohmann::json::object());

    EXPECT_EQ(captionWith({{caption, "In another language"}}), "In another language");
}

TEST_F(ChallengeOnPage, TheOldServersAreReplacedByTheMenus) {
    open("26-two-majorities.md");
    choose(2, "Isolate S2");
    choose(3, "Isolate S3");
    choose(1, "Change the voters to S1 S4 S5");
    ask({{"do", "act"}, {"action", {{"do", "heal"}, {"from", 2}, {"to", 3}}}});
    choose(2, "Trigger the election timeout of S2");
    EXPECT_NE(card().find("Goal reached."), std::string::npos) << card();
}

TEST_F(PageTest, IsolatingASecondServerKeepsTheFirstOneIsolated) {
    open();
    page->seek(20);
    for (const raft::ServerId id : {1U, 2U}) {
        for (const Offer& each : page->offers(serverId(id))) {
            if (each.label == "Isolate S" + std::to_string(id))
                page->act(*each.action);
        }
    }

    const raft::Network& network = page->timeline().present().network();
    EXPECT_TRUE(network.isCut(1, 3));
    EXPECT_TRUE(network.isCut(2, 3));
    EXPECT_EQ(page->act(raft::action::HealAll{}), "");
    EXPECT_FALSE(page->timeline().present().network().hasCuts());
}

TEST_F(PageTest, QuestionsAreOfferedFirstAndAnswered) {
    open();
    page->seek(20);
    const raft::ServerId follower = page->timeline().present().leader() == 1 ? 2 : 1;
    const std::vector<Offer> offers = page->offers(serverId(follower));
    ASSERT_GE(offers.size(), 2U);
    EXPECT_EQ(offers[0].label, "Why does S" + std::to_string(follower) + " not campaign?");
    EXPECT_FALSE(offers[0].action) << "a question changes nothing";
    for (std::size_t i = 1; i < offers.size(); ++i)
        EXPECT_TRUE(offers[i].action) << offers[i].label;

    EXPECT_NE(offers[0].answer, "");
}

TEST_F(PageTest, RarelyUsedActionsAreOfferedLast) {
    open({.offersAll = true});
    page->seek(20);
    for (const Id& id : {serverId(1), Id()}) {
        const std::vector<Offer> offers = page->offers(id);
        EXPECT_TRUE(std::is_partitioned(offers.begin(), offers.end(), [](const Offer& each) { return !each.isMore; }));
        EXPECT_TRUE(offers.back().isMore);
    }
}

TEST_F(PageTest, ButtonsCaptionsAndTheStripLeadThroughTime) {
    open();
    page->setLook({{914, 621}, makeTheme(ThemeKind::light), {}, {}});
    press(Part::controls, controlId(Control::forward));
    EXPECT_EQ(events(), 1U);
    press(Part::controls, controlId(Control::back));
    EXPECT_EQ(events(), 0U);
    press(Part::controls, controlId(Control::play));
    EXPECT_TRUE(page->isPlaying());
    const PlacedPicture strip = *page->sheet().find(Part::strip);
    page->press({Part::strip, {}}, {strip.place.right() - 1, strip.place.center().y});
    EXPECT_FALSE(page->isPlaying());
    EXPECT_EQ(events(), page->timeline().history().known());
    page->scrub(strip.place.left());
    EXPECT_EQ(page->timeline().moment().time, 0);
    EXPECT_EQ(press(Part::stage, serverId(2)), serverId(2));
}

TEST_F(PageTest, APageOpensWithItsPreviewAndPlaysFromTheBeginning) {
    open({.preview = 20});
    page->setLook({{914, 621}, makeTheme(ThemeKind::light), {}, {}});
    const auto says = [this](const std::string& text) {
        const Picture& picture = page->sheet().find(Part::sentence)->picture;
        const auto& texts = picture.layers.front().primitives;
        return std::any_of(texts.begin(), texts.end(), [&text](const Primitive& each) {
            const auto* found = std::get_if<Text>(&each.shape);
            return found && found->text == text;
        });
    };
    const auto hasEntries = [this] {
        return page->sheet().find(Part::stage)->picture.hitShape(entryId(1, 1)) != nullptr;
    };
    EXPECT_TRUE(says("Press Play to see how it came to this."));
    EXPECT_TRUE(hasEntries());
    EXPECT_EQ(events(), 0U) << "for scripts, the run is where it begins";
    EXPECT_EQ(press(Part::stage, serverId(2)), std::nullopt) << "what is seen there cannot be acted on";
    EXPECT_TRUE(page->isPlaying());
    EXPECT_FALSE(says("Press Play to see how it came to this."));
    EXPECT_FALSE(hasEntries());

    open({.preview = 20});
    page->step(1);
    EXPECT_EQ(events(), 1U);
    EXPECT_FALSE(hasEntries());
}

TEST_F(PageTest, OnAPhoneAButtonShowsTheLogs) {
    page = std::make_unique<Page>(
        *raft::readScenario(
            R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 5, "seed": 7, "load": 9},
                                "actions": [{"when": {"committed": 2}, "do": "expect", "servers": "all"}]})"),
        PageSettings(), measure, words);
    page->toEnd();
    for (const Size size : {Size{375, 480}, Size{375, 667}, Size{914, 621}}) {
        page->setLook({size, makeTheme(ThemeKind::light), {}, {}});
        press(Part::controls, controlId(Control::layout));
        EXPECT_EQ(page->sheet().find(Part::logs), nullptr);
        for (raft::ServerId server = 1; server <= 5; ++server)
            EXPECT_NE(page->sheet().find(Part::stage)->picture.hitShape(entryId(server, 1)), nullptr)
                << server << " at " << size.height;
        press(Part::controls, controlId(Control::layout));
        EXPECT_EQ(page->look().options.layout, Layout::ring);
    }
}

TEST_F(PageTest, AServerWithoutRoomForItsNameShowsItWhenTouched) {
    page = std::make_unique<Page>(
        *raft::readScenario(R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 25, "seed": 3}})"),
        PageSettings(), measure, words);
    page->setLook({{700, 480}, makeTheme(ThemeKind::light), {}, {}});
    const auto isNamed = [this](const std::string& name) {
        for (const Layer& layer : page->sheet().find(Part::stage)->picture.layers) {
            for (const Primitive& each : layer.primitives) {
                const auto* text = std::get_if<Text>(&each.shape);
                if (text && text->text == name)
                    return true;
            }
        }
        return false;
    };
    for (raft::ServerId server = 1; server <= 25; ++server) {
        press(Part::stage, serverId(server));
        EXPECT_TRUE(isNamed("S" + std::to_string(server))) << server;
    }
}

TEST_F(PageTest, DotsSayThatALogBeginsEarlier) {
    page = std::make_unique<Page>(
        *raft::readScenario(
            R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 3, "seed": 3, "load": 20}, "actions": [
                {"when": {"committed": 15}, "do": "expect", "servers": "all"}]})"),
        PageSettings(), measure, words);
    page->toEnd();
    page->setLook({{780, 480}, makeTheme(ThemeKind::light), {}, {}});
    const Picture& logs = page->sheet().find(Part::logs)->picture;
    ASSERT_EQ(logs.hitShape(entryId(1, 1)), nullptr);
    const auto& texts = logs.layers.back().primitives;
    EXPECT_TRUE(std::any_of(texts.begin(), texts.end(), [](const Primitive& each) {
        const auto* text = std::get_if<Text>(&each.shape);
        return text && text->text == "…";
    }));
}

TEST_F(PageTest, EverythingOnTheStageHasAName) {
    open();
    page->seek(20);
    std::string names;
    for (const SpokenItem& item : page->spoken()) {
        names += item.words + "\n";
        EXPECT_GT(item.place.width, 0);
    }
    for (const char* expected : {"S1, ", "Play", "One event back", "the main branch"})
        EXPECT_NE(names.find(expected), std::string::npos) << expected << " in " << names;
}

TEST_F(PageTest, RequestsAreAnsweredAndBadOnesSayWhy) {
    Requests requests(measure);
    const auto ask = [&requests](const nlohmann::json& request) {
        return nlohmann::json::parse(requests.answer(request.dump()));
    };
    EXPECT_TRUE(ask({{"do", "play"}}).contains("error")) << "nothing is open yet";
    EXPECT_TRUE(ask({{"do", "open"}, {"run", "{}"}}).contains("error"));
    ASSERT_FALSE(ask({{"do", "open"}, {"run", run()}, {"settings", {{"speed", 0.05}}}}).contains("error"));
    EXPECT_EQ(ask({{"do", "seek"}, {"event", 12}})["event"], 12);
    EXPECT_EQ(
        ask({{"do", "state"}})["state"].dump(),
        nlohmann::json::parse(raft::stateJson(requests.page()->timeline().present(), std::vector<raft::Violation>{}))
            .dump());
    EXPECT_EQ(ask({{"do", "act"}, {"action", {{"do", "stop"}, {"server", 9}}}})["error"],
              "/server: there is no server 9; allowed: 1, 2, 3");
    EXPECT_TRUE(ask({{"do", "act"}, {"action", {{"do", "bookmark"}, {"caption", "x"}}}}).contains("error"));
    EXPECT_FALSE(ask({{"do", "act"}, {"action", {{"do", "stop"}, {"server", 2}}}}).contains("error"));
    EXPECT_TRUE(ask({{"do", "dance"}}).contains("error"));
    EXPECT_NE(requests.answer("no JSON").find("error"), std::string::npos);
}

/// What is wrong on the sheet at a step of a lesson; empty if it shows all servers and all that the step points at.
std::string problemsOfStep(Page& page) {
    std::string problems;
    const auto isShown = [&page](const Id& id) {
        const auto& parts = page.sheet().parts;
        return std::any_of(parts.begin(), parts.end(),
                           [&id](const PlacedPicture& each) { return each.picture.hitShape(id) != nullptr; });
    };
    for (const raft::ServerId server : page.timeline().present().servers())
        problems += isShown(serverId(server)) ? "" : "S" + std::to_string(server) + " is missing; ";
    for (const Id& id : page.look().options.lesson.pointedAt) {
        // An answer can show how an entry is deleted.
        const bool isThere =
            id.subject == Subject::entry && page.timeline().present().server(id.server).persistent.log.has(id.number);
        if (isThere && !isShown(id))
            problems += "entry " + std::to_string(id.number) + " of S" + std::to_string(id.server) + " is missing; ";
    }
    return problems;
}

TEST_F(PageTest, OnPhonesAndInFramesLessonsShowAllServersAndKeyEntries) {
    const std::string folder = std::string(tests::resourcesFolder()) + "/";

    for (const auto& file : std::filesystem::directory_iterator(folder + "lessons")) {
        auto lessons = raft::readLessons(*raft::loadFile(file.path().string()));
        if (!lessons || file.path().filename() == "plans.md")
            continue;
        raft::Lesson lesson = lessons->front();
        for (raft::LessonPart& part : lesson.parts)
            part.run = part.run.empty() ? *raft::loadFile(folder + "scenarios/" + part.scenario + ".raft") : part.run;
        for (const Size size : {Size{390, 472}, Size{496, 580}}) {
            Requests requests(measure);
            const auto ask = [&requests](const nlohmann::json& request) {
                return nlohmann::json::parse(requests.answer(request.dump()));
            };
            ASSERT_FALSE(ask({{"do", "open"}, {"run", raft::writeLesson(lesson)}}).contains("error"));
            ask({{"do", "look"}, {"width", size.width}, {"height", size.height}, {"reducedMotion", true}});
            nlohmann::json card;
            for (int steps = 0; steps < 100 && (card.is_null() || card["at"] != card["steps"]); ++steps) {
                ask({{"do", "lesson"}, {"verb", "dontKnow"}});
                EXPECT_EQ(problemsOfStep(*requests.page()), "")
                    << lesson.title << ", step " << (card.is_null() ? 0 : card.value("at", 0)) << ", " << size.width
                    << " wide";
                EXPECT_NE(requests.page()->sheet().find(Part::stage), nullptr) << lesson.title;
                card = ask({{"do", "lesson"}, {"verb", "next"}})["card"];
            }
        }
    }
}

TEST_F(PageTest, TheCommandThatALessonAsksForIsSentByItsMenuEntry) {
    const std::string folder = std::string(tests::resourcesFolder()) + "/";
    raft::Lesson lesson = raft::readLessons(*raft::loadFile(folder + "lessons/04-from-one-log-to-five.md"))->front();
    for (raft::LessonPart& part : lesson.parts)
        part.run = *raft::loadFile(folder + "scenarios/" + part.scenario + ".raft");
    Requests requests(measure);
    const auto ask = [&requests](const nlohmann::json& request) {
        return nlohmann::json::parse(requests.answer(request.dump()));
    };
    ask({{"do", "open"}, {"run", raft::writeLesson(lesson)}});
    ask({{"do", "look"}, {"reducedMotion", true}});
    const nlohmann::json offers = ask({{"do", "select"}, {"server", 1}})["offers"];
    ASSERT_EQ(offers[0]["label"], "Submit “set x 1” to S1");

    EXPECT_FALSE(ask({{"do", "take"}, {"offer", 0}}).contains("error"));

    EXPECT_EQ(requests.page()->timeline().present().server(1).persistent.log.lastIndex(), 1U);
    EXPECT_EQ(ask({{"do", "lesson"}})["card"]["next"], "Next") << "the step is done";
}

TEST_F(PageTest, TheSpeedOfALessonLastsUntilItsEndAndNotLonger) {
    const std::string folder = std::string(tests::resourcesFolder()) + "/";
    raft::Lesson lesson = raft::readLessons(*raft::loadFile(folder + "lessons/10-changing-the-cluster.md"))->front();
    for (raft::LessonPart& part : lesson.parts)
        part.run = *raft::loadFile(folder + "scenarios/" + part.scenario + ".raft");
    ASSERT_GT(lesson.parts.size(), 1U);
    Requests requests(measure);
    const auto ask = [&requests](const nlohmann::json& request) {
        return nlohmann::json::parse(requests.answer(request.dump()));
    };
    const nlohmann::json opening{{"do", "open"}, {"run", raft::writeLesson(lesson)}};
    ask(opening);
    ask({{"do", "look"}, {"reducedMotion", true}});
    ask({{"do", "faster"}, {"by", 3}});
    const double speed = requests.page()->speed();
    EXPECT_GT(speed, kOpeningSpeed);
    const Page* first = requests.page();
    for (int steps = 0; steps < 100 && requests.page() == first; ++steps)
        ask({{"do", "lesson"}, {"verb", "next"}});
    ASSERT_NE(requests.page(), first) << "the second run of the lesson";
    EXPECT_EQ(requests.page()->speed(), speed);

    ask(opening);

    EXPECT_EQ(requests.page()->speed(), kOpeningSpeed);
}

TEST_F(PageTest, LessonsGiveHintsAndSayWhyAGoalDoesNotCount) {
    const std::string folder = std::string(tests::resourcesFolder()) + "/";
    auto lessons = raft::readLessons(*raft::loadFile(folder + "lessons/18-a-vote-for-everybody.md"));
    ASSERT_TRUE(lessons);
    raft::LessonPart& part = lessons->front().parts.front();
    part.run = *raft::loadFile(folder + "scenarios/" + part.scenario + ".raft");
    Requests requests(measure);
    const auto ask = [&requests](const nlohmann::json& request) {
        return nlohmann::json::parse(requests.answer(request.dump()));
    };
    const auto before = ask({{"do", "open"}, {"run", raft::writeLesson(lessons->front())}});
    EXPECT_EQ(ask({{"do", "lesson"}})["card"]["hint"], "Hint");

    const auto asked = ask({{"do", "lesson"}, {"verb", "hint"}});

    EXPECT_NE(asked["lesson"], before["lesson"]) << "the page would not show it";
    EXPECT_EQ(asked["card"]["hint"], "");
    EXPECT_NE(asked["card"]["lines"].dump().find(part.steps.front().hint), std::string::npos);
    ask({{"do", "act"}, {"action", {{"do", "setDefects"}, {"defects", {"halfIsEnough"}}}}});
    ask({{"do", "act"}, {"action", {{"do", "timeout"}, {"server", 1}}}});
    const auto acted = ask({{"do", "act"}, {"action", {{"do", "timeout"}, {"server", 3}}}});
    EXPECT_NE(acted["lesson"], asked["lesson"]);
    EXPECT_NE(ask({{"do", "lesson"}})["card"]["lines"].dump().find("Not yet"), std::string::npos);
}

TEST_F(PageTest, SettingsComeBackAsTheyWere) {
    const PageSettings settings{"main", 3, 9, 0.25, true, {Part::stage, Part::strip}, false};
    Requests requests(measure);
    nlohmann::json request{{"do", "open"}, {"run", run()}};
    request["settings"] = nlohmann::json::parse(settingsJson(settings));
    requests.answer(request.dump());
    ASSERT_NE(requests.page(), nullptr);
    EXPECT_EQ(requests.page()->settings(), settings);
}

TEST_F(PageTest, TheDrawListCountsTextAsBrowsersDo) {
    Sheet sheet{{100, 50}, {}, {}};
    Picture picture;
    picture.size = {100, 50};
    picture.layers.push_back(
        {LayerKind::words, 0, true, {{Text{{1, 2}, "a–😀b", {10, Weight::bold}, 20}, rgb(0x010203), {}, {}}}});
    sheet.parts.push_back({Part::stage, {5, 6, 100, 50}, picture});
    const DrawList list = drawList(sheet);
    const std::vector<double> expected{0, 0,          0, 100, 50, 0, 0, 5, 6,  100, 50, 0,
                                       6, 0x010203FF, 0, 0,   0,  0, 1, 2, 10, 3,   0,  5};
    EXPECT_EQ(list.orders, expected);
    EXPECT_EQ(list.text, "a–😀b");
}

} // namespace scene
