// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/shipped/Shipped.h"

#include "raftcore/files/ScenarioFile.h"
#include "raftcore/files/lessons/LectureFile.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/history/scenario/ScenarioTexts.h"
#include "raftcore/loading/DecodedText.h"
#include "widgets/text/FileNames.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QRegularExpression>

#include <algorithm>
#include <utility>

// The texts of scenarios and lessons are in the translation catalogue like all others; script/translate finds them.

namespace raftarium {

const char* const kAboutRaftarium = QT_TRANSLATE_NOOP(
    "text", "Raftarium shows how servers agree, even when some of them fail: a real Raft cluster, in your hands.");

static std::string contentOf(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly | QIODevice::Text) ? file.readAll().toStdString() : std::string();
}

static void translate(const char* context, std::string& text) {
    if (!text.empty())
        text = QCoreApplication::translate(context, text.c_str()).toStdString();
}

QStringList shippedScenarios() {
    QStringList names;
    for (const QFileInfo& file : QDir(QStringLiteral(":/scenarios")).entryInfoList({QStringLiteral("*.raft")}))
        names += file.completeBaseName();
    return names;
}

std::vector<std::string> textsOf(raft::Scenario scenario) {
    std::vector<std::string> texts;
    forEachText(scenario, [&texts](const std::string& text) { texts.push_back(text); });
    return texts;
}

std::string shippedScenarioText(const QString& name) {
    return contentOf(QStringLiteral(":/scenarios/%1.raft").arg(name));
}

std::optional<raft::Scenario> shippedScenario(const QString& name) {
    auto scenario = raft::readScenario(shippedScenarioText(name));
    if (!scenario)
        return std::nullopt;
    translate(*scenario);
    return std::move(*scenario);
}

void translate(raft::Scenario& scenario) {
    forEachText(scenario, [](std::string& each) { translate("scenarios", each); });
}

QString shippedSource(const QString& name) {
    const auto scenario = raft::readScenario(shippedScenarioText(name));
    static const QRegularExpression paper(QStringLiteral("§[0-9.]*[0-9]"));
    static const QRegularExpression dissertation(QStringLiteral("sections? ([0-9.]*[0-9])"));
    const QString text = scenario ? QString::fromStdString(scenario->description) : QString();
    if (const auto found = paper.match(text); found.hasMatch())
        return found.captured(0);
    const auto found = dissertation.match(text);
    return found.hasMatch() ? QStringLiteral("D ") + found.captured(1) : QString();
}

void translate(raft::Lesson& lesson) {
    raft::forEachText(lesson, [](std::string& text) { translate("lessons", text); });
}

QStringList shippedLessonNames() {
    QStringList names;
    // Only the names of lesson files begin with a number.
    for (const QFileInfo& file : QDir(QStringLiteral(":/lessons")).entryInfoList({QStringLiteral("[0-9]*.md")}))
        names += file.completeBaseName();
    // The last lessons are numbered after the challenges, but listed before them.
    constexpr std::ptrdiff_t kBeforeChallenges = 16;
    constexpr std::ptrdiff_t kLastChallenge = 28;
    std::rotate(names.begin() + kBeforeChallenges, names.begin() + kLastChallenge, names.end());
    return names;
}

std::string shippedLessonText(const QString& name) {
    return contentOf(QStringLiteral(":/lessons/%1.md").arg(name)) +
           contentOf(QStringLiteral(":/lectures/%1.md").arg(name));
}

QStringList shippedLectureNames() {
    QStringList names;
    for (const QFileInfo& file : QDir(QStringLiteral(":/lectures")).entryInfoList())
        names += file.completeBaseName();
    return names;
}

raft::Lecture shippedLecture(const QString& name) {
    if (!shippedLectureNames().contains(name))
        return {};
    const std::string text = shippedLessonText(name);
    auto lessons = raft::readLessons(text);
    RAFT_ASSERT(lessons);
    std::vector<raft::Error> problems;
    std::vector<raft::PlayedLesson> played;
    for (raft::Lesson& lesson : *lessons)
        played.push_back(raft::play(std::move(lesson), scenariosFrom({}), problems));
    RAFT_ASSERT(problems.empty());
    raft::Lecture lecture = raft::lectureOf(text, played);
    lecture.source = nullptr;
    raft::forEachText(lecture, [](std::string& each) { translate("lessons", each); });
    return lecture;
}

