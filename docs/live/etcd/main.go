// SPDX-License-Identifier: GPL-3.0-or-later

// etcd's Raft on Raftarium's stage. With Debian's golang-etcd-server-dev, build and open it with
//
//	GO111MODULE=off GOPATH=/usr/share/gocode go build -o etcd-raft main.go && raftarium -- ./etcd-raft
//
// Built so, the imports fit etcd 3.4 and 3.5. In a module that uses 3.5, put /v3 after etcd/raft in both.
//
// A RawNode knows no clock, network or disk, so all of this file is what you take over: first how the node is driven,
// then how its values are named in the paper, and last the lines to and from Raftarium.
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math"
	"math/rand"
	"os"
	"sort"
	"strings"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

// All times are in microseconds.
const (
	heartbeat       = 50_000
	electionTimeout = 150_000 // and up to as much again, by chance
)

// A storage that knows its voters from the start. The usual ways to tell them take up the first indexes of the log,
// which would then differ from the paper's.
type storage struct {
	*raft.MemoryStorage
	voters []uint64
}

func (s storage) InitialState() (raftpb.HardState, raftpb.ConfState, error) {
	hard, _, err := s.MemoryStorage.InitialState()
	return hard, raftpb.ConfState{Voters: s.voters}, err
}

type server struct {
	node    *raft.RawNode
	storage storage
	chance  *rand.Rand
	leads   bool
	applied uint64
	now     int64
	// One timer is enough: a leader waits for its next heartbeat, all others for an election.
	deadline int64
}

