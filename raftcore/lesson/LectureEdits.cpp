// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/lesson/LectureEdits.h"

#include "raftcore/history/scenario/Recording.h"
#include "raftcore/lesson/MarkupMerge.h"
#include "raftcore/story/StoryBook.h"
#include "raftcore/values/Letters.h"

#include <algorithm>
#include <cctype>

namespace raft {

/// An example names its moments by their events.
static EventIndex eventsOf(const LessonMoment& moment) {
    const auto* placed = std::get_if<placement::AtEvent>(&moment);
    return placed ? placed->event : 0;
}

LessonStep& stepAt(LessonPart& part, EventIndex events) {
    const auto place = std::find_if(part.steps.begin(), part.steps.end(),
                                    [events](const LessonStep& each) { return eventsOf(each.moment) >= events; });
    if (place != part.steps.end() && eventsOf(place->moment) == events)
        return *place;
    return *part.steps.insert(place, {placement::AtEvent{events, {}}});
}

bool hasAnswersInOrder(const LessonPart& part) {
    EventIndex latest = 0;
    for (const LessonStep& step : part.steps) {
        if (eventsOf(step.moment) < latest && step.problem.empty())
            return false;
        for (const Question& question : step.questions)
            latest = std::max(latest, question.problem.empty() ? eventsOf(question.shown) : 0);
    }
    return true;
}

bool moveStep(LessonPart& part, std::size_t position, int by) {
    LessonStep& step = part.steps[position];
    const EventIndex from = eventsOf(step.moment);
    if (step.action || step.goal || (from == 0 && by < 0))
        return false;
    const EventIndex to = by < 0 ? from - 1 : from + 1;
    const bool passesNeighbour =
        by < 0 ? position > 0 && eventsOf(part.steps[position - 1].moment) >= to
               : position + 1 < part.steps.size() && eventsOf(part.steps[position + 1].moment) <= to;
    step.moment = placement::AtEvent{to, {}};
    // An answer that is given at the moment of its question goes along.
    for (Question& question : step.questions) {
        if (eventsOf(question.shown) == from)
            question.shown = step.moment;
    }
    return !passesNeighbour && hasAnswersInOrder(part);
}

/// The moment of a changed run at which the same happens as in the old one: S3's first deletion, S1's second commit.
/// Routine events are counted like that, too. If the new run has no such moment, the number stays.
static EventIndex sameMomentIn(Timeline& after, Timeline& before, EventIndex events) {
    constexpr EventIndex kLater = 500;
    if (events == 0 || !before.seek(events))
        return events;
    const auto kindOf = [](const EventRecord& record) {
        // Other things can coincide with a deletion, depending on the logs.
        const bool deletes = (record.marks & mark::kDeleted) != 0;
        return std::tuple(record.kind, record.server, deletes ? mark::kDeleted : record.marks);
    };
    const auto wanted = kindOf(before.history().record(events - 1));
    std::size_t count = 0;
    for (EventIndex event = 0; event < events; ++event)
        count += kindOf(before.history().record(event)) == wanted ? 1 : 0;
    for (EventIndex event = 0; event < events + kLater && after.seek(event + 1); ++event) {
        if (kindOf(after.history().record(event)) == wanted && --count == 0)
            return event + 1;
    }
    return events;
}

/// Moves steps and answers to their moments in a changed run, as far as that keeps their order.
static void moveToSameMoments(LessonPart& part, Timeline& after, Timeline& before) {
    EventIndex latest = 0;
    for (LessonStep& step : part.steps) {
        const EventIndex at = std::max(latest, sameMomentIn(after, before, eventsOf(step.moment)));
        step.moment = placement::AtEvent{at, {}};
        latest = at + 1;
        for (Question& question : step.questions) {
            const EventIndex shown = std::max(at, sameMomentIn(after, before, eventsOf(question.shown)));
            question.shown = placement::AtEvent{shown, {}};
            latest = std::max(latest, shown);
        }
    }
}

/// Names the first few actions of the old run that the new one lacks.
static Text problemOfLostActions(const Timeline& before, const Timeline& after) {
    constexpr std::size_t kMostNamed = 3;
    Text problem = QT_TRANSLATE_NOOP("text", "with these logs, some actions are impossible, and were left out");
    auto kept = after.history().actions().begin();
    for (const PlacedAction& old : before.history().actions()) {
        if (kept != after.history().actions().end() && kept->action == old.action) {
            ++kept;
            continue;
        }
        const std::vector<StoryStep> steps = storyOf(before, kMainBranch, old.event, old.event + 1);
        const auto isOwn = [](const StoryStep& each) { return each.kind != StoryKind::start; };
        if (const auto step = std::find_if(steps.begin(), steps.end(), isOwn);
            step != steps.end() && problem.next.size() < kMostNamed)
            problem.next.emplace_back(step->text.source.c_str(), step->text.arguments);
    }
    if (!problem.next.empty())
        problem.source = QT_TRANSLATE_NOOP(
            "text", "with these logs, an action is impossible. It was left out, with those after it:");
    return problem;
}

Example withLogsOf(const Scenario& board, Example example) {
    Timeline before = timelineOf(example.run);
    Scenario& run = example.run;
    std::tie(run.cluster.servers, run.cluster.leader, run.cluster.committed) =
        std::tie(board.cluster.servers, board.cluster.leader, board.cluster.committed);
    if (board.cluster.behaviour > kPresentBehaviour)
        run.cluster.behaviour = board.cluster.behaviour;
    if (!problemsOf(run.cluster).empty())
        run.cluster = board.cluster;
    run.outcome.clear();
    run.waypoints.clear();
    Timeline after = timelineOf(run);
    run = recordingLike(run, after);
    // The description of a board lists its logs.
    if (run.title == board.title)
        run.description = board.description;
    moveToSameMoments(example.part(), after, before);
    const auto onOtherEndings = [](const Timeline& timeline) {
        std::size_t count = timeline.tree().branches().size();
        for (const Bookmark& each : timeline.tree().bookmarks())
            count += each.branch == kMainBranch ? 0 : 1;
        return count;
    };
    if (onOtherEndings(after) < onOtherEndings(before))
        example.problem = QT_TRANSLATE_NOOP("text", "with these logs, steps of another ending are lost");
    else if (after.history().actions().size() < before.history().actions().size())
        example.problem = problemOfLostActions(before, after);
    else if (example.hasTexts())
        example.problem = kChangedRun;
    example.part().seed = run.cluster.seed;
    clearProblems(example.part());
    example.lesson.parts = playedOf(example)->lesson.parts;
    return example;
}

/// A text as it is typed: without its markup, except for the stars around bold words.
static std::string typedText(const std::string& text) {
    std::string typed;
    bool isBold = false;
    for (const TextRun& run : runsOf(text))
        typed += (std::exchange(isBold, run.isBold) != run.isBold ? "**" : "") + run.text;
    return isBold ? typed + "**" : typed;
}

/// Whether Markdown takes the stars around these words for bold, between these two signs.
static bool canBeBold(char before, std::string_view words, char after) {
    const auto isSign = [](char each) { return std::ispunct(static_cast<unsigned char>(each)) != 0; };
    const auto isEdge = [&isSign](char inside, char outside) {
        return inside != ' ' && outside != '*' && (!isSign(inside) || outside == ' ' || isSign(outside));
    };
    return !words.empty() && words.find('*') == std::string_view::npos && isEdge(words.front(), before) &&
           isEdge(words.back(), after);
}

/// The opposite of `typedText`, on one line. Stars that cannot stand for bold stay text.
static std::string writtenText(std::string_view typed) {
    const std::string line = withoutMarkup(literalLine(typed));
    std::string text;
    std::size_t done = 0;
    for (std::size_t begin = line.find("**"); begin != std::string::npos;
         begin = line.find("**", std::max(begin + 1, done))) {
        const std::size_t end = line.find("**", begin + 2);
        const std::string words = end == std::string::npos ? std::string() : line.substr(begin + 2, end - begin - 2);
        if (words.empty() ||
            !canBeBold(begin == 0 ? ' ' : line[begin - 1], words, end + 2 < line.size() ? line[end + 2] : ' '))
            continue;
        text += literalText(line.substr(done, begin - done)) + "**" + literalText(words) + "**";
        done = end + 2;
    }
    return text + literalText(line.substr(done));
}

/// A typed line, with the code and the links of the text that it replaces.
static std::string withMarkupOf(const std::string& old, std::string_view typed) {
    const std::string plain = writtenText(typed);
    const std::string before = writtenText(typedText(old));
    const std::string merged = old == before ? plain : withSameChange(old, before, plain);
    return typedText(merged) == typedText(plain) && withoutMarkup(merged) == withoutMarkup(plain) ? merged : plain;
}

std::string captionOf(const LessonStep& step) { return typedText(partsOf(step).before); }

void setCaption(LessonStep& step, const std::string& caption) {
    if (caption == captionOf(step))
        return;
    const std::string rest(trimmed(std::string_view(step.text).substr(partsOf(step).before.size())));
    step.text = trimmed(withMarkupOf(partsOf(step).before, caption) + " " + rest);
}

std::string captionOf(const Screens& screens, const Screen& screen) {
    if (screen.kind != Screen::Kind::answer)
        return captionOf(screens.stepOf(screen));
    const std::vector<Choice>& choices = screens.questionOf(screen).choices;
    return choices.empty() ? std::string() : typedText(choices[screens.answerOf(screen).right].text);
}

void setReason(Question& question, std::size_t right, const std::string& reason) {
    Choice& choice = question.choices.empty() ? question.choices.emplace_back() : question.choices[right];
    if (reason != typedText(choice.text))
        choice.text = trimmed(withMarkupOf(choice.text, reason));
}

void followChangedRun(LessonPart& part, EventIndex shared, const Timeline& timeline) {
    std::erase_if(part.steps,
                  [shared](const LessonStep& each) { return eventsOf(each.moment) + (each.action ? 1 : 0) > shared; });
    for (LessonStep& step : part.steps)
        std::erase_if(step.questions, [shared](const Question& each) { return eventsOf(each.shown) > shared; });
    for (const Bookmark& bookmark : timeline.tree().bookmarks()) {
        if (bookmark.branch != kMainBranch || bookmark.events <= shared)
            continue;
        LessonStep& step = stepAt(part, bookmark.events);
        setCaption(step, bookmark.caption);
        step.notes = bookmark.notes;
    }
    if (part.steps.empty())
        stepAt(part, 0);
}

static std::string typedParagraph(const std::string& paragraph) {
    SlideBlock block = slideBlockOf(paragraph);
    if (block.marker == "-")
        block.marker.clear();
    if (block.isText())
        block.text = typedText(block.text);
    for (std::vector<std::string>& row : block.rows)
        std::transform(row.begin(), row.end(), row.begin(), typedText);
    return paragraphOf(block);
}

std::string linesOf(const TextSlide& slide) {
    std::vector<std::string> lines(slide.paragraphs.size());
    std::transform(slide.paragraphs.begin(), slide.paragraphs.end(), lines.begin(), typedParagraph);
    return listOf(lines, "\n");
}

/// Takes one line, or all those of code or a table.
static std::string_view takeTypedParagraph(std::string_view& lines) {
    const std::string_view all = lines;
    const std::string_view first = takeUntil(lines, '\n');
    const std::string_view begin = trimmed(first);
    const std::string_view fence = begin.substr(0, begin.find_first_not_of('`'));
    const bool isTable = begin.starts_with('|') && isTableRule(lines.substr(0, lines.find('\n')));
    for (std::string_view rest = lines; !rest.empty() && (isTable || fence.size() >= 3);) {
        const std::string_view line = trimmed(takeUntil(rest, '\n'));
        if (isTable ? !trimmed(rest).starts_with('|') : line == fence) {
            lines = rest;
            return all.substr(0, static_cast<std::size_t>(line.data() + line.size() - all.data()));
        }
    }
    return first.substr(0, first.find_last_not_of(" \r") + 1);
}

/// `old` is what the block was made from, if anything.
static SlideBlock withMarkupOf(const SlideBlock& old, SlideBlock typed) {
    if (typed.isText())
        typed.text = withMarkupOf(old.isText() ? old.text : "", typed.text);
    // Markdown would do the same to the indentation of code.
    replaceAll(typed.text, "\t", "    ");
    for (std::size_t row = 0; row < typed.rows.size(); ++row) {
        for (std::size_t column = 0; column < typed.columns.size(); ++column) {
            const bool wasThere = row < old.rows.size() && column < old.columns.size();
            typed.rows[row][column] = withMarkupOf(wasThere ? old.rows[row][column] : "", typed.rows[row][column]);
        }
    }
    return typed;
}

void setLines(TextSlide& slide, std::string_view lines) {
    std::vector<std::string_view> typed;
    while (!lines.empty()) {
        if (const std::string_view paragraph = takeTypedParagraph(lines); !paragraph.empty())
            typed.push_back(paragraph);
    }
    const std::vector<std::string> before = std::exchange(slide.paragraphs, {});
    const bool isInPlace = typed.size() == before.size();
    for (const std::string_view line : typed) {
        const auto same = std::find_if(before.begin(), before.end(),
                                       [line](const std::string& each) { return typedParagraph(each) == line; });
        if (same != before.end()) {
            slide.paragraphs.push_back(*same);
            continue;
        }
        const auto position = isInPlace ? slide.paragraphs.size() : likelyOriginal(before, line);
        const SlideBlock old = position ? slideBlockOf(before[*position]) : SlideBlock();
        SlideBlock block = withMarkupOf(old, slideBlockOf(line));
        if (block.kind == SlideBlock::Kind::prose && !(isInPlace && old.kind == SlideBlock::Kind::prose))
            block.marker = "-";
        if (block.kind != SlideBlock::Kind::code || block.text.find_first_not_of(" \t\n") != std::string::npos)
            slide.paragraphs.push_back(paragraphOf(block));
    }
    tidyLists(slide.paragraphs);
}

} // namespace raft