raft::Lecture outlineOfLecture(const QString& name) {
    raft::Lecture lecture = raft::lectureOf(shippedLessonText(name), {});
    raft::forEachText(lecture, [](std::string& each) { translate("lessons", each); });
    return lecture;
}

std::string paperFile(const char* name) { return contentOf(QStringLiteral(":/paper/") + QLatin1String(name)); }

QString shippedInPlaceOf(const QString& path) {
    if (QFileInfo::exists(path))
        return {};
    for (const QString& name : shippedScenarios()) {
        if (path == name || path == name + QLatin1String(".raft"))
            return name;
    }
    for (const QString& name : shippedLectureNames()) {
        if (path == name || path == name + QLatin1String(".md"))
            return name;
    }
    for (const QString& name : shippedLessonNames()) {
        if (path == name || path == name + QLatin1String(".md") || path == name.section(u'-', 1))
            return name;
    }
    return {};
}

std::vector<std::string> shippedLessonTexts() {
    std::vector<std::string> texts;
    for (const QString& name : shippedLessonNames())
        texts.push_back(shippedLessonText(name));
    return texts;
}

std::vector<raft::Lesson> shippedLessons() {
    std::vector<raft::Lesson> course;
    for (const std::string& text : shippedLessonTexts()) {
        auto lessons = raft::readLessons(text);
        RAFT_ASSERT(lessons);
        for (raft::Lesson& lesson : *lessons) {
            translate(lesson);
            course.push_back(std::move(lesson));
        }
    }
    return course;
}

std::vector<raft::Plan> shippedPlans() {
    std::vector<raft::Plan> plans = raft::readPlans(contentOf(QStringLiteral(":/lessons/plans.md")));
    for (raft::Plan& plan : plans) {
        translate("lessons", plan.title);
        for (raft::PlanItem& item : plan.items)
            translate("lessons", item.text);
    }
    return plans;
}

QString fileOfScenario(const raft::LessonPart& part, const QString& folder) {
    for (const char* place : {"%1/%2.raft", "%1/scenarios/%2.raft"}) {
        QString path = QString::fromLatin1(place).arg(folder, QString::fromStdString(part.scenario));
        if (part.run.empty() && !folder.isEmpty() && QFile::exists(path))
            return path;
    }
    return {};
}

QStringList scenariosReadAsGbk(const std::string& lessons, const QString& folder) {
    QStringList files;
    for (const raft::Lesson& lesson : raft::readLessons(lessons).value_or(std::vector<raft::Lesson>())) {
        for (const raft::LessonPart& part : lesson.parts) {
            const QString path = fileOfScenario(part, folder);
            if (!path.isEmpty() && !files.contains(path) &&
                raft::loadText(systemName(path)).value_or(raft::DecodedText()).isGuessed)
                files.append(path);
        }
    }
    return files;
}

raft::ScenarioFinder scenariosFrom(const QString& folder) {
    using Found = std::expected<raft::Scenario, std::vector<raft::Error>>;
    return [folder](const raft::LessonPart& part) -> Found {
        if (!part.run.empty())
            return raft::readScenario(part.run);
        if (const QString path = fileOfScenario(part, folder); !path.isEmpty()) {
            const auto text = raft::loadText(systemName(path));
            if (!text)
                return std::unexpected(std::vector<raft::Error>{text.error()});
            return raft::readScenario(text->text);
        }
        if (auto shipped = shippedScenario(QString::fromStdString(part.scenario)))
            return std::move(*shipped);
        return std::unexpected(std::vector<raft::Error>{
            {{},
             QT_TRANSLATE_NOOP("text", "there is no such scenario"),
             QT_TRANSLATE_NOOP("text", "allowed: a file beside the lesson, or a scenario of the program")}});
    };
}

std::shared_ptr<const raft::PlayedLesson> playedLesson(const raft::Lesson& lesson, const QString& folder,
                                                       std::vector<raft::Error>& problems) {
    const std::size_t before = problems.size();
    auto played = std::make_shared<const raft::PlayedLesson>(raft::play(lesson, scenariosFrom(folder), problems));
    return problems.size() == before ? played : nullptr;
}

std::string introductionText() { return contentOf(QStringLiteral(":/lessons/five-minutes.md")); }

/// The stops of a shipped lesson, which is known to be valid.
static std::vector<raft::LessonStop> shippedStops(const raft::Lesson& lesson) {
    std::vector<raft::Error> problems;
    const auto played = playedLesson(lesson, {}, problems);
    RAFT_ASSERT(played);
    return raft::stopsOf(played);
}

