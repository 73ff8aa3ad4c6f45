// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/Guide.h"
#include "raftcore/lesson/Lecture.h"
#include "raftcore/lesson/Plan.h"

#include <QString>
#include <QStringList>

#include <memory>
#include <optional>
#include <vector>

/// The scenarios and lessons that come with the program, in the user's language.
namespace raftarium {

/// What the program is, in one sentence for people who have never heard of it.
extern const char* const kAboutRaftarium;

/// The names of the scenarios: their file names without the extension.
QStringList shippedScenarios();
/// The file of the scenario with this name, in English; empty if there is none.
std::string shippedScenarioText(const QString& name);
/// The scenario with this name, translated; nothing if it does not exist.
std::optional<raft::Scenario> shippedScenario(const QString& name);
/// The first section that its description names: "§5.3" of the paper, "D 6.2" of the dissertation; empty if it names
/// none.
QString shippedSource(const QString& name);
/// A scenario's title, its description and its captions, in this order.
std::vector<std::string> textsOf(raft::Scenario scenario);

/// Translates a lesson's texts into the user's language, if they come from the course.
void translate(raft::Lesson& lesson);
/// Translates the user-visible texts of a scenario, if it is a shipped one.
void translate(raft::Scenario& scenario);

/// The name of the scenario, lesson or lecture that a path on the command line stands for; empty if there is such a
/// file, or no such name. The extension and a lesson's number can be left out.
QString shippedInPlaceOf(const QString& path);
/// The content of a file in resources/paper/.
std::string paperFile(const char* name);

/// The names of the lectures that come with the program, the shortest first.
QStringList shippedLectureNames();
/// In the present language, and without its file. Empty if there is no such lecture.
raft::Lecture shippedLecture(const QString& name);
/// The same with only its text slides, which is much faster.
raft::Lecture outlineOfLecture(const QString& name);

/// The file names of the course without their extension, in order.
QStringList shippedLessonNames();
/// Of a lesson or a lecture; empty if there is none.
std::string shippedLessonText(const QString& name);
/// The files of the course, in order and in English.
std::vector<std::string> shippedLessonTexts();
/// The course, in order.
std::vector<raft::Lesson> shippedLessons();
std::vector<raft::Plan> shippedPlans();

/// Empty if the part's scenario is not in a file of this folder.
QString fileOfScenario(const raft::LessonPart& part, const QString& folder);
/// Finds the scenarios of lessons: in the lesson itself, in this folder or its folder `scenarios`, or among the shipped
/// ones. The folder can be empty.
raft::ScenarioFinder scenariosFrom(const QString& folder);

/// The files that it finds for the lessons in this text, and takes for GBK.
QStringList scenariosReadAsGbk(const std::string& lessons, const QString& folder);

/// A lesson with its answers. Null on errors, which are added to `problems`.
std::shared_ptr<const raft::PlayedLesson> playedLesson(const raft::Lesson& lesson, const QString& folder,
                                                       std::vector<raft::Error>& problems);

/// "Raft in five minutes", which comes before the course and has no number.
std::vector<raft::LessonStop> introductionStops();
/// Its file, in English.
std::string introductionText();
/// The stops of a lesson of the course, by its number from 1; none if there is no such lesson.
std::vector<raft::LessonStop> lessonStops(std::uint32_t number);
/// The first run of a lesson of the course, at the moment of the first step: what comes later would answer its
/// questions. Nothing if there is no such lesson.
std::optional<raft::Timeline> lessonBeginning(std::uint32_t number);
/// The first lesson of the course with this scenario, by its number; 0 if there is none.
std::uint32_t lessonWith(const QString& scenario);
/// The steps with these questions of the course, in this order.
std::vector<raft::LessonStop> questionStops(const std::vector<std::uint32_t>& questions);
/// All questions and lessons of a plan, each with what the plan says about it.
std::vector<raft::LessonStop> planStops(const raft::Plan& plan);

/// The same as a lecture. What the class does without the program stands in the notes.
raft::Lecture lectureOf(const raft::Plan& plan);

} // namespace raftarium
