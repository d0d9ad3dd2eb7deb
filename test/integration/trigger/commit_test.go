// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package trigger

import (
	"fmt"
	"testing"

	clocktesting "k8s.io/utils/clock/testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// races is how often the test races the trigger against the timer.
const races = 10

// The timer of one replica and the trigger of another both read the item before it is Overdue, and commit at the same
// time.
func TestI1_TriggerAndTimerCommitOneTransition(t *testing.T) {
	t.Parallel()
	for n := range races {
		t.Run(fmt.Sprint(n+1), func(t *testing.T) {
			t.Parallel()
			env := framework.New(t)
			provider := env.Provider("ops", nil)
			barrier := wire.NewBarrier(2)
			meet := framework.OnWire(func(w *wire.Wire) { w.Inject(commit, 1, wire.HoldAtBarrier(barrier)) })
			triggered, scheduled := env.StartTriggerOnlyManager(meet), env.StartManager(meet)
			token := createAuthorizedCaller(env)
			createOverdueItem(env, "report", "ops", triggered)
			got := mustTrigger(env, triggered.TriggerURL(), token)
			awaitSent(env, "report")

			if !barrier.Passed() {
				t.Fatal("the two commits were not concurrent: the test proves nothing")
			}
			committed, lost := 0, 0
			for _, m := range []*framework.Manager{triggered, scheduled} {
				for _, r := range m.Wire.Requests(commit) {
					switch {
					case r.Code == 409:
						lost++
					case r.Code == 200 && hasRecordedIntents(&r):
						committed++
					}
				}
			}
			if committed != 1 || lost == 0 {
				t.Errorf("%d transitions were committed and %d conflicted, want 1 and at least 1", committed, lost)
			}
			if won := len(triggered.Wire.Requests(func(r *wire.Request) bool { return commit(r) && r.Code == 200 && hasRecordedIntents(r) })); got.ProcessedCount != won || got.NotificationCount != won {
				t.Errorf("the trigger won %d races and reports %s", won, got.body)
			}
			if outboxes := len(env.Outboxes()); outboxes != 1 {
				t.Errorf("there are %d outboxes, want 1", outboxes)
			}
			wantCalls(t, provider, 1)
		})
	}
}

// hasRecordedIntents distinguishes the write of a transition from later status writes of the same item.
func hasRecordedIntents(r *wire.Request) bool { return wire.BodyHas(`"phase":"Recorded"`)(r) }

func TestI10_SecondTriggerReportsNoChanges(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", nil)
	m := env.StartTriggerOnlyManager()
	createOverdueItem(env, "report", "ops", m)
	token := createAuthorizedCaller(env)
	url := m.TriggerURL()

	wantResult(t, mustTrigger(env, url+"?wait=1m", token), 1, 1)
	startLeader(env)
	awaitSent(env, "report")
	mark := m.Wire.Mark()
	wantResult(t, mustTrigger(env, url, token), 0, 0)
	if writes := m.Wire.Since(mark, wire.AnyWrite); len(withoutReviews(writes)) != 0 {
		t.Errorf("the second trigger request wrote %v", writes)
	}
	wantCalls(t, provider, 1)
}

// withoutReviews filters out TokenReviews and SubjectAccessReviews.
func withoutReviews(requests []wire.Request) (out []wire.Request) {
	for _, r := range requests {
		if r.Resource != "tokenreviews" && r.Resource != "subjectaccessreviews" {
			out = append(out, r)
		}
	}
	return out
}

// A replica serves the trigger even if it is not the leader or has no dispatcher.
func TestReplicaWithoutADispatcherServesTheTrigger(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	provider := env.Provider("ops", nil)
	m := env.StartTriggerOnlyManager(framework.Run(options.WorkItem))
	createOverdueItem(env, "report", "ops", m)
	token := createAuthorizedCaller(env)
	wantResult(t, mustTrigger(env, m.TriggerURL(), token), 1, 1)
	env.StartManager()
	awaitSent(env, "report")
	wantCalls(t, provider, 1)
}

func TestItemThatAwaitsItsRestoredStatusIsSkipped(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	env.Provider("ops", nil)
	item := env.Item("restored", wrappers.Notify("ops"), func(it *v1alpha1.WorkItem) {
		it.Labels = map[string]string{"velero.io/restore-name": "nightly"}
	})
	clk := clocktesting.NewFakeClock(item.CreationTimestamp.Time)
	m := env.StartTriggerOnlyManager(framework.WithClock(clk), framework.Run(options.WorkItem))
	m.AwaitCached(&v1alpha1.WorkItem{}, item.Name)

	wantResult(t, mustTrigger(env, m.TriggerURL()+"?namespace="+env.Namespace, createAuthorizedCaller(env)), 0, 0)
	if got := env.GetItem(item.Name); got.ResourceVersion != item.ResourceVersion {
		t.Errorf("the item has the status %+v", got.Status)
	}
}
