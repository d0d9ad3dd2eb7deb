// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

func TestGroupingWaitContinuesAfterARestart(t *testing.T) {
	t.Parallel()
	const groupWait = 5 * time.Minute
	for name, tc := range map[string]struct {
		// restarts begin three minutes after the items are due.
		restarts  []step
		wantAfter time.Duration
	}{
		"graceful shutdown": {[]step{{kind: oracle.Stop, wait: time.Second}}, groupWait},
		"repeated crashes": {
			[]step{{kind: oracle.Crash, wait: time.Second}, {kind: oracle.Start, wait: time.Minute}, {kind: oracle.Crash, wait: time.Second}},
			groupWait,
		},
		"the wait ends during the outage": {[]step{{kind: oracle.Stop, wait: 4 * time.Minute}}, 7 * time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			plan := []step{
				{kind: oracle.SetGrouping, provider: oracle.Chat, duration: groupWait, wait: time.Second},
				{kind: oracle.Create, items: []string{"a", "b", "c"}, policy: oracle.Policy{Notify: []string{oracle.Chat}}, wait: 3 * time.Minute},
			}
			plan = append(plan, tc.restarts...)
			plan = append(plan, step{kind: oracle.Start, wait: 2 * groupWait})
			history, err := simulate(t, func(ctx context.Context, w *world) error { return w.run(ctx, plan) })
			if err != nil {
				t.Fatal(err)
			}
			if len(history.Requests) != 1 {
				t.Fatalf("Got the requests %v, want one grouped message", history.Requests)
			}
			creation := slices.IndexFunc(history.Actions, func(a oracle.Action) bool { return a.Kind == oracle.Create })
			after := history.Requests[0].At.Sub(history.Actions[creation].At)
			if after < tc.wantAfter || after > tc.wantAfter+5*time.Second {
				t.Errorf("The message was sent after %s, want %s", after, tc.wantAfter)
			}
		})
	}
}
