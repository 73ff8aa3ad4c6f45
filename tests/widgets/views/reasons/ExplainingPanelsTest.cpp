// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/Places.h"
#include "tests/support/window/WindowFixture.h"

#include "raftcore/explain/Explain.h"
#include "widgets/charts/ChartsView.h"
#include "widgets/scene/overtime/SpaceTime.h"
#include "widgets/views/logs/ClientsView.h"
#include "widgets/views/logs/LogsView.h"
#include "widgets/views/reasons/BreakPanel.h"
#include "widgets/views/reasons/RulesPanel.h"
#include "widgets/views/time/SpaceTimeView.h"
#include "widgets/views/time/TimelineView.h"

// The panels that explain why something happened, and whether it was safe: one selection, one moment, one zoom.

namespace raftarium {

using scene::Subject;

class UnderstandingTest : public WindowTest {
protected:
    /// Opens a scenario of the gallery at its beginning.
    void openScenario(const char* name) {
        window().files().open(QString(tests::resourcesFolder()) + "/scenarios/" + name + ".raft");
        ASSERT_TRUE(tests::eventually([this] { return session().timeline().history().known() > 0; }));
        window().player().pause();
        session().seek(0);
    }
    /// Opens a panel by its key.
    void openPanel(Qt::Key number, const char* panel) {
        if (!window().panels().panel(panel)->isVisible())
            QTest::keyClick(&stage(), number, Qt::ControlModifier);
        ASSERT_TRUE(tests::eventually([&] { return window().panels().panel(panel)->isVisible(); })) << panel;
        waitForRefresh();
    }
    /// A leader, a few commands, and the present moment in the middle of it all.
    void playCommands() {
        electLeader();
        for (const char* command : {"set x 1", "set y 2", "set x 3"}) {
            ASSERT_TRUE(session().act(raft::action::Submit{*raft::Command::parse(command), 0}));
            pass(100'000);
        }
    }
    /// The last of the hit shapes of this kind in a picture that a test can click.
    static std::optional<scene::HitShape> lastOf(const scene::Picture& picture, Subject subject) {
        std::optional<scene::HitShape> found;
        for (const scene::HitShape& hit : picture.hits) {
            const scene::Rect place = scene::bounds(hit);
            const auto top = picture.hitTest(place.x + place.width / 2, place.y + place.height / 2);
            if (hit.id.subject == subject && top == hit.id)
                found = hit;
        }
        return found;
    }
    static void clickOn(QWidget& view, const scene::HitShape& hit) {
        const scene::Rect place = scene::bounds(hit);
        const QPointF middle(place.x + place.width / 2, place.y + place.height / 2);
        QTest::mouseClick(&view, Qt::LeftButton, {}, middle.toPoint());
    }
    /// A widget's tool tip at a point.
    static QString tipAt(QWidget& widget, QPoint place) {
        QToolTip::hideText();
        EXPECT_TRUE(tests::eventually([] { return !QToolTip::isVisible(); }));
        QHelpEvent rests(QEvent::ToolTip, place, widget.mapToGlobal(place));
        QApplication::sendEvent(&widget, &rests);
        return QToolTip::text();
    }
    /// Clicks the link with this text in a label.
    static void clickLink(QLabel* label, const QString& text) {
        const auto fallsOn = [&](QPoint place) {
            QTest::mouseMove(label, place);
            return label->cursor().shape() == Qt::PointingHandCursor;
        };
        ASSERT_TRUE(label->text().contains(text)) << label->text().toStdString();
        for (int y = 4; y < label->height(); y += 6) {
            for (int x = 4; x < label->width(); x += 12) {
                if (fallsOn({x, y}))
                    return QTest::mouseClick(label, Qt::LeftButton, {}, {x, y});
            }
        }
        FAIL() << "no link in " << label->text().toStdString();
    }
    /// The panel in which rules are left out, opened in the main area.
    BreakPanel* openBreakIt() {
        Panel* panel = window().panels().panel("breakPanel");
        window().panels().showPart("breakPanel");
        window().panels().toggleBig(panel);
        waitForRefresh();
        return find<BreakPanel>("break");
    }
    [[nodiscard]] QString safe() { return window().findChild<QAction*>("safe")->text(); }
};

// ---- Safety.

TEST_F(UnderstandingTest, PlaybackStopsWhereAPromiseOfRaftIsBroken) {
    openScenario("without-the-vote-on-disk");
    EXPECT_EQ(safe(), "✓ Safety holds");
    window().player().setSpeed(2);

    key(Qt::Key_Space);

    ASSERT_TRUE(tests::eventually([this] { return !window().player().isPlaying(); }));
    ASSERT_EQ(session().violations().size(), 1U);
    EXPECT_EQ(session().events(), session().violations()[0].event + 1);
    EXPECT_EQ(safe(), "× Election Safety");
    EXPECT_TRUE(status().contains("broke")) << status().toStdString();
    const QStringList stage = textsIn(window().stage().picture());
    EXPECT_TRUE(stage.contains("1") && stage.contains("2")) << "witnesses: " << stage.join(" | ").toStdString();
    key(Qt::Key_Space);
    EXPECT_TRUE(tests::eventually([&] { return session().events() > session().violations()[0].event + 1; }))
        << "it goes on when asked to";
}

TEST_F(UnderstandingTest, ABrokenPromiseIsExplainedVisiblyWithoutBlockingTheMenus) {
    openScenario("without-the-vote-on-disk");
    clickTool("safe");
    auto* safety = find<QScrollArea>("safety");
    safety->setMaximumHeight(200);
    const raft::EventIndex end = session().timeline().history().known();
    // The narrowest window in which the menus fit in a row, and some wider ones.
    int width = 1100;
    do {
        window().resize(++width, 800);
    } while (!window().menuBar()->isVisible() && width < 1500);
    ASSERT_TRUE(window().menuBar()->isVisible());
    for (const int more : {0, 20, 60, 140}) {
        window().resize(width + more, 800);
        session().seek(0);
        waitForRefresh();
        safety->verticalScrollBar()->setValue(safety->verticalScrollBar()->maximum());
        ASSERT_GT(safety->verticalScrollBar()->value(), 0);
        EXPECT_TRUE(window().menuBar()->isVisible());

        session().seek(end);
        waitForRefresh();

        EXPECT_EQ(safe(), "× Election Safety");
        EXPECT_TRUE(window().menuBar()->isVisible()) << "at " << width + more;
        EXPECT_LE(find<QWidget>("top")->minimumSizeHint().width(), window().width());
        EXPECT_FALSE(find<QWidget>("violation")->visibleRegion().isEmpty());
        EXPECT_EQ(safety->verticalScrollBar()->value(), 0);
    }
}

TEST_F(UnderstandingTest, TheCardOfAViolationLeadsToItsWitnessesAndRunsWithTheRule) {
    openScenario("without-the-vote-on-disk");
    session().seek(session().timeline().history().known());
    ASSERT_EQ(session().violations().size(), 1U);
    const raft::Time end = cluster().now();

    clickTool("safe");

    ASSERT_TRUE(tests::eventually([this] { return find<QWidget>("violation")->isVisible(); }));
    waitForRefresh();
    EXPECT_TRUE(find<QLabel>("brokenProperty")->text().contains("Election Safety"));
    EXPECT_EQ(find<QLabel>("leftOut")->text().toStdString(),
              "This is against Raft's rules. Every server: A crash makes it forget its vote.");
    clickLink(find<QLabel>("witnesses"), "becomes leader");
    EXPECT_LT(cluster().now(), end);
    session().seek(session().timeline().history().known());
    waitForRefresh();

    QTest::mouseClick(find<QPushButton>("followRules"), Qt::LeftButton);

    EXPECT_TRUE(cluster().defects().empty());
    EXPECT_EQ(session().timeline().tree().branches().size(), 2U);
    session().seek(session().timeline().history().known());
    EXPECT_TRUE(session().violations().empty());
    EXPECT_EQ(safe(), "✓ Safety holds");
    EXPECT_GE(cluster().now(), end - 1'000'000) << "what was done later is repeated";
}

TEST_F(UnderstandingTest, AnswersThatCouldNotBeCheckedAreNotCalledSafe) {
    window().files().open(QString(tests::dataFolder()) + "/too-many-orders.raft");
    session().seek(session().timeline().history().known());
    waitForRefresh();
    EXPECT_EQ(safe(), "? Safety unknown");

    find<QAction>("safe")->trigger();
    waitForRefresh();

    EXPECT_TRUE(find<QLabel>("properties")->text().contains("Unknown: there are too many possible orders"));
}

TEST_F(UnderstandingTest, ARuleIsLeftOutFromHereOnAndTakenBackByUndo) {
    auto* breaking = openBreakIt();
    breaking->choose(static_cast<std::size_t>(raft::Defect::voteAgain));
    EXPECT_TRUE(find<QLabel>("mistake")->text().contains("votes for everybody"));
    EXPECT_TRUE(find<QLabel>("mistakeCost")->text().contains("Election Safety"));

    QTest::mouseClick(find<QPushButton>("errHere"), Qt::LeftButton);

    EXPECT_TRUE(cluster().defects().has(raft::Defect::voteAgain));
    EXPECT_TRUE(tests::eventually([this] {
        return textsIn(window().stage().picture()).join(' ').contains("votes for everybody");
    })) << "the stage says which rule is off: "
        << textsIn(window().stage().picture()).join('|').toStdString();
    EXPECT_TRUE(tests::eventually([this] { return !find<QPushButton>("errHere")->isEnabled(); }));
    key(Qt::Key_Z, Qt::ControlModifier);
    EXPECT_TRUE(cluster().defects().empty());
}

TEST_F(UnderstandingTest, OneServerAloneLeavesARuleOut) {
    auto* breaking = openBreakIt();
    breaking->choose(static_cast<std::size_t>(raft::Defect::clearVoteInTerm));
    auto* who = find<QComboBox>("whoErrs");
    who->setCurrentIndex(who->findData(3));

    QTest::mouseClick(find<QPushButton>("errHere"), Qt::LeftButton);

    EXPECT_TRUE(cluster().defects().empty());
    EXPECT_TRUE(cluster().findHost(3)->server.defects().has(raft::Defect::clearVoteInTerm));
    EXPECT_TRUE(tests::eventually(
        [this] { return textsIn(window().stage().picture()).join(' ').contains("S3: A heartbeat clears its vote"); }));
}

TEST_F(UnderstandingTest, AMistakeOpensAScenarioOfItsCostAndRerunsWithTheRule) {
    auto* breaking = openBreakIt();
    const scene::Picture& page = breaking->page().picture();
    const auto line = std::find_if(page.hits.begin(), page.hits.end(), [](const scene::HitShape& hit) {
        return hit.id.number == static_cast<std::uint64_t>(raft::Defect::halfIsEnough);
    });
    ASSERT_NE(line, page.hits.end());
    clickOn(breaking->page(), *line);
    EXPECT_TRUE(find<QLabel>("mistake")->text().contains("Half of the votes"));

    QTest::mouseClick(find<QPushButton>("showCost"), Qt::LeftButton);

    EXPECT_TRUE(cluster().defects().has(raft::Defect::halfIsEnough));
    session().seek(session().timeline().history().known());
    ASSERT_FALSE(session().violations().empty());
    waitForRefresh();
    QTest::mouseClick(find<QPushButton>("withTheRule"), Qt::LeftButton);
    session().seek(session().timeline().history().known());
    EXPECT_TRUE(session().violations().empty());
    EXPECT_TRUE(cluster().defects().empty());
}

TEST_F(UnderstandingTest, ANewClusterBeginsWithoutARuleAndWithWhatItIsAbout) {
    auto* breaking = openBreakIt();
    breaking->choose(static_cast<std::size_t>(raft::Defect::stayJoint));

    QTest::mouseClick(find<QPushButton>("errAnew"), Qt::LeftButton);

    EXPECT_TRUE(cluster().defects().has(raft::Defect::stayJoint));
    EXPECT_TRUE(cluster().options().jointConsensus);
    EXPECT_EQ(session().events(), 0U);
}

// ---- Space-time.

TEST_F(UnderstandingTest, OneSelectionIsSharedByTheDiagramTheStageAndTheLogs) {
    playCommands();
    openPanel(Qt::Key_7, "spaceTimePanel");
    auto* diagram = find<SpaceTimeView>("spaceTime");
    diagram->repaint();
    const auto line = lastOf(diagram->picture(), Subject::server);
    ASSERT_TRUE(line);

    clickOn(*diagram, *line);

    EXPECT_EQ(window().view().selected(), line->id);
    EXPECT_EQ(window().view().selectedServer(), line->id.server);
    click(scene::serverId(2));
    EXPECT_EQ(window().view().selected(), scene::serverId(2));
}

TEST_F(UnderstandingTest, AClickInTheDiagramGoesToTheEventAndDimsUnrelatedOnes) {
    playCommands();
    openPanel(Qt::Key_7, "spaceTimePanel");
    auto* diagram = find<SpaceTimeView>("spaceTime");
    diagram->repaint();
    const auto event = lastOf(diagram->picture(), Subject::event);
    ASSERT_TRUE(event);
    EXPECT_FALSE(diagram->describe(event->id).isEmpty());

    clickOn(*diagram, *event);

    EXPECT_EQ(session().events(), event->id.number + 1);
}

TEST_F(UnderstandingTest, TheDiagramZoomsByWheelPansByMouseAndFollows) {
    playCommands();
    openPanel(Qt::Key_7, "spaceTimePanel");
    auto* diagram = find<SpaceTimeView>("spaceTime");
    EXPECT_TRUE(diagram->hasFocus()) << "keys go to the diagram, not into its filter";
    const scene::Stretch before = diagram->stretch();
    const QPoint middle = diagram->rect().center();
    QWheelEvent turned(middle, diagram->mapToGlobal(middle), {}, {0, 240}, Qt::NoButton, {}, Qt::NoScrollPhase, false);

    QApplication::sendEvent(diagram, &turned);

    const scene::Stretch closer = diagram->stretch();
    EXPECT_LT(closer.to - closer.from, before.to - before.from);
    QTest::mousePress(diagram, Qt::LeftButton, {}, middle);
    for (int step = 1; step <= 4; ++step)
        moveMouse(*diagram, middle + QPoint(25 * step, 0), Qt::LeftButton);
    QTest::mouseRelease(diagram, Qt::LeftButton, {}, middle + QPoint(100, 0));
    EXPECT_LT(diagram->stretch().from, closer.from);
    session().seek(0);
    diagram->repaint();
    EXPECT_EQ(diagram->stretch().from, 0) << "it follows the present moment";
}

TEST_F(UnderstandingTest, TheDiagramIsFilteredAndPutIntoCausalOrder) {
    playCommands();
    window().resize(1440, 1000);
    openPanel(Qt::Key_7, "spaceTimePanel");
    auto* diagram = find<SpaceTimeView>("spaceTime");
    auto* filter = find<QLineEdit>("spaceTimeFilter");
    ASSERT_TRUE(tests::eventually([&] { return filter->isVisible(); }));
    diagram->repaint();
    const std::size_t all = diagram->picture().hits.size();

    QTest::mouseClick(filter, Qt::LeftButton);
    QTest::keyClicks(filter, "x=3");

    diagram->repaint();
    EXPECT_LT(diagram->picture().hits.size(), all);
    QTest::mouseClick(find<QToolButton>("causalOrder"), Qt::LeftButton);
    diagram->repaint();
    EXPECT_TRUE(find<QToolButton>("causalOrder")->isChecked());
}

// ---- Why.

TEST_F(UnderstandingTest, TheSelectedMessageShowsWhatItWouldDoNow) {
    const std::uint64_t message = messageOnItsWay();

    window().view().select(scene::messageId(message));
    openPanel(Qt::Key_2, "whyPanel");

    const QString told = find<QLabel>("whyForetold")->text();
    EXPECT_TRUE(find<QLabel>("whyForetold")->isVisible());
    EXPECT_TRUE(told.contains("if it arrived now") && told.contains("vote")) << told.toStdString();
    EXPECT_TRUE(cluster().findMessage(message)) << "it was tried on a copy";
}

TEST_F(UnderstandingTest, AValueLeadsToTheEventThatWroteIt) {
    playCommands();
    const raft::ServerId leader = cluster().leader();
    chooseFromStage(scene::serverId(leader), {"Show all fields"});
    auto* table = find<QTableView>("fields");
    ASSERT_TRUE(tests::eventually([table] { return table->isVisible() && table->model()->rowCount() > 0; }));
    waitForRefresh();
    int row = 0;
    while (table->model()->index(row, 0).data().toString().trimmed() != "currentTerm")
        ASSERT_LT(++row, table->model()->rowCount());

    QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(table->model()->index(row, 1)).center());

