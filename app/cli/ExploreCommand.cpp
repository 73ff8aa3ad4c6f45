// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/ExploreCommand.h"

#include "app/cli/ExploreGoal.h"
#include "app/cli/ExploreJob.h"
#include "app/cli/Printing.h"
#include "app/cli/ScenarioInput.h"
#include "raftcore/explore/logtable/Occurrence.h"
#include "raftcore/explore/search/Disasters.h"
#include "raftcore/explore/search/GrowingSearch.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/system/SystemLimits.h"
#include "widgets/jobs/ThreadTeam.h"

#include "raftcore/explore/search/StallSearch.h"
#include <QJsonArray>

// Searches all runs within the limits, and prints the answer for people or for scripts.

namespace raftarium::exploring {

namespace {

/// How a search went.
struct Outcome {
    raft::explore::Finding finding;
    /// Why it ended, as the field `ending` says it.
    std::string ending;
    double seconds = 0;
    /// What was tried in vain beyond the limits of the finding, as sentences.
    std::string beyond{};
};

raft::explore::Bounds boundsOf(const ExploreArguments& arguments) {
    constexpr std::uint64_t kUsualMemory = 4'000'000'000;
    raft::explore::Bounds bounds;
    bounds.memory = arguments.memory ? std::min(*arguments.memory, raft::systemLimits().memory / 10 * 7)
                                     : withinMemory({.memory = kUsualMemory}).memory;
    if (arguments.states)
        bounds.states = bounds.forShortest = *arguments.states;
    return bounds;
}

const char* nameOfEnding(raft::explore::Ending ending) {
    switch (ending) {
    case raft::explore::Ending::found:
        return "found";
    case raft::explore::Ending::exhausted:
        return "exhausted";
    case raft::explore::Ending::states:
        return "max-states";
    case raft::explore::Ending::memory:
        return "memory";
    case raft::explore::Ending::unconfirmed:
    case raft::explore::Ending::none:
        break;
    }
    return "unconfirmed";
}

std::string megabytesText(std::uint64_t bytes) { return raft::decimalText((bytes + 99'999) / 100'000, 10) + " MB"; }

std::string progressText(const raft::explore::Finding& finding) {
    const std::string known = finding.witness ? "; found one of " + raft::number(finding.witness->steps) : "";
    return "runs of " + counted(finding.depth + 1, "step") + ": " + raft::number(finding.layerDone / 10) + " %, " +
           counted(finding.states, "situation") + ", " + megabytesText(finding.memory) + known;
}

std::string beyondText(const raft::explore::GrowingSearch& search) {
    const raft::explore::Finding latest = search.finding();
    if (latest.witness || search.walks() == 0)
        return {};
    std::string text = "It did not happen in " + counted(search.walks(), "random run") +
                       " either, which kept only the limits of --allow.";
    if (const auto& covered = search.covered(); covered && latest.ending != raft::explore::Ending::exhausted) {
        text += raft::Text(" No run has it with up to %1. To ask only about those, add --allow %2.",
                           {raft::explore::wordsOf(covered->limits), raft::explore::listOfGrowing(covered->limits)})
                    .english();
    }
    return text;
}

Outcome outcomeOf(raft::explore::GrowingSearch& search, Watch& watch, std::size_t threads) {
    std::string stopped;
    const auto goOn = [&] {
        if (watch.wantsProgress())
            watch.showProgress(progressText(search.finding()));
        stopped = watch.reasonToStop();
        return stopped.empty();
    };
    const bool hasEnded = runTask(search, goOn, threads);
    watch.clearProgress();
    const raft::explore::Finding finding = search.finding();
    return {finding, hasEnded ? nameOfEnding(finding.ending) : stopped, watch.seconds(), beyondText(search)};
}

/// How many servers there are, and their preset, options and defects as a file has them.
QJsonObject jsonOfCluster(const raft::Cluster& cluster) {
    raft::Scenario settings;
    settings.cluster = raft::ClusterConfiguration::ofSize(1, 0);
    settings.cluster.options = cluster.options();
    settings.cluster.defects = cluster.defects();
    const QJsonDocument file = QJsonDocument::fromJson(QByteArray::fromStdString(raft::writeScenario(settings)));
    const QJsonValue written = file[u"cluster"];
    const raft::ServerId member = cluster.leader() != 0 ? cluster.leader() : cluster.hosts().front().id();
    return {{"servers", static_cast<qint64>(cluster.hosts().size())},
            {"learners", static_cast<qint64>(cluster.server(member).configuration.learners.size())},
            {"preset", written[u"preset"].toString(QLatin1String(raft::presetNames().front()))},
            {"options", written[u"options"].toObject()},
            {"defects", written[u"defects"].toArray()}};
}

/// "4 servers (1 learner), paper-basic, jointConsensus, with the defect countLearners".
std::string wordsOfCluster(const raft::Cluster& cluster) {
    const QJsonObject json = jsonOfCluster(cluster);
    const auto learners = static_cast<std::uint64_t>(json[u"learners"].toInteger());
    std::string words = counted(cluster.hosts().size(), "server");
    words +=
        (learners > 0 ? " (" + counted(learners, "learner") + "), " : ", ") + json[u"preset"].toString().toStdString();
    const QJsonObject options = json[u"options"].toObject();
    for (const QString& name : options.keys()) {
        const QJsonValue value = options[name];
        const bool isOn = value.isObject() || value.toBool();
        words += ", " + name.toStdString() + (isOn ? "" : "=" + value.toVariant().toString().toStdString());
    }
    const QStringList defects = json[u"defects"].toVariant().toStringList();
    if (!defects.empty())
        words += (defects.size() == 1 ? "; defect " : "; defects ") + defects.join(u", ").toStdString();
    return words;
}

QJsonObject resultForScripts(const Job& job, const Outcome& outcome) {
    const raft::explore::Finding& finding = outcome.finding;
    const raft::explore::Witness* witness = finding.witness.get();
    QJsonObject json = witness ? jsonOf(*witness) : QJsonObject{{"property", QJsonValue()}, {"steps", QJsonValue()}};
    QJsonArray captions;
    for (std::size_t i = 0; witness && i < witness->captions.size(); ++i)
        captions.append(QString::fromStdString(witness->captions[i].text.english()));
    const bool hasEvent = job.earlier && job.earlier->event != raft::kNoEvent;
    json["found"] = witness != nullptr;
    json["shortest"] = finding.isShortest;
    json["situations"] = static_cast<qint64>(finding.states);
    json["depth"] = static_cast<qint64>(finding.depth);
    json["seconds"] = outcome.seconds;
    json["memory"] = static_cast<qint64>(finding.memory);
    json["ending"] = QString::fromStdString(outcome.ending);
    json["allowed"] = QString::fromStdString(job.allowed);
    json["cluster"] = jsonOfCluster(job.start.cluster);
    json["captions"] = captions;
    if (!outcome.beyond.empty())
        json["beyond"] = QString::fromStdString(outcome.beyond);
    json["violation"] = witness && witness->violation
                            ? QJsonValue(QString::fromStdString(witness->violation->text.english()))
                            : QJsonValue();
    if (witness && witness->violation && !witness->violation->cause.empty())
        json["cause"] = QString::fromStdString(witness->violation->cause.english());
    json["alreadyBroken"] =
        job.earlier ? QJsonValue(hasEvent ? static_cast<qint64>(job.earlier->event) : 0) : QJsonValue();
    return json;
}

std::string shortestText(const raft::explore::Finding& finding) {
    if (finding.isShortest)
        return "No run within these limits is shorter.";
    const std::string open = "A shorter run may exist";
    return finding.depth == 0 ? open + "." : open + ", but it has more than " + counted(finding.depth, "step") + ".";
}

/// Why a search ended before it knew everything; empty if it did not, or if there is nothing to add.
std::string endingText(const std::string& ending) {
    if (ending == "unconfirmed")
        return "The search found a run that the simulation did not confirm, so it knows nothing about longer runs.";
    if (ending == "interrupted")
        return "The search was interrupted.";
    if (ending == "found" || ending == "exhausted")
        return {};
    if (ending == "max-states")
        return "The search stopped at its limit; raise --max-states, or give it --seconds, to go further.";
    if (ending == "memory")
        return "The search stopped at its limit; raise --memory to go further, if the machine or the job has more.";
    return "The search stopped at its limit; raise --" + ending + " to go further.";
}

void printSteps(const raft::explore::Witness& witness) {
    // The repairs come first, and are not a step.
    const std::size_t before = witness.captions.size() - witness.steps;
    printLine("");
    for (std::size_t i = 0; i < witness.captions.size(); ++i) {
        const std::string step = i < before ? "" : raft::number(i - before + 1);
        std::printf("%4s  ", step.c_str());
        printLine(witness.captions[i].text.english());
    }
    printLine("");
}

struct Stall {
    Outcome outcome;
    std::string coverage;
};

raft::Expected<Stall> searchStall(const Job& job, const Watch& watch) {
    return raft::explore::StallSearch::begin(job.start.cluster).transform([&watch](raft::explore::StallSearch search) {
        const bool hasEnded = runTask(
            search, [&watch] { return watch.reasonToStop().empty(); }, 1);
        return Stall{{search.finding(), hasEnded ? nameOfEnding(search.finding().ending) : watch.reasonToStop(),
                      watch.seconds()},
                     search.finding().states == 0 ? "Progress was not checked." : search.coverage().english()};
    });
}

void printStall(const Stall& stall) {
    printLine("Can a connected majority get stuck?");
    const auto& witness = stall.outcome.finding.witness;
    printLine(witness ? "Yes:" : stall.coverage);
    if (witness)
        printSteps(*witness);
}

void printForPeople(const Job& job, const Outcome& outcome, const std::optional<Stall>& stall, const char* verdict) {
    const raft::explore::Finding& finding = outcome.finding;
    const raft::explore::Witness* witness = finding.witness.get();
    printLine("Can it happen that " + statementOf(job.goal, job.start.cluster) + "?");
    if (!witness) {
        const bool isNo = finding.ending == raft::explore::Ending::exhausted;
        printLine((isNo ? "" : "Unknown. ") + raft::explore::coverageOf(finding).english());
    } else if (!isAlreadyBroken(job)) {
        printLine("Yes, in " + counted(witness->steps, "step") + ":");
        printSteps(*witness);
    } else {
        printLine("Yes, it has happened.");
    }
    if (witness && witness->violation)
        printLine(raft::propertyText(witness->violation->property).title + (": " + witness->violation->text.english()));
    if (witness && witness->violation && !witness->violation->cause.empty())
        printLine(witness->violation->cause.english() + ".");
    if (witness && witness->steps > 0)
        printLine(shortestText(finding));
    if (const std::string why = endingText(outcome.ending); !why.empty())
        printLine(why);
    if (!outcome.beyond.empty())
        printLine(outcome.beyond);
    if (job.earlier)
        printLine(earlierText(*job.earlier));
    if (stall)
        printStall(*stall);
    if (!stall || !stall->outcome.finding.witness)
        printLine("");
    if (verdict)
        printLine(std::string("verdict   ") + verdict);
    printLine("cluster   " + wordsOfCluster(job.start.cluster));
    printLine("allowed   " + job.allowed);
    printLine("covered   " + counted(finding.states, "situation") + ", " + counted(finding.depth, "step") + " deep");
    std::printf("took      %.3f s, %s\n", outcome.seconds, megabytesText(finding.memory).c_str());
}

void printTableAnswer(const Job& job, const Outcome& outcome, const raft::explore::OccurrenceReply& reply,
                      bool asJson) {
    if (asJson) {
        QJsonObject json = resultForScripts(job, outcome);
        json["answer"] = QString::fromStdString(reply.brief.english());
        json["reason"] = QString::fromStdString(reply.detail.english());
        QJsonArray cells;
        for (std::size_t i = 0; job.table && i < reply.fitting.size(); ++i) {
            const raft::TableCell cell = raft::explore::openCellsOf(*job.table)[i];
            QJsonArray terms;
            for (const raft::Term term : reply.fitting[i])
                terms.append(static_cast<qint64>(term));
            cells.append(QJsonObject{{"server", static_cast<qint64>(cell.server)},
                                     {"index", static_cast<qint64>(cell.index)},
                                     {"terms", terms}});
        }
        if (!cells.empty())
            json["open"] = cells;
        return printJson(json);
    }
    printLine("Can it happen that " + statementOf(job.goal, job.start.cluster) + "?");
    printLine(reply.brief.english() + (reply.witness ? ":" : "."));
    if (reply.witness)
        printSteps(*reply.witness);
    printLine(reply.detail.english());
    printLine("");
    printLine("cluster   " + wordsOfCluster(job.start.cluster));
    printLine("allowed   " + job.allowed);
    std::printf("took      %.3f s\n", outcome.seconds);
}

int solveTable(const ExploreArguments& arguments, Job& job, const raft::explore::Table& table) {
    const Watch watch(arguments.seconds);
    raft::explore::Occurrence solver(table);
    const bool hasEnded = runTask(
        solver, [&watch] { return watch.reasonToStop().empty(); }, 1);
    raft::explore::OccurrenceReply reply = solver.reply();
    const bool isRuledOut = reply.verdict == raft::explore::OccurrenceReply::Verdict::no;
    Outcome outcome{{.witness = reply.witness},
                    reply.witness ? "found"
                    : isRuledOut  ? "exhausted"
                                  : "max-states",
                    watch.seconds()};
    if (!hasEnded) {
        outcome.ending = watch.reasonToStop();
        reply.brief = "Unknown";
        reply.detail = {"%1", {endingText(outcome.ending)}};
    }
    job.allowed = "elections=any,heartbeats=any,crashes=any,losses=any,commands=any";
    printTableAnswer(job, outcome, reply, arguments.asJson);
    if (!reply.witness || arguments.path.isEmpty())
        return statusAfterWriting({}, reply.witness ? kFound : isRuledOut ? kNothing : kStopped);
    job.timeline = raft::Timeline(reply.cluster);
    return statusAfterWriting(writeRun(job, *reply.witness, reply.brief.english() + ".", arguments.path), kFound);
}

int statusAfterStall(const ExploreArguments& arguments, Job& job, const Stall& stall, Status status) {
    const auto& witness = stall.outcome.finding.witness;
    if (!witness || arguments.path.isEmpty())
        return statusAfterWriting({}, status);
    return statusAfterWriting(writeRun(job, *witness, witness->captions.back().text.english(), arguments.path), status);
}

int searchOnlyStall(const ExploreArguments& arguments, Job& job) {
    const auto stall = searchStall(job, Watch(arguments.seconds));
    if (!stall)
        return failWith("raftarium: " + stall.error().message());
    job.allowed.clear();
    if (arguments.asJson)
        printJson(resultForScripts(job, stall->outcome));
    else
        printStall(*stall);
    const raft::explore::Finding& finding = stall->outcome.finding;
    return statusAfterStall(arguments, job, *stall,
                            finding.witness                                      ? kFound
                            : finding.ending == raft::explore::Ending::exhausted ? kNothing
                                                                                 : kStopped);
}

/// True if the question is what a change to Figure 2 costs.
bool wantsVerdict(const Job& job) {
    const auto* broken = std::get_if<raft::explore::goal::Broken>(&job.goal);
    return broken && !broken->property && std::ranges::any_of(job.start.cluster.hosts(), [](const raft::Host& host) {
               return !host.server.defects().empty() || host.server.options() != raft::Options();
           });
}

void printResult(const Job& job, const Outcome& outcome, const std::optional<Stall>& stall, bool asJson) {
    const bool isStuck = stall && stall->outcome.finding.witness;
    const auto isWhole = [](const Outcome& each) { return each.finding.ending == raft::explore::Ending::exhausted; };
    const bool isCutShort = !isWhole(outcome) || (stall && !isWhole(stall->outcome));
    const char* verdict = outcome.finding.witness ? "unsafe"
                          : isStuck               ? "stuck"
                          : asJson                ? "nothing-found"
                          : isCutShort            ? "nothing found, but the search was cut short"
                                                  : "nothing found within these limits";
    if (!asJson)
        return printForPeople(job, outcome, stall, wantsVerdict(job) ? verdict : nullptr);
    QJsonObject json = resultForScripts(job, outcome);
    if (wantsVerdict(job))
        json["verdict"] = verdict;
    if (stall) {
        const QJsonObject all = resultForScripts(job, stall->outcome);
        json["stall"] =
            QJsonObject{{"ending", all["ending"]}, {"situations", all["situations"]}, {"captions", all["captions"]}};
    }
    printJson(json);
}

int searchAllRuns(const ExploreArguments& arguments, Job& job) {
    Watch watch(arguments.seconds);
    const raft::explore::Bounds bounds = boundsOf(arguments);
    const bool hasOwnEnd = arguments.seconds || arguments.states;
    auto search =
        raft::explore::GrowingSearch::begin(job.start, job.goal, raft::listOf(arguments.allowed, ","), bounds,
                                            hasOwnEnd ? bounds.states : raft::explore::GrowingSearch::kUsualGrowth);
    if (!search)
        return printErrors(arguments.file.isEmpty() ? QStringLiteral("raftarium") : arguments.file, {search.error()});
    const Outcome outcome = outcomeOf(*search, watch, arguments.threads);
    if (!outcome.finding.witness && raft::explore::formulaOf(job.goal) && job.start.cluster.hosts().size() == 1)
        return failWith("raftarium: --until: no run was found, but a single server campaigns and wins, or appends and "
                        "commits, within one step, "
                        "where a search does not look; allowed: -n 2 or more");
    job.allowed =
        raft::explore::listOfLimits(outcome.finding.limits, raft::explore::usualLimits(job.start.cluster, job.goal));
    std::optional<Stall> stall;
    if (wantsVerdict(job) && !outcome.finding.witness) {
        if (auto found = searchStall(job, watch))
            stall = std::move(*found);
    }
    printResult(job, outcome, stall, arguments.asJson);
    std::fflush(stdout);
    const raft::explore::Finding& finding = outcome.finding;
    if (!finding.witness)
        return statusAfterStall(arguments, job, stall.value_or(Stall()),
                                finding.ending == raft::explore::Ending::exhausted ? kNothing : kStopped);
    if (arguments.path.isEmpty())
        return statusAfterWriting({}, kFound);
    const std::string origin = "Found by a search with the limits " + job.allowed + ". " + shortestText(finding);
    return statusAfterWriting(writeRun(job, *finding.witness, origin, arguments.path), kFound);
}

} // namespace

} // namespace raftarium::exploring

int raftarium::exploreRuns(const ExploreArguments& arguments) {
    std::optional<exploring::Job> job = exploring::jobOf(arguments);
    if (!job)
        return exploring::kBadInput;
    if (!arguments.ask.empty())
        return exploring::askAboutMoment(arguments, *job);
    if (exploring::meansStuck(arguments.until))
        return exploring::searchOnlyStall(arguments, *job);
    if (const auto table = job->table)
        return exploring::solveTable(arguments, *job, *table);
    return arguments.walk ? exploring::walkSeeds(arguments, *job) : exploring::searchAllRuns(arguments, *job);
}
