// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// overdueWorld returns a world with an overdue item that notifies a and b.
func overdueWorld(t *testing.T) *world {
	t.Helper()
	w := newWorld(wrappers.MakeWorkItem("renew", "ops").Due(noon.Add(-time.Hour)).Notify("a", "b").Obj(), "a", "b", "c")
	w.reconcile(t)
	return w
}

// phases returns the phase and any reason of the current occurrence's intents, by provider.
func (w *world) phases() map[string]string {
	out := map[string]string{}
	for _, in := range w.item.Status.Notifications {
		if in.Occurrence != w.item.Status.Occurrence {
			continue
		}
		out[in.ProviderName] = string(in.Phase)
		if intent.IsPending(in.Phase) {
			out[in.ProviderName] = "Open"
		}
		if in.Reason != "" {
			out[in.ProviderName] += " " + in.Reason
		}
	}
	return out
}

func (w *world) send(provider string) {
	for _, in := range w.item.Status.Notifications {
		if in.ProviderName == provider && in.Occurrence == w.item.Status.Occurrence {
			w.finish(in.OutboxName, v1alpha1.OutboxSent)
		}
	}
}

// converge runs both controllers until each has observed the other's writes.
func (w *world) converge(t *testing.T) {
	t.Helper()
	for range 3 {
		w.reconcile(t)
		w.dispatch()
		w.now = w.now.Add(3 * time.Second)
	}
	w.reconcile(t)
}

func checkPhases(t *testing.T, w *world, want map[string]string) {
	t.Helper()
	if diff := cmp.Diff(want, w.phases()); diff != "" {
		t.Errorf("notifications (-want +got):\n%s", diff)
	}
}

func TestSnoozeDoesNotAdvanceDueTime(t *testing.T) {
	t.Parallel()
	due := noon.Add(24 * time.Hour)
	obj := item().Due(due).Phase(v1alpha1.PhaseOpen).Obj()
	obj.Spec.SnoozedUntil = metaTime(noon.Add(time.Minute))
	if d := lifecycle.Evaluate(obj, nil, noon.Add(time.Hour)); d.Phase != v1alpha1.PhaseOpen || !d.NextCheck.Equal(due) {
		t.Errorf("due at %s, snoozed for a minute: %s, next check %s", due, d.Phase, d.NextCheck)
	}
	obj.Spec.DueTime = nil
	if d := lifecycle.Evaluate(obj, nil, noon.Add(time.Hour)); d.Phase != v1alpha1.PhaseOpen || !d.NextCheck.IsZero() {
		t.Errorf("a snooze without a due time sets a deadline: %s, next check %s", d.Phase, d.NextCheck)
	}
}

func TestNotifyChangesApplyWhileOverdue(t *testing.T) {
	t.Parallel()
	w := overdueWorld(t)
	w.send("a")
	w.converge(t)
	w.item.Spec.Notify = targets("c")
	w.converge(t)
	checkPhases(t, w, map[string]string{"a": "Sent", "b": "Superseded NoLongerNotified", "c": "Open"})
	w.send("c")
	w.converge(t)
	if got := summarizeConditions(w.item.Status)["Notified"]; got != "True AllSent" {
		t.Errorf("all listed providers were notified, but Notified is %s", got)
	}

	w.item.Spec.Notify = targets("b", "c")
	w.converge(t)
	checkPhases(t, w, map[string]string{"a": "Sent", "b": "Open", "c": "Sent"})
}

// recordAmbiguous records an ambiguous attempt for a provider.
func (w *world) recordAmbiguous(provider string) {
	for name, ob := range w.outboxes {
		if ob.Spec.ProviderName == provider {
			ob = ob.DeepCopy()
			ob.Status.Attempts++
			w.outboxes[name] = ob
		}
	}
}

// recordRejection records a rejected attempt for a provider, which leaves the outbox waiting for a retry.
func (w *world) recordRejection(provider string) {
	to := wrappers.MakeProvider(provider, "ops").Obj()
	for name, ob := range w.outboxes {
		if ob.Spec.ProviderName != provider || apiutil.IsFinished(&ob.Status) {
			continue
		}
		ob = ob.DeepCopy()
		var start outbox.RunningAttempt
		ob.Status, start = outbox.BeginAttempt(ob, to, nil, "a", w.now)
		ob.Status = outbox.RecordOutcome(ob, to, start, outcome.NotSent(outcome.ReasonConnectionRefused, "connection refused"), w.now, w.now)
		w.outboxes[name] = ob
	}
}

