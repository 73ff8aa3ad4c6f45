// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/Explaining.h"

#include "raftcore/values/Letters.h"
#include "widgets/page/RequestFields.h"
#include "widgets/scene/picture/Theme.h"

#include <array>

// Converts the core's table to JSON.

namespace scene {

using Json = nlohmann::ordered_json;

namespace {

Json piecesJson(const std::vector<raft::LinePiece>& pieces) {
    static constexpr std::array kMarks{"", "server", "term", "role", "peer", "other"};
    static const Theme theme = makeTheme(ThemeKind::light);
    Json all = Json::array();
    for (const raft::LinePiece& piece : pieces) {
        Json each{
            {"text", piece.text}, {"mark", kMarks[static_cast<std::size_t>(piece.mark)]}, {"meaning", piece.meaning}};
        if (piece.word)
            each["word"] = *piece.word;
        if (piece.mark == raft::WordMark::term) {
            const TermColors& term = theme.term(raft::numberIn(piece.text).value_or(0));
            each["fill"] = {term.fill.red, term.fill.green, term.fill.blue};
            each["ink"] = {term.ink.red, term.ink.green, term.ink.blue};
        }
        all.push_back(std::move(each));
    }
    return all;
}

Json tableJson(const raft::LineTable& table) {
    Json json{{"rows", Json::array()},
              {"more", table.more},
              {"moreLines", table.moreLines},
              {"kind", table.kind},
              {"word", table.word ? Json(*table.word) : Json()},
              {"questions", Json::array()},
              {"expression", table.expression},
              {"summary", table.summary},
              {"hint", table.hint},
              {"legend", piecesJson(table.legend)},
              {"run", table.run},
              {"runs", table.runs},
              {"runTitle", table.runTitle},
              {"runPlace", table.runPlace},
              {"wrong", table.wrong},
              {"unsure", table.unsure},
              {"missing", table.missing}};
    for (const raft::LineRow& row : table.rows)
        json["rows"].push_back({{"kind", row.kind},
                                {"lines", row.lines},
                                {"pieces", piecesJson(row.pieces)},
                                {"sentence", row.sentence},
                                {"tells", row.tells}});
    for (const raft::LineQuestion& question : table.questions) {
        Json choices = Json::array();
        for (const raft::LineChoice& each : question.choices)
            choices.push_back({{"id", each.id}, {"label", each.label}, {"isChosen", each.isChosen}});
        json["questions"].push_back({{"label", question.label}, {"choices", std::move(choices)}});
    }
    return json;
}

} // namespace

const raft::Timeline* explain(raft::LogExplainer& log, const Json& said, const Words& words, Json& answer) {
    if (const auto kind = count(said, "kind"))
        log.choose(*kind, count(said, "word"));
    if (said.contains("more"))
        log.showMore();
    if (const auto run = count(said, "run"))
        log.showRun(*run);
    if (said.contains("choice"))
        log.take(text(said, "choice"));
    const auto taken =
        said.contains("expression") ? log.setExpression(text(said, "expression")) : raft::Expected<void>();
    answer = tableJson(log.table([&words](const std::string& source) { return words.translated(source); }));
    answer["problem"] = taken ? std::string() : words.problem(taken.error());
    answer["mapping"] = raft::writeMapping(log.mapping());
    answer["needsMapping"] = log.needsMapping();
    return log.timeline();
}

} // namespace scene
