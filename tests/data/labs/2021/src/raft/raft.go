// SPDX-License-Identifier: GPL-3.0-or-later

// Package raft is a correct Raft in the plainest style of the course: loops that sleep and look, and entries that travel
// only with heartbeats. ../../../mistakes.json quotes lines of this file.
package raft

import (
	"bytes"
	"log"
	"math/rand"
	"sync"
	"time"

	"6.824/labgob"
	"6.824/labrpc"
)

const (
	Follower = iota
	Candidate
	Leader
)

const (
	nobody         = -1
	pollEvery      = 10 * time.Millisecond
	heartbeatEvery = 100 * time.Millisecond
)

type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int
}

type LogEntry struct {
	Term    int
	Command interface{}
}

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	persister *Persister
	me        int

	state       int
	currentTerm int
	voteFor     int
	logs        []LogEntry // logs[0] is a dummy, so that indexes are the paper's

	commitIndex int
	lastApplied int
	nextIndex   []int
	matchIndex  []int

	electionAt  time.Time
	heartbeatAt time.Time
}

type RequestVoteArgs struct {
	Term         int
	CandidateId  int
	LastLogIndex int
	LastLogTerm  int
}

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

type AppendEntriesArgs struct {
	Term         int
	LeaderId     int
	PrevLogIndex int
	PrevLogTerm  int
	Entries      []LogEntry
	LeaderCommit int
}

type AppendEntriesReply struct {
	Term    int
	Success bool
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, persister: persister, me: me, voteFor: nobody, logs: []LogEntry{{}}}
	rf.nextIndex = make([]int, len(peers))
	rf.matchIndex = make([]int, len(peers))
	rf.readPersist(persister.ReadRaftState())
	rf.postponeElection()
	go rf.ticker()
	go rf.applier(applyCh)
	return rf
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.currentTerm, rf.state == Leader
}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.state != Leader {
		return -1, rf.currentTerm, false
	}
	rf.logs = append(rf.logs, LogEntry{rf.currentTerm, command})
	rf.persist()
	rf.advanceCommit() // a cluster of one hears no reply
	return rf.lastIndex(), rf.currentTerm, true
}

type saved struct {
	Term    int
	VoteFor int
	Logs    []LogEntry
}

func (rf *Raft) persist() {
	var data bytes.Buffer
	if err := labgob.NewEncoder(&data).Encode(saved{rf.currentTerm, rf.voteFor, rf.logs}); err != nil {
		panic(err)
	}
	rf.persister.SaveRaftState(data.Bytes())
}

func (rf *Raft) readPersist(data []byte) {
	if len(data) == 0 {
		return
	}
	var s saved
	if err := labgob.NewDecoder(bytes.NewReader(data)).Decode(&s); err != nil {
		panic(err)
	}
	rf.currentTerm, rf.voteFor, rf.logs = s.Term, s.VoteFor, s.Logs
}

func (rf *Raft) lastIndex() int {
	return len(rf.logs) - 1
}

func (rf *Raft) postponeElection() {
	rf.electionAt = time.Now().Add(time.Duration(400+rand.Intn(400)) * time.Millisecond)
}

func (rf *Raft) checkTerm(term int) {
	if term <= rf.currentTerm {
		return
	}
	if rf.state == Leader { // its election time passed long ago
		rf.postponeElection()
	}
	rf.state, rf.currentTerm, rf.voteFor = Follower, term, nobody
	rf.persist()
}

func (rf *Raft) ticker() {
	for {
		time.Sleep(pollEvery)
		rf.mu.Lock()
		if rf.state == Leader && !time.Now().Before(rf.heartbeatAt) {
			rf.sendHeartbeats()
		} else if rf.state != Leader && !time.Now().Before(rf.electionAt) {
			rf.startElection()
		}
		rf.mu.Unlock()
	}
}

func (rf *Raft) applier(applyCh chan ApplyMsg) {
	for {
		time.Sleep(pollEvery)
		var ready []ApplyMsg
		rf.mu.Lock()
		for rf.lastApplied < rf.commitIndex && rf.lastApplied < rf.lastIndex() {
			rf.lastApplied++
			ready = append(ready, ApplyMsg{true, rf.logs[rf.lastApplied].Command, rf.lastApplied})
		}
		rf.mu.Unlock()
		for _, msg := range ready {
			applyCh <- msg
		}
	}
}

