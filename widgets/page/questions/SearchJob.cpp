// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/questions/SearchJob.h"

#include "raftcore/explore/likelihood/OddsWords.h"
#include "raftcore/files/ScenarioFile.h"
#include "widgets/page/RequestFields.h"
#include "widgets/scene/words/Answering.h"
#include "widgets/scene/words/OrderWords.h"

#include <algorithm>
#include <array>

// Runs and actions travel as they are written in files.

namespace scene {

using Json = nlohmann::ordered_json;
namespace explore = raft::explore;

namespace {

constexpr std::array kTopicNames{"election", "loss", "commitment"};

/// A time or an event count; these can need more than the 32 bits of `count`.
template <class Whole>
Whole wholeIn(const Json& json, const char* name) {
    const auto found = json.find(name);
    return found != json.end() && found->is_number_unsigned() ? static_cast<Whole>(found->get<std::uint64_t>())
                                                              : Whole{};
}

/// Differs between any two moments at which a witness could begin.
std::string momentKeyOf(const raft::Cluster& cluster) {
    return raft::hexadecimal(cluster.hash()) + "-" + raft::number(cluster.eventCount()) + "-" +
           raft::number(cluster.now());
}

Json jsonOfWitness(const explore::Witness& witness, const std::string& moment, const Words& words) {
    raft::Scenario run;
    for (const raft::PlacedAction& placed : witness.actions)
        run.branches.front().steps.push_back({raft::placement::AtEvent{placed.event, placed.time}, placed.action, {}});
    Json captions = Json::array();
    for (const explore::Caption& caption : witness.captions)
        captions.push_back({{"event", caption.events}, {"time", caption.time}, {"text", words.say(caption.text)}});
    const Json file = Json::parse(raft::writeScenario(run), nullptr, false);
    return {{"moment", moment}, {"actions", list(file, "actions")}, {"captions", std::move(captions)}};
}

/// A rule or a property.
Json jsonOfGround(const auto& ground, const Words& words) {
    return {{"title", words.translated(ground.title)},
            {"section", words.section(ground.section)},
            {"text", words.translated(ground.sentence)}};
}

Json jsonOfClaim(const explore::Claim& claim, const Words& words) {
    static constexpr std::array kCertainties{"searching", "yes", "no", "unknown"};
    Json json{{"certainty", kCertainties[static_cast<std::size_t>(claim.certainty)]},
              {"brief", words.say(claim.brief)},
              {"detail", words.say(claim.detail)}};
    if (claim.rule)
        json["rule"] = jsonOfGround(raft::ruleText(*claim.rule), words);
    return json;
}

Json jsonOfAnswers(const StageAnswers& answers) {
    Json json = Json::object();
    for (const ServerAnswer& each : answers.servers)
        json["servers"].push_back(
            {{"server", each.server}, {"verdict", each.verdict}, {"voters", each.voters}, {"isYes", each.isYes}});
    for (const EntryAnswer& each : answers.entries)
        json["entries"].push_back(
            {{"server", each.server}, {"index", each.index}, {"fate", static_cast<unsigned>(each.fate)}});
    return json;
}

class InquiryJob final : public SearchJob {
public:
    InquiryJob(const raft::Timeline& timeline, const explore::FutureQuestion& question)
        : cluster_(timeline.present())
        , question_(question)
        , inquiry_(cluster_, explore::backgroundOf(timeline, question), question, kPageBounds) {}

    bool advance(std::size_t effort) override { return inquiry_.advance(effort, {}); }

    void report(const Words& words, Json& answer) override {
        const std::size_t known = witnesses_.size();
        answer["claims"] = claimsOf(inquiry_.reply(), words);
        answer["stopped"] = claimsOf(inquiry_.reply(/*isCutShort=*/true), words);
        answer["proofs"] = Json::array();
        for (std::size_t i = known; i < witnesses_.size(); ++i)
            answer["proofs"].push_back(jsonOfWitness(*witnesses_[i], momentKeyOf(cluster_), words));
    }

private:
    Json claimsOf(explore::Reply reply, const Words& words) {
        StageAnswers onStage;
        addAnswer(onStage, question_, reply, cluster_, words);
        reply.servers.insert(reply.servers.begin(), reply.answer);
        Json claims = Json::array();
        for (const explore::Claim& claim : reply.servers) {
            Json json = jsonOfClaim(claim, words);
            if (claim.server != 0)
                json["server"] = cluster_.nameOf(claim.server);
            if (claim.witness)
                json["proof"] = positionOf(claim.witness);
            claims.push_back(std::move(json));
        }
        claims[0]["stage"] = jsonOfAnswers(onStage);
        return claims;
    }

    std::size_t positionOf(const raft::Shared<explore::Witness>& witness) {
        for (std::size_t i = 0; i < witnesses_.size(); ++i) {
            if (witnesses_[i].get() == witness.get())
                return i;
        }
        witnesses_.push_back(witness);
        return witnesses_.size() - 1;
    }

