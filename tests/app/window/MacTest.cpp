// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/theme/Translations.h"
#include "tests/Places.h"
#include "tests/support/window/WindowFixture.h"
#include "widgets/controls/Keyboard.h"
#include "widgets/text/Languages.h"

// What is different on a Mac, as far as it can be tried elsewhere.

namespace raftarium {

class OnAMac : public WindowTest {
protected:
    void SetUp() override {
        chooseKeyboard(true);
        WindowTest::SetUp();
    }
    void TearDown() override {
        closeProgram();
        chooseKeyboard(false);
    }
    void closeProgram() { WindowTest::TearDown(); }
    static void chooseKeyboard(bool isMac) {
        setMacKeyboard(isMac);
        setLanguage("en");
        QCoreApplication::processEvents();
    }
};

TEST_F(OnAMac, NoCommandNeedsAMissingKeyOrOneOfTheSystem) {
    // Qt calls ⌘ Ctrl, and ⌃ Meta.
    const auto taken = QKeySequence::listFromString(
        "Ctrl+H; Ctrl+Alt+H; Ctrl+M; Ctrl+W; Ctrl+Space; Meta+Space; Ctrl+Tab; Ctrl+`; Ctrl+?; Ctrl+Alt+D; Ctrl+Alt+8; "
        "Ctrl+Shift+Q; Ctrl+Shift+3; Ctrl+Shift+4; Ctrl+Shift+5; Ctrl+Shift+6; Ctrl+Shift+A; Ctrl+Shift+L; "
        "Ctrl+Shift+M; "
        "Ctrl+Shift+Y; Meta+Ctrl+Q; Meta+Ctrl+F; Meta+Ctrl+D; Meta+Left; Meta+Right; Meta+Up; Meta+Down");
    const QRegularExpression missing(R"(\b(F\d+|PgUp|PgDown|Home|End|Ins|Del)$)");
    QList<QKeySequence> used;
    for (const QAbstractButton* button : window().findChildren<QAbstractButton*>())
        used += button->shortcut();
    for (const QAction* action : window().findChildren<QAction*>())
        used += action->shortcut();
    used.removeAll(QKeySequence());

    ASSERT_GT(used.size(), 80);
    for (const QKeySequence& keys : used)
        EXPECT_FALSE(taken.contains(keys) || keys.toString().contains(missing)) << keys.toString().toStdString();
    for (const QAction* action : window().actions())
        EXPECT_LE(used.count(action->shortcut()), 1) << action->text().toStdString();
}

TEST_F(OnAMac, BothTheSubstituteAndTheKeyItselfWork) {
    electLeader();
    QTest::keyClick(&stage(), Qt::Key_Left, Qt::AltModifier | Qt::ControlModifier);
    EXPECT_EQ(session().events(), 0U);
    QTest::keyClick(&stage(), Qt::Key_End);
    EXPECT_GT(session().events(), 0U);
}

TEST_F(OnAMac, TheListOfKeysHasTheirSigns) {
    QTest::keyClick(&stage(), Qt::Key_K, Qt::ControlModifier);
    EXPECT_TRUE(tests::eventually([] { return qobject_cast<QDialog*>(QApplication::activeWindow()) != nullptr; }));
    QString all;
    for (const auto& [group, keys, text] : window().findChild<Commands*>()->keys())
        all += keys + '\n';
    for (const char* keys : {"⌘E", "⇧⌘S", "⌥⌘P", "⌥→", "⌘wheel", "⌃⌘number"})
        EXPECT_TRUE(all.contains('\n' + QString(keys) + '\n')) << keys;
    EXPECT_FALSE(all.contains(QRegularExpression(R"(Ctrl|Page|Pg|F\d)"))) << all.toStdString();
}

TEST_F(OnAMac, NoTextOfAnyLanguageNamesTheKeysOfAPc) {
    closeProgram();
    const QRegularExpression pcKey(R"((Ctrl|Strg)\b(?! \+)|Page (Up|Down)|Bild (ab|auf)\b|\bF\d)");
    for (const QString& language : languages()) {
        setLanguage(language);
        QFile catalogue(":/catalogues/raftarium_de.ts");
        ASSERT_TRUE(catalogue.open(QIODevice::ReadOnly));
        QByteArray context;
        int count = 0;
        for (QXmlStreamReader xml(&catalogue); !xml.atEnd(); xml.readNext()) {
            if (xml.isStartElement() && xml.name() == u"name")
                context = xml.readElementText().toUtf8();
            const QString source = xml.isStartElement() && xml.name() == u"source" ? xml.readElementText() : QString();
            if (!source.contains(pcKey))
                continue;
            ++count;
            const QString text = QCoreApplication::translate(context, source.toUtf8());
            EXPECT_FALSE(text.contains(pcKey)) << text.toStdString();
        }
        EXPECT_GT(count, 15);
    }
}

TEST_F(OnAMac, AFileFromTheFinderOpens) {
    QFileOpenEvent request(QString(tests::resourcesFolder()) + "/scenarios/figure-7.raft");
    QCoreApplication::sendEvent(QCoreApplication::instance(), &request);
    EXPECT_TRUE(tests::eventually([this] { return window().windowTitle().contains(QRegularExpression("igure.7")); }));
}

} // namespace raftarium
