// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/Scripts.h"

#include "raftcore/explain/Reach.h"

#include <algorithm>

// A script does too much rather than too little; Shortener takes out the rest.

namespace raft::explore {

namespace {

/// How a script begins.
enum class Opening : std::uint8_t {
    asItIs,     ///< with the server as it is, even if it leads or campaigns already
    anew,       ///< with a new election
    catchingUp, ///< with the entries of the present leaders
    end,
};

constexpr auto kOpenings = static_cast<std::size_t>(Opening::end);
constexpr std::size_t kMostFavourites = 7;
constexpr std::size_t kLongestScript = 2'000;

/// The places of the servers that are worth electing: leaders first, then by how up to date their logs are.
std::vector<std::uint8_t> favouritesOf(const Model& model) {
    const World& world = model.world();
    if (const auto* wins = std::get_if<goal::Wins>(&world.goal))
        return {static_cast<std::uint8_t>(world.placeOf(wins->server))};
    const auto* commits = std::get_if<goal::Commits>(&world.goal);
    const auto* loses = std::get_if<goal::Loses>(&world.goal);
    std::vector<std::uint8_t> places;
    for (std::uint8_t place = 0; place < world.size() && (commits || loses); ++place) {
        const Log& log = world.host(place).server.state().persistent.log;
        const bool holds = commits ? mayHold(log, commits->index, commits->term, world.start.committed())
                                   : mayHold(log, loses->index, loses->term, world.start.committed());
        if (world.host(place).isActive() && holds == (commits != nullptr))
            places.push_back(place);
    }
    std::stable_sort(places.begin(), places.end(), [&world](std::uint8_t a, std::uint8_t b) {
        const ServerState& one = world.host(a).server.state();
        const ServerState& other = world.host(b).server.state();
        if ((one.role == Role::leader) != (other.role == Role::leader))
            return one.role == Role::leader;
        return explaining::isBehind(other.persistent.log, one.persistent.log);
    });
    places.resize(std::min(places.size(), kMostFavourites));
    return places;
}

class Script {
public:
    Script(Model& model, std::uint8_t favourite) : model_(model), favourite_(favourite), situation_(model.start()) {}

    std::vector<Move> run(Opening opening) {
        if (opening == Opening::catchingUp)
            catchUp();
        if (opening != Opening::asItIs || std::holds_alternative<goal::Wins>(model_.world().goal))
            depose();
        // The first leadership may end when it hears of a later term.
        for (int round = 0; round < 2; ++round) {
            if (opening == Opening::asItIs)
                converse(favourite_, {});
            elect();
            play({StepKind::command, favourite_});
            converse(favourite_, {});
            if (roleOf(favourite_) == Role::leader && play({StepKind::heartbeat, favourite_}))
                converse(favourite_, {});
        }
        return isDone_ ? moves_ : std::vector<Move>();
    }

private:
    [[nodiscard]] Role roleOf(std::size_t place) const { return model_.nodeFacts(situation_.nodes[place]).role; }
    [[nodiscard]] bool isOver() const { return isDone_ || moves_.size() >= kLongestScript; }

    bool play(const Move& move) {
        const Arrival arrival = isOver() ? Arrival::refused : model_.play(situation_, move, next_);
        if (arrival == Arrival::refused)
            return false;
        std::swap(situation_, next_);
        moves_.push_back(move);
        isDone_ = arrival == Arrival::goal;
        return true;
    }

    /// Delivers the requests of a server and the answers to it, until there are no more; only those of `partner`, if
    /// set.
    void converse(std::uint8_t asker, std::optional<std::uint8_t> partner) {
        for (std::size_t i = 0; i < situation_.messages.size() && !isOver();) {
            const std::uint32_t message = situation_.messages[i] & ~Situation::kLate;
            const Model::MessageFacts facts = model_.messageFacts(message);
            const auto [own, other] = facts.isReply ? std::pair(facts.to, facts.from) : std::pair(facts.from, facts.to);
            const bool isOwn = own == asker && other == partner.value_or(other);
            i = isOwn && play({StepKind::delivery, facts.to, 0, message}) ? 0 : i + 1;
        }
    }

    void catchUp() {
        for (std::uint8_t place = 0; place < situation_.nodes.size(); ++place) {
            if (place == favourite_ || roleOf(place) != Role::leader)
                continue;
            converse(place, favourite_);
            if (roleOf(place) == Role::leader && play({StepKind::heartbeat, place}))
                converse(place, favourite_);
        }
    }

    /// Ends the leaderships that would keep the favourite from campaigning, or the others from voting.
    void depose() {
        const bool holdsOff = dependsOnTime(model_.world().start);
        if (holdsOff)
            play({StepKind::silence});
        if (roleOf(favourite_) == Role::leader)
            play({StepKind::crash, favourite_});
    }

    void elect() {
        for (int attempt = 0; attempt < 8 && roleOf(favourite_) != Role::leader; ++attempt) {
            if (dependsOnTime(model_.world().start))
                play({StepKind::silence});
            // A leader that holds candidates off votes only after a crash.
            for (std::uint8_t place = 0; attempt == 2 && place < situation_.nodes.size(); ++place) {
                if (roleOf(place) == Role::leader)
                    play({StepKind::crash, place});
            }
            if (!play({StepKind::timeout, favourite_}))
                return;
            converse(favourite_, {});
        }
    }

    Model& model_;
    std::uint8_t favourite_;
    Situation situation_;
    Situation next_;
    std::vector<Move> moves_;
    bool isDone_ = false;
};

} // namespace

std::size_t scriptCount(const Model& model) { return favouritesOf(model).size() * kOpenings; }

std::vector<Move> runScript(Model& model, std::size_t script) {
    return Script(model, favouritesOf(model)[script / kOpenings]).run(static_cast<Opening>(script % kOpenings));
}

} // namespace raft::explore
