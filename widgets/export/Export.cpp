// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/Export.h"

#include "raftcore/files/lessons/LectureFile.h"
#include "raftcore/lesson/PrivateNotes.h"
#include "widgets/export/DataFile.h"
#include "widgets/export/LectureVideo.h"
#include "widgets/export/PageFile.h"
#include "widgets/export/PictureFile.h"
#include "widgets/export/SlidesFile.h"
#include "widgets/export/StagedFiles.h"
#include "widgets/export/StoryboardFile.h"
#include "widgets/export/VideoFile.h"

#include <algorithm>

// Checks the settings before computing anything, then calls the writer for the format.

namespace raftarium {

namespace {

const QString kNumber = QStringLiteral("%d");
constexpr std::size_t kMostPictures = 20'000;
/// The smallest width of a picture or video, in pixels.
constexpr int kSmallestWidth = 160;

std::string endings() {
    std::string all;
    for (const ExportFormat& format : exportFormats())
        all += (all.empty() ? "." : ", .") + std::string(format.ending);
    return all;
}

std::string sizeText(const QSize& size) {
    const std::string width = std::to_string(size.width());
    return size.height() == 0 ? width : width + "x" + std::to_string(size.height());
}

raft::Expected<void> checkRate(const ExportSettings& settings, const ExportFormat& format) {
    const int fastest = fastestRate(format);
    if (settings.rate.value_or(0) <= fastest)
        return {};
    return raft::failure("--fps", QT_TRANSLATE_NOOP("text", "this is too fast for a GIF"),
                         {QT_TRANSLATE_NOOP("text", "allowed: 1 to %1"), {std::to_string(fastest)}});
}

/// Checks a size in millimetres.
raft::Expected<void> checkPaper(const QSizeF& paper, const ExportFormat& format) {
    if (format.kind == ExportKind::video)
        return raft::failure("--size", QT_TRANSLATE_NOOP("text", "a video is measured in pixels"));
    if (paper.width() >= kSmallestPaper && std::max(paper.width(), paper.height()) <= kLargestPaper)
        return {};
    return raft::failure("--size", QT_TRANSLATE_NOOP("text", "not a valid size for a picture on paper"),
                         {QT_TRANSLATE_NOOP("text", "allowed: %1 to %2 mm wide, and at most %2 mm high"),
                          {std::to_string(kSmallestPaper), std::to_string(kLargestPaper)}});
}

/// A page adapts to the reader's screen, so it is always in colour.
raft::Expected<void> checkTheme(const ExportSettings& settings, const ExportFormat& format) {
    if (settings.theme != scene::ThemeKind::paper || format.kind != ExportKind::page)
        return {};
    return raft::failure("--theme", QT_TRANSLATE_NOOP("text", "a page is for screens"),
                         QT_TRANSLATE_NOOP("text", "allowed: light, dark"));
}

/// Checks the content setting of a video or a data file.
raft::Expected<void> checkContent(const ExportSettings& settings, const ExportFormat& format) {
    const bool isVideo = format.kind == ExportKind::video;
    if (isVideo && settings.content != ExportContent::events)
        return raft::failure("--content", QT_TRANSLATE_NOOP("text", "this is for data files"),
                             QT_TRANSLATE_NOOP("text", "allowed for a video: story, everything"));
    if (format.kind == ExportKind::data && settings.videoContent)
        return raft::failure("--content", QT_TRANSLATE_NOOP("text", "this is for videos"),
                             QT_TRANSLATE_NOOP("text", "allowed for data: events, clients, states, etcd"));
    const bool isPaced = settings.eventTakes > 0 || settings.captionPause;
    if (isVideo && settings.videoContent == VideoContent::story && isPaced)
        return raft::failure("--content", QT_TRANSLATE_NOOP("text", "a story gives each text and event its own time"),
                             QT_TRANSLATE_NOOP("text", "allowed with it: --length or --speed"));
    return {};
}

raft::Expected<void> checkHandout(const ExportSettings& settings, const ExportFormat& format) {
    const bool isPdf = format.kind == ExportKind::storyboard;
    if (settings.handout == Handout::slides && !isPdf)
        return raft::failure("--content", QT_TRANSLATE_NOOP("text", "slides are one PDF"),
                             {QT_TRANSLATE_NOOP("text", "allowed endings: %1"), {".pdf"}});
    if (settings.handout == Handout::slides && (settings.paper || settings.size.value_or(kSlide) != kSlide))
        return raft::failure("--size", QT_TRANSLATE_NOOP("text", "slides have one size"),
                             {QT_TRANSLATE_NOOP("text", "allowed: %1"), {"slide"}});
    if (settings.handout == Handout::figure && !isPdf && format.kind != ExportKind::picture)
        return raft::failure("--content", QT_TRANSLATE_NOOP("text", "a figure is a picture"),
                             QT_TRANSLATE_NOOP("text", "allowed endings: .png, .svg, .pdf"));
    if (settings.handout && settings.showsCharts)
        return raft::failure("--panels", QT_TRANSLATE_NOOP("text", "charts are exported on their own"));
    if (settings.handout && settings.each == ExportEach::event)
        return raft::failure("--every", QT_TRANSLATE_NOOP("text", "slides and panels show the key moments"),
                             {QT_TRANSLATE_NOOP("text", "allowed: %1"), {"bookmark"}});
    return {};
}

raft::Expected<void> checkSize(const ExportSettings& settings, const ExportFormat& format) {
    if (settings.paper)
        return checkPaper(*settings.paper, format);
    if (!settings.size)
        return {};
    const QSize& size = *settings.size;
    const bool isVideo = format.kind == ExportKind::video;
    const int widest = isVideo ? kLargestVideo.width() : kLargestSide;
    const bool fits = size.width() >= kSmallestWidth && size.width() <= widest && size.height() <= widest &&
                      (!isVideo || (size.height() >= 90 && size.width() % 2 == 0 && size.height() % 2 == 0));
    if (fits)
        return {};
    if (isVideo)
        return raft::failure(
            "--size", {QT_TRANSLATE_NOOP("text", "%1 is not a valid video size"), {sizeText(size)}},
            {QT_TRANSLATE_NOOP("text", "allowed: even numbers, from 160x90 to %1"), {sizeText(kLargestVideo)}});
    return raft::failure("--size", {QT_TRANSLATE_NOOP("text", "%1 is not a valid picture size"), {sizeText(size)}},
                         {QT_TRANSLATE_NOOP("text", "allowed: %1 to %2 pixels wide, and at most %2 high"),
                          {std::to_string(kSmallestWidth), std::to_string(kLargestSide)}});
}

/// Writes one picture for each wanted moment.
raft::Expected<void> writeSeries(ExportSource& source, const ExportSettings& settings, const ExportFormat& format,
                                 const QString& path, StagedFiles& staged, const ExportProgress& progress) {
    std::vector<raft::Moment> moments = source.bookmarked();
    if (settings.each == ExportEach::event) {
        moments.clear();
        for (raft::EventIndex events = source.from(); events <= source.to(); ++events)
            moments.push_back(source.moment(events));
    }
    if (moments.empty())
        return raft::failure("--every", QT_TRANSLATE_NOOP("text", "the stretch has no bookmarks"),
                             QT_TRANSLATE_NOOP("text", "allowed: a picture for each event"));
    if (moments.size() > kMostPictures)
        return raft::failure(
            "--every",
            {QT_TRANSLATE_NOOP("text", "these would be %1 pictures"), {raft::number(std::uint64_t{moments.size()})}},
            {QT_TRANSLATE_NOOP("text", "allowed: at most %1"), {raft::number(std::uint64_t{kMostPictures})}});
    const PictureLayout layout = layoutOf(source, settings, format, moments, true);
    const auto digits = static_cast<int>(std::to_string(moments.size()).size());
    for (std::size_t i = 0; i < moments.size(); ++i) {
        if (!progress(static_cast<double>(i) / static_cast<double>(moments.size())))
            return cancelled();
        const auto picture = pictureOf(source, settings, layout, moments[i], progress);
        if (!picture)
            return tl::unexpected(picture.error());
        const QString number = QStringLiteral("%1").arg(i + 1, digits, 10, QLatin1Char('0'));
        if (auto written = staged.write(QString(path).replace(kNumber, number), *picture); !written)
            return written;
    }
    return {};
}

raft::Expected<void> writeAll(ExportSource& source, const ExportSettings& settings, const ExportFormat& format,
                              const QString& path, StagedFiles& staged, const ExportProgress& progress) {
    const auto keep = [&](const raft::Expected<QByteArray>& content) -> raft::Expected<void> {
        return content ? staged.write(path, *content) : tl::unexpected(content.error());
    };
    const bool isPicture = format.kind == ExportKind::picture || format.kind == ExportKind::storyboard;
    if (isPicture && path.contains(kNumber) && !settings.handout)
        return writeSeries(source, settings, format, path, staged, progress);
    const bool isOneMoment = settings.from && settings.to && source.from() == source.to();
    // A space-time diagram shows the whole time span in one picture.
    const bool isStoryboard = format.kind == ExportKind::storyboard && !settings.handout && !isOneMoment &&
                              !settings.showsCharts && settings.parts != scene::Parts{scene::Part::spaceTime};
    const bool holdsBranches =
        settings.handout || format.kind == ExportKind::video || (isStoryboard && settings.each == ExportEach::bookmark);
    if (source.showsAllBranches() && !holdsBranches)
        return raft::failure("--branch", QT_TRANSLATE_NOOP("text", "this export shows one branch"),
                             QT_TRANSLATE_NOOP("text", "allowed: the name of one branch"));
    if (settings.hasLegend && (isStoryboard || settings.handout == Handout::slides))
        return raft::failure("--legend", QT_TRANSLATE_NOOP("text", "only a picture has a legend"));
    if (settings.handout == Handout::slides)
        return keep(slidesFile(source, settings, progress));
    switch (format.kind) {
    case ExportKind::page:
        return keep(pageFile(source, settings, progress));
    case ExportKind::video:
        return videoOf(source, settings, format, progress).and_then([&](const scene::Story& story) {
            return writeVideo({source.title(), {{&source, story}}}, settings, format, staged.place(path), path,
                              progress);
        });
    case ExportKind::data:
        return writeData(source, settings, format, staged.place(path), path, progress);
    case ExportKind::storyboard:
        if (!isStoryboard)
            break;
        if (settings.size || settings.paper)
            return raft::failure("--size", QT_TRANSLATE_NOOP("text", "a storyboard is as large as its paper"),
                                 QT_TRANSLATE_NOOP("text", "allowed with --from and --to at the same moment"));
        return keep(storyboardFile(source, settings, progress));
    case ExportKind::picture:
        break;
    }
    const raft::Moment moment = source.moment(settings.from && !settings.to ? source.from() : source.to());
    return keep(pictureOf(source, settings, layoutOf(source, settings, format, {moment}, false), moment, progress));
}

} // namespace

raft::Expected<QStringList> exportRun(const raft::Scenario& scenario, const ExportSettings& settings,
                                      const QString& path, const ExportProgress& progress) {
    const ExportFormat* format = formatOf(path);
    if (format == nullptr)
        return raft::failure(path.toStdString(),
                             QT_TRANSLATE_NOOP("text", "the name does not say what kind of file this is"),
                             {QT_TRANSLATE_NOOP("text", "allowed endings: %1"), {endings()}});
    for (const auto& check : {checkSize, checkRate, checkTheme, checkContent, checkHandout}) {
        if (auto checked = check(settings, *format); !checked)
            return tl::unexpected(checked.error());
    }
    if (settings.showsCharts && format->kind != ExportKind::picture && format->kind != ExportKind::storyboard)
        return raft::failure("--panels", QT_TRANSLATE_NOOP("text", "charts are exported on their own"),
                             QT_TRANSLATE_NOOP("text", "allowed endings: .png, .svg, .pdf"));
    const raft::Scenario run = raft::withoutNotes(scenario);
    StagedFiles staged(path, settings.source);
    return staged.check()
        .and_then([&] { return ExportSource::make(run, settings, progress); })
        .and_then([&](const auto& source) { return writeAll(*source, settings, *format, path, staged, progress); })
        .and_then([&] { return staged.deliver(); });
}

/// As a page or as slides.
static raft::Expected<QStringList> writeHandout(const raft::PlayedLesson& lesson, const ExportSettings& settings,
                                                const QString& path, const ExportProgress& progress,
                                                const std::map<std::size_t, TextSlidePainter>& slides = {}) {
    const ExportFormat* format = formatOf(path);
    const bool isSlides = settings.handout == Handout::slides;
    if (format == nullptr || (format->kind != ExportKind::page && !isSlides))
        return raft::failure(
            path.toStdString(), QT_TRANSLATE_NOOP("text", "a lesson is exported as a page, as slides or as a video"),
            QT_TRANSLATE_NOOP("text", "allowed ending: .html, .mp4, .webm, .gif, .vtt, or .pdf with --content slides"));
    if (auto checked = checkTheme(settings, *format).and_then([&] { return checkHandout(settings, *format); });
        !checked)
        return tl::unexpected(checked.error());
    raft::PlayedLesson titled = raft::withoutNotes(lesson);
    if (!settings.ownTitle.empty())
        titled.lesson.title = QString::fromStdString(settings.ownTitle).simplified().toStdString();
    StagedFiles staged(path, settings.source);
    return staged.check()
        .and_then([&] {
            return isSlides ? slidesFile(titled, settings, progress)
                            : lessonPageFile(titled, settings, progress, slides);
        })
        .and_then([&](const QByteArray& page) { return staged.write(path, page); })
        .and_then([&] { return staged.deliver(); });
}

raft::Expected<QStringList> exportLesson(const raft::PlayedLesson& lesson, const ExportSettings& settings,
                                         const QString& path, const ExportProgress& progress) {
    const ExportFormat* format = formatOf(path);
    if (format != nullptr && format->kind == ExportKind::video)
        return exportLecture(raft::lectureOf({}, {lesson}), settings, path, progress);
    return writeHandout(lesson, settings, path, progress);
}

/// The text slides by their steps in the lecture's handout; an error if a picture is missing.
static raft::Expected<std::map<std::size_t, TextSlidePainter>> textSlidesOf(const raft::Lecture& lecture) {
    std::map<std::size_t, TextSlidePainter> slides;
    std::size_t step = 0;
    for (const raft::Example& example : lecture.examples) {
        if (!example.slide) {
            for (const raft::Example& ending : raft::withEndingsApart(example))
                step += ending.lesson.parts.front().steps.size();
            continue;
        }
        const auto added = slides.try_emplace(step++, example.title, *example.slide, lecture.folder, false).first;
        if (const QString problem = added->second.problem(); !problem.isEmpty())
            return raft::failure(example.title, {QT_TRANSLATE_NOOP("text", "%1"), {problem.toStdString()}});
    }
    return slides;
}

static raft::Expected<void> checkWholeLecture(const ExportSettings& settings, const ExportFormat& /*format*/) {
    for (const auto& [option, isSet] : {std::pair("--from", settings.from.has_value()),
                                        {"--to", settings.to.has_value()},
                                        {"--preview", settings.preview.has_value()},
                                        {"--length", settings.length.has_value()},
                                        {"--branch", !settings.branch.empty() && settings.branch != kAllBranches}}) {
        if (isSet)
            return raft::failure(
                option, QT_TRANSLATE_NOOP("text", "this is for a single run; lessons and lectures are exported whole"));
    }
    return {};
}

raft::Expected<QStringList> exportLecture(raft::Lecture lecture, const ExportSettings& settings, const QString& path,
                                          const ExportProgress& progress) {
    lecture = raft::withoutNotes(std::move(lecture));
    if (lecture.examples.empty())
        return raft::failure({}, QT_TRANSLATE_NOOP("text", "no lesson found"));
    const auto slides = textSlidesOf(lecture);
    if (!slides)
        return tl::unexpected(slides.error());
    const ExportFormat* format = formatOf(path);
    if (format == nullptr || (format->kind != ExportKind::video && settings.handout != Handout::slides))
        return raft::handoutOf(lecture).and_then(
            [&](const raft::PlayedLesson& lesson) { return writeHandout(lesson, settings, path, progress, *slides); });
    for (const auto& check : {checkSize, checkRate, checkContent, checkHandout, checkWholeLecture}) {
        if (auto checked = check(settings, *format); !checked)
            return tl::unexpected(checked.error());
    }
    if (!settings.ownTitle.empty())
        lecture.title = settings.ownTitle;
    StagedFiles staged(path, settings.source);
    const auto write = [&] {
        if (settings.handout)
            return slidesFile(lecture, settings, progress).and_then([&](const QByteArray& deck) {
                return staged.write(path, deck);
            });
        LectureVideo video;
        return video.plan(lecture, settings, *format, progress).and_then([&] {
            return writeVideo(video.clips(), settings, *format, staged.place(path), path, progress);
        });
    };
    return staged.check().and_then(write).and_then([&] { return staged.deliver(); });
}

} // namespace raftarium
