// SPDX-License-Identifier: GPL-3.0-or-later

// Package raft is a correct Raft that never polls: timers and a condition wake it, entries are sent at once, and a leader
// backs off by whole terms. ../../../mistakes.json quotes lines of this file.
package raft

import (
	"bytes"
	"fmt"
	"math/rand"
	"sort"
	"sync"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

type Role int

const (
	follower Role = iota
	candidate
	leader
)

func (r Role) String() string { return [...]string{"Follower", "Candidate", "Leader"}[r] }

const (
	none              = -1
	heartbeatInterval = 100 * time.Millisecond
)

// Seeded before main begins, as many labs do it.
var chance = rand.New(rand.NewSource(time.Now().UnixNano()))

// Durable is what must survive a crash.
type Durable struct {
	CurrentTerm int
	VotedFor    int
	Log         Log
}

type Raft struct {
	mu        sync.RWMutex
	peers     []*labrpc.ClientEnd
	persister *tester.Persister
	me        int

	Durable
	role        Role
	votes       map[int]bool
	commitIndex int
	lastApplied int
	nextIndex   []int
	matchIndex  []int

	deadline  time.Time // of the next election, or of a leader's next heartbeat
	timer     *time.Timer
	committed *sync.Cond
}

type RequestVoteArgs struct {
	Term, CandidateID, LastLogIndex, LastLogTerm int
}

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

type AppendEntriesArgs struct {
	Term, LeaderID, PrevLogIndex, PrevLogTerm int
	Entries                                   []Entry
	LeaderCommit                              int
}

type AppendEntriesReply struct {
	Term          int
	Success       bool
	ConflictIndex int // where the leader should go on
}

func Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan raftapi.ApplyMsg) raftapi.Raft {
	rf := &Raft{peers: peers, persister: persister, me: me}
	rf.committed = sync.NewCond(&rf.mu)
	if data := persister.ReadRaftState(); len(data) == 0 {
		rf.VotedFor = none
	} else if err := labgob.NewDecoder(bytes.NewReader(data)).Decode(&rf.Durable); err != nil {
		panic(err)
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.timer = time.AfterFunc(time.Hour, rf.ring)
	rf.resetElectionTimer()
	go rf.apply(applyCh)
	return rf
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.RLock()
	defer rf.mu.RUnlock()
	return rf.CurrentTerm, rf.role == leader
}

func (rf *Raft) Start(command any) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role != leader {
		return none, rf.CurrentTerm, false
	}
	rf.Log.merge(rf.Log.last(), []Entry{{Term: rf.CurrentTerm, Command: command}})
	rf.persist()
	rf.matched(rf.me, rf.Log.last())
	rf.broadcast()
	return rf.Log.last(), rf.CurrentTerm, true
}

func (rf *Raft) persist() {
	var data bytes.Buffer
	if err := labgob.NewEncoder(&data).Encode(rf.Durable); err != nil {
		panic(err)
	}
	rf.persister.Save(data.Bytes(), nil)
}

func (rf *Raft) ringIn(wait time.Duration) {
	rf.deadline = time.Now().Add(wait)
	rf.timer.Reset(wait)
}

func (rf *Raft) resetElectionTimer() {
	rf.ringIn(300*time.Millisecond + time.Duration(chance.Intn(300_000))*time.Microsecond)
}

func (rf *Raft) ring() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	switch {
	case time.Now().Before(rf.deadline): // it was set anew while this waited for the lock
	case rf.role == leader:
		rf.broadcast()
	default:
		rf.campaign()
	}
}

// Follows a newer term, and says whether the given one is the current one now.
func (rf *Raft) sees(term int) bool {
	if term > rf.CurrentTerm {
		if rf.role == leader {
			rf.resetElectionTimer()
		}
		rf.role, rf.CurrentTerm, rf.VotedFor = follower, term, none
		rf.persist()
	}
	return term == rf.CurrentTerm
}

func (rf *Raft) campaign() {
	rf.role, rf.CurrentTerm, rf.VotedFor = candidate, rf.CurrentTerm+1, rf.me
	rf.persist()
	rf.resetElectionTimer()
	rf.votes = map[int]bool{}
	rf.gotVote(rf.me)
	for peer := range rf.peers {
		if peer != rf.me {
			go rf.askForVote(peer, RequestVoteArgs{rf.CurrentTerm, rf.me, rf.Log.last(), rf.Log.termAt(rf.Log.last())})
		}
	}
}

