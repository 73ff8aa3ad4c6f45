// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/core/ModelProgram.h"

#include "raftcore/simulation/actions/Actions.h"

#include <deque>

// A server, two timers, and a disk that is written at once.

namespace raft {

class ModelProgram::Process final : public LiveServer {
public:
    explicit Process(const ModelProgram& program) : program_(program) {}

    void give(const LiveInput& input) override {
        output_ = LiveOutput{input.time};
        if (input.kind == LiveInput::Kind::start)
            begin(input);
        while (std::min(election_, heartbeat_) <= input.time) {
            now_ = std::min(election_, heartbeat_);
            output_.time = std::min(output_.time, now_);
            const bool isElection = election_ == now_;
            (isElection ? election_ : heartbeat_) = kNever;
            isElection ? server_.electionTimeout(effects_) : server_.heartbeatTimeout(effects_);
            settle();
        }
        now_ = input.time;
        if (input.kind == LiveInput::Kind::deliver)
            server_.receive(program_.messages_.at(input.text), effects_);
        if (input.kind == LiveInput::Kind::client)
            output_.index = server_.propose(Shared(Command::named(input.text.text())), effects_);
        settle();
        const ServerState& state = server_.state();
        const PersistentState& disk = state.persistent;
        output_.state = {state.role, disk.currentTerm, disk.votedFor, state.commitIndex, state.lastApplied};
        output_.log = disk.log;
        output_.disk = hexadecimal(hashOf(disk));
        program_.disks_[output_.disk] = disk;
        outputs_.push_back(output_);
    }

    std::optional<LiveOutput> take(bool /*mayWait*/) override {
        LiveOutput output = std::move(outputs_.front());
        outputs_.pop_front();
        return output;
    }

private:
    void begin(const LiveInput& input) {
        Configuration all;
        for (ServerId id = 1; id <= input.servers; ++id)
            all.voters.insert(id);
        const PersistentState disk = input.text.empty() ? PersistentState() : program_.disks_.at(input.text);
        server_ = Server(input.server, disk, all, {}, program_.defects_);
        server_.restarted();
        generator_ = Generator(program_.ignoresSeed ? program_.starts : input.seed);
        effects_.electionTimer = TimerOrder::restart;
        settle();
    }

    void settle() {
        const ServerState& state = server_.state();
        while (!state.pendingWrites.empty())
            server_.persisted(state.writesIssued, effects_);
        for (Index index = state.lastApplied + 1; index <= server_.endToApply(); ++index) {
            const Command* command = state.persistent.log.at(index).command();
            output_.applied.push_back({index, command ? Shared(*command) : Shared<Command>()});
        }
        if (state.lastApplied < server_.endToApply())
            server_.applied(effects_);
        for (const Message& message : effects_.messages)
            output_.sent.push_back(*program_.madeUp(message));
        const Timing timing;
        if (effects_.electionTimer != TimerOrder::keep)
            election_ = effects_.electionTimer == TimerOrder::stop
                            ? kNever
                            : now_ + generator_.between(timing.electionTimeout.low, timing.electionTimeout.high);
        if (effects_.heartbeatTimer != TimerOrder::keep)
            heartbeat_ = effects_.heartbeatTimer == TimerOrder::stop ? kNever : now_ + timing.heartbeat;
        effects_.clear();
    }

    const ModelProgram& program_;
    Server server_;
    Effects effects_;
    Generator generator_;
    Time now_ = 0;
    Time election_ = kNever;
    Time heartbeat_ = kNever;
    LiveOutput output_;
    std::deque<LiveOutput> outputs_;
};

std::unique_ptr<LiveServer> ModelProgram::start() const {
    ++starts;
    return std::make_unique<Process>(*this);
}

std::optional<LiveMessage> ModelProgram::madeUp(const Message& message) const {
    const std::string wire = hexadecimal(message.hash());
    messages_[wire] = message;
    return LiveMessage{message, wire};
}

void LiveBench::pass(Time time) { timeline.seekTime(now().now() + time); }

void LiveBench::actAtRandom(std::uint64_t seed, int actions) {
    using namespace action;
    Generator chance(seed);
    while (actions > 0) {
        pass(chance.between(1, 250'000));
        const auto any = [&] { return static_cast<ServerId>(1 + chance.below(now().hosts().size())); };
        const ServerId one = any();
        const MessageChoice toOne{0, {}, 0, one};
        const Submit submit{{CommandKind::set, "x", number(actions), {}}, 0};
        const std::vector<Action> all{submit,           submit,         submit,         action::Stop{one},
                                      Restart{one},     Restart{one},   Pause{one},     Resume{one},
                                      Resume{one},      Timeout{one},   Heartbeat{one}, Partition{{{one}}},
                                      Cut{one, any()},  HealAll{},      Drop{toOne},    Delay{toOne, 400'000},
                                      Duplicate{toOne}, Deliver{toOne}, Read{"x", one}, Clock{one, 2'000'000, 30'000}};
        actions -= act(all[chance.below(all.size())]) ? 1 : 0;
    }
    pass(500'000);
}

std::string LiveBench::remarks() const {
    std::string all;
    for (const PlacedAction& placed : timeline.history().actions()) {
        if (const Observation* seen = liveObservation(placed.action))
            all += seen->live->remark.text();
    }
    return all;
}

Trial tryOwnSituation(const TrialSetting& setting, const std::string& name) {
    for (const LabSituation& each : ownSituations(setting.program->traits())) {
        if (each.name == name)
            return play(each, setting);
    }
    return {.reason = "no situation is called " + name};
}

Trial tryScenario(const TrialSetting& setting, const std::string& name, const Scenario& scenario) {
    return play(situationsOf(name, scenario, setting.program->traits()).front(), setting);
}

} // namespace raft
