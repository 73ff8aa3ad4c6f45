// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/Actions.h"
#include "raftcore/check/DefectText.h"
#include "raftcore/explain/Explainer.h"

// Words for actions on the cluster.

namespace raft::explaining {

namespace {

/// A probability in millionths as percent, with at most four decimals.
std::string percentText(std::uint32_t parts) { return asFigure(decimalText(parts, 10'000)) + " %"; }

// The display form of each kind of value.
std::string written(Time time) { return milliseconds(time) + " ms"; }
std::string written(const TimeRange& range) { return millisecondsOf(range) + " ms"; }
std::string written(std::uint32_t value) { return number(value); }
std::string written(bool value) { return value ? "true" : "false"; }
std::string written(TimerMode mode) { return mode == TimerMode::manual ? "manual" : "automatic"; }
std::string written(ReadMode mode) { return readModeName(mode); }
std::string written(const SnapshotOptions& value) {
    if (!value.on)
        return "false";
    return "everyEntries " + number(value.everyEntries) + " chunkBytes " + number(value.chunkBytes) +
           (value.keepEntries == 0 ? "" : " keepEntries " + number(value.keepEntries));
}

/// A list of settings, by their names in files: "heartbeat 50 ms, loss 1 %".
class Settings {
public:
    void add(const std::string& name, const std::string& value) {
        text_ += (text_.empty() ? "" : ", ") + name + " " + value;
    }
    template <typename T>
    void add(const char* name, const std::optional<T>& value) {
        if (value)
            add(name, written(*value));
    }
    [[nodiscard]] const std::string& text() const { return text_; }

private:
    std::string text_;
};

std::string settingsOf(const action::SetTiming& set) {
    Settings settings;
    Timing unused;
    forEachTime(unused, set, [&settings](const char* name, const auto&, const auto& change) {
        if constexpr (std::is_same_v<decltype(change), const std::optional<std::uint32_t>&>) {
            // Files use parts per million; the user sees percent.
            if (change)
                settings.add(std::string(name, std::string_view(name).find("PerMillion")), percentText(*change));
        } else {
            settings.add(name, change);
        }
    });
    return settings.text();
}

std::string settingsOf(const action::SetOptions& set) {
    Settings settings;
    if (set.preset)
        settings.add("preset", std::string(presetNames()[*set.preset]));
    forEachOption(set, set, [&settings](const char* name, const auto& value, const auto&, OptionRange range) {
        if constexpr (std::is_same_v<decltype(value), const std::optional<std::uint32_t>&>) {
            if (value && *value == 0 && range.least == 0)
                return settings.add(name, written(false));
        }
        settings.add(name, value);
    });
    return settings.text();
}

/// The settings of a load that have an effect, and its number of keys.
std::string settingsOf(const Load& load) {
    const auto unless = [](std::uint32_t value) { return value == 0 ? std::nullopt : std::optional(value); };
    Settings settings;
    settings.add("rate", unless(load.rate));
    settings.add("clients", unless(load.clients));
    settings.add("thinkTime", load.isClosed() ? std::optional(load.thinkTime) : std::nullopt);
    settings.add("reads", unless(load.reads));
    settings.add("readMode", load.reads == 0 ? std::nullopt : std::optional(load.readMode));
    settings.add("compares", unless(load.compares));
    settings.add("keys", std::optional(load.keys));
    return settings.text();
}

/// Eight sentences: one kind of message or all, from one server or any, to one server or any.
using BlockadeTemplates = std::array<const char*, 8>;

const BlockadeTemplates kBlockTemplates{
    QT_TRANSLATE_NOOP("text", "Every message is lost from now on."),
    QT_TRANSLATE_NOOP("text", "Every message to %3 is lost from now on."),
    QT_TRANSLATE_NOOP("text", "Every message from %2 is lost from now on."),
    QT_TRANSLATE_NOOP("text", "Every message from %2 to %3 is lost from now on."),
    QT_TRANSLATE_NOOP("text", "Every %1 is lost from now on."),
    QT_TRANSLATE_NOOP("text", "Every %1 to %3 is lost from now on."),
    QT_TRANSLATE_NOOP("text", "Every %1 from %2 is lost from now on."),
    QT_TRANSLATE_NOOP("text", "Every %1 from %2 to %3 is lost from now on."),
};

const BlockadeTemplates kUnblockTemplates{
    QT_TRANSLATE_NOOP("text", "Messages are no longer blocked."),
    QT_TRANSLATE_NOOP("text", "Messages to %3 are no longer blocked."),
    QT_TRANSLATE_NOOP("text", "Messages from %2 are no longer blocked."),
    QT_TRANSLATE_NOOP("text", "Messages from %2 to %3 are no longer blocked."),
    QT_TRANSLATE_NOOP("text", "%1 is no longer blocked."),
    QT_TRANSLATE_NOOP("text", "%1 to %3 is no longer blocked."),
    QT_TRANSLATE_NOOP("text", "%1 from %2 is no longer blocked."),
    QT_TRANSLATE_NOOP("text", "%1 from %2 to %3 is no longer blocked."),
};

/// The words for an action; nothing when the reasons of its event say more.
using OptionalPhrase = std::optional<Phrase>;

/// Puts each action into words, with one function per kind.
class ActionWords {
public:
    explicit ActionWords(const Explainer& explainer) : explainer_(explainer) {}

    OptionalPhrase operator()(const action::Stop& stop) const {
        const std::vector<std::string> arguments{explainer_.self, number(stop.lostEntries)};
        if (stop.lostEntries > 0 && stop.lostVote) {
            return phrase(QT_TRANSLATE_NOOP("text", "%1 stops, and its disk has lost writes that it had reported as "
                                                    "done: the vote, and the end of the log. It may vote twice."),
                          QT_TRANSLATE_NOOP("text", "stops, and loses writes"), arguments);
        }
        if (stop.lostVote) {
            return phrase(QT_TRANSLATE_NOOP("text", "%1 stops between two writes: its disk holds the term, but not "
                                                    "the vote. It may vote again in this term."),
                          QT_TRANSLATE_NOOP("text", "stops, and loses its vote"), arguments);
        }
        if (stop.lostEntries == 1) {
            return phrase(QT_TRANSLATE_NOOP("text", "%1 stops, and its disk has lost the last entry of the log, which "
                                                    "it had reported as written. A leader may count on it."),
                          QT_TRANSLATE_NOOP("text", "stops, and loses a write"), arguments);
        }
        if (stop.lostEntries > 0) {
            return phrase(QT_TRANSLATE_NOOP("text", "%1 stops, and its disk has lost the end of the log, %2 entries, "
                                                    "which it had reported as written. A leader may count on them."),
                          QT_TRANSLATE_NOOP("text", "stops, and loses writes"), arguments);
        }
        return phrase(QT_TRANSLATE_NOOP("text", "%1 stops: it loses everything that is not on its disk."),
                      QT_TRANSLATE_NOOP("text", "stops"), arguments);
    }
    OptionalPhrase operator()(const action::Pause&) const {
        return phrase(
            QT_TRANSLATE_NOOP("text", "%1 is paused: it keeps everything, and does nothing until it resumes."),
            QT_TRANSLATE_NOOP("text", "is paused"), {explainer_.self});
    }
    OptionalPhrase operator()(const action::Resume&) const {
        return phrase(QT_TRANSLATE_NOOP("text", "%1 resumes: messages that arrived meanwhile reach it now, in order."),
                      QT_TRANSLATE_NOOP("text", "resumes"), {explainer_.self});
    }
    /// Restart, Timeout, Heartbeat, Submit, Deliver, Transfer, TakeSnapshot, Read and all membership changes: the
    /// server's own reasons say more. A report about a guest is described as the event itself.
    OptionalPhrase operator()(const auto&) const { return {}; }

    OptionalPhrase operator()(const action::Cut& cut) const {
        const std::vector<std::string> ends{explainer_.name(cut.from), explainer_.name(cut.to)};
        if (cut.oneWay) {
            return phrase(QT_TRANSLATE_NOOP("text", "The link from %1 to %2 is cut in this direction."),
                          QT_TRANSLATE_NOOP("text", "link %1 → %2 cut"), ends);
        }
        return phrase(QT_TRANSLATE_NOOP("text", "The link between %1 and %2 is cut."),
                      QT_TRANSLATE_NOOP("text", "link %1 – %2 cut"), ends);
    }
    OptionalPhrase operator()(const action::Heal& heal) const {
        const std::vector<std::string> ends{explainer_.name(heal.from), explainer_.name(heal.to)};
        if (heal.oneWay) {
            return phrase(QT_TRANSLATE_NOOP("text", "The link from %1 to %2 works again in this direction."),
                          QT_TRANSLATE_NOOP("text", "link %1 → %2 healed"), ends);
        }
        return phrase(QT_TRANSLATE_NOOP("text", "The link between %1 and %2 works again."),
                      QT_TRANSLATE_NOOP("text", "link %1 – %2 healed"), ends);
    }
    OptionalPhrase operator()(const action::Partition& partition) const {
        const std::vector<std::string> all = sides(partition);
        if (all.size() == 2)
            return phrase(QT_TRANSLATE_NOOP("text", "The cluster is partitioned: %1 cannot reach %2."),
                          QT_TRANSLATE_NOOP("text", "a partition cuts %1 off from %2"), all);
        return phrase(QT_TRANSLATE_NOOP("text", "The cluster is partitioned: nothing passes between %1."),
                      QT_TRANSLATE_NOOP("text", "the cluster splits into %1"), {listOf(all, " | ")});
    }
    OptionalPhrase operator()(const action::HealAll&) const {
        return phrase(QT_TRANSLATE_NOOP("text", "All links work again: every cut and partition is healed."),
                      QT_TRANSLATE_NOOP("text", "all links healed"), {});
    }
    OptionalPhrase operator()(const action::Block& block) const {
        return blockade(kBlockTemplates, QT_TRANSLATE_NOOP("text", "blocked: %4"),
                        QT_TRANSLATE_NOOP("text", "all messages blocked"), block.blockade);
    }
    OptionalPhrase operator()(const action::Unblock& unblock) const {
        return blockade(kUnblockTemplates, QT_TRANSLATE_NOOP("text", "unblocked: %4"),
                        QT_TRANSLATE_NOOP("text", "all messages unblocked"), unblock.blockade);
    }
    OptionalPhrase operator()(const action::Drop&) const {
        return message(QT_TRANSLATE_NOOP("text", "%1's %3 to %2 is lost: it was dropped."),
                       QT_TRANSLATE_NOOP("text", "misses %1's %3: it was dropped"));
    }
    OptionalPhrase operator()(const action::Delay& delay) const {
        return message(QT_TRANSLATE_NOOP("text", "%1's %3 to %2 is delayed by %4 ms."),
                       QT_TRANSLATE_NOOP("text", "gets %1's %3 %4 ms later"), milliseconds(delay.by));
    }
    OptionalPhrase operator()(const action::Duplicate&) const {
        return message(QT_TRANSLATE_NOOP("text", "%1's %3 to %2 is in flight twice."),
                       QT_TRANSLATE_NOOP("text", "is sent %1's %3 twice"));
    }
    OptionalPhrase operator()(const action::SetTiming& set) const {
        const std::vector<std::string> arguments{settingsOf(set), explainer_.name(set.from), explainer_.name(set.to)};
        if (set.from != 0) {
            return phrase(QT_TRANSLATE_NOOP("text", "The timing from %2 to %3 changes: %1."),
                          QT_TRANSLATE_NOOP("text", "timing %2 → %3: %1"), arguments);
        }
        return phrase(QT_TRANSLATE_NOOP("text", "The timing changes: %1."), QT_TRANSLATE_NOOP("text", "timing: %1"),
                      arguments);
    }
    OptionalPhrase operator()(const action::Send& send) const {
        const Message& made = send.message;
        return phrase(
            QT_TRANSLATE_NOOP("text", "Injected: a %3 of term %4 from %1 to %2 that %1 never sent."),
            QT_TRANSLATE_NOOP("text", "injected: %3 %1 → %2"),
            {explainer_.name(made.from), explainer_.name(made.to), messageKindName(made.kind()), number(made.term)});
    }
    OptionalPhrase operator()(const action::SetOptions& set) const {
        if (set.server != 0) {
            return phrase(QT_TRANSLATE_NOOP("text", "%2 has options of its own from now on: %1."),
                          QT_TRANSLATE_NOOP("text", "options of %2: %1"),
                          {settingsOf(set), explainer_.name(set.server)});
        }
        return phrase(QT_TRANSLATE_NOOP("text", "The options of all servers change: %1."),
                      QT_TRANSLATE_NOOP("text", "options: %1"), {settingsOf(set)});
    }
    OptionalPhrase operator()(const action::Clock& set) const {
        const std::string speed = speedText(set.speed.value_or(kTrueSpeed));
        const std::vector<std::string> arguments{explainer_.name(set.server), speed,
                                                 milliseconds(set.jump < 0 ? -set.jump : set.jump)};
        if (set.speed && set.jump == 0) {
            return phrase(QT_TRANSLATE_NOOP("text", "%1's clock now runs at %2 times the speed of logical time, and "
                                                    "its timers with it."),
                          QT_TRANSLATE_NOOP("text", "clock of %1: speed %2"), arguments);
        }
        if (set.speed) {
            return phrase(set.jump > 0
                              ? QT_TRANSLATE_NOOP("text", "%1's clock jumps %3 ms ahead, and now runs at %2 times "
                                                          "the speed of logical time.")
                              : QT_TRANSLATE_NOOP("text", "%1's clock jumps %3 ms back, and now runs at %2 times "
                                                          "the speed of logical time."),
                          QT_TRANSLATE_NOOP("text", "clock of %1 jumps, speed %2"), arguments);
        }
        if (set.jump > 0) {
            return phrase(
                QT_TRANSLATE_NOOP("text", "%1's clock jumps %3 ms ahead: its timers run out that much earlier."),
                QT_TRANSLATE_NOOP("text", "clock of %1 jumps %3 ms ahead"), arguments);
        }
        return phrase(QT_TRANSLATE_NOOP("text", "%1's clock jumps %3 ms back: its timers run out that much later."),
                      QT_TRANSLATE_NOOP("text", "clock of %1 jumps %3 ms back"), arguments);
    }
    OptionalPhrase operator()(const action::SetWeather& set) const {
        const Weather& weather = set.weather;
        if (weather.isCalm()) {
            return phrase(QT_TRANSLATE_NOOP("text", "Random faults are off: from now on, nothing fails at random."),
                          QT_TRANSLATE_NOOP("text", "random faults off"), {});
        }
        return phrase(QT_TRANSLATE_NOOP("text",
                                        "Random faults change: each minute of logical time brings about %3 lost "
                                        "messages, and %1 crashes, %2 cuts and %4 pauses of about %5 ms each."),
                      QT_TRANSLATE_NOOP("text", "random faults"),
                      {number(weather.crashes), number(weather.cuts), number(weather.losses), number(weather.pauses),
                       milliseconds(weather.repair)});
    }
    OptionalPhrase operator()(const action::SetLoad& set) const {
        const Load& load = set.load;
        if (!load.isOn()) {
            return phrase(QT_TRANSLATE_NOOP("text", "The clients send no new commands, and finish those in progress."),
                          QT_TRANSLATE_NOOP("text", "no load"), {});
        }
        const std::vector<std::string> arguments{settingsOf(load), number(load.rate), number(load.clients)};
        if (load.isClosed()) {
            return phrase(QT_TRANSLATE_NOOP("text", "The load changes; each client sends one command at a time: %1."),
                          QT_TRANSLATE_NOOP("text", "load: clients %3"), arguments);
        }
        return phrase(
            QT_TRANSLATE_NOOP("text",
                              "The load changes; commands come at a fixed rate, however long the answers take: %1."),
            QT_TRANSLATE_NOOP("text", "load: %2 per second"), arguments);
    }
    OptionalPhrase operator()(const action::SetPriority& set) const {
        return phrase(QT_TRANSLATE_NOOP("text", "%1 has priority %2 from now on: in an election those of higher "
                                                "priority campaign first."),
                      QT_TRANSLATE_NOOP("text", "priority of %1: %2"),
                      {explainer_.name(set.server), number(set.priority)});
    }
    OptionalPhrase operator()(const action::SetDefects& set) const {
        if (set.server != 0 && set.defects.empty()) {
            return phrase(QT_TRANSLATE_NOOP("text", "From now on %1 follows every rule."),
                          QT_TRANSLATE_NOOP("text", "%1 follows every rule"), {explainer_.name(set.server)});
        }
        if (set.defects.empty()) {
            return phrase(QT_TRANSLATE_NOOP("text", "From now on all servers follow every rule."),
                          QT_TRANSLATE_NOOP("text", "every rule is followed"), {});
        }
        std::string rules;
        for (std::size_t i = 0; i < kDefects; ++i) {
            if (set.defects.has(static_cast<Defect>(i)))
                rules += (rules.empty() ? "" : asWords(QT_TRANSLATE_NOOP("text", "; "))) +
                         asWords(defectText(static_cast<Defect>(i)).title);
        }
        if (set.server != 0) {
            return phrase(QT_TRANSLATE_NOOP("text", "From now on %2 skips part of what the paper requires: %1."),
                          QT_TRANSLATE_NOOP("text", "%2 breaks a rule: %1"), {rules, explainer_.name(set.server)});
        }
        return phrase(QT_TRANSLATE_NOOP("text", "From now on all servers skip part of what the paper requires: %1."),
                      QT_TRANSLATE_NOOP("text", "partly skipped: %1"), {rules});
    }
    OptionalPhrase operator()(const action::Disk& disk) const {
        const TimeRange slowness = disk.by.value_or(kSlowDisk);
        const std::vector<std::string> arguments{explainer_.name(disk.server), milliseconds(slowness.low),
                                                 milliseconds(slowness.high)};
        switch (disk.state) {
        case DiskState::slow:
            return phrase(QT_TRANSLATE_NOOP("text", "%1's disk is slow: each write takes %2 to %3 ms longer."),
                          QT_TRANSLATE_NOOP("text", "disk of %1 is slow"), arguments);
        case DiskState::full:
            return phrase(
                QT_TRANSLATE_NOOP("text", "%1's disk is full: its term and its vote still fit, new entries do not."),
                QT_TRANSLATE_NOOP("text", "disk of %1 is full"), arguments);
        case DiskState::lost:
            return phrase(QT_TRANSLATE_NOOP("text",
                                            "%1 is stopped, and its disk is lost with everything on it: term, vote and "
                                            "log. Restarted under the same name, it may break what it promised."),
                          QT_TRANSLATE_NOOP("text", "disk of %1 is lost"), arguments);
        case DiskState::ok:
            break;
        }
        return phrase(QT_TRANSLATE_NOOP("text", "%1's disk is healthy again."),
                      QT_TRANSLATE_NOOP("text", "disk of %1 is healthy"), arguments);
    }
    OptionalPhrase operator()(const action::HoldGoroutine& hold) const {
        if (hold.lock == 0) {
            return phrase(QT_TRANSLATE_NOOP("text", "The goroutines of %1 are no longer held."),
                          QT_TRANSLATE_NOOP("text", "goroutines of %1 released"), {explainer_.name(hold.server)});
        }
        return phrase(QT_TRANSLATE_NOOP("text", "A goroutine of %1 is to be held before it takes the lock."),
                      QT_TRANSLATE_NOOP("text", "goroutine of %1 held"), {explainer_.name(hold.server)});
    }
    OptionalPhrase operator()(const action::TakeOver& over) const {
        if (over.server == 0) {
            return phrase(QT_TRANSLATE_NOOP("text", "From here on, Raftarium runs all servers by the rules."),
                          QT_TRANSLATE_NOOP("text", "all servers taken over"), {});
        }
        return phrase(QT_TRANSLATE_NOOP("text", "From here on, Raftarium runs %1 by the rules."),
                      QT_TRANSLATE_NOOP("text", "%1 taken over"), {explainer_.name(over.server)});
    }
    OptionalPhrase operator()(const action::AlignTimers&) const {
        return phrase(QT_TRANSLATE_NOOP("text", "All election timers are set to run out at the same moment, in %1 ms."),
                      QT_TRANSLATE_NOOP("text", "election timers aligned"),
                      {milliseconds(explainer_.after.timing().electionTimeout.low)});
    }
    OptionalPhrase operator()(const action::SpreadTimers&) const {
        return phrase(QT_TRANSLATE_NOOP("text", "The election timers are set to run out one after another, in the "
                                                "order of the servers, from %1 ms to %2 ms from now."),
                      QT_TRANSLATE_NOOP("text", "election timers spread"),
                      {milliseconds(explainer_.after.timing().electionTimeout.low),
                       milliseconds(explainer_.after.timing().electionTimeout.high)});
    }

private:
    /// The sides of a partition: "S1 S2 | S3 S4 S5". Servers that were not named form one more side.
    [[nodiscard]] std::vector<std::string> sides(const action::Partition& partition) const {
        ServerSet rest = explainer_.after.servers();
        std::vector<std::string> sides;
        const auto add = [&](const auto& group) {
            std::vector<std::string> names;
            names.reserve(group.size());
            for (const ServerId id : group)
                names.push_back(explainer_.name(id));
            if (!names.empty())
                sides.push_back(listOf(names, asWords(QT_TRANSLATE_NOOP("text", ", ")).c_str()));
        };
        for (const auto& group : partition.groups) {
            add(group);
            for (const ServerId id : group)
                rest.erase(id);
        }
        add(rest);
        return sides;
    }

    [[nodiscard]] Phrase blockade(const BlockadeTemplates& templates, const char* brief, const char* briefForAll,
                                  const Blockade& blockade) const {
        const std::size_t which =
            (blockade.message ? 4U : 0U) + (blockade.from != 0 ? 2U : 0U) + (blockade.to != 0 ? 1U : 0U);
        const std::string kind = blockade.message ? messageKindName(*blockade.message) : "";
        const std::string from = blockade.from != 0 ? explainer_.name(blockade.from) : "…";
        const std::string to = blockade.to != 0 ? explainer_.name(blockade.to) : "…";
        const bool ends = blockade.from != 0 || blockade.to != 0;
        const std::string way = ends ? from + " → " + to : "";
        const std::string both = kind + (kind.empty() || way.empty() ? "" : " ") + way;
        return phrase(templates[which], which == 0 ? briefForAll : brief, {kind, from, to, both});
    }

    [[nodiscard]] Phrase message(const char* sentence, const char* brief, const std::string& more = {}) const {
        const Message& message = *explainer_.event.message->message;
        return phrase(sentence, brief,
                      {explainer_.name(message.from), explainer_.name(message.to), explainer_.messageKind(), more});
    }

    const Explainer& explainer_;
};

} // namespace

std::optional<Phrase> actionPhrase(const Explainer& explainer) {
    if (!explainer.event.action)
        return {};
    return visit(ActionWords(explainer), *explainer.event.action);
}

} // namespace raft::explaining
