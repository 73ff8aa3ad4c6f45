// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/support/window/WindowFixture.h"

#include "widgets/actions/CommandField.h"
#include "widgets/export/Slideshow.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/views/stage/LegendView.h"

// Presenting to a class: captions, commands, keys.

namespace raftarium {

class PresentationTest : public WindowTest {
protected:
    void SetUp() override {
        WindowTest::SetUp();
        electLeader();
        key(Qt::Key_F5);
        ASSERT_NE(window().presenting().presentation(), nullptr);
        ASSERT_TRUE(QTest::qWaitForWindowActive(&shown(), tests::kPatience));
    }
    [[nodiscard]] PresentationWindow& shown() { return *window().presenting().presentation(); }
    /// What the presenter reads beside the sentence.
    [[nodiscard]] QString note() {
        waitForRefresh();
        window().sentence().repaint();
        return wordsOf(window().sentence().drawn(), scene::Subject::hint).join(' ');
    }
    /// Ends the presentation and shows it on the presenter's own screen, like a user with only one screen.
    void presentHere() {
        key(Qt::Key_F5);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        activate();
        chooseFromBar("View", {"Presentation", "Present on screen", "HDMI, 1920 × 1080"});
        ASSERT_NE(window().presenting().presentation(), nullptr);
        ASSERT_TRUE(QTest::qWaitForWindowActive(&shown(), tests::kPatience));
    }
    /// The context menu of a thing on the presented stage, by the mouse.
    [[nodiscard]] QMenu* menuOnStage(const scene::Id& id) {
        shown().stage().repaint();
        return contextMenuOf(shown().stage(), shown().stage().placeOf(id).center());
    }
    /// The same for the selection, as the window system requests it when the menu key is pressed.
    [[nodiscard]] QMenu* menuByKey() {
        QContextMenuEvent wanted(QContextMenuEvent::Keyboard, {}, {});
        QApplication::sendEvent(&shown().stage(), &wanted);
        return qobject_cast<QMenu*>(QApplication::activePopupWidget());
    }
    [[nodiscard]] QLabel& notesOnStage() { return *shown().findChild<QLabel*>("presenterNotes"); }
    [[nodiscard]] QString shownText() {
        waitForRefresh();
        shown().sentence().repaint();
        return textsIn(shown().sentence().drawn()).join(' ');
    }
};

TEST_F(PresentationTest, ALongCaptionDoesNotWidenTheWindow) {
    const int width = shown().width();
    session().setBookmark(QString("What does S2 answer? ").repeated(30));
    EXPECT_TRUE(shownText().contains("What does S2 answer?"));
    EXPECT_EQ(shown().width(), width);
}

TEST_F(PresentationTest, AColonOpensACommandLineInWhichLettersAreLetters) {
    key(Qt::Key_Colon);
    auto* field = shown().findChild<CommandField*>();
    ASSERT_TRUE(field->isVisible());
    ASSERT_TRUE(field->hasFocus());

    QTest::keyClicks(field, "set s 1");
    EXPECT_EQ(field->text(), "set s 1");
    EXPECT_TRUE(shown().isVisible());
    EXPECT_FALSE(shown().isBlack());
    QTest::keyClick(field, Qt::Key_Return);
    ASSERT_EQ(cluster().requests().size(), 1U);
    EXPECT_EQ(cluster().requests()[0].command->text(), "set s 1");
    QTest::keyClick(field, Qt::Key_Escape);

    EXPECT_FALSE(field->isVisible());
    EXPECT_TRUE(shown().isVisible()) << "Esc closes the line first";
}

TEST_F(PresentationTest, ACaptionReplacesTheSentenceAndEndsWhenNoLongerTrue) {
    session().setBookmark("A leader is there");
    session().seek(session().events());
    EXPECT_TRUE(shownText().contains("A leader is there")) << shownText().toStdString();

    key(Qt::Key_Right);
    EXPECT_TRUE(shownText().contains("A leader is there")) << "nothing has changed yet";
    session().act(raft::action::Stop{cluster().leader()});

    EXPECT_FALSE(shownText().contains("A leader is there")) << shownText().toStdString();
}

TEST_F(PresentationTest, ACaptionAboutACrashStaysWhenItHappens) {
    const raft::ServerId leader = cluster().leader();
    const QString caption = QStringLiteral("S%1 crashes").arg(leader);
    session().setBookmark(caption);

    session().act(raft::action::Stop{leader});
    EXPECT_TRUE(shownText().contains(caption)) << shownText().toStdString();
    key(Qt::Key_Right);
    EXPECT_TRUE(shownText().contains(caption)) << shownText().toStdString();
    session().act(raft::action::Restart{leader});

    EXPECT_FALSE(shownText().contains(caption)) << shownText().toStdString();
}

TEST_F(PresentationTest, ACaptionAboutAnotherServersCrashEnds) {
    const raft::ServerId leader = cluster().leader();
    const QString caption = QStringLiteral("S%1 crashes").arg(leader == 1 ? 2 : 1);
    session().setBookmark(caption);

    session().act(raft::action::Stop{leader});

    EXPECT_FALSE(shownText().contains(caption)) << shownText().toStdString();
}

TEST_F(PresentationTest, ThePresenterSeesWhatTheAudienceDoesNotAndTheTime) {
    EXPECT_TRUE(note().contains("0 min")) << note().toStdString();
    EXPECT_FALSE(note().contains("Black")) << note().toStdString();

    key(Qt::Key_Period);
    EXPECT_TRUE(shown().isBlack());
    EXPECT_TRUE(note().contains("Black")) << note().toStdString();
    key(Qt::Key_Period);
    EXPECT_FALSE(note().contains("Black")) << note().toStdString();
    key(Qt::Key_K);
    EXPECT_TRUE(note().contains("Future hidden")) << note().toStdString();
    key(Qt::Key_K);

    EXPECT_FALSE(note().contains("hidden")) << note().toStdString();
}

TEST_F(PresentationTest, ThePresentersNoteLeavesRoomForTheSentence) {
    session().setBookmark("A caption which is so long that it would take the whole line under the stage, and more");
    session().seek(1);
    for (const int width : {1440, 1280, 1024}) {
        window().resize(width, 700);
        EXPECT_FALSE(note().isEmpty());
        EXPECT_FALSE(wordsOf(window().sentence().drawn(), scene::Subject::sentence).isEmpty()) << width;
    }
}

TEST_F(PresentationTest, TheLegendIsLegibleFromAfarAndScrollsWithoutMovingTheRun) {
    shown().resize(1920, 1080);
    key(Qt::Key_Question);
    auto* legend = shown().findChild<LegendView*>();
    ASSERT_NE(legend, nullptr);
    double least = 1000;
    for (const scene::Layer& layer : legend->picture().layers) {
        for (const scene::Primitive& each : layer.primitives) {
            if (const auto* text = std::get_if<scene::Text>(&each.shape))
                least = std::min(least, text->font.size);
        }
    }
    EXPECT_GE(least, shown().height() / 40.0 - 0.5);
    EXPECT_TRUE(textsIn(legend->picture()).contains("Learner"));
    const raft::EventIndex before = session().events();

    key(Qt::Key_PageDown);

    EXPECT_GT(legend->verticalScrollBar()->value(), 0);
    EXPECT_EQ(session().events(), before);
}

TEST_F(PresentationTest, ACaptionEndsWhenItsAuthorSays) {
    QTemporaryDir folder;
    QFile file(folder.filePath("until.raft"));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write(R"({"format": "raftarium", "version": "1.1", "cluster": {"servers": 3}, "actions": [
        {"do": "bookmark", "caption": "Nobody leads", "until": {"leaders": 1}},
        {"when": {"leaders": 1}, "do": "bookmark", "caption": "Now"}]})");
    file.close();
    window().files().open(file.fileName());
    const raft::EventIndex elected = session().timeline().history().known();
    session().seek(elected - 1);
    EXPECT_TRUE(shownText().contains("Nobody leads"))
        << shownText().toStdString() << "; the election itself ends no such caption";
    const QTemporaryDir again;

    ASSERT_EQ(window().document().save(again.filePath("again.raft")), QString());
    window().files().open(again.filePath("again.raft"));
    session().seek(elected + 1);
    session().removeBookmark();
    session().seek(elected);

    EXPECT_FALSE(shownText().contains("Nobody leads")) << shownText().toStdString();
}

