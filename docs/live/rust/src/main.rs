// SPDX-License-Identifier: GPL-3.0-or-later
//! A small Raft for Raftarium's stage. In the folder of Cargo.toml, build and open it with
//! `cargo build && raftarium -- target/debug/raft`
//!
//! `Raft` is Figure 2 of the paper, and knows no clock, network or disk. What follows it talks to
//! Raftarium: take that over.
use serde_json::{json, Value};
use std::collections::{BTreeMap, BTreeSet};

// All times are in microseconds.
const HEARTBEAT: u64 = 50_000;
const ELECTION_TIMEOUT: u64 = 150_000; // and up to as much again, by chance

fn number(value: &Value) -> u64 {
    value.as_u64().expect("a number")
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("a list")
}

/// One server. Its caller sets `now`, calls a handler, stores `persistent()`, and only then sends
/// what is in `outbox`.
#[derive(Default)]
struct Raft {
    now: u64,
    /// One timer is enough: a leader waits for its next heartbeat, all others for an election.
    deadline: u64,
    outbox: Vec<Value>,

    me: u64,
    peers: Vec<u64>,
    majority: usize,
    chance: u64,

    current_term: u64,
    voted_for: Option<u64>,
    /// The paper's entry 1 is `log[0]`.
    log: Vec<Value>,

    role: &'static str,
    commit_index: usize,
    last_applied: usize,
    votes: BTreeSet<u64>,
    next_index: BTreeMap<u64, usize>,
    match_index: BTreeMap<u64, usize>,
}

impl Raft {
    fn new(me: u64, servers: &[u64], disk: &Value, seed: u64, now: u64) -> Raft {
        let mut raft = Raft {
            now,
            me,
            peers: servers.iter().copied().filter(|&id| id != me).collect(),
            majority: servers.len() / 2 + 1,
            // Servers with the same timeouts would split the vote for ever.
            chance: seed.wrapping_add(me),
            current_term: disk["currentTerm"].as_u64().unwrap_or(0),
            voted_for: disk["votedFor"].as_u64(),
            log: disk["log"].as_array().cloned().unwrap_or_default(),
            role: "follower",
            ..Raft::default()
        };
        raft.reset_election_timer();
        raft
    }

    fn persistent(&self) -> Value {
        json!({"currentTerm": self.current_term, "votedFor": self.voted_for, "log": self.log})
    }

    fn on_timeout(&mut self) {
        if self.role == "leader" {
            return self.broadcast();
        }
        self.role = "candidate";
        self.current_term += 1;
        self.voted_for = Some(self.me);
        self.votes.clear();
        self.reset_election_timer();
        let last = self.log.len();
        let request = json!({
            "candidateId": self.me, "lastLogIndex": last, "lastLogTerm": self.term_at(last),
        });
        for peer in self.peers.clone() {
            self.send(peer, "RequestVote", request.clone());
        }
        self.count_vote(self.me);
    }

    /// The index that the command will have if it is ever committed, or nothing from a server that
    /// does not lead.
    fn on_command(&mut self, command: &Value) -> Option<usize> {
        if self.role != "leader" {
            return None;
        }
        let entry = json!({"term": self.current_term, "command": command});
        self.log.push(entry);
        self.advance_commit_index(); // a single server is its own majority
        self.broadcast();
        Some(self.log.len())
    }

    fn on_message(&mut self, message: &Value) {
        let (from, term) = (number(&message["from"]), number(&message["term"]));
        if term > self.current_term {
            if self.role == "leader" {
                self.reset_election_timer();
            }
            self.role = "follower";
            self.current_term = term;
            self.voted_for = None;
        }
        let current = term == self.current_term;
        match (message["type"].as_str().unwrap_or(""), self.role) {
            ("RequestVote", _) => {
                let granted = current && self.grant_vote(from, message);
                self.send(from, "RequestVoteReply", json!({"voteGranted": granted}));
            }
            ("AppendEntries", _) => {
                // Replies can be late or come twice, so each says how far the logs agree.
                let agreed = current.then(|| self.append_entries(message)).flatten();
                let reply = json!({"success": agreed.is_some(), "matchIndex": agreed.unwrap_or(0)});
                self.send(from, "AppendEntriesReply", reply);
            }
            ("RequestVoteReply", "candidate") if current && message["voteGranted"] == true => {
                self.count_vote(from)
            }
            ("AppendEntriesReply", "leader") if current => self.track_follower(from, message),
            _ => {}
        }
    }

    /// The next committed command for the state machine, if there is one.
    fn apply_next(&mut self) -> Option<Value> {
        let entry = self.log[..self.commit_index].get(self.last_applied)?;
        self.last_applied += 1;
        Some(json!({"index": self.last_applied, "command": entry["command"]}))
    }

    fn grant_vote(&mut self, candidate: u64, request: &Value) -> bool {
        let their_term = number(&request["lastLogTerm"]);
        let their_index = number(&request["lastLogIndex"]) as usize;
        let behind = (their_term, their_index) < (self.term_at(self.log.len()), self.log.len());
        if behind || self.voted_for.unwrap_or(candidate) != candidate {
            return false;
        }
        self.voted_for = Some(candidate);
        self.reset_election_timer();
        true
    }

    fn count_vote(&mut self, voter: u64) {
        self.votes.insert(voter);
        if self.votes.len() < self.majority {
            return;
        }
        let (me, term) = (self.me, self.current_term);
        eprintln!("S{me} wins the election of term {term}");
        self.role = "leader";
        for &peer in &self.peers {
            self.next_index.insert(peer, self.log.len() + 1);
            self.match_index.insert(peer, 0);
        }
        self.broadcast();
    }

