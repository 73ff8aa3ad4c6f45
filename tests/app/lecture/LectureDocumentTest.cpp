// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/values/Letters.h"
#include "tests/app/lecture/TeachingFixture.h"

// A lecture's file, which its author also edits elsewhere.

namespace raftarium {

TEST_F(Teaching, ARunThatWasCorrectedByHandIsMarked) {
    std::string text = typed("board-corrected.md");
    raft::replaceAll(text, "`leader`", "`S9.term`");
    openText(text);
    talk().show(1);
    EXPECT_TRUE(outline().item(1)->text().contains(u'⚠'));
    EXPECT_TRUE(steps().starts_with("⚠ Question: Who"));
    present();
    EXPECT_EQ(projected("questionBoard"), "All three have just rebooted.") << "the class gets no wrong answer";
    QTest::keyClick(&projector(), Qt::Key_Escape);
    activate();

    press("removeStep");
    press("keepChangedRun");
    saveAndReopen();
    EXPECT_FALSE(lecture().at(1).hasProblem());
    EXPECT_EQ(lecture().at(1).run.cluster.servers[0].log.back().term, 7U);
}

TEST_F(Teaching, NoticesStayUntilTheyAreSettled) {
    openText(typed("old-private-section.md") + "\n<div>x</div>\n");
    QCoreApplication::processEvents();
    EXPECT_TRUE(find<QLabel>("noticeText")->text().contains("line 14: this is not shown"));
    press("nextNotice");
    EXPECT_TRUE(find<QLabel>("noticeText")->text().contains("line 10: version 1.0.0"));

    press("confirmNotice");
    saveAndReopen();
    QCoreApplication::processEvents();
    EXPECT_TRUE(find<QLabel>("noticeText")->isVisible());
    EXPECT_FALSE(find<QPushButton>("nextNotice")->isVisible());

    openText(typed("old-quotation.md"));
    EXPECT_TRUE(find<QLabel>("noticeText")->text().contains("line 4")) << "a lesson has them too";
}

TEST_F(Teaching, SavingMergesWhatAnEditorHasAdded) {
    openText(typed("one-run.md"));
    talk().show(1);
    typeInto("stepCaption", "Saved once.");
    key(Qt::Key_S, Qt::ControlModifier);
    typeInto("stepCaption", "Two ask.");
    std::string text = raft::loadFile(path.toStdString()).value();
    ASSERT_TRUE(raft::saveFile(path.toStdString(), text.insert(text.find("## Plan"), "## Welcome\n\nHello.\n\n")));

    key(Qt::Key_S, Qt::ControlModifier);

    text = raft::loadFile(path.toStdString()).value();
    EXPECT_TRUE(text.find("Hello.") != std::string::npos && text.find("Two ask.") != std::string::npos) << text;
    EXPECT_EQ(talk().shown()->title, "A split vote");
    EXPECT_FALSE(lecture().isChanged());
}

TEST_F(Teaching, SaveAsAsksAboutTheNameWithItsEnding) {
    openText(typed("one-run.md"));
    const std::string other = folder.filePath("other.md").toStdString();
    ASSERT_TRUE(raft::saveFile(other, "mine"));
    for (const char* answer : {"Cancel", "Replace"}) {
        EXPECT_EQ(raft::loadFile(other), "mine");
        key(Qt::Key_S, Qt::ControlModifier | Qt::ShiftModifier);
        fillIn(folder.filePath("other"));
        pressButton(find<QMessageBox>("replaceQuestion"), answer);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        activate();
    }
    EXPECT_EQ(raft::loadFile(other), typed("one-run.md"));
}

TEST_F(Teaching, WhatIsTypedInAPresentationIsAChange) {
    window().lecturing().open({{"shipped", "lecture-15"}});
    talk().show(1);
    present();
    QTest::keyClick(&projector(), Qt::Key_1);
    QTest::keyClick(&projector(), Qt::Key_S);
    ASSERT_TRUE(talk().isWhatIf());
    EXPECT_FALSE(lecture().isWorthSaving());
    talk().goTo(1);

    typeInto("exampleNotes", "Slower");
    EXPECT_TRUE(lecture().isWorthSaving());
}

} // namespace raftarium
