// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"testing"
	"time"
)

func TestStoredBodiesAreClearedAtASteadyRate(t *testing.T) {
	t.Parallel()
	const outboxes = 1000
	now := time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	var p pacer
	var retries []time.Time
	for range outboxes {
		if retry, isAdmitted := p.admit(now); !isAdmitted {
			retries = append(retries, retry)
		}
	}
	if len(retries) != outboxes-1 {
		t.Fatalf("%d outboxes passed at once, want 1", outboxes-len(retries))
	}
	for i, retry := range retries {
		lateness := time.Duration(i%2) * clearingInterval / 2
		if _, isAdmitted := p.admit(retry.Add(lateness)); !isAdmitted {
			t.Fatalf("outbox %d was requeued again, want it to pass at its time", i)
		}
	}
}
