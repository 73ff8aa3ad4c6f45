// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/LogReading.h"

#include "raftcore/files/PlainText.h"
#include "raftcore/logs/LogRuns.h"
#include "raftcore/logs/TesterRuns.h"
#include "raftcore/logs/formats/EventLines.h"
#include "raftcore/logs/formats/IndentedJson.h"
#include "raftcore/logs/formats/TesterPage.h"
#include "raftcore/logs/lines/LineReader.h"
#include "raftcore/logs/lines/LineShape.h"
#include "raftcore/logs/text/LineTemplates.h"
#include "raftcore/logs/text/WrappedColumns.h"
#include "raftcore/trace/LineText.h"

#include <algorithm>
#include <utility>

// Picks the reader for a log, and runs it.

namespace raft {

namespace {

/// How many lines are searched for an unmistakable log format.
constexpr std::size_t kFirstLines = 200;
/// How much of a file is read to see whether it is a log, in bytes.
constexpr std::size_t kSampleBytes = 1'000'000;

/// How many lines are read between checks of whether to continue.
constexpr std::size_t kLinesPerProgressCheck = 10'000;

/// Reads a file until `mayContinue` returns false for a line number. Returns the number of lines.
std::size_t read(LineReader& reader, const std::string& name, std::size_t file, std::string_view text, LogBook& book,
                 const auto& mayContinue) {
    std::size_t lines = 0;
    reader.begin(name);
    forEachLine(text, [&](std::size_t line, std::string_view content) {
        lines = line;
        book.place = {file, line};
        book.content = content;
        reader.read(book);
        return mayContinue(line) && book.findings.problems.size() < kMaximumProblems;
    });
    reader.end(book);
    return lines;
}

/// True if a text has the signature of a well-known program's logs, and a line that its mapping matches.
bool fits(const LogMapping& mapping, std::string_view text) {
    const auto matches = [text](const MappedLine& line) { return matchesAnyLine(line.match, text); };
    return matchesAnyLine(mapping.sign, text) && std::any_of(mapping.lines.begin(), mapping.lines.end(), matches);
}

/// The format of a log. One of several files can be too short to identify it.
const LogForm& formOf(const std::vector<LogFile>& files) {
    for (const LogFile& file : files) {
        const std::string_view text = std::string_view(file.text).substr(0, kSampleBytes);
        for (const LogForm& form : logForms()) {
            LogBook book;
            if (form.isUnmistakable)
                read(*form.make(), file.name, 0, text, book, [](std::size_t line) { return line < kFirstLines; });
            if (!book.lines.empty() || !book.findings.problems.empty())
                return form;
        }
        // A program-specific mapping is more reliable than generic keywords.
        for (const LogMapping& mapping : builtInMappings()) {
            if (fits(mapping, text))
                return *formNamed(mapping.id);
        }
    }
    return *formNamed("words");
}

/// True if a text begins with one of our events.
bool hasEvents(std::string_view text) {
    bool areEvents = false;
    forEachLine(text, [&areEvents](std::size_t, std::string_view line) {
        const auto object = objectIn(line);
        areEvents = object && object->contains("event") && object->contains("kind") && object->contains("rules");
        return line.empty();
    });
    return areEvents;
}

/// What `simulate --json` prints is a log, too.
std::expected<LogContent, std::vector<Error>> eventsIn(const std::string& text, const LogReading& how) {
    auto run = readEventLines(text, ClusterConfiguration::ofSize(1, 1), how.keepsText);
    if (!run)
        return std::unexpected(std::vector<Error>{run.error()});
    LogContent content{.form = "events", .lines = run->places.size(), .understood = run->places.size()};
    content.runs.push_back(std::move(*run));
    return content;
}

void countLines(const std::vector<LogFile>& files, const LogBook& book, LogContent& content) {
    for (std::size_t file = 0; file < files.size(); ++file) {
        forEachLine(files[file].text, [&](std::size_t line, std::string_view text) {
            if (hasWords(text)) {
                ++content.lines;
                content.understood += book.isUnderstood({file, line}) ? 1 : 0;
            }
            return true;
        });
    }
}

KindsOfLines kindsIn(const std::vector<LogFile>& files, const LogBook& book) {
    constexpr std::size_t kMostUnread = 3;
    constexpr std::size_t kLongestExample = 80;
    KindsOfLines kinds;
    for (const LogFile& file : files)
        kinds.isCut = kinds.isCut || explainedPartOf(file.text, files.size()).size() < file.text.size();
    for (const LineTemplate& each : templatesIn(files, [&book](const LogPlace& at) { return book.isUnderstood(at); })) {
        ++kinds.all;
        kinds.understood += each.isUnderstood ? 1 : 0;
        if (each.isUnderstood || kinds.unread.size() == kMostUnread)
            continue;
        std::string example = withoutColours(each.example);
        std::replace(example.begin(), example.end(), '\t', ' ');
        kinds.unread.push_back(
            {each.lines, each.place, shortened(printable(trimmed(messageIn(example))), kLongestExample)});
    }
    return kinds;
}

constexpr const char* kAsksForRawLog = QT_TRANSLATE_NOOP(
    "text", "The lines of this log were wrapped to fit columns. Open the raw log, as your program printed it.");
constexpr const char* kSaysNothing = QT_TRANSLATE_NOOP("text", "no line gives the state of a server");

} // namespace

Text whatIsUnderstood(const LogContent& content) {
    Text text{QT_TRANSLATE_NOOP("text", "%1 of %2 lines were understood."),
              {number(content.understood), number(content.lines)}};
    if (const KindsOfLines& kinds = content.kinds; kinds.all != 0)
        text.next.push_back({kinds.isCut
                                 ? QT_TRANSLATE_NOOP("text", "Kinds of lines, in the first part of the log: %1 of %2.")
                                 : QT_TRANSLATE_NOOP("text", "Kinds of lines: %1 of %2."),
                             {number(kinds.understood), number(kinds.all)}});
    return text;
}

std::optional<Text> whatIsDamaged(const LogContent& content, const std::vector<std::string>& files) {
    if (content.damaged.empty())
        return std::nullopt;
    return Text{
        content.damaged.size() == 1
            ? QT_TRANSLATE_NOOP("text", "Line %1 is left out: it is cut off, or not JSON.")
            : QT_TRANSLATE_NOOP("text", "%2 lines are left out, from line %1 on: they are cut off, or not JSON."),
        {lineText(content.damaged.front(), files), number(content.damaged.size())}};
}

bool saysNothing(const Error& error) { return error.problem.source == kSaysNothing; }

Error whatWasStopped(std::size_t lines) {
    return {{}, {QT_TRANSLATE_NOOP("text", "it was stopped after %1 lines"), {number(lines)}}, {}};
}

bool isOneObject(std::string_view text) {
    skipLeading(text, " \t\r\n");
    // Clojure's maps begin with a brace, too, and so do the lines of some loggers.
    const std::size_t second = text.find_first_not_of(" \t\r\n", 1);
    if (!text.starts_with('{') || (second < text.size() && text[second] != '"' && text[second] != '}'))
        return false;
    std::vector<Error> duplicateKeys;
    const std::string_view line = text.substr(0, text.find('\n'));
    const auto first = objectIn(line);
    if (first && readJson(line, duplicateKeys))
        return first->empty() || first->contains("actions") || first->contains("do") ||
               (first->contains("cluster") && !first->contains("server"));
    // Indented objects, one after the other.
    std::string_view next = text.substr(std::min(text.find("\n}"), text.size()));
    skipLeading(next, "}\r\n");
    if (next.starts_with('{') &&
        text.substr(0, text.size() - next.size()).find("\"raftarium\"") == std::string_view::npos)
        return false;
    // The first line of a log can be truncated, or end with a remark.
    const std::string_view rest = text.substr(std::min(line.size() + 1, text.size()));
    return !line.starts_with("{\"server\"") && !(rest.starts_with("{\"") && objectIn(rest.substr(0, rest.find('\n'))));
}

bool isTraceText(std::string_view text) {
    if (isTesterPage(text))
        return true;
    const std::string beginning = inUtf8(text.substr(0, kSampleBytes));
    if (isOneObject(beginning))
        return false;
    return readLog({{"log", beginning}}).has_value();
}

/// Turns the files into UTF-8 with one object per line, and returns the remarks about encodings that were guessed.
static std::vector<Text> decode(std::vector<LogFile>& files, const LogReading& how) {
    for (LogFile& file : files) {
        if (needsDecoding(file.text))
            file.text = inUtf8(file.text);
        joinIndentedObjects(file.text);
    }
    std::vector<Text> remarks;
    if (std::any_of(files.begin(), files.end(), [](const LogFile& file) { return file.isEncodingGuessed; }))
        remarks.emplace_back(kReadAsGbk);
    if (how.isMappingEncodingGuessed)
        remarks.emplace_back(QT_TRANSLATE_NOOP(
            "text", "The .raftmap file was read as GBK, which is a guess. If it does not fit, save it as UTF-8."));
    return remarks;
}

/// Adds the runs of the wanted group; an error if the book has none.
static std::expected<LogContent, std::vector<Error>> withRuns(LogContent content, LogBook&& book,
                                                              const LogReading& how) {
    const bool hasLines = !book.lines.empty();
    content.damaged = std::move(book.damaged);
    content.groups = groupsIn(book);
    const std::string group = how.group.empty() && !content.groups.empty() ? content.groups.front() : how.group;
    std::erase(content.groups, "");
    content.runs = runsIn(std::move(book), group);
    if (content.runs.empty() && !how.group.empty() && hasLines)
        return std::unexpected(std::vector<Error>{
            {{},
             {QT_TRANSLATE_NOOP("text", "there is no group %1"), {how.group}},
             content.groups.empty() ? Text(QT_TRANSLATE_NOOP("text", "the log names none"))
                                    : Text{QT_TRANSLATE_NOOP("text", "allowed: %1"), {listOf(content.groups)}}}});
    if (content.runs.empty())
        return std::unexpected(std::vector<Error>{
            {{},
             kSaysNothing,
             QT_TRANSLATE_NOOP("text", "allowed: lines with {\"server\": 1, \"currentTerm\": 3, …}, or text that you "
                                       "explain with “Log format…” in the window")}});
    if (content.groups.size() > 1 && how.group.empty())
        content.remarks.push_back({QT_TRANSLATE_NOOP("text", "Of %1 groups, only the largest was checked: %2."),
                                   {number(content.groups.size()), group}});
    return content;
}

static std::expected<LogContent, std::vector<Error>>
askingForRawLog(std::expected<LogContent, std::vector<Error>> content) {
    if (!content) {
        if (Error& error = content.error().front(); saysNothing(error))
            error = {{}, kAsksForRawLog, {}};
        return content;
    }
    content->remarks.emplace_back(kAsksForRawLog);
    for (LogRun& run : content->runs)
        run.isWrapped = true;
    return content;
}

std::expected<LogContent, std::vector<Error>> readLog(std::vector<LogFile> files, const LogReading& how) {
    if (std::any_of(files.begin(), files.end(), [](const LogFile& file) { return isTesterPage(file.text); }))
        return readWithTesterPages(std::move(files), how);
    LogContent content{.remarks = decode(files, how)};
    std::unique_ptr<LineReader> reader;
    if (how.mapping) {
        reader = readerOfMapping(*how.mapping);
        content.form = "mapping";
    } else if (files.size() == 1 && hasEvents(files.front().text)) {
        return eventsIn(files.front().text, how);
    } else {
        const LogForm& form = formOf(files);
        reader = form.make();
        content.form = form.id;
    }
    reader->study(files);
    LogBook book;
    book.keepsText = how.keepsText;
    bool isStopped = false;
    std::size_t done = 0;
    const auto mayContinue = [&](std::size_t line) {
        isStopped = line % kLinesPerProgressCheck == 0 && how.keepReading && !how.keepReading(done + line);
        return !isStopped;
    };
    for (std::size_t i = 0; i < files.size() && !isStopped; ++i)
        done += read(*reader, files[i].name, i, files[i].text, book, mayContinue);
    reader->finish(book);
    reader.reset();
    if (isStopped)
        return std::unexpected(std::vector<Error>{whatWasStopped(done)});
    if (!book.findings.problems.empty())
        return std::unexpected(std::move(book.findings.problems));
    countLines(files, book, content);
    if (how.countsKinds)
        content.kinds = kindsIn(files, book);
    const bool isWrapped = book.isText && std::any_of(files.begin(), files.end(),
                                                      [](const LogFile& file) { return hasWrappedColumns(file.text); });
    files.clear();
    auto whole = withRuns(std::move(content), std::move(book), how);
    return isWrapped ? askingForRawLog(std::move(whole)) : std::move(whole);
}

} // namespace raft
