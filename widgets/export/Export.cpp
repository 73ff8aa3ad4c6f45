// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/Export.h"

#include "raftcore/files/lessons/LectureFile.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/lesson/PrivateNotes.h"
#include "raftcore/loading/DecodedText.h"
#include "widgets/export/DataFile.h"
#include "widgets/export/DeckFile.h"
#include "widgets/export/ExportOptions.h"
#include "widgets/export/ExportSteps.h"
#include "widgets/export/LectureVideo.h"
#include "widgets/export/PageFile.h"
#include "widgets/export/PictureFile.h"
#include "widgets/export/SlidesFile.h"
#include "widgets/export/StoryboardFile.h"
#include "widgets/export/VideoFile.h"
#include "widgets/export/files/StagedFiles.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/FileNames.h"

#include <QFileInfo>

#include <algorithm>

// Checks the settings before computing anything, then calls the writer for the format.

namespace raftarium {

namespace {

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
    if (settings.handout == Handout::figure && !isPdf && format.kind != ExportKind::picture)
        return raft::failure("--content", QT_TRANSLATE_NOOP("text", "a figure is a picture"),
                             QT_TRANSLATE_NOOP("text", "allowed endings: .png, .svg, .pdf"));
    if (settings.handout && settings.showsCharts)
        return raft::failure("--panels", QT_TRANSLATE_NOOP("text", "charts are exported on their own"));
    if (settings.showsCharts && format.kind != ExportKind::picture && !isPdf)
        return raft::failure("--panels", QT_TRANSLATE_NOOP("text", "charts are exported on their own"),
                             QT_TRANSLATE_NOOP("text", "allowed endings: .png, .svg, .pdf"));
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
    const bool isVideo = format.kind == ExportKind::video || format.kind == ExportKind::deck;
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

/// Refuses the first option that is set although it has this limit.
raft::Expected<void> refuseLimited(bool ExportLimit::*limit, const ExportSettings& settings, const char* reason) {
    for (const ExportOption& option : exportOptionTable()) {
        if (option.limit.*limit && option.limit.isSet && option.limit.isSet(settings))
            return raft::failure(std::string("--") + option.name, reason);
    }
    return {};
}

bool isSeriesOfSlides(const QString& path) {
    const ExportFormat& format = *formatOf(path);
    const bool isClip = format.kind == ExportKind::video && std::string_view(format.ending) != "vtt";
    return namesSeries(path) && (isClip || format.kind == ExportKind::picture || format.kind == ExportKind::storyboard);
}

raft::Expected<void> checkSlides(const ExportSettings& settings, const QString& path) {
    const ExportKind kind = formatOf(path)->kind;
    const bool isSeries = isSeriesOfSlides(path);
    const QSize pixels = slidePixels(settings, *formatOf(path));
    if (!isSeries && kind != ExportKind::storyboard && kind != ExportKind::deck)
        return raft::failure("--content", QT_TRANSLATE_NOOP("text", "this file cannot hold several slides"),
                             {QT_TRANSLATE_NOOP("text", "allowed: %1"), {".pptx, .pdf, step-%d.png, step-%d.mp4"}});
    if (settings.paper || (!isSeries && pixels.width() * kSlide.height() != pixels.height() * kSlide.width()))
        return raft::failure(
            "--size", QT_TRANSLATE_NOOP("text", "slides cannot have this size"),
            QT_TRANSLATE_NOOP("text",
                              "allowed: pixels in 16:9, such as 1280x720; a series can have other proportions"));
    if (settings.hasLegend)
        return raft::failure("--legend", QT_TRANSLATE_NOOP("text", "only a picture has a legend"));
    const char* noEffect = QT_TRANSLATE_NOOP("text", "this has no effect here: each step is shown as on the projector");
    if (isSeries && (settings.parts || settings.showsCharts))
        return raft::failure("--panels", noEffect);
    if (settings.videoContent || settings.handout == Handout::figure)
        return raft::failure("--content", noEffect);
    return refuseLimited(&ExportLimit::isNotForSlides, settings, noEffect);
}

raft::Expected<void> checkLessons(const ExportSubject& subject, const ExportSettings& settings, const QString& path) {
    const auto* lecture = std::get_if<raft::Lecture>(&subject);
    if (lecture && lecture->examples.empty())
        return raft::failure({}, QT_TRANSLATE_NOOP("text", "no lesson found"));
    const ExportKind kind = formatOf(path)->kind;
    if (kind == ExportKind::page)
        return {};
    if (kind != ExportKind::video && !showsSlides(subject, settings, path))
        return raft::failure(path.toStdString(),
                             QT_TRANSLATE_NOOP("text", "a lesson is exported as a page, as slides or as a video"),
                             {QT_TRANSLATE_NOOP("text", "allowed: %1"),
                              {".html, .pptx, .pdf, .mp4, .webm, .gif, .vtt, step-%d.png, step-%d.svg"}});
    return refuseLimited(
        &ExportLimit::isNotForLessons, settings,
        QT_TRANSLATE_NOOP("text", "this is for a single run; lessons and lectures are exported whole"));
}

/// Writes one picture for each wanted moment.
raft::Expected<void> writeSeries(ExportSource& source, const ExportSettings& settings, const ExportFormat& format,
                                 const QString& path, StagedFiles& staged, const ExportProgress& progress) {
    std::vector<raft::Moment> moments;
    if (settings.each == ExportEach::event) {
        for (raft::EventIndex events = source.from(); events <= source.to(); ++events)
            moments.push_back(source.moment(events));
    } else if (const auto steps = exportedSteps(source, progress)) {
        std::ranges::transform(*steps, std::back_inserter(moments), &ExportedStep::moment);
    } else {
        return std::unexpected(steps.error());
    }
    if (moments.size() > kMostPictures)
        return raft::failure(
            "--every",
            {QT_TRANSLATE_NOOP("text", "these would be %1 pictures"), {raft::number(std::uint64_t{moments.size()})}},
            {QT_TRANSLATE_NOOP("text", "allowed: at most %1"), {raft::number(std::uint64_t{kMostPictures})}});
    const PictureLayout layout = layoutOf(source, settings, format, moments, true);
    for (std::size_t i = 0; i < moments.size(); ++i) {
        if (!progress(static_cast<double>(i) / static_cast<double>(moments.size())))
            return cancelled();
        const auto picture = pictureOf(source, settings, layout, moments[i], progress);
        if (!picture)
            return std::unexpected(picture.error());
        if (auto written = staged.write(pathInSeries(path, i, moments.size()), *picture); !written)
            return written;
    }
    return {};
}

raft::Expected<void> writeAll(ExportSource& source, const ExportSettings& settings, const ExportFormat& format,
                              const QString& path, StagedFiles& staged, const ExportProgress& progress) {
    const auto keep = [&](const raft::Expected<QByteArray>& content) -> raft::Expected<void> {
        return content ? staged.write(path, *content) : std::unexpected(content.error());
    };
    const bool isPicture = format.kind == ExportKind::picture || format.kind == ExportKind::storyboard;
    if (isPicture && namesSeries(path) && !settings.handout)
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
    if (settings.hasLegend && isStoryboard)
        return raft::failure("--legend", QT_TRANSLATE_NOOP("text", "only a picture has a legend"));
    switch (format.kind) {
    case ExportKind::page:
        return keep(pageFile(source, settings, progress));
    case ExportKind::video:
        return videoOf(source, settings, format, progress).and_then([&](const scene::VideoScript& script) {
            return writeVideo({source.title(), {{&source, script}}}, settings, format, staged.place(path), path,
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
    case ExportKind::deck:
        break;
    }
    const raft::Moment moment = source.moment(settings.from && !settings.to ? source.from() : source.to());
    return keep(pictureOf(source, settings, layoutOf(source, settings, format, {moment}, false), moment, progress));
}

raft::Expected<void> writeSubject(const ExportSubject& subject, const ExportSettings& settings, const QString& path,
                                  StagedFiles& staged, const ExportProgress& progress) {
    const ExportFormat& format = *formatOf(path);
    const auto keep = [&](const QByteArray& content) { return staged.write(path, content); };
    if (showsSlides(subject, settings, path)) {
        Slideshow show(settings, slidePixels(settings, format));
        if (auto added = show.add(subject, titleSlideOf(format, isSeriesOfSlides(path)), progress); !added)
            return added;
        if (isSeriesOfSlides(path))
            return writeEachSlide(show, path, staged, progress);
        if (format.kind == ExportKind::deck)
            return writeDeck(show, staged.place(path), path, progress);
        return slidesFile(show, progress).and_then(keep);
    }
    if (const auto* run = std::get_if<raft::Scenario>(&subject))
        return ExportSource::make(*run, settings, progress).and_then([&](const auto& source) {
            return writeAll(*source, settings, format, path, staged, progress);
        });
    if (format.kind == ExportKind::video) {
        LectureVideo video;
        return video.plan(asLecture(subject), settings, format, progress).and_then([&] {
            return writeVideo(video.clips(), settings, format, staged.place(path), path, progress);
        });
    }
    if (const auto* lesson = std::get_if<raft::PlayedLesson>(&subject))
        return lessonPageFile(*lesson, settings, progress).and_then(keep);
    return lecturePageFile(std::get<raft::Lecture>(subject), settings, progress).and_then(keep);
}

/// The subject's own file, and those of its runs and pictures.
QStringList filesUsedBy(const ExportSubject& subject, const QString& source) {
    QStringList files{source};
    if (std::holds_alternative<raft::Scenario>(subject))
        return files;
    // The subject can be a part of its file, and no longer knows which runs it has named.
    const QString folder = QFileInfo(source).absolutePath();
    const std::string text = raft::loadText(systemName(source)).value_or(raft::DecodedText()).text;
    const raft::LessonFile file = raft::readLessonFile(text).value_or(raft::LessonFile());
    for (const raft::Lesson& lesson : file.lessons) {
        for (const raft::LessonPart& part : lesson.parts)
            files += fileOfScenario(part, folder);
    }
    for (const raft::PictureLine& picture : file.pictures)
        files += pathOfPicture(picture.path, folder.toStdString());
    if (const auto* lecture = std::get_if<raft::Lecture>(&subject)) {
        for (const std::string& picture : raft::picturesOf(*lecture))
            files += pathOfPicture(picture, lecture->folder);
    }
    return files;
}

} // namespace

raft::Lecture asLecture(const ExportSubject& subject) {
    const auto* lesson = std::get_if<raft::PlayedLesson>(&subject);
    return lesson ? raft::lectureOf({}, {*lesson}) : std::get<raft::Lecture>(subject);
}

bool showsSlides(const ExportSubject& subject, const ExportSettings& settings, const QString& path) {
    const ExportKind kind = formatOf(path)->kind;
    if (kind == ExportKind::deck || settings.handout == Handout::slides)
        return true;
    // Only a run has other pictures than its slides.
    if (std::holds_alternative<raft::Scenario>(subject))
        return kind == ExportKind::video && isSeriesOfSlides(path);
    return kind == ExportKind::storyboard || isSeriesOfSlides(path);
}

bool tellsStory(const ExportSettings& settings, const QString& path) {
    const ExportKind kind = formatOf(path)->kind;
    if (settings.each == ExportEach::event || settings.showsCharts ||
        settings.parts == scene::Parts{scene::Part::spaceTime})
        return false;
    if (settings.handout || kind == ExportKind::deck || isSeriesOfSlides(path))
        return true;
    return kind == ExportKind::storyboard || (kind == ExportKind::video && isVideoOfStory(settings));
}

raft::Expected<void> prepareExport(ExportSubject& subject, const ExportSettings& settings, const QString& path) {
    const ExportFormat* format = formatOf(path);
    if (format == nullptr)
        return raft::failure(path.toStdString(),
                             QT_TRANSLATE_NOOP("text", "the name does not say what kind of file this is"),
                             {QT_TRANSLATE_NOOP("text", "allowed endings: %1"), {endings()}});
    for (const auto& check : {checkSize, checkRate, checkTheme, checkContent, checkHandout}) {
        if (auto checked = check(settings, *format); !checked)
            return checked;
    }
    if (showsSlides(subject, settings, path)) {
        if (auto checked = checkSlides(settings, path); !checked)
            return checked;
    }
    if (!settings.hasNotes || format->kind != ExportKind::deck)
        std::visit([](auto& each) { each = raft::withoutNotes(std::move(each)); }, subject);
    if (std::holds_alternative<raft::Scenario>(subject))
        return {};
    auto* lesson = std::get_if<raft::PlayedLesson>(&subject);
    std::string& title = lesson ? lesson->lesson.title : std::get<raft::Lecture>(subject).title;
    if (!settings.ownTitle.empty())
        title = settings.ownTitle;
    if (auto* lecture = std::get_if<raft::Lecture>(&subject))
        std::ranges::transform(lecture->examples, lecture->examples.begin(), raft::withoutMisfits);
    return checkLessons(subject, settings, path);
}

raft::Expected<QStringList> exportTo(ExportSubject subject, const ExportSettings& settings, const QString& path,
                                     const ExportProgress& progress) {
    ExportSettings own = settings;
    const ExportFormat* format = formatOf(path);
    own.reachesSavedMoment = format && std::holds_alternative<raft::Scenario>(subject) &&
                             (settings.handout || format->kind == ExportKind::deck ||
                              format->kind == ExportKind::video || format->kind == ExportKind::storyboard);
    own.endsOnOutcome = format && std::holds_alternative<raft::Scenario>(subject) && tellsStory(settings, path);
    StagedFiles staged(path, filesUsedBy(subject, settings.source));
    return prepareExport(subject, settings, path)
        .and_then([&] { return staged.check(); })
        .and_then([&] { return writeSubject(subject, own, path, staged, progress); })
        .and_then([&] { return staged.deliver(); });
}

} // namespace raftarium
