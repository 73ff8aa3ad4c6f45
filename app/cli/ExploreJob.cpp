// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/ExploreJob.h"

#include "app/cli/ExploreGoal.h"
#include "app/cli/Printing.h"
#include "app/cli/ScenarioInput.h"
#include "app/system/Terminal.h"
#include "raftcore/explore/search/Disasters.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/simulation/actions/Actions.h"
#include "raftcore/system/Files.h"
#include "widgets/export/ExportSettings.h"
#include "widgets/text/FileNames.h"

#include <QFileInfo>

#include <cerrno>
#include <cstring>

// Goes to the moment at which a search starts, and writes the run that it found.

namespace raftarium::exploring {

namespace {

std::unexpected<raft::Error> badArgument(const char* option, const std::string& problem, const std::string& allowed) {
    return raft::failure(option, raft::Text("%1", {problem}), raft::Text("allowed: %1", {allowed}));
}

/// Prints the error, if there is one.
bool isAccepted(const raft::Expected<void>& checked) {
    if (!checked)
        failWith("raftarium: " + checked.error().message());
    return checked.has_value();
}

/// Finds out before a long search that its result could not be written.
raft::Expected<void> checkOutput(const ExploreArguments& arguments) {
    if (arguments.path.isEmpty())
        return {};
    const QFileInfo output(arguments.path);
    const std::string name = "\"" + arguments.path.toStdString() + "\"";
    if (output.exists() && output.canonicalFilePath() == QFileInfo(arguments.file).canonicalFilePath())
        return badArgument("-o", name + " is the file that the search starts from", "a different file");
    if (formatOf(arguments.path) != nullptr && output.suffix() != u"json")
        return badArgument("-o", name + " is not a run", "a .raft file, which raftarium export then converts");
    if (const QFileInfo folder(output.absolutePath()); !folder.isDir() || !folder.isWritable())
        return badArgument("-o", name + " cannot be written", "a file in a folder that exists and can be written");
    return raft::checkReplaceable(systemName(arguments.path));
}

raft::Expected<void> goToMoment(raft::Timeline& timeline, const ExploreArguments& arguments) {
    const raft::EventIndex most = raft::maximumEvents(timeline.configuration());
    const std::string tooFar = "this is too far into the run";
    if (arguments.atEvent.value_or(0) > most)
        return badArgument("--at", tooFar, "at most " + counted(most, "event"));
    if (arguments.atTime && !timeline.seekTime(*arguments.atTime, static_cast<std::size_t>(most)))
        return badArgument("--at", tooFar, "at most " + counted(most, "event"));
    if (arguments.atEvent && !timeline.seek(*arguments.atEvent)) {
        const raft::EventIndex end = timeline.present().eventCount();
        return badArgument("--at", "the run ends after " + counted(end, "event"), "0 to " + raft::number(end));
    }
    return {};
}

raft::Defects unitedDefects(raft::Defects defects, const raft::Defects& more) {
    for (std::size_t i = 0; i < raft::kDefects; ++i) {
        if (more.has(static_cast<raft::Defect>(i)))
            defects.insert(static_cast<raft::Defect>(i));
    }
    return defects;
}

/// Every server keeps the defects that it has. An action that would change nothing is refused, which does no harm.
void addDefects(raft::Timeline& timeline, const raft::Defects& more) {
    if (more.empty())
        return;
    // Only our own servers can leave out a rule. If this is impossible, the search says why.
    if (timeline.present().hasGuests())
        timeline.act(raft::action::TakeOver{});
    const raft::Cluster before = timeline.present();
    timeline.act(raft::action::SetDefects{unitedDefects(before.defects(), more), 0});
    for (const raft::Host& host : before.hosts())
        timeline.act(raft::action::SetDefects{unitedDefects(host.server.defects(), more), host.id()});
}

std::optional<Job> jobInFile(const ExploreArguments& arguments) {
    const auto scenario = loadScenario(arguments.file);
    if (!scenario) {
        printErrors(arguments.file, scenario.error());
        return {};
    }
    const auto branch = branchIn(*scenario, arguments.branch);
    if (!branch)
        return {};
    raft::Timeline timeline(scenario->cluster);
    const raft::RunResult result = raft::runBranch(*scenario, *branch, timeline);
    // A step that fails after the moment in question does not matter.
    const raft::Moment end = timeline.moment();
    const bool isEarlier =
        (arguments.atEvent && *arguments.atEvent <= end.events) || (arguments.atTime && *arguments.atTime < end.time);
    if (result.status != raft::RunStatus::good && (result.isWhole || !isEarlier)) {
        printErrors(arguments.file, result.problems);
        return {};
    }
    if (!isAccepted(goToMoment(timeline, arguments)))
        return {};
    addDefects(timeline, arguments.defects);
    raft::explore::Start start = raft::explore::checkedStartOf(timeline);
    Job job{std::move(timeline), std::move(start)};
    job.author = scenario->author;
    job.license = scenario->license;
    return job;
}

/// The table's solver knows Figure 2 from a new cluster, and no limit but time.
bool suitsTableSolver(const ExploreArguments& arguments) {
    return arguments.file.isEmpty() && !arguments.walk && arguments.allowed.empty() && !arguments.states &&
           !arguments.memory && arguments.defects.empty() && arguments.configuration.options == raft::Options();
}

raft::Expected<void> takeTable(Job& job, const ExploreArguments& arguments, const raft::explore::TableNotes& notes) {
    const auto* wanted = std::get_if<raft::explore::goal::Logs>(&job.goal);
    const bool hasNotes = notes != raft::explore::TableNotes();
    if (wanted && suitsTableSolver(arguments)) {
        raft::explore::Table table{raft::LogTable(job.start.cluster.hosts().size()), notes};
        table.notes.premises.open = job.start.cluster.servers();
        for (const raft::explore::goal::PartialLog& log : wanted->logs)
            table.setRow(log.server, log.terms, log.isOpen);
        const raft::ServerSet unnamed = job.start.cluster.servers().without(raft::explore::serversOf(job.goal));
        if (!unnamed.empty() && (notes.committed != 0 || notes.currentTerms.size() > 1))
            return badArgument(
                "--until",
                "a commit mark or a currentTerm for each server needs all logs, and there is none for server " +
                    raft::listOf(unnamed),
                "a line for each server, with - for an empty log; -n sets how many there are");
        const auto valid = raft::explore::validate(table);
        const bool isTooLong = std::ranges::any_of(
            table.logs, [](const auto& log) { return log.size() > raft::explore::kMostTableEntries; });
        if (!valid && (hasNotes || isTooLong))
            return raft::failure("--until", raft::Text("%1", {valid.error().message()}));
        if (valid)
            job.table = std::move(table);
    }
    if (job.table || !hasNotes)
        return {};
    return badArgument("--until", "this search takes no first index, leader, currentTerm, commit mark or premise",
                       "those with a new cluster, without options, defects or limits");
}

raft::Expected<void> takeQuestion(Job& job, const ExploreArguments& arguments) {
    const raft::Cluster& cluster = job.start.cluster;
    raft::explore::TableNotes notes;
    auto wanted = readGoal(arguments.until, cluster, notes);
    if (!wanted)
        return std::unexpected(wanted.error());
    job.goal = std::move(*wanted);
    if (auto taken = takeTable(job, arguments, notes); !taken)
        return taken;
    const raft::explore::Limits usual =
        arguments.walk ? raft::explore::walkLimits(cluster) : raft::explore::usualLimits(cluster, job.goal);
    const auto limits = raft::explore::withAllowed(usual, raft::listOf(arguments.allowed, ","));
    if (!limits)
        return raft::failure("--allow", limits.error().problem, limits.error().allowed);
    job.limits = *limits;
    job.allowed = raft::explore::listOfLimits(job.limits, usual);
    return {};
}

std::optional<raft::Violation> earlierViolation(const Job& job) {
    raft::Safety safety = job.start.safety ? *job.start.safety : raft::Safety(job.start.cluster);
    safety.conclude(job.start.cluster);
    const auto* broken = std::get_if<raft::explore::goal::Broken>(&job.goal);
    for (const raft::Violation& each : safety.violations()) {
        if (broken && broken->property == each.property)
            return each;
    }
    return safety.holds() ? std::nullopt : std::optional(safety.violations()[0]);
}

/// The shown branch with its bookmarks as a recording, which replays up to the last of them.
raft::Scenario recordingWithCaptions(const raft::Timeline& timeline) {
    raft::Scenario run = raft::presentBranchOf(timeline);
    run.bookmarks.clear();
    for (const raft::Bookmark* each : timeline.tree().captions()) {
        // A moment holds one bookmark, and that of the search comes after that of the file.
        if (!run.bookmarks.empty() && run.bookmarks.back().event == each->events)
            run.bookmarks.pop_back();
        run.bookmarks.push_back({"main", each->events, each->caption, {}, each->until, each->notes, each->breach});
    }
    const auto& actions = timeline.history().actions();
    raft::EventIndex end = actions.empty() ? 0 : actions.back().event + 1;
    // A replay ends with its last step, and messages arrive without one. So the last caption becomes a step.
    if (!run.bookmarks.empty() && run.bookmarks.back().event > end) {
        end = run.bookmarks.back().event;
        run.branches.front().steps.push_back(
            {raft::placement::AtEvent{end, {}}, raft::BookmarkStep{run.bookmarks.back().caption}});
        run.bookmarks.pop_back();
    }
    run.outcome["main"] = timeline.history().stateAfter(end).hash();
    return run;
}

} // namespace

std::optional<Job> jobOf(const ExploreArguments& arguments) {
    if (!isAccepted(checkOutput(arguments)))
        return {};
    std::optional<Job> job = arguments.file.isEmpty() ? Job{raft::Timeline(arguments.configuration),
                                                            {raft::Cluster(arguments.configuration)}}
                                                      : jobInFile(arguments);
    if (!job || !isAccepted(takeQuestion(*job, arguments)))
        return {};
    job->earlier = earlierViolation(*job);
    return job;
}

bool isAlreadyBroken(const Job& job) {
    const auto* broken = std::get_if<raft::explore::goal::Broken>(&job.goal);
    return broken && job.earlier && broken->property.value_or(job.earlier->property) == job.earlier->property;
}

std::string earlierText(const raft::Violation& earlier) {
    const std::string promise = raft::propertyText(earlier.property).title;
    if (earlier.event == raft::kNoEvent)
        return "The starting states of this run already break " + promise + ".";
    const std::string event = raft::number(earlier.event);
    return "This run has already broken " + promise + ", in event " + event +
           ". To start before that, add --at 0 to --at " + event + ".";
}

std::string counted(std::uint64_t count, const std::string& thing) {
    return raft::Text("%1", {raft::explore::countOf(count)}).english() + " " + thing + (count == 1 ? "" : "s");
}

QJsonObject jsonOf(const raft::explore::Witness& witness) {
    const QJsonValue property =
        witness.violation ? QJsonValue(raft::propertyText(witness.violation->property).id) : QJsonValue();
    return {{"property", property}, {"steps", static_cast<qint64>(witness.steps)}};
}

raft::Expected<void> writeRun(Job& job, const raft::explore::Witness& witness, const std::string& origin,
                              const QString& path) {
    // In a branch, because the file's own run may go on after this moment.
    if (auto played = raft::explore::play(witness, job.timeline, "found", raft::explore::inEnglish); !played)
        return played;
    raft::Scenario run = recordingWithCaptions(job.timeline);
    const raft::explore::Goal reached =
        witness.violation ? raft::explore::goal::Broken{witness.violation->property} : job.goal;
    const bool isStall = std::holds_alternative<raft::explore::goal::Broken>(reached) && !witness.violation;
    run.title = "After " + counted(witness.steps, "step") + ", " +
                (isStall ? "a connected majority is stuck" : statementOf(reached, job.start.cluster));
    run.description = (witness.violation ? witness.violation->text.english() + " " : "") + origin;
    run.author = job.author;
    run.license = job.license;
    return raft::writeRecording(run).and_then(
        [&path](const std::string& text) { return raft::saveFile(systemName(path), text); });
}

int statusAfterWriting(const raft::Expected<void>& written, Status status) {
    if (std::fflush(stdout) != 0 || std::ferror(stdout))
        return failWith(std::string("raftarium: stdout: cannot be written: ") + std::strerror(errno));
    return isAccepted(written) ? status : kBadInput;
}

Watch::Watch(std::optional<double> mostSeconds) : mostSeconds_(mostSeconds), hasTerminal_(isErrorOutputTerminal()) {
    catchInterrupts();
}

double Watch::seconds() const {
    const auto passed = std::chrono::steady_clock::now() - began_;
    return static_cast<double>(std::chrono::duration_cast<std::chrono::microseconds>(passed).count()) / 1e6;
}

std::string Watch::reasonToStop() const {
    if (isInterrupted())
        return "interrupted";
    return mostSeconds_ && seconds() >= *mostSeconds_ ? "seconds" : "";
}

bool Watch::wantsProgress() const { return hasTerminal_ && seconds() >= nextProgress_; }

void Watch::showProgress(const std::string& line) {
    nextProgress_ = seconds() + kProgressEvery;
    shown_ = std::max(shown_, line.size());
    std::fprintf(stderr, "\r%-*s", static_cast<int>(shown_), line.c_str());
}

void Watch::clearProgress() {
    // Two more for the ^C that the terminal may have added.
    if (shown_ > 0)
        std::fprintf(stderr, "\r%*s\r", static_cast<int>(std::exchange(shown_, 0) + 2), "");
}

} // namespace raftarium::exploring
