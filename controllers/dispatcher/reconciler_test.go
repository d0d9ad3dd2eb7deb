// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"errors"
	"testing"
	"time"
)

// The system clock may be set forward after the timer was started.
func TestRequeueDelayIsCapped(t *testing.T) {
	t.Parallel()
	now := time.Now()
	for until, want := range map[time.Duration]time.Duration{8 * time.Hour: time.Hour, time.Minute: time.Minute, -time.Minute: time.Millisecond} {
		if got := requeueAt(now.Add(until), now); !errors.Is(got, requeueError{want}) {
			t.Errorf("for what is due in %s it sleeps for %s, want %s", until, got, want)
		}
	}
}
