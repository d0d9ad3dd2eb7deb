// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"testing"
	"time"
)

func TestNameZone_ReturnsOnlyANameThatGivesTheSameTime(t *testing.T) {
	t.Parallel()
	const tokyoOffset = 9 * 3600
	for name, want := range map[string]string{
		"Asia/Tokyo":                           "Asia/Tokyo",
		"/usr/share/zoneinfo/posix/Asia/Tokyo": "Asia/Tokyo",
		"JST":                                  "",
		"UTC":                                  "",
		"":                                     "",
	} {
		if got := NameZone(now.In(time.FixedZone(name, tokyoOffset))); got != want {
			t.Errorf("%q: got %q, want %q", name, got, want)
		}
	}
}
