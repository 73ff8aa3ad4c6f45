// SPDX-License-Identifier: GPL-3.0-or-later

package raft

// A Persister is what survives a crash. It is used only under the Raft's lock.
type Persister struct {
	state, snapshot []byte
}

func (p *Persister) SaveRaftState(state []byte) { p.state = state }

func (p *Persister) SaveStateAndSnapshot(state, snapshot []byte) {
	p.state, p.snapshot = state, snapshot
}

func (p *Persister) ReadRaftState() []byte { return p.state }

func (p *Persister) ReadSnapshot() []byte { return p.snapshot }
