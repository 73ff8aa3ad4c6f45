// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/formats/EventLines.h"

#include "raftcore/files/FieldReader.h"
#include "raftcore/files/ScenarioFileNames.h"
#include "raftcore/logs/formats/JsonLine.h"
#include "raftcore/logs/lines/LineReader.h"
#include "raftcore/simulation/actions/GuestActions.h"
#include "raftcore/trace/SaidLog.h"

#include <algorithm>
#include <map>
#include <utility>

// Turns each printed event into an observation of a guest. An event names the message that arrived and the event that
// sent it, so the messages that an event sent appear in later lines.

namespace raft {

namespace {

/// What is known about a server from the events so far.
struct KnownServer {
    KnownState state{Role::follower, 0, 0, 0, 0};
    LogEnd end;
};

/// Reads the lines of one run.
class EventLines {
public:
    explicit EventLines(bool keepsText) : keepsText_(keepsText) { json_.findings = &findings_; }

    /// Takes the line with this number, from 1. False if it holds no object.
    bool add(std::string_view line, std::size_t number) {
        if (!json_.take(line))
            return false;
        read(json_.object(), number);
        return true;
    }

    [[nodiscard]] const std::vector<Error>& problems() const { return findings_.problems; }

    LogRun finish(ClusterConfiguration cluster) {
        cluster.servers.clear();
        for (const ServerId id : servers_) {
            StartingServer server;
            server.id = id;
            server.guest = true;
            cluster.servers.push_back(std::move(server));
            run_.names.resize(id);
            run_.names.back() = number(id);
        }
        cluster.load = {};
        cluster.weather = {};
        run_.trace.cluster = std::move(cluster);
        for (std::size_t step = 0; step < run_.trace.steps.size(); ++step) {
            if (Boxed<LogEnding>& log = seenAt(step).log)
                nameEntries(*log);
        }
        return std::move(run_);
    }

private:
    Observation& seenAt(std::size_t step) { return run_.trace.steps[step].action.as<action::Observe>()->what.own(); }

    ServerId serverIn(const JsonPiece* piece) {
        return static_cast<ServerId>(json_.count(piece, 1, kMaximumServerId).value_or(0));
    }

    void read(const JsonPiece& event, std::size_t line) {
        const std::size_t step = run_.trace.steps.size();
        const EventIndex index = json_.count(json_.require(event, "event")).value_or(step);
        if (index != step) {
            findings_.add("/event", {QT_TRANSLATE_NOOP("text", "event %1"), {number(index)}},
                          {QT_TRANSLATE_NOOP("text", "allowed here: %1"), {number(step)}});
            return;
        }
        const auto time = static_cast<Time>(json_.count(json_.require(event, "time")).value_or(0));
        const ServerId server = serverIn(event.given("server"));
        run_.trace.steps.push_back({time, action::Observe{server, Shared<Observation>(Observation())}});
        run_.places.push_back({0, line});
        Observation& seen = seenAt(step);
        seen.line = line;
        if (keepsText_)
            seen.text = printable(json_.text(event.find("text")).value_or(""));
        seen.kind = static_cast<EventKind>(json_.name(json_.require(event, "kind"), eventKindNames()).value_or(0));
        seen.cause = json_.count(event.given("cause")).value_or(kNoEvent);
        KnownServer& known = known_[server];
        const KnownServer before = known;
        if (const JsonPiece* changes = event.find("changes"); json_.isList(changes)) {
            for (const JsonPiece& change : *changes)
                note(change);
        }
        if (const JsonPiece* action = event.given("action")) {
            const Json json{{"action", action->json()}};
            JsonObject object(JsonValue(json, {}, findings_));
            FieldReader(object, {}).action("action", seen.action);
        }
        const JsonPiece* message = event.given("message");
        LogEnding arrived = message ? readMessage(*message, seen, time) : LogEnding();
        const bool hasEntries = !arrived.entries.empty();
        readRequests(event, seen);
        if (server != 0) {
            servers_.insert(server);
            seen.state = known.state;
            seen.log = endingOf(known.end, known.end != before.end, std::move(arrived));
        }
        // A snapshot can replace a follower's whole log.
        run_.isEndAlone.push_back(seen.log && known.end != before.end && !hasEntries &&
                                  (before.state.role != Role::leader || known.state.role != Role::leader));
    }

    /// A log's ending: the entries that just arrived, if they changed it, or else an entry of which only the term is
    /// known.
    static LogEnding endingOf(const LogEnd& end, bool hasChanged, LogEnding arrived) {
        // A full disk accepts only some of the entries.
        const auto taken = static_cast<std::size_t>(std::min<Index>(end.index - arrived.prevLogIndex, ~0U));
        if (hasChanged && taken != 0 && taken <= arrived.entries.size() &&
            arrived.entries[taken - 1].term == end.term) {
            arrived.entries.resize(taken);
            return arrived;
        }
        return end.index == 0 ? LogEnding() : LogEnding{end.index - 1, {Entry{end.term, {}}}};
    }