TEST_F(PresentationTest, KHidesTheFutureWhichDoesNotChangeTheFile) {
    ASSERT_FALSE(window().document().isChanged());

    key(Qt::Key_K);
    EXPECT_TRUE(session().hidesFuture());
    EXPECT_FALSE(window().document().isChanged());
    key(Qt::Key_K);

    EXPECT_FALSE(session().hidesFuture());
}

TEST_F(PresentationTest, AMessageIsDroppedByItsMenuOnThePresentedStage) {
    ASSERT_TRUE(session().act(raft::action::Heartbeat{cluster().leader()}));
    pass(2'000);
    const std::size_t before = cluster().inFlight().size();
    const std::uint64_t message = cluster().inFlight().front().id;

    ASSERT_NE(menuOnStage(scene::messageId(message)), nullptr);
    chooseFromOpenMenu({"Drop"});

    EXPECT_EQ(cluster().inFlight().size(), before - 1);
    EXPECT_EQ(cluster().findMessage(message), nullptr);
}

TEST_F(PresentationTest, TheMenuKeyAsksWhyAndTheClassReadsTheAnswer) {
    const raft::ServerId follower = cluster().leader() == 1 ? 2 : 1;
    key(static_cast<Qt::Key>(Qt::Key_0 + follower));

    ASSERT_NE(menuByKey(), nullptr);
    chooseFromOpenMenu({QStringLiteral("Why does S%1 not campaign?").arg(follower)});

    EXPECT_TRUE(shownText().contains("each message from")) << shownText().toStdString();
    ASSERT_TRUE(session().seek(session().events() + 1));
    EXPECT_EQ(shown().sentence().news(), "") << "the next event is told again";
}

TEST_F(PresentationTest, ItsMenusAreLegibleFromTheBackRow) {
    QMenu* menu = menuOnStage(scene::serverId(1));
    ASSERT_NE(menu, nullptr);

    EXPECT_GE(menu->fontInfo().pixelSize(), shown().height() / 40);
    EXPECT_LE(menu->height(), shown().height());
    menu->close();
}

TEST_F(PresentationTest, ADialogOpensOnThePresentersScreen) {
    ASSERT_NE(shown().screen(), window().screen());

    ASSERT_NE(menuOnStage(scene::serverId(2)), nullptr);
    chooseFromOpenMenu({"Snapshot, name and options", "Name…"});

    auto* dialog = find<QDialog>("nameDialog");
    ASSERT_NE(dialog, nullptr);
    EXPECT_EQ(dialog->screen(), window().screen());
    EXPECT_EQ(dialog->windowHandle()->transientParent(), window().windowHandle());
}

TEST_F(PresentationTest, WithOneScreenADialogIsNotHiddenBehindThePresentation) {
    presentHere();

    key(Qt::Key_F1);

    auto* dialog = window().findChild<QDialog*>();
    ASSERT_NE(dialog, nullptr);
    EXPECT_EQ(dialog->windowHandle()->transientParent(), shown().windowHandle());
}

TEST_F(PresentationTest, PDrawsAPartitionOnThePresentedStageAndEscapeEndsOnlyThat) {
    key(Qt::Key_P);
    EXPECT_TRUE(shown().stage().isPartitioning());
    EXPECT_FALSE(window().stage().isPartitioning());

    key(Qt::Key_Escape);

    EXPECT_FALSE(shown().stage().isPartitioning());
    EXPECT_TRUE(shown().isVisible());
    key(Qt::Key_Escape);
    EXPECT_FALSE(window().presenting().presentation() && shown().isVisible());
}

TEST_F(PresentationTest, WithOneScreenAKeyShowsTheNotesUnderTheStage) {
    session().setBookmark("A leader is there", "Ask who voted for it.");
    presentHere();
    EXPECT_FALSE(notesOnStage().isVisible()) << "the class sees them only if they are asked for";
    const int stage = shown().stage().height();

    key(Qt::Key_I);

    EXPECT_TRUE(notesOnStage().isVisible());
    EXPECT_EQ(notesOnStage().text(), "Ask who voted for it.");
    EXPECT_TRUE(tests::eventually([&] { return shown().stage().height() < stage; })) << "they cover nothing";
    key(Qt::Key_I);
    EXPECT_FALSE(notesOnStage().isVisible());
    const QList<KeyLine>& keys = window().commands().keys();
    EXPECT_TRUE(std::any_of(keys.begin(), keys.end(), [](const KeyLine& line) { return line.keys == "I"; }));
}

TEST_F(PresentationTest, WithOneScreenAKeyThatFindsNothingSaysSoOnTheStage) {
    presentHere();

    key(Qt::Key_PageDown);

    EXPECT_TRUE(shownText().contains("There is no later bookmark")) << shownText().toStdString();
}

TEST_F(PresentationTest, ShortNotesAreVisibleAtOnce) {
    session().setBookmark("A leader is there", "Ask who voted for it.\nThen press Space.");
    for (const QSize size : {QSize(1024, 640), QSize(1440, 900)}) {
        window().resize(size);
        waitForRefresh();
        const auto* notes = find<QLabel>("presenterNotes");

        EXPECT_TRUE(notes->isVisible());
        EXPECT_EQ(notes->visibleRegion().boundingRect(), notes->rect());
    }
}

TEST_F(PresentationTest, NotesAreLegibleAtArmsLengthHoweverLongTheyAre) {
    session().setBookmark("A leader is there", QStringLiteral("Ask who voted for it, and why. ").repeated(60));
    session().seek(session().events());
    for (const QSize size : {QSize(1024, 640), QSize(1440, 900)}) {
        window().resize(size);
        waitForRefresh();
        const auto* notes = find<QLabel>("presenterNotes");
        const QWidget* card = notes->parentWidget()->parentWidget();

        EXPECT_TRUE(notes->isVisible());
        EXPECT_GE(notes->fontInfo().pixelSize(), 22);
        EXPECT_GT(notes->height(), card->height()) << "they scroll";
        EXPECT_LT(card->height(), window().stage().height());
    }
}

TEST_F(PresentationTest, ASignSaysThatTheFutureIsHidden) {
    const auto* here = window().findChild<QToolButton*>("futureSign");
    auto* there = shown().findChild<QToolButton*>("futureSign");
    EXPECT_FALSE(here->isVisible() || there->isVisible());

    key(Qt::Key_K);

    for (const QToolButton* sign : {here, static_cast<const QToolButton*>(there)}) {
        EXPECT_TRUE(sign->isVisible());
        EXPECT_EQ(sign->text(), "future hidden");
        EXPECT_EQ(sign->accessibleName(), "The future is hidden");
    }
    QTest::mouseClick(there, Qt::LeftButton);
    EXPECT_FALSE(session().hidesFuture());
    EXPECT_FALSE(here->isVisible() || there->isVisible());
}

TEST_F(PresentationTest, TheLegendIsShownToTheClass) {
    key(Qt::Key_Question);

    EXPECT_NE(shown().findChild<LegendView*>(), nullptr);
    EXPECT_EQ(window().centralWidget()->findChild<LegendView*>(), nullptr);
}

TEST_F(PresentationTest, HasTheMenusAndKeysOfTheWindow) {
    const auto entriesOf = [](QMenu* menu) {
        QStringList texts;
        for (const QAction* entry : menu->findChildren<QAction*>())
            texts += entry->text();
        menu->close();
        return texts;
    };
    presentHere();
    window().files().openShipped("figure-7", {});
    session().seek(4);
    for (const scene::Id& id : {scene::serverId(2), scene::entryId(5, 12),
                                scene::messageId(cluster().inFlight().front().id), scene::linkId(1, 2), scene::Id()}) {
        emit stage().menuWanted(id, {});
        const QStringList inWindow = entriesOf(qobject_cast<QMenu*>(QApplication::activePopupWidget()));
        EXPECT_EQ(entriesOf(shown().menus().menuFor(id)), inWindow);
    }
    for (QAction* action : window().actions())
        EXPECT_TRUE(shown().actions().contains(action) || action->shortcut() == Qt::Key_Escape)
            << qPrintable(action->text());
}

TEST_F(PresentationTest, EachKeyOfAPanelShowsItInLargeLetters) {
    for (int number = 1; number <= 9; ++number) {
        key(static_cast<Qt::Key>(Qt::Key_0 + number), Qt::ControlModifier);
        waitForRefresh();
        ASSERT_TRUE(shown().panel() && shown().panel()->isVisible()) << number;
        EXPECT_GE(shown().panel()->font().pixelSize(), 20) << number;
        EXPECT_GT(shown().panel()->width(), shown().width() / 3) << number;
    }
    key(Qt::Key_Escape);
    EXPECT_EQ(shown().panel(), nullptr);
    EXPECT_TRUE(shown().stage().isVisible());
}

TEST_F(PresentationTest, FigureSevenFitsWithWhoCouldWin) {
    shown().showNormal();
    shown().resize(1280, 720);
    window().files().openShipped("figure-7", {});
    key(Qt::Key_Q);

    ASSERT_TRUE(
        tests::eventually([&] { return shown().findChild<QLabel*>("askedMoment")->text().contains("could win."); }));
    shown().stage().repaint();
    EXPECT_FALSE(textsIn(shown().stage().picture()).filter("Yes").empty());
    for (const scene::Id& id : {scene::entryId(5, 12), scene::entryId(7, 1)})
        EXPECT_TRUE(shown().stage().rect().contains(shown().stage().placeOf(id)));
    key(Qt::Key_Right);
    EXPECT_TRUE(shown().view().options().answers.empty());
}

TEST_F(PresentationTest, NamesABrokenPromise) {
    window().files().openShipped("without-the-vote-on-disk", {});
    EXPECT_EQ(shown().findChild<QLabel*>("presentedHeading")->text(), window().document().title());
    key(Qt::Key_End);
    EXPECT_EQ(shown().findChild<QLabel*>("presentedHeading")->text(), "Election Safety is broken");
}

TEST_F(PresentationTest, EachStepHasTheLayoutOfItsSlide) {
    shown().showNormal();
    shown().resize(960, 540);
    window().files().openShipped("figure-8", {});
    const raft::Scenario run = shippedScenario("figure-8").value();
    Slideshow show({}, kSlide);
    ASSERT_TRUE(show.add(run, TitleSlide::never, [](double) { return true; }));
    const SlideRun& played = *show.slides().at(0).run;
    EXPECT_EQ(played.source->videoLook({}, kSlide, formatOf("a.mp4")->parts), played.look);

    for (std::size_t i = 0; i < show.slides().size(); ++i) {
        session().go(show.slides()[i].moment);
        waitForRefresh();
        const scene::Sheet slide = show.still(i).sheet;
        const scene::PlacedPicture& drawn = *slide.find(scene::Part::stage);
        EXPECT_EQ(shown().stage().geometry(), toQRect(drawn.place).toRect());
        EXPECT_EQ(*shown().stage().picture().hitShape(scene::entryId(5, 1)),
                  *drawn.picture.hitShape(scene::entryId(5, 1)));
    }
}

TEST_F(PresentationTest, TheRingComesBackAfterWhoCouldWin) {
    window().view().setLayout(scene::Layout::ring);
    key(Qt::Key_Q);
    ASSERT_TRUE(window().view().options().hasRows());

    key(Qt::Key_Escape);

    EXPECT_EQ(window().view().options().layout, scene::Layout::ring);
}

} // namespace raftarium
