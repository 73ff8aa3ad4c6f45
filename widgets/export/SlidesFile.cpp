// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/SlidesFile.h"

#include "widgets/export/PdfOutline.h"
#include "widgets/export/SearchablePdf.h"
#include "widgets/export/VideoPlanning.h"
#include "widgets/page/RunView.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/paint/SheetPainter.h"
#include "widgets/paint/TextSlidePainter.h"
#include "widgets/scene/frame/Pointing.h"
#include "widgets/text/Catalogue.h"

#include <QPainter>
#include <QPdfWriter>

namespace raftarium {

namespace {

/// In points.
constexpr scene::Size kSlidePage{960, 540};
constexpr std::size_t kMostSlides = 2'000;

struct Slide {
    scene::Sheet sheet;
    /// For the outline.
    std::string title;
    /// In place of the sheet.
    std::optional<TextSlidePainter> text{};
};

Slide textSlideOf(const std::string& title, const raft::TextSlide& slide, const std::string& folder, bool isTitle) {
    return {{}, title, TextSlidePainter(title, slide, folder, isTitle)};
}

/// `paragraphs` are texts of a lesson; the other texts are plain.
Slide titleSlide(const std::string& title, const std::string& about, const std::string& author,
                 std::vector<std::string> paragraphs = {}) {
    paragraphs.insert(paragraphs.begin(), raft::literalText(about));
    paragraphs.push_back(raft::literalText(author));
    std::erase(paragraphs, "");
    return textSlideOf(title, {std::move(paragraphs)}, {}, true);
}

raft::Expected<QByteArray> deckOf(const std::vector<Slide>& slides, const ExportSettings& settings,
                                  const ExportProgress& progress) {
    QStringList titles;
    const scene::Theme theme = scene::presented(lookOf(settings, kSlide, {}).theme);
    const TextForm form = settings.text.value_or(TextForm::letters);
    const QPageSize page(QSizeF(kSlidePage.width, kSlidePage.height), QPageSize::Point, {}, QPageSize::ExactMatch);
    QByteArray pdf = searchablePdf(page, slides.front().title, [&](QPdfWriter& writer) {
        QPainter painter(&writer);
        for (const Slide& slide : slides) {
            if (!progress(static_cast<double>(titles.size()) / static_cast<double>(slides.size())))
                return;
            if (!titles.empty())
                writer.newPage();
            if (slide.text)
                slide.text->paint(painter, {kSlidePage, theme, pictureMeasure(), pictureWords()}, form);
            else
                paintSheet(painter, slide.sheet, form);
            titles += QString::fromStdString(slide.title);
        }
    });
    if (titles.size() < std::ssize(slides))
        return cancelled();
    addOutline(pdf, titles);
    return pdf;
}

void addPartSlides(ExportSource& source, scene::SheetLook look, const raft::PlayedLesson& lesson, std::size_t number,
                   std::vector<Slide>& slides) {
    const raft::LessonPart& part = lesson.lesson.parts[number];
    const raft::PlayedPart& played = lesson.parts[number];
    look = scene::asSlide(look, source.needsOf(part, played), pictureMeasure());
    for (std::size_t at = 0; at < part.steps.size(); ++at) {
        const auto add = [&](raft::EventIndex events, bool isAsking, const std::string& name, scene::SlideText text) {
            source.go(source.moment(events));
            look.options.lesson = scene::stepView(part, played, at, isAsking, source.timeline().present());
            slides.push_back({source.slide(source.moment(events), look, lesson.lesson.title, std::move(text)), name});
        };
        const raft::LessonStep& step = part.steps[at];
        const scene::SlideText story = scene::stepText(step);
        if (const std::string first = raft::withoutMarkup(story.front().text); step.questions.empty())
            add(played.steps[at].at, false, first.substr(0, first.find(". ")), story);
        for (std::size_t i = 0; i < step.questions.size(); ++i) {
            const raft::Question& question = step.questions[i];
            const raft::PlayedQuestion& answer = played.steps[at].questions[i];
            add(answer.asked, true, raft::withoutMarkup(question.text), story + scene::questionText(question));
            add(answer.shown, false, {}, scene::answerText(question, answer));
        }
    }
}

void addMomentSlides(ExportSource& source, const std::vector<KeyMoment>& moments, std::vector<Slide>& slides) {
    const scene::SheetLook look = slideLook(source, moments);
    for (const KeyMoment& each : moments)
        slides.push_back({slideOf(source, look, each), each.text});
}

} // namespace

scene::SheetLook slideLook(const ExportSource& source, const std::vector<KeyMoment>& moments) {
    scene::SlideSurvey survey = source.survey();
    survey.addBookmarks();
    for (const KeyMoment& each : moments) {
        survey.addStretch(each.moment.branch, each.moment.events, each.moment.events);
        survey.addCaption(each.text);
    }
    return scene::asSlide(source.look(kSlide, {}), survey.needs(), pictureMeasure());
}

scene::Sheet slideOf(ExportSource& source, const scene::SheetLook& look, const KeyMoment& shown) {
    return source.slide(shown.moment, look, source.title(),
                        scene::captionText(shown.text == source.title() ? "" : shown.text));
}

raft::Expected<QByteArray> slidesFile(ExportSource& source, const ExportSettings& settings,
                                      const ExportProgress& progress) {
    const auto moments = keyMomentsOf(source, settings, progress);
    if (!moments)
        return tl::unexpected(moments.error());
    if (moments->size() > kMostSlides)
        return raft::failure(
            "--from", {QT_TRANSLATE_NOOP("text", "these would be %1 pictures"), {std::to_string(moments->size())}},
            {QT_TRANSLATE_NOOP("text", "allowed: at most %1; show a shorter stretch"), {std::to_string(kMostSlides)}});
    std::vector<Slide> slides{titleSlide(source.title(), source.scenario().description, source.scenario().author)};
    addMomentSlides(source, *moments, slides);
    return deckOf(slides, settings, progress);
}

static raft::Expected<void> addLessonSlides(const raft::PlayedLesson& played, const ExportSettings& settings,
                                            const ExportProgress& progress, std::vector<Slide>& slides) {
    const raft::Lesson& lesson = played.lesson;
    ExportSettings whole;
    whole.theme = settings.theme;
    for (std::size_t i = 0; i < lesson.parts.size(); ++i) {
        const raft::LessonPart& part = lesson.parts[i];
        const auto source = ExportSource::make(*played.parts[i].scenario, whole, progress);
        if (!source)
            return tl::unexpected(source.error());
        scene::SheetLook look = (*source)->look(kSlide, {scene::Part::stage});
        look.options.layout = settings.layout.value_or(scene::layoutOf(part, played.parts[i].scenario->view));
        addPartSlides(**source, look, played, i, slides);
    }
    return {};
}

raft::Expected<QByteArray> slidesFile(const raft::PlayedLesson& played, const ExportSettings& settings,
                                      const ExportProgress& progress) {
    std::vector<Slide> slides{
        titleSlide(played.lesson.title, played.lesson.aim, played.lesson.section, played.lesson.notes)};
    return addLessonSlides(played, settings, progress, slides).and_then([&] {
        return deckOf(slides, settings, progress);
    });
}

/// A slide for each screen of the example, or only for one.
static raft::Expected<void> addScreenSlides(raft::Example example, const std::string& folder,
                                            const ExportSettings& settings, const ExportProgress& progress,
                                            std::vector<Slide>& slides, std::optional<std::size_t> only = {}) {
    if (example.slide) {
        slides.push_back(textSlideOf(example.title, *example.slide, folder, false));
        return {};
    }
    example.run = raft::handoutOf(example);
    const ExportSettings own = settingsForExample(settings);
    return ExportSource::make(example.run, own, progress).map([&](const auto& source) {
        const raft::Screens screens = raft::screensOf(example, source->timeline());
        // Going to a moment makes it known.
        for (const raft::Screen& each : screens.all)
            source->go(each.moment);
        scene::SlideSurvey survey = source->survey();
        survey.addScreens(screens);
        scene::SheetLook look = source->look(kSlide, {});
        if (example.hasSteps())
            look.options.layout =
                settings.layout.value_or(scene::layoutOf(example.lesson.parts.front(), example.run.view));
        look = scene::asSlide(look, survey.needs(), pictureMeasure());
        for (std::size_t i = 0; i < screens.all.size(); ++i) {
            const raft::Screen& screen = screens.all[i];
            if (only && i != std::min(*only, screens.all.size() - 1))
                continue;
            if (screen.kind == raft::Screen::Kind::text) {
                slides.push_back(textSlideOf(screen.caption, screen.slide, folder, false));
                continue;
            }
            source->go(screen.moment);
            look.options.lesson = scene::screenView(screens, screen, source->timeline().present());
            slides.push_back(
                {source->slide(screen.moment, look, example.title, scene::screenText(screens, screen, pictureWords())),
                 i == 0 ? example.title : screen.caption});
        }
    });
}

raft::Expected<QByteArray> slidesFile(const raft::Lecture& lecture, const ExportSettings& settings,
                                      const ExportProgress& progress) {
    std::vector<Slide> slides{titleSlide(lecture.title, {}, {}, lecture.about)};
    for (const raft::Example& example : lecture.examples) {
        if (const auto added = addScreenSlides(example, lecture.folder, settings, progress, slides); !added)
            return tl::unexpected(added.error());
    }
    return deckOf(slides, settings, progress);
}

QImage screenImage(const raft::Example& example, std::size_t position, const std::string& folder, const QSize& size) {
    const ExportSettings settings;
    std::vector<Slide> slides;
    if (!addScreenSlides(
            example, folder, settings, [](double /*share*/) { return true; }, slides, position))
        return {};
    const scene::Size room{static_cast<double>(size.width()), static_cast<double>(size.height())};
    const scene::Theme theme = scene::presented(lookOf(settings, kSlide, {}).theme);
    const Slide& slide = slides.front();
    return slide.text ? slide.text->image({room, theme, pictureMeasure(), pictureWords()}) : toImage(slide.sheet, size);
}

} // namespace raftarium
