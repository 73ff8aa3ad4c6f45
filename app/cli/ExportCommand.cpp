// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/ExportCommand.h"

#include "app/cli/Duration.h"
#include "app/cli/Option.h"
#include "app/cli/Printing.h"
#include "app/cli/ScenarioInput.h"
#include "app/system/Startup.h"
#include "app/system/Terminal.h"
#include "app/theme/Translations.h"
#include "raftcore/files/lessons/LineAccount.h"
#include "widgets/export/BrowserProgram.h"
#include "widgets/export/Export.h"
#include "widgets/export/SiteFile.h"
#include "widgets/export/VideoFile.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/FileNames.h"
#include "widgets/text/Languages.h"

#include <QApplication>
#include <QLocale>

#include <array>
#include <cstdio>
#include <map>
#include <memory>

// The options of `raftarium export`, and the export itself.

namespace raftarium {

namespace {

/// Seconds of logical time per second of playback: "0.02", "1/50".
bool takeSpeed(const std::string& text, std::optional<double>& into) {
    const QStringList parts = QString::fromStdString(text).split(QLatin1Char('/'));
    bool isGood = parts.size() <= 2;
    double speed = 1;
    for (qsizetype i = 0; i < parts.size() && isGood; ++i) {
        const double number = parts[i].toDouble(&isGood);
        isGood = isGood && number > 0;
        speed = i == 0 ? number : speed / number;
    }
    isGood = isGood && speed >= scene::kSlowest && speed <= scene::kFastest;
    if (isGood)
        into = speed;
    return isGood;
}

/// "#120" or a duration.
bool takePlace(const std::string& text, std::optional<ExportPlace>& into) {
    if (!text.starts_with('#')) {
        const auto time = parseDuration(text);
        if (time)
            into = ExportPlace{std::nullopt, *time};
        return time.has_value();
    }
    std::uint64_t events = 0;
    if (!whole(events, 0, raft::kMaximumSeed).take(text.substr(1)))
        return false;
    into = ExportPlace{events, 0};
    return true;
}

/// "1920x1080" in pixels, "160x90mm", a width alone, or what the picture is for.
bool takeSize(const std::string& text, ExportSettings& into) {
    static const std::map<std::string, QString> known{
        {"column", QStringLiteral("%1mm").arg(kColumn)},
        {"page", QStringLiteral("%1mm").arg(kPage)},
        {"slide", QStringLiteral("%1x%2").arg(kSlide.width()).arg(kSlide.height())}};
    const auto use = known.find(text);
    QString size = use == known.end() ? QString::fromStdString(text) : use->second;
    const bool isPaper = size.endsWith(QStringLiteral("mm"));
    size.chop(isPaper ? 2 : 0);
    const QStringList sides = size.split(QLatin1Char('x'));
    bool isWide = false;
    bool isHigh = sides.size() == 1;
    const QSizeF read(sides.value(0).toDouble(&isWide), isHigh ? 0 : sides.value(1).toDouble(&isHigh));
    const bool isWhole = QSizeF(read.toSize()) == read;
    const bool isPositive = sides.size() == 1 || read.height() > 0;
    if (sides.size() > 2 || !isWide || !isHigh || !isPositive || (!isPaper && !isWhole))
        return false;
    into.paper = isPaper ? std::optional(read) : std::nullopt;
    into.size = isPaper ? std::nullopt : std::optional(read.toSize());
    return true;
}

/// Comma-separated names of parts, or "charts" alone.
bool takeParts(const std::string& text, ExportSettings& settings) {
    settings.showsCharts = text == "charts";
    if (settings.showsCharts)
        return true;
    scene::Parts parts;
    const Value part =
        named(scene::partNames(), [&parts](auto position) { parts.insert(static_cast<scene::Part>(position)); });
    for (const QString& name : QString::fromStdString(text).split(QLatin1Char(','))) {
        if (!part.take(name.toStdString()))
            return false;
    }
    settings.parts = parts;
    return true;
}

/// A value that needs a parser of its own.
template <typename Into>
Value parsedBy(const std::string& allowed, bool (*take)(const std::string&, Into&), Into& into) {
    return {allowed, [take, &into](const std::string& text) { return take(text, into); }};
}

Value partsInto(ExportSettings& settings) {
    Value parts = parsedBy("charts, or some of " + raft::listOf(scene::partNames()), takeParts, settings);
    parts.choices.assign(scene::partNames().begin(), scene::partNames().end());
    parts.choices.emplace_back("charts");
    parts.isList = true;
    return parts;
}

Value contentInto(ExportSettings& settings) {
    return named(std::array{"story", "everything", "events", "clients", "states", "etcd", "slides", "figure"},
                 [&settings](auto position) {
                     constexpr std::ptrdiff_t kVideoContents = 2;
                     constexpr std::ptrdiff_t kFirstHandout = 6;
                     if (position >= kFirstHandout)
                         settings.handout = static_cast<Handout>(position - kFirstHandout);
                     else if (position < kVideoContents)
                         settings.videoContent = static_cast<VideoContent>(position);
                     else
                         settings.content = static_cast<ExportContent>(position - kVideoContents);
                 });
}

// The kinds of file on which an option has an effect.
constexpr unsigned bitOf(ExportKind kind) { return 1U << static_cast<unsigned>(kind); }
constexpr unsigned kForPages = bitOf(ExportKind::page);
constexpr unsigned kForVideos = bitOf(ExportKind::video);
constexpr unsigned kForStills = bitOf(ExportKind::picture) | bitOf(ExportKind::storyboard);
constexpr unsigned kForDecks = bitOf(ExportKind::deck);
constexpr unsigned kForAllDrawn = kForPages | kForVideos | kForStills | kForDecks;

} // namespace

/// How pictures, videos and pages look, and what they hold.
static std::vector<Option> lookOptions(ExportArguments& to) {
    ExportSettings& settings = to.settings;
    const Value rate{"1 to " + std::to_string(kFastestVideo), [&settings](const std::string& text) {
                         int number = 0;
                         const bool isGood = whole(number, 1, kFastestVideo).take(text);
                         settings.rate = number;
                         return isGood;
                     }};
    const Value theme = named(std::array{"light", "dark", "paper"}, [&settings](auto position) {
        using scene::ThemeKind;
        settings.theme = std::array{ThemeKind::light, ThemeKind::dark, ThemeKind::paper}[position];
    });
    const Value letters = named(std::array{"letters", "outlines"},
                                [&settings](auto position) { settings.text = static_cast<TextForm>(position); });
    const Value most{"1 to 100000", [&settings](const std::string& text) {
                         const bool isGood = whole(settings.mostBytes, 1, 100'000).take(text);
                         settings.mostBytes *= 1'000'000;
                         return isGood;
                     }};
    return {
        {kExport, "size", "WxH",
         "in pixels; a picture for paper in millimetres, as in 160x90mm; column is 85mm, page 170mm and "
         "slide 1920x1080; without H, a picture is as high as its content",
         parsedBy("such as 1920x1080, 160x90mm or 85mm; column, page, slide", takeSize, settings),
         kForVideos | kForStills | kForDecks},
        {kExport, "fps", "F", "frames per second", rate, kForVideos | kForDecks},
        {kExport, "below", "MB", "a video is made smaller until it has at most MB megabytes", most, kForVideos},
        {kExport, "theme", "T",
         "the colours; paper has a grey or a pattern for each term; a page otherwise follows its reader's system",
         theme, kForAllDrawn},
        {kExport, "text", "F",
         "text in an .svg or .pdf: letters can be searched and changed, outlines look the same in every program; "
         "otherwise an .svg has outlines",
         letters, kForStills},
        {kExport, "layout", "L",
         "the stage as a ring, as rows with whole logs, or as the roles of Figure 4; otherwise as the file says",
         named(scene::kLayoutNames,
               [&settings](auto position) { settings.layout = static_cast<scene::Layout>(position); }),
         kForAllDrawn},
        {kExport, "panels", "P,...", "what is shown; charts are exported on their own", partsInto(settings),
         kForAllDrawn & ~kForDecks},
        {kExport, "every", "E",
         "whether a series or a storyboard has a picture per bookmark or per event; a storyboard leaves out events "
         "that change little",
         oneOf(settings.each, {"bookmark", "event"}), kForStills},
        {kExport, "content", "C",
         "what a video tells: a story of at most 40 seconds, or everything, as with --speed, --event-time, --pause or "
         "--length; what a .csv or .jsonl file holds: states, which check --trace reads, and etcd, the trace of etcd's "
         "raft, are .jsonl only; slides, in one .pdf or as a series; a figure with a panel for each bookmark",
         contentInto(settings), kForVideos | bitOf(ExportKind::data)},
        {kExport, "language", "L", "the language of the texts", languageInto(to.language)},
        {kExport, "watch-only", "", "the reader of a page cannot act", chosen(settings.watchOnly, true), kForPages},
        {kExport, "cut", "", "a page or storyboard holds only what leads to --to, in one branch",
         chosen(settings.wholeRun, false), kForPages | bitOf(ExportKind::storyboard)},
    };
}

std::vector<Option> exportOptions(ExportArguments& to) {
    ExportSettings& settings = to.settings;
    static const char* const kPlaces = "'#K' for after K events, or a time such as 1.5s";
    std::vector<Option> options{
        {kExport, "o", "OUT", "the file to write; with %d in the name of a picture or a video, one for each step",
         someText(to.path, ".html .pptx .mp4 .webm .gif .vtt .png .svg .pdf .csv .jsonl .json")},
        {kExport, "branch", "B", "the branch of the file to show, instead of the first; all for one after another",
         branchName(settings.branch)},
        {kExport,
         "title",
         "TEXT",
         "the title, instead of the file's",
         {"a text",
          [&settings](const std::string& text) {
              settings.ownTitle = QString::fromStdString(text).simplified().toStdString();
              return !settings.ownTitle.empty();
          }},
         kForAllDrawn},
        {kExport, "legend", "", "a picture explains the marks that it uses", chosen(settings.hasLegend, true),
         kForStills},
        {kExport, "notes", "", "a .pptx has the speaker's notes", chosen(settings.hasNotes, true), kForDecks},
        {kExport, "stills", "", "a .pptx has still pictures instead of clips", chosen(settings.hasClips, false),
         kForDecks},
        {kExport, "from", "T", "where the export starts", parsedBy(kPlaces, takePlace, settings.from)},
        {kExport, "to", "T",
         "where it ends, and the moment that a single picture shows; if both are the same, a .pdf is one picture",
         parsedBy(kPlaces, takePlace, settings.to)},
        {kExport, "preview", "T",
         "the moment with which a video opens, and that a page shows before it plays; otherwise the most telling one",
         parsedBy(kPlaces, takePlace, settings.preview), kForPages | kForVideos},
        {kExport, "speed", "S", "seconds of the run per second of video; idle time passes faster",
         parsedBy("1/500 to 100, as in 1/50 or 0.02", takeSpeed, settings.speed), kForPages | kForVideos | kForDecks},
        {kExport, "event-time", "S", "every event takes S seconds of video, whatever the speed",
         decimal(settings.eventTakes, 0.02, 60, "0.02 to 60"), kForVideos},
        {kExport, "pause", "S", "a video pauses for S seconds at a caption",
         decimal(settings.captionPause, 0, 60, "0 to 60; default 2"), kForVideos},
        {kExport, "length", "S", "a video takes S seconds; its speed, or the time per event, follows from that",
         decimal(settings.length, 0.1, 14'400, "0.1 to 14400"), kForVideos},
    };
    for (Option& each : lookOptions(to))
        options.push_back(std::move(each));
    return options;
}

bool isUsed(const Option& option, const ExportArguments& arguments) {
    const ExportFormat* format = formatOf(arguments.path);
    if (format != nullptr && std::string_view(option.name) == "text" && std::string_view(format->ending) == "png")
        return false;
    if (std::string_view(option.name) == "content" && arguments.settings.handout)
        return true;
    return format == nullptr || (option.kinds & bitOf(format->kind)) != 0;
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
