// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/exercises/Quiz.h"
#include "widgets/exercises/WorksheetFiles.h"
#include "widgets/text/Catalogue.h"

#include <QXmlStreamWriter>

// Follows https://docs.moodle.org/en/Moodle_XML_format. Each exercise is a multiple-choice question, which Moodle
// grades.

namespace raftarium {

namespace exercises = raft::exercises;

namespace {

using exercises::QuizOption;

void writeQuizText(QXmlStreamWriter& xml, const char* element, const QString& text, bool isHtml = false) {
    xml.writeStartElement(QLatin1String(element));
    if (isHtml)
        xml.writeAttribute(QStringLiteral("format"), QStringLiteral("html"));
    xml.writeTextElement(QStringLiteral("text"), text);
    xml.writeEndElement();
}

void writeQuizQuestion(QXmlStreamWriter& xml, const exercises::Worksheet& sheet, const exercises::Exercise& exercise,
                       std::size_t position) {
    const bool isSingle = isSingleChoice(exercise);
    const std::string points = raft::number(sheet.order.points.value_or(1));
    xml.writeStartElement(QStringLiteral("question"));
    xml.writeAttribute(QStringLiteral("type"), QStringLiteral("multichoice"));
    writeQuizText(xml, "name",
                  exercise.id.edition == 1 ? QString::fromStdString(exercise.id.name()) : numberOfExercise(position));
    writeQuizText(xml, "questiontext",
                  exerciseHtml(exercise) +
                      QStringLiteral("<p><small>%1</small></p>").arg(sourceOfExercises().toHtmlEscaped()),
                  true);
    writeQuizText(xml, "generalfeedback", sayText(exercise.reason).toHtmlEscaped(), true);
    for (const auto& [name, value] : std::initializer_list<std::pair<const char*, const char*>>{
             {"defaultgrade", points.c_str()},
             {"single", isSingle ? "true" : "false"},
             {"shuffleanswers", exercise.message && exercise.id.edition == 1 ? "1" : "0"},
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
    for (std::size_t variant = 0; variant < sheet.variants.size(); ++variant) {
        xml.writeStartElement(QStringLiteral("question"));
        xml.writeAttribute(QStringLiteral("type"), QStringLiteral("category"));
        // A single slash would begin a subcategory, and Moodle strips tags from names.
        writeQuizText(
            xml, "category",
            QStringLiteral("$course$/") +
                variantTitle(sheet, variant).replace(u'/', QStringLiteral("//")).replace(u'<', QStringLiteral("&lt;")));
        xml.writeEndElement();
        for (std::size_t i = 0; i < sheet.variants[variant].size(); ++i)
            writeQuizQuestion(xml, sheet, sheet.variants[variant][i], i);
    }
    xml.writeEndDocument();
    return file;
}

} // namespace raftarium
