// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"testing"
	"time"
)

// I5: the outbox cache is not trusted after a time without events or a suspend of the machine. Events in one namespace
// do not count for another.
func TestI5_StaleCacheIsNotTrusted(t *testing.T) {
	t.Parallel()
	noon := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	var f freshness
	if f.isTrusted("ops", noon) {
		t.Error("trusted before anything was seen")
	}
	f.observeEvent("ops", noon)
	for after, want := range map[time.Duration]bool{0: true, trustCacheFor - 1: true, trustCacheFor: false, time.Hour: false} {
		if got := f.isTrusted("ops", noon.Add(after)); got != want {
			t.Errorf("after %s: trusted %t, want %t", after, got, want)
		}
	}
	if f.isTrusted("dev", noon) {
		t.Error("another namespace is trusted")
	}
	f.observeEvent("ops", noon.Add(time.Hour))
	if !f.isTrusted("ops", noon.Add(time.Hour)) {
		t.Error("not trusted again")
	}
}
