// SPDX-License-Identifier: GPL-3.0-or-later

// Package labgob has the shape of the course's encoder, and is plain gob.
package labgob

import (
	"encoding/gob"
	"io"
)

func NewEncoder(to io.Writer) *gob.Encoder { return gob.NewEncoder(to) }

func NewDecoder(from io.Reader) *gob.Decoder { return gob.NewDecoder(from) }
