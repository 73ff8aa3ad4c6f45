// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/site/SiteFile.h"

#include "raftcore/files/PlainText.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/protocol/Options.h"
#include "raftcore/simulation/environment/Weather.h"
#include "raftcore/system/Files.h"
#include "widgets/export/BrowserProgram.h"
#include "widgets/export/PageFile.h"
#include "widgets/export/PageWords.h"
#include "widgets/export/site/ServerFolder.h"
#include "widgets/scene/words/OrderWords.h"
#include "widgets/shipped/Chapters.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/FileNames.h"

#include "raftcore/exercises/Exercise.h"
#include "raftcore/library/LibrarySearch.h"
#include "widgets/scene/words/OrderWords.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

// The page's library: the lesson and scenario files as they are, and the texts around them. All of it is English; the
// page carries the translations.

namespace raftarium {

namespace {

/// The page's texts around the run, by the names that its scripts use.
constexpr std::pair<const char*, const char*> kWords[]{
    {"search", raft::kSearchPrompt},
    {"paper", QT_TRANSLATE_NOOP("text", "The paper")},
    {"aboutPaper", raft::kAboutThePaper},
    {"contents", QT_TRANSLATE_NOOP("text", "Contents")},
    {"pdf", QT_TRANSLATE_NOOP("text", "Open the PDF")},
    {"previous", QT_TRANSLATE_NOOP("text", "‹ Previous")},
    {"next", QT_TRANSLATE_NOOP("text", "Next ›")},
    {"playRun", QT_TRANSLATE_NOOP("text", "Play the run")},
    {"nextCaption", QT_TRANSLATE_NOOP("text", "Next step")},
    {"noPlace", QT_TRANSLATE_NOOP("text", "the guide to the paper has no place “%1”")},
    {"experiment", QT_TRANSLATE_NOOP("text", "This is one run. The desktop program draws the curves of 1,000 trials.")},
    {"labelled", QT_TRANSLATE_NOOP("text", "%1: %2")},
    {"colours", QT_TRANSLATE_NOOP("text", "Light or dark")},
    {"newCluster", QT_TRANSLATE_NOOP("text", "New cluster")},
    {"openFile", QT_TRANSLATE_NOOP("text", "Open a file…")},
    {"learn", QT_TRANSLATE_NOOP("text", "Learn")},
    {"lessons", QT_TRANSLATE_NOOP("text", "Lessons")},
    {"lesson", QT_TRANSLATE_NOOP("text", "Lesson %1")},
    {"nextLesson", QT_TRANSLATE_NOOP("text", "Next lesson: %1")},
    {"challenges", QT_TRANSLATE_NOOP("text", "Challenges")},
    {"practise", QT_TRANSLATE_NOOP("text", "Practise")},
    {"exerciseKind", QT_TRANSLATE_NOOP("text", "Kind of exercise")},
    {"level", QT_TRANSLATE_NOOP("text", "Level")},
    {"index", QT_TRANSLATE_NOOP("text", "Index")},
    {"check", QT_TRANSLATE_NOOP("text", "Check")},
    {"skip", QT_TRANSLATE_NOOP("text", "Skip")},
    {"nextExercise", QT_TRANSLATE_NOOP("text", "Next exercise")},
    {"toExercise", QT_TRANSLATE_NOOP("text", "Back to the exercise")},
    {"exerciseCopied", QT_TRANSLATE_NOOP("text", "Link copied. It opens this exercise.")},
    {"ofAll", QT_TRANSLATE_NOOP("text", "%1 of %2")},
    {"scenarios", QT_TRANSLATE_NOOP("text", "Scenarios")},
    {"offline",
     QT_TRANSLATE_NOOP("text", "Works without a network: everything is in this page, and your progress stays "
                               "on this device.")},
    {"notKept", QT_TRANSLATE_NOOP("text", "Works without a network. This browser does not let the page keep your "
                                          "progress.")},
    {"nothingFound", raft::kNothingFound},
    {"begin", QT_TRANSLATE_NOOP("text", "Start")},
    {"continue", QT_TRANSLATE_NOOP("text", "Continue")},
    {"back", QT_TRANSLATE_NOOP("text", "Back")},
    {"close", QT_TRANSLATE_NOOP("text", "Close")},
    {"minutes", QT_TRANSLATE_NOOP("text", "about %1 minutes")},
    {"servers", QT_TRANSLATE_NOOP("text", "Servers")},
    {"preset", QT_TRANSLATE_NOOP("text", "Features")},
    {"clients", QT_TRANSLATE_NOOP("text", "Clients")},
    {"load", QT_TRANSLATE_NOOP("text", "Commands per second")},
    {"weather", QT_TRANSLATE_NOOP("text", "Random faults")},
    {"readAsGbk", raft::kReadAsGbk},
    {"unreadable", QT_TRANSLATE_NOOP("text", "This cannot be opened: %1")},
    {"tooLarge", QT_TRANSLATE_NOOP("text", "it is too large")},
    {"sharedRun", QT_TRANSLATE_NOOP("text", "A shared run")},
    {"share", QT_TRANSLATE_NOOP("text", "Share")},
    {"save", QT_TRANSLATE_NOOP("text", "Save as a file")},
    {"linkCopied", QT_TRANSLATE_NOOP("text", "Link copied. It contains the whole run.")},
    {"textCopied", QT_TRANSLATE_NOOP("text", "Run copied as text. Paste it into any Raftarium page to open it.")},
    {"copyByHand", QT_TRANSLATE_NOOP("text", "The browser does not let the page copy. Copy this yourself:")},
    {"stepCopied", QT_TRANSLATE_NOOP("text", "Link copied. It opens the lesson at this step.")},
    {"stepTextCopied",
     QT_TRANSLATE_NOOP("text", "Copied. Paste it into any Raftarium page to open the lesson at this step.")},
    {"saveRun", QT_TRANSLATE_NOOP("text", "Save the run as a file")},
    {"sendLink", QT_TRANSLATE_NOOP("text", "Send the link…")},
    {"brokenLink", QT_TRANSLATE_NOOP("text", "the link is incomplete or damaged; copy all of it again")},
    {"noLesson", QT_TRANSLATE_NOOP("text", "there is no lesson %1; allowed: 1 to %2")},
    {"noScenario", QT_TRANSLATE_NOOP("text", "there is no scenario “%1”; the library lists them all")},
    {"notHere",
     QT_TRANSLATE_NOOP("text", "this browser has not kept that run; “Share” makes a link that works everywhere")},
    {"noRoom",
     QT_TRANSLATE_NOOP(
         "text",
         "The browser has no room to keep this run, so a reload would lose it. “Share” can save it as a file.")},
    {"ownRuns", QT_TRANSLATE_NOOP("text", "Your runs")},
    {"continueRun", QT_TRANSLATE_NOOP("text", "Continue your run: %1")},
    {"keptRun",
     QT_TRANSLATE_NOOP("text", "This browser keeps the run with its branches, at the moment where you left it.")},
    {"remove", QT_TRANSLATE_NOOP("text", "Delete this run")},
    {"clusterOf", QT_TRANSLATE_NOOP("text", "Cluster of %1")},
    {"install", QT_TRANSLATE_NOOP("text", "Install as an app")},
    {"command", QT_TRANSLATE_NOOP("text", "A command for the key-value store")},
    {"submit", QT_TRANSLATE_NOOP("text", "Submit")},
    {"aLesson", QT_TRANSLATE_NOOP("text", "Lesson")},
    {"things", QT_TRANSLATE_NOOP("text", "What is shown")},
    {"why", QT_TRANSLATE_NOOP("text", "Why")},
    {"server", QT_TRANSLATE_NOOP("text", "Server")},
    {"logs", QT_TRANSLATE_NOOP("text", "Logs")},
    {"lines", QT_TRANSLATE_NOOP("text", "Your log")},
    {"whatWasChecked", QT_TRANSLATE_NOOP("text", "What was checked?")},
    {"meaning", QT_TRANSLATE_NOOP("text", "Log format…")},
    {"explained", QT_TRANSLATE_NOOP("text", "Read with the log format that you defined.")},
    {"mappingAlone", QT_TRANSLATE_NOOP("text", "Open this file together with the log whose lines it explains.")},
    {"meaningTitle", QT_TRANSLATE_NOOP("text", "What lines mean")},
    {"lineCount", QT_TRANSLATE_NOOP("text", "lines")},
    {"lineKind", QT_TRANSLATE_NOOP("text", "of this kind")},
    {"linesSay", QT_TRANSLATE_NOOP("text", "say")},
    {"editExpression", QT_TRANSLATE_NOOP("text", "Edit expression")},
    {"expression", QT_TRANSLATE_NOOP("text", "Regular expression")},
    {"previousRun", QT_TRANSLATE_NOOP("text", "Previous run")},
    {"nextRun", QT_TRANSLATE_NOOP("text", "Next run")},
    {"stillMissing", QT_TRANSLATE_NOOP("text", "Still missing")},
    {"saveMapping", QT_TRANSLATE_NOOP("text", "Save mapping…")},
    {"cancel", QT_TRANSLATE_NOOP("text", "Cancel")},
    {"showRun", QT_TRANSLATE_NOOP("text", "Show the run")},
    {"nextRemark", QT_TRANSLATE_NOOP("text", "Next remark")},
    {"nextWrong", QT_TRANSLATE_NOOP("text", "Next wrong step")},
    {"rules", QT_TRANSLATE_NOOP("text", "Figure 2")},
    {"safety", QT_TRANSLATE_NOOP("text", "Safety")},
    {"spaceTime", QT_TRANSLATE_NOOP("text", "Space-time")},
    {"nothingYet", QT_TRANSLATE_NOOP("text", "Nothing has happened yet.")},
    {"chooseServer", QT_TRANSLATE_NOOP("text", "Choose a server.")},
    {"noClients", QT_TRANSLATE_NOOP("text", "No client has asked for anything yet.")},
    {"goThere", QT_TRANSLATE_NOOP("text", "Go there")},
    {"safe", QT_TRANSLATE_NOOP("text", "✓ Safety holds")},
    {"library", QT_TRANSLATE_NOOP("text", "Library")},
    {"start", QT_TRANSLATE_NOOP("text", "Start")},
    {"events", QT_TRANSLATE_NOOP("text", "Events")},
    {"send", QT_TRANSLATE_NOOP("text", "Send")},
    {"delay", QT_TRANSLATE_NOOP("text", "delay in ms")},
    {"allFields", QT_TRANSLATE_NOOP("text", "All fields")},
    {"moreActions", QT_TRANSLATE_NOOP("text", "More actions…")},
    {"fewerServers", QT_TRANSLATE_NOOP("text", "Start again with one server less")},
    {"moreServers", QT_TRANSLATE_NOOP("text", "Start again with one more server")},
    {"serverCount", QT_TRANSLATE_NOOP("text", "%1 servers")},
    {"runKept", QT_TRANSLATE_NOOP("text", "This is a new run. Your last one is kept in the library.")},
    {"oneServer", QT_TRANSLATE_NOOP("text", "1 server")},
    {"noSteps", QT_TRANSLATE_NOOP("text", "Elections, commands and faults are listed here as they happen.")},
    {"notSent", QT_TRANSLATE_NOOP("text", "The command was not sent, because there is no leader.")},
    {"toCluster", QT_TRANSLATE_NOOP("text", "‹ Back to the cluster")},
    {"broken", QT_TRANSLATE_NOOP("text", "✗ broken")},
    {"cluster", QT_TRANSLATE_NOOP("text", "Cluster…")},
    {"partition", QT_TRANSLATE_NOOP("text", "Partition")},
    {"healAll", QT_TRANSLATE_NOOP("text", "Heal all")},
    {"undo", QT_TRANSLATE_NOOP("text", "Undo")},
    {"redo", QT_TRANSLATE_NOOP("text", "Redo")},
    {"until", QT_TRANSLATE_NOOP("text", "Run until…")},
    {"until-election", QT_TRANSLATE_NOOP("text", "An election begins")},
    {"until-leader", QT_TRANSLATE_NOOP("text", "The leadership changes")},
    {"until-commit", QT_TRANSLATE_NOOP("text", "An entry is committed")},
    {"until-answer", QT_TRANSLATE_NOOP("text", "A client gets an answer")},
    {"until-trouble", QT_TRANSLATE_NOOP("text", "A server stops, or a message or a link is lost")},
    {"until-deletion", QT_TRANSLATE_NOOP("text", "A log deletes entries")},
    {"notSoon", QT_TRANSLATE_NOOP("text", "That will not happen soon.")},
    {"moveRows", QT_TRANSLATE_NOOP(
                     "text", "Choose the rows to cut off, or draw a line between them. “Partition” again ends this.")},
    {"copy", QT_TRANSLATE_NOOP("text", "Copy")},
    {"drawLine", QT_TRANSLATE_NOOP("text", "Draw a line between the servers, or tap one to cut it off.")},
    {"order", QT_TRANSLATE_NOOP("text", "A command for the leader")},
    {"more", QT_TRANSLATE_NOOP("text", "Actions")},
    {"home", QT_TRANSLATE_NOOP("text", "All lessons and scenarios")},
    {"keys", QT_TRANSLATE_NOOP("text", "Keys")},
    {"searching", QT_TRANSLATE_NOOP("text", "Searching…")},
    {"stopSearch", QT_TRANSLATE_NOOP("text", "Stop searching")},
    {"searchStopped", QT_TRANSLATE_NOOP("text", "You stopped the search.")},
    {"searchTooLong", QT_TRANSLATE_NOOP("text", "The search stopped after %1 seconds, the limit on this page.")},
    {"searchFailed", QT_TRANSLATE_NOOP("text", "The search failed: %1")},
    {"showMe", QT_TRANSLATE_NOOP("text", "Show me")},
    {"wins", QT_TRANSLATE_NOOP("text", "%1 wins")},
    {"proof", QT_TRANSLATE_NOOP("text", "proof")},
    {"writeLogs", QT_TRANSLATE_NOOP("text", "Write the terms of the entries, one line for each server.")},
    {"figure7", QT_TRANSLATE_NOOP("text", "Figure 7")},
    {"logsNow", QT_TRANSLATE_NOOP("text", "The logs now")},
    {"startWithLogs", QT_TRANSLATE_NOOP("text", "Start with these logs")},
    {"yourLogs", QT_TRANSLATE_NOOP("text", "Your logs")},
    {"replacesRun",
     QT_TRANSLATE_NOOP("text", "“Show me” and “Start with these logs” replace the present run with a new cluster.")},
};

constexpr std::pair<const char*, const char*> kKeys[]{
    {"Space", QT_TRANSLATE_NOOP("text", "play or pause")},
    {"→ ←", QT_TRANSLATE_NOOP("text", "one event forward or back")},
    {"Ctrl + → ←", QT_TRANSLATE_NOOP("text", "to the next interesting event")},
    {"1 … 9", QT_TRANSLATE_NOOP("text", "choose a server")},
    {"S", QT_TRANSLATE_NOOP("text", "stop or restart it")},
    {"T", QT_TRANSLATE_NOOP("text", "let its election timer run out")},
    {"H", QT_TRANSLATE_NOOP("text", "heal all links")},
    {"Y", QT_TRANSLATE_NOOP("text", "rows or ring")},
    {":", QT_TRANSLATE_NOOP("text", "a command for the leader")},
    {"Ctrl + Z", QT_TRANSLATE_NOOP("text", "undo")},
    {"Ctrl + Y", QT_TRANSLATE_NOOP("text", "redo")},
    {"↑ ↓", QT_TRANSLATE_NOOP("text", "another branch")},
    {"+ −", QT_TRANSLATE_NOOP("text", "faster or slower")},
};

QJsonObject runsJson() {
    QJsonObject runs;
    for (const QString& name : shippedScenarios()) {
        const QJsonDocument file = QJsonDocument::fromJson(QByteArray::fromStdString(shippedScenarioText(name)));
        const QJsonObject run = file.object();
        runs[name] = QJsonObject{{QStringLiteral("title"), run[QStringLiteral("title")]},
                                 {QStringLiteral("text"), run[QStringLiteral("description")]},
                                 {QStringLiteral("section"), shippedSource(name)},
                                 {QStringLiteral("run"), QString::fromUtf8(file.toJson(QJsonDocument::Compact))}};
    }
    return runs;
}

/// The event count in its first run at which a lesson begins.
qint64 beginningOf(std::uint32_t lesson) {
    const auto timeline = lessonBeginning(lesson);
    return timeline ? static_cast<qint64>(timeline->moment().events) : 0;
}

QJsonArray lessonsJson() {
    QJsonArray lessons;
    for (const QString& file : shippedLessonNames()) {
        const std::string markdown = shippedLessonText(file);
        const auto read = raft::readLessons(markdown);
        RAFT_ASSERT(read.has_value());
        const raft::Lesson& lesson = read->front();
        const auto practice = raft::exercises::kindAfterLesson(lesson.number);
        QJsonArray names;
        for (const raft::LessonPart& part : lesson.parts)
            names.append(QString::fromStdString(part.scenario));
        lessons.append(
            QJsonObject{{QStringLiteral("number"), static_cast<int>(lesson.number)},
                        {QStringLiteral("title"), QString::fromStdString(lesson.title)},
                        {QStringLiteral("text"), QString::fromStdString(lesson.aim)},
                        {QStringLiteral("section"), QString::fromStdString(lesson.section)},
                        {QStringLiteral("minutes"), static_cast<int>(lesson.minutes)},
                        {QStringLiteral("isChallenge"), raft::isChallenge(lesson)},
                        {QStringLiteral("file"), file},
                        {QStringLiteral("scenario"), names[0]},
                        {QStringLiteral("begins"), beginningOf(lesson.number)},
                        {QStringLiteral("names"), names},
                        {QStringLiteral("practice"), practice ? QJsonValue(static_cast<int>(*practice)) : QJsonValue()},
                        {QStringLiteral("markdown"), QString::fromStdString(markdown)}});
    }
    return lessons;
}

QJsonArray chaptersJson() {
    QJsonArray json;
    for (const Chapter& chapter : chapters()) {
        const QStringList names = QString::fromLatin1(chapter.scenarios).split(QLatin1Char(' '));
        json.append(QJsonObject{{QStringLiteral("title"), QString::fromUtf8(chapter.title)},
                                {QStringLiteral("names"), QJsonArray::fromStringList(names)}});
    }
    return json;
}

QJsonObject paperJson() {
    return {{QStringLiteral("address"), QLatin1String(raft::kPaperAddress)},
            {QStringLiteral("contents"), QString::fromStdString(paperFile("contents.json"))},
            {QStringLiteral("index"), QString::fromStdString(paperFile("index.txt"))},
            {QStringLiteral("words"), QString::fromStdString(paperFile("words.json"))}};
}

QJsonObject textsJson(std::span<const std::pair<const char*, const char*>> texts) {
    QJsonObject json;
    for (const auto& [name, text] : texts)
        json[QString::fromUtf8(name)] = QString::fromUtf8(text);
    return json;
}

/// The page's texts, including the kinds of random faults, which have different names in files and URLs.
QJsonObject pageTexts() {
    QJsonObject json = textsJson(kWords);
    for (std::size_t i = 0; i < raft::weatherNames().size(); ++i)
        json[QLatin1String(raft::weatherNames()[i])] = QString::fromStdString(scene::weatherWords(i, scene::Words()));
    return json;
}

} // namespace

raft::Expected<QStringList> writeSite(const QString& folder, const ExportProgress& progress) {
    const auto program = browserProgram("site", progress);
    if (!program)
        return std::unexpected(program.error());
    const QJsonObject runs = runsJson();
    const QJsonArray lessons = lessonsJson();
    QJsonArray presets;
    for (const char* preset : raft::presetNames())
        presets.append(QJsonArray{QString::fromLatin1(preset),
                                  QString::fromUtf8(scene::presetText(static_cast<std::size_t>(presets.size())))});
    const auto introductions = raft::readLessons(introductionText());
    RAFT_ASSERT(introductions.has_value());
    const QJsonObject introduction{{QStringLiteral("title"), QString::fromStdString(introductions->front().title)},
                                   {QStringLiteral("text"), QString::fromStdString(introductions->front().aim)},
                                   {QStringLiteral("markdown"), QString::fromStdString(introductionText())}};
    const QJsonObject library{{QStringLiteral("runs"), runs},
                              {QStringLiteral("about"), QString::fromUtf8(kAboutRaftarium)},
                              {QStringLiteral("introduction"), introduction},
                              {QStringLiteral("lessons"), lessons},
                              {QStringLiteral("chapters"), chaptersJson()},
                              {QStringLiteral("paper"), paperJson()},
                              {QStringLiteral("presets"), presets},
                              {QStringLiteral("ui"), pageTexts()},
                              {QStringLiteral("keys"), textsJson(kKeys)},
                              {QStringLiteral("languages"), allTranslations()}};
    NamedFiles files{{QStringLiteral("raftarium.html"),
                      sitePage(*program, QJsonDocument(library).toJson(QJsonDocument::Compact), SiteHome::anywhere)}};
    for (const auto& [name, content] : serverFolder(*program, library))
        files.emplace_back(QStringLiteral("raftarium-site/") + name, content);
    if (!progress(1))
        return cancelled();
    QStringList written;
    for (const auto& [name, content] : files) {
        const QString path = QDir(folder).filePath(name);
        if (!QDir().mkpath(QFileInfo(path).path()))
            return raft::failure(path.toStdString(), QT_TRANSLATE_NOOP("text", "the folder cannot be created"));
        if (auto saved = raft::saveFile(systemName(path), content.toStdString()); !saved)
            return std::unexpected(saved.error());
        written += path;
    }
    return written;
}

} // namespace raftarium
