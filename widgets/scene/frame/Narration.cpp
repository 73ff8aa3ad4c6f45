// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/Narration.h"

#include "raftcore/history/Condition.h"
#include "raftcore/trace/LineText.h"
#include "raftcore/trace/Trace.h"
#include "widgets/scene/frame/Announcing.h"
#include "widgets/scene/picture/Joining.h"

#include <algorithm>

namespace scene {

/// How many events after a bookmark to search for the end of its caption.
static constexpr raft::EventIndex kLongestCaption = 20'000;

const raft::Bookmark* Captions::shown(const raft::Timeline& timeline) {
    const raft::Bookmark* bookmark = timeline.tree().bookmarkAt(timeline.moment());
    if (bookmark == nullptr)
        return nullptr;
    if (known_.version != timeline.version() || known_.from != bookmark->events)
        known_ = {timeline.version(), bookmark->events, bookmark->events, {}};
    searchEnd(timeline, *bookmark);
    const bool hasEnded = known_.end && *known_.end < timeline.moment().events;
    return hasEnded ? nullptr : bookmark;
}

/// Continues the search for the event that ends the caption, up to the present moment.
void Captions::searchEnd(const raft::Timeline& timeline, const raft::Bookmark& bookmark) {
    const raft::EventIndex events = timeline.moment().events;
    if (!bookmark.until) {
        for (; !known_.end && known_.searched < events; ++known_.searched) {
            const raft::EventRecord record = timeline.history().record(known_.searched);
            if ((record.marks & kCaptionEnds) != 0 && !announces(bookmark.caption, record, timeline.present()))
                known_.end = known_.searched;
        }
        return;
    }
    const raft::EventIndex last = std::min(events, bookmark.events + kLongestCaption);
    if (known_.end || known_.searched >= last)
        return;
    raft::TimelineCursor cursor(timeline);
    const raft::Time began = timeline.history().timeAfter(bookmark.events);
    const raft::Moment since{timeline.branch(), bookmark.events, began};
    for (; !known_.end && known_.searched < last; ++known_.searched) {
        cursor.seek(timeline.branch(), known_.searched + 1);
        if (raft::holds(*bookmark.until, cursor.cluster(), since))
            known_.end = known_.searched;
    }
}

Narration narrationOf(const raft::Timeline& timeline, raft::BranchId branch, raft::EventIndex events, EventBook& book,
                      const Words& words) {
    Narration texts;
    if (events == 0) {
        texts.sentence = words.say(QT_TRANSLATE_NOOP("text", "Nothing has happened yet. Press Space to play, or the "
                                                             "right arrow key for the first event."));
        texts.brief = words.say(QT_TRANSLATE_NOOP("text", "Press Space to play"));
        return texts;
    }
    const raft::EventIndex last = events - 1;
    const ExplainedEvent& explained = book.at(branch, last);
    texts.events = last + 1;
    texts.sentence = words.say(explained.explanation.sentence);
    texts.brief = words.headline(explained.headline);
    // If a log line says nothing about Raft, only its own text can be shown.
    const raft::Observation* said = raft::saidOf(timeline.history(branch).actions(), last);
    if (said && explained.event.reasons.size() == 0 && explained.event.record.kind == raft::EventKind::report)
        texts.sentence = texts.brief =
            words.say({QT_TRANSLATE_NOOP("text", "Line %1 says: %2"),
                       {std::to_string(said->line), std::string(raft::messageIn(said->text.text()))}});
    const auto broken = raft::brokenIn(timeline, branch, last + 1);
    const auto here =
        std::find_if(broken.begin(), broken.end(), [last](const raft::Violation& each) { return each.event == last; });
    if (here != broken.end()) {
        texts.sentence = withFullStop(words.say(here->text), words);
        texts.brief = words.say(
            {QT_TRANSLATE_NOOP("text", "%1 is broken"), {words.translated(raft::propertyText(here->property).title)}});
    }
    if (!explained.explanation.rules.empty())
        texts.followed = explained.explanation.rules.front();
    // At a wrong step, the rule that it breaks matters more than those that were followed.
    const raft::Bookmark* wrong = timeline.tree().bookmarkAt({branch, events, 0});
    if (wrong && wrong->breach && wrong->events == events) {
        if (const auto rule = raft::ruleNamed(wrong->breach->breaks))
            texts.followed = *rule;
    }
    if (texts.followed) {
        const raft::RuleText& rule = raft::ruleText(*texts.followed);
        texts.rule = words.translated(rule.title) + " · " + words.section(rule.section);
    }
    return texts;
}

Narration narrationOf(const raft::Timeline& timeline, raft::BranchId branch, const StoryLine::Line& line,
                      EventBook& book, const Words& words) {
    Narration texts;
    if (line.events > 0 && !line.isStanding)
        texts = narrationOf(timeline, branch, line.events, book, words);
    texts.sentence = line.text.empty() ? std::string() : words.say(line.text);
    texts.brief = line.brief.empty() ? std::string() : words.say(line.brief);
    texts.events = line.events;
    texts.isStory = true;
    if (line.text.empty())
        return texts;
    texts.headline = words.say({line.text.source.c_str(), line.text.arguments});
    if (texts.sentence.starts_with(texts.headline))
        texts.reason = texts.sentence.substr(
            std::min(texts.sentence.size(), texts.sentence.find_first_not_of(' ', texts.headline.size())));
    else
        texts.headline = texts.sentence;
    return texts;
}

Narration narrationOfQuestion(const Words& words) {
    Narration texts;
    texts.sentence = texts.brief = words.say(QT_TRANSLATE_NOOP("text", "The run waits for your answer."));
    return texts;
}

} // namespace scene