func newServer(me int64, servers []int64, from disk, seed, now int64) *server {
	s := &server{storage: storage{MemoryStorage: raft.NewMemoryStorage()}, now: now}
	// Servers with the same timeouts would split the vote for ever.
	s.chance = rand.New(rand.NewSource(seed + me))
	for _, id := range servers {
		s.storage.voters = append(s.storage.voters, toEtcd(id))
	}
	hard := raftpb.HardState{Term: from.CurrentTerm, Commit: from.Commit}
	if from.VotedFor != nil {
		hard.Vote = toEtcd(*from.VotedFor)
	}
	check(s.storage.SetHardState(hard))
	for i, e := range from.Log {
		check(s.storage.Append([]raftpb.Entry{{Index: uint64(i + 1), Term: e.Term, Data: e.Command}}))
	}
	var err error
	s.node, err = raft.NewRawNode(&raft.Config{
		ID:            toEtcd(me),
		Storage:       s.storage,
		HeartbeatTick: 1,
		// etcd draws its election timeouts from the wall clock, so no run would repeat. Its timer never runs out here,
		// and ours calls Campaign.
		ElectionTick:              math.MaxInt32 / 2,
		MaxSizePerMsg:             math.MaxInt32,
		MaxInflightMsgs:           64,
		DisableProposalForwarding: true,
		Logger:                    &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	check(err)
	s.resetElectionTimer()
	return s
}

func (s *server) resetElectionTimer() {
	s.deadline = s.now + electionTimeout + s.chance.Int63n(electionTimeout)
}

func (s *server) onTimeout() {
	if s.leads {
		s.deadline = s.now + heartbeat
		s.node.Tick()
	} else {
		s.resetElectionTimer()
		check(s.node.Campaign())
	}
}

func (s *server) onMessage(m raftpb.Message) {
	// An error only says that etcd has no use for the message.
	_ = s.node.Step(m)
	status := s.node.Status()
	fromLeader := m.From == status.Lead && (m.Type == raftpb.MsgApp || m.Type == raftpb.MsgHeartbeat)
	gotOurVote := m.From == status.Vote && m.Type == raftpb.MsgVote
	if m.Term == status.Term && (fromLeader || gotOurVote) {
		s.resetElectionTimer()
	}
}

// Does all that the node asks for, and returns what is to be sent and what was applied.
func (s *server) drain() (outbox []raftpb.Message, applied []raftpb.Entry) {
	for s.node.HasReady() {
		ready := s.node.Ready()
		check(s.storage.Append(ready.Entries))
		if !raft.IsEmptyHardState(ready.HardState) {
			check(s.storage.SetHardState(ready.HardState))
		}
		outbox = append(outbox, ready.Messages...)
		for _, e := range ready.CommittedEntries {
			applied = append(applied, e)
			s.applied = e.Index
		}
		s.node.Advance(ready)
	}
	status := s.node.Status()
	leads := status.RaftState == raft.StateLeader
	if leads && !s.leads {
		fmt.Fprintf(os.Stderr, "S%d wins the election of term %d\n", fromEtcd(status.ID), status.Term)
		s.deadline = s.now + heartbeat
	} else if s.leads && !leads {
		s.resetElectionTimer()
	}
	s.leads = leads
	// Some versions of etcd send in the order of a map, which differs from run to run.
	sort.SliceStable(outbox, func(a, b int) bool { return outbox[a].To < outbox[b].To })
	return outbox, applied
}

func (s *server) lastIndex() uint64 {
	last, err := s.storage.LastIndex()
	check(err)
	return last
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// From here on: etcd's values under the paper's names.

type object = map[string]any

// A new leader's first entry has no data, and so no command.
type entry struct {
	Term    uint64          `json:"term"`
	Command json.RawMessage `json:"command,omitempty"`
}

type disk struct {
	CurrentTerm uint64  `json:"currentTerm"`
	VotedFor    *int64  `json:"votedFor"`
	Log         []entry `json:"log"`
	Commit      uint64  `json:"commit"`
}

// To etcd, 0 means nobody, but Raftarium may have a server 0.
func toEtcd(id int64) uint64   { return uint64(id + 1) }
func fromEtcd(id uint64) int64 { return int64(id) - 1 }

func describeEntries(entries []raftpb.Entry) []entry {
	described := make([]entry, len(entries))
	for i, e := range entries {
		described[i] = entry{e.Term, e.Data}
	}
	return described
}

// The receiver reads only `raw`. The other fields are for Raftarium to show and to judge.
func describeMessage(m raftpb.Message) object {
	raw, err := m.Marshal()
	check(err)
	var o object
	switch m.Type {
	case raftpb.MsgVote:
		o = object{"type": "RequestVote", "candidateId": fromEtcd(m.From), "lastLogIndex": m.Index, "lastLogTerm": m.LogTerm}
	case raftpb.MsgVoteResp:
		o = object{"type": "RequestVoteReply", "voteGranted": !m.Reject}
	case raftpb.MsgApp:
		o = object{"type": "AppendEntries", "leaderId": fromEtcd(m.From), "leaderCommit": m.Commit,
			"prevLogIndex": m.Index, "prevLogTerm": m.LogTerm, "entries": describeEntries(m.Entries)}
	case raftpb.MsgAppResp:
		o = object{"type": "AppendEntriesReply", "success": !m.Reject}
		if !m.Reject {
			o["matchIndex"] = m.Index
		}
	// etcd's heartbeats compare no logs, so they name no previous entry, and their replies no success.
	case raftpb.MsgHeartbeat:
		o = object{"type": "AppendEntries", "leaderId": fromEtcd(m.From), "leaderCommit": m.Commit}
	case raftpb.MsgHeartbeatResp:
		o = object{"type": "AppendEntriesReply"}
	default:
		o = object{"type": m.Type.String()}
	}
	o["from"], o["to"], o["term"], o["raw"] = fromEtcd(m.From), fromEtcd(m.To), m.Term, raw
	return o
}

func (s *server) persistent() disk {
	hard, _, err := s.storage.InitialState()
	check(err)
	d := disk{CurrentTerm: hard.Term, Commit: hard.Commit, Log: []entry{}}
	if hard.Vote != raft.None {
		vote := fromEtcd(hard.Vote)
		d.VotedFor = &vote
	}
	if last := s.lastIndex(); last > 0 {
		entries, err := s.storage.Entries(1, last+1, math.MaxUint64)
		check(err)
		d.Log = describeEntries(entries)
	}
	return d
}

func (s *server) state(d disk) object {
	status := s.node.Status()
	next, match := map[int64]uint64{}, map[int64]uint64{}
	for id, progress := range status.Progress {
		if id != status.ID {
			next[fromEtcd(id)], match[fromEtcd(id)] = progress.Next, progress.Match
		}
	}
	role := strings.ToLower(strings.TrimPrefix(status.RaftState.String(), "State"))
	return object{"role": role, "currentTerm": d.CurrentTerm, "votedFor": d.VotedFor, "log": d.Log,
		"commitIndex": status.Commit, "lastApplied": s.applied, "nextIndex": next, "matchIndex": match}
}

// From here on: the lines to and from Raftarium.

type input struct {
	Kind          string
	Time          int64
	Server        int64
	Servers       []int64
	Seed          uint64
	Disk          disk
	Message       struct{ Raw []byte }
	Call, Command json.RawMessage
}

func (s *server) say(line object) {
	line["time"] = s.now
	check(json.NewEncoder(os.Stdout).Encode(line))
}

func (s *server) report() {
	outbox, applied := s.drain()
	send := []object{}
	for _, m := range outbox {
		send = append(send, describeMessage(m))
	}
	// Raftarium stores the disk before it sends the messages of the same line.
	d := s.persistent()
	s.say(object{"disk": d, "state": s.state(d), "send": send})
	for _, e := range applied {
		o := object{"index": e.Index}
		if len(e.Data) > 0 {
			o["command"] = json.RawMessage(e.Data)
		}
		s.say(object{"applied": o})
	}
}

func start(line input) *server {
	s := newServer(line.Server, line.Servers, line.Disk, int64(line.Seed), line.Time)
	s.report()
	return s
}

func (s *server) handle(line input) {
	for s.deadline <= line.Time {
		s.now = s.deadline
		s.onTimeout()
		s.report()
	}
	if line.Time > s.now {
		s.now = line.Time
	}
	if line.Kind == "deliver" && len(line.Message.Raw) > 0 {
		var m raftpb.Message
		check(m.Unmarshal(line.Message.Raw))
		s.onMessage(m)
		s.report()
	} else if line.Kind == "client" {
		answer := object{"call": line.Call, "leader": false, "index": 0, "term": s.node.Status().Term}
		if s.leads && s.node.Propose(line.Command) == nil {
			// The entry reaches the storage with the next Ready.
			answer["leader"], answer["index"] = true, s.lastIndex()+1
		}
		s.say(object{"answer": answer})
		s.report()
	}
}

func main() {
	var s *server
	for lines := json.NewDecoder(os.Stdin); lines.More(); {
		var line input
		check(lines.Decode(&line))
		if s == nil {
			s = start(line)
		} else {
			s.handle(line)
		}
		fmt.Println(`{"done": true}`)
	}
}