// A rejected notification never arrived, so it is revived with a fresh retry deadline when its suppression ends.
func TestRejectedNotificationIsRevived(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		stop, resume func(*world)
		reason       string
	}{
		"acknowledged for an hour": {
			func(w *world) {
				w.item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", Occurrence: 1, Until: metaTime(w.now.Add(time.Hour))}
			},
			func(w *world) { w.now = w.now.Add(time.Hour) }, v1alpha1.ReasonLapsed,
		},
		"the provider is listed again": {
			func(w *world) { w.item.Spec.Escalations[0].Notify = targets("lead") },
			func(w *world) { w.item.Spec.Escalations[0].Notify = targets("boss") }, v1alpha1.ReasonNoLongerNotified,
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(wrappers.MakeWorkItem("renew", "ops").Due(noon.Add(-2*time.Hour)).Escalate(time.Hour, "boss").Obj(), "boss")
			w.reconcile(t)
			w.recordRejection("boss")
			tc.stop(w)
			w.converge(t)
			if got := w.phases()["boss"]; got != "Superseded "+tc.reason {
				t.Errorf("the notification for boss is %s, want it superseded as %s", got, tc.reason)
			}
			w.collect()
			if len(w.outboxes) != 1 {
				t.Error("the outbox was collected, so a new one could send a different payload with its key")
			}
			tc.resume(w)
			w.converge(t)
			if got := w.phases()["boss"]; got != "Open" {
				t.Errorf("the notification for boss is %s, want it revived", got)
			}
			for _, ob := range w.outboxes {
				if ob.Spec.ProviderName == "boss" && (ob.Status.Attempts != 1 || ob.Status.RetryStartTime != nil) {
					t.Errorf("%d attempts, retryStartTime %s", ob.Status.Attempts, ob.Status.RetryStartTime)
				}
			}
		})
	}
}

// Dispatchers apply spec changes even without a leader. The next leader may find the phase that was already reported,
// together with an unreported attempt.
func TestAttemptWithoutLeaderIsRecorded(t *testing.T) {
	t.Parallel()
	w := overdueWorld(t)
	w.send("a")
	w.item.Spec.Notify = targets("a")
	w.converge(t)
	checkPhases(t, w, map[string]string{"a": "Sent", "b": "Superseded NoLongerNotified"})

	w.item.Spec.Notify = targets("a", "b")
	w.dispatch()
	w.recordAmbiguous("b")
	w.item.Spec.Notify = targets("a")
	w.dispatch()
	w.collect()
	if len(w.outboxes) != 1 {
		t.Errorf("%d outboxes are left, want only b's, whose attempt is not reported", len(w.outboxes))
	}
	w.converge(t)
	w.collect()
	if len(w.outboxes) != 0 {
		t.Errorf("%d outboxes are left although all results are reported", len(w.outboxes))
	}
	w.item.Spec.Notify = targets("a", "b")
	w.converge(t)
	checkPhases(t, w, map[string]string{"a": "Sent", "b": "Superseded GivenUp"})
}

// A collected outbox is recreated if it was superseded without an attempt, but not if it may have been delivered.
func TestCollectedOutboxIsRecreatedUnlessAttempted(t *testing.T) {
	t.Parallel()
	for _, tried := range []int32{0, 1} {
		w := overdueWorld(t)
		for name, ob := range w.outboxes {
			if ob.Spec.ProviderName == "b" {
				ob = ob.DeepCopy()
				ob.Status.Attempts = tried
				w.outboxes[name] = ob
			}
		}
		w.send("a")
		w.item.Spec.Notify = targets("a")
		w.converge(t)
		w.collect()
		w.item.Spec.Notify = targets("a", "b")
		w.converge(t)
		want := "Open"
		if tried > 0 {
			want = "Superseded GivenUp"
		}
		checkPhases(t, w, map[string]string{"a": "Sent", "b": want})
	}
}

