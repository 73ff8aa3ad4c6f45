// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/lines/LogMapping.h"

#include <algorithm>

// The logs that engineers paste into reports, and those of two courses.

namespace raft {

namespace {

const std::map<std::string, std::string> kVoteArrives{
    {"kind", "deliver"}, {"type", "RequestVoteReply"}, {"voteGranted", "true"}};

LogMapping etcdRaft() {
    const std::string voter =
        R"~((?<server>[0-9a-f]+) \[log_?term(?:: (?<lastLogTerm>\d+), index: (?<lastLogIndex>\d+))?.*\] )~";
    const std::string request =
        R"~( (?:\[log_?term: (?<candidateLogTerm>\d+), index: (?<candidateLogIndex>\d+))?.*at term (?<currentTerm>\d+))~";
    return {
        .id = "etcd-raft",
        .title = "etcd and other users of etcd's raft",
        .isFileServer = true,
        .sign = R"~(Msg(?:Pre)?Vote|newRaft [0-9a-f]|raft\.node: |[0-9a-f] is starting a new election at term)~",
        .keepsIds = true,
        .lines = {
            {R"~(newRaft (?<server>[0-9a-f]+) \[.*term: (?<currentTerm>\d+), commit: (?<commitIndex>\d+),.*lastindex: (?<lastLogIndex>\d+), lastterm: (?<lastLogTerm>\d+))~",
             {{"kind", "start"}, {"role", "follower"}}},
            {R"~(\b(?<server>[0-9a-f]+) became (?<role>follower|candidate|pre-candidate|leader) at term (?<currentTerm>\d+))~",
             {}},
            {voter + "(?:cast MsgVote|voted) for (?<votedFor>[0-9a-f]+)" + request, {}},
            {voter + "rejected MsgVote from (?<from>[0-9a-f]+)" + request,
             {{"kind", "deliver"}, {"type", "RequestVote"}}},
            {R"~(raft\.node: (?<server>[0-9a-f]+) (?:elected leader|changed leader from \w+ to) (?<leader>[0-9a-f]+) at term (?<currentTerm>\d+))~",
             {}},
            {R"~((?<server>[0-9a-f]+) \[log_?term: (?<lastLogTerm>\d+), index: (?<lastLogIndex>\d+)\] sent (?:MsgVote|vote) request to (?<to>[0-9a-f]+) at term (?<currentTerm>\d+))~",
             {{"kind", "send"}, {"type", "RequestVote"}}},
            {R"~((?<server>[0-9a-f]+) received MsgVoteResp from (?<from>[0-9a-f]+) at term (?<term>\d+))~",
             kVoteArrives},
            {R"~((?<server>[0-9a-f]+) received MsgVoteResp rejection from (?<from>[0-9a-f]+) at term (?<term>\d+))~",
             {{"kind", "deliver"}, {"type", "RequestVoteReply"}}},
            {R"~("local-member-id":"(?<server>[0-9a-f]+)","local-member-attributes":"\{Name:(?!default )(?<name>\S+))~",
             {}},
            {R"~((?:(?:embed|etcdserver): name = |etcdserver: published \{Name:|"starting an etcd server".*?"name":")(?!default\b)(?<name>[^\s"]+))~",
             {}},
            {R"~(osutil.*received (?:\w+ )?signal[,;] shutting down|"closed etcd server")~", {{"kind", "stop"}}},
        }};
}

LogMapping hashicorpRaft() {
    return {
        .id = "hashicorp-raft",
        .title = "Consul, Nomad, Vault and other users of hashicorp/raft",
        .isFileServer = true,
        .sign = R"~(entering (?:[Ff]ollower|[Cc]andidate|[Ll]eader) state(?:: |"| \(Leader| in term)|Node at \S+ \[)~",
        .announcesPreVotes = true,
        .lines = {
            {R"~(ID:(?<name>\S+) Address:(?<server>[^\s}]+))~", {}},
            {R"~(voting for self\W.*\bid\W+(?<name>[^\s"]+))~", {}},
            // A candidate's first vote is usually its own.
            {R"~([Vv]ote granted: from=(?<name>\S+) term=\d+ tally=1\b)~", {}},
            {R"~([Vv]ote granted(?:: from=| from )(?<from>\S+) (?:term=|in term )(?<term>\d+))~", kVoteArrives},
            {R"~("vote granted".*"from":"(?<from>[^"]+)".*"term":(?<term>\d+))~", kVoteArrives},
            {R"~([Ii]nitial configuration)~", {{"kind", "start"}, {"role", "follower"}}},
            {R"~([Ee]lection won.*\bterm\W+(?<currentTerm>\d+))~", {{"role", "leader"}}},
            {R"~(entering (?<role>\w+) state.*?Node at (?<server>\S+) (?:.*\bterm\W+(?<currentTerm>\d+))?)~", {}},
            {R"~((?:Node at (?<server>\S+) \S+ )?entering (?<role>[FfCcLl]\w+) state(?:.*\bterm\W+(?<currentTerm>\d+))?)~",
             {}},
        }};
}

LogMapping nats() {
    return {
        .id = "nats",
        .title = "NATS JetStream, with debug output",
        .sign = R"~(RAFT \[\w+ - )~",
        .lines = {
            {R"~(\[INF\] +Name: +(?<name>\S+))~", {}},
            {R"~(RAFT \[(?<server>\w+) - (?<group>[^\]]+)\] Started)~", {{"kind", "start"}, {"role", "follower"}}},
            {R"~(RAFT \[(?<server>\w+) - (?<group>[^\]]+)\] Switching to (?<role>\w+))~", {}},
            {R"~(RAFT \[(?<server>\w+) - (?<group>[^\]]+)\] Sending out voteRequest \{term:(?<currentTerm>\d+) lastTerm:(?<lastLogTerm>\d+) lastIndex:(?<lastLogIndex>\d+))~",
             {{"role", "candidate"}}},
            // The line gives the voter's previous term.
            {R"~(RAFT \[(?<server>\w+) - (?<group>[^\]]+)\] Received a voteResponse &\{term:\d+ peer:(?<from>\w+) granted:true)~",
             kVoteArrives},
            {R"~(RAFT \[(?<server>\w+) - (?<group>[^\]]+)\] AppendEntry updating leader to "(?<from>\w+)")~",
             {{"role", "follower"}, {"termOf", "from"}}},
        }};
}

LogMapping kraft() {
    return {
        .id = "kraft",
        .title = "Kafka's controllers (KRaft)",
        .roles = {{"Unattached", "follower"},
                  {"Voted", "follower"},
                  {"Follower", "follower"},
                  {"Prospective", "preCandidate"},
                  {"Candidate", "candidate"},
                  {"Leader", "leader"},
                  {"Resigned", "follower"}},
        .sign = R"~(\[RaftManager )~",
        .lines = {
            {R"~(\[RaftManager (?:nodeId|id)=(?<server>\d+)\] Completed transition to (?<role>[A-Z][a-z]+)(?:State)?\(.*?\bepoch=(?<currentTerm>\d+)(?:, leader(?:Id)?=(?<leader>\d+)|, voted(?:Id=|Key=\D*?\bid=)(?<votedFor>\d+))?)~",
             {}},
        }};
}

LogMapping raftRs() {
    return {
        .id = "raft-rs",
        .title = "TiKV, Qdrant and other users of raft-rs",
        .sign = R"~(raft_id[:=])~",
        .lines = {
            {R"~(became (?<role>follower|candidate|pre-candidate|leader) at term (?<currentTerm>\d+)\b.*raft_id(?:: |=)(?<server>\d+))~",
             {}},
            {R"~(cast vote for (?<votedFor>\d+) .*at term (?<currentTerm>\d+)(?!.*PreVote)\b.*raft_id(?:: |=)(?<server>\d+))~",
             {}},
            {R"~(newRaft, raft_id: (?<server>\d+),.*last term: (?<lastLogTerm>\d+), last index: (?<lastLogIndex>\d+),.*commit: (?<commitIndex>\d+), term: (?<currentTerm>\d+))~",
             {{"kind", "start"}, {"role", "follower"}}},
        }};
}

LogMapping atomix() {
    LogMapping mapping{.id = "atomix",
                       .title = "Zeebe (Camunda) and other users of Atomix",
                       .isFileServer = true,
                       .sign = R"~(RaftServer\{)~"};
    const std::vector<MappedLine> messages{
        {R"~(Accepted VoteRequest\{term=(?<currentTerm>\d+), candidate=(?<votedFor>[\w-]+))~", {}},
        {R"~( Voted for (?<votedFor>[\w-]+))~", {}},
        {R"~( Transitioning to (?<role>\w+))~", {}},
        {R"~( Set term (?<currentTerm>\d+))~", {}},
        {R"~( Requesting votes for term (?<currentTerm>\d+))~", {{"role", "candidate"}}},
        {R"~( Found leader \k<server>(?![\w-]))~", {{"role", "leader"}}},
        {R"~( Found leader (?<leader>[\w-]+))~", {}},
        {R"~( Received \w*AppendRequest\{.*?\bterm=(?<term>\d+), leader=(?<leader>[\w-]+))~", {}}};
    // The braces hold the partition. The broker comes first in them, or is in the name of the thread, the pod or the
    // file.
    for (const char* server :
         {R"~(RaftServer\{(?<server>\d+)-(?<group>partition-\d+)\}.*)~",
          R"~((?:(?:raft-server|Broker|zeebe)-(?<server>\d+)\b(?!\.\d).*)?RaftServer\{(?<group>[^}]+)\}.*)~"}) {
        for (const MappedLine& message : messages)
            mapping.lines.push_back({server + message.match, message.says});
    }
    return mapping;
}

LogMapping ratis() {
    return {
        .id = "ratis",
        .title = "Apache Ratis (Ozone, IoTDB)",
        .sign = R"~(changes role from)~",
        .lines = {
            {R"~((?<server>[\w.:-]+)@group-(?<group>\w+): changes role from +\w+ to +(?<role>\w+) at term (?<currentTerm>\d+))~",
             {}},
            {R"~((?<server>[\w.:-]+)@group-(?<group>\w+): change Leader from \S+ to (?!null)(?<leader>[\w.:-]+) at term (?<currentTerm>\d+))~",
             {}},
        }};
}

LogMapping braft() {
    const std::string server = R"~([Nn]ode <?(?<group>[^\s:/]+)[:/](?<server>[\w.-]+(?::\d+)+)>? )~";
    return {.id = "braft",
            .title = "braft, and SOFAJRaft (Nacos)",
            .sign = "become leader of group|start vote and grant vote self|start pre_?[Vv]ote",
            .lines = {
                {server + R"~((?=.*become leader of group).*?term[ =](?<currentTerm>\d+))~", {{"role", "leader"}}},
                // The line gives the term before the campaign.
                {server + ".*start vote and grant vote self", {{"role", "candidate"}}},
                {server + R"~(term (?<currentTerm>\d+) start pre_?[Vv]ote)~", {{"role", "preCandidate"}}},
                {server + R"~(.*step[Dd]own.*new_?[Tt]erm[ =](?<currentTerm>\d+))~", {{"role", "follower"}}},
            }};
}

LogMapping dragonboat() {
    const std::string server = R"~(\[0*(?<group>\d+):0*(?<server>\d+)\] t(?<currentTerm>\d+) )~";
    return {.id = "dragonboat",
            .title = "Dragonboat",
            .sign = R"~(\[\d{5}:\d{5}\] t\d)~",
            .lines = {{server + R"~(became (?<role>follower|candidate|leader))~", {}},
                      {server + R"~(cast vote from n0*(?<votedFor>\d+))~", {}}}};
}

LogMapping kudu() {
    const std::string server = R"~(T (?<group>[0-9a-f]+) P (?<server>[0-9a-f]+) \[term (?<currentTerm>\d+) )~";
    return {.id = "kudu",
            .title = "Apache Kudu and YugabyteDB",
            .sign = R"~(T [0-9a-f]{32} P [0-9a-f]{32})~",
            .lines = {
                {server +
                     R"~(\w+\]: Leader election vote request: Granting yes vote for candidate (?<votedFor>[0-9a-f]+))~",
                 {}},
                {server + R"~(\w+\]: Starting election with)~", {{"role", "candidate"}}},
                {server + R"~(\w+\]: Becoming (?<role>Leader|Follower))~", {}}}};
}

LogMapping ra() {
    const std::string group = R"~(> (?<group>[^:]+): )~";
    return {.id = "ra",
            .title = "RabbitMQ and other users of Ra",
            .isFileServer = true,
            .roles = {{"pre_vote", "preCandidate"}},
            .sign = R"~(in term: \d+ machine version|detected a new leader \{)~",
            .lines = {
                {group + R"~(\w+ -> (?<role>leader|follower|candidate|pre_vote) in term: (?<currentTerm>\d+))~", {}},
                {group + R"~(leader saw .* abdicates term: (?<currentTerm>\d+))~", {{"role", "leader"}}},
                {group + R"~(granting vote for \{[^,]+, ?'?(?<votedFor>[^'}]+).* for term (?<currentTerm>\d+))~", {}},
                {group + R"~(detected a new leader \{[^,]+, ?'?(?<leader>[^'}]+).* in term (?<currentTerm>\d+))~", {}},
            }};
}

LogMapping raftCourse() {
    return {
        .id = "raft-course",
        .title = "Labs of the Chinese Raft course: TIME TERM TOPIC S1 …",
        .otherwise = "words",
        .sign = R"~(\d T\d{4} \w+ S\d)~",
        .lines = {
            {R"~(^\d+ T\d+ \w+ S(?<server>\d+) \w* ?-> ?Candidate, ?(?:term |For )(?:T\d+->)?T(?<currentTerm>\d+))~",
             {{"role", "candidate"}}},
            {R"~(^\d+ T(?<currentTerm>\d+) VOTE S(?<server>\d+) -> S(?<votedFor>\d+)(?:, ?Vote granted)?\s*$)~", {}},
            {R"~(^\d+ T(?<currentTerm>\d+) \w+ S(?<server>\d+) (?:Become Leader in|Candidate ?-> ?Leader, ?For) T\d+)~",
             {{"role", "leader"}}},
            {R"~(^\d+ T\d+ \w+ S(?<server>\d+) \w+ ?-> ?Follower, ?(?:term |For )T\d+->T(?<currentTerm>\d+))~",
             {{"role", "follower"}}},
            {R"~(^\d+ T\d+ APLY S(?<server>\d+) (?:Follower update the commit index \d+->|Apply log for \[\d+, ?)(?<commitIndex>\d+))~",
             {}},
        }};
}

LogMapping iiitd() {
    return {.id = "iiitd",
            .title = "The sentences of an assignment at IIIT Delhi",
            .isFileServer = true,
            .otherwise = "words",
            .sign = R"~(Renewing Lease|Leader Lease|election timer timed out, Starting election)~",
            .lines = {
                {R"~(^Node (?<server>\d+) election timer timed out)~", {{"role", "candidate"}, {"currentTerm", "+1"}}},
                {R"~(^Vote granted for Node (?<votedFor>\d+) in term (?<currentTerm>\d+))~", {}},
                {R"~(^Node (?<server>\d+) \(leader\) committed the entry (?<applied>.*) to the state machine)~",
                 {{"role", "leader"}, {"commitIndex", "+1"}}},
                {R"~(^Node (?<server>\d+) (?:\(follower\) )?committed the entry (?<applied>.*) to the state machine)~",
                 {{"commitIndex", "+1"}}},
                {R"~(^Leader (?<server>\d+) .*Stepping [Dd]own)~", {{"role", "follower"}}},
            }};
}

} // namespace

const std::vector<LogMapping>& builtInMappings() {
    static const std::vector<LogMapping> all{raftRs(), etcdRaft(),   hashicorpRaft(), nats(),       kraft(),
                                             atomix(), ratis(),      braft(),         dragonboat(), kudu(),
                                             ra(),     raftCourse(), iiitd()};
    return all;
}

const LogMapping* builtInMapping(const std::string& id) {
    const std::vector<LogMapping>& all = builtInMappings();
    const auto found = std::find_if(all.begin(), all.end(), [&id](const LogMapping& each) { return each.id == id; });
    return found == all.end() ? nullptr : &*found;
}

} // namespace raft
