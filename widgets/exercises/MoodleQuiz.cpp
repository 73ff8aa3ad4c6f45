// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/exercises/WorksheetFiles.h"
#include "widgets/text/Catalogue.h"

#include <QXmlStreamWriter>

// Follows https://docs.moodle.org/en/Moodle_XML_format. Each exercise is a multiple-choice question, which Moodle
// grades.

namespace raftarium {

namespace exercises = raft::exercises;

namespace {

struct QuizOption {
    raft::Text text;
    bool isRight = false;
};

/// The right answer, and those that the usual misunderstandings give.
std::set<exercises::Answer> plausibleReplies(const exercises::Exercise& exercise) {
    const std::vector<raft::Term>& own = exercise.rows.front().terms;
    std::set<exercises::Answer> answers{exercise.answer, exercises::answerWith(0, own), exercises::answerWith(1, own)};
    const auto* append = std::get_if<raft::AppendEntries>(&exercise.message->body);
    if (!append)
        return answers;
    std::vector<raft::Term> log = own;
    log.resize(std::min<std::size_t>(log.size(), append->prevLogIndex));
    if (log.size() > 1)
        answers.insert(exercises::answerWith(1, {log.begin(), log.end() - 1}));
    for (const raft::Entry& entry : append->entries)
        log.push_back(entry.term);
    answers.insert(exercises::answerWith(0, log));
    while (log.size() < own.size())
        log.push_back(own[log.size()]);
    answers.insert(exercises::answerWith(0, log));
    return answers;
}

std::vector<QuizOption> quizOptionsOf(const exercises::Exercise& exercise) {
    std::vector<QuizOption> options;
    if (exercise.message) {
        for (const exercises::Answer& each : plausibleReplies(exercise))
            options.push_back({wordsOf(each, exercise), each == exercise.answer});
        return options;
    }
    std::map<exercises::Pick, raft::Text> picks;
    for (std::size_t i = 0; i < exercise.choices.size(); ++i)
        picks[{exercises::Pick::Of::choice, i}] = exercise.choices[i];
    for (const exercises::Row& row : exercise.rows) {
        for (raft::Index index = 1; index <= row.terms.size(); ++index) {
            if (const auto pick = exercise.pickAt(row, index))
                picks[*pick] = pick->term == 0 ? row.label
                                               : raft::Text(QT_TRANSLATE_NOOP("text", "index %1, term %2"),
                                                            {raft::number(index), raft::number(pick->term)});
        }
    }
    for (const auto& [pick, text] : picks)
        options.push_back({text, exercise.answer.contains(pick)});
    return options;
}

void writeQuizText(QXmlStreamWriter& xml, const char* element, const QString& text, bool isHtml = false) {
    xml.writeStartElement(QLatin1String(element));
    if (isHtml)
        xml.writeAttribute(QStringLiteral("format"), QStringLiteral("html"));
    xml.writeTextElement(QStringLiteral("text"), text);
    xml.writeEndElement();
}

void writeQuizQuestion(QXmlStreamWriter& xml, const exercises::Exercise& exercise) {
    const bool isSingle = !exercise.choices.empty();
    xml.writeStartElement(QStringLiteral("question"));
    xml.writeAttribute(QStringLiteral("type"), QStringLiteral("multichoice"));
    writeQuizText(xml, "name", QString::fromStdString(exercise.id.name()));
    writeQuizText(xml, "questiontext", exerciseHtml(exercise), true);
    writeQuizText(xml, "generalfeedback", sayText(exercise.reason).toHtmlEscaped(), true);
    for (const auto& [name, value] :
         std::initializer_list<std::pair<const char*, const char*>>{{"defaultgrade", "1"},
                                                                    {"single", isSingle ? "true" : "false"},
                                                                    {"shuffleanswers", "0"},
                                                                    {"answernumbering", "none"}})
        xml.writeTextElement(QLatin1String(name), QLatin1String(value));
    const std::vector<QuizOption> options = quizOptionsOf(exercise);
    for (const QuizOption& option : options) {
        // Moodle takes only the grades of its list, which has 100 / n up to n = 10. Ticking all gives nothing.
        const auto alike =
            std::min<std::ptrdiff_t>(10, std::ranges::count(options, option.isRight, &QuizOption::isRight));
        const double grade = (option.isRight ? 100.0 : isSingle ? 0.0 : -100.0) / static_cast<double>(alike);
        xml.writeStartElement(QStringLiteral("answer"));
        xml.writeAttribute(QStringLiteral("fraction"), QString::number(grade, 'g', 7));
        xml.writeAttribute(QStringLiteral("format"), QStringLiteral("html"));
        xml.writeTextElement(QStringLiteral("text"), sayText(option.text).toHtmlEscaped());
        xml.writeEndElement();
    }
    xml.writeEndElement();
}

} // namespace

QByteArray moodleQuiz(const exercises::Worksheet& sheet) {
    QByteArray file;
    QXmlStreamWriter xml(&file);
    xml.setAutoFormatting(true);
    xml.writeStartDocument();
    xml.writeStartElement(QStringLiteral("quiz"));
    for (std::size_t variant = 0; variant < sheet.size(); ++variant) {
        xml.writeStartElement(QStringLiteral("question"));
        xml.writeAttribute(QStringLiteral("type"), QStringLiteral("category"));
        writeQuizText(xml, "category", QStringLiteral("$course$/") + variantTitle(sheet, variant));
        xml.writeEndElement();
        for (const exercises::Exercise& exercise : sheet[variant])
            writeQuizQuestion(xml, exercise);
    }
    xml.writeEndDocument();
    return file;
}

} // namespace raftarium
