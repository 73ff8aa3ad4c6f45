// SPDX-License-Identifier: GPL-3.0-or-later

//go:build go1.22
// +build go1.22

// The functions of math/rand/v2 cannot be seeded. Raftarium lays this file into a package that uses them, and turns its
// calls to this generator.
package main

import (
	raftariumV2 "math/rand/v2"

	raftariumRPC "lab/labrpc"
)

var raftariumChance = raftariumV2.New(raftariumV2.NewPCG(raftariumRPC.Raftarium.Chance, 0))

func raftariumN[Whole ~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64](n Whole) Whole {
	return Whole(raftariumChance.Uint64N(uint64(n)))
}
