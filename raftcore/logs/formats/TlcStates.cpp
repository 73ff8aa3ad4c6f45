// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/formats/JsonFields.h"
#include "raftcore/logs/lines/LineReader.h"

#include <algorithm>
#include <map>

// Reads counterexamples of the TLA+ model checker: states whose variables are functions over all servers, whatever the
// model calls them.

namespace raft {

namespace {

struct TlaPart;

/// A TLA+ value. Functions, records and sequences have parts; a sequence's parts are named "1", "2", …
struct TlaValue {
    std::string word;
    std::vector<TlaPart> parts;
};

struct TlaPart {
    std::string name;
    TlaValue value;
};

constexpr int kMostDepth = 30;

class TlaText {
public:
    explicit TlaText(std::string_view text) : rest_(text) {}

    /// The next variable and its value; nothing at the end.
    std::optional<TlaPart> next() {
        while (!rest_.empty()) {
            const std::string name = word();
            if (name.empty())
                rest_.remove_prefix(std::min<std::size_t>(1, rest_.size()));
            else if (take("|->") || take("="))
                return TlaPart{name, value(0)};
        }
        return std::nullopt;
    }

private:
    void skipSpace() { skipLeading(rest_, " \t\r\n"); }

    bool take(std::string_view sign) {
        skipSpace();
        const bool isThere = rest_.starts_with(sign);
        rest_.remove_prefix(isThere ? sign.size() : 0);
        return isThere;
    }

    /// A name, a number or a text in quotes.
    std::string word() {
        skipSpace();
        if (rest_.starts_with('"')) {
            rest_.remove_prefix(1);
            return std::string(takeUntil(rest_, '"'));
        }
        const std::size_t end = std::min(
            rest_.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-"), rest_.size());
        std::string text(rest_.substr(0, end));
        rest_.remove_prefix(end);
        return text;
    }

    TlaValue value(int depth) {
        TlaValue found;
        if (depth > kMostDepth) {
            rest_ = {};
        } else if (take("<<")) {
            items(found, ">>", depth);
        } else if (take("{")) {
            items(found, "}", depth);
        } else if (take("[")) {
            while (!rest_.empty() && !take("]")) {
                const std::string name = word();
                if (name.empty() || !take("|->")) {
                    rest_ = {};
                    break;
                }
                found.parts.push_back({name, value(depth + 1)});
                take(",");
            }
        } else if (take("(")) {
            while (!rest_.empty() && !take(")")) {
                TlaValue name = value(depth + 1);
                if (!take(":>")) {
                    // Just a value in brackets.
                    found = std::move(name);
                    continue;
                }
                found.parts.push_back({name.word, value(depth + 1)});
                take("@@");
            }
        } else {
            found.word = word();
            if (found.word.empty())
                rest_ = {};
        }
        return found;
    }

    void items(TlaValue& into, std::string_view end, int depth) {
        while (!rest_.empty() && !take(end)) {
            into.parts.push_back({number(into.parts.size() + 1), value(depth + 1)});
            take(",");
        }
    }

    std::string_view rest_;
};

/// A value as `-dumpTrace json` writes it.
TlaValue tlaValueOf(const Json& json, int depth) {
    TlaValue value;
    if (!json.is_structured())
        value.word = json.is_string() ? printable(json.get<std::string>()) : json.dump();
    else if (depth < kMostDepth)
        for (const auto& item : json.items())
            value.parts.push_back({json.is_array() ? number(value.parts.size() + 1) : printable(item.key()),
                                   tlaValueOf(item.value(), depth + 1)});
    return value;
}

class TlcStates final : public LineReader {
public:
    void begin(const std::string& /*file*/) override { file_ = {}; }

    void read(LogBook& book) override {
        const std::string_view line = book.content;
        const std::string_view words = line.substr(std::min(line.find_first_not_of(" \t"), line.size()));
        // With -tool, each state is a message with this number.
        const bool isAnnounced = std::exchange(file_.isAnnounced, line.starts_with("@!@!@STARTMSG 2217"));
        if (line.starts_with("---- MODULE "))
            file_.isModule = file_.isModule || line.find("_TTrace") != std::string_view::npos;
        if (line.starts_with("@!@!@") || line.starts_with("----") || line.starts_with("====")) {
            endState(book);
        } else if (isAnnounced || (line.starts_with("State ") && line.find(": ") != std::string_view::npos)) {
            beginState(book, (isAnnounced ? "State " : "") + printable(line));
        } else if (line.find("_TEAction |->") != std::string_view::npos) {
            beginState(book, "State " + number(++file_.states));
        } else if (file_.isModule && words.starts_with("([")) {
            file_.last.reset();
            beginState(book, "State " + number(++file_.states));
            file_.open->text = words;
        } else if (file_.isModule && line.starts_with("_inv ==")) {
            beginState(book, {});
        } else if (file_.open && file_.open->text.size() < kMostState) {
            file_.open->text.append(line).append("\n");
        } else if (line.starts_with('{') && line.find("\"state\"") != std::string_view::npos) {
            readDump(book);
        }
        if (file_.open)
            book.markUnderstood(book.place);
    }

