// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/LogRecording.h"

#include "raftcore/files/JsonParts.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/trace/LogChecks.h"
#include "raftcore/trace/LogSummary.h"
#include "raftcore/trace/Trace.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

// Checks the runs of a log until one is worth showing, and turns the verdict into captions.

namespace raft {

namespace {

/// The run of a log that is shown, with everything known about it.
struct ShownRun {
    LogContent content{};
    /// The names of its files.
    std::vector<std::string> files{};
    std::size_t run = 0;
    LogVerdict verdict{};
    std::optional<Timeline> timeline{};
    /// Some run has a campaign, a leader or a step that needs attention.
    bool hasActivity = false;

    [[nodiscard]] const LogRun& log() const { return content.runs[run]; }
    [[nodiscard]] const std::string& title() const { return log().title.empty() ? files.front() : log().title; }
};

std::expected<ShownRun, std::vector<Error>> shownIn(std::vector<LogFile> files, LogReading how) {
    how.countsKinds = true;
    ShownRun shown;
    shown.files = distinctNames(files);
    auto content = readLog(std::move(files), how);
    if (!content)
        return std::unexpected(std::move(content.error()));
    shown.content = std::move(*content);
    bool isStopped = false;
    const GoOn mayContinue = [&](EventIndex steps) {
        isStopped = how.keepReading && !how.keepReading(steps);
        return !isStopped;
    };
    // Only the run that is shown is computed.
    const std::size_t runs = shown.content.runs.size();
    for (std::size_t i = 0; i < runs && shown.verdict.wrong.empty() && !isStopped; ++i) {
        std::optional<Timeline> last;
        LogVerdict found = judge(shown.content.runs[i], shown.files, i + 1 == runs ? &last : nullptr, mayContinue);
        shown.hasActivity |= found.elections + found.leaders.size() + found.wrong.size() + found.unsure.size() > 0;
        if (found.wrong.empty() && !shown.verdict.unsure.empty())
            continue;
        shown.run = i;
        shown.verdict = std::move(found);
        shown.timeline = std::move(last);
    }
    if (!shown.timeline && !isStopped)
        follow(shown.timeline.emplace(shown.log().trace.cluster), shown.log().trace, mayContinue);
    if (isStopped)
        return std::unexpected(std::vector<Error>{whatWasStopped(shown.content.lines)});
    return shown;
}

/// A sentence for the checks that share their extent and their limit.
std::vector<Text> whatIsChecked(const ShownRun& shown, const Text::Wording& say) {
    static constexpr std::array kSentences{QT_TRANSLATE_NOOP("text", "Not checked: %1 (%2)."),
                                           QT_TRANSLATE_NOOP("text", "Checked in part: %1 (%2)."),
                                           QT_TRANSLATE_NOOP("text", "Checked: %1.")};
    std::vector<LogCheck> checks = checksOf(shown.log(), shown.verdict);
    std::stable_sort(checks.begin(), checks.end(),
                     [](const auto& one, const auto& other) { return one.extent > other.extent; });
    std::vector<Text> sentences;
    for (const LogCheck& check : checks) {
        Text own{kSentences[static_cast<std::size_t>(check.extent)], {asWords(check.title), check.limit.in(say)}};
        const auto alike = std::find_if(sentences.begin(), sentences.end(), [&own](const Text& each) {
            return each.source == own.source && each.arguments.back() == own.arguments.back();
        });
        if (alike == sentences.end())
            sentences.push_back(std::move(own));
        else
            alike->arguments.front() += asWords(QT_TRANSLATE_NOOP("text", ", ")) + own.arguments.front();
    }
    return sentences;
}

Text atLine(const ShownRun& shown, std::size_t step, const std::string& words) {
    return {QT_TRANSLATE_NOOP("text", "Line %1: %2"), {lineText(shown.log().places[step], shown.files), words}};
}

LogSummary summaryOf(const ShownRun& shown, const Text::Wording& say) {
    constexpr std::size_t kMostUnsure = 3;
    const LogContent& content = shown.content;
    const LogVerdict& verdict = shown.verdict;
    std::vector<Text> lines{whatIsUnderstood(content)};
    std::vector<Text>& remarks = lines.front().next;
    if (content.runs.size() > 1)
        remarks.push_back(
            {QT_TRANSLATE_NOOP("text", "This is run %1 of %2."), {number(shown.run + 1), number(content.runs.size())}});
    if (auto damaged = whatIsDamaged(content, shown.files))
        remarks.push_back(std::move(*damaged));
    remarks.insert(remarks.end(), content.remarks.begin(), content.remarks.end());
    for (Text& each : whatIsChecked(shown, say))
        lines.push_back(std::move(each));
    if (auto advice = lineToPrint(shown.log(), verdict))
        lines.push_back(std::move(*advice));
    for (std::size_t i = 0; i < std::min(verdict.unsure.size(), kMostUnsure); ++i)
        lines.push_back(atLine(shown, verdict.unsure[i].step, verdict.unsure[i].text.in(say)));
    if (!content.kinds.unread.empty())
        lines.emplace_back(
            QT_TRANSLATE_NOOP("text", "Most often not understood; explain such lines with “Log format…”:"));
    for (const KindsOfLines::Unread& kind : content.kinds.unread)
        lines.push_back({QT_TRANSLATE_NOOP("text", "%1 × like line %2: %3"),
                         {number(kind.lines), lineText(kind.place, shown.files), kind.example}});
    LogSummary summary;
    if (isNothingChecked(shown.log(), verdict))
        summary.headline = say(QT_TRANSLATE_NOOP("text", "Nothing could be checked"));
    else if (verdict.wrong.empty() && !verdict.unsure.empty())
        summary.headline = say(QT_TRANSLATE_NOOP("text", "It cannot be told whether a step is wrong"));
    for (const Text& line : lines)
        summary.lines.push_back(line.in(say));
    return summary;
}

/// The summaries of two logs as one, each under the name of its file.
LogSummary summaryOf(const ShownRun& one, const ShownRun& other, const Text::Wording& say) {
    LogSummary both;
    for (const ShownRun* shown : {&one, &other}) {
        LogSummary own = summaryOf(*shown, say);
        const auto named = [&](const std::string& words) {
            return Text{QT_TRANSLATE_NOOP("text", "%1: %2"), {printable(shown->files.front()), words}}.in(say);
        };
        if (!own.headline.empty())
            both.headline += (both.headline.empty() ? "" : " · ") + named(own.headline);
        own.lines.front() = named(own.lines.front());
        both.lines.insert(both.lines.end(), own.lines.begin(), own.lines.end());
    }
    return both;
}

/// Adds a caption to the shown branch at each step that needs attention. Returns the number of events up to the first
/// one; nothing if there is none.
std::optional<EventIndex> addCaptions(Timeline& timeline, const ShownRun& shown, const Text::Wording& say) {
    const LogVerdict& verdict = shown.verdict;
    struct Remark {
        std::size_t step = 0;
        Text text{};
        std::optional<Breach> breach{};
    };
    std::vector<Remark> remarks;
    for (const WrongStep& each : verdict.wrong) {
        const char* breaks = each.rule ? ruleText(*each.rule).id : propertyText(*each.property).id;
        // The rule explains what went wrong; a property broken in the same step shows the consequence.
        if (each.property && !remarks.empty() && remarks.back().step == each.step)
            remarks.back().breach->breaks = breaks;
        else
            remarks.push_back({each.step, each.text, Breach{breaks, each.witness ? *each.witness : kNoEvent}});
    }
    for (const TestVerdict& test : verdict.tests)
        remarks.push_back({test.step, {QT_TRANSLATE_NOOP("text", "The test program says: %1"), {test.text}}});
    for (std::size_t i = 0; i < verdict.unsure.size() && verdict.wrong.empty(); ++i)
        remarks.push_back({verdict.unsure[i].step, verdict.unsure[i].text});
    if (verdict.silence && verdict.wrong.empty())
        remarks.push_back({verdict.silence->step, verdict.silence->text});
    std::stable_sort(remarks.begin(), remarks.end(),
                     [](const Remark& one, const Remark& other) { return one.step < other.step; });
    std::optional<std::size_t> last;
    for (Remark& each : remarks) {
        if (std::exchange(last, each.step) == each.step)
            continue;
        const Text caption = atLine(shown, each.step, each.text.in(say));
        timeline.editor().setBookmark({.branch = timeline.branch(),
                                       .events = each.step + 1,
                                       .caption = caption.in(say),
                                       .breach = std::move(each.breach)});
    }
    return remarks.empty() ? std::nullopt : std::optional<EventIndex>(remarks.front().step + 1);
}

/// The recording opens at the step that needs attention.
Scenario recordingAt(const Timeline& timeline, std::optional<EventIndex> first) {
    Scenario recording = recordingOf(timeline);
    if (first)
        recording.view = onOneLine({{"moment", {{"branch", "main"}, {"event", *first}}}});
    return recording;
}

} // namespace

std::expected<ComputedLog, std::vector<Error>> computeLog(std::vector<LogFile> files, const Text::Wording& say,
                                                          const LogReading& how) {
    auto shown = shownIn(std::move(files), how);
    if (!shown)
        return std::unexpected(std::move(shown.error()));
    const std::optional<EventIndex> first = addCaptions(*shown->timeline, *shown, say);
    Scenario recording = recordingAt(*shown->timeline, first);
    recording.title = shown->title();
    recording.description = summaryOf(*shown, say).description();
    return ComputedLog{std::move(recording), std::move(*shown->timeline),
                       shown->content.form == "words" && !shown->hasActivity};
}

std::expected<ComputedLog, std::vector<Error>> runsOfLogs(WholeLog one, WholeLog other, const Text::Wording& say) {
    auto first = shownIn(std::move(one.files), one.how);
    if (!first)
        return std::unexpected(std::move(first.error()));
    auto second = shownIn(std::move(other.files), other.how);
    if (!second)
        return std::unexpected(std::move(second.error()));
    Timeline timeline = std::move(*first->timeline);
    if (second->log().names.size() > first->log().names.size()) {
        timeline = Timeline(second->log().trace.cluster);
        follow(timeline, first->log().trace);
    }
    const std::optional<EventIndex> place = addCaptions(timeline, *first, say);
    // A file can be called "main", like the main branch.
    const Moment beginning{kMainBranch, 0, 0};
    if (!timeline.editor().startBranch(second->files.front(), beginning))
        std::ignore = timeline.editor().startBranch(second->files.front() + " (2)", beginning);
    follow(timeline, second->log().trace);
    const std::optional<EventIndex> otherPlace = addCaptions(timeline, *second, say);
    Scenario recording = recordingAt(timeline, place ? place : otherPlace);
    recording.title = first->title() + ", " + second->title();
    recording.description = summaryOf(*first, *second, say).description();
    return ComputedLog{std::move(recording), std::move(timeline)};
}

} // namespace raft
