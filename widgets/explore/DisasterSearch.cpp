// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/explore/DisasterSearch.h"

#include "raftcore/check/DefectText.h"
#include "raftcore/explore/search/Disasters.h"
#include "raftcore/simulation/actions/Actions.h"
#include "widgets/jobs/ThreadTeam.h"
#include "widgets/text/Catalogue.h"

#include "raftcore/explore/search/StallSearch.h"
#include <QLocale>

// A search that has ended keeps only its runs and numbers, so that several can stay in sight.

namespace raftarium {

namespace explore = raft::explore;

bool DisasterQuestion::canBreak() const { return !defect || raft::defectText(*defect).breaks; }

raft::ClusterConfiguration clusterFor(raft::Defect defect, std::size_t servers) {
    raft::ClusterConfiguration cluster = explore::setupFor(raft::Defects(defect)).cluster;
    explore::resize(cluster, servers);
    return cluster;
}

DisasterQuestion withEveryRule(DisasterQuestion question) {
    question.defect.reset();
    if (!question.moment) {
        raft::ClusterConfiguration cluster = question.start.cluster.configuration();
        cluster.defects = {};
        question.start = {raft::Cluster(cluster)};
    }
    return question;
}

namespace {

/// Takes the deepest run from a search that has ended, and frees its memory. Both may take too long for the window.
class SearchCleanup final : public explore::Task {
public:
    explicit SearchCleanup(std::shared_ptr<explore::Search> search) : search_(std::move(search)) {}

