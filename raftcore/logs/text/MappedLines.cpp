// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/text/MappedLines.h"

#include "raftcore/logs/lines/LineReader.h"
#include "raftcore/logs/lines/LogTime.h"

#include <algorithm>
#include <array>
#include <utility>

// The first expression that matches a line wins.

namespace raft {

/// The fields, in the order of their names below.
enum class MappedField : std::uint8_t {
    server,
    name,
    group,
    time,
    role,
    currentTerm,
    termOf,
    votedFor,
    commitIndex,
    lastApplied,
    lastLogIndex,
    lastLogTerm,
    kind,
    type,
    from,
    to,
    term,
    voteGranted,
    applied,
    leader,
    candidateLogIndex,
    candidateLogTerm,
};

namespace {

constexpr std::size_t kMappedFields = 22;
/// Longer lines print whole logs after their actual message.
constexpr std::size_t kMostMatched = 4'000;

std::optional<TextPattern> compiled(const std::string& expression) {
    auto pattern = expression.empty() ? Expected<TextPattern>(failure({}, {})) : TextPattern::compile(expression);
    return pattern ? std::optional(std::move(*pattern)) : std::nullopt;
}

/// The position of a name in a list; nothing if it is not there.
template <typename Position>
std::optional<Position> placeAmong(const std::vector<const char*>& names, std::string_view name) {
    const auto found = std::find(names.begin(), names.end(), name);
    return found == names.end() ? std::nullopt : std::optional(static_cast<Position>(found - names.begin()));
}

auto fieldNamed(std::string_view name) { return placeAmong<MappedField>(mappedFieldNames(), name); }

} // namespace

/// What a line says, by field, as views into the line or the mapping.
struct MappedLines::Said {
    std::array<std::string_view, kMappedFields> values{};

