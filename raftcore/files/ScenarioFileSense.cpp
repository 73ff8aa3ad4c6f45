// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/FieldReader.h"
#include "raftcore/files/StepFields.h"

#include <utility>

// Reads actions. Those that can never be carried out are reported here, before the file is run.

namespace raft {

namespace {

void checkLink(const JsonObject& object, ServerId from, ServerId to) {
    if (from == 0 || from != to)
        return;
    object.findings().add(object.where() + "/to",
                          {QT_TRANSLATE_NOOP("text", "server %1 has no link to itself"), {number(from)}},
                          QT_TRANSLATE_NOOP("text", "allowed: a server other than the one in \"from\""));
}

/// The parts of a timing that can be checked independently.
std::vector<action::SetTiming> partsOf(const action::SetTiming& timing) {
    std::vector<action::SetTiming> parts(4);
    parts[0].electionTimeout = timing.electionTimeout;
    parts[1].heartbeat = timing.heartbeat;
    parts[2].latency = timing.latency;
    parts[3].diskWrite = timing.diskWrite;
    return parts;
}

/// Notes why a setting is not valid, if it is not.
void noteInvalid(const JsonObject& object, const Expected<void>& sound) {
    if (!sound)
        object.findings().add(object.where() + "/" + sound.error().where, sound.error().problem, sound.error().allowed);
}

/// Notes problems of an action that can never work, whatever the state of the cluster.
void checkSense(const JsonObject&, const auto&) {}
void checkSense(const JsonObject& object, const action::Cut& cut) { checkLink(object, cut.from, cut.to); }
void checkSense(const JsonObject& object, const action::Heal& heal) { checkLink(object, heal.from, heal.to); }

void checkSense(const JsonObject& object, const action::Send& send) {
    checkLink(object, send.message.from, send.message.to);
}

void checkSense(const JsonObject& object, const action::Partition& partition) {
    ServerSet named;
    for (std::size_t i = 0; i < partition.groups.size(); ++i) {
        for (const ServerId id : partition.groups[i]) {
            if (!named.insert(id))
                object.findings().add(object.where() + "/groups/" + number(i),
                                      {QT_TRANSLATE_NOOP("text", "server %1 is in two groups"), {number(id)}},
                                      QT_TRANSLATE_NOOP("text", "allowed: each server once"));
        }
    }
}

void checkSense(const JsonObject& object, const action::SetTiming& timing) {
    for (const action::SetTiming& part : partsOf(timing))
        noteInvalid(object, validate(part.appliedTo(Timing())));
    checkLink(object, timing.from, timing.to);
    for (const auto& [end, other] : {std::pair{"from", "to"}, std::pair{"to", "from"}}) {
        if (object.has(end) && !object.has(other))
            object.findings().add(object.where() + "/" + other, QT_TRANSLATE_NOOP("text", "a link has two ends"),
                                  QT_TRANSLATE_NOOP("text", "allowed: from and to, or neither of them"));
    }
    // In a recording, such a time was already ignored when the action was taken, so the run stays the same.
    if (object.has("event") || (!object.has("from") && !object.has("to")))
        return;
    for (const char* field : {"electionTimeout", "heartbeat", "diskWrite", "electionTimers", "heartbeats"}) {
        if (object.has(field))
            object.findings().add(
                object.where() + "/" + field, QT_TRANSLATE_NOOP("text", "a link has no such setting"),
                QT_TRANSLATE_NOOP("text", "allowed with from and to: latency, lossPerMillion, duplicationPerMillion"));
    }
}

void checkSense(const JsonObject& object, const action::SetLoad& set) {
    if (!object.has("rate") && !object.has("clients"))
        object.findings().add(object.where(), QT_TRANSLATE_NOOP("text", "neither a rate nor clients are given"));
    noteInvalid(object, validate(set.load));
}

void checkSense(const JsonObject& object, const action::Read& read) {
    if (object.has("key") && (read.key.empty() || read.key.size() > kMaximumWordLength))
        object.findings().add(object.where() + "/key",
                              {QT_TRANSLATE_NOOP("text", "the key has %1 bytes"), {number(read.key.size())}},
                              {QT_TRANSLATE_NOOP("text", "allowed: 1 to %1"), {number(kMaximumWordLength)}});
}

void checkSense(const JsonObject& object, const action::Clock& clock) {
    if (!object.has("speed") && clock.jump == 0)
        object.findings().add(object.where(), QT_TRANSLATE_NOOP("text", "neither a speed nor a jump is given"));
}

} // namespace

Action readAction(std::size_t position, JsonObject& object, const ServerSet& servers) {
    Action action = allActions()[position];
    FieldReader reader(object, servers);
    visit(
        [&](auto& each) {
            fields(reader, each);
            checkSense(object, each);
        },
        action);
    return action;
}

} // namespace raft
