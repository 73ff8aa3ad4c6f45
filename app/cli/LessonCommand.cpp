// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/LessonCommand.h"

#include "app/cli/Printing.h"
#include "app/cli/ScenarioInput.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "widgets/shipped/Shipped.h"

#include <QFileInfo>
#include <QJsonArray>

// Plays lessons for the command line.

namespace raftarium {

LessonsInFile playLessons(const QString& file, const std::string& text) {
    auto read = raft::readLessonFile(text);
    if (!read)
        return {{}, read.error(), false};
    LessonsInFile found;
    for (raft::Lesson& lesson : read->lessons) {
        translate(lesson);
        found.lessons.push_back(
            raft::play(std::move(lesson), scenariosFrom(QFileInfo(file).absolutePath()), found.problems));
    }
    return found;
}

namespace {

void showQuestion(const raft::LessonPart& part, const raft::Question& question, const raft::PlayedQuestion& played,
                  bool asJson) {
    const std::string answer = raft::answerText(question, played);
    const bool isChoice = question.kind == raft::QuestionKind::answers;
    const std::string words = raft::answerLabel(question, played);
    if (!asJson)
        return printLine("Q" + raft::number(question.number) + " " + part.scenario + " " + raft::number(played.asked) +
                         "→" + raft::number(played.shown) + ": " + answer + (isChoice ? " (" + words + ")" : ""));
    const QJsonObject line{{QStringLiteral("question"), static_cast<int>(question.number)},
                           {QStringLiteral("text"), QString::fromStdString(question.text)},
                           {QStringLiteral("kind"), QString::fromLatin1(raft::questionKindName(question.kind))},
                           {QStringLiteral("scenario"), QString::fromStdString(part.scenario)},
                           {QStringLiteral("asked"), static_cast<qint64>(played.asked)},
                           {QStringLiteral("answered"), static_cast<qint64>(played.shown)},
                           {QStringLiteral("answer"), QString::fromStdString(answer)},
                           {QStringLiteral("words"), QString::fromStdString(words)}};
    printJson(line);
}

/// The goal of a lesson step, as written in the lesson's text.
std::string goalCode(const raft::LessonStep& step) {
    const std::size_t begin = step.text.find(raft::kRequestCode) + 1;
    return step.text.substr(begin, step.text.find('`', begin) - begin);
}

void showGoal(const raft::LessonPart& part, const raft::LessonStep& step, raft::EventIndex at, bool asJson) {
    if (!asJson)
        return printLine("Goal " + part.scenario + " " + raft::number(at) + ": " + goalCode(step));
    QJsonArray detours;
    for (const raft::Detour& each : step.detours)
        detours.append(QJsonObject{{QStringLiteral("if"), QString::fromStdString(each.condition)},
                                   {QStringLiteral("text"), QString::fromStdString(each.text)}});
    const QJsonObject line{{QStringLiteral("goal"), QString::fromStdString(goalCode(step))},
                           {QStringLiteral("scenario"), QString::fromStdString(part.scenario)},
                           {QStringLiteral("asked"), static_cast<qint64>(at)},
                           {QStringLiteral("hint"), QString::fromStdString(step.hint)},
                           {QStringLiteral("inWindow"), QString::fromStdString(step.inWindow)},
                           {QStringLiteral("not"), detours}};
    printJson(line);
}

/// Scripts get the texts with their Markdown, as in version 1.0.0. Where a formatter has joined lines, the typed ones
/// cannot be told apart, and the texts stay as they are shown.
void takeTypedTexts(std::vector<raft::PlayedLesson>& lessons, std::vector<raft::Lesson> typed) {
    const auto withoutTexts = [](raft::Lesson lesson) {
        raft::forEachText(lesson, [](std::string& text) { text.clear(); });
        return lesson;
    };
    for (std::size_t i = 0; i < std::min(lessons.size(), typed.size()); ++i) {
        if (withoutTexts(typed[i]) == withoutTexts(lessons[i].lesson))
            lessons[i].lesson = std::move(typed[i]);
    }
}

} // namespace

int showLesson(const LessonArguments& arguments) {
    const auto file = openInput(arguments.file);
    if (!file)
        return printErrors(arguments.file, file.error());
    LessonsInFile found = playLessons(arguments.file, file->text);
    if (shippedInPlaceOf(arguments.file).isEmpty())
        printNotices(arguments.file, raft::readLessonFile(file->text).value_or(raft::LessonFile()).notices);
    if (!found.problems.empty()) {
        printErrors(arguments.file, found.problems);
        return found.isReadable ? 1 : 2;
    }
    if (arguments.json)
        takeTypedTexts(found.lessons, raft::readLessonsAsTyped(file->text).value_or(std::vector<raft::Lesson>()));
    for (const raft::PlayedLesson& played : found.lessons) {
        for (std::size_t part = 0; part < played.parts.size(); ++part) {
            const raft::LessonPart& written = played.lesson.parts[part];
            for (std::size_t step = 0; step < written.steps.size(); ++step) {
                const raft::PlayedStep& answers = played.parts[part].steps[step];
                for (std::size_t i = 0; i < written.steps[step].questions.size(); ++i)
                    showQuestion(written, written.steps[step].questions[i], answers.questions[i], arguments.json);
                if (written.steps[step].goal)
                    showGoal(written, written.steps[step], answers.at, arguments.json);
            }
        }
    }
    return 0;
}

} // namespace raftarium