    /// Up to which index the log now agrees with the leader's, or nothing if the entries do not fit.
    fn append_entries(&mut self, request: &Value) -> Option<usize> {
        self.role = "follower";
        self.reset_election_timer();
        let mut index = number(&request["prevLogIndex"]) as usize;
        if index > self.log.len() || request["prevLogTerm"] != self.term_at(index) {
            return None;
        }
        for entry in list(&request["entries"]) {
            index += 1;
            // Only a conflict cuts the log: a late request must not take away what a newer one brought.
            if index > self.log.len() || entry["term"] != self.term_at(index) {
                self.log.truncate(index - 1);
                self.log.push(entry.clone());
            }
        }
        // What lies beyond this request may still differ from the leader's log.
        let committed = index.min(number(&request["leaderCommit"]) as usize);
        self.commit_index = self.commit_index.max(committed);
        Some(index)
    }

    fn track_follower(&mut self, peer: u64, reply: &Value) {
        if reply["success"] == true {
            let agreed = self.match_index[&peer].max(number(&reply["matchIndex"]) as usize);
            self.match_index.insert(peer, agreed);
            self.next_index.insert(peer, agreed + 1);
            self.advance_commit_index();
        } else if self.next_index[&peer] > self.match_index[&peer] + 1 {
            self.next_index.insert(peer, self.next_index[&peer] - 1);
            self.replicate(peer);
        }
    }

    fn advance_commit_index(&mut self) {
        for index in self.commit_index + 1..=self.log.len() {
            let copies = 1 + self.match_index.values().filter(|&&m| m >= index).count();
            // An entry of an earlier term can be overwritten although a majority has it: Figure 8
            // of the paper.
            if copies >= self.majority && self.term_at(index) == self.current_term {
                self.commit_index = index;
            }
        }
    }

    fn broadcast(&mut self) {
        for peer in self.peers.clone() {
            self.replicate(peer);
        }
        self.deadline = self.now + HEARTBEAT;
    }

    fn replicate(&mut self, peer: u64) {
        let previous = self.next_index[&peer] - 1;
        let request = json!({
            "leaderId": self.me, "prevLogIndex": previous, "prevLogTerm": self.term_at(previous),
            "entries": self.log[previous..], "leaderCommit": self.commit_index,
        });
        self.send(peer, "AppendEntries", request);
    }

    fn send(&mut self, to: u64, kind: &str, mut message: Value) {
        message["type"] = kind.into();
        message["from"] = self.me.into();
        message["to"] = to.into();
        message["term"] = self.current_term.into();
        self.outbox.push(message);
    }

    fn reset_election_timer(&mut self) {
        // The standard library has no random numbers. Knuth's multiplier is good enough for
        // timeouts, if only the upper bits are used.
        const MULTIPLIER: u64 = 6_364_136_223_846_793_005;
        self.chance = self.chance.wrapping_mul(MULTIPLIER).wrapping_add(1);
        self.deadline = self.now + ELECTION_TIMEOUT + (self.chance >> 32) % ELECTION_TIMEOUT;
    }

    fn term_at(&self, index: usize) -> u64 {
        match index {
            0 => 0,
            _ => number(&self.log[index - 1]["term"]),
        }
    }
}

// From here on: the lines to and from Raftarium.

fn say(raft: &Raft, mut line: Value) {
    line["time"] = raft.now.into();
    println!("{line}");
}

fn report(raft: &mut Raft) {
    let applied: Vec<Value> = std::iter::from_fn(|| raft.apply_next()).collect();
    let state = json!({
        "role": raft.role, "currentTerm": raft.current_term, "votedFor": raft.voted_for,
        "log": raft.log, "commitIndex": raft.commit_index, "lastApplied": raft.last_applied,
        "nextIndex": raft.next_index, "matchIndex": raft.match_index,
    });
    // Raftarium stores the disk before it sends the messages of the same line.
    let line = json!({"disk": raft.persistent(), "state": state, "send": raft.outbox});
    say(raft, line);
    raft.outbox.clear();
    for entry in applied {
        say(raft, json!({"applied": entry}));
    }
}

fn start(line: &Value) -> Raft {
    let servers: Vec<u64> = list(&line["servers"]).iter().map(number).collect();
    let disk = &line["disk"];
    let (me, seed) = (number(&line["server"]), number(&line["seed"]));
    let mut raft = Raft::new(me, &servers, disk, seed, line["time"].as_u64().unwrap_or(0));
    report(&mut raft);
    raft
}

fn pass_time(raft: &mut Raft, until: u64) {
    while raft.deadline <= until {
        raft.now = raft.deadline;
        raft.on_timeout();
        report(raft);
    }
    raft.now = until;
}

fn handle(raft: &mut Raft, line: &Value) {
    pass_time(raft, line["time"].as_u64().unwrap_or(raft.now));
    if line["kind"] == "deliver" {
        raft.on_message(&line["message"]);
        report(raft);
    } else if line["kind"] == "client" {
        let index = raft.on_command(&line["command"]);
        let answer = json!({
            "call": line["call"], "leader": index.is_some(), "index": index.unwrap_or(0),
            "term": raft.current_term,
        });
        say(raft, json!({"answer": answer}));
        report(raft);
    }
}

fn main() -> std::io::Result<()> {
    let mut server = None;
    for text in std::io::stdin().lines() {
        let line: Value = serde_json::from_str(&text?)?;
        match &mut server {
            None => server = Some(start(&line)),
            Some(raft) => handle(raft, &line),
        }
        println!(r#"{{"done": true}}"#);
    }
    Ok(())
}
