// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/words/OrderWords.h"

#include "raftcore/check/DefectText.h"
#include "raftcore/files/StepFields.h"
#include "raftcore/simulation/actions/GuestActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/SettingActions.h"
#include "widgets/scene/picture/Joining.h"

#include <array>

// Puts each field of an action into words, and fills the action's template with them.

namespace scene {

using raft::number;

namespace {

template <typename Servers>
std::string namesOf(const Servers& servers, const raft::Cluster& cluster) {
    std::vector<std::string> names;
    names.reserve(servers.size());
    for (const raft::ServerId id : servers)
        names.push_back(cluster.nameOf(id));
    return raft::listOf(names, " ");
}

/// Takes the fields of an action in order; see `raft::fields`.
class FieldWords {
public:
    FieldWords(const raft::Cluster& cluster, const Words& words) : cluster_(cluster), words_(words) {}

    [[nodiscard]] const std::vector<std::string>& values() const { return values_; }

    void server(const char* /*name*/, raft::ServerId id) { add(cluster_.nameOf(id)); }
    void anyServer(const char* name, raft::ServerId id) { server(name, id); }
    void optionalServer(const char* name, raft::ServerId id) { end(name, id); }
    void serverOrLeader(const char* /*name*/, raft::ServerId id) {
        if (id == 0)
            say(QT_TRANSLATE_NOOP("text", "the leader"));
        else
            add(cluster_.nameOf(id));
    }
    void end(const char* /*name*/, raft::ServerId id) {
        if (id == 0)
            say(QT_TRANSLATE_NOOP("text", "any server"));
        else
            add(cluster_.nameOf(id));
    }
    void servers(const char* /*name*/, const std::vector<raft::ServerId>& ids) { add(namesOf(ids, cluster_)); }
    void optionalServers(const char* name, const std::vector<raft::ServerId>& ids) { servers(name, ids); }
    void groups(const char* /*name*/, const std::vector<std::vector<raft::ServerId>>& groups) {
        add(partitionWords(groups, cluster_));
    }
    void boolean(const char* /*name*/, bool value) {
        say(value ? QT_TRANSLATE_NOOP("text", "yes") : QT_TRANSLATE_NOOP("text", "no"));
    }
    void flag(const char* /*name*/, bool value) {
        if (value)
            say(QT_TRANSLATE_NOOP("text", ", one way"));
        else
            add(std::string());
    }
    template <typename Enum>
    void name(const char* /*name*/, const std::vector<const char*>& names, Enum value) {
        add(names[static_cast<std::size_t>(value)]);
    }
    template <typename Enum>
    void requiredName(const char* field, const std::vector<const char*>& names, Enum value) {
        name(field, names, value);
    }
    template <typename Enum>
    void nameUnlessFirst(const char* field, const std::vector<const char*>& names, Enum value) {
        name(field, names, value);
    }
    template <typename Enum>
    void optionalName(const char* field, const std::vector<const char*>& names, const std::optional<Enum>& value) {
        if (value)
            name(field, names, *value);
        else
            say(QT_TRANSLATE_NOOP("text", "every message"));
    }
    void text(const char* /*name*/, const std::string& text) { add(text); }
    void command(const char* /*name*/, const raft::Command& command) { add(command.text()); }
    void number(const char* /*name*/, std::uint64_t value, std::uint64_t /*most*/) { add(raft::number(value)); }
    void numberUnless(std::uint32_t /*usual*/, const char* name, std::uint32_t value, std::uint32_t most) {
        number(name, value, most);
    }
    void count(const char* name, std::uint64_t value) { number(name, value, 0); }
    void madeUpKind(const char* /*name*/, const raft::Message& message) { add(raft::messageKindName(message.kind())); }
    void entries(const char* /*name*/, const std::vector<raft::Entry>& /*entries*/) {}
    void optionalRange(const char* /*name*/, const std::optional<raft::TimeRange>& /*range*/) {}
    void optionalNumber(const char* /*name*/, std::uint64_t id) {
        if (id == 0)
            say(QT_TRANSLATE_NOOP("text", "a message"));
        else
            say({QT_TRANSLATE_NOOP("text", "message %1"), {raft::number(id)}});
    }
    void time(const char* /*name*/, raft::Time time) {
        say({QT_TRANSLATE_NOOP("text", "%1 ms"), {raft::milliseconds(time)}});
    }
    void speed(const char* /*name*/, const std::optional<std::uint32_t>& speed) {
        add(words_.figure(raft::speedText(speed.value_or(raft::kTrueSpeed))));
    }
    void jump(const char* name, raft::Time jump) { time(name, jump); }
    void times(const raft::action::SetTiming& /*set*/) {}
    void options(const raft::action::SetOptions& /*set*/) {}
    void weather(const char* /*name*/, const raft::Weather& weather) {
        const auto position = positionOf(weather);
        if (position)
            add(weatherWords(*position, words_));
        else
            say(QT_TRANSLATE_NOOP("text", "custom rates"));
    }
    void load(const raft::Load& load) { add(loadWords(load, words_)); }
    void defects(const char* /*name*/, const raft::Defects& defects) {
        std::vector<std::string> rules;
        for (std::size_t i = 0; i < raft::kDefects; ++i) {
            if (defects.has(static_cast<raft::Defect>(i)))
                rules.push_back(words_.translated(raft::defectText(static_cast<raft::Defect>(i)).title));
        }
        if (rules.empty())
            say(QT_TRANSLATE_NOOP("text", "no rule"));
        else
            add(enumeration(rules, words_));
    }

private:
    void add(const std::string& value) { values_.push_back(value); }
    void say(const raft::Text& text) { add(words_.say(text)); }

