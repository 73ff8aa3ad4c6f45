// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/SlidesFile.h"

#include "widgets/export/PdfOutline.h"
#include "widgets/export/SearchablePdf.h"
#include "widgets/export/VideoPlanning.h"
#include "widgets/page/RunView.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/paint/SheetPainter.h"
#include "widgets/scene/frame/Pointing.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/text/Catalogue.h"

#include <QPainter>
#include <QPdfWriter>

namespace raftarium {

namespace {

/// In points.
constexpr scene::Size kSlidePage{960, 540};
constexpr double kSlideMargin = 22;
constexpr std::size_t kMostSlides = 2'000;

struct TitleText {
    std::string text;
    scene::Font font{19, scene::Weight::regular};
};

struct Slide {
    scene::Sheet sheet;
    /// For the outline.
    std::string title;
};

/// Paragraphs that are never cut: their letters shrink until all fit.
scene::PlacedPicture titleTexts(const std::vector<TitleText>& texts, const scene::Rect& place,
                                const scene::Theme& theme) {
    for (double scale = 1;; scale *= 0.93) {
        scene::Sketch sketch(theme, pictureMeasure());
        double y = kSlideMargin;
        for (const TitleText& each : texts) {
            const scene::Font font{each.font.size * scale, each.font.weight};
            if (!each.text.empty())
                y = sketch.lines({kSlideMargin, y},
                                 scene::wrapped(pictureMeasure(), each.text, font, place.width - 2 * kSlideMargin,
                                                each.text.size()),
                                 font, theme.ink, 1.25 * font.size, 0.9 * font.size) +
                    font.size / 2;
        }
        if (y <= place.height || scale < 0.05)
            return {scene::Part::sentence,
                    place,
                    {{place.width, place.height},
                     theme.stage,
                     {std::move(sketch).layer(scene::LayerKind::words, true)},
                     {}}};
    }
}

/// `paragraphs` are texts of a lesson; the other texts are plain.
Slide titleSlide(const std::string& title, const std::string& about, const std::string& author,
                 const ExportSettings& settings, const std::vector<std::string>& paragraphs = {}) {
    const scene::Theme theme = lookOf(settings, kSlide, {}).theme;
    std::vector<TitleText> texts{{title, {40, scene::Weight::bold}}, {about}};
    for (const std::string& paragraph : paragraphs)
        texts.push_back({raft::withoutMarkup(paragraph)});
    texts.push_back({author, {19, scene::Weight::semiBold}});
    return {{kSlidePage,
             theme.stage,
             {titleTexts(texts, {60, 120, kSlidePage.width - 120, kSlidePage.height - 140}, theme)}},
            title};
}

raft::Expected<QByteArray> deckOf(const std::vector<Slide>& slides, const ExportSettings& settings,
                                  const ExportProgress& progress) {
    QStringList titles;
    const QPageSize page(QSizeF(kSlidePage.width, kSlidePage.height), QPageSize::Point, {}, QPageSize::ExactMatch);
    QByteArray pdf = searchablePdf(page, slides.front().title, [&](QPdfWriter& writer) {
        QPainter painter(&writer);
        for (const Slide& slide : slides) {
            if (!progress(static_cast<double>(titles.size()) / static_cast<double>(slides.size())))
                return;
            if (!titles.empty())
                writer.newPage();
            paintSheet(painter, slide.sheet, settings.text.value_or(TextForm::letters));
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
    std::vector<Slide> slides{
        titleSlide(source.title(), source.scenario().description, source.scenario().author, settings)};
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
        titleSlide(played.lesson.title, played.lesson.aim, played.lesson.section, settings, played.lesson.notes)};
    return addLessonSlides(played, settings, progress, slides).and_then([&] {
        return deckOf(slides, settings, progress);
    });
}

static raft::Expected<void> addRunSlides(const raft::Scenario& run, const ExportSettings& settings,
                                         const ExportProgress& progress, std::vector<Slide>& slides) {
    const ExportSettings own = settingsForExample(settings);
    return ExportSource::make(run, own, progress).map([&](const auto& source) {
        std::vector<KeyMoment> moments{{{}, run.title}};
        for (const raft::Moment& moment : source->bookmarked())
            moments.push_back({moment, source->captionAt(moment)});
        addMomentSlides(*source, moments, slides);
    });
}

raft::Expected<QByteArray> slidesFile(const raft::Lecture& lecture, const ExportSettings& settings,
                                      const ExportProgress& progress) {
    std::vector<Slide> slides{titleSlide(lecture.title, {}, {}, settings, lecture.about)};
    std::string title = lecture.title;
    for (const raft::Example& example : lecture.examples) {
        const bool isNewSubject = std::exchange(title, example.title) != example.title;
        if (!example.lesson.notes.empty() || (isNewSubject && (example.hasSteps() || !example.lesson.aim.empty())))
            slides.push_back(
                titleSlide(title, example.lesson.aim, example.lesson.section, settings, example.lesson.notes));
        const auto added = example.hasSteps() ? addLessonSlides(*raft::playedOf(example), settings, progress, slides)
                                              : addRunSlides(raft::handoutOf(example), settings, progress, slides);
        if (!added)
            return tl::unexpected(added.error());
    }
    return deckOf(slides, settings, progress);
}

} // namespace raftarium
