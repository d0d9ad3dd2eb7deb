// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// Removing a step renumbers the others, which may or may not have fired.
func TestRenumberedStepsNotifyOnceAndOnTime(t *testing.T) {
	t.Parallel()
	w := newWorld(wrappers.MakeWorkItem("renew", "ops").Due(noon.Add(-3*time.Hour)).Notify("a").
		Escalate(time.Hour, "team").Escalate(2*time.Hour, "boss").Escalate(4*time.Hour, "ceo").Obj(), "a", "team", "boss", "ceo", "ops")
	w.reconcile(t)
	w.send("team")
	w.converge(t)
	steps := w.item.Spec.Escalations
	w.item.Spec.Escalations = steps[1:]
	w.item.Generation++
	w.converge(t)
	checkPhases(t, w, map[string]string{"a": "Open", "team": "Sent", "boss": "Open"})
	if d := lifecycle.Evaluate(w.item, nil, w.now); !d.NextCheck.Equal(noon.Add(time.Hour)) {
		t.Errorf("the next notification is at %s, want the time of the last step", d.NextCheck)
	}
	w.send("boss")
	w.converge(t)
	w.item.Spec.Escalations = steps
	w.converge(t)
	checkPhases(t, w, map[string]string{"a": "Open", "team": "Sent", "boss": "Sent"})

	w.item.Spec.Escalations[0].Notify = targets("team", "ops")
	w.converge(t)
	checkPhases(t, w, map[string]string{"a": "Open", "team": "Sent", "boss": "Sent", "ops": "Open"})
	w.item.Spec.Escalations = steps[1:]
	w.item.Generation++
	w.now = noon.Add(time.Hour)
	w.converge(t)
	checkPhases(t, w, map[string]string{"a": "Open", "team": "Sent", "boss": "Sent", "ops": "Superseded NoLongerNotified", "ceo": "Open"})
}

// Inserting a step moves the later ones to positions that have not fired.
func TestInsertedStepCausesNoDuplicate(t *testing.T) {
	t.Parallel()
	w := newWorld(wrappers.MakeWorkItem("renew", "ops").Due(noon.Add(-5*time.Hour)).
		Escalate(time.Hour, "lead").Escalate(4*time.Hour, "boss").Obj(), "ops", "lead", "boss")
	w.reconcile(t)
	w.send("lead")
	w.send("boss")
	w.converge(t)
	w.item.Spec.Escalations = slices.Insert(w.item.Spec.Escalations, 0, v1alpha1.EscalationStep{After: v1alpha1.Duration{Duration: 30 * time.Minute}, Notify: targets("ops")})
	w.item.Spec.Escalations = append(w.item.Spec.Escalations, v1alpha1.EscalationStep{After: v1alpha1.Duration{Duration: 6 * time.Hour}, Notify: targets("boss")})
	w.converge(t)
	checkPhases(t, w, map[string]string{"lead": "Sent", "boss": "Sent", "ops": "Open"})
	if n := len(w.item.Status.Notifications); n != 3 {
		t.Errorf("%d notifications for three steps: %v", n, describeIntents(w.item.Status))
	}
	// Another step for the same provider notifies it again.
	w.now = noon.Add(time.Hour)
	w.converge(t)
	checkPhases(t, w, map[string]string{"lead": "Sent", "boss": "Open", "ops": "Open"})
	if n := len(w.item.Status.Notifications); n != 4 {
		t.Errorf("%d notifications for four steps: %v", n, describeIntents(w.item.Status))
	}
}

// A provider that was removed from a step before anything arrived is still notified of a later step.
func TestUndeliveredEscalationDoesNotSuppressNextStep(t *testing.T) {
	t.Parallel()
	w := newWorld(wrappers.MakeWorkItem("renew", "ops").Due(noon.Add(-2*time.Hour)).Escalate(time.Hour, "boss").Obj(), "lead", "boss")
	w.reconcile(t)
	w.recordAmbiguous("boss")
	w.item.Spec.Escalations[0].Notify = targets("lead")
	w.converge(t)
	checkPhases(t, w, map[string]string{"lead": "Open", "boss": "Superseded GivenUp"})
	w.item.Spec.Escalations = append(w.item.Spec.Escalations, v1alpha1.EscalationStep{After: v1alpha1.Duration{Duration: 3 * time.Hour}, Notify: targets("boss")})
	w.now = noon.Add(time.Hour)
	w.converge(t)
	checkPhases(t, w, map[string]string{"lead": "Open", "boss": "Open"})
}

func TestStepsCountFromTheEndOfASnooze(t *testing.T) {
	t.Parallel()
	obj := item().Due(noon.Add(-72*time.Hour)).Escalate(time.Hour, "boss").Obj()
	obj.Spec.SnoozedUntil = metaTime(noon)
	d := lifecycle.Evaluate(obj, nil, noon)
	if diff := cmp.Diff([]lifecycle.Firing{{Transition: v1alpha1.TransitionOverdue, Notify: targets("hook")}}, d.Fired, cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("fired (-want +got):\n%s", diff)
	}
	if want := noon.Add(time.Hour); !d.NextCheck.Equal(want) {
		t.Errorf("the step fires at %s, want %s", d.NextCheck, want)
	}
}