// The receiver may have accepted an attempt whose response was lost.
func TestPossiblyDeliveredOutboxIsNotRevived(t *testing.T) {
	t.Parallel()
	w := overdueWorld(t)
	for name, ob := range w.outboxes {
		ob = ob.DeepCopy()
		ob.Status.Attempts = 1
		w.outboxes[name] = ob
	}
	w.item.Spec.Notify = targets("a")
	w.converge(t)
	w.item.Spec.Notify = targets("a", "b")
	w.converge(t)
	checkPhases(t, w, map[string]string{"a": "Open", "b": "Superseded GivenUp"})
}

// Until the WorkItem is reconciled, its intent is not marked GivenUp, so only the attempts
// recorded in the outbox prevent a duplicate.
func TestPossiblyDeliveredOutboxStaysSupersededBeforeItemReconciles(t *testing.T) {
	t.Parallel()
	for attempts, want := range map[int32]string{0: "Open", 1: "Superseded GivenUp"} {
		w := overdueWorld(t)
		for name, ob := range w.outboxes {
			ob = ob.DeepCopy()
			ob.Status.Attempts = attempts
			w.outboxes[name] = ob
		}
		w.item.Spec.Notify = targets("a")
		w.dispatch()
		w.item.Spec.Notify = targets("a", "b")
		w.dispatch()
		w.converge(t)
		checkPhases(t, w, map[string]string{"a": "Open", "b": want})
	}
}

// For an item that was overdue before the upgrade, changes to spec.notify apply from the next occurrence.
func TestUpgradeSendsNoNotifications(t *testing.T) {
	t.Parallel()
	w := overdueWorld(t)
	w.item.Status.NotifyOccurrence = 0
	w.item.Spec.Notify = targets("c")
	w.converge(t)
	checkPhases(t, w, map[string]string{"a": "Open", "b": "Open"})
}

func TestSnoozeSuppressesNotifications(t *testing.T) {
	t.Parallel()
	w := overdueWorld(t)
	w.send("a")
	w.converge(t)
	until := w.now.Add(time.Hour).Truncate(time.Second)
	w.item.Spec.SnoozedUntil = metaTime(until)
	w.converge(t)
	if w.item.Status.Phase != v1alpha1.PhaseOpen {
		t.Errorf("a snoozed item is %s", w.item.Status.Phase)
	}
	checkPhases(t, w, map[string]string{"a": "Sent", "b": "Superseded Snoozed"})

	w.now = until
	w.converge(t)
	checkPhases(t, w, map[string]string{"a": "Open", "b": "Open"})
	if st := w.item.Status; st.Occurrence != 2 || !st.OverdueTime.Time.Equal(until) {
		t.Errorf("the snooze is over: occurrence %d, overdue since %s", st.Occurrence, st.OverdueTime)
	}
	for _, ob := range w.outboxes {
		if ob.Spec.Occurrence == 1 && ob.Spec.ProviderName == "b" && !apiutil.IsFinished(&ob.Status) {
			t.Error("b is notified of both occurrences")
		}
	}
	// A clock that is behind does not restart the snooze.
	if d := lifecycle.Evaluate(w.item, nil, until.Add(-time.Minute)); d.HasChanged {
		t.Errorf("a clock that is a minute behind makes the item %s", d.Phase)
	}
}

// The dispatcher may supersede an outbox before the snooze is committed. If the snooze is undone by then, the
// occurrence continues and the notification is revived.
func TestUndoneSnoozeRevivesNotification(t *testing.T) {
	t.Parallel()
	w := overdueWorld(t)
	w.item.Spec.SnoozedUntil = metaTime(w.now.Add(time.Hour))
	w.dispatch()
	w.item.Spec.SnoozedUntil = nil
	w.converge(t)
	checkPhases(t, w, map[string]string{"a": "Open", "b": "Open"})
	if w.item.Status.Occurrence != 1 {
		t.Errorf("occurrence %d, want 1", w.item.Status.Occurrence)
	}
}

