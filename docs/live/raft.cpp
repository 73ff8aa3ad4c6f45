// SPDX-License-Identifier: GPL-3.0-or-later
// A small Raft for Raftarium's stage. It needs nlohmann/json; build and open it with
//     c++ -std=c++17 raft.cpp -o raft && raftarium -- ./raft
//
// The class Raft is Figure 2 of the paper, and knows no clock, network or disk. What follows it talks to Raftarium:
// take that over.
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdint>
#include <iostream>
#include <map>
#include <optional>
#include <random>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace {

using Json = nlohmann::json;

// All times are in microseconds.
using Time = std::int64_t;
constexpr Time heartbeat = 50'000;
constexpr Time electionTimeout = 150'000; // and up to as much again, by chance

// One server. Its caller sets `now`, calls a handler, stores `persistent()`, and only then sends what is in `outbox`.
class Raft {
public:
    Time now;
    // One timer is enough: a leader waits for its next heartbeat, all others for an election.
    Time deadline = 0;
    std::vector<Json> outbox;

    Raft(int id, const std::vector<int>& servers, const Json& disk, std::uint64_t seed, Time start)
        : now(start)
        , me(id)
        , majority(servers.size() / 2 + 1) {
        // Servers with the same timeouts would split the vote for ever.
        chance.seed(seed + me);
        for (const int server : servers) {
            if (server != me)
                peers.push_back(server);
            if (!disk.is_null() && disk.value("votedFor", Json()) == server)
                votedFor = server;
        }
        if (!disk.is_null()) {
            currentTerm = disk.at("currentTerm");
            log = disk.at("log").get<std::vector<Json>>();
        }
        resetElectionTimer();
    }

    int term() const { return currentTerm; }

    Json persistent() const {
        return {{"currentTerm", currentTerm}, {"votedFor", votedFor ? Json(*votedFor) : Json()}, {"log", log}};
    }

    Json state() const {
        Json all = persistent();
        all.update({{"role", role}, {"commitIndex", commitIndex}, {"lastApplied", lastApplied}});
        all["nextIndex"] = all["matchIndex"] = Json::object();
        for (const auto& [peer, follower] : followers) {
            all["nextIndex"][std::to_string(peer)] = follower.nextIndex;
            all["matchIndex"][std::to_string(peer)] = follower.matchIndex;
        }
        return all;
    }

    void onTimeout() {
        if (role == "leader") {
            broadcast();
            return;
        }
        role = "candidate";
        ++currentTerm;
        votedFor = me;
        votes.clear();
        resetElectionTimer();
        for (const int peer : peers)
            send(peer, "RequestVote",
                 {{"candidateId", me}, {"lastLogIndex", lastIndex()}, {"lastLogTerm", termAt(lastIndex())}});
        countVote(me);
    }

    // The index that the command will have if it is ever committed, or nothing from a server that does not lead.
    std::optional<int> onCommand(const Json& command) {
        if (role != "leader")
            return std::nullopt;
        log.push_back({{"term", currentTerm}, {"command", command}});
        advanceCommitIndex(); // a single server is its own majority
        broadcast();
        return lastIndex();
    }

    void onMessage(const Json& message) {
        const std::string type = message.at("type");
        const int from = message.at("from");
        const int theirTerm = message.at("term");
        if (theirTerm > currentTerm) {
            if (role == "leader")
                resetElectionTimer();
            role = "follower";
            currentTerm = theirTerm;
            votedFor.reset();
        }
        const bool current = theirTerm == currentTerm;
        if (type == "RequestVote") {
            send(from, "RequestVoteReply", {{"voteGranted", current && grantVote(from, message)}});
        } else if (type == "AppendEntries") {
            // Replies can be late or come twice, so each says how far the logs agree.
            const std::optional<int> agreed = current ? appendEntries(message) : std::nullopt;
            send(from, "AppendEntriesReply", {{"success", agreed.has_value()}, {"matchIndex", agreed.value_or(0)}});
        } else if (type == "RequestVoteReply" && current && role == "candidate" && message.at("voteGranted") == true) {
            countVote(from);
        } else if (type == "AppendEntriesReply" && current && role == "leader") {
            trackFollower(from, message);
        }
    }

    // The next committed command for the state machine, if there is one.
    std::optional<Json> applyNext() {
        if (lastApplied == commitIndex)
            return std::nullopt;
        ++lastApplied;
        return Json{{"index", lastApplied}, {"command", log[lastApplied - 1].value("command", Json())}};
    }

private:
    struct Follower {
        int nextIndex;
        int matchIndex;
    };

    int me;
    std::size_t majority;
    std::vector<int> peers;
    std::mt19937_64 chance;

    int currentTerm = 0;
    std::optional<int> votedFor;
    std::vector<Json> log; // the paper's entry 1 is log[0]

    std::string role = "follower";
    int commitIndex = 0;
    int lastApplied = 0;
    std::set<int> votes;
    std::map<int, Follower> followers;