    void end(LogBook& book) override {
        endState(book);
        if (file_.last)
            add(*file_.last, book);
    }

private:
    static constexpr std::size_t kMostState = 1'000'000;

    struct State {
        LogPlace place;
        /// Its name; empty for the invariant of a module.
        std::string words;
        std::string text{};
    };

    /// The parser's state for one file.
    struct File {
        bool isAnnounced = false;
        /// The file is the module that TLC writes next to the model, with a record for each state.
        bool isModule = false;
        std::uint64_t states = 0;
        std::optional<State> open{};
        /// The last state, with which such a module begins. It counts only if the others never come.
        std::optional<State> last{};
        /// The last reported state of each server: a TLC state covers all servers, but few change.
        std::map<std::string, std::string> reported{};
    };

    void beginState(LogBook& book, std::string words) {
        endState(book);
        file_.open = State{book.place, std::move(words)};
    }

    void endState(LogBook& book) {
        if (auto state = std::exchange(file_.open, std::nullopt); state && state->words.empty())
            file_.last = std::move(state);
        else if (state)
            add(*state, book);
    }

    /// The states are a set of pairs, each of a number and the variables.
    void readDump(LogBook& book) {
        const auto json = objectIn(book.content);
        if (!json)
            return;
        const Json* trace = fieldIn(*json, "counterexample");
        std::map<std::uint64_t, const Json*> ordered;
        for (const Json& pair : listIn(trace ? *trace : *json, "state")) {
            if (pair.is_array() && pair.size() == 2 && pair[0].is_number_unsigned())
                ordered[pair[0].get<std::uint64_t>()] = &pair[1];
        }
        for (const auto& [position, variables] : ordered)
            add(tlaValueOf(*variables, 0).parts, "State " + number(position), book);
    }

    void add(const State& state, LogBook& book) {
        std::vector<TlaPart> variables;
        TlaText text(state.text);
        while (auto variable = text.next())
            variables.push_back(std::move(*variable));
        const LogPlace place = std::exchange(book.place, state.place);
        add(variables, state.words, book);
        book.place = place;
    }

    void add(const std::vector<TlaPart>& variables, const std::string& words, LogBook& book) {
        std::map<std::string, LogLine> servers;
        for (const TlaPart& variable : variables)
            take(variable.name, variable.value, servers);
        for (auto& [name, line] : servers) {
            const std::string now = fingerprintOf(line);
            if (!line.state.role || std::exchange(file_.reported[name], now) == now)
                continue;
            line.server = name;
            line.text = words;
            book.add(std::move(line));
        }
    }

    static std::string fingerprintOf(const LogLine& line) {
        std::string text = number(std::uint64_t{line.state.role ? static_cast<std::uint64_t>(*line.state.role) : 9}) +
                           "," + number(line.state.currentTerm.value_or(0)) + "," +
                           number(line.state.commitIndex.value_or(0)) + "," + line.votedFor.value_or("-");
        for (const Entry& entry : line.log ? line.log->entries : std::vector<Entry>())
            text += "," + number(entry.term) + (entry.command() ? entry.command()->text() : "");
        return text;
    }

    static void take(const std::string& name, const TlaValue& value, std::map<std::string, LogLine>& servers) {
        const std::string plain = plainName(name);
        const auto isLike = [&plain](const char* word) { return plain.find(word) != std::string::npos; };
        const bool areRoles = !value.parts.empty() &&
                              std::all_of(value.parts.begin(), value.parts.end(),
                                          [](const auto& part) { return roleNamedIn(part.value.word).has_value(); });
        for (const auto& [server, said] : value.parts) {
            LogLine& line = servers[server];
            if (areRoles)
                line.state.role = roleNamedIn(said.word);
            else if (isLike("currentterm") || plain == "term")
                line.state.currentTerm = numberIn(said.word);
            else if (isLike("commitindex"))
                line.state.commitIndex = numberIn(said.word);
            else if (plain == "votedfor")
                line.votedFor = said.word == "Nil" || said.word == "None" || said.word == "0" ? "" : said.word;
            else if (plain == "log" || plain == "logs")
                line.log = logOf(said);
        }
    }

    static LogEnding logOf(const TlaValue& value) {
        LogEnding log;
        for (const auto& [index, said] : value.parts) {
            Entry entry;
            for (const auto& [name, part] : said.parts) {
                if (name == "term")
                    entry.term = numberIn(part.word).value_or(0);
                else if (name == "value" && !part.word.empty())
                    entry.content = Shared<Command>(Command::named(part.word));
            }
            log.entries.push_back(std::move(entry));
        }
        return log;
    }

    File file_;
};

} // namespace

std::unique_ptr<LineReader> readerOfTlc() { return std::make_unique<TlcStates>(); }

} // namespace raft
