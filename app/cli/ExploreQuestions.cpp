// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/ExploreJob.h"
#include "app/cli/Printing.h"
#include "raftcore/explore/questions/TurningPoint.h"
#include "widgets/jobs/ThreadTeam.h"

#include <QJsonArray>
#include <map>

// `raftarium explore --ask`: the answers of the panel Ask.

namespace raftarium::exploring {

namespace {

using raft::explore::Certainty;
using raft::explore::FutureQuestion;
using raft::explore::Topic;

class MomentAsker {
public:
    MomentAsker(const ExploreArguments& arguments, const Job& job)
        : arguments_(arguments)
        , timeline_(job.timeline)
        , watch_(arguments.seconds) {
        bounds_.states = arguments.states.value_or(bounds_.states);
        bounds_.memory = arguments.memory.value_or(bounds_.memory);
    }

    bool knowsAll() const { return knowsAll_; }

    QJsonObject winners() {
        const raft::explore::Reply reply = replyTo({Topic::election, 0, 0, arguments_.term});
        say(reply.question.english() + " " + reply.answer.brief.english());
        knowsAll_ = !reply.servers.empty();
        if (!knowsAll_)
            say(reply.answer.detail.english());
        QJsonArray winners;
        QJsonArray servers;
        for (const raft::explore::Claim& claim : reply.servers) {
            QJsonObject json = tell({Topic::election, claim.server, 0, arguments_.term}, claim);
            json["server"] = static_cast<qint64>(claim.server);
            servers.append(json);
            if (claim.certainty == Certainty::yes && claim.isAsThingsStand)
                winners.append(json["server"]);
        }
        return {{"winners", winners},
                {"servers", servers},
                {"reason", QString::fromStdString(reply.answer.detail.english())}};
    }

    QJsonObject entries() {
        std::map<std::pair<raft::Index, raft::Term>, QJsonArray> holders;
        for (const raft::Host& host : timeline_.present().hosts()) {
            const raft::Log& log = host.server.state().persistent.log;
            for (raft::Index index = log.baseIndex() + 1; index <= log.lastIndex(); ++index)
                holders[{index, log.termAt(index)}].append(static_cast<qint64>(host.id()));
        }
        if (holders.empty())
            say("No log has an entry.");
        QJsonArray entries;
        for (const auto& [entry, servers] : holders) {
            const FutureQuestion loss{Topic::loss, static_cast<raft::ServerId>(servers.first().toInt()), entry.first};
            const FutureQuestion commitment{Topic::commitment, loss.server, loss.index};
            const raft::explore::Claim lost = replyTo(loss).answer;
            const raft::explore::Claim committed = replyTo(commitment).answer;
            // A "no" without a rule holds only within limits.
            const auto isRuledOut = [](const raft::explore::Claim& claim) {
                return claim.certainty == Certainty::no && claim.rule;
            };
            const bool isOpen = lost.certainty == Certainty::yes && committed.certainty == Certainty::yes;
            const std::string fate = isRuledOut(lost)        ? "safe"
                                     : isRuledOut(committed) ? "doomed"
                                     : isOpen                ? "open"
                                                             : "unknown";
            knowsAll_ = knowsAll_ && fate != "unknown";
            say("Index " + raft::number(entry.first) + ", term " + raft::number(entry.second) + ": " + fate);
            entries.append(QJsonObject{{"index", static_cast<qint64>(entry.first)},
                                       {"term", static_cast<qint64>(entry.second)},
                                       {"servers", servers},
                                       {"fate", QString::fromStdString(fate)},
                                       {"loss", tell(loss, lost)},
                                       {"commitment", tell(commitment, committed)}});
        }
        return {{"entries", entries}};
    }

private:
    void say(const std::string& line) const {
        if (!arguments_.asJson)
            printLine(line);
    }

    bool run(raft::explore::Task& task) const {
        return runTask(
            task, [this] { return watch_.reasonToStop().empty(); }, arguments_.threads);
    }

    raft::explore::Reply replyTo(const FutureQuestion& question) const {
        raft::explore::Inquiry inquiry(timeline_.present(), backgroundOf(timeline_, question), question,
                                       withinMemory(bounds_));
        return inquiry.reply(!run(inquiry));
    }

    QJsonObject tell(const FutureQuestion& question, const raft::explore::Claim& claim) {
        const bool isKnown = claim.certainty != Certainty::unknown;
        knowsAll_ = knowsAll_ && isKnown;
        say("  " + wordsOf(question, timeline_.present()).english() + " " + claim.brief.english());
        say("    " + claim.detail.english());
        QJsonObject json{{"possible", isKnown ? QJsonValue(claim.certainty == Certainty::yes) : QJsonValue()},
                         {"answer", QString::fromStdString(claim.brief.english())},
                         {"reason", QString::fromStdString(claim.detail.english())}};
        if (!arguments_.asksSince || !isKnown)
            return json;
        raft::explore::TurningPoint point(timeline_, question, withinMemory(bounds_));
        run(point);
        const raft::explore::Turning turning = point.turning();
        say("    " + turning.text.english());
        if (turning.events)
            json["since"] = QJsonObject{{"events", static_cast<qint64>(*turning.events)},
                                        {"time", static_cast<qint64>(turning.time)},
                                        {"exact", turning.isExact}};
        return json;
    }

    const ExploreArguments& arguments_;
    const raft::Timeline& timeline_;
    Watch watch_;
    raft::explore::Bounds bounds_ = raft::explore::kQuestionBounds;
    bool knowsAll_ = true;
};

} // namespace

int askAboutMoment(const ExploreArguments& arguments, const Job& job) {
    MomentAsker asker(arguments, job);
    const QJsonObject json = arguments.ask == "winners" ? asker.winners() : asker.entries();
    if (arguments.asJson)
        printJson(json);
    return statusAfterWriting({}, asker.knowsAll() ? kNothing : kStopped);
}

} // namespace raftarium::exploring