func (rf *Raft) askForVote(peer int, args RequestVoteArgs) {
	var reply RequestVoteReply
	if !rf.peers[peer].Call("Raft.RequestVote", args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.sees(reply.Term) && reply.VoteGranted && rf.role == candidate {
		rf.gotVote(peer)
	}
}

func (rf *Raft) gotVote(peer int) {
	if rf.votes[peer] = true; 2*len(rf.votes) <= len(rf.peers) {
		return
	}
	fmt.Printf("[%d] leader of term %d\n", rf.me, rf.CurrentTerm)
	rf.role = leader
	rf.nextIndex, rf.matchIndex = make([]int, len(rf.peers)), make([]int, len(rf.peers))
	for each := range rf.peers {
		rf.nextIndex[each] = rf.Log.last() + 1
	}
	rf.matchIndex[rf.me] = rf.Log.last()
	rf.broadcast()
}

func (rf *Raft) RequestVote(args RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	current := rf.sees(args.Term)
	reply.Term = rf.CurrentTerm
	if !current || rf.VotedFor != none && rf.VotedFor != args.CandidateID {
		return
	}
	if term := rf.Log.termAt(rf.Log.last()); args.LastLogTerm < term || args.LastLogTerm == term && args.LastLogIndex < rf.Log.last() {
		return
	}
	rf.VotedFor, reply.VoteGranted = args.CandidateID, true
	rf.persist()
	rf.resetElectionTimer()
	fmt.Printf("[%d] vote for %d in term %d\n", rf.me, args.CandidateID, rf.CurrentTerm)
}

func (rf *Raft) broadcast() {
	rf.ringIn(heartbeatInterval)
	for peer := range rf.peers {
		if peer != rf.me {
			rf.replicate(peer)
		}
	}
}

func (rf *Raft) replicate(peer int) {
	prev := rf.nextIndex[peer] - 1
	args := AppendEntriesArgs{rf.CurrentTerm, rf.me, prev, rf.Log.termAt(prev), rf.Log.after(prev), rf.commitIndex}
	go func() {
		var reply AppendEntriesReply
		if !rf.peers[peer].Call("Raft.AppendEntries", &args, &reply) {
			return
		}
		rf.mu.Lock()
		defer rf.mu.Unlock()
		switch {
		case !rf.sees(reply.Term) || args.Term != rf.CurrentTerm || rf.role != leader:
		case reply.Success:
			rf.matched(peer, prev+len(args.Entries))
		case rf.nextIndex[peer] == prev+1 && prev > rf.matchIndex[peer]:
			rf.nextIndex[peer] = larger(reply.ConflictIndex, rf.matchIndex[peer]+1)
			rf.replicate(peer)
		}
	}()
}

func (rf *Raft) matched(peer, index int) {
	rf.matchIndex[peer] = larger(rf.matchIndex[peer], index)
	rf.nextIndex[peer] = rf.matchIndex[peer] + 1
	sorted := append([]int(nil), rf.matchIndex...)
	sort.Ints(sorted)
	if onMajority := sorted[(len(sorted)-1)/2]; rf.Log.termAt(onMajority) == rf.CurrentTerm {
		rf.commit(onMajority)
	}
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	current := rf.sees(args.Term)
	reply.Term = rf.CurrentTerm
	if !current {
		return
	}
	rf.role = follower
	rf.resetElectionTimer()
	switch {
	case args.PrevLogIndex > rf.Log.last():
		reply.ConflictIndex = rf.Log.last() + 1
	case rf.Log.termAt(args.PrevLogIndex) != args.PrevLogTerm:
		reply.ConflictIndex = rf.Log.startOfTerm(args.PrevLogIndex)
	default:
		if rf.Log.merge(args.PrevLogIndex, args.Entries) {
			rf.persist()
		}
		if checked := args.PrevLogIndex + len(args.Entries); checked < args.LeaderCommit {
			rf.commit(checked)
		} else {
			rf.commit(args.LeaderCommit)
		}
		reply.Success = true
	}
}

func (rf *Raft) commit(index int) {
	rf.commitIndex = larger(rf.commitIndex, index)
	rf.committed.Signal()
}

func (rf *Raft) apply(applyCh chan raftapi.ApplyMsg) {
	for {
		rf.mu.Lock()
		for rf.lastApplied >= rf.commitIndex || rf.lastApplied >= rf.Log.last() {
			rf.committed.Wait()
		}
		entry := rf.Log.Entries[rf.lastApplied]
		rf.lastApplied++
		rf.mu.Unlock()
		applyCh <- raftapi.ApplyMsg{CommandValid: true, Command: entry.Command, CommandIndex: entry.Index}
	}
}

func larger(a, b int) int {
	if a > b {
		return a
	}
	return b
}
