// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/support/window/WindowFixture.h"

#include "widgets/views/events/EventsView.h"
#include "widgets/views/reasons/WhyPanel.h"
#include "widgets/views/time/BranchesPanel.h"
#include "widgets/views/time/TimelineView.h"

// Branches by mouse and key: switching, naming, comparing, removing, restoring.

namespace raftarium {

class BranchTest : public WindowTest {
protected:
    void SetUp() override {
        WindowTest::SetUp();
        electLeader();
        session().seekTime(400'000, 1000);
        forked_ = session().events();
        key(Qt::Key_2);
        key(Qt::Key_S);
        session().seekTime(1'000'000, 1000);
        branch_ = session().timeline().branch();
        ASSERT_NE(branch_, raft::kMainBranch);
        key(Qt::Key_B, Qt::ControlModifier);
        ASSERT_TRUE(tests::eventually([this] { return strip().geometry().rows.size() == 2; }));
    }

    BranchesPanel& panel() { return *find<BranchesPanel>("branches"); }
    QTreeWidget& list() { return *find<QTreeWidget>("branchList"); }
    TimelineView& strip() { return *find<TimelineView>("timeline"); }
    /// The strip's menu on a branch's track.
    QMenu* trackMenu(std::size_t row) {
        const scene::TimelineGeometry geometry = strip().geometry();
        const QPoint place(static_cast<int>(geometry.strip.center().x),
                           static_cast<int>(*geometry.rowToY(row) + geometry.rowHeight / 2));
        return contextMenuOf(strip(), place);
    }
    /// Types into the list's most recently opened editor.
    void write(const QString& name) {
        const auto editors = list().viewport()->findChildren<QLineEdit*>();
        ASSERT_FALSE(editors.isEmpty());
        QTest::keyClicks(editors.last(), name);
        QTest::keyClick(editors.last(), Qt::Key_Return);
        waitForRefresh();
    }
    /// The inspector's text about when a message arrives; a message must be in flight.
    QString fateOfSomeMessage() {
        while (cluster().inFlight().empty())
            session().seek(session().events() + 1);
        scene::Id id{scene::Subject::message, 0, 0, cluster().inFlight().front().id};
        window().view().select(id);
        window().panels().bringUp("inspectorPanel");
        waitForRefresh();
        const auto* table = find<QTableView>("fields");
        for (int row = 0; table && row < table->model()->rowCount(); ++row) {
            if (table->model()->index(row, 0).data().toString() == "arrives in")
                return table->model()->index(row, 1).data().toString();
        }
        return {};
    }
    std::string nameOf(raft::BranchId id) { return session().timeline().tree().branchInfo(id).name; }

    raft::EventIndex forked_ = 0;
    raft::BranchId branch_ = 0;
};

TEST_F(BranchTest, TheListShowsTheTreeOfBranches) {
    ASSERT_EQ(list().topLevelItemCount(), 1);
    EXPECT_EQ(list().topLevelItem(0)->text(0), "main");
    ASSERT_EQ(list().topLevelItem(0)->childCount(), 1);
    EXPECT_EQ(list().topLevelItem(0)->child(0)->text(0), "branch 1");
    EXPECT_TRUE(list().topLevelItem(0)->child(0)->font(0).bold());
}

TEST_F(BranchTest, ControlWithUpAndDownSwitchesAndSoDoesADoubleClick) {
    key(Qt::Key_Up, Qt::ControlModifier);
    EXPECT_EQ(session().timeline().branch(), raft::kMainBranch);
    key(Qt::Key_Up, Qt::ControlModifier);
    EXPECT_EQ(status(), "There is no branch above.");
    key(Qt::Key_Down, Qt::ControlModifier);
    EXPECT_EQ(session().timeline().branch(), branch_);

    const QRect place = list().visualItemRect(list().topLevelItem(0));
    QTest::mouseClick(list().viewport(), Qt::LeftButton, {}, place.center());
    QTest::mouseDClick(list().viewport(), Qt::LeftButton, {}, place.center());

    EXPECT_EQ(session().timeline().branch(), raft::kMainBranch);
}

TEST_F(BranchTest, TheStripSwitchesByItsMenuAndByItsKeys) {
    QMenu* menu = trackMenu(0);
    ASSERT_NE(menu, nullptr);
    choose(menu, {"Show “main”"});
    EXPECT_EQ(session().timeline().branch(), raft::kMainBranch);

    strip().setFocus(Qt::TabFocusReason);
    QTest::keyClick(&strip(), Qt::Key_Down);

    EXPECT_EQ(session().timeline().branch(), branch_);
}

TEST_F(BranchTest, ABranchIsRenamedInTheListAndATakenNameIsRefused) {
    choose(trackMenu(1), {"Rename…"});
    write("without S2");
    EXPECT_EQ(nameOf(branch_), "without S2");

    activate();
    panel().rename(branch_);
    write("main");

    EXPECT_EQ(nameOf(branch_), "without S2");
    EXPECT_TRUE(status().contains("already"));
    EXPECT_EQ(list().topLevelItem(0)->child(0)->text(0), "without S2");
}

TEST_F(BranchTest, ANameBeingTypedStaysWhateverElseIsDone) {
    panel().rename(branch_);
    const QPointer<QLineEdit> field = list().viewport()->findChildren<QLineEdit*>().last();
    QTest::keyClicks(field, "without");

    ASSERT_TRUE(session().act(raft::action::Stop{3}));

    ASSERT_TRUE(field && field->isVisible());
    write(" S2");
    EXPECT_EQ(nameOf(branch_), "without S2");

    panel().rename(branch_);
    window().document().begin(raft::ClusterConfiguration::ofSize(3, 1));
    waitForRefresh();
    EXPECT_EQ(nameOf(raft::kMainBranch), "main") << "the name was meant for a branch that is gone";
    EXPECT_EQ(list().topLevelItemCount(), 1);
}

TEST_F(BranchTest, ComparingShowsTheFirstEventsThatDifferAndGoesThere) {
    choose(trackMenu(0), {"Compare with the current branch"});
    waitForRefresh();

    const QString words = panel().comparison();
    EXPECT_TRUE(words.contains(QLocale().toString(static_cast<qulonglong>(forked_)))) << words.toStdString();
    EXPECT_TRUE(words.contains("S2 stops")) << words.toStdString();
    EXPECT_TRUE(words.contains("“main”")) << words.toStdString();
    emit find<QLabel>("branchComparison")->linkActivated(QString::number(forked_));

    EXPECT_EQ(session().events(), forked_);
    EXPECT_EQ(session().timeline().branch(), branch_);
}

TEST_F(BranchTest, ARemovedBranchComesBack) {
    const std::uint64_t hash = cluster().hash();
    choose(trackMenu(1), {"Remove"});
    EXPECT_EQ(session().timeline().tree().branches().size(), 1U);
    EXPECT_EQ(session().timeline().branch(), raft::kMainBranch);

    chooseFromBar("Edit", {"Restore “branch 1”"});

    EXPECT_EQ(session().timeline().branch(), branch_);
    session().seekTime(1'000'000, 1000);
    EXPECT_EQ(cluster().hash(), hash);
}

TEST_F(BranchTest, AfterUndoTheUserCanGoToTheBeginningAndActThere) {
    open(raft::ClusterConfiguration::ofSize(5, 7));
    for (const Qt::Key each : {Qt::Key_Right, Qt::Key_Right, Qt::Key_Right, Qt::Key_1, Qt::Key_S})
        key(each);
    ASSERT_TRUE(host(1).stopped);
    key(Qt::Key_Z, Qt::ControlModifier);
    key(Qt::Key_Home);

    key(Qt::Key_T);

    EXPECT_EQ(host(1).server.state().role, raft::Role::candidate);
    EXPECT_EQ(status(), "You are on “branch 1” now; Page Down goes back to the main branch.");
    EXPECT_EQ(session().branches().size(), 2U) << "what was undone is no branch";
}

TEST_F(BranchTest, AfterUndoTheWindowShowsWhatIsDoneInstead) {
    open(raft::ClusterConfiguration::ofSize(5, 0));
    key(Qt::Key_N);
    key(Qt::Key_Colon);
    QTest::keyClicks(QApplication::focusWidget(), "set b 5");
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
    key(Qt::Key_Escape);
    waitForRefresh();
    ASSERT_TRUE(window().sentence().text().contains("set b 5")) << window().sentence().text().toStdString();

    key(Qt::Key_Z, Qt::ControlModifier);
    key(Qt::Key_3);
    key(Qt::Key_S);
    waitForRefresh();

    ASSERT_TRUE(host(3).stopped);
    const auto* events = find<EventsView>("events");
    for (const QString& told :
         {window().sentence().text(), events->rowText(*events->presentRow()), find<WhyPanel>("why")->text()}) {
        EXPECT_FALSE(told.contains("set b 5")) << told.toStdString();
        EXPECT_TRUE(told.contains("S3")) << told.toStdString();
    }
    EXPECT_EQ(session().branches().size(), 1U) << "the strip has what was undone";
}

TEST_F(BranchTest, AnotherRunIsOpenedWhileTwoFuturesAreCompared) {
    activate();
    key(Qt::Key_V);
    ASSERT_NE(window().comparison(), nullptr);
    waitForRefresh();

    window().document().begin(raft::ClusterConfiguration::ofSize(3, 1));
    waitForRefresh();

    EXPECT_EQ(window().comparison(), nullptr);
    EXPECT_EQ(cluster().hosts().size(), 3U);
}

TEST_F(BranchTest, AMenuOfABranchThatIsGoneDoesNothing) {
    QMenu* menu = trackMenu(1);
    ASSERT_NE(menu, nullptr);

    window().document().begin(raft::ClusterConfiguration::ofSize(3, 1));
    for (const char* entry : {"Show “branch 1”", "Compare with the current branch", "Remove"})
        entryOf(*menu, entry)->trigger();
    menu->close();

    EXPECT_EQ(session().branches().size(), 1U);
    EXPECT_EQ(window().comparison(), nullptr);
}

TEST_F(BranchTest, TheMainBranchCannotBeRemoved) {
    QMenu* menu = trackMenu(0);
    ASSERT_NE(menu, nullptr);
    const QAction* remove = entryOf(*menu, "Remove");
    ASSERT_NE(remove, nullptr);
    EXPECT_FALSE(remove->isEnabled());
    EXPECT_FALSE(remove->toolTip().isEmpty());
    menu->close();
    panel().choose(raft::kMainBranch);
    list().setFocus();
    QTest::keyClick(&list(), Qt::Key_Delete);

    EXPECT_EQ(session().timeline().tree().branches().size(), 2U);
}

TEST_F(BranchTest, WhileTheFutureIsHiddenNothingRevealsIt) {
    ASSERT_NE(fateOfSomeMessage(), QString());
    window().panels().bringUp("branchesPanel");
    session().seek(forked_ + 1);
    session().switchTo(raft::kMainBranch);
    session().seekTime(300'000, 1000);
    chooseFromBar("Time", {"Hide the future"});
    waitForRefresh();

    EXPECT_EQ(list().topLevelItem(0)->childCount(), 0);
    EXPECT_FALSE(panel().comparison().contains("S2"));
    EXPECT_EQ(strip().picture().hits.size(),
              static_cast<std::size_t>(std::count_if(
                  strip().picture().hits.begin(), strip().picture().hits.end(), [](const scene::HitShape& hit) {
                      return hit.id.subject != scene::Subject::branch || hit.id.number == 0;
                  })));
    EXPECT_EQ(fateOfSomeMessage(), QString()) << "what becomes of a message is told";
    const scene::TimelineGeometry geometry = strip().geometry();
    EXPECT_LT(geometry.places.to, 400'000) << "the length of the future is told";
    key(Qt::Key_Z, Qt::ControlModifier);
    EXPECT_EQ(session().timeline().tree().branches().size(), 2U) << "an action of the future was undone";
}

} // namespace raftarium
