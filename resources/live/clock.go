// SPDX-License-Identifier: GPL-3.0-or-later

// The virtual clock is exact, and stands still while code runs. Correct code may rely on a real one being neither, so
// Raftarium lays this file into a lab's Raft, and turns its uses of the clock to these functions.
package main

import (
	raftariumContext "context"
	raftariumTime "time"
)

var (
	raftariumLastReading raftariumTime.Time
	raftariumReadings    int
)

// No two readings are equal.
func raftariumNow() raftariumTime.Time {
	now := raftariumTime.Now()
	if !now.After(raftariumLastReading) {
		now = raftariumLastReading.Add(raftariumTime.Nanosecond)
	}
	raftariumLastReading = now
	raftariumReadings++
	return now
}

func raftariumSince(t raftariumTime.Time) raftariumTime.Duration { return raftariumNow().Sub(t) }

func raftariumUntil(t raftariumTime.Time) raftariumTime.Duration { return t.Sub(raftariumNow()) }

var raftariumOrigin = raftariumTime.Now()

// How long a wait really takes. The delay follows from the time alone, so that the order of goroutines cannot change it.
func raftariumLate(d raftariumTime.Duration) raftariumTime.Duration {
	if d < raftariumTime.Millisecond { // a loop that waits for nanoseconds would run millions of times per second
		d = raftariumTime.Millisecond
	}
	moment := uint64(raftariumOrigin.Unix() + raftariumTime.Since(raftariumOrigin).Milliseconds())
	// Often more than a millisecond, for those who compare whole ones.
	delay := raftariumTime.Duration(500+(moment*0x9e3779b97f4a7c15>>32)%1000) * raftariumTime.Microsecond
	if d+delay < d { // "never"
		return d
	}
	return d + delay
}

func raftariumSleep(d raftariumTime.Duration) { raftariumTime.Sleep(raftariumLate(d)) }

func raftariumAfter(d raftariumTime.Duration) <-chan raftariumTime.Time {
	return raftariumNewTimer(d).C
}

type raftariumTimer struct{ *raftariumTime.Timer }

func raftariumNewTimer(d raftariumTime.Duration) *raftariumTimer {
	return &raftariumTimer{raftariumTime.NewTimer(raftariumLate(d))}
}

func raftariumAfterFunc(d raftariumTime.Duration, ring func()) *raftariumTimer {
	return &raftariumTimer{raftariumTime.AfterFunc(raftariumLate(d), ring)}
}

func (t *raftariumTimer) Reset(d raftariumTime.Duration) bool { return t.Timer.Reset(raftariumLate(d)) }

type raftariumTicker struct{ *raftariumTime.Ticker }

// Go refuses a period that is not positive, and the lab has to see that.
func raftariumPeriod(d raftariumTime.Duration) raftariumTime.Duration {
	if d <= 0 {
		return d
	}
	return raftariumLate(d)
}

func raftariumNewTicker(d raftariumTime.Duration) *raftariumTicker {
	return &raftariumTicker{raftariumTime.NewTicker(raftariumPeriod(d))}
}

func raftariumTick(d raftariumTime.Duration) <-chan raftariumTime.Time {
	return raftariumTime.Tick(raftariumPeriod(d))
}

func (t *raftariumTicker) Reset(d raftariumTime.Duration) { t.Ticker.Reset(raftariumPeriod(d)) }

func raftariumWithTimeout(outer raftariumContext.Context, d raftariumTime.Duration) (raftariumContext.Context, raftariumContext.CancelFunc) {
	return raftariumContext.WithTimeout(outer, raftariumLate(d))
}

func raftariumWithDeadline(outer raftariumContext.Context, t raftariumTime.Time) (raftariumContext.Context, raftariumContext.CancelFunc) {
	return raftariumWithTimeout(outer, raftariumUntil(t))
}