    raft::Cluster cluster_;
    explore::FutureQuestion question_;
    explore::Inquiry inquiry_;
    std::vector<raft::Shared<explore::Witness>> witnesses_;
};

/// Counts what becomes of an entry. Its one claim has `shares` and `notes`, and is neither yes nor no.
class OddsJob final : public SearchJob {
public:
    OddsJob(raft::Cluster cluster, const explore::Assumptions& assumptions, const explore::HeldEntry& entry,
            explore::Futures futures)
        : cluster_(std::move(cluster))
        , assumptions_(assumptions)
        , entry_(entry)
        , futures_(std::move(futures)) {}

    bool advance(std::size_t effort) override { return futures_.advance(effort, {}); }

    void report(const Words& words, Json& answer) override {
        const explore::Odds odds = futures_.odds();
        const explore::Survival survival = explore::survivalOf(odds, cluster_, entry_);
        Json claim{{"certainty", "counted"},
                   {"brief", words.say(survival.title)},
                   {"detail", odds.done == 0 ? "" : words.say(survival.sentence)},
                   {"whole", odds.done}};
        for (const auto* share : {&survival.committed, &survival.lost, &survival.open})
            claim["shares"].push_back({{"label", words.say(share->label)},
                                       {"count", share->count},
                                       {"figure", words.figure(explore::countOf(share->count))}});
        for (const raft::Text& note : explore::notesOn(odds, cluster_, assumptions_))
            claim["notes"].push_back(words.say(note));
        answer["claims"] = Json::array({claim});
        answer["stopped"] = Json::array({claim});
        answer["proofs"] = Json::array();
    }

private:
    raft::Cluster cluster_;
    explore::Assumptions assumptions_;
    explore::HeldEntry entry_;
    explore::Futures futures_;
};

/// The job has the positions of what was chosen among `oddsChoices`.
raft::Expected<std::unique_ptr<SearchJob>> beginOdds(const Json& job, const raft::Cluster& cluster,
                                                     const explore::HeldEntry& entry) {
    const std::size_t incident = count(job, "incident").value_or(0);
    const std::size_t faults = count(job, "faults").value_or(0);
    if (entry.index == 0 || incident >= explore::kIncidentWords.size() || faults > raft::weatherNames().size())
        return raft::failure({}, QT_TRANSLATE_NOOP("text", "this question cannot be asked at this moment"));
    explore::Assumptions assumptions;
    assumptions.incident = static_cast<explore::Incident>(incident);
    if (faults > 0)
        assumptions.weather = raft::weatherAt(faults - 1);
    auto futures = explore::Futures::begin(cluster, assumptions, entry);
    if (!futures)
        return std::unexpected(futures.error());
    return std::make_unique<OddsJob>(cluster, assumptions, entry, std::move(*futures));
}

/// Its witness begins with a new cluster, so it is a whole `run`.
class LogsJob final : public SearchJob {
public:
    explicit LogsJob(explore::Table table) : occurrence_(std::move(table)) {}

    bool advance(std::size_t effort) override { return occurrence_.advance(effort, {}); }

