// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/ScenarioFileNames.h"
#include "raftcore/logs/formats/JsonLine.h"
#include "raftcore/logs/lines/LineReader.h"
#include "raftcore/logs/lines/LogTime.h"
#include "raftcore/values/Letters.h"

#include <algorithm>
#include <array>
#include <utility>

// Reads our own format: one object per line, with the state of a server or what happened to it.

namespace raft {

namespace {

/// The fields that mark a line as a server's state.
constexpr std::array<std::string_view, 9> kStateFields{
    "role", "kind", "currentTerm", "votedFor", "commitIndex", "lastApplied", "log", "entries", "lastLogIndex"};

bool hasWord(const JsonPiece& object, const char* name, std::string_view word) {
    const JsonPiece* field = object.find(name);
    return field && field->word() == word;
}

bool isStateObject(const JsonPiece& object) {
    const JsonPiece* server = object.find("server");
    // An action of a scenario has such fields, too.
    return server && !server->isObject() && !server->isList() && !object.find("do") &&
           std::any_of(kStateFields.begin(), kStateFields.end(),
                       [&object](std::string_view field) { return object.find(field); });
}

/// True for a client's request or its answer. Events of our own runs have such a field, too.
bool isClientObject(const JsonPiece& object) {
    return object.given("client") && !object.find("event") && (object.find("command") || object.find("answer"));
}

/// True if a text begins an object about a server.
bool beginsAsState(std::string_view text) {
    const std::size_t begin = text.find('{');
    const auto has = [&](std::string_view name) { return text.find(name, begin) != std::string_view::npos; };
    return has("\"server\"") || has("\"Server\"") || has("\"commitIndex\"") || has("\"currentTerm\"");
}

class StateLines final : public LineReader {
public:
    void read(LogBook& book) override {
        book_ = &book;
        json_.findings = &book.findings;
        const std::size_t before = book.findings.problems.size();
        std::string_view rest = book.content;
        const bool hasObject = json_.take(rest);
        if (hasObject) {
            const auto skipped = static_cast<std::size_t>(json_.object().text.data() - book.content.data());
            if (skipped > 0 && beginsAsState(book.content.substr(0, skipped)))
                book.damaged.push_back(book.place);
            readObject(json_.object());
            // One line can hold a list of objects.
            while (rest.starts_with(',') && json_.take(rest))
                readObject(json_.object());
        } else if (beginsAsState(rest)) {
            book.damaged.push_back(book.place);
        } else if (rest.find("Test (") != std::string_view::npos) {
            book.addTitle(rest);
        }
        book.placeProblems(before);
    }

private:
    void readObject(const JsonPiece& object) {
        if (hasWord(object, "format", "raftarium-trace")) {
            readHeader(object);
            book_->markUnderstood(book_->place);
        } else if (hasWord(object, "kind", "run")) {
            book_->isRunOver = true;
            book_->markUnderstood(book_->place);
            if (const JsonPiece* title = object.find("title"); title && title->isText())
                book_->addTitle(json_.text(title).value_or(""));
        } else if (auto links = linksIn(object)) {
            book_->add({.time = timeOf(object),
                        .group = nameIn(object.find("group")).value_or(""),
                        .links = std::move(*links)});
        } else if (isClientObject(object)) {
            readClient(object);
        } else if (isStateObject(object)) {
            readLine(object);
        }
    }

    /// A server's name: a number or a string. −1 and an empty string mean none.
    std::optional<std::string> nameIn(const JsonPiece* piece) {
        if (!piece)
            return std::nullopt;
        if (piece->isNull() || piece->text == "-1")
            return "";
        if (piece->isText())
            return printable(json_.text(piece).value_or(""));
        if (piece->digits)
            return std::string(piece->text);
        // Some libraries write every number with a decimal point.
        std::string_view decimals = piece->text;
        const std::string_view whole = takeUntil(decimals, '.');
        if (numberIn(whole.substr(whole.starts_with('-') ? 1 : 0)) &&
            decimals.find_first_not_of('0') == std::string_view::npos)
            return std::string(whole == "-1" ? "" : whole);
        refuse(*piece, QT_TRANSLATE_NOOP("text", "allowed: a server's number or name, or null"));
        return std::nullopt;
    }

