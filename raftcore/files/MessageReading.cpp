// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/MessageReading.h"

#include "raftcore/files/FieldReader.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/files/ScenarioFileNames.h"
#include "raftcore/protocol/MessageFields.h"

// Reads messages, with the names that MessageFields.h gives their fields.

namespace raft {

namespace {

ServerSet serversOf(JsonObject& object, const char* name) {
    std::vector<ServerId> list;
    FieldReader(object, {}).optionalServers(name, list);
    ServerSet servers;
    for (const ServerId id : list)
        servers.insert(id);
    return servers;
}

Configuration configurationOf(const JsonValue& value) {
    JsonObject object(value);
    Configuration configuration;
    configuration.voters = serversOf(object, "voters");
    configuration.outgoing = serversOf(object, "outgoing");
    configuration.learners = serversOf(object, "learners");
    if (const auto leave = object.find("leave"); leave && !leave->isNull())
        configuration.leavesOnRequest = leave->name(leaveNames()).value_or(0) != 0;
    object.finish();
    return configuration;
}

/// Takes each field of a message from an object.
struct FieldTaker {
    JsonObject& object;
    const FieldReader& reader;

    void operator()(const char* name, std::uint64_t& into) const { reader.count(name, into); }
    void operator()(const char* name, bool& into) const { reader.boolean(name, into); }
    template <typename T>
    void operator()(const char* name, const Unless0<T>& into) const {
        (*this)(name, into.value);
    }
    void operator()(const char* name, std::vector<Entry>& into) const {
        if (const auto list = object.find(name))
            into = list->items(kMaximumStartEntries, readSentEntry);
    }
    void operator()(const char* name, Shared<Configuration>& into) const {
        const auto value = object.find(name);
        into = Shared<Configuration>(value ? configurationOf(*value) : Configuration());
    }
    void operator()(const char* name, CompactString& into) const { reader.words(name, into); }
    /// Implied by the message's sender and receiver.
    void operator()(const char* name, const NamedServer& /*server*/) const { object.find(name); }
    /// Fields of client messages, which are not read.
    void operator()(const char* /*name*/, const auto& /*value*/) const {}
};

} // namespace

std::optional<Message> readMessage(JsonObject& object) {
    Message message;
    const auto type = object.require("type");
    const std::size_t kind = type ? type->name(messageNames()).value_or(kMessageKinds) : kMessageKinds;
    const FieldReader reader(object, {});
    reader.anyServer("from", message.from);
    reader.anyServer("to", message.to);
    reader.count("term", message.term);
    if (kind == kMessageKinds)
        return {};
    if (kind >= static_cast<std::size_t>(MessageKind::clientRequest)) {
        type->refuse(QT_TRANSLATE_NOOP("text", "allowed: a kind of message between servers"));
        return {};
    }
    message.body = emptyBody(static_cast<MessageKind>(kind));
    changeEachField(message, FieldTaker{object, reader});
    return message.from == 0 || message.to == 0 ? std::nullopt : std::optional(std::move(message));
}

std::optional<Entry> readSentEntry(const JsonValue& value) {
    JsonObject object(value);
    Entry entry;
    const FieldReader reader(object, {});
    reader.count("term", entry.term);
    std::uint64_t unused = 0;
    reader.count("index", unused);
    const auto kind = object.find("kind");
    Command command = Command::named({});
    if (const auto text = object.find("command"); text && !text->isNull())
        command = Command::named(text->text().value_or(""));
    for (const auto& [name, into] : {std::pair("session", &command.session), std::pair("serial", &command.serial)}) {
        if (const auto number = object.find(name); number && !number->isNull())
            *into = number->integer(0, kMaximumSeed).value_or(0);
    }
    const auto configuration = object.find("configuration");
    object.finish();
    if (configuration && !configuration->isNull())
        entry.content = Shared<Configuration>(configurationOf(*configuration));
    else if (kind && kind->isText("command"))
        entry.content = Shared<Command>(std::move(command));
    return object.isSound() ? std::optional(std::move(entry)) : std::nullopt;
}

} // namespace raft
