// SPDX-License-Identifier: GPL-3.0-or-later

// Package labrpc has only the shape of the course's network: Raftarium carries the calls.
package labrpc

type ClientEnd struct {
	endname interface{}
}

// Call says whether a reply came. Without a network none does.
func (e *ClientEnd) Call(method string, args interface{}, reply interface{}) bool {
	return false
}
