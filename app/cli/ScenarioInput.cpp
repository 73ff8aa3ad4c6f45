// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/ScenarioInput.h"

#include "app/cli/LessonCommand.h"
#include "app/cli/Printing.h"
#include "raftcore/check/Reachability.h"
#include "raftcore/files/PlainText.h"
#include "raftcore/files/lessons/LectureFile.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "widgets/lessons/LectureNotices.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/FileNames.h"

#include <QFileInfo>

#include <set>

// Reads scenario files and reports what is wrong with them.

namespace raftarium {

std::expected<raft::OpenedFile, Problems> openInput(const QString& file) {
    if (const QString name = shippedInPlaceOf(file); !name.isEmpty()) {
        const std::string run = shippedScenarioText(name);
        return run.empty() ? raft::OpenedFile{raft::FileKind::lessons, shippedLessonText(name)}
                           : raft::OpenedFile{raft::FileKind::run, run};
    }
    auto opened = raft::openFile(systemName(file));
    if (opened && opened->isEncodingGuessed)
        printLine(systemName(file) + ": warning: " + raft::kReadAsGbk, stderr);
    if (opened && opened->logged)
        printLine(systemName(file) + ": note: " + raft::kReadAsLog, stderr);
    if (opened && opened->kind == raft::FileKind::lessons) {
        for (const QString& scenario : scenariosReadAsGbk(opened->text, QFileInfo(file).absolutePath()))
            printLine(systemName(scenario) + ": warning: " + raft::kReadAsGbk, stderr);
    }
    return std::move(opened).transform_error([](raft::Error error) {
        error.where.clear();
        return Problems{std::move(error)};
    });
}

std::expected<raft::Scenario, Problems> loadScenario(const QString& file) {
    return openInput(file).and_then([&file](const raft::OpenedFile& found) -> std::expected<raft::Scenario, Problems> {
        if (found.kind == raft::FileKind::run || shippedInPlaceOf(file).isEmpty())
            return found.run();
        return raft::readLessons(found.text).and_then([&file](const std::vector<raft::Lesson>& lessons) {
            const raft::LessonPart& first = lessons.front().parts.front();
            printLine(systemName(file) + ": note: this is a lesson; its first run is " + first.scenario, stderr);
            return scenariosFrom({})(first);
        });
    });
}

std::optional<std::string> branchIn(const raft::Scenario& scenario, const std::string& wanted) {
    std::vector<std::string> names;
    for (const raft::ScenarioBranch& branch : scenario.branches) {
        if (wanted.empty() || wanted == branch.name)
            return branch.name;
        names.push_back(branch.name);
    }
    failWith("raftarium: --branch: \"" + wanted + "\" is not a branch of the file; allowed: " + raft::listOf(names));
    return {};
}

/// The steps of a run that was corrected by hand need not all fit: the lecture is still of use without those.
static Problems errorsOfLecture(const std::vector<raft::PlayedLesson>& lessons) {
    Problems errors;
    for (const raft::PlayedLesson& lesson : lessons) {
        for (const raft::PlayedPart& part : lesson.parts) {
            if (part.state != raft::PlayedPart::State::changed)
                errors.insert(errors.end(), part.problems.begin(), part.problems.end());
        }
    }
    return errors;
}

std::expected<FileContent, Problems> loadContent(const QString& file) {
    const auto found = openInput(file);
    if (!found)
        return std::unexpected(found.error());
    if (found->kind == raft::FileKind::run)
        return found->run().transform([](raft::Scenario&& run) { return FileContent{std::move(run)}; });
    LessonsInFile read = playLessons(file, found->text);
    const raft::LessonFile parsed = raft::readLessonFile(found->text).value_or(raft::LessonFile());
    const bool isLecture = parsed.kind == raft::LessonFileKind::lecture;
    if (Problems errors = isLecture ? errorsOfLecture(read.lessons) : read.problems; !errors.empty()) {
        printNotices(file, parsed.notices);
        return std::unexpected(std::move(errors));
    }
    FileContent content{{}, std::move(read.lessons)};
    const QString shipped = shippedInPlaceOf(file);
    if (shippedLectureNames().contains(shipped)) {
        content.lecture = shippedLecture(shipped);
    } else if (isLecture) {
        content.lecture = raft::lectureOf(found->text, content.lessons);
        content.lecture->folder = QFileInfo(file).absolutePath().toStdString();
    }
    if (shipped.isEmpty())
        content.notices = noticesOf(content.lecture ? *content.lecture : raft::lectureOf(found->text, content.lessons));
    printNotices(file, content.notices);
    return content;
}

void printNotices(const QString& file, const std::vector<raft::FileNotice>& notices) {
    for (const raft::FileNotice& notice : notices)
        printLine(systemName(file) + ": warning: " + notice.asError().message(), stderr);
}

int printErrors(const QString& file, const Problems& problems) {
    for (const raft::Error& problem : problems)
        printLine(systemName(file) + ": " + problem.message(), stderr);
    return 2;
}

/// True if there was something to say.
static bool warnOfStarts(const QString& file, const FileContent& content) {
    std::set<std::string> warnings;
    if (content.run)
        warnings.insert(raft::warningAboutStart(content.run->cluster).english());
    for (const raft::PlayedLesson& lesson : content.lessons) {
        for (const raft::PlayedPart& part : lesson.parts)
            warnings.insert(raft::warningAboutStart(part.scenario->cluster).english());
    }
    warnings.erase("");
    for (const std::string& warning : warnings)
        printLine(systemName(file) + ": warning: " + warning, stderr);
    return !warnings.empty();
}

int checkFiles(const QStringList& files) {
    int status = 0;
    for (const QString& file : files) {
        // A file that has gone missing must not pass because a shipped one has its name.
        if (!shippedInPlaceOf(file).isEmpty())
            status = failWith(systemName(file) + ": there is no such file");
        else if (const auto content = loadContent(file))
            printLine(systemName(file) + (warnOfStarts(file, *content) || !content->notices.empty()
                                              ? ": valid, with a warning"
                                              : ": valid"));
        else
            status = printErrors(file, content.error());
    }
    return status;
}

} // namespace raftarium