func (rf *Raft) startElection() {
	rf.state, rf.voteFor = Candidate, rf.me
	rf.currentTerm++
	rf.persist()
	rf.postponeElection()
	args := RequestVoteArgs{rf.currentTerm, rf.me, rf.lastIndex(), rf.logs[rf.lastIndex()].Term}
	votes := 0
	countVote := func() {
		if votes++; votes > len(rf.peers)/2 {
			rf.becomeLeader()
		}
	}
	countVote()
	for peer := range rf.peers {
		if peer == rf.me {
			continue
		}
		go func(peer int) {
			var reply RequestVoteReply
			if !rf.peers[peer].Call("Raft.RequestVote", &args, &reply) {
				return
			}
			rf.mu.Lock()
			defer rf.mu.Unlock()
			rf.checkTerm(reply.Term)
			if reply.VoteGranted && rf.state == Candidate && rf.currentTerm == args.Term {
				countVote()
			}
		}(peer)
	}
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.checkTerm(args.Term)
	reply.Term = rf.currentTerm
	lastTerm := rf.logs[rf.lastIndex()].Term
	upToDate := args.LastLogTerm > lastTerm || args.LastLogTerm == lastTerm && args.LastLogIndex >= rf.lastIndex()
	if args.Term == rf.currentTerm && upToDate && (rf.voteFor == nobody || rf.voteFor == args.CandidateId) {
		rf.voteFor = args.CandidateId
		rf.persist()
		rf.postponeElection()
		reply.VoteGranted = true
		log.Printf("S%d votes for S%d in term %d", rf.me, args.CandidateId, rf.currentTerm)
	}
}

func (rf *Raft) becomeLeader() {
	log.Printf("S%d wins term %d", rf.me, rf.currentTerm)
	rf.state = Leader
	for peer := range rf.peers {
		rf.nextIndex[peer], rf.matchIndex[peer] = len(rf.logs), 0
	}
	rf.sendHeartbeats()
}

func (rf *Raft) sendHeartbeats() {
	rf.heartbeatAt = time.Now().Add(heartbeatEvery)
	for peer := range rf.peers {
		if peer != rf.me {
			prev := rf.nextIndex[peer] - 1
			entries := append([]LogEntry(nil), rf.logs[prev+1:]...)
			go rf.sendEntries(peer, &AppendEntriesArgs{rf.currentTerm, rf.me, prev, rf.logs[prev].Term, entries, rf.commitIndex})
		}
	}
}

func (rf *Raft) sendEntries(peer int, args *AppendEntriesArgs) {
	var reply AppendEntriesReply
	if !rf.peers[peer].Call("Raft.AppendEntries", args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.checkTerm(reply.Term)
	if rf.state != Leader || rf.currentTerm != args.Term {
		return
	}
	if match := args.PrevLogIndex + len(args.Entries); reply.Success && match >= rf.matchIndex[peer] {
		rf.matchIndex[peer], rf.nextIndex[peer] = match, match+1
		rf.advanceCommit()
	} else if !reply.Success && args.PrevLogIndex == rf.nextIndex[peer]-1 && args.PrevLogIndex > rf.matchIndex[peer] {
		rf.nextIndex[peer]--
	}
}

func (rf *Raft) advanceCommit() {
	for index := rf.commitIndex + 1; index <= rf.lastIndex(); index++ {
		copies := 0
		for peer := range rf.peers {
			if peer == rf.me || rf.matchIndex[peer] >= index {
				copies++
			}
		}
		if copies > len(rf.peers)/2 && rf.logs[index].Term == rf.currentTerm {
			rf.commitIndex = index
		}
	}
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.checkTerm(args.Term)
	reply.Term = rf.currentTerm
	if args.Term < rf.currentTerm {
		return
	}
	rf.state = Follower
	rf.postponeElection()
	if args.PrevLogIndex > rf.lastIndex() || rf.logs[args.PrevLogIndex].Term != args.PrevLogTerm {
		return
	}
	for i, entry := range args.Entries {
		if index := args.PrevLogIndex + 1 + i; index > rf.lastIndex() || rf.logs[index].Term != entry.Term {
			rf.logs = append(rf.logs[:index], args.Entries[i:]...)
			rf.persist()
			break
		}
	}
	commit := args.PrevLogIndex + len(args.Entries)
	if args.LeaderCommit < commit {
		commit = args.LeaderCommit
	}
	if commit > rf.commitIndex {
		rf.commitIndex = commit
	}
	reply.Success = true
}
