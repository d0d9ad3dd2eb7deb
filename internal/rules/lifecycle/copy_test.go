// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// copyItem replaces the item with a copy, and checks that its intents keep no trace of the original.
func (w *world) copyItem(t *testing.T, uid types.UID) {
	t.Helper()
	original := w.item.UID
	for i := range w.item.Status.Notifications {
		w.item.Status.Notifications[i].Receipt = "receipt of " + string(original)
	}
	w.adopt(t, uid, true)
	clear(w.incidents)
	if encoded, err := json.Marshal(w.item.Status.Notifications); err != nil || strings.Contains(string(encoded), string(original)) {
		t.Errorf("the copy refers to its original: %s, %v", encoded, err)
	}
}

func TestCopy_FollowsUpOnNothingThatItsOriginalSent(t *testing.T) {
	t.Parallel()
	actions := map[string]func(*v1alpha1.WorkItemSpec){
		"completed": completeItem, "cancelled": state(v1alpha1.StateCancelled), "acknowledged": acknowledgeUntil(99), "rescheduled": due(99),
	}
	for name, action := range actions {
		for _, phase := range []v1alpha1.NotificationPhase{v1alpha1.NotificationSent, v1alpha1.NotificationHeld, v1alpha1.NotificationDeadLettered} {
			t.Run(name+" after "+string(phase), func(t *testing.T) {
				t.Parallel()
				w := notifiedWorld(t, retitled, team, pager)
				w.lastTrigger().Phase = phase
				w.copyItem(t, "copy-1")
				w.copyItem(t, "copy-2")
				if intent.FindIncident(w.item, intent.IncidentKey(w.lastTrigger())).NeedsDeletionResolve {
					t.Error("deleting the copy would send a resolve")
				}
				checkSent(t, w.runDay(t, 41, retitled))
				checkSent(t, w.runDay(t, 42, action))
			})
		}
	}
}

func TestCopy_DropsThePendingResolveOfItsOriginal(t *testing.T) {
	t.Parallel()
	w := notifiedWorld(t, retitled, pager)
	w.isDown = true
	w.runDay(t, 41, completeItem)
	w.isDown = false
	w.copyItem(t, "copy")
	checkSent(t, w.runDay(t, 42, retitled))
}

func TestCopy_OpensAndResolvesItsOwnIncident(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		phase       v1alpha1.NotificationPhase
		repeatEvery string
		want        string
	}{
		"pending trigger": {phase: v1alpha1.NotificationPending, want: "Overdue:1"},
		"repeat":          {phase: v1alpha1.NotificationSent, repeatEvery: "1d", want: "Repeated-1:1"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := notifiedWorld(t, retitled, pager)
			w.lastTrigger().Phase = c.phase
			w.copyItem(t, "copy")
			checkSent(t, w.runDay(t, 41, func(s *v1alpha1.WorkItemSpec) { s.RepeatEvery = c.repeatEvery }), pager+": "+c.want)
			if in := w.lastTrigger(); intent.IncidentKey(in) != in.IdempotencyKey {
				t.Errorf("the trigger %+v does not open its own incident", in)
			}
			checkSent(t, w.runDay(t, 42, completeItem), pager+": Cleared-1:1")
			if len(w.incidents) > 0 {
				t.Errorf("open incidents: %v", w.incidents)
			}
		})
	}
}

func TestCopy_ExactlyOneOfTwoSimultaneousRestoresIsTheCopy(t *testing.T) {
	t.Parallel()
	for _, later := range []time.Duration{-time.Second, 0, time.Second} {
		a := lifecycle.Lineage{UID: "a", Created: minute(0), IsRestored: true}
		b := lifecycle.Lineage{UID: "b", Created: minute(0).Add(later), IsRestored: true}
		if a.IsCopyOf(b) == b.IsCopyOf(a) || a.IsCopyOf(a) {
			t.Errorf("with b created %s later, a is a copy: %t, and b: %t", later, a.IsCopyOf(b), b.IsCopyOf(a))
		}
	}
}
