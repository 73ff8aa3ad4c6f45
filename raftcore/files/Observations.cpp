// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/FieldReader.h"
#include "raftcore/files/FieldWriter.h"
#include "raftcore/files/MessageReading.h"
#include "raftcore/files/ScenarioFileNames.h"
#include "raftcore/files/ScenarioFileParts.h"
#include "raftcore/files/StepFields.h"

// Reads and writes observations of guests.

namespace raft {

void FieldReader::said(const char* name, std::optional<std::uint64_t>& into) const {
    if (const auto value = object_.find(name))
        into = value->integer(0, kMaximumSeed);
}

void FieldReader::vote(const char* name, std::optional<ServerId>& into) const {
    if (const auto value = object_.find(name))
        into = value->isNull() ? 0 : serverOf(*value);
}

void FieldReader::ending(Boxed<LogEnding>& into) const {
    const auto list = object_.find("entries");
    if (!list)
        return;
    into = LogEnding();
    count("prevLogIndex", into->prevLogIndex);
    into->entries = list->items(kMaximumStartEntries, readSentEntry);
}

void FieldReader::optionalCommand(const char* name, Boxed<Command>& into) const {
    const auto value = object_.find(name);
    if (const auto text = value ? value->text() : std::nullopt)
        into = Command::named(*text);
}

void FieldReader::clientWord(Boxed<ClientWord>& into) const {
    const auto client = object_.find("client");
    if (!client)
        return;
    ClientWord word{client->integer(1, kMaximumClients).value_or(1), {}, {}};
    name("heard", heardNames(), word.heard);
    words("answer", word.answer);
    into = std::move(word);
}

void FieldReader::action(const char* name, Boxed<Action>& into) const {
    const auto value = object_.find(name);
    if (!value)
        return;
    JsonObject object(*value);
    const auto kind = object.require("do");
    std::vector<const char*> names = stepNames();
    names.resize(allActions().size());
    const auto position = kind ? kind->name(names) : std::nullopt;
    // Observations cannot be nested.
    if (position && !allActions()[*position].is<action::Observe>())
        into = readAction(*position, object, servers_);
    object.finish();
}

void FieldReader::sent(const char* name, std::vector<Sending>& into) const {
    const auto list = object_.find(name);
    if (!list)
        return;
    for (const JsonValue& each : list->items(kMaximumStartEntries)) {
        JsonObject object(each);
        const FieldReader reader(object, {});
        Sending sending;
        reader.optionalNumber("id", sending.id);
        std::uint64_t due = static_cast<std::uint64_t>(kNever);
        reader.count("due", due);
        sending.due = static_cast<Time>(due);
        reader.words("fields", sending.fields);
        if (auto message = readMessage(object)) {
            sending.message = std::move(*message);
            into.push_back(std::move(sending));
        }
        object.finish();
    }
}

void FieldReader::live(const char* name, Boxed<LiveDetails>& into) const {
    if (const auto value = object_.find(name))
        into = readFields<LiveDetails>(*value);
}

void FieldReader::variables(const char* name, std::vector<OwnVariable>& into) const {
    if (const auto list = object_.find(name)) {
        for (const JsonValue& each : list->items(kMaximumStartEntries))
            into.push_back(readFields<OwnVariable>(each));
    }
}

void FieldReader::parts(const char* name, std::uint8_t& into) const {
    const auto list = object_.find(name);
    if (!list)
        return;
    for (const JsonValue& each : list->items(statePartNames().size())) {
        if (const auto position = each.name(statePartNames()))
            into = static_cast<std::uint8_t>(into | (1U << *position));
    }
}

void FieldWriter::vote(const char* name, const std::optional<ServerId>& vote) const {
    if (vote)
        json_[name] = serverJson(*vote);
}

void FieldWriter::ending(const Boxed<LogEnding>& ending) const {
    if (!ending)
        return;
    json_["prevLogIndex"] = ending->prevLogIndex;
    Json& list = json_["entries"] = Json::array();
    Index index = ending->prevLogIndex;
    for (const Entry& entry : ending->entries)
        list.push_back(entryJson(++index, entry));
}

void FieldWriter::optionalCommand(const char* name, const Boxed<Command>& command) const {
    if (command)
        json_[name] = command->text();
}

void FieldWriter::clientWord(const Boxed<ClientWord>& word) const {
    if (!word)
        return;
    json_["client"] = word->client;
    nameUnlessFirst("heard", heardNames(), word->heard);
    words("answer", word->answer);
}

void FieldWriter::action(const char* name, const Boxed<Action>& action) const {
    if (action)
        json_[name] = actionJson(*action);
}

void FieldWriter::sent(const char* name, const std::vector<Sending>& sent) const {
    for (const Sending& each : sent) {
        Json json = messageJson(each.id, each.message);
        // The message has no number yet.
        if (each.id == 0)
            json.erase("id");
        if (each.due != kNever)
            json["due"] = each.due;
        FieldWriter(json).words("fields", each.fields);
        json_[name].push_back(std::move(json));
    }
}

void FieldWriter::live(const char* name, const Boxed<LiveDetails>& details) const {
    if (details)
        json_[name] = fieldsJson(*details);
}

void FieldWriter::variables(const char* name, const std::vector<OwnVariable>& variables) const {
    for (const OwnVariable& each : variables)
        json_[name].push_back(fieldsJson(each));
}

void FieldWriter::parts(const char* name, std::uint8_t parts) const {
    for (std::size_t i = 0; i < statePartNames().size(); ++i) {
        if ((parts >> i & 1U) != 0)
            json_[name].push_back(statePartNames()[i]);
    }
}

void FieldWriter::words(const char* name, const CompactString& words) const {
    if (!words.text().empty())
        json_[name] = words.text();
}

} // namespace raft