    void refuse(const JsonPiece& piece, const Text& allowed) {
        json_.slowly(piece, [&allowed](const JsonValue& value) { value.refuse(allowed); });
    }

    [[nodiscard]] std::optional<Time> timeOf(const JsonPiece& object) const {
        const JsonPiece* time = object.find("time");
        if (!time)
            return std::nullopt;
        const auto whole = time->digits ? time->digits : numberIn(time->text);
        return timeIn(whole ? Json(*whole) : time->isText() ? Json(time->word()) : time->json(), unit_);
    }

    void readHeader(const JsonPiece& object) {
        if (const JsonPiece* servers = object.find("servers")) {
            json_.slowly(*servers, [](const JsonValue& value) { return value.items(kMaximumServers).size(); });
            for (const JsonPiece& each : *servers) {
                if (auto name = nameIn(&each); name && !name->empty())
                    book_->servers.push_back(std::move(*name));
            }
        }
        if (const JsonPiece* base = object.find("indexBase"))
            book_->countsFromZero = json_.count(base, 0, 1) == 0U;
        if (const auto position = json_.name(object.find("unit"), timeUnitNames()))
            unit_ = nanosecondsOf(*position);
    }

    /// What a line reports about the network. Other programs may use these words for something else.
    std::optional<SaidLinks> linksIn(const JsonPiece& object) {
        const JsonPiece* kind = object.find("kind");
        const std::string_view word = kind ? kind->word() : "";
        const bool hasEnds = (word == "cut" || word == "heal") && object.find("from") && object.find("to");
        const JsonPiece* groups = word == "partition" ? object.find("groups") : nullptr;
        if (!hasEnds && !groups && word != "healAll")
            return std::nullopt;
        SaidLinks links;
        const auto add = [&](const JsonPiece& server) {
            if (auto name = nameIn(&server); name && !name->empty())
                links.groups.back().push_back(std::move(*name));
        };
        if (hasEnds) {
            links = {word == "cut" ? SaidLinks::Kind::cut : SaidLinks::Kind::heal,
                     {{}},
                     json_.boolean(object.find("oneWay")).value_or(false)};
            add(*object.find("from"));
            add(*object.find("to"));
            return links.groups.front().size() == 2 ? std::optional(std::move(links)) : std::nullopt;
        }
        if (groups && json_.isList(groups)) {
            for (const JsonPiece& group : *groups) {
                if (!json_.isList(&group))
                    break;
                links.groups.emplace_back();
                for (const JsonPiece& server : group)
                    add(server);
            }
        }
        return links;
    }

    void readClient(const JsonPiece& object) {
        LogLine line;
        line.time = timeOf(object);
        ClientLine said;
        said.client = nameIn(object.find("client")).value_or("");
        if (const JsonPiece* call = object.find("call"))
            said.call = onOneLine(call->json());
        if (const JsonPiece* answer = object.find("answer")) {
            said.isRefused = answer->text == "false";
            if (!answer->isNull())
                said.answer = printable(answer->isText() ? json_.text(answer).value_or("") : onOneLine(answer->json()));
        } else if (const JsonPiece* command = object.find("command")) {
            if (const auto words = json_.text(command))
                said.question = callIn(*words);
            if (!said.question)
                refuse(*command,
                       QT_TRANSLATE_NOOP("text", "allowed: get, set, append or cas, with a key and its values"));
        }
        line.client = std::move(said);
        book_->add(std::move(line));
    }

    void readLine(const JsonPiece& object) {
        LogLine line;
        line.server = nameIn(object.find("server")).value_or("");
        line.time = timeOf(object);
        if (auto text = json_.text(object.given("text")); text && book_->keepsText)
            line.text = std::move(*text);
        if (auto group = nameIn(object.find("group")))
            line.group = std::move(*group);
        if (const JsonPiece* role = object.given("role")) {
            const auto position = role->among(roleNames());
            line.state.role = position ? static_cast<Role>(*position) : roleNamedIn(role->word());
            if (!line.state.role)
                refuse(*role, {QT_TRANSLATE_NOOP("text", "allowed: %1"), {listOf(roleNames())}});
        }
        line.state.currentTerm = json_.count(object.given("currentTerm"));
        line.state.commitIndex = indexIn(object.given("commitIndex"));
        line.state.lastApplied = indexIn(object.given("lastApplied"));
        line.votedFor = nameIn(object.find("votedFor"));
        // Ignore other programs' values for this field.
        if (const JsonPiece* kind = object.find("kind"))
            line.kind = static_cast<LineKind>(kind->among(lineKindNames()).value_or(0));
        if (json_.boolean(object.given("stopped")).value_or(false))
            line.kind = LineKind::stop;
        readLog(object, line);
        if (const JsonPiece* message = object.given("message"))
            readMessageOf(*message, line);
        if (!line.server.empty())
            book_->add(std::move(line));
    }

