// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/CommandLine.h"
#include "tests/Needs.h"
#include "tests/app/commands/ExportingFixture.h"
#include "tests/support/window/WebFolder.h"
#include "widgets/export/Export.h"
#include "widgets/export/dialog/ExportJob.h"
#include "widgets/paint/SheetPainter.h"

// File → Export: the file matches the user's choices in the dialog.

namespace raftarium {

TEST_F(ExportingTest, WithoutAFolderForDocumentsTheHomeIsProposed) {
    const QByteArray home = qgetenv("HOME");
    qputenv("HOME", folder_.path().toLocal8Bit());
    key(Qt::Key_E, Qt::ControlModifier);
    qputenv("HOME", home);

    EXPECT_EQ(QFileInfo(fileOf(*find<QDialog>("exportDialog"))).path(), folder_.path());
}

TEST_F(ExportingTest, EverythingBecomesAWebPageInAFolder) {
    SKIP_WITHOUT(tests::kPages);
    chooseFromBar(QStringLiteral("File"), {"More exports", "Export everything as a web page…"});
    fillIn(folder_.path());

    ASSERT_TRUE(tests::eventually([this] { return status().startsWith("raftarium.html is in"); }));
    EXPECT_EQ(left(), QStringList({"raftarium-site", "raftarium.html"}));
    EXPECT_LT(content("raftarium.html").size(), 3'000'000);
}

TEST_F(ExportingTest, WithoutTheBrowsersProgramTheDialogSaysWhatToInstall) {
    const tests::WebFolder empty;
    const QPointer<QDialog> dialog = openDialog("a.html");
    choosePurpose(*dialog, ExportPurpose::page);
    waitForRefresh();
    const auto* news = dialog->findChild<QLabel*>("news");
    EXPECT_TRUE(news->isVisible() && news->text().startsWith("To export pages, install")) << news->text().toStdString();
    EXPECT_FALSE(dialog->findChild<QPushButton*>("export")->isEnabled());
    choosePng(*dialog);
    EXPECT_TRUE(dialog->findChild<QPushButton*>("export")->isEnabled());
}

TEST_F(ExportingTest, WithoutTheBrowsersProgramTheDialogOpensOnSlides) {
    const tests::WebFolder empty;
    const QPointer<QDialog> dialog = openDialog("a.pptx");
    waitForRefresh();
    EXPECT_EQ(dialog->findChild<ExportPurposes*>()->purpose(), ExportPurpose::slides);
    EXPECT_TRUE(dialog->findChild<QPushButton*>("export")->isEnabled());
}

TEST_F(ExportingTest, AfterAFailedBuildTheDialogNamesItsLog) {
    tests::WebFolder web;
    const QString log = web.failBuild();
    const QPointer<QDialog> dialog = openDialog("a.html");
    choosePurpose(*dialog, ExportPurpose::page);
    waitForRefresh();
    const auto* news = dialog->findChild<QLabel*>("news");
    EXPECT_TRUE(news->isVisible() && news->text().contains("failed. The file " + log)) << news->text().toStdString();
    EXPECT_FALSE(dialog->findChild<QPushButton*>("export")->isEnabled());
}

TEST_F(ExportingTest, APageWaitsForTheBrowsersProgramAndCanBeCancelled) {
    tests::WebFolder web;
    web.beginBuild();
    const QPointer<QDialog> dialog = openDialog("a.html");
    pressExport(*dialog);
    const auto* news = dialog->findChild<QLabel*>("news");
    EXPECT_TRUE(news->isVisible() && news->text().contains("still being built")) << news->text().toStdString();
    QTest::keyClick(dialog, Qt::Key_Escape);
    ASSERT_TRUE(tests::eventually([news] { return !news->isVisible(); }));
    EXPECT_EQ(left(), QStringList());

    pressExport(*dialog);
    web.endBuild();

    ASSERT_TRUE(tests::eventually([&dialog] { return !dialog; }));
    EXPECT_TRUE(tests::WebFolder::hasNewProgram(path("a.html")));
}

TEST_F(ExportingTest, TheWindowGoesOnWhileTheSiteWaitsForItsProgram) {
    tests::WebFolder web;
    web.beginBuild();
    chooseFromBar(QStringLiteral("File"), {"More exports", "Export everything as a web page…"});
    fillIn(folder_.path());
    waitForRefresh();
    EXPECT_EQ(left(), QStringList());

    web.endBuild();

    ASSERT_TRUE(tests::eventually([this] { return status().startsWith("raftarium.html is in"); }));
    EXPECT_TRUE(tests::WebFolder::hasNewProgram(path("raftarium.html")));
}

TEST_F(ExportingTest, ALessonIsExportedThoughItIsLeftMeanwhile) {
    tests::WebFolder web;
    web.beginBuild();
    window().learning().open(1);
    const QPointer<QDialog> dialog = openDialog("lesson.html");
    EXPECT_EQ(dialog->findChild<QComboBox*>("subject")->currentText(), "The whole lesson");
    pressExport(*dialog);
    QTest::mouseClick(dialog->findChild<QPushButton*>("detach"), Qt::LeftButton);
    ASSERT_TRUE(tests::eventually([&dialog] { return !dialog; }));
    window().workspace().lessons.leave();

    web.endBuild();

    ASSERT_TRUE(tests::eventually([this] { return status().startsWith("Exported “lesson.html”"); }));
    EXPECT_TRUE(tests::WebFolder::hasNewProgram(path("lesson.html")));
}

TEST_F(ExportingTest, ALectureHasTheSameDialogAndItsNotesAreAskedForAnew) {
    window().files().open(QString(tests::dataFolder()) + "/lectures/by-hand.md");
    QPointer<QDialog> dialog = openDialog("a.html");
    choosePurpose(*dialog, ExportPurpose::slides);
    auto* subject = dialog->findChild<QComboBox*>("subject");
    const auto* preview = dialog->findChild<ExportPreview*>();
    const auto slides = [&] {
        EXPECT_TRUE(tests::eventually([preview] { return preview->isExact(); }));
        return dialog->findChild<QSlider*>("moment")->maximum() + 1;
    };
    EXPECT_EQ(subject->currentText(), "The whole lecture");
    EXPECT_FALSE(dialog->findChild<QComboBox*>("from")->isVisible());
    const int all = slides();
    EXPECT_NE(preview->sheet().find(scene::Part::stage), nullptr);
    QTest::keyClick(subject, Qt::Key_Down);
    EXPECT_LT(slides(), all) << "only one example";
    QTest::keyClick(subject, Qt::Key_Up);
    for (const char* name : {"stills", "notes"})
        QTest::keyClick(dialog->findChild<QCheckBox*>(name), Qt::Key_Space);
    pressExport(*dialog);
    ASSERT_TRUE(tests::eventually([&dialog] { return !dialog; }));

    const QByteArray deck = content("a.pptx");
    EXPECT_TRUE(deck.contains("slides/slide" + QByteArray::number(all) + ".xml") && deck.contains("notesSlide"));
    EXPECT_FALSE(deck.contains("slides/slide" + QByteArray::number(all + 1) + ".xml"));
    QFile::remove(path("a.pptx"));
    activate();
    key(Qt::Key_E, Qt::ControlModifier | Qt::ShiftModifier);
    ASSERT_TRUE(tests::eventually([this] { return find<QDialog>("exportDialog") == nullptr; }));
    EXPECT_TRUE(content("a.pptx") == deck) << "Export again";
    dialog = openDialog("b.pptx");
    EXPECT_FALSE(dialog->findChild<QCheckBox*>("notes")->isChecked());
}

TEST_F(ExportingTest, WithoutCaptionsAStretchIsChosenByItsEvents) {
    electLeader();
    chooseFromStage(scene::serverId(2), {"Stop S2"});
    const QPointer<QDialog> dialog = openDialog("a.html");
    for (const char* name : {"from", "to"}) {
        auto* moments = dialog->findChild<QComboBox*>(name);
        moments->setCurrentIndex(moments->findText("S2 stops", Qt::MatchStartsWith));
    }

    const ExportSettings settings = dynamic_cast<ExportDialog&>(*dialog).settings();
    EXPECT_EQ(settings.from.value().events, session().events() - 1);
    EXPECT_GT(settings.from.value().time, session().cluster().now() - 5'000);
    EXPECT_EQ(settings.to.value().events, session().events());
}

TEST_F(ExportingTest, ChoicesOfAnEarlierVersionOverwriteNoFile) {
    window().files().open(QString(tests::resourcesFolder()) + "/scenarios/figure-8.raft");
    Settings().lastExport.set({{"kind", 4}, {"source", window().document().path()}, {"file", path("a.csv")}});
    activate();
    key(Qt::Key_E, Qt::ControlModifier | Qt::ShiftModifier);

    EXPECT_TRUE(find<QDialog>("exportDialog")->findChild<QPushButton*>("export")->isVisible());
    EXPECT_EQ(left(), QStringList());
}

TEST_F(ExportingTest, TheDialogAndTheCommandLineWriteTheSameFiles) {
    SKIP_WITHOUT(tests::kPages);
    electLeader();
    chooseFromStage(scene::serverId(2), {"Stop S2"});
    activate();
    key(Qt::Key_S, Qt::ControlModifier);
    fillIn(path("run.raft"));
    const QByteArray last = QByteArray::number(static_cast<qulonglong>(session().events()));
    const std::tuple<ExportPurpose, const char*, QStringList> rows[] = {
        {ExportPurpose::page, "page.html", {}},
        {ExportPurpose::paper,
         "picture.png",
         {"--from", "#" + last, "--to", "#" + last, "--panels", "stage", "--size", "slide"}},
        {ExportPurpose::slides, "deck.pptx", {"--stills"}},
        {ExportPurpose::data, "events.csv", {}}};
    for (const auto& [kind, name, options] : rows) {
        const QPointer<QDialog> dialog = openDialog("page.html");
        choosePng(*dialog);
        choosePurpose(*dialog, kind);
        if (kind == ExportPurpose::slides)
            dialog->findChild<QCheckBox*>("stills")->setChecked(true);
        fill(dialog->findChild<QLineEdit*>(QStringLiteral("path")), path(name));
        pressExport(*dialog);
        ASSERT_TRUE(tests::eventually([&dialog] { return !dialog; })) << name;
        EXPECT_TRUE(status().contains(QLatin1String(name))) << status().toStdString();

        const QStringList arguments{"export", path("run.raft"), "-o", path("other") + name, "--branch", "main"};
        const auto command = parseCommandLine(arguments + options);
        ASSERT_TRUE(command.has_value()) << command.error().message();
        const auto& said = std::get<ExportArguments>(*command);
        const auto scenario = loadScenario(said.settings.source);
        ASSERT_TRUE(scenario.has_value());
        ASSERT_TRUE(exportTo(*scenario, said.settings, said.path, [](double) { return true; }).has_value());
        EXPECT_TRUE(content(name) == content((std::string("other") + name).c_str())) << name;
    }
}

TEST_F(ExportingTest, ThePreviewOfEachKindOfDataIsHowItsFileBegins) {
    electLeader();
    for (int row = 0; row < 7; ++row) {
        const QPointer<QDialog> dialog = openDialog("a.csv");
        choosePurpose(*dialog, ExportPurpose::data);
        dialog->findChild<QComboBox*>("format")->setCurrentIndex(row);
        const QString name = QString("%1.%2").arg(row).arg(QFileInfo(fileOf(*dialog)).suffix());
        fill(dialog->findChild<QLineEdit*>("path"), folder_.filePath(name));
        waitForRefresh();
        const QString preview = dialog->findChild<ExportPreview*>()->lines();
        pressExport(*dialog);
        ASSERT_TRUE(tests::eventually([&dialog] { return !dialog; })) << row;

        EXPECT_NE(preview, "") << row;
        EXPECT_TRUE(QString::fromUtf8(content(qPrintable(name))).remove('\r').contains(preview.left(300))) << row;
    }
}

TEST_F(ExportingTest, ThePreviewIsWhatTheFileWillShow) {
    electLeader();
    const QPointer<QDialog> dialog = openDialog("a.png");
    choosePng(*dialog);
    const auto* preview = dialog->findChild<ExportPreview*>();
    ASSERT_TRUE(tests::eventually([preview] { return preview->isExact(); }));
    const scene::Sheet sheet = preview->sheet();
    pressExport(*dialog);
    ASSERT_TRUE(tests::eventually([&dialog] { return !dialog; }));
    EXPECT_EQ(QImage(path("a.png")), toImage(sheet, {1920, 1080}));
}

TEST_F(ExportingTest, APaperGetsAShortRunWholeOrTheMomentThatWasChosen) {
    electLeader();
    for (const bool isAtEnd : {true, false}) {
        const QPointer<QDialog> dialog = openDialog("a.pdf");
        choosePurpose(*dialog, ExportPurpose::paper);
        const ExportSettings settings = qobject_cast<ExportDialog*>(dialog)->settings();
        EXPECT_EQ(settings.handout == Handout::figure, isAtEnd);
        EXPECT_TRUE(settings.hasLegend);
        EXPECT_EQ(dialog->findChild<QLineEdit*>("exportTitle")->placeholderText(), "Leader election in Raft");
        QTest::keyClick(dialog, Qt::Key_Escape);
        ASSERT_TRUE(tests::eventually([&dialog] { return !dialog; }));
        activate();
        key(Qt::Key_Left);
    }
}

TEST_F(ExportingTest, TheNameFollowsWhatIsChosen) {
    const QPointer<QDialog> dialog = openDialog("lecture.html");
    for (const auto& [row, name] : {std::pair{ExportPurpose::slides, "lecture.pptx"},
                                    {ExportPurpose::readme, "lecture.gif"},
                                    {ExportPurpose::video, "lecture.mp4"},
                                    {ExportPurpose::paper, "lecture.pdf"},
                                    {ExportPurpose::handout, "lecture.pdf"},
                                    {ExportPurpose::data, "lecture.csv"}}) {
        choosePurpose(*dialog, row);
        EXPECT_EQ(fileOf(*dialog), path(name));
    }
    choosePng(*dialog);
    auto* each = dialog->findChild<QComboBox*>(QStringLiteral("each"));
    each->setFocus();
    QTest::keyClick(each, Qt::Key_Down);
    EXPECT_EQ(fileOf(*dialog), path("lecture-%d.png"));
    QTest::keyClick(each, Qt::Key_Home);
    EXPECT_EQ(fileOf(*dialog), path("lecture.png"));
    QTest::keyClick(dialog, Qt::Key_Escape);
    EXPECT_TRUE(tests::eventually([&dialog] { return !dialog; }));
    EXPECT_EQ(left(), QStringList());
}

TEST_F(ExportingTest, AVideoHasATargetPresetThatCanBeChanged) {
    const QPointer<QDialog> dialog = openDialog("a.html");
    choosePurpose(*dialog, ExportPurpose::video);
    const auto press = [&dialog](const char* name, Qt::Key key) {
        auto* box = dialog->findChild<QWidget*>(QLatin1String(name));
        box->setFocus();
        QTest::keyClick(box, key);
    };
    const auto settings = [&dialog] { return dynamic_cast<ExportDialog&>(*dialog).settings(); };
    EXPECT_EQ(settings().size, QSize(1920, 1080));
    choosePurpose(*dialog, ExportPurpose::readme);
    EXPECT_EQ(fileOf(*dialog), path("a.gif"));
    EXPECT_EQ(settings().size, QSize(960, 540));
    EXPECT_EQ(settings().rate, 12);
    EXPECT_EQ(settings().mostBytes, 10'000'000);
    press("fps", Qt::Key_End);
    EXPECT_EQ(settings().rate, 50) << "the most that a GIF can have";
    press("size", Qt::Key_End);
    EXPECT_EQ(settings().size, QSize(1080, 1920));
    press("format", Qt::Key_Down);
    EXPECT_EQ(settings().size, QSize(1280, 720)) << "another preset brings its own size";
}

TEST_F(ExportingTest, TheDialogShowsAVideosDurationAndAcceptsAnother) {
    SKIP_WITHOUT("ffmpeg");
    electLeader();
    const QPointer<QDialog> dialog = openDialog("a.html");
    choosePurpose(*dialog, ExportPurpose::video);
    auto* length = dialog->findChild<QDoubleSpinBox*>(QStringLiteral("length"));
    ASSERT_NE(length, nullptr);
    auto* content = dialog->findChild<QComboBox*>("content");
    EXPECT_EQ(content->currentText(), "Story") << "also without captions";
    QTest::keyClick(content, Qt::Key_Down);
    ASSERT_TRUE(tests::eventually([length] { return length->value() > 0; }));
    const double before = length->value();
    auto* pace = dialog->findChild<QComboBox*>(QStringLiteral("event-time"));
    pace->setFocus();
    QTest::keyClick(pace, Qt::Key_Down);
    EXPECT_TRUE(tests::eventually([&] { return length->value() != before; })) << "another speed";
    const auto settings = [&dialog] { return dynamic_cast<ExportDialog&>(*dialog).settings(); };
    EXPECT_EQ(settings().length, std::nullopt);
    fill(length, QStringLiteral("12"));
    EXPECT_EQ(settings().length, 12);
    auto* news = dialog->findChild<QLabel*>(QStringLiteral("news"));
    fill(length, QStringLiteral("0.2"));
    ASSERT_TRUE(tests::eventually([news] { return news->isVisible(); }));
    EXPECT_TRUE(news->text().contains("this stretch cannot have that length")) << news->text().toStdString();
}

TEST_F(ExportingTest, VectorsUseMillimetresAndPrintPicturesMatchTheCommandLine) {
    electLeader();
    chooseFromStage(scene::serverId(2), {"Stop S2"});
    activate();
    key(Qt::Key_S, Qt::ControlModifier);
    fillIn(path("run.raft"));
    const QPointer<QDialog> dialog = openDialog("a.html");
    choosePng(*dialog);
    const auto press = [&dialog](const char* name, Qt::Key key) {
        auto* box = dialog->findChild<QWidget*>(QLatin1String(name));
        box->setFocus();
        QTest::keyClick(box, key);
    };
    const auto* size = dialog->findChild<QComboBox*>(QStringLiteral("size"));
    EXPECT_EQ(size->currentText(), "1920 × 1080");
    press("format", Qt::Key_Up);
    for (int row = 0; row < size->count(); ++row)
        EXPECT_TRUE(size->itemText(row).endsWith("mm")) << size->itemText(row).toStdString();
    press("theme", Qt::Key_End);
    EXPECT_EQ(fileOf(*dialog), path("a.svg"));
    EXPECT_EQ(dialog->findChild<QComboBox*>("theme")->currentText().toStdString(), "Grey, for paper");
    pressExport(*dialog);
    ASSERT_TRUE(tests::eventually([&dialog] { return !dialog; }));

    const QByteArray last = "#" + QByteArray::number(static_cast<qulonglong>(session().events()));
    const auto command = parseCommandLine({"export", path("run.raft"), "-o", path("b.svg"), "--from", last, "--to",
                                           last, "--size", "column", "--theme", "paper"});
    ASSERT_TRUE(command.has_value()) << command.error().message();
    const auto& said = std::get<ExportArguments>(*command);
    ASSERT_TRUE(exportTo(*loadScenario(said.settings.source), said.settings, said.path, [](double) {
                    return true;
                }).has_value());
    EXPECT_TRUE(content("a.svg") == content("b.svg"));
}

TEST_F(ExportingTest, NoListIsCutThroughItsLastLine) {
    electLeader();
    const QPointer<QDialog> dialog = openDialog("a.html");
    for (int kind = 0; kind <= static_cast<int>(ExportPurpose::data); ++kind) {
        choosePurpose(*dialog, static_cast<ExportPurpose>(kind));
        for (QComboBox* box : dialog->findChildren<QComboBox*>()) {
            if (!box->isVisible() || box->count() > box->maxVisibleItems())
                continue;
            box->showPopup();
            const QRect last = box->view()->visualRect(box->model()->index(box->count() - 1, 0));
            EXPECT_LT(last.bottom(), box->view()->viewport()->height()) << box->objectName().toStdString();
            box->hidePopup();
        }
    }
    // The first lines of a longer table.
    auto* preview = dialog->findChild<ExportPreview*>();
    for (const int height : {300, 305, 310, 315}) {
        preview->resize(600, height);
        const QImage shown = preview->grab().toImage();
        // Every line has descenders, so a clipped line reaches the edge of its area.
        const int edge = height - 1 - 10;
        for (int x = 12; x < shown.width() - 12; ++x)
            ASSERT_EQ(shown.pixel(x, edge - 1), shown.pixel(5, 5)) << height << " " << x;
    }
}

TEST_F(ExportingTest, EverythingFitsInASmallWindowWithLargeText) {
    window().resize(1024, 640);
    window().view().setTextScale(1.5);
    const QPointer<QDialog> dialog = openDialog("a.html");
    for (int kind = 0; kind <= static_cast<int>(ExportPurpose::data); ++kind) {
        choosePurpose(*dialog, static_cast<ExportPurpose>(kind));
        QCoreApplication::processEvents();
        QList<QWidget*> shown;
        for (QWidget* each : dialog->findChildren<QWidget*>()) {
            const bool isField = qobject_cast<QComboBox*>(each) || qobject_cast<QAbstractButton*>(each) ||
                                 qobject_cast<QLineEdit*>(each) || qobject_cast<ExportPreview*>(each);
            if (isField && each->isVisible())
                shown += each;
        }
        EXPECT_GT(dialog->findChild<ExportPreview*>()->height(), 150) << kind;
        for (const QWidget* one : shown) {
            const auto place = [&dialog](const QWidget* of) { return QRect(of->mapTo(dialog, QPoint()), of->size()); };
            EXPECT_TRUE(dialog->rect().contains(place(one))) << kind << " " << one->objectName().toStdString();
            for (const QWidget* other : shown)
                EXPECT_TRUE(one == other || !place(one).intersects(place(other)))
                    << kind << ": " << one->objectName().toStdString() << " and " << other->objectName().toStdString();
        }
    }
}

TEST_F(ExportingTest, AnExportCanBeCancelledAndLeavesNothing) {
    SKIP_WITHOUT("ffmpeg");
    electLeader();
    const QPointer<QDialog> dialog = openDialog("video.html");
    choosePurpose(*dialog, ExportPurpose::video);
    auto* video = dialog->findChild<QComboBox*>(QStringLiteral("format"));
    video->setFocus();
    QTest::keyClick(video, Qt::Key_Down);
    pressExport(*dialog);
    auto* progress = dialog->findChild<QProgressBar*>();
    ASSERT_TRUE(tests::eventually([progress] { return progress->isVisible() && progress->value() > 0; }));
    EXPECT_FALSE(left().contains("video.mp4")) << "no half video is ever there";
    ASSERT_TRUE(tests::eventually([progress] { return progress->text().contains("left"); }));
    EXPECT_GE(progress->width(), progress->fontMetrics().horizontalAdvance(progress->text())) << "the time is visible";
    QTest::mouseClick(dialog->findChild<QPushButton*>(QStringLiteral("cancel")), Qt::LeftButton);
    ASSERT_TRUE(tests::eventually([progress] { return !progress->isVisible(); }));
    EXPECT_EQ(left(), QStringList());
    EXPECT_TRUE(dialog) << "for another choice";
    // Closing the window in the middle of an export is no different.
    pressExport(*dialog);
    ASSERT_TRUE(tests::eventually([progress] { return progress->isVisible() && progress->value() > 0; }));
    delete dialog;
    EXPECT_TRUE(tests::eventually([this] { return left().isEmpty(); }));
}

TEST_F(ExportingTest, TheDialogTakesATitleAndRemembersOnlyChanges) {
    SKIP_WITHOUT("ffmpeg");
    electLeader();
    const QPointer<QDialog> dialog = openDialog("raft.html");
    choosePurpose(*dialog, ExportPurpose::video);
    QTest::keyClick(dialog->findChild<QComboBox*>("format"), Qt::Key_End);
    QTest::keyClicks(dialog->findChild<QLineEdit*>("exportTitle"), "Week 3");
    pressExport(*dialog);
    ASSERT_TRUE(tests::eventually([&] { return !dialog || !dialog->isVisible(); }));

    QFile subtitles(path("week-3.vtt"));
    ASSERT_TRUE(subtitles.open(QIODevice::ReadOnly));
    EXPECT_TRUE(subtitles.readAll().contains("\nWeek 3\n"));
    EXPECT_EQ(Settings().lastExport().keys().join(' ').toStdString(), "file purpose source title video/format");
    ASSERT_TRUE(tests::eventually([&dialog] { return !dialog; }));
    EXPECT_EQ(openDialog("b.vtt")->findChild<QLineEdit*>("exportTitle")->text(), "Week 3");
}

TEST_F(ExportingTest, AFileIsReplacedOnlyWhenTheUserAgrees) {
    SKIP_WITHOUT(tests::kPages);
    QFile old(path("a.html"));
    ASSERT_TRUE(old.open(QIODevice::WriteOnly));
    old.write("old");
    old.close();
    const QPointer<QDialog> dialog = openDialog("a.html");
    pressExport(*dialog);
    auto* question = dialog->findChild<QMessageBox*>(QStringLiteral("replaceQuestion"));
    ASSERT_NE(question, nullptr);
    QTest::mouseClick(question->button(QMessageBox::Cancel), Qt::LeftButton);
    EXPECT_EQ(content("a.html"), "old");
    pressExport(*dialog);
    pressButton(dialog->findChild<QMessageBox*>(QStringLiteral("replaceQuestion")), QStringLiteral("Replace"));
    ASSERT_TRUE(tests::eventually([&dialog] { return !dialog; }));
    EXPECT_GT(content("a.html").size(), 100'000);
}

TEST_F(ExportingTest, ADoubleClickOnReplaceExportsOnce) {
    SKIP_WITHOUT(tests::kPages);
    QFile old(path("a.html"));
    ASSERT_TRUE(old.open(QIODevice::WriteOnly));
    old.close();
    const QPointer<QDialog> dialog = openDialog("a.html");
    pressExport(*dialog);
    auto* question = dialog->findChild<QMessageBox*>(QStringLiteral("replaceQuestion"));
    ASSERT_NE(question, nullptr);
    auto* replace = question->defaultButton();
    ASSERT_EQ(replace->text(), "Replace");

    // The second click may already have been queued when the question closed.
    replace->click();
    replace->click();

    EXPECT_EQ(dialog->findChildren<ExportJob*>().size(), 1);
    EXPECT_TRUE(tests::eventually([&dialog] { return !dialog; }));
}

TEST_F(ExportingTest, TheNextExportOffersWhatTheLastOneChose) {
    electLeader();
    QPointer<QDialog> dialog = openDialog("a.html");
    choosePng(*dialog);
    const auto press = [&dialog](const char* name, Qt::Key key) {
        auto* box = dialog->findChild<QWidget*>(QLatin1String(name));
        box->setFocus();
        QTest::keyClick(box, key);
    };
    press("format", Qt::Key_Up);
    press("size", Qt::Key_Down);
    press("theme", Qt::Key_End);
    pressExport(*dialog);
    ASSERT_TRUE(tests::eventually([&dialog] { return !dialog; }));

    dialog = openDialog("b.svg");

    const auto chosen = [&dialog](const char* name) {
        return dialog->findChild<QComboBox*>(QLatin1String(name))->currentText();
    };
    EXPECT_EQ(dialog->findChild<ExportPurposes*>()->purpose(), ExportPurpose::paper);
    EXPECT_EQ(chosen("format"), "SVG");
    EXPECT_EQ(chosen("each"), "This moment");
    EXPECT_EQ(chosen("size"), "Page, 170 mm");
    EXPECT_EQ(chosen("theme"), "Grey, for paper");
}

TEST_F(ExportingTest, ExportAgainRepeatsTheLastExportInOneStep) {
    electLeader();
    QPointer<QDialog> dialog = openDialog("a.csv");
    choosePurpose(*dialog, ExportPurpose::data);
    pressExport(*dialog);
    ASSERT_TRUE(tests::eventually([&dialog] { return !dialog; }));
    const QByteArray before = content("a.csv");
    chooseFromStage(scene::serverId(2), {"Stop S2"});

    activate();
    key(Qt::Key_E, Qt::ControlModifier | Qt::ShiftModifier);

    ASSERT_TRUE(tests::eventually([&] { return content("a.csv") != before; }));
    EXPECT_TRUE(content("a.csv").startsWith(before)) << "up to the new end";
    EXPECT_TRUE(content("a.csv").contains("S2 stops"));
    ASSERT_TRUE(tests::eventually([this] { return find<QDialog>("exportDialog") == nullptr; }));
    // A different run never replaces this run's file.
    open(raft::ClusterConfiguration::ofSize(3, 1));
    activate();
    key(Qt::Key_E, Qt::ControlModifier | Qt::ShiftModifier);
    dialog = find<QDialog>("exportDialog");
    ASSERT_TRUE(dialog);
    EXPECT_TRUE(dialog->findChild<QPushButton*>(QStringLiteral("export"))->isVisible()) << "it waits for the person";
    EXPECT_TRUE(content("a.csv").contains("S2 stops"));
}

TEST_F(ExportingTest, ThePreviewOfAVideoCanBeDraggedThrough) {
    SKIP_WITHOUT("ffmpeg");
    electLeader();
    const QPointer<QDialog> dialog = openDialog("a.html");
    choosePurpose(*dialog, ExportPurpose::video);
    auto* moment = dialog->findChild<QSlider*>(QStringLiteral("moment"));
    ASSERT_TRUE(tests::eventually([moment] { return moment->isEnabled(); }));
    const auto* preview = dialog->findChild<ExportPreview*>();
    const auto stage = [preview] { return preview->sheet().find(scene::Part::stage)->picture; };
    const scene::Picture first = stage();
    moment->setFocus();
    QTest::keyClick(moment, Qt::Key_End);
    EXPECT_EQ(moment->value(), moment->maximum());
    EXPECT_NE(stage(), first);
    QTest::keyClick(moment, Qt::Key_Home);
    EXPECT_EQ(stage(), first);
}

TEST_F(ExportingTest, ErrorsAreShownInTheDialog) {
    SKIP_WITHOUT(tests::kPages);
    const QPointer<QDialog> dialog = openDialog("none/a.html");
    pressExport(*dialog);
    auto* news = dialog->findChild<QLabel*>(QStringLiteral("news"));
    ASSERT_TRUE(tests::eventually([news] { return news->isVisible(); }));
    EXPECT_TRUE(news->text().contains("there is no such folder")) << news->text().toStdString();
    const QByteArray before = qgetenv("PATH");
    qputenv("PATH", folder_.path().toLocal8Bit());
    choosePurpose(*dialog, ExportPurpose::video);
    qputenv("PATH", before);
    EXPECT_TRUE(news->text().contains("apt install ffmpeg")) << news->text().toStdString();
    EXPECT_FALSE(dialog->findChild<QPushButton*>(QStringLiteral("export"))->isEnabled());
    choosePurpose(*dialog, ExportPurpose::page);
    EXPECT_TRUE(dialog->findChild<QPushButton*>(QStringLiteral("export"))->isEnabled()) << "everything else works";
}

TEST_F(ExportingTest, AnExportedPageCanBeOpened) {
    SKIP_WITHOUT(tests::kPages);
    electLeader();
    const raft::EventIndex known = session().timeline().history().known();
    chooseFromStage(scene::serverId(2), {"Stop S2"});
    const QPointer<QDialog> dialog = openDialog("a.html");
    pressExport(*dialog);
    ASSERT_TRUE(tests::eventually([&dialog] { return !dialog; }));
    open(raft::ClusterConfiguration::ofSize(3, 1));
    activate();
    key(Qt::Key_O, Qt::ControlModifier);
    fillIn(path("a.html"));
    EXPECT_EQ(cluster().hosts().size(), 5U);
    EXPECT_EQ(session().timeline().history().actions().size(), 1U);
    EXPECT_EQ(session().timeline().history().known(), known + 1);
    EXPECT_EQ(window().document().path(), QString()) << "saving does not overwrite the page";
}

TEST_F(ExportingTest, ThePictureOfTheStageGoesToTheClipboard) {
    chooseFromBar(QStringLiteral("Edit"), {QStringLiteral("Copy picture")});
    const QMimeData* copied = QGuiApplication::clipboard()->mimeData();
    ASSERT_NE(copied, nullptr);
    EXPECT_EQ(qvariant_cast<QImage>(copied->imageData()).size(), stage().size() * 2);
    EXPECT_TRUE(copied->data(QStringLiteral("image/svg+xml")).contains("follower"));
}

} // namespace raftarium
