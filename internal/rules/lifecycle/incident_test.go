// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// applyToPager applies a notification to the simulated pager, where it opens an incident or resolves some.
func (w *world) applyToPager(in *v1alpha1.Intent) {
	switch {
	case in.ProviderName != pager || in.Transition == v1alpha1.TransitionAcknowledged:
	case in.Transition == v1alpha1.TransitionCleared:
		for _, about := range intent.ReferencedBy(w.item.Status.Notifications, in) {
			delete(w.incidents, about.OutboxName)
		}
	case !intent.IsRetrigger(in) || len(intent.ReferencedBy(w.item.Status.Notifications, in)) == 0:
		w.incidents[in.OutboxName] = true
	default:
		w.incidents[intent.ReferencedBy(w.item.Status.Notifications, in)[0].OutboxName] = true
	}
}

// For any user actions and pager outages, every incident that is open while the pager is reachable still applies to the
// item. No incident therefore stays open forever.
func TestNoIncidentStaysOpen(t *testing.T) {
	t.Parallel()
	first := chooseFirstSeed()
	opened, seed := 0, first
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("reproduce with -year.seed=%d -year.items=1", seed)
		}
	})
	for i := range 10 * *yearItems {
		seed = first + uint64(i)
		rnd := rand.New(rand.NewPCG(seed, 1))
		p := &model{modelSpec: randomSpec(rnd)}
		usual := p.due
		w := newWorld(wrappers.MakeWorkItem("renew", "ops").UID("5d0c3a52").Obj(), "team", "boss", pager)
		w.capabilities = lifecycle.Providers{pager: pagerCapabilities}
		var history []string
		for now := 0; now < year; now += 1 + rnd.IntN(20*day) {
			w.isDown = rnd.IntN(3) == 0
			if rnd.IntN(2) == 0 {
				p.overdue, p.occurrence = w.item.Status.Phase == v1alpha1.PhaseOverdue, int(w.item.Status.Occurrence)
				applyRandomAction(rnd, p, now, usual)
			}
			applySpec(w.item, &p.modelSpec)
			w.now = minute(now)
			notified, _ := w.runUntilIdle(t)
			for _, m := range notified {
				m.minute = now
				history = append(history, m.String())
			}
			w.collect()
			opened += len(w.incidents)
			for name := range w.incidents {
				st := &w.item.Status
				if in := st.Notification(name); !w.isDown && (in == nil || !intent.AppliesIn(w.item, st.Phase, st.Occurrence, in)) {
					t.Fatalf("on day %d the item is %s, and %s is open:\n%s", now/day, st.Phase, name, strings.Join(history, "\n"))
				}
			}
		}
	}
	if opened == 0 {
		t.Error("no incident was ever open")
	}
}
