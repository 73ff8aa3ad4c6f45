// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/Slideshow.h"

#include "raftcore/files/lessons/LectureFile.h"
#include "widgets/export/ExportSteps.h"
#include "widgets/page/RunView.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/scene/frame/Pointing.h"
#include "widgets/text/Catalogue.h"

namespace raftarium {

namespace {

constexpr std::size_t kMostSlides = 2'000;
// In seconds. Some players stop a few frames before the end of a clip.
constexpr double kRestAtStart = 0.2;
constexpr double kRestAtFork = 1;
constexpr double kRestAtEnd = 0.4;

/// The lesson's aim and paragraphs go below the title, instead of getting a slide of their own.
raft::Lecture lectureForSlides(const raft::PlayedLesson& played) {
    raft::Lecture lecture = raft::lectureOf({}, {played});
    lecture.about = played.lesson.opening;
    std::vector<std::string>& paragraphs = lecture.about.paragraphs;
    paragraphs.insert(paragraphs.begin(), raft::literalText(played.lesson.aim));
    paragraphs.push_back(raft::literalText(played.lesson.section));
    for (raft::Example& example : lecture.examples) {
        example.lesson.aim.clear();
        example.lesson.opening = {};
    }
    return lecture;
}

std::string outlineNameOf(const raft::Screens& screens, const raft::Screen& screen) {
    if (screen.kind == raft::Screen::Kind::question)
        return raft::withoutMarkup(screens.questionOf(screen).text);
    if (screen.kind != raft::Screen::Kind::step)
        return screen.caption;
    const std::string text = raft::withoutMarkup(raft::partsOf(screens.stepOf(screen)).before);
    return text.substr(0, text.find(". "));
}

} // namespace

QSize slidePixels(const ExportSettings& settings, const ExportFormat& format) {
    const QSize size = settings.size.value_or(format.size);
    return size.height() > 0 ? size : QSize(size.width(), size.width() * kSlide.height() / kSlide.width());
}

TitleSlide titleSlideOf(const ExportFormat& format, bool isSeries) {
    if (isSeries)
        return TitleSlide::never;
    return format.kind == ExportKind::deck ? TitleSlide::ifGiven : TitleSlide::always;
}

Slideshow::Slideshow(ExportSettings settings, const QSize& pixels)
    : settings_(std::move(settings))
    , pixels_(pixels)
    , theme_(scene::presented(lookOf(settings_, pixels, {}).theme)) {}

scene::Canvas Slideshow::canvas() const { return {sheetSize(pixels_), theme_, pictureMeasure(), pictureWords()}; }

raft::Expected<void> Slideshow::add(const ExportSubject& subject, TitleSlide title, const ExportProgress& progress) {
    if (const auto* run = std::get_if<raft::Scenario>(&subject))
        return addRun(*run, title, progress);
    if (const auto* lecture = std::get_if<raft::Lecture>(&subject))
        return addLecture(*lecture, progress);
    return addLecture(lectureForSlides(std::get<raft::PlayedLesson>(subject)), progress);
}

raft::Expected<SlideRun*> Slideshow::open(raft::Scenario scenario, ExportSettings settings,
                                          const ExportProgress& progress) {
    SlideRun& run = runs_.emplace_back(SlideRun{std::move(scenario), std::move(settings)});
    auto source = ExportSource::make(run.scenario, run.settings, progress);
    if (!source)
        return std::unexpected(source.error());
    run.source = std::move(*source);
    run.look = run.source->look(pixels_, {});
    return &run;
}

void Slideshow::addTitle(const std::string& title, raft::TextSlide about, const std::string& notes,
                         const std::string& folder) {
    std::erase(about.paragraphs, "");
    slides_.push_back({title, title, notes, TextSlidePainter(title, std::move(about), folder, true)});
}

/// After a slide of the same run, the run plays on from there.
void Slideshow::addStage(Slide slide) {
    if (!slides_.empty() && slides_.back().run == slide.run)
        slide.from = raft::startOfWay(slide.run->source->timeline(), slides_.back().moment, slide.moment);
    slides_.push_back(std::move(slide));
}

raft::Expected<void> Slideshow::addRun(const raft::Scenario& scenario, TitleSlide title,
                                       const ExportProgress& progress) {
    const auto run = open(scenario, settings_, progress);
    if (!run)
        return std::unexpected(run.error());
    ExportSource& source = *(*run)->source;
    const auto moments = exportedSteps(source, progress);
    if (!moments)
        return std::unexpected(moments.error());
    if (moments->size() > kMostSlides)
        return raft::failure(
            "--from", {QT_TRANSLATE_NOOP("text", "these would be %1 pictures"), {std::to_string(moments->size())}},
            {QT_TRANSLATE_NOOP("text", "allowed: at most %1; show a shorter stretch"), {std::to_string(kMostSlides)}});
    // A run that came with captions keeps its slides.
    const bool isUntitled =
        source.heading().empty() && source.tellsOwnStory() && scenario.description.empty() && scenario.author.empty();
    if (title == TitleSlide::always || (title == TitleSlide::ifGiven && !isUntitled))
        addTitle(source.title(), {{raft::literalText(scenario.description), raft::literalText(scenario.author)}}, {},
                 {});
    scene::SlideSurvey survey = source.survey();
    survey.addBookmarks();
    for (const ExportedStep& step : *moments) {
        const raft::Moment& moment = step.moment;
        const std::string& text = step.text;
        const scene::SlideText caption = source.slideTextOf({text == source.heading() ? "" : text});
        const raft::Bookmark* bookmark = source.timeline().tree().bookmarkAt(moment);
        addStage({.title = source.heading(),
                  .name = text,
                  .notes = bookmark && bookmark->events == moment.events ? bookmark->notes : std::string(),
                  .run = *run,
                  .moment = moment,
                  .from = source.from(),
                  .caption = caption,
                  .captionOnWay = caption,
                  .isOfStory = step.isOfStory});
        slides_.back().view = (*run)->look.options.lesson;
        slides_.back().from = std::max(slides_.back().from, source.lastLeftOutBefore(moment));
        // A clip would wait under the action's text, and show the action only in its last frame. If no time passes,
        // nothing in it would move.
        const raft::BranchHistory& history = source.timeline().history(moment.branch);
        if (step.isOfStory && (history.actionAt(moment.events - 1) ||
                               history.timeAfter(slides_.back().from) == history.timeAfter(moment.events)))
            slides_.back().from = moment.events;
        survey.addStretch(moment.branch, slides_.back().from, moment.events);
        survey.addText(caption);
    }
    scene::SlideNeeds needs = survey.needs();
    needs.hasTitle = !source.heading().empty();
    (*run)->look = scene::asSlide((*run)->look, needs, pictureMeasure());
    return {};
}

raft::Expected<void> Slideshow::addLecture(const raft::Lecture& lecture, const ExportProgress& progress) {
    addTitle(lecture.title, lecture.about, lecture.notes, lecture.folder);
    for (const raft::Example& example : lecture.examples) {
        if (auto added = addExample(example, lecture.folder, progress); !added)
            return added;
    }
    return {};
}

raft::Expected<void> Slideshow::addExample(raft::Example example, const std::string& folder,
                                           const ExportProgress& progress) {
    const std::string& title = example.title;
    if (example.slide) {
        slides_.push_back({title, title, example.notes, TextSlidePainter(title, *example.slide, folder, false)});
        return {};
    }
    example.run = raft::handoutOf(example);
    ExportSettings own = settingsForExample(settings_);
    if (!own.layout)
        own.layout = scene::layoutOf(example.part(), example.run.view);
    const auto run = open(example.run, own, progress);
    if (!run)
        return std::unexpected(run.error());
    ExportSource& source = *(*run)->source;
    const raft::Screens screens = raft::screensOf(example, source.timeline(), raft::Misfits::leftOut);
    const std::size_t first = slides_.size();
    for (const raft::Screen& screen : screens.all) {
        if (screen.kind == raft::Screen::Kind::text) {
            slides_.push_back({title, title, {}, TextSlidePainter(title, screen.slide, folder, false)});
            continue;
        }
        source.go(screen.moment);
        addStage({.title = title,
                  .name = outlineNameOf(screens, screen),
                  .notes = screen.notes,
                  .run = *run,
                  .moment = screen.moment,
                  .from = screen.moment.events,
                  .caption = scene::screenText(screens, screen, pictureWords()),
                  .captionOnWay = scene::textOnWayTo(screens, screen, pictureWords()),
                  .view = scene::screenView(screens, screen, source.timeline().present())});
    }
    Slide& opening = slides_[first];
    if (first == 0 || slides_[first - 1].title != title)
        opening.name = title;
    opening.notes.insert(0, example.notes + (example.notes.empty() || opening.notes.empty() ? "" : "\n"));
    scene::SlideSurvey survey = source.survey();
    survey.addScreens(screens);
    (*run)->look = scene::asSlide((*run)->look, survey.needs(), pictureMeasure());
    return {};
}

IllustratedSheet Slideshow::still(std::size_t position) const {
    const Slide& slide = slides_[position];
    if (slide.text)
        return slide.text->sheet(canvas());
    scene::SheetLook look = slide.run->look;
    look.options.lesson = slide.view;
    return {slide.run->source->slide(slide.moment, look, slide.title, slide.caption)};
}

std::string Slideshow::description(std::size_t position) const {
    constexpr std::size_t kMostDescribed = 9;
    // The maker describes the last sheet that it has made.
    static_cast<void>(still(position));
    ExportSource& source = *slides_[position].run->source;
    std::vector<std::string> sentences;
    for (const raft::Host& host : source.timeline().present().hosts()) {
        if (sentences.size() < kMostDescribed || host.id() == source.timeline().present().leader())
            sentences.push_back(source.maker().describe({scene::Part::stage, scene::serverId(host.id())}, {}));
    }
    return raft::listOf(sentences, "\n");
}

Film Slideshow::clip(std::size_t position, int rate) const {
    const auto framesOf = [rate](double seconds) { return static_cast<std::size_t>(std::ceil(seconds * rate)); };
    const Slide& slide = slides_[position];
    Film film;
    if (position > 0)
        film.push_back({[this, position] { return still(position - 1); }, framesOf(kRestAtStart)});
    if (slide.moves()) {
        const Slide* last = position > 0 && slides_[position - 1].run == slide.run ? &slides_[position - 1] : nullptr;
        const bool goesBack = last && last->moment.events != slide.from;
        const auto look = std::make_shared<scene::SheetLook>(slide.run->look);
        look->options.lesson = slide.view;
        look->options.lesson.pointedAt.clear();
        ExportSource& source = *slide.run->source;
        source.go({slide.moment.branch, slide.from, 0});
        const auto way = std::make_shared<const scene::VideoScript>(
            slide.isOfStory ? scene::clipOfStep(source.timeline(), slide.from, slide.moment.events, rate)
                            : scene::VideoScript{framesOnWay(source, slide.from, slide.moment, rate)});
        for (std::size_t frame = 0; frame < way->frames.size(); ++frame) {
            film.push_back({[&slide, &source, look, way, frame] {
                return IllustratedSheet{
                    source.movingSlide(slide.moment.branch, *way, frame, *look, slide.title, slide.captionOnWay)};
            }});
        }
        if (goesBack)
            film[1].frames = framesOf(kRestAtFork);
    }
    film.push_back({[this, position] { return still(position); }, framesOf(kRestAtEnd)});
    return film;
}

QImage screenImage(const raft::Example& example, std::size_t position, const std::string& folder, const QSize& size) {
    Slideshow show({}, kSlide);
    if (!show.addExample(example, folder, [](double /*share*/) { return true; }))
        return {};
    const IllustratedSheet screen = show.still(std::min(position, show.slides().size() - 1));
    return toImage(screen.sheet, size, screen.illustrations);
}

} // namespace raftarium
