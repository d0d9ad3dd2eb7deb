// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package options

import (
	"math"
	"runtime/debug"
	"strconv"
	"testing"

	"github.com/KimMachineGun/automemlimit/memlimit"
	"github.com/go-logr/logr/testr"
)

func TestLimitMemory(t *testing.T) {
	const container, none = 1000 << 20, math.MaxInt64
	before := debug.SetMemoryLimit(-1)
	t.Cleanup(func() { debug.SetMemoryLimit(before) })
	for name, c := range map[string]struct {
		// given is GOMEMLIMIT, and ratio is AUTOMEMLIMIT.
		given       int64
		ratio       string
		limit, want int64
	}{
		"nothing is set":                      {none, "", container, container / 10 * 9},
		"the container's limit changed":       {none, "0.9", 2 * container, container / 10 * 18},
		"GOMEMLIMIT is the container's limit": {container, "0.9", container, container / 10 * 9},
		"GOMEMLIMIT is lower":                 {container / 2, "0.9", container, container / 2},
		"AUTOMEMLIMIT is lower":               {none, "0.7", container, container / 10 * 7},
		"AUTOMEMLIMIT is invalid":             {none, "90%", container, none},
		"the container has no limit":          {container, "0.9", 0, container},
	} {
		t.Run(name, func(t *testing.T) {
			debug.SetMemoryLimit(c.given)
			t.Setenv("GOMEMLIMIT", "")
			if c.given != none {
				t.Setenv("GOMEMLIMIT", strconv.FormatInt(c.given, 10))
			}
			if c.ratio != "" {
				t.Setenv("AUTOMEMLIMIT", c.ratio)
			}
			provider := memlimit.Limit(uint64(c.limit))
			if c.limit == 0 {
				provider = func() (uint64, error) { return 0, memlimit.ErrNoLimit }
			}
			LimitMemory(testr.New(t), provider)
			if got := debug.SetMemoryLimit(-1); got != c.want {
				t.Errorf("the limit is %d MiB, want %d", got>>20, c.want>>20)
			}
		})
	}
}