    const raft::Event written = session().timeline().event(session().events() - 1);
    EXPECT_TRUE(std::any_of(written.changes.begin(), written.changes.end(), [&](const raft::Change& change) {
        return change.server == leader && change.field == raft::Field::currentTerm;
    }));
}

TEST_F(UnderstandingTest, AValueThatNothingWroteLeavesTheMomentAlone) {
    session().seek(1);
    const auto find = [this](const QString& text) { return this->find<QLabel>("whyChanges")->text().contains(text); };
    openPanel(Qt::Key_2, "whyPanel");
    ASSERT_TRUE(tests::eventually([&] { return find("currentTerm"); }));

    clickLink(this->find<QLabel>("whyChanges"), "currentTerm");

    EXPECT_EQ(session().events(), 1U);
    EXPECT_TRUE(status().contains("from the beginning")) << status().toStdString();
}

// ---- Figure 2.

TEST_F(UnderstandingTest, ARuleOfFigure2GoesToTheNextTimeThatItActs) {
    playCommands();
    session().seek(0);
    openPanel(Qt::Key_4, "rulesPanel");
    RulePageView& page = find<RulesPanel>("rules")->page();
    ASSERT_TRUE(tests::eventually([&] { return !page.picture().hits.empty(); }));
    const auto wanted = static_cast<std::uint64_t>(raft::Rule::leaders4) + 1;
    const auto& hits = page.picture().hits;
    const auto rule = std::find_if(hits.begin(), hits.end(), [](const scene::HitShape& hit) {
        return hit.id.subject == Subject::rule && hit.id.number == wanted;
    });
    ASSERT_NE(rule, hits.end());

    clickOn(page, *rule);

    ASSERT_GT(session().events(), 0U);
    const std::vector<raft::Rule> acted = raft::rulesOf(session().timeline().event(session().events() - 1));
    EXPECT_NE(std::find(acted.begin(), acted.end(), raft::Rule::leaders4), acted.end());
    ASSERT_TRUE(tests::eventually([&] { return page.frame().counts[wanted - 1] == 1; })) << "counted";
    const auto& lit = page.frame().lit;
    EXPECT_NE(std::find(lit.begin(), lit.end(), raft::Rule::leaders4), lit.end());
}

TEST_F(UnderstandingTest, AValueOfFigure2LeadsToTheEventThatWroteIt) {
    playCommands();
    openPanel(Qt::Key_4, "rulesPanel");
    RulePageView& page = find<RulesPanel>("rules")->page();
    // Once the page is at rest, it is rebuilt while the click is still being handled.
    waitForRefresh();
    waitForRefresh();
    const scene::HitShape* currentTerm = page.picture().hitShape({Subject::value, 0, 0, 0});
    ASSERT_TRUE(currentTerm);

    clickOn(page, *currentTerm);

    const raft::Event written = session().timeline().event(session().events() - 1);
    EXPECT_TRUE(std::any_of(written.changes.begin(), written.changes.end(),
                            [](const raft::Change& change) { return change.field == raft::Field::currentTerm; }));
}

TEST_F(UnderstandingTest, TheKeysGoFromRuleToRuleAndEnterChoosesOne) {
    playCommands();
    session().seek(0);
    openPanel(Qt::Key_4, "rulesPanel");
    RulePageView& page = find<RulesPanel>("rules")->page();
    ASSERT_TRUE(page.hasFocus());
    const auto& hits = page.picture().hits;
    const scene::Id wanted{Subject::rule, 0, 0, static_cast<std::uint64_t>(raft::Rule::leaders4) + 1};
    const auto rule =
        std::find_if(hits.begin(), hits.end(), [&](const scene::HitShape& hit) { return hit.id == wanted; });
    ASSERT_NE(rule, hits.end());

    for (auto left = rule - hits.begin(); left >= 0; --left)
        QTest::keyClick(&page, Qt::Key_Down);
    QTest::keyClick(&page, Qt::Key_Return);

    ASSERT_GT(session().events(), 0U);
    const std::vector<raft::Rule> acted = raft::rulesOf(session().timeline().event(session().events() - 1));
    EXPECT_NE(std::find(acted.begin(), acted.end(), raft::Rule::leaders4), acted.end());
}

// ---- Clients.

TEST_F(UnderstandingTest, AnOperationOfAClientLeadsToItsMoment) {
    playCommands();
    openPanel(Qt::Key_8, "clientsPanel");
    auto* clients = find<ClientsView>("clientHistory");
    clients->setStretch({0, cluster().now()});
    clients->repaint();
    const auto operation = lastOf(clients->picture(), Subject::operation);
    ASSERT_TRUE(operation);
    EXPECT_TRUE(clients->describe(operation->id).startsWith("set x 3"));
    const raft::Time before = cluster().now();

    clickOn(*clients, *operation);

    EXPECT_LT(cluster().now(), before);
    EXPECT_GE(cluster().now(), cluster().requests().empty() ? 0 : cluster().requests()[0].submitted);
}

// ---- Charts.

TEST_F(UnderstandingTest, AClickInTheChartsGoesToThatMomentAndTheirZoomIsTheStrips) {
    playCommands();
    openPanel(Qt::Key_9, "chartsPanel");
    ChartsPage& page = *find<ChartsPage>("charts");
    ASSERT_TRUE(tests::eventually([&] { return page.measures() != nullptr; }));
    waitForRefresh();
    const QPoint wanted(static_cast<int>(page.timeToX(600'000)), 40);

    QTest::mouseClick(&page, Qt::LeftButton, {}, wanted);

    EXPECT_NEAR(static_cast<double>(cluster().now()), 600'000, 10'000);
    QWheelEvent turned(wanted, page.mapToGlobal(wanted), {}, {0, 240}, Qt::NoButton, Qt::ControlModifier,
                       Qt::NoScrollPhase, false);
    QApplication::sendEvent(&page, &turned);
    ASSERT_TRUE(window().view().zoom());
    waitForRefresh();
    EXPECT_NEAR(page.timeToX(600'000), wanted.x(), 12) << "what is under the pointer stays there";
}

TEST_F(UnderstandingTest, ChartsWithoutAnyRoomGiveNoWarning) {
    playCommands();
    openPanel(Qt::Key_9, "chartsPanel");
    ChartsPage& page = *find<ChartsPage>("charts");
    ASSERT_TRUE(tests::eventually([&] { return page.measures() != nullptr; }));
    waitForRefresh();

    // A warning of Qt fails the test.
    page.setFixedWidth(0);
    waitForRefresh();

    EXPECT_TRUE(page.size().isEmpty());
}

TEST_F(UnderstandingTest, AnotherRunIsOpenedWhateverPanelIsOpen) {
    raft::ClusterConfiguration clients = raft::ClusterConfiguration::ofSize(5, 7);
    clients.load.clients = 2;
    for (int number = Qt::Key_1; number <= Qt::Key_9; ++number) {
        open(clients);
        key(static_cast<Qt::Key>(number), Qt::ControlModifier);
        session().seekTime(3'000'000, 2000);
        waitForRefresh();

        window().files().openShipped(QStringLiteral("minority-leader"), QStringLiteral("A leader of the minority"));
        waitForRefresh();
        session().seekTime(300'000, 2000);
        waitForRefresh();

        EXPECT_EQ(window().document().title(), "A leader without a majority commits nothing") << number - Qt::Key_0;
    }
}

TEST_F(UnderstandingTest, TheNumbersOfTheChartsAreSavedAsCsv) {
    playCommands();
    openPanel(Qt::Key_9, "chartsPanel");
    ChartsPage& page = *find<ChartsPage>("charts");
    const QTemporaryDir folder;
    const QString path = folder.filePath("run.csv");

    choose(contextMenuOf(page, {200, 40}), {"Save the data as CSV…"});

    fillIn(path);
    ASSERT_TRUE(tests::eventually([&] { return QFile::exists(path); }));
    QFile file(path);
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    const QList<QByteArray> lines = file.readAll().split('\n');
    ASSERT_GT(lines.size(), 10);
    EXPECT_TRUE(lines[0].startsWith("\xEF\xBB\xBF"
                                    "time"))
        << lines[0].toStdString();
    EXPECT_TRUE(status().contains("run.csv"));
}

TEST_F(UnderstandingTest, ALargeWindowBringsThePanelOfAKeyToTheFrontAboveTheStrip) {
    window().resize(1900, 1060);
    waitForRefresh();
    ASSERT_TRUE(find<QWidget>("spaceTime")->isVisible());

    key(Qt::Key_9, Qt::ControlModifier);

    EXPECT_TRUE(find<QWidget>("charts")->isVisible());
    session().act(raft::action::AlignTimers{});
    window().panels().rearrange();
    EXPECT_TRUE(find<QWidget>("charts")->isVisible()) << "it stays in front";
}

TEST_F(UnderstandingTest, NoPanelRevealsAHiddenFuture) {
    playCommands();
    openPanel(Qt::Key_9, "chartsPanel");
    const ChartsPage& page = *find<ChartsPage>("charts");
    const auto elections = [&page]() -> std::optional<std::uint64_t> {
        if (!page.measures())
            return std::nullopt;
        std::uint64_t count = 0;
        for (const raft::Spread& each : page.measures()->elections())
            count += each.count;
        return count;
    };
    ASSERT_TRUE(tests::eventually([&] { return elections() == std::optional<std::uint64_t>(1); }));

    key(Qt::Key_K);
    session().seek(0);

    EXPECT_TRUE(tests::eventually([&] { return elections() == std::optional<std::uint64_t>(0); }));
    openPanel(Qt::Key_7, "spaceTimePanel");
    auto* diagram = find<SpaceTimeView>("spaceTime");
    diagram->repaint();
    EXPECT_FALSE(lastOf(diagram->picture(), Subject::event));
}

// ---- Timing and words.

TEST_F(UnderstandingTest, TimesThatAllowNoStableLeaderAreNamedWithTheReason) {
    chooseFromBar("Cluster", {"Timing and options…"});
    auto* verdict = find<QLabel>("requirementVerdict");
    EXPECT_TRUE(verdict->text().startsWith("✓")) << verdict->text().toStdString();

    write(find<QWidget>("heartbeat"), "900");

    EXPECT_EQ(cluster().timing().heartbeat, 900'000);
    EXPECT_TRUE(tests::eventually([&] { return verdict->text().contains("working leaders are deposed"); }))
        << verdict->text().toStdString();
}

TEST_F(UnderstandingTest, AWordOfRaftExplainsItselfInALabelOnTheStageAndInTheLogs) {
    playCommands();
    openPanel(Qt::Key_2, "whyPanel");
    QLabel label("a follower waits", &window());
    label.resize(label.sizeHint());
    label.show();

    const QFontMetrics metrics(label.font());
    const QString tip = tipAt(label, {metrics.horizontalAdvance("a fol"), label.height() / 2});

    EXPECT_TRUE(tip.startsWith("follower: ")) << tip.toStdString();
    EXPECT_TRUE(tip.contains("Scenario: "));
    EXPECT_TRUE(tipAt(label, {metrics.horizontalAdvance("a follower wa"), label.height() / 2}).isEmpty());
}

TEST_F(WindowTest, TheTextsOfWhyNeverOverlap) {
    electLeader();
    ASSERT_TRUE(session().act(raft::action::Submit{raft::Command::parse("set x 1").value(), 0}));
    const auto* why = find<QScrollArea>("why");
    for (int i = 0; i < 30; ++i) {
        key(Qt::Key_Right);
        // Usually the panel is about to refresh.
        if (i % 5 == 0)
            waitForRefresh();
        else
            QCoreApplication::processEvents();
        QList<QWidget*> texts;
        for (QWidget* each : why->widget()->findChildren<QWidget*>(QString(), Qt::FindDirectChildrenOnly)) {
            if (each->isVisible())
                texts += each;
        }
        for (const QWidget* one : texts) {
            for (const QWidget* other : texts)
                ASSERT_TRUE(one == other || !one->geometry().intersects(other->geometry())) << "event " << i;
        }
    }
}

} // namespace raftarium
