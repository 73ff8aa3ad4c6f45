// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/live/wire/ServerLines.h"

#include "raftcore/files/JsonReading.h"
#include "raftcore/live/wire/StateReader.h"
#include "raftcore/values/Letters.h"

#include <algorithm>
#include <utility>

// Each line of a process can hold any of its outputs.

namespace raft {

namespace {

using own::itemsAt;

Index indexIn(const Json& object) { return own::notNegative(own::wholeOf(own::fieldOf(object, "index")).value_or(0)); }

Expected<void> checkShape(const Json& line) {
    const auto wrong = [&line](const char* name, const char* allowed) {
        return own::wrongValue(name, line[name], allowed);
    };
    if (line.contains("time") && !line["time"].is_number())
        return wrong("time", QT_TRANSLATE_NOOP("text", "allowed: a number of microseconds"));
    if (line.contains("done") && !line["done"].is_boolean())
        return wrong("done", QT_TRANSLATE_NOOP("text", "allowed: true or false"));
    for (const char* name : {"answer", "applied", "restored"}) {
        const std::vector<const Json*> items = itemsAt(line, name);
        if (!std::all_of(items.begin(), items.end(), [](const Json* each) { return each->is_object(); }))
            return wrong(name, QT_TRANSLATE_NOOP("text", "allowed: an object"));
    }
    return {};
}

struct NoticeKind {
    const char* name;
    std::optional<Rule> rule;
    const char* text;
};

/// What resources/live/service.go and server.go notice.
constexpr NoticeKind kNotices[] = {
    {"notValid", Rule::allServers1,
     QT_TRANSLATE_NOOP("text", "%1 sends “%2” on applyCh without CommandValid, so its service ignores it.")},
    {"snapshotNotValid", Rule::installSnapshotReceiver8,
     QT_TRANSLATE_NOOP("text", "%1 sends a snapshot on applyCh without SnapshotValid, so its service ignores it.")},
    {"notUnderstood",
     {},
     QT_TRANSLATE_NOOP("text", "A message on applyCh was not understood: it has neither a command nor a snapshot. So "
                               "the index that follows such a message is not checked.")},
    {"noSnapshot", Rule::installSnapshotReceiver8,
     QT_TRANSLATE_NOOP("text", "%1 gives its service a snapshot for index %2, with bytes that no service has made.")},
    {"otherSnapshot", Rule::installSnapshotReceiver8,
     QT_TRANSLATE_NOOP("text", "%1 gives its service a snapshot for index %2, with the bytes of the one at index %3.")},
    {"oldEntry",
     {},
     QT_TRANSLATE_NOOP("text", "An entry came on applyCh after a snapshot that covers it. Your tester skips it; those "
                               "since 2022 fail there.")},
    {"goesBack",
     {},
     QT_TRANSLATE_NOOP("text", "A snapshot on applyCh took the service back to an earlier index. The tests of Raft "
                               "tolerate that, but your own service may not.")},
    {"waits", {}, QT_TRANSLATE_NOOP("text", "The goroutines of %2 wait at %1.")},
    {"lowerCase",
     {},
     QT_TRANSLATE_NOOP("text", "The field %1 begins with a small letter, so its value never arrives.")},
};

void readNotice(const Json& line, LiveOutput& output) {
    std::vector<std::string> words;
    for (const Json* each : itemsAt(line, "notice"))
        words.push_back(printable(each->is_string() ? each->get<std::string>() : ""));
    if (words.empty())
        return;
    const std::string name = words.front();
    words.erase(words.begin());
    if (name == "stuck") {
        output.trouble = kDeadlock;
        output.trouble.next.push_back(
            {QT_TRANSLATE_NOOP("text", "%1 has not returned. Goroutines wait at %2."), words});
        if (words.size() > 2 && !words[2].empty())
            output.trouble.next.push_back(
                {QT_TRANSLATE_NOOP("text", "The lock was taken at %1, and is still held."), {words[2]}});
    }
    if (name == "held" && words.size() == 3)
        output.held = Shared(HeldGoroutine{words[0], words[1], words[2]});
    if (name == "spins")
        output.trouble = {kBusyLoop, words};
    for (const NoticeKind& kind : kNotices) {
        if (name == kind.name)
            output.notices.push_back({kind.rule, {kind.text, words}});
    }
}

/// Adds what only the service of a lab reports.
void readService(const Json& line, LiveOutput& output) {
    for (const Json* each : itemsAt(line, "answer")) {
        output.started.push_back({Shared(Command::named(own::commandOf(*each).value_or(""))), indexIn(*each),
                                  own::notNegative(own::wholeOf(own::fieldOf(*each, "term")).value_or(0)),
                                  each->value("leader", Json()) == true});
    }
}

/// Adds what a line says was applied, answered and printed.
void readResults(const Json& line, Dialect& dialect, LiveOutput& output) {
    if (dialect.isLearning) {
        dialect.traits.isLab = dialect.traits.isLab || line.value("lab", Json()) == true;
        dialect.traits.watchesLock = dialect.traits.watchesLock || line.contains("watchesLock");
        dialect.traits.takesSnapshots = dialect.traits.takesSnapshots || line.value("takesSnapshots", Json()) == true;
    }
    // A loop can keep a lab from saying that it is one.
    if (dialect.traits.isLab || dialect.isLearning)
        readNotice(line, output);
    if (dialect.traits.isLab)
        readService(line, output);
    for (const Json* each : itemsAt(line, "restored"))
        output.applied.push_back({indexIn(*each), {}, true});
    for (const Json* each : itemsAt(line, "applied")) {
        const Entry entry = own::OwnEntry{1, own::commandOf(*each)}.entry();
        output.applied.push_back({indexIn(*each), entry.command() ? Shared(*entry.command()) : Shared<Command>()});
    }
    if (dialect.isLearning && (!output.applied.empty() || line.value("reportsApplied", Json()) == true))
        dialect.traits.tellsApplied = true;
    for (const Json* each : itemsAt(line, "answer"))
        output.index = each->value("leader", Json(true)) == false ? 0 : indexIn(*each);
    if (const auto words = line.find("text"); words != line.end() && words->is_string())
        addPrinted(output.printed, words->get<std::string>() + "\n");
}

/// The object in a line, if its fields have the right types.
Expected<Json> parseLine(std::string_view text) {
    std::vector<Error> duplicateKeys;
    Expected<Json> line = readJson(text, duplicateKeys);
    if (!line && trimmed(text).starts_with("{\""))
        return line;
    if (!line || !line->is_object()) {
        constexpr std::size_t kLongest = 80;
        return failure({},
                       {QT_TRANSLATE_NOOP("text", "“%1” is not a JSON object"), {printable(shortened(text, kLongest))}},
                       QT_TRANSLATE_NOOP("text", "print everything else to stderr"));
    }
    if (auto sound = checkShape(*line); !sound)
        return std::unexpected(sound.error());
    return line;
}

} // namespace

ServerLines::ServerLines(Dialect& dialect) : dialect_(dialect), state_(std::make_unique<own::StateReader>(dialect)) {}

ServerLines::~ServerLines() = default;

std::string ServerLines::lineOf(const LiveInput& input) {
    const bool isTimed = !dialect_.traits.isRealTime;
    const auto begin = [&](const char* kind) {
        return std::string(R"({"kind":")") + kind + "\"" + (isTimed ? R"(,"time":)" + number(input.time) : "");
    };
    switch (input.kind) {
    case LiveInput::Kind::until:
        return begin("until") + "}";
    case LiveInput::Kind::snapshot:
        return begin("snapshot") + "}";
    case LiveInput::Kind::hold:
        return begin("hold") + R"(,"lock":)" + input.text.text() + "}";
    case LiveInput::Kind::inspect:
        return R"({"kind":"inspect"})";
    case LiveInput::Kind::deliver:
    case LiveInput::Kind::lose:
        return begin(input.kind == LiveInput::Kind::lose ? "lose" : "deliver") + R"(,"message":)" + input.text.text() +
               "}";
    case LiveInput::Kind::client:
        return begin("client") + R"(,"call":)" + number(++calls_) + R"(,"command":)" + onOneLine(input.text.text()) +
               "}";
    case LiveInput::Kind::start:
        break;
    }
    server_ = input.server;
    servers_ = input.servers;
    disk_ = input.text;
    if (dialect_.isLearning) {
        process_ = dialect_.transcript.starts.size();
        dialect_.transcript.starts.push_back(input);
    }
    std::string service;
    if (input.surroundings.snapshotEvery > 0)
        service += R"(,"snapshotEvery":)" + number(input.surroundings.snapshotEvery);
    if (input.surroundings.applyPause > 0 && dialect_.traits.isLab)
        service += R"(,"applyPause":)" + number(input.surroundings.applyPause);
    std::vector<std::uint32_t> all;
    all.reserve(servers_);
    for (std::uint32_t each = 0; each < servers_; ++each)
        all.push_back(each + dialect_.traits.first);
    return begin("start") + R"(,"server":)" + number(all[server_ - 1]) + R"(,"servers":[)" + listOf(all, ",") +
           R"(],"seed":)" + number(input.seed) + R"(,"clock":")" + (isTimed ? "virtual" : "real") + R"(","disk":)" +
           (disk_.empty() ? "null" : disk_.text()) + service + "}";
}

Expected<bool> ServerLines::read(std::string_view text) {
    if (text.find_first_not_of(" \t\r") == std::string_view::npos)
        return false;
    const Expected<Json> line = parseLine(text);
    if (!line)
        return std::unexpected(line.error());
    const std::size_t outputsBefore = output_.sent.size() + output_.applied.size();
    isMidway_ = !line->contains("state") && (isMidway_ || line->contains("midway"));
    if (line->contains("state")) {
        if (auto read = state_->read(*line, servers_); !read)
            return std::unexpected(read.error());
    }
    if (line->contains("disk"))
        disk_ = onOneLine((*line)["disk"]);
    for (const Json* each : itemsAt(*line, "send")) {
        auto message = own::messageOf(*each, server_, servers_, dialect_);
        if (!message)
            return std::unexpected(message.error());
        output_.sent.push_back(std::move(*message));
    }
    readResults(*line, dialect_, output_);
    constexpr std::size_t kMostLines = 50'000;
    if (dialect_.isLearning && dialect_.transcript.lines.size() < kMostLines)
        dialect_.transcript.lines.push_back({process_, std::string(text)});
    const Json stamp = line->value("time", Json());
    const std::optional<Time> time = dialect_.traits.isRealTime ? std::nullopt : own::wholeOf(&stamp);
    if (!acted_ && output_.sent.size() + output_.applied.size() > outputsBefore)
        acted_ = time;
    if (line->contains("state"))
        changed_ = time;
    return line->value("done", false);
}

LiveOutput ServerLines::finish(Time time) {
    LiveOutput output = std::exchange(output_, {});
    output.time = std::exchange(acted_, std::nullopt).value_or(changed_.value_or(time));
    changed_.reset();
    output.disk = disk_;
    output.isMidway = isMidway_;
    // Messages that threads send in the same instant have no inherent order.
    std::stable_sort(output.sent.begin(), output.sent.end(),
                     [](const LiveMessage& a, const LiveMessage& b) { return a.message.to < b.message.to; });
    state_->addTo(output);
    return output;
}

} // namespace raft