    bool grantVote(int candidate, const Json& request) {
        const std::pair<int, int> theirs(request.at("lastLogTerm"), request.at("lastLogIndex"));
        const bool behind = theirs < std::pair(termAt(lastIndex()), lastIndex());
        if (behind || (votedFor && *votedFor != candidate))
            return false;
        votedFor = candidate;
        resetElectionTimer();
        return true;
    }

    void countVote(int voter) {
        votes.insert(voter);
        if (votes.size() < majority)
            return;
        std::cerr << "S" << me << " wins the election of term " << currentTerm << "\n";
        role = "leader";
        for (const int peer : peers)
            followers[peer] = {lastIndex() + 1, 0};
        broadcast();
    }

    // Up to which index the log now agrees with the leader's, or nothing if the entries do not fit.
    std::optional<int> appendEntries(const Json& request) {
        role = "follower";
        resetElectionTimer();
        int index = request.at("prevLogIndex");
        if (index > lastIndex() || request.at("prevLogTerm") != termAt(index))
            return std::nullopt;
        for (const Json& entry : request.at("entries")) {
            ++index;
            // Only a conflict cuts the log: a late request must not take away what a newer one brought.
            if (index > lastIndex() || entry.at("term") != termAt(index)) {
                log.resize(index - 1);
                log.push_back(entry);
            }
        }
        // What lies beyond this request may still differ from the leader's log.
        commitIndex = std::max(commitIndex, std::min(request.at("leaderCommit").get<int>(), index));
        return index;
    }

    void trackFollower(int peer, const Json& reply) {
        Follower& follower = followers.at(peer);
        if (reply.at("success") == true) {
            follower.matchIndex = std::max(follower.matchIndex, reply.at("matchIndex").get<int>());
            follower.nextIndex = follower.matchIndex + 1;
            advanceCommitIndex();
        } else if (follower.nextIndex > follower.matchIndex + 1) {
            --follower.nextIndex;
            replicate(peer);
        }
    }

    void advanceCommitIndex() {
        for (int index = commitIndex + 1; index <= lastIndex(); ++index) {
            std::size_t copies = 1;
            for (const int peer : peers)
                copies += followers.at(peer).matchIndex >= index ? 1 : 0;
            // An entry of an earlier term can be overwritten although a majority has it: Figure 8 of the paper.
            if (copies >= majority && termAt(index) == currentTerm)
                commitIndex = index;
        }
    }

    void broadcast() {
        for (const int peer : peers)
            replicate(peer);
        deadline = now + heartbeat;
    }

    void replicate(int peer) {
        const int previous = followers.at(peer).nextIndex - 1;
        send(peer, "AppendEntries",
             {{"leaderId", me},
              {"prevLogIndex", previous},
              {"prevLogTerm", termAt(previous)},
              {"entries", std::vector<Json>(log.begin() + previous, log.end())},
              {"leaderCommit", commitIndex}});
    }

    void send(int to, const char* type, Json fields) {
        fields.update({{"type", type}, {"from", me}, {"to", to}, {"term", currentTerm}});
        outbox.push_back(std::move(fields));
    }

    void resetElectionTimer() { deadline = now + electionTimeout + static_cast<Time>(chance() % electionTimeout); }
    int lastIndex() const { return static_cast<int>(log.size()); }
    int termAt(int index) const { return index > 0 ? log[index - 1].at("term").get<int>() : 0; }
};

// From here on: the lines to and from Raftarium.

void say(const Raft& raft, Json line) {
    line["time"] = raft.now;
    std::cout << line << "\n";
}

void report(Raft& raft) {
    std::vector<Json> applied;
    while (const std::optional<Json> entry = raft.applyNext())
        applied.push_back(*entry);
    // Raftarium stores the disk before it sends the messages of the same line.
    say(raft, {{"disk", raft.persistent()}, {"state", raft.state()}, {"send", raft.outbox}});
    raft.outbox.clear();
    for (const Json& entry : applied)
        say(raft, {{"applied", entry}});
}

void passTime(Raft& raft, Time until) {
    while (raft.deadline <= until) {
        raft.now = raft.deadline;
        raft.onTimeout();
        report(raft);
    }
    raft.now = until;
}

void handle(Raft& raft, const Json& line) {
    if (line.at("kind") == "deliver") {
        raft.onMessage(line.at("message"));
        report(raft);
    } else if (line.at("kind") == "client") {
        const std::optional<int> index = raft.onCommand(line.at("command"));
        const Json answer = {{"call", line.at("call")},
                             {"leader", index.has_value()},
                             {"index", index.value_or(0)},
                             {"term", raft.term()}};
        say(raft, {{"answer", answer}});
        report(raft);
    }
}

// Raftarium waits for this line, so it must not stay in a buffer.
void done() { std::cout << R"({"done": true})" << std::endl; }

} // namespace

int main() {
    std::string text;
    if (!std::getline(std::cin, text))
        return 0;
    Json start = Json::parse(text);
    Raft raft(start["server"], start["servers"], start["disk"], start["seed"], start.value("time", Time(0)));
    report(raft);
    done();
    while (std::getline(std::cin, text)) {
        const Json line = Json::parse(text);
        passTime(raft, line.value("time", raft.now));
        handle(raft, line);
        done();
    }
}