    /// An index; −1 says that the log counts from 0.
    std::optional<Index> indexIn(const JsonPiece* piece) {
        if (!piece || piece->text != "-1")
            return json_.count(piece);
        book_->countsFromZero = true;
        return kBeforeFirst;
    }

    void readLog(const JsonPiece& object, LogLine& line) {
        const JsonPiece* log = object.find("log");
        const JsonPiece* entries = log ? log : object.find("entries");
        if (!entries) {
            if (const Index last = json_.count(object.given("lastLogIndex")).value_or(0); last != 0) {
                line.log = LogEnding{last - 1, {{json_.count(object.given("lastLogTerm")).value_or(0), {}}}};
                line.isSnapshot = true;
            }
            return;
        }
        const Index before = json_.count(object.given("prevLogIndex")).value_or(0);
        const JsonPiece* snapshot = object.given("snapshot");
        const Index covered = snapshot ? json_.count(snapshot->find("lastIncludedIndex")).value_or(0) : 0;
        if (before > covered) {
            line.log = LogEnding{before, json_.entries(entries)};
            return;
        }
        whole_.follow({}, false);
        if (covered != 0) {
            whole_.extend(Entry(), covered - 1);
            whole_.extend(Entry{json_.count(snapshot->find("lastIncludedTerm")).value_or(0), {}}, covered);
            line.isSnapshot = true;
        }
        if (json_.isList(entries)) {
            Index index = covered;
            for (auto each = entries->begin(); each != entries->end(); ++each) {
                auto following = each;
                ++following;
                ++index;
                // Most entries have the same term as the next one.
                const bool isRepeated =
                    following != entries->end() && (*each).digits && (*each).digits == (*following).digits;
                if (!isRepeated && book_->findings.problems.size() < kMaximumProblems)
                    whole_.extend(json_.entry(*each), index);
            }
        }
        Shared<SaidLog>& last = logs_[line.server];
        if (!last || *last != whole_)
            last = Shared<SaidLog>(whole_);
        line.wholeLog = last;
    }

    /// A message between servers, with the paper's fields. Those that Raft does not know are left out.
    void readMessageOf(const JsonPiece& object, LogLine& line) {
        auto message = object.find("from") && object.find("to") ? json_.message(object) : std::nullopt;
        if (!message)
            return;
        const JsonPiece* id = object.find("id");
        SaidMessage said{id ? std::string(id->text) : "", nameIn(object.find("from")).value_or(""),
                         nameIn(object.find("to")).value_or(""), std::move(*message)};
        if (said.from.empty() || said.to.empty())
            return;
        line.message = std::move(said);
        if (line.kind == LineKind::state)
            line.kind = LineKind::deliver;
    }

    LogBook* book_ = nullptr;
    JsonLine json_;
    Time unit_ = 1'000;
    /// The log in the current line, and the one that each server reported last.
    SaidLog whole_;
    std::map<std::string, Shared<SaidLog>> logs_;
};

} // namespace

std::string plainName(std::string_view name) {
    std::string plain;
    for (const char c : name) {
        if (c != '_' && c != '-' && c != ' ')
            plain += lowerCase(c);
    }
    return plain;
}

std::optional<Role> roleNamedIn(std::string_view word) {
    std::string plain = plainName(word);
    if (plain.starts_with("state"))
        plain.erase(0, 5);
    const std::vector<const char*>& names = roleNames();
    for (std::size_t i = 0; i < names.size(); ++i) {
        if (plain == plainName(names[i]))
            return static_cast<Role>(i);
    }
    return std::nullopt;
}

std::unique_ptr<LineReader> readerOfStates() { return std::make_unique<StateLines>(); }

} // namespace raft
