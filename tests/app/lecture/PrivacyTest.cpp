// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/app/lecture/TeachingFixture.h"
#include "tests/support/window/Screens.h"
#include "widgets/actions/CaptionDialog.h"
#include "widgets/export/dialog/ExportDialog.h"

// No key and no change of screens shows the class what is private.

namespace raftarium {

TEST_F(Teaching, TheKeysAreThoseOfPowerPoint) {
    window().workspace().view.setReducedMotion(true);
    addFigure8();
    talk().goTo(0);
    present();
    std::string places;
    for (const Qt::Key each :
         {Qt::Key_Right, Qt::Key_Down, Qt::Key_PageDown, Qt::Key_Left, Qt::Key_Up, Qt::Key_PageUp}) {
        QTest::keyClick(&projector().stage(), each);
        places += talk().screen() ? std::to_string(talk().at()) : "?";
    }
    EXPECT_EQ(places, "123210");
    QTest::keyClick(&projector().stage(), Qt::Key_Right, Qt::ShiftModifier);
    EXPECT_EQ(session().events(), 1U);

    QTest::keyClick(&projector().stage(), Qt::Key_1);
    for (const Qt::Key each : {Qt::Key_B, Qt::Key_Period}) {
        QTest::keyClick(&projector().stage(), each);
        EXPECT_TRUE(projector().isBlack());
        QTest::keyClick(&projector().stage(), Qt::Key_Right);
        EXPECT_FALSE(projector().isBlack());
    }
    EXPECT_EQ(session().events(), 1U) << "the key that ends the black screen does no more";

    projector().close();
    activate();
    key(Qt::Key_Right);
    EXPECT_EQ(session().events(), 2U);
    key(Qt::Key_B);
    EXPECT_NE(window().findChild<CaptionDialog*>(), nullptr);
}

TEST_F(Teaching, NoEditingDialogOpensBeforeTheClass) {
    window().lecturing().open({{"shipped", "lecture-15"}});
    talk().show(1);
    chooseFromBar("View", {"Presentation", "Present on screen", "HDMI, 1920 × 1080"});
    ASSERT_TRUE(QTest::qWaitForWindowActive(&projector(), tests::kPatience));
    QCoreApplication::processEvents();
    for (const Qt::Key each : {Qt::Key_S, Qt::Key_E, Qt::Key_O}) {
        QTest::keyClick(&projector(), each, Qt::ControlModifier);
        QTest::keyClick(&projector(), each, Qt::ControlModifier | Qt::ShiftModifier);
    }
    EXPECT_TRUE(std::ranges::none_of(window().findChildren<QDialog*>(), &QWidget::isVisible));
    EXPECT_TRUE(projected("questionBoard").contains("has to wait")) << "the presenter reads why";

    QTest::keyClick(&projector(), Qt::Key_Escape);
    activate();
    EXPECT_FALSE(find<QWidget>("exampleNotes")->isVisible()) << "the class still sees this screen";
    press("showHiddenNotes");
    EXPECT_TRUE(find<QWidget>("exampleNotes")->isVisible());
}

TEST_F(Teaching, SpaceAndAClickLeaveATextSlide) {
    openText(typed("lost.md"));
    present();
    QTest::keyClick(&projector(), Qt::Key_Space);
    EXPECT_EQ(talk().shown()->title, "The vote");
    QTest::mouseClick(projector().findChild<QLabel*>("textSlide"), Qt::LeftButton);
    EXPECT_EQ(talk().shown()->title, "A split vote");

    window().close();
    EXPECT_EQ(window().presenting().presentation(), nullptr) << "quitting ends the presentation";
}

TEST_F(Teaching, ARemoteControlTypesNothingIntoACaption) {
    openText(typed("two-notes.md"));
    present();
    activate();
    find<QWidget>("stepCaption")->setFocus();
    key(Qt::Key_PageDown);
    key(Qt::Key_Period);
    EXPECT_TRUE(projector().isBlack());
    EXPECT_FALSE(lecture().isChanged());
}

TEST_F(Teaching, NotesLeaveAScreenThatTheClassGetsToSee) {
    tests::Screens screens;
    if (!screens.canChange())
        GTEST_SKIP() << "Qt's private headers are missing";
    openText(typed("two-notes.md"));
    present();
    const auto showsNotes = [](const QWidget& window) {
        return std::ranges::any_of(window.findChildren<QWidget*>(), [](const QWidget* each) {
            const auto* card = dynamic_cast<const NotesCard*>(each);
            return card && card->isVisible() && !card->notes().isEmpty();
        });
    };
    ASSERT_TRUE(showsNotes(window()));
    window().files().askExportOfLecture();
    const QDialog* dialog = window().findChild<ExportDialog*>();

    for (const auto change : {&tests::Screens::unplugSecond, &tests::Screens::mirror}) {
        (screens.*change)();
        ASSERT_TRUE(tests::eventually([&] { return !dialog->isVisible(); }));
        EXPECT_TRUE(projector().isVisible() && projector().coversControls());
        EXPECT_FALSE(showsNotes(projector()) || showsNotes(window()) || find<QWidget>("exampleNotes")->isVisible());
        find<QAction>("showNotes")->trigger();
        EXPECT_TRUE(showsNotes(projector()));

        screens.restore();
        ASSERT_TRUE(tests::eventually([&] { return dialog->isVisible(); }));
        EXPECT_FALSE(projector().coversControls() || showsNotes(projector()));
        EXPECT_TRUE(showsNotes(window()));
    }
}

} // namespace raftarium
