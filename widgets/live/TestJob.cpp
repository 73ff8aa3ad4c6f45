// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/live/TestJob.h"

#include "raftcore/check/Mistakes.h"
#include "widgets/lessons/Shipped.h"
#include "widgets/live/Junit.h"
#include "widgets/text/Catalogue.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QThread>

#include <algorithm>
#include <set>

// Distributes the trials among threads, and writes their results.

namespace raftarium {

/// Timeouts take long, and after a few of them, more reveal nothing new.
static constexpr std::size_t kMostWaits = 3;
/// A situation that takes longer counts as not played.
static constexpr std::chrono::seconds kLongestTrial(30);

std::size_t TestResults::played() const {
    return static_cast<std::size_t>(std::count_if(
        trials.begin(), trials.end(), [](const raft::Trial& each) { return each.isPlayed && !each.isWeather; }));
}

/// Lower is better: first a scenario about the broken rule, then one where it leads to a safety violation, then a short
/// one.
static auto rankOf(const raft::Trial* trial) {
    const raft::Failure& failure = *trial->failure;
    bool isAboutIt = false;
    for (const raft::Defect defect : failure.rule ? raft::defectsAbout(*failure.rule) : std::vector<raft::Defect>())
        isAboutIt = isAboutIt || trial->name == raft::mistakeOf(defect).scenario;
    return std::tuple(failure.isStall, !failure.property, !isAboutIt, failure.event);
}

std::vector<const raft::Trial*> TestResults::failed() const {
    std::vector<const raft::Trial*> all;
    for (const raft::Trial& each : trials) {
        if (each.failure)
            all.push_back(&each);
    }
    std::stable_sort(all.begin(), all.end(), [](const auto* a, const auto* b) { return rankOf(a) < rankOf(b); });
    std::set<std::optional<raft::Rule>> listed;
    std::vector<const raft::Trial*> first;
    std::vector<const raft::Trial*> again;
    for (const raft::Trial* each : all)
        (listed.insert(each->failure->rule).second || each->isWeather ? first : again).push_back(each);
    first.insert(first.end(), again.begin(), again.end());
    return first;
}

QByteArray TestResults::json() const {
    QJsonArray list;
    for (const raft::Trial* each : failed()) {
        const raft::Failure& failure = *each->failure;
        const auto id = [](const auto& what, const auto& textOf) {
            return what ? QJsonValue(QLatin1String(textOf(*what).id)) : QJsonValue();
        };
        list.append(QJsonObject{{QStringLiteral("scenario"), QString::fromStdString(each->name)},
                                {QStringLiteral("rule"), id(failure.rule, raft::ruleText)},
                                {QStringLiteral("property"), id(failure.property, raft::propertyText)},
                                {QStringLiteral("text"), QString::fromStdString(failure.text)}});
    }
    QJsonObject all{{QStringLiteral("played"), static_cast<qint64>(played())},
                    {QStringLiteral("failed"), list},
                    {QStringLiteral("left"), static_cast<qint64>(situations - played())}};
    if (seeds > 0)
        all[QStringLiteral("seeds")] = static_cast<qint64>(seeds);
    return QJsonDocument(all).toJson(QJsonDocument::Compact);
}

QByteArray TestResults::junit() const {
    const auto words = [](const std::string& text) { return QString::fromStdString(raft::printable(text)); };
    std::vector<JunitCase> cases;
    for (const raft::Trial& each : trials) {
        if (const auto& failure = each.failure) {
            const char* kind = failure->rule       ? raft::ruleText(*failure->rule).id
                               : failure->property ? raft::propertyText(*failure->property).id
                                                   : "process";
            cases.push_back({words(each.name), QLatin1String(kind), words(failure->text)});
        } else if (each.isPlayed) {
            cases.push_back({words(each.name)});
        }
    }
    return junitReport(QStringLiteral("raftarium"), cases);
}

TestJob::TestJob(std::shared_ptr<const raft::LiveProgram> program, Duration weather)
    : program_(std::move(program))
    , weather_(weather)
    , thread_([this] { run(); }) {}

TestJob::~TestJob() {
    stop();
    wait();
}

void TestJob::wait() {
    if (thread_.joinable())
        thread_.join();
}

TestResults TestJob::results() const {
    const std::scoped_lock lock(mutex_);
    return results_;
}

raft::TrialSetting TestJob::setting() const {
    const std::scoped_lock lock(mutex_);
    const auto isStall = [](const raft::Trial& each) { return each.failure && each.failure->isStall; };
    const auto stalls = std::count_if(results_.trials.begin(), results_.trials.end(), isStall);
    const bool mustRecover =
        static_cast<std::size_t>(stalls) < kMostWaits && (results_.trials.empty() || !isStall(results_.trials.front()));
    return {program_, logWording(), mustRecover, [this] { return !isStopped_; }};
}

void TestJob::add(raft::Trial trial) {
    const std::scoped_lock lock(mutex_);
    std::vector<raft::Trial>& all = results_.trials;
    const auto isLater = [&trial](const raft::Trial& each) { return each.name > trial.name; };
    all.insert(all.empty() || trial.isWeather ? all.end() : std::find_if(all.begin() + 1, all.end(), isLater),
               std::move(trial));
}

static void inParallel(int threads, const std::function<void()>& work) {
    std::vector<std::thread> others;
    for (int i = 1; i < threads; ++i)
        others.emplace_back(work);
    work();
    for (std::thread& each : others)
        each.join();
}

/// Each thread holds up to seven processes with four pipe descriptors each, and systems allow about a thousand.
static int threadCount() { return std::clamp(QThread::idealThreadCount(), 1, 8); }

void TestJob::run() {
    const auto begin = Clock::now();
    const QStringList names = shippedScenarios();
    {
        const std::scoped_lock lock(mutex_);
        results_.situations = static_cast<std::size_t>(names.size()) + 1;
    }
    add(raft::tryBasics(setting()));
    playSituations(names);
    {
        const std::scoped_lock lock(mutex_);
        results_.seconds = Duration(Clock::now() - begin).count();
    }
    playWeather();
    const std::scoped_lock lock(mutex_);
    results_.isOver = true;
}

void TestJob::playSituations(const QStringList& names) {
    std::atomic<qsizetype> next = 0;
    std::atomic<std::size_t> hung = 0;
    inParallel(threadCount(), [&] {
        for (qsizetype i = next++; i < names.size() && !isStopped_ && hung < kMostWaits; i = next++) {
            const auto begin = Clock::now();
            raft::TrialSetting own = setting();
            own.keepRunning = [&] { return !isStopped_ && Clock::now() - begin < kLongestTrial; };
            raft::Trial trial = raft::tryScenario(own, names[i].toStdString(), *shippedScenario(names[i]));
            const bool hasEnded = trial.failure && !trial.failure->rule && !trial.failure->property;
            hung += hasEnded && Clock::now() - begin > std::chrono::seconds(2) ? 1 : 0;
            add(std::move(trial));
        }
    });
}

void TestJob::playWeather() {
    const auto begin = Clock::now();
    std::atomic<std::uint64_t> next = 1;
    // Shrinking a failure may take another minute.
    const auto isWithin = [&](Duration more) { return !isStopped_ && Clock::now() - begin < weather_ + more; };
    inParallel(threadCount(), [&] {
        while (isWithin({})) {
            raft::TrialSetting own = setting();
            own.keepRunning = [&] { return isWithin(std::chrono::minutes(1)); };
            raft::Trial trial = raft::tryWeather(own, next++);
            const bool isPlayed = trial.isPlayed;
            if (trial.failure && !isStopped_.exchange(true))
                add(std::move(trial));
            const std::scoped_lock lock(mutex_);
            results_.seeds += isPlayed ? 1 : 0;
        }
    });
}

} // namespace raftarium