    const raft::Cluster& cluster_;
    const Words& words_;
    std::vector<std::string> values_;
};

} // namespace

std::string actionWords(raft::Action action, const raft::Cluster& cluster, const Words& words) {
    FieldWords values(cluster, words);
    return visit(
        [&](auto& each) {
            // A report about an external server is not a command.
            if constexpr (!raft::OneOf<std::remove_reference_t<decltype(each)>, raft::action::Observe>)
                raft::fields(values, each);
            return words.say({each.kOrder, values.values()});
        },
        action);
}

std::string orderWords(const raft::Action& action, const raft::Cluster& cluster, const Words& words) {
    const auto* partition = action.as<raft::action::Partition>();
    if (partition && partition->groups.size() == 1 && partition->groups.front().size() == 1)
        return words.say(
            {QT_TRANSLATE_NOOP("text", "Isolate %1"), {cluster.nameOf(partition->groups.front().front())}});
    std::string text = actionWords(action, cluster, words);
    // In German an order can begin with a server's name, which keeps its spelling.
    for (const raft::ServerId id : cluster.servers()) {
        if (text.starts_with(cluster.nameOf(id) + " "))
            return text;
    }
    return capitalized(std::move(text));
}

std::string partitionWords(const std::vector<std::vector<raft::ServerId>>& groups, const raft::Cluster& cluster) {
    raft::ServerSet rest = cluster.servers();
    std::vector<std::string> sides;
    for (const auto& group : groups) {
        for (const raft::ServerId id : group)
            rest.erase(id);
        if (!group.empty())
            sides.push_back(namesOf(group, cluster));
    }
    if (!rest.empty())
        sides.push_back(namesOf(rest, cluster));
    return raft::listOf(sides, " | ");
}

std::string loadWords(const raft::Load& load, const Words& words) {
    if (!load.isOn())
        return words.say(QT_TRANSLATE_NOOP("text", "no load"));
    std::vector<std::string> parts;
    if (load.rate > 0)
        parts.push_back(words.say(load.rate == 1 ? raft::Text(QT_TRANSLATE_NOOP("text", "1 command per second"))
                                                 : raft::Text{QT_TRANSLATE_NOOP("text", "%1 commands per second"),
                                                              {number(std::uint64_t{load.rate})}}));
    if (load.clients > 0)
        parts.push_back(words.say(load.clients == 1 ? raft::Text(QT_TRANSLATE_NOOP("text", "1 client"))
                                                    : raft::Text{QT_TRANSLATE_NOOP("text", "%1 clients"),
                                                                 {number(std::uint64_t{load.clients})}}));
    return clauses(parts, words);
}

std::string weatherWords(std::size_t position, const Words& words) {
    constexpr std::array kNames{QT_TRANSLATE_NOOP("text", "none"), QT_TRANSLATE_NOOP("text", "moderate"),
                                QT_TRANSLATE_NOOP("text", "heavy")};
    return words.say(kNames.at(position));
}

const char* presetText(std::size_t position) {
    return std::array{QT_TRANSLATE_NOOP("text", "Figure 2 alone"), QT_TRANSLATE_NOOP("text", "The whole paper"),
                      QT_TRANSLATE_NOOP("text", "The dissertation"),
                      QT_TRANSLATE_NOOP("text", "As in production")}[position];
}

std::string presetWords(std::size_t position, const Words& words) {
    return words.say({QT_TRANSLATE_NOOP("text", "%1 (%2)"),
                      {words.translated(presetText(position)), raft::presetNames()[position]}});
}

std::string capitalized(std::string text) {
    if (!text.empty() && text[0] >= 'a' && text[0] <= 'z')
        text[0] = static_cast<char>(text[0] - 'a' + 'A');
    return text;
}

} // namespace scene