    std::string_view& operator[](MappedField field) { return values[static_cast<std::size_t>(field)]; }
    std::string_view operator[](MappedField field) const { return values[static_cast<std::size_t>(field)]; }
    [[nodiscard]] bool has(MappedField field) const { return !(*this)[field].empty(); }
    [[nodiscard]] std::optional<std::uint64_t> count(MappedField field) const { return numberIn((*this)[field]); }
    [[nodiscard]] LogEnd end(MappedField index, MappedField term) const {
        return {count(index).value_or(0), count(term).value_or(0)};
    }
};

/// An expression, and the field of each of its groups.
struct MappedLines::Compiled {
    std::string expression;
    TextPattern pattern;
    std::vector<std::optional<MappedField>> fields;
    std::vector<std::pair<MappedField, std::string>> says;
};

MappedLines::MappedLines(LogMapping mapping)
    : mapping_(std::move(mapping))
    , time_(compiled(mapping_.time))
    , run_(compiled(mapping_.run)) {
    for (const MappedLine& line : mapping_.lines) {
        auto pattern = compiled(line.match);
        if (!pattern)
            continue;
        Compiled& each = lines_.emplace_back(Compiled{line.match, std::move(*pattern), {}, {}});
        for (const std::string& name : each.pattern.names())
            each.fields.push_back(fieldNamed(name));
        for (const auto& [name, value] : line.says) {
            if (const auto field = fieldNamed(name))
                each.says.emplace_back(*field, value);
        }
    }
    if (const auto unit = placeAmong<std::size_t>(timeUnitNames(), mapping_.unit))
        unit_ = nanosecondsOf(*unit);
}

MappedLines::~MappedLines() = default;

MappedLines::Said MappedLines::saidBy(const Compiled& line) const {
    Said said;
    for (const auto& [field, value] : line.says)
        said[field] = value;
    for (std::size_t i = 0; i < groups_.size(); ++i) {
        if (line.fields[i] && !groups_[i].empty())
            said[*line.fields[i]] = groups_[i];
    }
    return said;
}

bool MappedLines::find(LogBook& book) {
    const std::string_view line = book.content.substr(0, kMostMatched);
    for (found_ = 0; found_ < lines_.size(); ++found_) {
        // A list of members can give the name of each, and the same line can report more.
        for (std::size_t at = 0, end = 0; at < line.size(); at += std::max<std::size_t>(end, 1)) {
            end = lines_[found_].pattern.find(line.substr(at), groups_);
            if (lines_[found_].pattern.hasGivenUp()) {
                book.findings.add(
                    "line " + number(book.place.line),
                    {QT_TRANSLATE_NOOP("text", "the expression “%1” is too slow"), {lines_[found_].expression}},
                    QT_TRANSLATE_NOOP("text", "allowed: one without a repetition inside a repetition"));
                lines_.clear();
                return false;
            }
            if (end == std::string_view::npos)
                break;
            const Said said = saidBy(lines_[found_]);
            if (said.has(MappedField::name))
                book.markUnderstood(book.place);
            if (!said.has(MappedField::name) || !said.has(MappedField::server))
                return true;
            book.names[printable(said[MappedField::server])] = printable(said[MappedField::name]);
        }
    }
    return false;
}

bool MappedLines::endsRun(std::string_view line) {
    return run_ && run_->find(line.substr(0, kMostMatched), groups_) != std::string_view::npos;
}

std::optional<LogLine> MappedLines::take(LogBook& book, const std::string& source, const std::string& speaker) {
    const Said said = saidBy(lines_[found_]);
    LogLine line;
    line.server = said[MappedField::server] == "auto"                       ? speaker
                  : mapping_.isFileServer && !said.has(MappedField::server) ? source
                                                                            : printable(said[MappedField::server]);
    if (std::exchange(namelessFile_, book.place.file) != book.place.file)
        nameless_.clear();
    if (said.has(MappedField::name))
        nameless_ = printable(said[MappedField::name]);
    if (!nameless_.empty() && !line.server.empty())
        book.names.try_emplace(line.server, std::exchange(nameless_, {}));
    if (said.has(MappedField::name) || line.server.empty())
        return std::nullopt;
    line.group = printable(said[MappedField::group]);
    line.state.role = roleOf(said[MappedField::role]);
    line.isNextTerm = said[MappedField::currentTerm] == "+1";
    line.isNextCommit = said[MappedField::commitIndex] == "+1";
    line.state.currentTerm = said.count(MappedField::currentTerm);
    line.state.commitIndex = said.count(MappedField::commitIndex);
    line.state.lastApplied = said.count(MappedField::lastApplied);
    const auto serverIn = [&said](MappedField field) {
        const std::string_view name = said[field];
        return meansNobody(name) ? std::string() : printable(name);
    };
    if (said.has(MappedField::votedFor))
        line.votedFor = serverIn(MappedField::votedFor);
    // The value is a server, or the name of a field that holds one.
    line.termOf = printable(said[fieldNamed(said[MappedField::termOf]).value_or(MappedField::termOf)]);
    if (const auto last = said.count(MappedField::lastLogIndex); last && *last > 0 && *last <= kMaximumSeed) {
        line.log = LogEnding{*last - 1, {{said.count(MappedField::lastLogTerm).value_or(0), {}}}};
        line.isSnapshot = true;
    }
    line.kind = placeAmong<LineKind>(lineKindNames(), said[MappedField::kind]).value_or(LineKind::state);
    line.clue = Clue{.kind = ~static_cast<std::uint32_t>(found_),
                     .claim = line.state.role ? Claim::becomes : Claim::none,
                     .isMapped = true,
                     .other = serverIn(MappedField::leader),
                     .doesOtherLead = true,
                     .otherTerm = said.has(MappedField::term) ? said.count(MappedField::term) : line.state.currentTerm};
    if (said.count(MappedField::candidateLogIndex))
        line.clue->candidateEnd = said.end(MappedField::candidateLogIndex, MappedField::candidateLogTerm);
    takeMessage(said, line);
    line.time = timeOf(book.content.substr(0, kMostMatched));
    return line;
}

std::optional<Role> MappedLines::roleOf(std::string_view word) const {
    const auto own = mapping_.roles.find(std::string(word));
    return word.empty() ? std::nullopt : roleNamedIn(own == mapping_.roles.end() ? word : own->second);
}

void MappedLines::takeMessage(const Said& said, LogLine& line) {
    const bool arrives = line.kind == LineKind::deliver;
    const std::string_view other = said[arrives ? MappedField::from : MappedField::to];
    if (other.empty() || other == line.server || (!arrives && line.kind != LineKind::send))
        return;
    const Term term = said.count(MappedField::term).value_or(line.state.currentTerm.value_or(0));
    const std::string_view type = said[MappedField::type];
    std::optional<Message> message;
    const LogEnd end = line.clue->candidateEnd.value_or(said.end(MappedField::lastLogIndex, MappedField::lastLogTerm));
    if (type == "RequestVote")
        message = Message{0, 0, term, RequestVote{end.index, end.term}};
    else if (type == "RequestVoteReply")
        message = Message{0, 0, term, RequestVoteReply{said[MappedField::voteGranted] == "true"}};
    else if (type == "AppendEntries")
        message = Message{0, 0, term, AppendEntries{}};
    if (message)
        line.message = SaidMessage{{},
                                   arrives ? printable(other) : line.server,
                                   arrives ? line.server : printable(other),
                                   std::move(*message)};
}

std::optional<Time> MappedLines::timeOf(std::string_view line) {
    if (!time_ || time_->find(line, groups_) == std::string_view::npos)
        return std::nullopt;
    const auto time = std::find_if(groups_.begin(), groups_.end(), [](std::string_view each) { return !each.empty(); });
    if (time == groups_.end())
        return std::nullopt;
    return timeIn(numberIn(*time) ? Json(*numberIn(*time)) : Json(std::string(*time)), unit_);
}

const std::vector<const char*>& mappedFieldNames() {
    static const std::vector<const char*> names{"server",
                                                "name",
                                                "group",
                                                "time",
                                                "role",
                                                "currentTerm",
                                                "termOf",
                                                "votedFor",
                                                "commitIndex",
                                                "lastApplied",
                                                "lastLogIndex",
                                                "lastLogTerm",
                                                "kind",
                                                "type",
                                                "from",
                                                "to",
                                                "term",
                                                "voteGranted",
                                                "applied",
                                                "leader",
                                                "candidateLogIndex",
                                                "candidateLogTerm"};
    return names;
}

} // namespace raft