    void report(const Words& words, Json& answer) override {
        using Verdict = explore::OccurrenceReply::Verdict;
        using enum explore::Certainty;
        const explore::OccurrenceReply reply = occurrence_.reply();
        const auto certainty = reply.verdict == Verdict::yes       ? yes
                               : reply.verdict == Verdict::no      ? no
                               : reply.verdict == Verdict::unknown ? unknown
                                                                   : searching;
        Json claim = jsonOfClaim({certainty, 0, reply.brief, reply.detail, reply.rule}, words);
        if (reply.property)
            claim["rule"] = jsonOfGround(raft::propertyText(*reply.property), words);
        for (const raft::TableCell& cell : reply.cells)
            claim["cells"].push_back({cell.server, cell.index});
        if (reply.start) {
            raft::Scenario run;
            run.minorVersion = raft::minorVersionFor(*reply.start);
            run.cluster = *reply.start;
            claim["start"] = raft::writeScenario(run);
        }
        answer["proofs"] = Json::array();
        if (reply.witness && !hasWitness_) {
            const auto wording = [&words](const std::string& source) { return words.translated(source); };
            const auto run = explore::recordingOf(reply.cluster, *reply.witness, wording);
            if (hasWitness_ = run.has_value(); hasWitness_)
                answer["proofs"].push_back({{"run", raft::writeScenario(*run)}});
        }
        if (hasWitness_)
            claim["proof"] = 0;
        answer["claims"] = Json::array({claim});
        if (certainty == searching)
            claim = jsonOfClaim({unknown, 0, QT_TRANSLATE_NOOP("text", "No run found so far")}, words);
        answer["stopped"] = Json::array({claim});
    }

private:
    explore::Occurrence occurrence_;
    bool hasWitness_ = false;
};

} // namespace

Json jsonOfQuestion(const explore::FutureQuestion& question) {
    return {{"topic", kTopicNames[static_cast<std::size_t>(question.topic)]},
            {"server", question.server},
            {"index", question.index}};
}

raft::Expected<explore::FutureQuestion> questionIn(const Json& json, const raft::Cluster& cluster) {
    const auto name = std::find(kTopicNames.begin(), kTopicNames.end(), text(json, "topic"));
    const explore::FutureQuestion question{static_cast<explore::Topic>(name - kTopicNames.begin()),
                                           wholeIn<raft::ServerId>(json, "server"),
                                           wholeIn<raft::Index>(json, "index")};
    const raft::Host* host = question.server == 0 ? nullptr : cluster.findHost(question.server);
    bool fits = question.topic == explore::Topic::election && (question.server == 0 || host != nullptr);
    if (name != kTopicNames.end() && !fits && host != nullptr) {
        const raft::Log& log = cluster.server(question.server).persistent.log;
        fits = question.index > log.baseIndex() && question.index <= log.lastIndex();
    }
    if (!fits)
        return raft::failure({}, QT_TRANSLATE_NOOP("text", "this question cannot be asked at this moment"));
    return question;
}

raft::Expected<Json> inquiryJob(const raft::Timeline& timeline, const explore::FutureQuestion& question) {
    const raft::Moment moment = timeline.moment();
    auto run = raft::writeRecording(explore::pastOf(timeline));
    if (!run)
        return std::unexpected(run.error());
    Json job = jsonOfQuestion(question);
    job["run"] = std::move(*run);
    job["event"] = moment.events;
    job["time"] = moment.time;
    job["moment"] = momentKeyOf(timeline.present());
    return job;
}

StageAnswers answersIn(const Json& json) {
    StageAnswers answers;
    for (const Json& each : list(json, "servers"))
        answers.servers.push_back({wholeIn<raft::ServerId>(each, "server"), text(each, "verdict"), text(each, "voters"),
                                   flag(each, "isYes")});
    for (const Json& each : list(json, "entries"))
        answers.entries.push_back({wholeIn<raft::ServerId>(each, "server"), wholeIn<raft::Index>(each, "index"),
                                   std::min(wholeIn<EntryFate>(each, "fate"), EntryFate::doomed)});
    return answers;
}

Json oddsChoices(const Words& words) {
    Json incidents = Json::array();
    for (const char* each : explore::kIncidentWords)
        incidents.push_back(words.say(each));
    Json faults = Json::array({words.say(QT_TRANSLATE_NOOP("text", "Faults: as in the run"))});
    for (std::size_t i = 0; i < raft::weatherNames().size(); ++i)
        faults.push_back(words.say({QT_TRANSLATE_NOOP("text", "Faults: %1"), {weatherWords(i, words)}}));
    return Json::array(
        {{{"field", "incident"}, {"label", words.say(QT_TRANSLATE_NOOP("text", "Assumption"))}, {"options", incidents}},
         {{"field", "faults"}, {"label", words.say(QT_TRANSLATE_NOOP("text", "Random faults"))}, {"options", faults}}});
}

Json logsJob(const explore::Table& table) {
    return {{"topic", "logs"}, {"logs", explore::textOf(table.logs, table.notes)}};
}

raft::Expected<std::unique_ptr<SearchJob>> SearchJob::begin(const Json& job) {
    if (text(job, "topic") == "logs") {
        auto table = explore::tableFrom(text(job, "logs"));
        if (!table)
            return std::unexpected(table.error());
        return std::make_unique<LogsJob>(std::move(*table));
    }
    const auto past = raft::readScenario(text(job, "run"));
    if (!past)
        return std::unexpected(past.error().front());
    const raft::Timeline timeline =
        explore::timelineAt(*past, wholeIn<raft::EventIndex>(job, "event"), wholeIn<raft::Time>(job, "time"));
    if (momentKeyOf(timeline.present()) != text(job, "moment"))
        return raft::failure({}, QT_TRANSLATE_NOOP("text", "the search could not repeat the run up to this moment"));
    const auto question = questionIn(job, timeline.present());
    if (!question)
        return std::unexpected(question.error());
    if (flag(job, "counts"))
        return beginOdds(job, timeline.present(), {question->server, question->index});
    return std::make_unique<InquiryJob>(timeline, *question);
}

raft::Expected<explore::Witness> witnessIn(const Json& json, const raft::Cluster& cluster) {
    if (text(json, "moment") != momentKeyOf(cluster))
        return raft::failure({}, QT_TRANSLATE_NOOP("text", "this run begins at a different moment"));
    explore::Witness witness;
    witness.firstEvent = cluster.eventCount();
    for (const Json& step : list(json, "actions")) {
        Json unplaced = Json::object();
        for (const auto& [name, value] : step.items()) {
            if (name != "event" && name != "time")
                unplaced[name] = value;
        }
        auto action = raft::readAction(unplaced.dump(), cluster.servers());
        if (!action)
            return std::unexpected(action.error());
        witness.actions.push_back({.event = wholeIn<raft::EventIndex>(step, "event"),
                                   .time = wholeIn<raft::Time>(step, "time"),
                                   .action = std::move(*action)});
    }
    for (const Json& each : list(json, "captions"))
        witness.captions.push_back({wholeIn<raft::EventIndex>(each, "event"),
                                    wholeIn<raft::Time>(each, "time"),
                                    {"%1", {text(each, "text")}}});
    return witness;
}

} // namespace scene
