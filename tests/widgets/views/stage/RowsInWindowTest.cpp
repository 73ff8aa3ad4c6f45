// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/window/LessonFixture.h"

#include "app/panels/FileView.h"
#include "app/storage/Settings.h"
#include "app/theme/Translations.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "widgets/views/reasons/PageView.h"
#include "widgets/views/stage/AccessibleItems.h"
#include "widgets/views/time/TimelineView.h"

#include <QListWidget>
#include <QScreen>
#include <QScrollArea>
#include <QScrollBar>
#include <QTabBar>
#include <QTextBlock>
#include <QTextBrowser>

// The stage in rows, the column, the menus and the manual, in the real window.

namespace raftarium {

class RowsInWindow : public LessonWindow {
protected:
    void SetUp() override {
        LessonWindow::SetUp();
        window().resize(1366, 768);
        waitForRefresh();
    }

    void TearDown() override {
        LessonWindow::TearDown();
        setLanguage("en");
    }

    bool hasRows() { return window().view().options().hasRows(); }

    QString tabs() {
        QStringList titles;
        for (const Panel* each : find<Card>("lowerCard")->panels())
            titles += each->info().title;
        return titles.join(' ');
    }

    void openScenario(const char* name, raft::EventIndex events = 0) {
        ASSERT_TRUE(window().document().openShipped(name).isEmpty());
        session().seek(events);
    }
};

TEST_F(RowsInWindow, OneKeyAndOneButtonSwitchTheLayout) {
    EXPECT_EQ(tabs(), "Start Events Why Rules Ask");
    key(Qt::Key_Y);
    EXPECT_EQ(middleOf(scene::serverId(1)).x(), middleOf(scene::serverId(2)).x());
    EXPECT_FALSE(find<QWidget>("logs")->isVisible());
    clickTool("switchLayout");
    EXPECT_FALSE(hasRows());
}

TEST_F(RowsInWindow, ARunOpensInTheLayoutOfItsSubjectAndIsSavedWithIt) {
    openScenario("figure-7");
    EXPECT_TRUE(hasRows());
    openScenario("split-vote");
    EXPECT_FALSE(hasRows());
    key(Qt::Key_Y);
    const std::string saved = window().document().text()->toStdString();
    openLesson(3);
    EXPECT_FALSE(hasRows());
    ASSERT_TRUE(window().document().openText(saved).isEmpty());
    EXPECT_TRUE(hasRows());
    key(Qt::Key_F5);
    EXPECT_TRUE(window().presenting().presentation()->view().options().hasRows());
}

TEST_F(RowsInWindow, TheMouseActsOnServersLinksAndMessages) {
    key(Qt::Key_Y);
    QTest::mouseDClick(&stage(), Qt::LeftButton, {}, middleOf(scene::linkId(2, 4)));
    EXPECT_TRUE(cluster().network().isCut(2, 4));
    const std::uint64_t message = messageOnItsWay();
    chooseFromStage(scene::messageId(message), {"Drop"});
    EXPECT_EQ(cluster().findMessage(message), nullptr);
    QMenu* menu = menuOf(scene::serverId(3));
    choose(menu, {plain(*menu->actions().front())});
    EXPECT_TRUE(host(3).stopped) << "Stop comes first";
}

TEST_F(RowsInWindow, ThePartitionToolMovesRowsByClickAndByKey) {
    key(Qt::Key_Y);
    key(Qt::Key_P);
    click(scene::serverId(2));
    key(Qt::Key_5);
    key(Qt::Key_Return);
    EXPECT_TRUE(cluster().network().isCut(1, 5));
    EXPECT_FALSE(cluster().network().isCut(2, 5));
    click(scene::serverId(2));
    click(scene::serverId(5));
    EXPECT_FALSE(cluster().network().hasCuts());
    key(Qt::Key_P);
    EXPECT_FALSE(stage().isPartitioning());
}

TEST_F(RowsInWindow, KeysAndScreenReadersReachEveryEntry) {
    openScenario("figure-7");
    AccessibleItems::of(&stage())->beginReading();
    for (const Qt::Key each : {Qt::Key_6, Qt::Key_Comma, Qt::Key_Down, Qt::Key_Period})
        key(each);

    ASSERT_EQ(window().view().selected(), scene::entryId(7, 8));
    EXPECT_TRUE(AccessibleItems::of(&stage())->find(scene::entryId(7, 8))->words.startsWith("entry 8 of f, term 3"));
}

TEST_F(RowsInWindow, EnterOnAnAnswerPlaysItsProofOnTheFullStage) {
    open(raft::ClusterConfiguration::ofSize(3, 7));
    chooseFromStage(scene::serverId(1), {"Who could win the next election?"});
    ASSERT_TRUE(tests::eventually([&] { return stageTexts().filter("Yes").size() == 3; }));
    EXPECT_TRUE(stageTexts().contains("S1 and S3 would vote for it"));
    activate();
    key(Qt::Key_Down);
    key(Qt::Key_Return);

    EXPECT_TRUE(window().player().isPlaying());
    EXPECT_EQ(window().panels().big(), nullptr);
    EXPECT_TRUE(window().view().options().answers.empty()) << "they were about another moment";
    EXPECT_EQ(session().timeline().history().end().leader(), 2U);
}

TEST_F(RowsInWindow, ALessonInTheRingHasItsLogsBelowIt) {
    openLesson(6);
    ASSERT_TRUE(hasRows());
    key(Qt::Key_Y);

    EXPECT_EQ(tabs(), "Lesson Events Why Rules Ask");
    EXPECT_TRUE(find<QWidget>("logs")->isVisible());
    EXPECT_GT(find<QWidget>("aboveCard")->y(), stage().geometry().bottom());
}

TEST_F(RowsInWindow, EveryLeaderOfFigure8IsOnTheStrip) {
    openScenario("figure-8-d");
    key(Qt::Key_End);
    auto* strip = window().findChild<TimelineView*>();
    strip->grab();
    QStringList bands;
    for (const scene::HitShape& hit : strip->picture().hits)
        bands += strip->describe(hit.id);

    EXPECT_TRUE(bands.contains("S5 leads, term 3"));
}

using CalmWindow = RowsInWindow;

TEST_F(CalmWindow, HasSixMenusWithAboutSixtyEntries) {
    electLeader();
    int entries = 0;
    for (QAction* title : window().menuBar()->actions()) {
        for (const QAction* each : openFromBar(title)->actions())
            entries += each->isVisible() && !each->isSeparator() ? 1 : 0;
        title->menu()->close();
    }

    EXPECT_EQ(window().menuBar()->actions().size(), 6);
    EXPECT_LE(entries, 62);
}

TEST_F(CalmWindow, TheFirstWindowLeavesRoomForItsTitleBar) {
    QSettings().clear();
    QWidget first;
    Settings().restorePlace(first);

    EXPECT_TRUE(first.screen()->availableGeometry().contains(first.geometry().adjusted(0, 0, 0, 30)));
}

TEST_F(CalmWindow, OneSearchFindsRulesMistakesAndPromises) {
    key(Qt::Key_4, Qt::ControlModifier);
    key(Qt::Key_F, Qt::ControlModifier);
    QTest::keyClicks(window().focusWidget(), "election safety");

    const auto* pages = find<QTabBar>("ruleTabs");
    EXPECT_EQ(pages->tabText(2), "Safety (1)");
    EXPECT_TRUE(find<PageView>("mistakePage")->isVisible());
    const QStringList found = textsIn(find<PageView>("mistakePage")->picture());
    EXPECT_TRUE(found.contains("Election Safety"));
    EXPECT_FALSE(found.contains("Log Matching"));
}

TEST_F(CalmWindow, BreakItOpensInTheMainAreaAtItsChosenMistake) {
    key(Qt::Key_4, Qt::ControlModifier);
    auto* pages = find<QTabBar>("ruleTabs");
    QTest::mouseClick(pages, Qt::LeftButton, {}, pages->tabRect(1).center());
    waitForRefresh();

    EXPECT_EQ(window().panels().big(), window().panels().panel("rulesPanel"));
    const auto* list = find<PageView>("mistakePage");
    const auto* chosen = list->picture().hitShape(
        {scene::Subject::defect, 0, 0, static_cast<std::uint64_t>(raft::Defect::clearVoteInTerm)});
    EXPECT_TRUE(list->visibleRegion().contains(toQRect(scene::bounds(*chosen)).center().toPoint()));
}

TEST_F(CalmWindow, KeysAndSavedViewsStillFindTheFormerPanels) {
    applyView(R"({"panels": ["inspector", "safety"]})", cluster(), window().view(), window().player(),
              window().panels());
    EXPECT_EQ(tabs(), "Start Why Rules Ask");
    key(Qt::Key_1);
    for (const auto& [number, name] :
         {std::pair(Qt::Key_5, "safety"), {Qt::Key_4, "rules"}, {Qt::Key_3, "inspector"}, {Qt::Key_1, "logs"}}) {
        key(number, Qt::ControlModifier);
        EXPECT_TRUE(find<QWidget>(name)->isVisible()) << name;
    }
}

TEST_F(CalmWindow, TheManualSaysWhenAWordIsNotOnThePage) {
    chooseFromBar("Help", {"Manual"});
    auto* search = find<QLineEdit>("manualSearch");
    for (const auto& [word, isMissing] : {std::pair("xyzzy", true), std::pair("leader", false)}) {
        search->setText(word);
        QTest::keyClick(search, Qt::Key_Return);
        QCoreApplication::processEvents();
        EXPECT_EQ(find<QLabel>("manualNotFound")->isVisible(), isMissing) << word;
    }
}

TEST_F(CalmWindow, TheLinkToALessonFollowsTheTheme) {
    electLeader();
    for (const char* theme : {"Light", "Dark", "Light"}) {
        chooseFromBar("View", {"Theme", theme});
        waitForRefresh();
        EXPECT_TRUE(find<QLabel>("whyLesson")->text().contains(toQColor(window().view().theme().accent).name()))
            << theme;
    }
    QSettings().clear();
}

TEST_F(CalmWindow, TheManualHasAllItsPagesAndPicturesInside) {
    chooseFromBar("Help", {"Manual"});
    auto* page = find<QTextBrowser>("manualPage");
    auto* contents = find<QListWidget>("manualContents");
    EXPECT_TRUE(page->toPlainText().startsWith("The window"));
    int targets = 0;
    for (int row = 0; row < contents->count(); ++row) {
        contents->setCurrentRow(row);
        EXPECT_FALSE(contents->item(row)->text().isEmpty());
        for (const auto& link :
             QRegularExpression(R"re(<(?:a href|img src)="([^"#:]+)["#])re").globalMatch(page->toHtml())) {
            EXPECT_TRUE(QFile::exists(QDir::cleanPath(":/manual/docs/" + link.captured(1))))
                << link.captured(1).toStdString();
            ++targets;
        }
    }
    EXPECT_GT(targets, 20);

    emit page->anchorClicked(QUrl("search-reference.md#what-a-no-rests-on"));
    EXPECT_EQ(page->cursorForPosition({30, 10}).block().text().left(6), "What a");
}

/// A language and the size of the window.
static const QList<const char*> kLanguagesForLessons{"en", "de", "zh_CN"};
static const QList<QSize> kSizesForLessons{{1366, 768}, {1280, 720}, {683, 768}, {960, 1080}};

class LessonsInSight : public RowsInWindow, public testing::WithParamInterface<std::tuple<const char*, QSize>> {
protected:
    void SetUp() override {
        setLanguage(std::get<0>(GetParam()));
        RowsInWindow::SetUp();
        window().resize(std::get<1>(GetParam()));
    }

    static bool isWhole(const QWidget* part) { return part->visibleRegion().boundingRect() == part->rect(); }

    void expectInSight() {
        for (int round = 0; round < 3; ++round)
            QCoreApplication::processEvents();
        const auto* area = panel().findChild<QScrollArea*>();
        const std::string step = "lesson " + std::to_string(guide().lesson().number) + ", step " +
                                 std::to_string(guide().at() + 1) + ", phase " +
                                 std::to_string(static_cast<int>(guide().phase()));
        EXPECT_TRUE(panel().isVisible()) << step;
        // Explanations may push up the text that was read before the answer.
        const auto outcomes = panel().findChildren<QWidget*>("outcome");
        if (outcomes.empty()) {
            EXPECT_EQ(area->verticalScrollBar()->maximum(), 0) << step;
        } else {
            ASSERT_LE(outcomes.last()->geometry().bottom() - outcomes.first()->y() + 5, area->viewport()->height())
                << step;
            EXPECT_TRUE(tests::eventually([&] { return std::ranges::all_of(outcomes, isWhole); })) << step;
        }
        for (const QPushButton* each : panel().findChildren<QPushButton*>())
            EXPECT_TRUE(!each->isVisible() || each->objectName() == "showAgain" || isWhole(each))
                << step << ": " << each->text().toStdString();
        for (const raft::ServerId server : cluster().servers()) {
            const raft::Log& log = cluster().server(server).persistent.log;
            EXPECT_TRUE(hasRows() || !log.has(log.lastIndex()) ||
                        !stage().placeOf(scene::entryId(server, log.lastIndex())).isEmpty())
                << step;
        }
        for (const scene::Id& id : window().view().options().lesson.pointedAt) {
            if (id.subject != scene::Subject::tail && id.subject != scene::Subject::entry)
                continue;
            const raft::Log& log = cluster().server(id.server).persistent.log;
            const raft::Index index = id.number > 0 ? id.number : log.lastIndex();
            EXPECT_TRUE(!log.has(index) || !stage().placeOf(scene::entryId(id.server, index)).isEmpty()) << step;
        }
    }

    /// Answers wrongly where it can, since a correction needs room, too.
    void goOn() {
        const raft::Question* question = guide().question();
        if (!question)
            return lessons().next();
        const std::string right = keysFor(answers_[question->number]);
        lessons().pick(right == "1" ? "2" : "1");
        lessons().confirm();
    }

private:
    std::map<std::uint32_t, std::string> answers_ = confirmedAnswers();
};

TEST_P(LessonsInSight, NoStepNeedsScrolling) {
    const auto& [language, size] = GetParam();
    // Unless the size is full, each lesson is seen in one combination of language and size.
    const std::size_t combination =
        kLanguagesForLessons.indexOf(language) * kSizesForLessons.size() + kSizesForLessons.indexOf(size);
    for (const raft::Lesson& lesson : shippedLessons()) {
        if (!tests::isPairTried(combination, lesson.number, kLanguagesForLessons.size() * kSizesForLessons.size()))
            continue;
        openLesson(lesson.number);
        for (int moves = 0; moves < 100 && !guide().isOver(); ++moves) {
            expectInSight();
            goOn();
        }
        ASSERT_TRUE(guide().isOver()) << lesson.number;
        expectInSight();
    }
}

INSTANTIATE_TEST_SUITE_P(Everywhere, LessonsInSight,
                         testing::Combine(testing::ValuesIn(kLanguagesForLessons),
                                          testing::ValuesIn(kSizesForLessons)));

TEST_F(RowsInWindow, OnHalfAScreenFigure7IsWholeWithAskOpen) {
    openScenario("figure-7");
    for (const QSize size : {QSize(683, 768), QSize(960, 1080)}) {
        window().resize(size);
        waitForRefresh();
        window().panels().bringUp("questionsPanel");
        ASSERT_TRUE(tests::eventually([this] { return window().view().options().answers.servers.size() == 7; }));
        waitForRefresh();

        EXPECT_GT(find<Card>("lowerCard")->y(), stage().geometry().bottom());
        EXPECT_EQ(wordsOf(stage().picture(), scene::Subject::entry).size(), 64) << size.width();
    }
}

TEST_F(RowsInWindow, ConfigurationsAndSnapshotsAreNamedAsInThePaper) {
    const auto textsAtEnd = [this](std::uint32_t lesson, std::size_t part) {
        EXPECT_TRUE(window().document().openMade(*lessonStops(lesson).at(0).lesson->parts.at(part).scenario).isEmpty());
        session().seek(session().timeline().history().known());
        window().view().setLayout(scene::Layout::rows);
        return stageTexts().join('|');
    };

    window().resize(1920, 1080);
    waitForRefresh();
    EXPECT_TRUE(textsAtEnd(10, 2).contains("|learner|1|old+new|1|new|")) << qPrintable(stageTexts().join('|'));
    EXPECT_TRUE(textsAtEnd(11, 0).contains(QRegularExpression("snapshot.last index \\d+, term 1")));
}

TEST_F(RowsInWindow, WhyStaysWithTheLatestStepWhileHeartbeatsPass) {
    electLeader();
    window().panels().bringUp("whyPanel");
    for (const bool plays : {true, false}) {
        key(Qt::Key_Space);
        ASSERT_EQ(window().player().isPlaying(), plays);
        waitForRefresh();
        EXPECT_TRUE(find<QLabel>("whySentence")->text().contains("becomes leader")) << "the event of the latest step";
    }
    key(Qt::Key_Right);
    waitForRefresh();
    EXPECT_EQ(find<QLabel>("whySentence")->text(), window().sentence().text());
}

TEST_F(RowsInWindow, AcceptingEntriesCitesTheSectionOnReplication) {
    ASSERT_TRUE(session().act(raft::action::Submit{*raft::Command::parse("set x 1"), electLeader()}));
    scene::Narration told;
    for (int step = 0; step < 40 && told.sentence.find("accepts") == std::string::npos; ++step) {
        key(Qt::Key_Right);
        told = scene::narrationOf(session().timeline(), session().timeline().branch(), session().events(),
                                  window().workspace().book, {});
    }

    EXPECT_EQ(told.rule, "AppendEntries, receiver's rule 2 · §5.3");
}

} // namespace raftarium