// The same applies to a completion.
func TestUndoneCompletionRevivesNotification(t *testing.T) {
	t.Parallel()
	for _, state := range []v1alpha1.WorkItemState{v1alpha1.StateCompleted, v1alpha1.StateCancelled} {
		w := overdueWorld(t)
		w.recordAmbiguous("b")
		w.item.Spec.State = state
		w.dispatch()
		w.item.Spec.State = v1alpha1.StateActive
		w.converge(t)
		checkPhases(t, w, map[string]string{"a": "Open", "b": "Superseded GivenUp"})
		if w.item.Status.Occurrence != 1 {
			t.Errorf("occurrence %d, want 1", w.item.Status.Occurrence)
		}
	}
}

// A notification that was attempted before the completion keeps that as its reason, because its occurrence is over.
func TestCompletionReasonIsKeptAfterAttempt(t *testing.T) {
	t.Parallel()
	w := overdueWorld(t)
	w.recordAmbiguous("b")
	w.item.Spec.State = v1alpha1.StateCompleted
	w.converge(t)
	checkPhases(t, w, map[string]string{"a": "Superseded WorkItemCompleted", "b": "Superseded WorkItemCompleted"})
	w.collect()
	if len(w.outboxes) != 0 {
		t.Errorf("%d outboxes are left although all results are reported", len(w.outboxes))
	}
}

func TestCompletionAppliesToItsDueTime(t *testing.T) {
	t.Parallel()
	due, next := noon.Add(-time.Hour), noon.Add(365*24*time.Hour)
	cases := map[string]struct {
		completion *v1alpha1.Completion
		due        time.Time
		want       v1alpha1.WorkItemPhase
	}{
		"the same due time":                 {&v1alpha1.Completion{DueTime: metaTime(due)}, due, v1alpha1.PhaseCompleted},
		"an earlier due time":               {&v1alpha1.Completion{DueTime: metaTime(due)}, due.Add(-time.Hour), v1alpha1.PhaseCompleted},
		"a later due time reopens the item": {&v1alpha1.Completion{DueTime: metaTime(due)}, next, v1alpha1.PhaseOpen},
		"a later due time that has passed":  {&v1alpha1.Completion{DueTime: metaTime(due)}, noon.Add(-time.Minute), v1alpha1.PhaseOverdue},
		"state without a completion":        {nil, next, v1alpha1.PhaseCompleted},
		"completion without a due time":     {&v1alpha1.Completion{By: "ada"}, next, v1alpha1.PhaseCompleted},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			obj := item().Due(tc.due).Phase(v1alpha1.PhaseCompleted).State(v1alpha1.StateCompleted).Obj()
			obj.Spec.Completion = tc.completion
			if d := lifecycle.Evaluate(obj, nil, noon); d.Phase != tc.want {
				t.Errorf("the item is %s, want %s", d.Phase, tc.want)
			}
		})
	}
}

func TestI13_CompletingAnEarlierDueTimeEndsItsSnooze(t *testing.T) {
	t.Parallel()
	next, until := noon.Add(48*time.Hour), noon.Add(7*24*time.Hour)
	for snoozedDue, want := range map[time.Time]time.Time{noon: next, next: until} {
		obj, ada := item().Due(snoozedDue).Obj(), deadline.Author{By: "ada", Time: noon}
		deadline.SetSnooze(obj, metaTime(until))
		deadline.Attribute(obj, v1alpha1.ActionSnoozed, ada)
		obj.Spec.DueTime = metaTime(next)
		deadline.Complete(obj, metaTime(noon), ada)
		if got := lifecycle.NextNotification(obj, nil, noon).At; !got.Equal(want) {
			t.Errorf("snoozed when it was due at %s: the next notification is at %s, want %s", snoozedDue, got, want)
		}
	}
}

func TestReschedulingDropsUnsentNotificationsExceptToWebhooks(t *testing.T) {
	t.Parallel()
	w := overdueWorld(t)
	w.outboxes[w.item.Status.Notifications[0].OutboxName].Spec.Payload.Format = v1alpha1.ProviderSlack
	w.item.Spec.DueTime = metaTime(noon.Add(time.Hour))
	w.converge(t)
	checkPhases(t, w, map[string]string{"a": "Superseded NotOverdue", "b": "Open"})
}
