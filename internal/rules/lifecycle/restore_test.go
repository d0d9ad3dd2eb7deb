// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// restore replaces the item with one that has a new UID and the same status, but no outboxes.
func (w *world) restore(t *testing.T, uid types.UID) {
	t.Helper()
	w.adopt(t, uid, false)
}

func (w *world) adopt(t *testing.T, uid types.UID, isCopy bool) {
	t.Helper()
	w.item = w.item.DeepCopy()
	w.item.UID, w.item.Generation = uid, 1
	clear(w.outboxes)
	d := w.decide()
	if !d.IsUrgent(w.item) {
		t.Fatal("the restored status is not adopted first")
	}
	f := w.facts(d)
	f.IsCopy = isCopy
	w.item.Status = lifecycle.NextStatus(f, d).Status
}

func TestRestore_RepeatsNothingAndKeepsAcknowledgement(t *testing.T) {
	t.Parallel()
	for _, lacksUID := range []bool{false, true} {
		w := notifiedWorld(t, retitled, team, pager)
		checkSent(t, w.runDay(t, 41, func(s *v1alpha1.WorkItemSpec) {
			acknowledgeUntil(99)(s)
			s.Acknowledgement.UID = w.item.UID
		}), pager+": Acknowledged-1:1")
		if lacksUID {
			w.item.Status.UID = ""
		}
		for _, uid := range []types.UID{"second", "third"} {
			w.restore(t, uid)
			checkSent(t, w.runDay(t, 42, retitled))
			if !intent.IsAcknowledged(w.item) {
				t.Errorf("the acknowledgement does not apply to the %s item", uid)
			}
		}
		checkSent(t, w.runDay(t, 43, completeItem), pager+": Cleared-1:1")
		if len(w.incidents) > 0 {
			t.Errorf("open incidents: %v", w.incidents)
		}
	}
}

func TestRestore_RekeysUnfinishedNotifications(t *testing.T) {
	t.Parallel()
	for _, phase := range []v1alpha1.NotificationPhase{v1alpha1.NotificationRecorded, v1alpha1.NotificationHeld} {
		w := notifiedWorld(t, retitled, pager)
		w.item.Status.Notifications[0].Phase = phase
		key := w.lastTrigger().IdempotencyKey
		w.restore(t, "second")
		checkSent(t, w.runDay(t, 41, retitled), pager+": Overdue:1")
		if in := w.lastTrigger(); intent.UIDOfKey(in.IdempotencyKey) != "second" || in.PreviousKey != key || intent.IncidentKey(in) != key {
			t.Errorf("the %s notification became %+v, want a new key and the incident %s", phase, in, key)
		}
	}
}

// The old cluster may have sent the trigger after the backup.
func TestRestore_ResolvesIncidentOfPendingTrigger(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, retitled, pager)
	w.item.Status.Notifications[0].Phase = v1alpha1.NotificationPending
	completeItem(&w.item.Spec)
	w.restore(t, "second")
	checkSent(t, w.runDay(t, 41, retitled), pager+": Cleared-1:1")
}

// A trigger that timed out and was then superseded may have opened its incident, which only its outbox showed.
func TestRestore_ResolvesIncidentOfAmbiguousTrigger(t *testing.T) {
	t.Parallel()
	w := upcomingWorld(pager)
	w.item.Spec.Reminders, w.isDown = nil, true
	w.runDay(t, 40, due(40))
	name := w.lastTrigger().OutboxName
	w.finish(name, v1alpha1.OutboxSuperseded)
	w.outboxes[name].Status.Attempts = 1
	w.isDown = false
	w.runDay(t, 41, retitled)
	w.restore(t, "second")
	checkSent(t, w.runDay(t, 42, completeItem), pager+": Cleared-1:1")
}

func TestRestore_KeepsTheFollowUpOfAnAmbiguousMessage(t *testing.T) {
	t.Parallel()
	w := upcomingWorld(team)
	w.capabilities[team] = chatCapabilities
	w.provider(team).Spec.OnEnd = v1alpha1.EndNotify
	w.item.Spec.Reminders, w.isDown = nil, true
	w.runDay(t, 40, due(40))
	w.recordAmbiguous(team)
	w.runDay(t, 41, due(50))
	w.restore(t, "second")
	w.isDown = false
	checkSent(t, w.runDay(t, 42, retitled), team+": Cleared-1:1")
}

// A step that the backup records as never sent is not ambiguous, so onAmbiguous: Hold must not hold it.
func TestRestore_DeferredStepHasNoPreviousKey(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, retitled, team)
	checkSent(t, w.runDay(t, 41, acknowledgeUntil(45)))
	w.item.Spec.Escalations = []v1alpha1.EscalationStep{{Notify: targets(team)}}
	step := intentOf(w.item, v1alpha1.TransitionEscalated, 1, 1, team, v1alpha1.NotificationSuperseded)
	step.Reason = v1alpha1.ReasonLapsed
	w.item.Status.EscalationLevel, w.item.Status.Notifications = 1, append(w.item.Status.Notifications, step)
	w.restore(t, "second")
	w.now = minute(45 * day)
	for range 2 { // The first write ends the acknowledgement, and the second revives the step.
		d := w.decide()
		w.item.Status = lifecycle.NextStatus(w.facts(d), d).Status
	}
	if in := w.lastTrigger(); in.Transition != v1alpha1.TransitionEscalated || intent.UIDOfKey(in.IdempotencyKey) != "second" || in.PreviousKey != "" {
		t.Errorf("the deferred step became %+v, want a new key and no previous one", in)
	}
}