    bool advance(std::size_t /*effort*/, const explore::Workers& /*workers*/) override {
        if (!search_->finding().witness)
            deepest_ = search_->deepest();
        search_.reset();
        return false;
    }
    [[nodiscard]] const std::optional<explore::Witness>& deepest() const { return deepest_; }

private:
    std::shared_ptr<explore::Search> search_;
    std::optional<explore::Witness> deepest_;
};

} // namespace

raft::Expected<explore::Start> DisasterSearch::prepare() {
    explore::Start start = question_.start;
    preparation_.clear();
    const std::optional<raft::Defect> defect = question_.defect;
    const auto isReady = [defect](const raft::Host& host) {
        return defect ? host.server.defects().has(*defect) : host.server.defects().empty();
    };
    // The search itself says why it cannot try out live servers.
    if (start.cluster.isLive() || std::all_of(start.cluster.hosts().begin(), start.cluster.hosts().end(), isReady))
        return start;
    std::vector<raft::Action> actions{raft::action::SetDefects{}};
    if (defect)
        actions = raft::actionsOf(static_cast<std::size_t>(*defect), 0, start.cluster);
    if (start.cluster.hasGuests())
        actions.insert(actions.begin(), raft::action::TakeOver{});
    for (const raft::Action& action : actions) {
        preparation_.push_back({start.cluster.eventCount(), start.cluster.now(), action});
        const auto record = start.cluster.act(action);
        if (!record)
            return std::unexpected(record.error());
        if (start.safety)
            start.safety->observe(start.cluster, *record);
    }
    return start;
}

void DisasterSearch::start() {
    background_.cancel();
    hasBegun_ = true;
    isPaused_ = false;
    refusal_.reset();
    witness_ = deepest_ = {};
    finding_ = {};
    state_ = {};
    bounds_ = withinMemory({});
    if (!question_.canBreak())
        return startStallSearch();
    auto begun = prepare().and_then([this](explore::Start start) {
        return explore::Search::begin(std::move(start), explore::goal::Broken{}, question_.limits, bounds_);
    });
    if (begun) {
        search_ = std::make_shared<explore::Search>(std::move(*begun));
        background_.start(
            search_, question_.seconds, [](const explore::Search& search) { return search.finding(); },
            [this](const explore::Finding& finding, const TaskState& state) { take(finding, state); });
    } else {
        refusal_ = begun.error();
        state_.isOver = true;
    }
    emit changed();
}

void DisasterSearch::startStallSearch() {
    auto begun =
        prepare().and_then([](const explore::Start& start) { return explore::StallSearch::begin(start.cluster); });
    if (begun) {
        background_.start(
            std::make_shared<explore::StallSearch>(std::move(*begun)), question_.seconds,
            [](const explore::StallSearch& search) { return std::pair(search.finding(), search.coverage()); },
            [this](const auto& report, const TaskState& state) {
                coverage_ = report.second;
                take(report.first, state);
            });
    } else {
        refusal_ = begun.error();
        state_.isOver = true;
    }
    emit changed();
}

void DisasterSearch::take(const explore::Finding& finding, const TaskState& state) {
    if (finding.witness && (!finding_.witness || &*finding_.witness != &*finding.witness))
        witness_ = fromStart(*finding.witness);
    finding_ = finding;
    state_ = state;
    if (state.isOver && search_) {
        background_.start(
            std::make_shared<SearchCleanup>(std::move(search_)), kDisasterSeconds,
            [](const SearchCleanup& cleanup) { return cleanup.deepest(); },
            [this](const std::optional<explore::Witness>& deepest, const TaskState& /*state*/) {
                if (!deepest)
                    return;
                deepest_ = fromStart(*deepest);
                emit changed();
            });
    }
    emit changed();
}

raft::Shared<explore::Witness> DisasterSearch::fromStart(explore::Witness witness) const {
    witness.actions.insert(witness.actions.begin(), preparation_.begin(), preparation_.end());
    witness.firstEvent = question_.start.cluster.eventCount();
    return raft::Shared(std::move(witness));
}

/// One more election, and one more command unless there are none.
static explore::Limits deeperLimits(explore::Limits limits) {
    for (const auto allowance : {explore::Allowance::elections, explore::Allowance::commands}) {
        if (limits[allowance] < explore::kHighestLimit &&
            (limits[allowance] > 0 || allowance == explore::Allowance::elections))
            ++limits[allowance];
    }
    return limits;
}

bool DisasterSearch::canGoDeeper() const {
    if (!state_.isOver || refusal_ || witness_ || !question_.canBreak())
        return false;
    return finding_.ending == explore::Ending::none ||
           (finding_.ending == explore::Ending::exhausted && deeperLimits(question_.limits) != question_.limits);
}

void DisasterSearch::goDeeper() {
    if (finding_.ending == explore::Ending::exhausted)
        question_.limits = deeperLimits(question_.limits);
    question_.seconds = std::max(kDisasterSeconds, std::round(2 * state_.seconds));
    start();
}

void DisasterSearch::setPaused(bool isPaused) {
    if (!isRunning())
        return;
    isPaused_ = isPaused;
    background_.setPaused(isPaused);
    emit changed();
}

void DisasterSearch::stop() {
    if (isRunning())
        background_.stop();
}

QString DisasterSearch::title() const {
    return question_.defect ? translatedTemplate(raft::defectText(*question_.defect).title) : tr("Raft as it is");
}

QString DisasterSearch::verdict() const {
    if (refusal_)
        return tr("This cluster cannot be searched: %1").arg(errorText(*refusal_));
    if (!question_.canBreak())
        return witness_                                        ? tr("Stuck: a connected majority gets nowhere.")
               : isRunning()                                   ? tr("Searching…")
               : finding_.ending != explore::Ending::exhausted ? tr("Nothing was found so far.")
                                                               : tr("Nothing was found within these limits.");
    if (!hasBegun_)
        return tr("The same cluster and limits, with every rule.");
    if (witness_ && witness_->violation) {
        const QString promise = translatedTemplate(raft::propertyText(witness_->violation->property).title);
        return witness_->steps == 0
                   ? tr("%1 is already broken.").arg(promise)
                   : tr("%1 breaks in %n steps.", nullptr, static_cast<int>(witness_->steps)).arg(promise);
    }
    if (finding_.ending == explore::Ending::exhausted)
        return tr("Nothing breaks with up to %1.").arg(sayText({"%1", {explore::wordsOf(question_.limits)}}));
    if (finding_.depth == 0)
        return isRunning() ? tr("Searching…") : tr("Nothing is known yet.");
    return tr("No run of up to %n steps breaks it.", nullptr, static_cast<int>(finding_.depth));
}

/// "7,900", or "21.8 million".
static QString roughCount(double count) {
    return count < 1e6
               ? QLocale().toString(static_cast<qlonglong>(count))
               : DisasterSearch::tr("%1 million").arg(QLocale().toString(count / 1e6, 'f', count < 1e7 ? 2 : 1));
}

static QString searchDuration(double seconds) {
    return seconds < 1 ? DisasterSearch::tr("%1 ms").arg(std::max(1L, std::lround(seconds * 1000)))
                       : DisasterSearch::tr("%1 s").arg(std::lround(seconds));
}

QString DisasterSearch::whyItEnded() const {
    const auto depth = static_cast<int>(finding_.depth);
    if (witness_ && finding_.isShortest)
        return witness_->steps == 0 ? QString() : tr("None is shorter.");
    if (witness_)
        return depth == 0 ? tr("A shorter run may exist.")
                          : tr("A shorter run may exist: none has up to %n steps.", nullptr, depth);
    if (finding_.ending == explore::Ending::exhausted)
        return tr("These are all there are, each within %n steps.", nullptr, depth);
    const QString limits = sayText({"%1", {explore::wordsOf(question_.limits)}});
    if (finding_.ending == explore::Ending::memory)
        return tr("Its memory is used up. Longer runs with up to %1 are open.").arg(limits);
    return isRunning() ? QString() : tr("Stopped. Longer runs with up to %1 are open.").arg(limits);
}

QStringList DisasterSearch::details() const {
    if (!hasBegun_ || refusal_ || (isRunning() && finding_.states == 0))
        return {};
    if (!question_.canBreak() && isRunning())
        return {};
    if (!question_.canBreak())
        return {sayText(witness_ ? witness_->captions.back().text : coverage_)};
    const auto states = static_cast<double>(finding_.states);
    const QString count = finding_.states == 1 ? tr("1 situation") : tr("%1 situations").arg(roughCount(states));
    QStringList lines;
    if (isRunning()) {
        lines << tr("%1, %2 per second").arg(count, roughCount(states / std::max(0.001, state_.seconds)));
        lines << tr("%1 · %L2 MB of %L3 GB")
                     .arg(searchDuration(state_.seconds))
                     .arg((finding_.memory >> 20) + 1)
                     .arg(static_cast<double>(bounds_.memory >> 20) / 1024, 0, 'g', 2);
    } else {
        lines << tr("%1 in %2").arg(count, searchDuration(state_.seconds));
    }
    if (const QString why = whyItEnded(); !why.isEmpty())
        lines << why;
    return lines;
}

} // namespace raftarium
