// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/SlidesFile.h"

#include "widgets/export/PdfOutline.h"
#include "widgets/export/SearchablePdf.h"
#include "widgets/export/VideoPlanning.h"
#include "widgets/page/RunView.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/paint/SheetPainter.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/text/Catalogue.h"

#include <QPainter>
#include <QPdfWriter>

namespace raftarium {

namespace {

/// In points.
constexpr scene::Size kSlidePage{960, 540};
constexpr double kSlideMargin = 22;
constexpr double kSlideHead = 96;
constexpr double kSlideColumn = 330;
constexpr std::size_t kMostSlides = 2'000;

struct SlideText {
    std::string text;
    scene::Font font{19, scene::Weight::regular};
};

struct Slide {
    scene::Sheet sheet;
    /// For the outline.
    std::string title;
};

/// Paragraphs that are never cut: their letters shrink until all fit.
scene::PlacedPicture slideTexts(const std::vector<SlideText>& texts, const scene::Rect& place,
                                const scene::Theme& theme) {
    for (double scale = 1;; scale *= 0.93) {
        scene::Sketch sketch(theme, pictureMeasure());
        double y = kSlideMargin;
        for (const SlideText& each : texts) {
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
    std::vector<SlideText> texts{{title, {40, scene::Weight::bold}}, {about}};
    for (const std::string& paragraph : paragraphs)
        texts.push_back({raft::withoutMarkup(paragraph)});
    texts.push_back({author, {19, scene::Weight::semiBold}});
    return {{kSlidePage,
             theme.stage,
             {slideTexts(texts, {60, 120, kSlidePage.width - 120, kSlidePage.height - 140}, theme)}},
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

/// The stage on the left, the texts on the right.
void addStepSlides(ExportSource& source, const scene::SheetLook& look, const raft::LessonStep& step,
                   const raft::PlayedStep& played, std::vector<Slide>& slides) {
    const scene::Font bold{22, scene::Weight::bold};
    const auto add = [&](raft::EventIndex events, const std::string& title, const std::vector<SlideText>& texts) {
        scene::Sheet sheet = source.sheet(events, look);
        sheet.size = kSlidePage;
        sheet.parts.push_back(slideTexts(texts, {look.size.width, 0, kSlideColumn, kSlidePage.height}, look.theme));
        slides.push_back({std::move(sheet), title});
    };
    const raft::StepText text = raft::partsOf(step);
    // What follows a goal gives it away.
    const std::vector<SlideText> story{{raft::withoutMarkup(text.before)},
                                       {raft::withoutMarkup(text.request)},
                                       {step.goal ? std::string() : raft::withoutMarkup(text.after)}};
    if (step.questions.empty())
        add(played.at, story[0].text.substr(0, story[0].text.find(". ")), story);
    for (std::size_t i = 0; i < step.questions.size(); ++i) {
        const raft::Question& question = step.questions[i];
        const raft::PlayedQuestion& answer = played.questions[i];
        const std::string asked = raft::withoutMarkup(question.text);
        const bool hasChoices = question.kind == raft::QuestionKind::answers;
        std::vector<SlideText> texts = story;
        texts.push_back({asked, bold});
        for (std::size_t choice = 0; hasChoices && choice < question.choices.size(); ++choice)
            texts.push_back({std::to_string(choice + 1) + ". " + question.choices[choice].label});
        add(answer.asked, asked, texts);
        const raft::Choice right = question.choices.empty() ? raft::Choice() : question.choices[answer.right];
        add(answer.shown, {},
            {{asked},
             {hasChoices ? right.label : raft::answerText(question, answer), bold},
             {raft::withoutMarkup(right.text)}});
    }
}

} // namespace

scene::Sheet slideOf(ExportSource& source, const raft::Moment& moment, const std::string& caption) {
    scene::SheetLook look = source.look(kSlide, {scene::Part::stage});
    look.size.height -= kSlideHead;
    scene::Sheet sheet = source.picture(moment, look, true);
    sheet.size = kSlidePage;
    for (scene::PlacedPicture& part : sheet.parts)
        part.place.y += kSlideHead;
    sheet.parts.insert(sheet.parts.begin(), slideTexts({{caption, {24, scene::Weight::bold}}},
                                                       {0, 0, kSlidePage.width, kSlideHead}, look.theme));
    return sheet;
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
    for (const KeyMoment& each : *moments)
        slides.push_back({slideOf(source, each.moment, each.text), each.text});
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
        look.size.width -= kSlideColumn;
        look.options.layout = settings.layout.value_or(scene::layoutOf(part, played.parts[i].scenario->view));
        look.options.lesson.showsValues = raft::asksAboutValues(part);
        for (std::size_t step = 0; step < part.steps.size(); ++step)
            addStepSlides(**source, look, part.steps[step], played.parts[i].steps[step], slides);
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
        slides.push_back({slideOf(*source, {}, run.title), run.title});
        for (const raft::Moment& moment : source->bookmarked())
            slides.push_back({slideOf(*source, moment, source->captionAt(moment)), source->captionAt(moment)});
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
