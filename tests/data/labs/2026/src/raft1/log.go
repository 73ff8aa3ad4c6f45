// SPDX-License-Identifier: GPL-3.0-or-later

package raft

type Entry struct {
	Index   int
	Term    int
	Command any
}

// Log counts from 1 as the paper does, without a dummy entry.
type Log struct {
	Entries []Entry
}

func (l *Log) last() int { return len(l.Entries) }

func (l *Log) termAt(index int) int {
	if index == 0 {
		return 0
	}
	return l.Entries[index-1].Term
}

// A copy, because it is encoded after the lock is given back.
func (l *Log) after(index int) []Entry { return append([]Entry(nil), l.Entries[index:]...) }

// The first index of the term that the entry at index has.
func (l *Log) startOfTerm(index int) int {
	for index > 1 && l.termAt(index-1) == l.termAt(index) {
		index--
	}
	return index
}

// Takes entries that follow prev. It cuts only at a conflict, since the request may be an old one.
func (l *Log) merge(prev int, entries []Entry) (changed bool) {
	for _, entry := range entries {
		if prev == l.last() || l.termAt(prev+1) != entry.Term {
			entry.Index = prev + 1
			l.Entries, changed = append(l.Entries[:prev], entry), true
		}
		prev++
	}
	return changed
}
