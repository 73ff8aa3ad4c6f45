// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/storage/Settings.h"
#include "tests/support/window/WindowFixture.h"
#include "widgets/export/dialog/ExportDialog.h"
#include "widgets/export/dialog/ExportPreview.h"
#include "widgets/export/dialog/ExportPurposes.h"

// The export dialog, with a folder of its own.

namespace raftarium {

class ExportingTest : public WindowTest {
protected:
    void SetUp() override {
        WindowTest::SetUp();
        // Pictures look like the window, which remembers what an earlier test chose.
        chooseFromBar(QStringLiteral("View"), {QStringLiteral("Theme"), QStringLiteral("Light")});
    }
    /// Opens the dialog with its shortcut, and enters the file's path.
    QPointer<QDialog> openDialog(const char* file) {
        activate();
        key(Qt::Key_E, Qt::ControlModifier);
        const QPointer<QDialog> dialog = find<QDialog>("exportDialog");
        EXPECT_TRUE(dialog);
        EXPECT_TRUE(QTest::qWaitForWindowExposed(dialog, tests::kPatience));
        fill(dialog->findChild<QLineEdit*>(QStringLiteral("path")), path(file));
        return dialog;
    }
    /// With the arrow keys.
    static void choosePurpose(QDialog& dialog, ExportPurpose purpose) {
        auto* purposes = dialog.findChild<ExportPurposes*>();
        purposes->setFocus();
        QTest::keyClick(purposes, Qt::Key_Home);
        for (int i = 0; i < static_cast<int>(purpose); ++i)
            QTest::keyClick(purposes, Qt::Key_Down);
    }
    static void choosePng(QDialog& dialog) {
        choosePurpose(dialog, ExportPurpose::paper);
        QTest::keyClick(dialog.findChild<QComboBox*>("format"), Qt::Key_End);
        QTest::keyClick(dialog.findChild<QComboBox*>("each"), Qt::Key_Home);
        dialog.findChild<QCheckBox*>("legend")->setChecked(false);
    }
    static void pressExport(const QDialog& dialog) {
        QTest::mouseClick(dialog.findChild<QPushButton*>(QStringLiteral("export")), Qt::LeftButton);
    }
    static QString fileOf(const QDialog& dialog) {
        return dialog.findChild<QLineEdit*>(QStringLiteral("path"))->text();
    }
    [[nodiscard]] QString path(const char* name) const { return folder_.filePath(QLatin1String(name)); }
    [[nodiscard]] QByteArray content(const char* name) const {
        QFile file(path(name));
        EXPECT_TRUE(file.open(QIODevice::ReadOnly)) << name;
        return file.readAll();
    }
    [[nodiscard]] QStringList left() const {
        return QDir(folder_.path()).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot);
    }

    void TearDown() override {
        Settings().recentFiles.set({});
        Settings().lastExport.set({});
        WindowTest::TearDown();
    }

    QTemporaryDir folder_;
};

} // namespace raftarium
