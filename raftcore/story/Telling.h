// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/Names.h"
#include "raftcore/story/Standing.h"

// What the parts of the narrator share while they look at one event.

namespace raft::story {

struct Telling {
    const Event& event;
    /// The cluster after the event.
    const Cluster& cluster;
    /// The server where it happened; null for none.
    const Host* host;
    /// False once a rule was left out, a message made up or a disk tampered with. Raft promises nothing then.
    bool isSound;
    std::vector<StoryStep>& steps;

    StoryStep& tell(StoryKind kind, Text text, std::vector<ServerId> servers,
                    std::vector<IndexedEntry> commands = {}) const {
        return steps.emplace_back(StoryStep{event.record.index, event.record.time, kind, std::move(text),
                                            std::move(servers), std::move(commands)});
    }
    /// The same about the event's server alone, whose name is the first argument.
    StoryStep& tellOfHost(StoryKind kind, const char* sentence, std::vector<std::string> more = {}) const {
        more.insert(more.begin(), name());
        return tell(kind, {sentence, std::move(more)}, {host->id()});
    }
    /// The step of the event's action; null if it is none.
    [[nodiscard]] StoryStep* actionStep() const {
        for (auto step = steps.rbegin(); step != steps.rend() && step->event == event.record.index; ++step) {
            if (step->kind == StoryKind::action)
                return &*step;
        }
        return nullptr;
    }
    /// Takes that step back, for one that says the same and more.
    void dropActionStep() const {
        if (const StoryStep* step = actionStep())
            steps.erase(steps.begin() + (step - steps.data()));
    }

    [[nodiscard]] const Because* reason(Reason wanted) const { return event.reason(wanted); }
    [[nodiscard]] const ServerState& state() const { return host->server.state(); }
    [[nodiscard]] std::string name() const { return cluster.nameOf(host->id()); }
    /// How many other messages under way are equal to the one that the event is about.
    [[nodiscard]] std::ptrdiff_t copiesOfMessage() const {
        return std::count_if(cluster.inFlight().begin(), cluster.inFlight().end(), [this](const InFlight& each) {
            return each.id != event.message->id && *each.message == *event.message->message;
        });
    }
    /// Whose message has arrived; 0 if none has.
    [[nodiscard]] ServerId sender() const {
        return event.message && event.loss == LossReason::none ? serverAt(event.message->message->from) : 0;
    }
};

} // namespace raft::story
