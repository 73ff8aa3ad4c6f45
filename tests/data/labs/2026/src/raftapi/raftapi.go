// SPDX-License-Identifier: GPL-3.0-or-later

// Package raftapi has the shape of what the course asks of a Raft, less snapshots.
package raftapi

type Raft interface {
	GetState() (int, bool)
	Start(command interface{}) (int, int, bool)
}

type ApplyMsg struct {
	CommandValid bool
	Command      interface{}
	CommandIndex int
}
