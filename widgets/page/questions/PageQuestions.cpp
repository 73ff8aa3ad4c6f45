// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/questions/PageQuestions.h"

#include "raftcore/files/ScenarioFile.h"
#include "widgets/page/RequestFields.h"
#include "widgets/scene/frame/Choices.h"

#include <algorithm>

// What the page offers, and what it does before and after a search.

namespace scene {

using Json = nlohmann::ordered_json;
namespace explore = raft::explore;

namespace {

constexpr const char* kHowLikely = QT_TRANSLATE_NOOP("text", "How likely is it to survive?");

/// A lesson asks these questions itself: an answer would give away a prediction, and a witness would solve a task.
bool takesQuestions(const Page& page) { return !page.settings().hidesFuture && !page.settings().watchOnly; }

raft::Expected<void> poseQuestion(const Page& page, const Json& said, const Words& words, Json& answer) {
    const auto question = questionIn(said, page.timeline().present());
    if (!question)
        return std::unexpected(question.error());
    const bool counts = flag(said, "counts");
    answer["title"] = words.say(counts ? kHowLikely : explore::wordsOf(*question, page.timeline().present()));
    if (counts)
        answer["choices"] = oddsChoices(words);
    return inquiryJob(page.timeline(), *question).transform([&answer, counts](Json job) {
        job["counts"] = counts;
        answer["job"] = std::move(job);
    });
}

raft::Expected<explore::Table> wantedTable(const Page& page, const Json& said) {
    const std::string from = text(said, "from");
    if (from == "figure7")
        return explore::Table{explore::figure7()};
    if (from == "now")
        return explore::tableOf(page.timeline().present()).transform([](const auto& logs) {
            return explore::Table{logs};
        });
    return explore::tableFrom(text(said, "text"));
}

raft::Expected<void> describeTable(const Page& page, const Json& said, Json& answer) {
    const auto table = wantedTable(page, said);
    if (!table)
        return std::unexpected(table.error());
    answer["text"] = explore::textOf(table->logs, table->notes);
    answer["firstIndex"] = table->notes.firstIndex;
    answer["job"] = logsJob(*table);
    for (const std::vector<raft::Term>& log : table->logs) {
        Json row = Json::array();
        for (const raft::Term term : log) {
            if (term == explore::kOpenCell) {
                row.push_back({{"term", "?"}});
                continue;
            }
            const TermColors& colors = page.look().theme.term(term);
            row.push_back({{"term", term},
                           {"fill", {colors.fill.red, colors.fill.green, colors.fill.blue}},
                           {"ink", {colors.ink.red, colors.ink.green, colors.ink.blue}}});
        }
        if (table->notes.premises.open.contains(static_cast<raft::ServerId>(answer["rows"].size() + 1)))
            row.push_back({{"term", "*"}});
        answer["rows"].push_back(std::move(row));
    }
    return {};
}

/// Plays to the last caption. A reader who wants no motion gets the first one, and steps on from there.
void tellCaptions(Page& page) {
    constexpr double kSecondsPerCaption = 2;
    const raft::EventIndex now = page.timeline().moment().events;
    auto captions = page.timeline().tree().captions();
    std::erase_if(captions, [now](const raft::Bookmark* each) { return each->events <= now; });
    if (captions.empty())
        return;
    if (page.look().options.reducedMotion)
        page.seekNextBookmark();
    else
        page.playTo(captions.back()->events, kSecondsPerCaption * static_cast<double>(captions.size()), 1);
}

raft::Expected<void> showWitness(Page& page, const Json& said) {
    const auto witness = witnessIn(said.value("proof", Json()), page.timeline().present());
    if (!witness)
        return std::unexpected(witness.error());
    const std::string name = text(said, "name");
    return page
        .addFuture(
            [&](raft::Timeline& timeline) { return explore::play(*witness, timeline, name, explore::inEnglish); })
        .transform([&page] { tellCaptions(page); });
}

} // namespace

Json PageQuestions::about(const Page& page, const Id& id, const Words& words) const {
    using explore::Topic;
    constexpr std::size_t kMostOnStage = 3;
    Json offered = Json::array();
    if (!takesQuestions(page))
        return offered;
    const raft::Cluster& cluster = page.timeline().present();
    // Nobody knows what a server from a log would do next.
    const bool isSimulated = std::none_of(cluster.hosts().begin(), cluster.hosts().end(),
                                          [](const raft::Host& host) { return host.isGuest(); });
    const auto add = [&](const explore::FutureQuestion& question, const raft::Text& label, bool counts = false) {
        Json json = jsonOfQuestion(question);
        json["label"] = words.say(label);
        json["counts"] = counts;
        if (isSimulated && questionIn(json, cluster))
            offered.push_back(std::move(json));
    };
    const bool isEntry = id.subject == Subject::entry || id.subject == Subject::committed;
    const raft::Host* host = isEntry ? holderOfEntry(cluster, id) : nullptr;
    if (host != nullptr) {
        add({Topic::loss, host->id(), id.number}, QT_TRANSLATE_NOOP("text", "Can this entry still be lost?"));
        if (id.number > host->server.state().commitIndex) {
            const explore::FutureQuestion commitment{Topic::commitment, host->id(), id.number};
            add(commitment, QT_TRANSLATE_NOOP("text", "Will this entry be committed?"));
            add(commitment, kHowLikely, /*counts=*/true);
        }
    }
    if (id.subject == Subject::server || id == Id())
        add({}, QT_TRANSLATE_NOOP("text", "Who could win the next election?"));
    if (id != Id() && host == nullptr)
        return offered;
    // On a phone, entries are hard to hit.
    for (const explore::FutureQuestion& question : explore::questionsNow(cluster, kMostOnStage)) {
        if (question.topic != Topic::election && !isEntry)
            add(question, explore::wordsOf(question, cluster));
    }
    offered.push_back({{"topic", "logs"}, {"label", words.say(QT_TRANSLATE_NOOP("text", "Could these logs occur?"))}});
    return offered;
}

raft::Expected<void> PageQuestions::answer(Page* page, const Json& said, const Words& words, Json& answer) {
    const std::string verb = text(said, "verb");
    if (verb == "practise")
        return practice_.answer(said, words, answer);
    const bool isShown = page != nullptr && takesQuestions(*page);
    if (isShown && verb == "pose")
        return poseQuestion(*page, said, words, answer);
    if (isShown && verb == "table")
        return describeTable(*page, said, answer);
    if (isShown && verb == "show")
        return showWitness(*page, said);
    if (verb == "begin") {
        job_.reset();
        return SearchJob::begin(said).transform([this](std::unique_ptr<SearchJob> job) { job_ = std::move(job); });
    }
    if (isShown && verb == "tell")
        tellCaptions(*page);
    else if (isShown && verb == "write")
        page->setAnswers(answersIn(said));
    else if (job_ && verb == "advance")
        answer["isDone"] = !job_->advance(std::max<std::size_t>(1, count(said, "effort").value_or(1)));
    else if (job_ && verb == "report")
        job_->report(words, answer);
    else
        return raft::failure({}, QT_TRANSLATE_NOOP("text", "this question cannot be asked at this moment"));
    return {};
}

} // namespace scene
