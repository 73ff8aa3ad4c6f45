// SPDX-License-Identifier: GPL-3.0-or-later

// Notices a call into the lab that does not return, and finds the lines at which its goroutines wait.
package main

import (
	"regexp"
	"runtime"
	"sort"
	"strings"
	"time"
)

// Longer than the course lets a lost call take.
const stuckAfter = 8 * time.Second

type openCall struct {
	method   string
	since    time.Time
	returned bool
}

// A watch needs no lock: there is one thread, and nobody waits while using it.
type watch struct {
	calls    []*openCall // the oldest first
	progress time.Time   // when the service last got something: a slow service holds everything up, but not for ever
}

func (w *watch) call(method string, body func()) {
	c := &openCall{method: method, since: time.Now()}
	w.calls = append(w.calls, c)
	body()
	c.returned = true
}

// The method that should have returned long ago, once; else nothing.
func (w *watch) overdue() string {
	for len(w.calls) > 0 && w.calls[0].returned {
		w.calls = w.calls[1:]
	}
	if len(w.calls) == 0 || time.Since(w.calls[0].since) < stuckAfter || time.Since(w.progress) < stuckAfter {
		return ""
	}
	method := w.calls[0].method
	w.calls = nil
	return method
}

type waitingPlace struct {
	text string
	rank int
}

// Where a goroutine waits, by its stack. The one that holds the lock ranks first, as far as a stack tells: it sends on a
// channel, or locks deep inside the lab. Most of the others only wait for it.
func placeOf(stack string, frames *regexp.Regexp) (waitingPlace, bool) {
	stack = strings.Split(stack, "\ncreated by ")[0]
	var lines []string
	for _, frame := range frames.FindAllStringSubmatch(stack, 3) {
		lines = append(lines, frame[1])
	}
	for _, kind := range []struct {
		sign, name string
		rank       int
	}{
		{"[chan send", "chan send", 0},
		{"Mutex).", "Lock", 5 - len(lines)},
		{"ClientEnd).Call", "Call", 3},
		{"WaitGroup).Wait", "Wait", 3},
		{"[chan receive", "chan receive", 5},
		{"[select", "select", 5},
		{"Cond).Wait", "Wait", 6},
		{"[sleep", "Sleep", 6},
	} {
		if len(lines) > 0 && strings.Contains(stack, kind.sign) {
			return waitingPlace{strings.Join(lines, " ← ") + " (" + kind.name + ")", kind.rank}, true
		}
	}
	return waitingPlace{}, false
}

func waitingPlaces() string {
	const most = 5
	frames := regexp.MustCompile(`/(raft1?/[^/\s]+\.go:\d+)`)
	stacks := make([]byte, 16<<20)
	ranks := map[string]int{}
	var places []string
	for _, stack := range strings.Split(string(stacks[:runtime.Stack(stacks, true)]), "\n\n") {
		place, waits := placeOf(stack, frames)
		if _, known := ranks[place.text]; waits && !known {
			ranks[place.text] = place.rank
			places = append(places, place.text)
		}
	}
	sort.Strings(places)
	sort.SliceStable(places, func(a, b int) bool { return ranks[places[a]] < ranks[places[b]] })
	if len(places) > most {
		places = places[:most]
	}
	return strings.Join(places, ", ")
}
