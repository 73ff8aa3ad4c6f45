// SPDX-License-Identifier: GPL-3.0-or-later

package tester

import (
	"os"
	"os/signal"
)

// The course's tester waits for Ctrl-C from the moment it is loaded. That keeps Go's virtual clock from moving, so this
// lab runs only if Raftarium takes the call out while it builds.
func init() {
	interrupts := make(chan os.Signal, 1)
	signal.Notify(interrupts, os.Interrupt)
	go func() {
		<-interrupts
		os.Exit(1)
	}()
}