    void note(const JsonPiece& change) {
        const ServerId server = serverIn(json_.require(change, "server"));
        const JsonPiece* name = json_.require(change, "field");
        const JsonPiece* to = json_.require(change, "to");
        if (server == 0 || !name || !to)
            return;
        KnownServer& known = known_[server];
        KnownState& state = known.state;
        const std::string_view field = name->word();
        const auto whole = [&](std::uint64_t most) { return to->isNull() ? 0 : json_.count(to, 0, most).value_or(0); };
        if (field == "role")
            state.role = static_cast<Role>(json_.name(to, roleNames()).value_or(0));
        else if (field == "currentTerm")
            state.currentTerm = whole(kMaximumSeed);
        else if (field == "votedFor")
            state.votedFor = static_cast<ServerId>(whole(kMaximumServerId));
        else if (field == "commitIndex")
            state.commitIndex = whole(kMaximumSeed);
        else if (field == "lastApplied")
            state.lastApplied = whole(kMaximumSeed);
        else if (field == "log")
            known.end = {json_.count(to->find("index")).value_or(0), json_.count(to->find("term")).value_or(0)};
        if (state.votedFor != 0U)
            servers_.insert(*state.votedFor);
    }

    /// Reads a message that an earlier event sent, and that now arrives or starts to wait. Returns the entries that it
    /// carries.
    LogEnding readMessage(const JsonPiece& object, Observation& seen, Time time) {
        const std::uint64_t id = json_.count(json_.require(object, "id")).value_or(0);
        const EventIndex cause = json_.count(object.given("cause")).value_or(kNoEvent);
        auto message = json_.message(object);
        // For client messages, only their effects are read.
        if (!message) {
            json_.name(json_.require(object, "type"), messageNames());
            seen.action.reset();
            seen.kind = EventKind::report;
            return {};
        }
        message->from = serverIn(json_.require(object, "from"));
        message->to = serverIn(json_.require(object, "to"));
        if (message->from == 0 || message->to == 0)
            return {};
        servers_.insert(message->from);
        servers_.insert(message->to);
        LogEnding arrived;
        if (const auto* append = std::get_if<AppendEntries>(&message->body)) {
            Index at = append->prevLogIndex;
            for (const Entry& entry : append->entries)
                entries_.try_emplace({++at, entry.term}, entry);
            arrived = {append->prevLogIndex, append->entries};
            run_.hasChanges = run_.hasChanges || hasConfiguration(append->entries);
        }
        if (!seen.action)
            seen.message = id;
        if (cause < run_.trace.steps.size()) {
            std::vector<Sending>& sent = seenAt(static_cast<std::size_t>(cause)).sent;
            const auto place =
                std::partition_point(sent.begin(), sent.end(), [id](const Sending& each) { return each.id < id; });
            if (place == sent.end() || place->id != id)
                sent.insert(place, {id, std::move(*message), time});
        }
        return arrived;
    }

    /// The command that a client handed to a server, or to none. An action already includes its command.
    void readRequests(const JsonPiece& event, Observation& seen) {
        const JsonPiece* requests = seen.kind == EventKind::client ? event.find("requests") : nullptr;
        if (!requests || !json_.isList(requests))
            return;
        for (const JsonPiece& request : *requests) {
            if (const auto text = json_.text(request.find("command")))
                seen.command = Command::named(*text);
        }
    }

    /// Fills in entries of which only the term is known, from messages that carry them (Log Matching, §5.3).
    void nameEntries(LogEnding& ending) const {
        Index index = ending.prevLogIndex;
        for (Entry& entry : ending.entries) {
            ++index;
            const auto found = entry.kind() == EntryKind::noOp ? entries_.find({index, entry.term}) : entries_.end();
            if (found != entries_.end())
                entry = found->second;
        }
    }

    bool keepsText_;
    Findings findings_;
    JsonLine json_;
    ServerSet servers_;
    std::map<ServerId, KnownServer> known_;
    LogRun run_;
    /// The entries that messages carry, by index and term.
    std::map<std::pair<Index, Term>, Entry> entries_;
};

} // namespace

Expected<LogRun> readEventLines(std::string_view text, ClusterConfiguration cluster, bool keepsText) {
    EventLines lines(keepsText);
    std::optional<Error> error;
    forEachLine(text, [&](std::size_t line, std::string_view content) {
        // The last line is cut off if the program was killed.
        const bool isLast = content.data() + content.size() == text.data() + text.size();
        if (!lines.add(content, line) && !content.empty() && !isLast) {
            std::vector<Error> duplicateKeys;
            const auto json = readJson(content, duplicateKeys);
            error = json ? Error{{}, QT_TRANSLATE_NOOP("text", "allowed: an object"), {}} : json.error();
            error->where.clear();
        } else if (!lines.problems().empty()) {
            error = lines.problems().front();
        }
        if (error)
            error->where = "line " + number(line) + error->where;
        return !error;
    });
    if (error)
        return std::unexpected(std::move(*error));
    return lines.finish(std::move(cluster));
}

} // namespace raft
