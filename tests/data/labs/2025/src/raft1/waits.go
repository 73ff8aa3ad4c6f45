// SPDX-License-Identifier: GPL-3.0-or-later

//go:build ignore

// A case of ../../../single-situations.json adds this file to the lab.

package raft

import (
	"context"
	clock "time"
)

const pause = 10 * clock.Millisecond

var timer *clock.Timer = clock.NewTimer(clock.Hour)
var turn int

// Each way of waiting ends strictly after its deadline.
var waits = []func(){
	func() { clock.Sleep(pause) },
	func() { <-clock.After(pause) },
	func() { <-clock.NewTimer(pause).C },
	func() { timer.Reset(pause); <-timer.C },
	func() { t := clock.NewTicker(pause); <-t.C; t.Stop() },
	func() { t := clock.NewTicker(clock.Hour); t.Reset(pause); <-t.C; t.Stop() },
	func() { c := make(chan bool); clock.AfterFunc(pause, func() { close(c) }); <-c },
	func() { c, end := context.WithTimeout(context.Background(), pause); <-c.Done(); end() },
	func() {
		for wake := clock.Now().Add(pause); !clock.Now().After(wake); {
			if left := clock.Until(wake); left > 0 {
				clock.Sleep(left)
			}
		}
	},
	func() {
		for begin := clock.Now(); clock.Since(begin).Milliseconds() <= 10; {
			if left := 10 - clock.Since(begin).Milliseconds(); left > 0 {
				clock.Sleep(clock.Duration(left) * clock.Millisecond)
			}
		}
	},
}

func wait() {
	begin := clock.Now()
	turn++
	waits[turn%len(waits)]()
	if now := clock.Now(); now.Sub(begin) <= pause || !clock.Now().After(now) {
		panic(turn % len(waits))
	}
}
