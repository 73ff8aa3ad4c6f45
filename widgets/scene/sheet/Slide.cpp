// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/Slide.h"

#include "raftcore/history/TimelineCursor.h"
#include "widgets/scene/frame/Details.h"
#include "widgets/scene/frame/Pointing.h"
#include "widgets/scene/frame/TextSizes.h"
#include "widgets/scene/logs/EntryCell.h"
#include "widgets/scene/logs/ShownLogs.h"
#include "widgets/scene/logs/StoryLabel.h"
#include "widgets/scene/stage/Badges.h"

namespace scene {

namespace {

// In pixels of a slide that is kSlideHeight high.
constexpr double kSlideTitle = 54;
constexpr double kAboveStage = 12;
constexpr double kLargestSlideFont = 28;
constexpr double kSmallestSlideFont = 20;
/// On a narrower slide, everything is smaller.
constexpr double kNarrowestSlide = 1100;
/// What rows need for lanes, discs and labels, for an entry, and for values such as nextIndex.
constexpr double kRowWithoutLog = 400;
constexpr double kRowEntry = 52;
constexpr double kRowValues = 155;
/// The height of a text below the stage. The least has room for two lines of a sentence.
constexpr double kLeastTextBelow = 106;
constexpr double kMostTextBelow = 170;

/// In longer logs, no column has room for a command.
constexpr raft::Index kMostColumnsMeasured = 16;

/// The share of the width that a text beside the stage takes.
constexpr double kTextColumn = 0.3;
/// A ring of more servers needs the whole width.
constexpr std::size_t kMostBesideText = 7;

double rowsWidth(const StageRoom& room) {
    return kRowWithoutLog +
           static_cast<double>(room.entries - std::max<raft::Index>(room.fillers, 1) + 1) *
               std::max(kRowEntry, (room.command + 1) * kSlideText) +
           (room.indexes > 0 ? kRowValues : 0) + room.badges * kSlideText;
}

} // namespace

void SlideSurvey::addMoment(const raft::Cluster& cluster) {
    StageRoom& room = needs_.room;
    Frame frame{cluster, cluster.now()};
    // Only rows keep room for badges.
    frame.options.layout = Layout::rows;
    frame.options.presentation = true;
    frame.options.lesson.showsValues = showsValues_;
    const StageFacts facts = factsOf(frame);
    const raft::Index fillers = fillersIn(cluster);
    room.fillers = room.servers == 0 ? fillers : std::min(room.fillers, fillers);
    room.servers = std::max(room.servers, facts.servers.size());
    room.clients = std::max(room.clients, facts.clients.size());
    const Font font{kSmallestText, Weight::regular};
    for (const ServerFact& fact : facts.servers) {
        const raft::Log& log = cluster.server(fact.id).persistent.log;
        room.entries = std::max(room.entries, log.lastIndex());
        room.term = std::max(room.term, log.lastTerm());
        room.badges = std::max(
            room.badges, badgesSize(badgesOf(fact, words_), 0.7 * font.size, font.size, measure_).width / font.size);
        for (const EntryFact& entry : fact.tail) {
            const std::string command = log.has(entry.index) ? shortCommand(log.at(entry.index)) : std::string();
            room.command = std::max(room.command, measure_.width(cellWords(entry, command), font) / font.size);
        }
        const raft::Index last = std::min(log.lastIndex(), kMostColumnsMeasured);
        room.commands.resize(std::max(room.commands.size(), static_cast<std::size_t>(last)));
        for (raft::Index index = log.baseIndex() + 1; index <= last; ++index) {
            const std::string label = storyLabel(cluster, cluster.server(fact.id), index);
            double& widest = room.commands[static_cast<std::size_t>(index - 1)];
            widest =
                std::max(widest, measure_.width(cellWords(entryFact(cluster, index, log.at(index), {}), label), font) /
                                     font.size);
        }
    }
}

void SlideSurvey::addStretch(raft::BranchId branch, raft::EventIndex from, raft::EventIndex to) {
    constexpr raft::EventIndex kMostMoments = 200;
    to = std::min(to, timeline_.history(branch).known());
    from = std::min(from, to);
    const raft::EventIndex moments = std::clamp<raft::EventIndex>(to - from, 1, kMostMoments);
    raft::TimelineCursor cursor(timeline_);
    for (raft::EventIndex i = 0; i <= moments; ++i) {
        cursor.seek(branch, from + (to - from) * i / moments);
        addMoment(cursor.cluster());
    }
}

void SlideSurvey::addBookmarks() {
    std::map<raft::BranchId, raft::EventIndex> ends;
    for (const raft::Bookmark& bookmark : timeline_.tree().bookmarks()) {
        ends[bookmark.branch] = bookmark.events;
        addCaption(bookmark.caption);
        needs_.room.indexes = std::max(needs_.room.indexes, detailsIn(bookmark.caption).indexes());
    }
    for (const auto& [branch, end] : ends)
        addStretch(branch, 0, end);
}

void SlideSurvey::addSteps(const raft::LessonPart& part, const raft::PlayedPart& played) {
    showsValues_ = raft::asksAboutValues(part);
    for (std::size_t i = 0; i < part.steps.size(); ++i) {
        const raft::LessonStep& step = part.steps[i];
        needs_.room.indexes = std::max(needs_.room.indexes, detailsOf(step).indexes());
        needs_.texts.push_back(stepText(step));
        raft::EventIndex end = played.steps[std::min(i + 1, part.steps.size() - 1)].at + (step.action ? 1 : 0);
        // The projector shows the answers of one moment together.
        std::map<raft::EventIndex, SlideText> answers;
        for (std::size_t number = 0; number < step.questions.size(); ++number) {
            const raft::PlayedQuestion& answer = played.steps[i].questions[number];
            needs_.texts.push_back(stepText(step) + questionText(step.questions[number]));
            answers[answer.shown] = answers[answer.shown] + scene::answerText(step.questions[number], answer);
            needs_.texts.push_back(answers[answer.shown]);
            end = std::max(end, answer.shown);
        }
        addStretch(raft::kMainBranch, played.steps[i].at, end);
    }
}

void SlideSurvey::addScreens(const raft::Screens& screens) {
    addTexts(screens);
    showsValues_ = screens.played && raft::asksAboutValues(screens.played->lesson.parts.front());
    raft::Moment last = screens.all.front().moment;
    for (const raft::Screen& each : screens.all) {
        if (each.kind != raft::Screen::Kind::text)
            addStretch(each.moment.branch, last.branch == each.moment.branch ? last.events : 0, each.moment.events);
        last = each.moment;
    }
}

void SlideSurvey::addTexts(const raft::Screens& screens) {
    for (const raft::Screen& each : screens.all) {
        if (each.kind == raft::Screen::Kind::text)
            continue;
        needs_.texts.push_back(screenText(screens, each, words_));
        const Details details = each.hasStep() ? detailsOf(screens.stepOf(each)) : detailsIn(each.caption);
        needs_.room.indexes = std::max({needs_.room.indexes, details.indexes(), screens.isAboutRepair ? 1 : 0});
    }
}

SlideLayout slideLayout(Size size, const SlideNeeds& needs, Layout layout, const TextMeasure& measure) {
    const double unit = std::min(size.height / kSlideHeight, size.width / kNarrowestSlide);
    const auto tallest = [&](double width, double font) {
        double most = 0;
        for (const SlideText& text : needs.texts)
            most = std::max(most, heightOf(text, width, font * unit, measure));
        return most;
    };
    const double column = std::round(kTextColumn * size.width);
    const StageRoom& room = needs.room;
    const bool isShort =
        layout != Layout::rows ? room.servers <= kMostBesideText : rowsWidth(room) * unit <= size.width - column;
    const bool hasNoWords = !needs.texts.empty() && tallest(column, 1) <= heightOf({}, column, unit, measure);
    const bool isBeside = room.servers > 0 && isShort && !hasNoWords;
    const double width = isBeside ? column : size.width;
    const double most = isBeside ? size.height : kMostTextBelow * unit;
    double font = kLargestSlideFont;
    while (font > kSmallestSlideFont && tallest(width, font) > most)
        --font;
    // A long text takes a little more of the stage before its letters get smaller still.
    const double height =
        isBeside ? size.height : std::ceil(std::clamp(tallest(width, font), kLeastTextBelow * unit, 1.2 * most));

    SlideLayout slide;
    slide.text = {size.width - width, size.height - height, width, height};
    slide.title = {0, 0, isBeside ? slide.text.x : size.width,
                   std::round((needs.hasTitle ? kSlideTitle : kAboveStage) * unit)};
    slide.stage = {0, slide.title.height, slide.title.width,
                   (isBeside ? size.height : slide.text.y) - slide.title.height};
    slide.fontSize = font * unit;
    slide.textScale = std::max(1.0, unit * kSlideText / kSmallestText);
    return slide;
}

} // namespace scene
