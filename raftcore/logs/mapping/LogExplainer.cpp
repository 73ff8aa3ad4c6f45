// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/mapping/LogExplainer.h"

#include "raftcore/files/ScenarioFileNames.h"
#include "raftcore/logs/formats/IndentedJson.h"
#include "raftcore/logs/lines/LineReader.h"
#include "raftcore/logs/mapping/LineExpression.h"
#include "raftcore/simulation/actions/GuestActions.h"
#include "raftcore/values/Letters.h"

#include <algorithm>
#include <set>

// Corrections change only the mapping: each row shows the mapping's reading of its example. The wording is in
// LineTable.cpp.

namespace raft {

/// How many rows are shown at first, whatever they say, and how many are added each time.
static constexpr std::size_t kFirstKinds = 30;
static constexpr std::size_t kMoreKinds = 100;

/// A mapping that delegates all lines to a format. Corrected lines must count time and entries as that format does.
static LogMapping mappingOver(const std::string& form) {
    const LogMapping* builtIn = builtInMapping(form);
    const LogMapping model = builtIn ? *builtIn : LogMapping();
    return {.time = model.time,
            .unit = model.unit,
            .run = model.run,
            .isFileServer = model.isFileServer,
            .countsFromZero = model.countsFromZero,
            .roles = model.roles,
            .otherwise = formNamed(form) ? form : "states"};
}

LogExplainer::LogExplainer(std::vector<LogFile> files, const LogReading& how)
    : files_(std::move(files))
    , hadMapping_(how.mapping.has_value()) {
    names_ = distinctNames(files_);
    for (LogFile& file : files_) {
        joinIndentedObjects(file.text);
        const std::string_view part = explainedPartOf(file.text, files_.size());
        isCut_ = isCut_ || part.size() < file.text.size();
        file.text = std::string(part);
        forEachLine(file.text, [this](std::size_t, std::string_view line) {
            lines_ += hasWords(line) ? 1 : 0;
            return true;
        });
    }
    if (how.mapping) {
        mapping_ = *how.mapping;
    } else {
        const auto content = readLog(files_);
        mapping_ = mappingOver(content ? content->form : "words");
    }
    for (LineTemplate& each : templatesIn(files_)) {
        // Role numbers that the generic reader has worked out stay valid in a corrected row.
        if (mapping_.otherwise == "words")
            mapping_.roles.merge(each.roles);
        templates_.push_back(withAllWords(std::move(each)));
    }
    kinds_.resize(templates_.size());
    readAgain();
    // The first meaningful row makes the best example.
    const auto first =
        std::find_if(kinds_.begin(), kinds_.end(), [this](const Kind& each) { return !fieldsOf(each).empty(); });
    choose(first == kinds_.end() ? 0 : static_cast<std::size_t>(first - kinds_.begin()));
}

/// Determines what each template says: by the first expression that matches its example, or else by the generic reader.
void LogExplainer::readKinds() {
    for (std::size_t i = 0; i < kinds_.size(); ++i)
        kinds_[i] = {templates_[i], {}, {}, kinds_[i].isShown || i < kFirstKinds};
    std::string form;
    for (const LogMapping* mapping = &mapping_; mapping; mapping = builtInMapping(form)) {
        form = mapping->otherwise == mapping->id ? std::string() : mapping->otherwise;
        for (std::size_t i = 0; i < mapping->lines.size(); ++i) {
            const MappedLine& line = mapping->lines[i];
            const auto pattern = TextPattern::compile(line.match);
            for (Kind& kind : kinds_) {
                if (!pattern || !kind.expression.empty() || !markGroups(kind.read, *pattern))
                    continue;
                kind.read.says = line.says;
                kind.expression = line.match;
                kind.own = mapping == &mapping_ ? std::optional(i) : std::nullopt;
            }
        }
    }
    hasOwnReader_ = !form.empty() && form != "words";
    for (Kind& kind : kinds_) {
        if (kind.expression.empty() && form != "words") {
            kind.read.says.clear();
            for (TemplateWord& each : kind.read.words)
                each.field.clear();
        }
        kind.isShown = kind.isShown || !fieldsOf(kind).empty();
    }
}

void LogExplainer::readAgain() {
    auto content = readLog(files_, {{}, needsMapping() ? std::optional(mapping_) : std::nullopt, {}});
    runs_.clear();
    steps_.clear();
    run_ = 0;
    understood_ = content ? content->understood : 0;
    problem_ = content || content.error().front().where.empty() ? std::nullopt : std::optional(content.error().front());
    for (std::size_t i = 0; content && i < content->runs.size(); ++i) {
        Run& run = runs_.emplace_back(Run{std::move(content->runs[i]), {}, {}});
        run.verdict = judge(run.log, names_);
        for (std::size_t step = 0; step < run.log.places.size(); ++step)
            steps_[run.log.places[step]] = {i, step};
    }
    readKinds();
    seekExample();
}

/// Shows the run just after the chosen example, or after the last line before it that says something.
void LogExplainer::seekExample() {
    if (steps_.empty() || kinds_.empty())
        return showRun(0);
    auto found = steps_.upper_bound(templates_[kind_].place);
    const auto [run, step] = (found == steps_.begin() ? found : --found)->second;
    seek(run, step + 1);
}

/// A run is computed when it is shown for the first time.
void LogExplainer::seek(std::size_t run, EventIndex events) {
    run_ = run;
    std::optional<Timeline>& timeline = runs_[run].timeline;
    if (!timeline)
        static_cast<void>(judge(runs_[run].log, names_, &timeline));
    timeline->seek(events);
}

void LogExplainer::choose(std::size_t kind, std::optional<std::size_t> word) {
    if (kind >= kinds_.size())
        return;
    const std::vector<TemplateWord>& words = kinds_[kind].read.words;
    kind_ = kind;
    kinds_[kind].isShown = true;
    word_ = word && *word < words.size() ? std::optional(words[*word].begin) : std::nullopt;
    seekExample();
}

void LogExplainer::showMore() {
    std::size_t shown = 0;
    for (std::size_t i = 0; i < kinds_.size() && shown < kMoreKinds; ++i) {
        if (!std::exchange(kinds_[i].isShown, true) && ++shown == 1)
            choose(i);
    }
}

void LogExplainer::showRun(std::size_t run) {
    if (run >= runs_.size())
        return;
    const std::vector<WrongStep>& wrong = runs_[run].verdict.wrong;
    seek(run, wrong.empty() ? runs_[run].log.places.size() : wrong.front().step + 1);
}

std::optional<std::size_t> LogExplainer::word() const {
    for (std::size_t i = 0; word_ && i < kinds_[kind_].read.words.size(); ++i) {
        if (kinds_[kind_].read.words[i].end > *word_)
            return i;
    }
    return std::nullopt;
}

/// The fields that the run took directly from a line, without inference; nothing if the run has no step for it.
LogExplainer::Fields LogExplainer::fieldsAt(const LogPlace& place) const {
    const auto found = steps_.find(place);
    if (found == steps_.end())
        return {};
    const LogRun& run = runs_[found->second.first].log;
    const auto* step = run.trace.steps[found->second.second].action.as<action::Observe>();
    if (!step || step->server == 0 || step->server > run.names.size())
        return {};
    Fields fields{{"server", run.names[step->server - 1]}};
    const KnownState& state = step->what->state;
    const auto isSaid = [step](std::uint8_t bit) { return (step->what->parts() & ~step->what->follows & bit) != 0; };
    if (isSaid(part::kRole))
        fields["role"] = roleNames()[static_cast<std::size_t>(*state.role)];
    if (isSaid(part::kCurrentTerm))
        fields["currentTerm"] = number(*state.currentTerm);
    if (isSaid(part::kVotedFor) && *state.votedFor != 0 && *state.votedFor <= run.names.size())
        fields["votedFor"] = run.names[*state.votedFor - 1];
    if (isSaid(part::kCommitIndex))
        fields["commitIndex"] = number(*state.commitIndex);
    return fields;
}

/// The role that a word stands for; empty if unknown.
std::string LogExplainer::roleOf(const std::string& word) const {
    const LogMapping* builtIn = builtInMapping(mapping_.otherwise);
    const auto& roles = builtIn && mapping_.roles.count(word) == 0 ? builtIn->roles : mapping_.roles;
    const auto own = roles.find(word);
    const auto role = roleNamedIn(own == roles.end() ? word : own->second);
    return role ? roleNames()[static_cast<std::size_t>(*role)] : "";
}

/// What the example of a template says, by field; nothing if it says nothing. The server is missing if it is unknown.
LogExplainer::Fields LogExplainer::fieldsOf(const Kind& kind) const {
    Fields reported = fieldsAt(kind.read.place);
    if (hasOwnReader_ && kind.expression.empty())
        return reported;
    Fields fields = kind.read.says;
    for (const TemplateWord& each : kind.read.words) {
        if (!each.field.empty())
            fields[each.field] = printable(wordText(kind.read, each));
    }
    if (const auto role = fields.find("role"); role != fields.end())
        role->second = roleOf(role->second);
    if (const auto server = fields.find("server"); server != fields.end() && server->second == "auto")
        fields.erase(server);
    // The generic reader knows the server of many lines that otherwise say nothing.
    if (!kind.own && fields.size() == fields.count("server") + fields.count("group") + fields.count("time"))
        return {};
    if (!fields.empty() && reported.count("server") != 0)
        fields.emplace("server", reported["server"]);
    return fields;
}

/// The words that the lines of the chosen row use for roles.
std::vector<std::string> LogExplainer::roleWords() const {
    constexpr std::size_t kMostRoleWords = 6;
    const Kind& kind = kinds_[kind_];
    if (std::none_of(kind.read.words.begin(), kind.read.words.end(),
                     [](const TemplateWord& each) { return each.field == "role"; }))
        return {};
    const auto pattern =
        TextPattern::compile(kind.expression.empty() ? expressionFor(kind.read, templates_) : kind.expression);
    std::set<std::string> words;
    std::vector<std::string_view> groups;
    for (std::size_t file = 0; pattern && file < files_.size(); ++file) {
        forEachLine(files_[file].text, [&](std::size_t, std::string_view text) {
            const bool isFound = pattern->find(text, groups) != std::string_view::npos;
            for (std::size_t i = 0; isFound && i < groups.size() && words.size() < kMostRoleWords; ++i) {
                if (pattern->names()[i] == "role" && !groups[i].empty())
                    words.emplace(groups[i]);
            }
            return words.size() < kMostRoleWords;
        });
    }
    return {words.begin(), words.end()};
}

/// Assigns a field to the chosen word, or only to its number: in "T3", and in "S1" if other lines say "1".
void LogExplainer::markWord(LineTemplate& kind, const std::string& field) {
    std::size_t at = word().value_or(0);
    // A click on the "S" of "S1" means the number.
    if (!field.empty() && field != "role" && !kind.words[at].varies && at + 1 < kind.words.size() &&
        kind.words[at + 1].begin == kind.words[at].end && kind.words[at + 1].varies)
        ++at;
    const TemplateWord chosen = kind.words[at];
    for (TemplateWord& each : kind.words) {
        if (each.field == field || each.begin == chosen.begin)
            each.field.clear();
    }
    const std::string_view text = wordText(kind, chosen);
    const auto isServer = [this](std::string_view name) {
        return std::any_of(runs_.begin(), runs_.end(), [name](const Run& run) {
            return std::find(run.log.names.begin(), run.log.names.end(), name) != run.log.names.end();
        });
    };
    const std::size_t end = text.find_last_of("0123456789") + 1;
    const std::size_t begin = end == 0 ? 0 : text.find_last_not_of("0123456789", end - 1) + 1;
    const bool isName = field == "server" || field == "votedFor" || field == "leader";
    const bool isNumbered = end == text.size() && !isServer(text) && text != "-1" &&
                            (isServer(text.substr(begin)) || (begin == 1 && lowerCase(text[0]) == 's'));
    const bool isNumber = isName ? isNumbered : end != 0 && !field.empty() && field != "role" && field != "group";
    word_ = chosen.begin + (isNumber ? begin : 0);
    markStretch(kind, *word_, isNumber ? chosen.begin + end : chosen.end, field);
    kind.says.erase(field);
}

void LogExplainer::take(const std::string& choice) {
    std::optional<LineChoice> taken;
    for (const LineQuestion& question : questions([](const std::string& words) { return words; })) {
        for (const LineChoice& each : question.choices)
            taken = each.id == choice ? each : taken;
    }
    if (!taken)
        return;
    const std::string value = choice.substr(choice.rfind(':') + 1);
    if (value == "undo") {
        mapping_.lines.erase(mapping_.lines.begin() + static_cast<std::ptrdiff_t>(kinds_[kind_].own.value_or(0)));
        return readAgain();
    }
    LineTemplate kind = kinds_[kind_].read;
    if (choice.starts_with("word:")) {
        markWord(kind, value);
    } else if (choice.starts_with("role:")) {
        const std::string text = roleWords()[leadingNumber(choice.substr(choice.find(':') + 1))];
        if (value.empty())
            mapping_.roles.erase(text);
        else
            mapping_.roles[text] = value;
        if (kinds_[kind_].own)
            return readAgain();
    } else {
        const std::string field = roleNamedIn(value) ? "role" : "kind";
        std::erase_if(kind.says,
                      [&](const auto& each) { return value.empty() || each.first == "role" || each.first == "kind"; });
        for (TemplateWord& each : kind.words) {
            if (value.empty() || each.field == field)
                each.field.clear();
        }
        // A second click undoes the choice.
        if (!value.empty() && !taken->isChosen)
            kind.says[field] = value;
    }
    correct(std::move(kind));
}

/// Makes the lines of the chosen row say what this template says.
void LogExplainer::correct(LineTemplate kind) {
    // A hand-written expression may match other lines too, so it is kept, after the new one.
    const Kind& before = kinds_[kind_];
    const bool replaces = before.own && before.expression == expressionFor(before.read, templates_);
    // Split the words as the expression will match them, so that the next correction recognizes the expression.
    std::string match = expressionFor(kind, templates_);
    LineTemplate found = templates_[kind_];
    if (const auto pattern = TextPattern::compile(match); pattern && markGroups(found, *pattern))
        match = expressionFor(found, templates_);
    keep({std::move(match), std::move(kind.says)}, replaces);
}

/// Puts the line for the chosen row into the mapping, and reads the log with it.
void LogExplainer::keep(MappedLine line, bool replaces) {
    if (const auto server = line.says.find("server"); server != line.says.end() && server->second == "auto")
        line.says.erase(server);
    const bool hasGroup = line.match.find("(?<") != std::string::npos;
    const bool hasServer = line.match.find("(?<server>") != std::string::npos || mapping_.isFileServer;
    if (!hasServer && (hasGroup || !line.says.empty()))
        line.says.emplace("server", "auto");
    if (const auto own = kinds_[kind_].own; own && replaces)
        mapping_.lines[*own] = std::move(line);
    else
        mapping_.lines.insert(mapping_.lines.begin(), std::move(line));
    readAgain();
}

Expected<void> LogExplainer::setExpression(const std::string& expression) {
    const auto alone = readMapping(writeMapping({.lines = {{expression, {}}}}));
    if (!alone)
        return failure({}, alone.error().front().problem, alone.error().front().allowed);
    const auto pattern = TextPattern::compile(expression);
    std::vector<std::string_view> groups;
    if (expression.empty() || kinds_.empty() || !pattern ||
        pattern->find(templates_[kind_].example, groups) == std::string_view::npos)
        return failure({}, QT_TRANSLATE_NOOP("text", "this expression does not match the example"));
    keep({expression, kinds_[kind_].read.says}, true);
    return {};
}

/// True if a mapping fits these lines: at least half of its expressions match one.
static bool fits(const LogMapping& mapping, const std::vector<LogFile>& files) {
    const auto found = std::count_if(mapping.lines.begin(), mapping.lines.end(), [&](const MappedLine& line) {
        const auto isIn = [&line](const LogFile& file) {
            return matchesAnyLine(line.match, std::string_view(file.text).substr(0, kMostExplained));
        };
        return !line.match.empty() && std::any_of(files.begin(), files.end(), isIn);
    });
    return found > 0 && 2 * static_cast<std::size_t>(found) >= mapping.lines.size();
}

std::expected<LogReading, std::vector<Error>> readingOf(const std::vector<LogFile>& files, const std::string& mapping,
                                                        const std::vector<std::string>& kept) {
    if (!mapping.empty())
        return readMapping(mapping).transform([](LogMapping read) { return LogReading{{}, std::move(read), {}}; });
    for (const std::string& each : kept) {
        auto read = readMapping(each);
        if (read && fits(*read, files))
            return LogReading{{}, std::move(*read), {}};
    }
    return LogReading();
}

} // namespace raft
