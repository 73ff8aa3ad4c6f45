// SPDX-License-Identifier: GPL-3.0-or-later

// Package tester has the shape of the little that a Raft needs of the course's tester.
package tester

// A Persister is what survives a crash. It is used only under the Raft's lock.
type Persister struct {
	state, snapshot []byte
}

func (p *Persister) Save(state, snapshot []byte) { p.state, p.snapshot = state, snapshot }

func (p *Persister) ReadRaftState() []byte { return p.state }

func (p *Persister) ReadSnapshot() []byte { return p.snapshot }
