// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/Pages.h"
#include "tests/support/window/WindowFixture.h"
#include "widgets/charts/DowntimePage.h"
#include "widgets/controls/TimeBox.h"
#include "widgets/inspector/Inspector.h"

#include <QChartView>

// Reading the paper with the window on half of a laptop's screen.

namespace raftarium {

class ReadingThePaper : public WindowTest {
protected:
    void SetUp() override {
        QSettings().clear();
        WindowTest::SetUp();
        window().resize(683, 768);
        key(Qt::Key_G, Qt::ControlModifier);
    }
    void TearDown() override {
        WindowTest::TearDown();
        QSettings().clear();
    }
    /// Clicks the row of a list that begins with this text.
    void clickRow(const char* name, const QString& text) {
        auto& list = *find<QListWidget>(name);
        const QList<QListWidgetItem*> rows = list.findItems(text, Qt::MatchStartsWith);
        ASSERT_FALSE(rows.isEmpty()) << text.toStdString();
        list.scrollToItem(rows.front());
        QTest::mouseClick(list.viewport(), Qt::LeftButton, {}, list.visualItemRect(rows.front()).center());
        QCoreApplication::processEvents();
    }
    void openInPaper(const QString& section, const QString& title) {
        clickRow("welcomeParts", "The paper");
        clickRow("entries", section);
        clickRow("entries", title);
    }
    void press(const char* name) {
        auto* button = find<QAbstractButton>(name);
        ASSERT_TRUE(button && !button->visibleRegion().isEmpty()) << name;
        QTest::mouseClick(button, Qt::LeftButton);
        QCoreApplication::processEvents();
    }
    std::string label(const char* name) { return find<QLabel>(name)->text().toStdString(); }
    void playOut() {
        for (int tick = 0; tick < 1000 && window().player().isPlaying(); ++tick)
            window().player().advance(0.1);
    }
};

TEST_F(ReadingThePaper, OneClickPlaysTheStretchOfAClaim) {
    openInPaper("Committing entries", "Figure 8 (d)");

    EXPECT_FALSE(window().welcome().isVisible());
    EXPECT_TRUE(session().caption().startsWith("(c)"));
    EXPECT_TRUE(window().player().isPlaying());
    EXPECT_FALSE(find<QLabel>("readingText")->visibleRegion().isEmpty());
    playOut();
    EXPECT_TRUE(session().caption().startsWith("(d)"));
    EXPECT_FALSE(window().player().isPlaying());
}

TEST_F(ReadingThePaper, NextPreviousAndBackStayInSight) {
    openInPaper("Roles and terms", "Figure 4");
    press("readingNext");
    EXPECT_TRUE(label("readingTitle").starts_with("§5.1 · Figure 5"));
    press("readingPrevious");
    press("readingPrevious");
    EXPECT_TRUE(label("readingTitle").starts_with("§5 · "));

    press("readingBack");

    EXPECT_EQ(label("welcomeHeading"), "§5 The algorithm in brief");
}

TEST_F(ReadingThePaper, ThePlaceIsRemembered) {
    openInPaper("Log compaction", "What goes into a snapshot?");

    restart();
    find<QAction>("library")->trigger();

    ASSERT_EQ(label("welcomeHeading"), "§7 Log compaction");
    EXPECT_EQ(find<QListWidget>("entries")->currentItem()->text(), "What goes into a snapshot?");
}

TEST_F(ReadingThePaper, Figure4LightsEachArrowInTurn) {
    openInPaper("Roles and terms", "Figure 4");
    window().player().pause();
    std::vector<std::string> lit;
    for (const raft::Bookmark* caption : session().timeline().tree().captions()) {
        session().seek(caption->events);
        for (const QString& text : stageTexts().filter(QRegularExpression("^S[0-9]: ")))
            lit.push_back(text.left(12).toStdString());
    }
    EXPECT_EQ(lit, (std::vector<std::string>{"S1: hears no", "S1: nobody w", "S1: has a ma", "S1: hears of",
                                             "S3: has a ma", "S1: hears of"}));
}

TEST_F(ReadingThePaper, Figure16IsAnExperiment) {
    openInPaper("Performance", "Figure 16, bottom");
    auto& page = *find<DowntimePage>("downtimePage");
    const auto finish = [&page] { return tests::eventually([&page] { return !page.isRunning(); }); };
    ASSERT_TRUE(finish());
    ASSERT_EQ(page.times().size(), 5U);
    EXPECT_EQ(page.times().front().size(), 1000U);
    EXPECT_GE(find<QChartView>("downtimeChart")->chart()->series().size(), 5);
    EXPECT_TRUE(QString::fromStdString(label("downtimeTable")).contains("paper: 152"));
    const raft::Time median = page.times().front()[500];

    write(find<TimeBox>("leastLatency"), "1");
    write(find<TimeBox>("mostLatency"), "1");

    ASSERT_TRUE(finish());
    EXPECT_LT(page.times().front()[500], median);
}

TEST_F(ReadingThePaper, TheSectionInWhyOpensThePaper) {
    key(Qt::Key_Escape);
    window().player().pause();
    window().resize(1440, 900);
    chooseFromStage(scene::serverId(1), {"Trigger election timeout"});
    waitForRefresh();

    press("sectionChip");

    EXPECT_EQ(label("welcomeHeading"), "§5.2 Leader election");
    press("backToRun");
    EXPECT_FALSE(window().welcome().isVisible());
}

TEST_F(ReadingThePaper, ASectionLeadsBackToTheHits) {
    QTest::keyClicks(find<QLineEdit>("welcomeSearch"), "log compaction");
    clickRow("entries", "Log compaction");
    ASSERT_EQ(label("welcomeHeading"), "§7 Log compaction");

    press("backToHits");

    EXPECT_EQ(find<QLineEdit>("welcomeSearch")->text(), "log compaction");
}

TEST_F(ReadingThePaper, StepsHaveTheLettersOfThePaper) {
    openInPaper("Committing entries", "Figure 8 (d)");
    EXPECT_EQ(window().findChildren<QToolButton*>("readingStep").constLast()->text(), "(d)");
}

TEST_F(ReadingThePaper, TheFieldsOpenWithoutWideningTheWindow) {
    openInPaper("Committing entries", "Figure 8 (d)");
    window().stage().setFocus();
    key(Qt::Key_3);
    key(Qt::Key_3, Qt::ControlModifier);
    waitForRefresh();

    EXPECT_TRUE(window().findChild<Inspector*>()->isVisible());
    EXPECT_EQ(window().width(), 683);
}

TEST_F(ReadingThePaper, FindingInEventsTakesThePlaceOfTheFields) {
    openInPaper("Committing entries", "Figure 8 (d)");
    window().stage().setFocus();
    key(Qt::Key_3);
    key(Qt::Key_2, Qt::ControlModifier);
    waitForRefresh();
    key(Qt::Key_F, Qt::ControlModifier);

    const auto* field = qobject_cast<QLineEdit*>(window().focusWidget());
    ASSERT_TRUE(field);
    EXPECT_EQ(field->placeholderText(), "Find in events");
    EXPECT_TRUE(field->isVisible());
}

TEST_F(ReadingThePaper, TheSearchSaysWhenItFindsNothing) {
    QTest::keyClicks(find<QLineEdit>("welcomeSearch"), "xyzzy");
    EXPECT_TRUE(label("welcomeSentence").starts_with("Nothing found."));
}

TEST_F(ReadingThePaper, TheWindowOpensAShippedName) {
    startWith(window(), {raft::ClusterConfiguration::ofSize(3, 1), {"figure-6"}, false});
    EXPECT_TRUE(window().document().title().startsWith("Figure 6"));
}

} // namespace raftarium