std::vector<raft::LessonStop> introductionStops() {
    auto lessons = raft::readLessons(introductionText());
    RAFT_ASSERT(lessons);
    translate(lessons->front());
    return shippedStops(lessons->front());
}

std::vector<raft::LessonStop> lessonStops(std::uint32_t number) {
    for (const raft::Lesson& lesson : shippedLessons()) {
        if (lesson.number == number)
            return shippedStops(lesson);
    }
    return {};
}

std::optional<raft::Timeline> lessonBeginning(std::uint32_t number) {
    for (raft::Lesson& lesson : shippedLessons()) {
        if (lesson.number != number)
            continue;
        // Only the first step is played: playing a whole lesson takes too long just for a picture.
        lesson.parts.resize(1);
        lesson.parts.front().steps.resize(1);
        lesson.parts.front().steps.front().questions.clear();
        std::vector<raft::Error> problems;
        const auto played = playedLesson(lesson, {}, problems);
        RAFT_ASSERT(played);
        const raft::PlayedPart& part = played->parts.front();
        raft::Timeline timeline(part.scenario->cluster);
        raft::run(*part.scenario, timeline);
        timeline.go({raft::kMainBranch, part.steps.front().at, 0});
        return timeline;
    }
    return std::nullopt;
}

std::uint32_t lessonWith(const QString& scenario) {
    for (const raft::Lesson& lesson : shippedLessons()) {
        for (const raft::LessonPart& part : lesson.parts) {
            if (part.scenario == scenario.toStdString())
                return lesson.number;
        }
    }
    return 0;
}

std::vector<raft::LessonStop> questionStops(const std::vector<std::uint32_t>& questions) {
    std::vector<raft::LessonStop> all;
    for (const raft::Lesson& lesson : shippedLessons()) {
        const auto isWanted = [&questions](const raft::Question& question) {
            return std::find(questions.begin(), questions.end(), question.number) != questions.end();
        };
        const bool hasAny = std::any_of(lesson.parts.begin(), lesson.parts.end(), [&](const raft::LessonPart& part) {
            return std::any_of(part.steps.begin(), part.steps.end(), [&](const raft::LessonStep& step) {
                return std::any_of(step.questions.begin(), step.questions.end(), isWanted);
            });
        });
        if (hasAny)
            for (raft::LessonStop& stop : lessonStops(lesson.number))
                all.push_back(std::move(stop));
    }
    std::vector<raft::LessonStop> stops;
    for (const std::uint32_t number : questions) {
        for (const raft::LessonStop& stop : all) {
            const auto& asked = stop.lesson->lesson.parts[stop.part].steps[stop.step].questions;
            for (const std::size_t position : stop.questions) {
                if (asked[position].number != number)
                    continue;
                const bool isSame = !stops.empty() && stops.back().lesson == stop.lesson &&
                                    stops.back().part == stop.part && stops.back().step == stop.step;
                if (!isSame)
                    stops.push_back({stop.lesson, stop.part, stop.step});
                stops.back().questions.push_back(position);
            }
        }
    }
    return stops;
}

std::vector<raft::LessonStop> planStops(const raft::Plan& plan) {
    std::vector<raft::LessonStop> stops;
    // Activities without the program: a break, a discussion in pairs.
    std::string meanwhile;
    for (const raft::PlanItem& item : plan.items) {
        std::vector<raft::LessonStop> some = questionStops(item.questions);
        for (const std::uint32_t lesson : item.lessons) {
            for (raft::LessonStop& stop : lessonStops(lesson))
                some.push_back(std::move(stop));
        }
        if (some.empty())
            meanwhile += (meanwhile.empty() ? "" : " · ") + item.text;
        for (raft::LessonStop& stop : some) {
            stop.note = meanwhile.empty() ? item.text : std::exchange(meanwhile, {}) + " · " + item.text;
            stops.push_back(std::move(stop));
        }
    }
    if (!stops.empty())
        stops.back().after = meanwhile;
    return stops;
}

raft::Lecture lectureOf(const raft::Plan& plan) {
    raft::Lecture lecture{plan.title};
    for (const raft::PlanItem& item : plan.items) {
        std::vector<raft::Example> examples = raft::examplesOf(planStops({{}, {item}}));
        if (examples.empty() && !lecture.examples.empty())
            lecture.examples.back().notes += "\n→ " + item.text;
        for (raft::Example& example : examples) {
            example.notes = item.text;
            lecture.examples.push_back(std::move(example));
        }
    }
    return lecture;
}

} // namespace raftarium
