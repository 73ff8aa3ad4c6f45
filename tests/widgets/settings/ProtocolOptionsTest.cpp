// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/support/window/WindowFixture.h"

#include "widgets/inspector/Fields.h"
#include "widgets/settings/NewRunDialog.h"

// Features beyond Figure 2, reached through the form for a new run, menus and fields.

namespace raftarium {

class ProtocolTest : public WindowTest {
protected:
    /// Opens the form for a new run at one of its pages.
    NewRunDialog* openForm(const QString& page) {
        key(Qt::Key_N, Qt::ControlModifier);
        auto* dialog = find<NewRunDialog>("newRunDialog");
        EXPECT_NE(dialog, nullptr);
        if (dialog)
            openPage(dialog, page);
        return dialog;
    }
    /// The form's summary of the new run.
    [[nodiscard]] static QString summaryOf(const NewRunDialog& dialog) {
        return dialog.findChild<QLabel*>(QStringLiteral("summary"))->text();
    }

    /// A run whose servers compact their logs on request, and can transfer leadership.
    void openCompacting() {
        raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(3, 7);
        configuration.options.snapshots = {true, 0, 100};
        configuration.options.leadershipTransfer = true;
        configuration.load = 20;
        open(configuration);
    }
    /// The leader of a run with a load, with either every read mode or only reads through the log.
    raft::ServerId openReading(bool inEveryWay) {
        raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(3, 7);
        configuration.options.noOp = configuration.options.checkQuorum = configuration.options.leaderStickiness = true;
        configuration.options.readIndex = configuration.options.leaseReads = inEveryWay;
        configuration.load = 20;
        open(configuration);
        return electLeader();
    }
    /// Types into a small dialog and confirms.
    void answer(const char* name, const QString& text) {
        QPointer<QInputDialog> dialog = find<QInputDialog>(name);
        ASSERT_TRUE(dialog) << name;
        EXPECT_TRUE(window().player().isHeld());
        auto* number = dialog->findChild<QDoubleSpinBox*>();
        write(number && number->isVisible() ? static_cast<QWidget*>(number) : dialog->findChild<QLineEdit*>(), text);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        EXPECT_FALSE(dialog) << name << " is open still";
    }
    [[nodiscard]] const raft::Action& lastAction() { return session().timeline().history().actions().back().action; }
};

TEST_F(ProtocolTest, ANewRunHasTheOptionsThatWereChosen) {
    auto* dialog = openForm("Protocol");
    for (const char* name : {"noOp", "preVote", "checkQuorum", "leadershipTransfer", "snapshots"}) {
        auto* box = dialog->findChild<QCheckBox*>(QLatin1String(name));
        ASSERT_NE(box, nullptr) << name;
        box->setFocus();
        QTest::keyClick(box, Qt::Key_Space);
    }
    auto* every = dialog->findChild<QSpinBox*>(QStringLiteral("snapshotEveryEntries"));
    ASSERT_TRUE(every->isEnabled());
    every->setValue(12);

    QTest::keyClick(dialog, Qt::Key_Return);

    const raft::Options& options = cluster().options();
    EXPECT_TRUE(options.noOp);
    EXPECT_TRUE(options.preVote);
    EXPECT_TRUE(options.checkQuorum);
    EXPECT_TRUE(options.leadershipTransfer);
    EXPECT_FALSE(options.leaderStickiness);
    EXPECT_EQ(options.snapshots, (raft::SnapshotOptions{true, 12, 1'000}));
}

TEST_F(ProtocolTest, AFormThatWasPutAsideStillNamesItsPreset) {
    auto* dialog = openForm("Protocol");
    auto* preset = dialog->findChild<QComboBox*>("preset");
    preset->setFocus();
    QTest::keyClick(preset, Qt::Key_End);
    QTest::keyClick(dialog, Qt::Key_Escape);
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    activate();

    EXPECT_EQ(openForm("Protocol")->findChild<QComboBox*>("preset")->currentText(), "As in production (production)");
}

TEST_F(ProtocolTest, EveryPresetCanBeChosenForANewRun) {
    const auto& names = raft::presetNames();
    ASSERT_EQ(names.size(), 4U);
    for (std::size_t position = names.size(); position-- > 0;) {
        activate();
        auto* dialog = openForm("Protocol");
        auto* preset = dialog->findChild<QComboBox*>("preset");
        EXPECT_EQ(preset->currentText(), "Figure 2 alone (paper-basic)") << "not that of the run before";
        preset->setFocus();
        for (std::size_t i = 0; i < position; ++i)
            QTest::keyClick(preset, Qt::Key_Down);
        EXPECT_TRUE(preset->currentText().contains(names[position]));

        QTest::keyClick(dialog, Qt::Key_Return);

        EXPECT_EQ(cluster().options(), raft::presetAt(position)) << names[position];
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
}

TEST_F(ProtocolTest, ANewRunHasTheRandomFaultsThatWereChosen) {
    auto* dialog = openForm("Random faults");
    auto* weather = dialog->findChild<QComboBox*>(QStringLiteral("weather"));
    weather->setFocus();
    QTest::keyClick(weather, Qt::Key_Down);
    fill(dialog->findChild<QSpinBox*>(QStringLiteral("crashes")), "33");

    EXPECT_TRUE(summaryOf(*dialog).contains(QLatin1String("custom random faults")));

    QTest::keyClick(dialog, Qt::Key_Return);

    raft::Weather expected = raft::weatherAt(1);
    expected.crashes = 33;
    EXPECT_EQ(cluster().weather(), expected);
    EXPECT_EQ(session().timeline().configuration().weather, expected);
}

TEST_F(ProtocolTest, ANewRunHasTheEnteredTimesAndTheNextHasTheDefaults) {
    auto* dialog = openForm("Timing");
    EXPECT_TRUE(summaryOf(*dialog).contains(QLatin1String("default timing")));
    const auto field = [dialog](const char* name) { return dialog->findChild<QDoubleSpinBox*>(QLatin1String(name)); };

    fill(field("electionLow"), "500");
    EXPECT_EQ(field("electionHigh")->value(), 500) << "an end of a range takes the other along";
    fill(field("electionHigh"), "900");
    fill(field("heartbeat"), "80.5");
    fill(field("latencyHigh"), "2");
    EXPECT_TRUE(summaryOf(*dialog).contains(QLatin1String("custom timing")));
    QTest::keyClick(dialog, Qt::Key_Return);

    const raft::Timing& timing = cluster().timing();
    EXPECT_EQ(timing.electionTimeout, (raft::TimeRange{500'000, 900'000}));
    EXPECT_EQ(timing.heartbeat, 80'500);
    EXPECT_EQ(timing.link.latency, (raft::TimeRange{2'000, 2'000}));
    activate();
    key(Qt::Key_N, Qt::ControlModifier);
    QTest::keyClick(find<NewRunDialog>("newRunDialog"), Qt::Key_Return);
    EXPECT_EQ(cluster().timing(), raft::Timing());
}

TEST_F(ProtocolTest, TheLastServersOfANewRunAreLearners) {
    auto* dialog = openForm("Servers");
    auto* learners = dialog->findChild<QSpinBox*>(QStringLiteral("learners"));

    learners->setFocus();
    for (int i = 0; i < 9; ++i)
        QTest::keyClick(learners, Qt::Key_Up);
    EXPECT_EQ(learners->value(), 4) << "somebody has to vote";
    fill(learners, "2");
    EXPECT_TRUE(summaryOf(*dialog).contains(QLatin1String("2 of them learners")));
    QTest::keyClick(dialog, Qt::Key_Return);

    ASSERT_EQ(cluster().hosts().size(), 5U);
    const raft::Configuration& members = cluster().server(1).configuration;
    EXPECT_EQ(members.voters.size(), 3U);
    EXPECT_TRUE(members.learners.contains(4) && members.learners.contains(5));
}

TEST_F(ProtocolTest, ThePagesOfTheFormFitASmallScreenAndNothingIsWiderThanItsPage) {
    auto* dialog = openForm("Servers");
    EXPECT_LE(dialog->width(), 1024);
    EXPECT_LE(dialog->height(), 640);
    for (const char* page : {"Servers", "Clients", "Timing", "Random faults", "Protocol"}) {
        openPage(dialog, QLatin1String(page));
        const auto* area =
            qobject_cast<QScrollArea*>(dialog->findChild<QTabWidget*>(QStringLiteral("pages"))->currentWidget());
        ASSERT_NE(area, nullptr);
        // A scroll bar that appears takes its room a moment later.
        EXPECT_TRUE(tests::eventually([area] { return area->widget()->width() <= area->viewport()->width(); })) << page;
    }
}

TEST_F(ProtocolTest, AServersPriorityIsSetFromItsMenuOrInTheInspector) {
    raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(3, 7);
    configuration.options.electionPriority = true;
    open(configuration);

    chooseFromStage(scene::serverId(2),
                    {QStringLiteral("Leadership"), QStringLiteral("Priority in elections"), QStringLiteral("5")});
    EXPECT_EQ(host(2).server.priority(), 5U);
    key(Qt::Key_3, Qt::ControlModifier);
    click(scene::serverId(2));
    const auto* inspector = find<QWidget>("inspector");
    auto* field = find<QSpinBox>("priority");
    ASSERT_TRUE(tests::eventually([&] { return field->isVisibleTo(inspector) && field->value() == 5; }));
    write(field, "9");
    EXPECT_EQ(host(2).server.priority(), 9U);

    activate();
    key(Qt::Key_Z, Qt::ControlModifier);
    EXPECT_EQ(host(2).server.priority(), 5U);
}

TEST_F(ProtocolTest, APriorityBeingTypedSurvivesPlaybackButNotDeselection) {
    raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(3, 7);
    configuration.options.electionPriority = true;
    open(configuration);
    key(Qt::Key_3, Qt::ControlModifier);
    click(scene::serverId(2));
    const auto* inspector = find<QWidget>("inspector");
    auto* field = find<QSpinBox>("priority");
    ASSERT_TRUE(tests::eventually([&] { return field->isVisibleTo(inspector); }));
    field->setFocus();
    field->selectAll();
    QTest::keyClicks(field, "7");

    session().seekTime(cluster().now() + 100'000, 2000);
    waitForRefresh();
    EXPECT_EQ(field->text(), "7");
    const std::size_t actions = session().timeline().history().actions().size();
    QTest::keyClick(field, Qt::Key_Escape);
    stage().setFocus();
    key(Qt::Key_Escape);

    EXPECT_TRUE(tests::eventually([&] { return !field->isVisible(); }));
    for (std::size_t i = actions; i < session().timeline().history().actions().size(); ++i)
        EXPECT_EQ(session().timeline().history().actions()[i].action, raft::Action(raft::action::SetPriority{2, 7}));
}

TEST_F(ProtocolTest, WithoutTheOptionTheFieldsHaveNoPriority) {
    key(Qt::Key_3, Qt::ControlModifier);
    click(scene::serverId(2));
    EXPECT_FALSE(find<QSpinBox>("priority")->isVisibleTo(find<QWidget>("inspector")));
}

TEST_F(ProtocolTest, LeasesBringTheOptionsThatTheyNeedAndGoWithThem) {
    auto* dialog = openForm("Protocol");
    const auto box = [dialog](const char* name) { return dialog->findChild<QCheckBox*>(QLatin1String(name)); };

    box("leaseReads")->click();
    EXPECT_TRUE(box("leaderStickiness")->isChecked());
    EXPECT_TRUE(box("checkQuorum")->isChecked());
    box("checkQuorum")->click();
    EXPECT_FALSE(box("leaseReads")->isChecked());
    EXPECT_TRUE(box("leaderStickiness")->isChecked());
}

TEST_F(ProtocolTest, LimitsAreOffAtTheirMinimumAndTheLeaderShowsPipelines) {
    auto* dialog = openForm("Protocol");
    auto* window = dialog->findChild<QSpinBox*>(QStringLiteral("pipelining"));
    ASSERT_NE(window, nullptr);
    EXPECT_EQ(window->text(), QStringLiteral("off"));
    window->setFocus();
    for (int i = 0; i < 3; ++i)
        QTest::keyClick(window, Qt::Key_Up);
    dialog->findChild<QSpinBox*>(QStringLiteral("uncommittedEntries"))->setValue(9);
    dialog->findChild<QCheckBox*>(QStringLiteral("asyncWrites"))->click();
    dialog->findChild<QCheckBox*>(QStringLiteral("noOp"))->click();

    QTest::keyClick(dialog, Qt::Key_Return);

    EXPECT_EQ(cluster().options().pipelining, 3U);
    EXPECT_EQ(cluster().options().batching, 0U);
    EXPECT_EQ(cluster().options().uncommittedEntries, 9U);
    EXPECT_TRUE(cluster().options().asyncWrites);
    const raft::ServerId leader = electLeader();
    ASSERT_NE(leader, 0U);
    session().seekTime(cluster().now() + 100'000, 1000);
    bool shown = false;
    for (const FieldLine& line : fieldsOf(cluster(), scene::serverId(leader)))
        shown =
            shown || (line.name.startsWith(QLatin1String("in flight to S")) && line.value == QLatin1String("nothing"));
    EXPECT_TRUE(shown);
}

TEST_F(ProtocolTest, AServerTakesASnapshotThatItsFieldsAndItsLogShow) {
    openCompacting();
    const raft::ServerId leader = electLeader();
    ASSERT_NE(leader, 0U);

    chooseFromStage(scene::serverId(leader),
                    {QStringLiteral("Snapshot, name and options"), QStringLiteral("Take a snapshot")});

    EXPECT_GT(host(leader).server.state().persistent.snapshotIndex(), 0U);
    EXPECT_TRUE(fieldOf(scene::serverId(leader), "snapshot").startsWith("up to index"));
}

TEST_F(ProtocolTest, AServerIsReadFromItsMenu) {
    const raft::ServerId leader = openReading(true);
    ASSERT_NE(leader, 0U);

    chooseFromStage(scene::serverId(leader),
                    {QStringLiteral("Read from S%1").arg(leader), QStringLiteral("k1, by ReadIndex")});

    const std::size_t read = cluster().requests().size();
    EXPECT_EQ(cluster().requests()[read - 1].read, raft::ReadMode::readIndex);
    session().seekTime(cluster().now() + 200'000, 1000);
    EXPECT_EQ(cluster().requests()[read - 1].status, raft::RequestStatus::answered);
}

TEST_F(ProtocolTest, EveryWayOfReadingIsInTheMenuForKnownAndForOtherKeys) {
    const raft::ServerId leader = openReading(true);
    const std::pair<QString, raft::ReadMode> ways[]{{"through the log", raft::ReadMode::log},
                                                    {"by ReadIndex", raft::ReadMode::readIndex},
                                                    {"by lease", raft::ReadMode::lease},
                                                    {"from local state only", raft::ReadMode::local}};
    for (const auto& [words, mode] : ways) {
        const QString from = QString("Read from S%1").arg(leader);
        chooseFromStage(scene::serverId(leader), {from, "k1, " + words});
        EXPECT_EQ(lastAction(), raft::Action(raft::action::Read{"k1", leader, mode}));

        chooseFromStage(scene::serverId(leader), {from, "Other key, " + words + "…"});
        answer("keyDialog", "a key of mine");

        EXPECT_EQ(lastAction(), raft::Action(raft::action::Read{"a key of mine", leader, mode}));
    }
}

TEST_F(ProtocolTest, ARestartedServerOffersAKeyFromItsLog) {
    const raft::ServerId server = openReading(true);
    ASSERT_TRUE(session().act(raft::action::Stop{server}));
    ASSERT_TRUE(session().act(raft::action::Restart{server}));
    QMenu* menu = menuOf(scene::serverId(server));
    ASSERT_NE(menu, nullptr);

    const QList<QAction*> reads = entryOf(*menu, QString("Read from S%1").arg(server))->menu()->actions();
    EXPECT_TRUE(std::ranges::any_of(reads, [](const QAction* each) { return each->text().startsWith("k"); }));
    menu->close();
}

TEST_F(ProtocolTest, AWayOfReadingThatIsOffIsDisabledAndSaysWhy) {
    const raft::ServerId leader = openReading(false);
    QMenu* menu = menuOf(scene::serverId(leader));
    ASSERT_NE(menu, nullptr);
    const QMenu* reads = entryOf(*menu, QString("Read from S%1").arg(leader))->menu();

    for (const char* always : {"Other key, through the log…", "Other key, from local state only…"})
        EXPECT_TRUE(entryOf(*reads, always)->isEnabled()) << always;
    for (const char* off : {"Other key, by ReadIndex…", "Other key, by lease…"}) {
        EXPECT_FALSE(entryOf(*reads, off)->isEnabled()) << off;
        EXPECT_TRUE(entryOf(*reads, off)->toolTip().contains("this option is off")) << off;
    }
    menu->close();
}

TEST_F(ProtocolTest, LeadershipIsHandedOverByTheMenuOfTheSuccessor) {
    openCompacting();
    const raft::ServerId leader = electLeader();
    const raft::ServerId other = leader == 1 ? 2 : 1;
    const QString entry = QStringLiteral("Transfer leadership to S%1").arg(other);

    chooseFromStage(scene::serverId(other), {"Leadership", entry});
    session().seekTime(cluster().now() + 200'000, 1000);

    EXPECT_EQ(cluster().leader(), other);
}

TEST_F(ProtocolTest, AHandoverAndASnapshotSwitchOnWhatTheyNeed) {
    const raft::ServerId other = electLeader() == 1 ? 2 : 1;
    session().act(raft::action::Submit{raft::Command::parse("set x 1").value(), 0});
    session().seekTime(cluster().now() + 200'000, 1000);
    ASSERT_FALSE(cluster().options().leadershipTransfer || cluster().options().snapshots.on);

    chooseFromStage(scene::serverId(other), {"Leadership", QStringLiteral("Transfer leadership to S%1").arg(other)});
    session().seekTime(cluster().now() + 200'000, 1000);
    chooseFromStage(scene::serverId(other), {"Snapshot, name and options", "Take a snapshot"});

    EXPECT_EQ(cluster().leader(), other);
    EXPECT_EQ(host(other).server.state().persistent.snapshotIndex(), 1U);
    EXPECT_EQ(cluster().options().snapshots.everyEntries, 0U) << "no server takes one by itself";
}

TEST_F(ProtocolTest, APriorityAndAMethodOfChangeSwitchOnWhatTheyNeed) {
    electLeader();

    chooseFromStage(scene::serverId(1), {"Leadership", "Priority in elections", "10"});
    chooseFromBar("Cluster", {"Membership", "Membership changes", "one at a time (dissertation 4.1)"});

    EXPECT_EQ(host(1).server.priority(), 10U);
    EXPECT_TRUE(cluster().options().singleServerChanges);
}

TEST_F(ProtocolTest, ADiskIsSlowedRepairedFilledAndLostByMenuAsFieldsShow) {
    electLeader();

    chooseFromStage(scene::serverId(1), {"Faults", "Disk", "Slow"});
    EXPECT_EQ(host(1).diskState, raft::DiskState::slow);
    EXPECT_EQ(fieldOf(scene::serverId(1), "disk"), "slow");
    chooseFromStage(scene::serverId(1), {"Faults", "Disk", "Healthy"});
    EXPECT_EQ(host(1).diskState, raft::DiskState::ok);
    chooseFromStage(scene::serverId(1), {"Faults", "Disk", "Full"});
    EXPECT_EQ(host(1).diskState, raft::DiskState::full);
    EXPECT_EQ(fieldOf(scene::serverId(1), "disk"), "full");
    chooseFromStage(scene::serverId(1), {"Faults", "Disk", "Wipe"});

    EXPECT_TRUE(host(1).stopped);
    EXPECT_EQ(host(1).durable(), raft::PersistentState{});
}

TEST_F(ProtocolTest, AClockIsSlowedAndSetBackByMenu) {
    electLeader();
    chooseFromStage(scene::serverId(2), {"Faults", "Clock", "Half speed"});
    EXPECT_EQ(host(2).clock.speed(), raft::kTrueSpeed / 2);

    chooseFromStage(scene::serverId(2), {"Faults", "Clock", "Jump 100 ms back"});

    EXPECT_EQ(fieldOf(scene::serverId(2), "clock"), "100 ms behind");
}

TEST_F(ProtocolTest, AClockTakesAnySpeedAndAnyJump) {
    chooseFromStage(scene::serverId(2), {"Faults", "Clock", "Other speed…"});
    answer("speedDialog", "0.25");
    EXPECT_EQ(lastAction(), raft::Action(raft::action::Clock{2, raft::kTrueSpeed / 4, 0}));

    chooseFromStage(scene::serverId(2), {"Faults", "Clock", "Other jump…"});
    answer("jumpDialog", "-12.5");

    EXPECT_EQ(lastAction(), raft::Action(raft::action::Clock{2, std::nullopt, -12'500}));
}

TEST_F(ProtocolTest, AClockIsSetByMenuAndTheFieldsSaySo) {
    chooseFromStage(scene::serverId(2),
                    {QStringLiteral("Faults"), QStringLiteral("Clock"), QStringLiteral("Double speed")});
    chooseFromStage(scene::serverId(2),
                    {QStringLiteral("Faults"), QStringLiteral("Clock"), QStringLiteral("Jump 20 ms ahead")});

    EXPECT_EQ(host(2).clock.speed(), 2 * raft::kTrueSpeed);
    EXPECT_EQ(fieldOf(scene::serverId(2), "clock speed"), QLatin1String("2"));
    EXPECT_EQ(fieldOf(scene::serverId(2), "clock"), QLatin1String("20 ms ahead"));
}

} // namespace raftarium
