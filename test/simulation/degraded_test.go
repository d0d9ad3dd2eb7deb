// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"context"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

func TestItemIsDegradedWhileItNeedsAttention(t *testing.T) {
	t.Parallel()
	search(t, max(1, *sequences/shortPerLong), oracle.HealthChecks, generateFailingPlan, func(_ uint64, plan []step) result {
		var samples []oracle.Health
		history, err := simulate(t, func(ctx context.Context, w *world) error {
			w.providers[oracle.Chat].Spec.Retry.Deadline.Duration = time.Minute // An outage then causes dead letters.
			seen := objects{}                                                   // It also has the outboxes that have expired.
			w.store.watch = func(kind string, c change) {
				if c.after != nil {
					seen.put(c.after)
				}
				w.observeChange(kind, c)
			}
			w.inspect = func(w *world) { samples = append(samples, w.sampleHealth(seen)...) }
			w.isUnattended = true
			setup := []step{{kind: oracle.SetIgnoreEnd, provider: oracle.Chat, wait: time.Second}}
			return w.run(ctx, slices.Concat(setup, plan))
		})
		listEvents := func() []event { return listHistory(history) }
		return result{Report: oracle.JudgeHealth(samples), err: err, listEvents: listEvents, layout: time.TimeOnly}
	})
}

// generateFailingPlan returns a plan for one item whose chat often fails.
func generateFailingPlan(seed uint64) []step {
	g := generator{Rand: rand.New(rand.NewPCG(seed, 0)), items: []string{"a"}, focus: oracle.Chat}
	g.waits = []time.Duration{time.Minute, 3 * time.Minute, 6 * time.Minute}
	kinds := []oracle.Kind{
		pick(g.Rand, oracle.SetHold, addReplica), pick(g.Rand, oracle.Disconnect, oracle.RemoveSecret, disturb), oracle.Create,
	}
	for range actionsPerPlan {
		kinds = append(kinds, pick(g.Rand,
			oracle.Disconnect, oracle.RemoveSecret, oracle.Suspend, disturb, oracle.Repair, oracle.Repair, oracle.Repair, oracle.Replay,
			oracle.Acknowledge, oracle.Unacknowledge, oracle.Reassign, oracle.Renew,
		))
	}
	var plan []step
	for _, kind := range append(kinds, pick(g.Rand, oracle.Complete, oracle.Cancel)) {
		s := g.generateStep(kind)
		s.provider = oracle.Chat
		s.pace = wait
		s.offset = 8 * time.Minute
		s.policy.Notify = []string{oracle.Chat}
		s.policy.Escalations = nil
		plan = append(plan, s)
	}
	return plan
}

// sampleHealth returns the health of each item, unless the manager may be behind.
func (w *world) sampleHealth(seen objects) []oracle.Health {
	if len(w.processes) == 0 || time.Since(w.lastChange) < oracle.Lag {
		return nil
	}
	chat := state{objects: w.store.objects}.findProvider(oracle.Chat)
	ready := meta.FindStatusCondition(chat.Status.Conditions, v1alpha1.ConditionReady)
	var samples []oracle.Health
	for _, obj := range w.store.objects.list(v1alpha1.KindWorkItem) {
		item, _ := obj.(*v1alpha1.WorkItem)
		isAcknowledged := meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionAcknowledged)
		health := oracle.Health{
			At:              time.Now(),
			IsHandled:       isAcknowledged || deadline.Wanted(item) != v1alpha1.StateActive,
			IsSecretMissing: ready.Reason == v1alpha1.ReasonSecretNotFound,
			Outboxes:        w.listCurrentOutboxes(seen),
		}
		if degraded := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded); degraded != nil {
			health.Problem = degraded.Reason
		}
		samples = append(samples, health)
	}
	return samples
}

// listCurrentOutboxes returns the outboxes since the last renewal that are not superseded, oldest first.
func (w *world) listCurrentOutboxes(seen objects) []oracle.Outbox {
	var renewed time.Time
	for _, action := range w.history.Actions {
		if action.Kind == oracle.Renew {
			renewed = action.At
		}
	}
	var current []*v1alpha1.NotificationOutbox
	for _, obj := range seen.list(v1alpha1.KindNotificationOutbox) {
		ob, _ := obj.(*v1alpha1.NotificationOutbox)
		if ob.Status.Phase != v1alpha1.OutboxSuperseded && !ob.Spec.TransitionTime.Time.Before(renewed) {
			current = append(current, ob)
		}
	}
	slices.SortStableFunc(current, func(a, b *v1alpha1.NotificationOutbox) int {
		return a.Spec.TransitionTime.Compare(b.Spec.TransitionTime.Time)
	})
	var outboxes []oracle.Outbox
	for _, ob := range current {
		outboxes = append(outboxes, oracle.Outbox{
			Transition: string(ob.Spec.Transition), Phase: string(ob.Status.Phase), Finished: apiutil.TimeOf(ob.Status.FinishedTime),
		})
	}
	return outboxes
}
