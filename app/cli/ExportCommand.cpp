// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/ExportCommand.h"

#include "app/cli/Option.h"
#include "app/cli/Printing.h"
#include "app/cli/ScenarioInput.h"
#include "app/system/Startup.h"
#include "app/system/Terminal.h"
#include "app/theme/Translations.h"
#include "raftcore/files/lessons/LineAccount.h"
#include "widgets/export/BrowserProgram.h"
#include "widgets/export/Export.h"
#include "widgets/export/ExportOptions.h"
#include "widgets/export/VideoFile.h"
#include "widgets/export/site/SiteFile.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/FileNames.h"
#include "widgets/text/Languages.h"

#include <QApplication>
#include <QLocale>

#include <cstdio>
#include <memory>

// `raftarium export`: its options come from the table that the dialog uses, too.

namespace raftarium {

static Value valueOf(const ExportOption& option, ExportSettings& into) {
    Value value{option.allowed, [&option, &into](const std::string& text) { return option.take(text, into); }};
    value.choices.assign(option.words.begin(), option.words.end());
    value.isList = !option.words.empty();
    if (!option.allowed.empty())
        return value;
    for (const ExportValue& each : option.values) {
        if (*each.name != '\0')
            value.choices.emplace_back(each.name);
    }
    value.allowed = raft::listOf(value.choices);
    return value;
}

std::vector<Option> exportOptions(ExportArguments& to) {
    std::vector<Option> options{
        {kExport, "o", "OUT", "the file to write; with %d in the name of a picture or a video, one for each step",
         someText(to.path, ".html .pptx .mp4 .webm .gif .vtt .png .svg .pdf .csv .jsonl .json")}};
    for (const ExportOption& each : exportOptionTable())
        options.push_back({kExport, each.name, each.placeholder, each.meaning, valueOf(each, to.settings)});
    options.push_back({kExport, "language", "L", "the language of the texts", languageInto(to.language)});
    return options;
}

Value languageInto(QString& into) {
    std::vector<std::string> codes;
    for (const QString& each : languages())
        codes.push_back(each.toStdString());
    Value value = named(codes, [&into](auto position) { into = languages()[position]; });
    // Systems and browsers spell a language in many ways: "zh", "zh-CN", "de_AT.UTF-8".
    value.take = [take = value.take](const std::string& text) {
        const QLocale wanted(QString::fromStdString(text));
        const QString language = languageAmong({wanted.name()});
        const QLocale spoken(language);
        return spoken.language() == wanted.language() && spoken.script() == wanted.script() &&
               take(language.toStdString());
    };
    return value;
}

std::unique_ptr<QApplication> applicationFor(const QString& language, int& argc, char** argv) {
    prepareDrawingWithoutWindow();
    // Keep stderr for our own errors: Qt would also warn about missing folders.
    qInstallMessageHandler([](QtMsgType type, const QMessageLogContext&, const QString& message) {
        if (type == QtFatalMsg)
            std::fprintf(stderr, "raftarium: %s\n", message.toLocal8Bit().constData());
    });
    auto application = std::make_unique<QApplication>(argc, argv);
    QApplication::setApplicationName(QStringLiteral("Raftarium"));
    QApplication::setApplicationVersion(QStringLiteral(RAFTARIUM_VERSION));
    addBundledFonts();
    setLanguage(language.isEmpty() ? QStringLiteral("en") : language);
    return application;
}

int reportWritten(const raft::Expected<QStringList>& written) {
    if (!written)
        return failWith("raftarium: " + written.error().message());
    for (const QString& path : *written)
        printLine(path.toStdString());
    return 0;
}

static void sayIfPagesWait() {
    if (isBrowserProgramBeingBuilt())
        std::fprintf(stderr, "raftarium: %s\n", kBrowserProgramIsBeingBuilt);
}

int exportSite(const QString& folder, int& argc, char** argv) {
    const auto application = applicationFor({}, argc, argv);
    sayIfPagesWait();
    catchInterrupts();
    return reportWritten(writeSite(folder, [](double /*share*/) { return !isInterrupted(); }));
}

static ExportSubject subjectIn(FileContent content) {
    if (content.run)
        return std::move(*content.run);
    if (content.lecture)
        return std::move(*content.lecture);
    return std::move(content.lessons.front());
}

/// People include the pages of slides by their numbers.
static std::vector<raft::FileNotice> noticesAboutOrder(const QString& file) {
    const auto opened = raft::openFile(systemName(file));
    raft::LessonFile read = raft::readLessonFile(opened ? opened->text : "").value_or(raft::LessonFile());
    read.notices.clear();
    for (const raft::Lesson& lesson : read.lessons) {
        for (const raft::LessonPart& part : lesson.parts) {
            for (const raft::LessonStep& step : part.steps) {
                if (step.questions.size() > 1)
                    raft::addUpgradeNotice(read, {step.line, step.line},
                                           "the slides of version 1.0.0 answered each question of a step at once, but "
                                           "now all are asked first",
                                           "give each question a step of its own for the old order, or add the line %1 "
                                           "to confirm the new one");
            }
        }
    }
    return read.notices;
}

int exportFile(const ExportArguments& arguments, int& argc, char** argv) {
    // Lessons are read in the language of the export.
    const auto application = applicationFor(arguments.language, argc, argv);
    // Pages and data are read with the fonts of whoever opens them.
    const ExportFormat* format = formatOf(arguments.path);
    const bool isDrawn = format != nullptr && format->kind != ExportKind::page && format->kind != ExportKind::data &&
                         std::string_view(format->ending) != "vtt";
    if (isDrawn && !hasFontFor(spokenLanguage()))
        return failWith(std::string("raftarium: --language: ") + kChineseFontIsMissing);
    const QString& file = arguments.settings.source;
    auto content = loadContent(file);
    if (!content)
        return printErrors(file, content.error());
    if (format != nullptr && format->kind == ExportKind::page)
        sayIfPagesWait();
    catchInterrupts();
    const auto goesOn = [](double /*share*/) { return !isInterrupted(); };
    // The texts of shipped scenarios are translated into all languages.
    if (content->run && !arguments.language.isEmpty())
        translate(*content->run);
    const bool hasLessons = !content->run;
    ExportSubject subject = subjectIn(std::move(*content));
    if (hasLessons && format != nullptr && showsSlides(subject, arguments.settings, arguments.path))
        printNotices(file, noticesAboutOrder(file));
    const auto written = exportTo(std::move(subject), arguments.settings, arguments.path, goesOn);
    if (written && format && format->kind == ExportKind::deck && arguments.settings.hasClips && !canEncode())
        std::fprintf(stderr, "raftarium: %s\n", qUtf8Printable(whyNoClips()));
    if (!written && written.error().where.find("/actions") != std::string::npos)
        return printErrors(file, {written.error()});
    return reportWritten(written);
}

} // namespace raftarium
