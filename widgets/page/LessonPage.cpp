// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/LessonPage.h"

#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/scenario/ScenarioTexts.h"
#include "raftcore/simulation/actions/ActionPlace.h"
#include "widgets/page/RunView.h"
#include "widgets/scene/frame/Pointing.h"
#include "widgets/scene/words/OrderWords.h"

// A page for each run of the lesson, one after the other.

namespace scene {

/// A sheet that is narrower than this has no room for the strip, at a text scale of 1.
static constexpr double kPhone = 420;

LessonPage::LessonPage(const raft::Lesson& lesson, bool isShipped, const TextMeasure& measure, const Words& words,
                       std::optional<Layout> layout)
    : measure_(measure)
    , words_(words)
    , layout_(layout) {
    std::vector<raft::Error> problems;
    const auto find = [&](const raft::LessonPart& part) {
        auto run = raft::readScenario(part.run);
        if (run && isShipped)
            raft::forEachText(*run, [&words](std::string& each) { each = words.translated(each); });
        return run;
    };
    played_ = std::make_shared<const raft::PlayedLesson>(raft::play(lesson, find, problems));
    RAFT_ASSERT(problems.empty());
    lesson_.emplace(static_cast<raft::ShownRun&>(*this), raft::stopsOf(played_));
    call([](raft::GuidedRun&) {});
}

void LessonPage::open(const raft::Scenario& scenario, raft::EventIndex events) {
    PageSettings settings;
    settings.to = events;
    settings.hidesFuture = true;
    auto next = std::make_unique<Page>(scenario, settings, measure_, words_);
    if (page_) {
        next->setLook(page_->look());
        next->setSpeed(page_->speed());
    }
    page_ = std::move(next);
    isNewPage_ = true;
    page_->setOnlyWishes(true);
}

void LessonPage::playTo(raft::EventIndex events, raft::Tempo tempo) {
    // Even with reduced motion, a reader who asks to see something slowly wants it to move.
    if (!page_->look().options.reducedMotion || tempo.slower > 1)
        return page_->playTo(events, tempo.longest, tempo.slower);
    page_->goTo(events);
    hasJumped_ = true;
}

void LessonPage::call(const std::function<void(raft::GuidedRun&)>& verb) {
    if (page_->takeArrival() || std::exchange(hasJumped_, false))
        lesson_->arrive();
    verb(*lesson_);
    page_->setLessonView(lessonView(*lesson_, page_->timeline().present()));
    arrange();
}

static bool pointsAtPanel(const raft::LessonStep& step) {
    return std::any_of(step.highlights.begin(), step.highlights.end(),
                       [](const raft::Highlight& each) { return each.kind == raft::Highlight::Kind::panel; });
}

/// A lesson about logs has them in rows, or beside the ring where there is room. On a phone, the buttons take priority
/// over the strip.
void LessonPage::arrange() {
    const SheetLook& look = page_->look();
    const raft::Guide& guide = lesson_->guide();
    if (raft::isIntroduction(guide.lesson()))
        return page_->setParts({Part::stage});
    const raft::LessonPart& part = guide.lesson().parts[guide.stop().part];
    if (std::exchange(isNewPage_, false))
        page_->setLayout(layout_.value_or(layoutOf(part, guide.part().scenario->view)));
    Parts parts{Part::stage, Part::sentence, Part::controls};
    // Of the panels that a step can point at, a page has only the strip.
    if (look.size.width >= kPhone * look.options.textScale || pointsAtPanel(guide.step()))
        parts.insert(Part::strip);
    if (!isNarrow(look) && raft::looksAtLogs(part))
        parts.insert(Part::logs);
    page_->setParts(std::move(parts));
}

void LessonPage::watch() {
    const bool isPlayWished = page_->takePlayRequest();
    call([this](raft::GuidedRun& run) {
        if (run.watch())
            doneAt_ = page_->timeline().moment().events;
    });
    // Playing on would show the answer, and a reader who taps Play has not given one.
    if (isPlayWished && lesson_->guide().question() != nullptr && lesson_->isThere())
        return page_->showNews(words_.say(QT_TRANSLATE_NOOP("text", "Answer the question first.")));
    bool isTaken = false;
    if (isPlayWished)
        call([&isTaken](raft::GuidedRun& run) { isTaken = run.takePlay(); });
    if (isPlayWished && !isTaken) {
        // The author's run only leads up to the task.
        if (lesson_->guide().step().goal)
            page_->goOn();
        page_->play();
    }
}

LessonPlace LessonPage::place() const {
    const raft::Guide& guide = lesson_->guide();
    const raft::Timeline& timeline = page_->timeline();
    LessonPlace place{lesson_->standing(), guide.isOver()};
    const bool isOwn = timeline.branch() != raft::kMainBranch;
    if (isOwn || (!lesson_->isThere() && !lesson_->isComing()))
        place.away = timeline.moment();
    if (!isOwn)
        return place;
    const raft::EventIndex fork = timeline.history().sharedWith(timeline.history(raft::kMainBranch));
    for (const raft::PlacedAction& each : timeline.history().actions()) {
        if (each.event >= fork)
            place.attempt.push_back(each);
    }
    if (guide.isDone() && guide.step().goal)
        place.reached = doneAt_;
    return place;
}

void LessonPage::resume(const LessonPlace& place) {
    lesson_.emplace(static_cast<raft::ShownRun&>(*this), raft::stopsOf(played_), place.position);
    const auto goTo = [&](raft::EventIndex events, raft::Time time) {
        // A goal stays reached, whatever has happened since.
        if (place.reached && *place.reached <= events && !lesson_->guide().isDone()) {
            page_->resume({page_->timeline().branch(), *place.reached, 0}, 0);
            watch();
        }
        page_->resume({page_->timeline().branch(), events, time}, 0);
    };
    for (const raft::PlacedAction& each : place.attempt) {
        goTo(each.event, each.time);
        if (!page_->act(each.action).empty())
            break;
    }
    if (place.reached)
        goTo(*place.reached, 0);
    if (place.isOver && !lesson_->guide().isOver())
        lesson_->next();
    if (place.away)
        goTo(place.away->events, place.away->time);
}

std::vector<Offer> LessonPage::offers(const Id& id) const {
    if (id.subject == Subject::control)
        return page_->offers(id);
    // A task may need any action that the window offers.
    const raft::Cluster& cluster = page_->timeline().present();
    std::vector<Offer> offers = offersFor(cluster, id, words_, lesson_->guide().step().goal.has_value());
    // The program's answers would include the one that the lesson asks for.
    if (lesson_->guide().question() != nullptr)
        std::erase_if(offers, [](const Offer& each) { return !each.answer.empty(); });
    const auto& wanted = lesson_->guide().step().action;
    if (!wanted || lesson_->guide().isDone())
        return offers;
    // Actions that concern no server are offered at the first server, as the card says.
    const auto server = std::max<raft::ServerId>(1, raft::subjectOf(*wanted));
    if (id != serverId(server) || !cluster.check(*wanted))
        return offers;
    const std::string label = orderWords(*wanted, cluster, words_);
    const auto isSame = [&label](const Offer& offer) { return offer.label == label; };
    if (std::none_of(offers.begin(), offers.end(), isSame))
        offers.insert(offers.begin(), {label, *wanted});
    return offers;
}

} // namespace scene
