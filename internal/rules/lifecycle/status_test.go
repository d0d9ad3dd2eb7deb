// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func intentOf(obj *v1alpha1.WorkItem, transition v1alpha1.Transition, level, occurrence int32, provider string, phase v1alpha1.NotificationPhase) v1alpha1.Intent {
	in := intent.New(intent.Identity{
		WorkItemName: obj.Name, WorkItemUID: obj.UID, Transition: transition, Level: level, Occurrence: occurrence, Provider: provider,
	}, noon)
	in.Phase = phase
	return in
}

func outboxOf(obj *v1alpha1.WorkItem, in v1alpha1.Intent) *wrappers.Outbox {
	return wrappers.OutboxFrom(wrappers.Desired(obj, &in, wrappers.MakeProvider(in.ProviderName, obj.Namespace).Obj()))
}

// reconciled returns the item with the status that a reconcile writes for these facts.
func reconciled(t *testing.T, obj *v1alpha1.WorkItem, f lifecycle.Facts) *v1alpha1.WorkItem {
	t.Helper()
	f.Item, f.Now = obj, noon
	plan := lifecycle.NextStatus(f, lifecycle.Evaluate(obj, nil, noon))
	out := obj.DeepCopy()
	out.Status = plan.Status
	return out
}

func describeIntents(st v1alpha1.WorkItemStatus) []string {
	var out []string
	for _, in := range st.Notifications {
		out = append(out, string(in.Transition)+"/"+in.ProviderName+"/"+string(in.Phase))
	}
	return out
}

// I2: the transition and everything that it fires are in one status.
func TestI2_TransitionAndIntentsInOneStatus(t *testing.T) {
	t.Parallel()
	obj := item().Due(noon.Add(-time.Hour)).Notify("mail").Escalate(0, "pager").Escalate(time.Minute, "pager", "boss").Escalate(2*time.Hour, "ceo").Obj()
	d := lifecycle.Evaluate(obj, nil, noon)
	plan := lifecycle.NextStatus(lifecycle.Facts{Item: obj, Now: noon.Add(750 * time.Millisecond)}, d)
	if !plan.ShouldWrite {
		t.Fatal("a transition is not written")
	}
	st := plan.Status
	if st.Phase != v1alpha1.PhaseOverdue || st.Occurrence != 1 || st.EscalationLevel != 2 || st.ObservedGeneration != 1 {
		t.Errorf("got phase %s, occurrence %d, level %d, generation %d", st.Phase, st.Occurrence, st.EscalationLevel, st.ObservedGeneration)
	}
	var want []v1alpha1.Intent
	for _, x := range []struct {
		level    int32
		provider string
	}{{0, "hook"}, {0, "mail"}, {1, "pager"}, {2, "pager"}, {2, "boss"}} {
		transition := v1alpha1.TransitionOverdue
		if x.level > 0 {
			transition = v1alpha1.TransitionEscalated
		}
		in := intentOf(obj, transition, x.level, 1, x.provider, v1alpha1.NotificationRecorded)
		in.Deadline = 1
		want = append(want, in)
	}
	if diff := cmp.Diff(want, st.Notifications); diff != "" {
		t.Errorf("intents (-want +got):\n%s", diff)
	}
	if !st.TransitionTime.Time.Equal(noon) || !st.OverdueTime.Time.Equal(noon.Add(-time.Hour)) {
		t.Errorf("transitionTime %s, overdueTime %s", st.TransitionTime, st.OverdueTime)
	}
	if len(obj.Status.Notifications) > 0 {
		t.Error("NextStatus modified the item")
	}
}

// A transition without providers is still committed, and without a transition no intent is added.
func TestI2_NoTransitionNoIntent(t *testing.T) {
	t.Parallel()
	quiet := wrappers.MakeWorkItem("quiet", "ops").Due(noon).Obj()
	if got := reconciled(t, quiet, lifecycle.Facts{}).Status; got.Phase != v1alpha1.PhaseOverdue || len(got.Notifications) > 0 {
		t.Errorf("got %s with %v", got.Phase, describeIntents(got))
	}
	obj := item().Due(noon.Add(time.Hour)).Escalate(0, "pager").Obj()
	if got := reconciled(t, obj, lifecycle.Facts{}).Status; len(got.Notifications) > 0 {
		t.Errorf("an item that is not due has %v", describeIntents(got))
	}
}

// If an occurrence started under a version that ignores changes to spec.notify, an added provider is not notified and a
// removed one still is.
func TestIntentsAreFixedByTheTransition(t *testing.T) {
	t.Parallel()
	obj := reconciled(t, item().Due(noon).Notify("mail").Obj(), lifecycle.Facts{})
	obj.Status.NotifyOccurrence = 0
	obj.Spec.Notify = targets("mail", "late")
	got := reconciled(t, obj, lifecycle.Facts{})
	if diff := cmp.Diff([]string{"Overdue/hook/Recorded", "Overdue/mail/Recorded"}, describeIntents(got.Status)); diff != "" {
		t.Errorf("intents (-want +got):\n%s", diff)
	}
}

func TestResultsAreReported(t *testing.T) {
	t.Parallel()
	base := item().Notify("mail").Due(noon.Add(-time.Hour)).Obj()
	base = reconciled(t, base, lifecycle.Facts{})
	hook, mail := base.Status.Notifications[0], base.Status.Notifications[1]
	cases := map[string]struct {
		hook, mail *wrappers.Outbox
		wantWrite  bool
		wantAt     time.Time
		want       []string
	}{
		"creating an outbox needs no write": {
			hook: outboxOf(base, hook), mail: outboxOf(base, mail).Phase(v1alpha1.OutboxPending),
			want: []string{"Overdue/hook/Recorded", "Overdue/mail/Recorded"},
		},
		"a result is batched while other notifications are pending": {
			hook: outboxOf(base, hook).Finished(v1alpha1.OutboxSent, noon), mail: outboxOf(base, mail),
			wantAt: noon.Add(2 * time.Second),
			want:   []string{"Overdue/hook/Recorded", "Overdue/mail/Recorded"},
		},
		"a result is reported after the batching delay, with other changes": {
			hook: outboxOf(base, hook).Finished(v1alpha1.OutboxSent, noon.Add(-2*time.Second)), mail: outboxOf(base, mail),
			wantWrite: true,
			want:      []string{"Overdue/hook/Sent", "Overdue/mail/Pending"},
		},
		"the oldest result determines the report time": {
			hook:   outboxOf(base, hook).Finished(v1alpha1.OutboxSent, noon.Add(-300*time.Millisecond)),
			wantAt: noon.Add(1700 * time.Millisecond),
			want:   []string{"Overdue/hook/Recorded", "Overdue/mail/Recorded"},
		},
		"the last result is reported immediately": {
			hook: outboxOf(base, hook).Finished(v1alpha1.OutboxSent, noon), mail: outboxOf(base, mail).Finished(v1alpha1.OutboxHeld, noon),
			wantWrite: true,
			want:      []string{"Overdue/hook/Sent", "Overdue/mail/Held"},
		},
		"a result without a finish time is reported with the last one": {
			hook: outboxOf(base, hook).Phase(v1alpha1.OutboxDeadLettered), mail: outboxOf(base, mail).Phase(v1alpha1.OutboxSuperseded),
			wantWrite: true,
			want:      []string{"Overdue/hook/DeadLettered", "Overdue/mail/Superseded"},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := lifecycle.Facts{Item: base, Now: noon, Outboxes: map[string]*v1alpha1.NotificationOutbox{}}
			for in, ob := range map[*v1alpha1.Intent]*wrappers.Outbox{&hook: tc.hook, &mail: tc.mail} {
				if ob != nil {
					f.Outboxes[in.OutboxName] = ob.Obj()
				}
			}
			plan := lifecycle.NextStatus(f, lifecycle.Evaluate(base, nil, noon))
			if plan.ShouldWrite != tc.wantWrite || !plan.ReportAt.Equal(tc.wantAt) {
				t.Errorf("got write %t, report at %s; want %t, %s", plan.ShouldWrite, plan.ReportAt, tc.wantWrite, tc.wantAt)
			}
			if diff := cmp.Diff(tc.want, describeIntents(plan.Status)); diff != "" {
				t.Errorf("intents (-want +got):\n%s", diff)
			}
		})
	}
}

// reconcileUntilWrite reconciles at each time that the previous plan requests. It returns the item after the first write, or nil
// if there is none within the limit.
func reconcileUntilWrite(obj *v1alpha1.WorkItem, f lifecycle.Facts, limit int) *v1alpha1.WorkItem {
	now := noon
	for range limit {
		f.Item, f.Now = obj, now
		plan := lifecycle.NextStatus(f, lifecycle.Evaluate(obj, nil, now))
		if plan.ShouldWrite {
			out := obj.DeepCopy()
			out.Status = plan.Status
			return out
		}
		if plan.ReportAt.IsZero() {
			return nil
		}
		now = plan.ReportAt
	}
	return nil
}

// The item must report a replay within the batching delay, and must not be requeued every second until it finishes.
func TestReplayIsReportedAndNotPolled(t *testing.T) {
	t.Parallel()
	base := reconciled(t, item().Due(noon.Add(-time.Hour)).Obj(), lifecycle.Facts{})
	base.Status.Notifications[0].Phase = v1alpha1.NotificationDeadLettered
	base = reconciled(t, base, lifecycle.Facts{})
	in := base.Status.Notifications[0]
	f := lifecycle.Facts{Outboxes: map[string]*v1alpha1.NotificationOutbox{
		in.OutboxName: outboxOf(base, in).Attempts(3, noon.Add(-time.Hour)).Phase(v1alpha1.OutboxPending).Obj(),
	}}
	after := reconcileUntilWrite(base, f, 5)
	if after == nil {
		t.Fatal("the replay was not reported within five requeues")
	}
	if diff := cmp.Diff([]string{"Overdue/hook/Pending"}, describeIntents(after.Status)); diff != "" {
		t.Errorf("intents (-want +got):\n%s", diff)
	}
}

// finishedTime comes from another machine's clock. If that is ahead, the report does not wait for the local clock.
func TestFutureFinishedTimeDoesNotDelayReport(t *testing.T) {
	t.Parallel()
	base := reconciled(t, item().Notify("mail").Due(noon.Add(-time.Hour)).Obj(), lifecycle.Facts{})
	hook, mail := base.Status.Notifications[0], base.Status.Notifications[1]
	f := lifecycle.Facts{Outboxes: map[string]*v1alpha1.NotificationOutbox{
		hook.OutboxName: outboxOf(base, hook).Finished(v1alpha1.OutboxSent, noon.Add(10*time.Minute)).Obj(),
		mail.OutboxName: outboxOf(base, mail).Obj(),
	}}
	if after := reconcileUntilWrite(base, f, 5); after == nil {
		t.Error("the result was not reported within five requeues")
	}
}

func TestFinishedIntentRecordsReason(t *testing.T) {
	t.Parallel()
	base := reconciled(t, item().Due(noon).Obj(), lifecycle.Facts{})
	in := base.Status.Notifications[0]
	cases := map[string]struct {
		outbox *wrappers.Outbox
		want   string
	}{
		"Sent needs no reason": {outboxOf(base, in).Finished(v1alpha1.OutboxSent, noon).Delivered(metav1.ConditionTrue, v1alpha1.ReasonSent), ""},
		"MarkedSent is recorded": {
			outboxOf(base, in).Finished(v1alpha1.OutboxSent, noon).Delivered(metav1.ConditionTrue, v1alpha1.ReasonMarkedSent), v1alpha1.ReasonMarkedSent,
		},
		"a dead letter records its reason": {
			outboxOf(base, in).Finished(v1alpha1.OutboxDeadLettered, noon).Delivered(metav1.ConditionFalse, v1alpha1.ReasonDeadlineExceeded), v1alpha1.ReasonDeadlineExceeded,
		},
		"no condition, no reason": {outboxOf(base, in).Finished(v1alpha1.OutboxHeld, noon), ""},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := reconciled(t, base, lifecycle.Facts{Outboxes: map[string]*v1alpha1.NotificationOutbox{in.OutboxName: tc.outbox.Obj()}})
			if got := got.Status.Notifications[0].Reason; got != tc.want {
				t.Errorf("reason %q, want %q", got, tc.want)
			}
		})
	}
}

// I9: an unnecessary intent without an outbox is marked Superseded, but only after the API server confirms that the
// outbox is absent.
func TestI9_UnneededIntentsEndAsSuperseded(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		item   *wrappers.WorkItem
		absent bool
		phase  v1alpha1.NotificationPhase
		want   string
		listed bool
	}{
		"completed":             {item().Due(noon).State(v1alpha1.StateCompleted).Occurrence(1), true, v1alpha1.NotificationRecorded, "Superseded/WorkItemCompleted", true},
		"cancelled":             {item().Due(noon).State(v1alpha1.StateCancelled).Occurrence(1), true, v1alpha1.NotificationPending, "Superseded/WorkItemCancelled", true},
		"absence not confirmed": {item().Due(noon).State(v1alpha1.StateCompleted).Occurrence(1), false, v1alpha1.NotificationRecorded, "Recorded/WorkItemCompleted", true},
		"already finished":      {item().Due(noon).State(v1alpha1.StateCompleted).Occurrence(1), true, v1alpha1.NotificationHeld, "Held/", false},
		"still overdue":         {item().Due(noon).Phase(v1alpha1.PhaseOverdue).Occurrence(1), true, v1alpha1.NotificationRecorded, "Recorded/", false},
		"open again":            {item().Phase(v1alpha1.PhaseOpen).Occurrence(1), true, v1alpha1.NotificationRecorded, "Recorded/", false},
		"7 occurrences since":   {item().Phase(v1alpha1.PhaseOpen).Occurrence(8), true, v1alpha1.NotificationRecorded, "Recorded/", false},
		"8 occurrences since":   {item().Phase(v1alpha1.PhaseOpen).Occurrence(9), true, v1alpha1.NotificationRecorded, "Superseded/Overtaken", true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			obj := tc.item.Obj()
			obj.Status.Notifications = []v1alpha1.Intent{intentOf(obj, v1alpha1.TransitionOverdue, 0, 1, "hook", tc.phase)}
			name := obj.Status.Notifications[0].OutboxName
			f := lifecycle.Facts{Item: obj, Now: noon, AbsentOutboxes: map[string]bool{name: tc.absent}}
			d := lifecycle.Evaluate(obj, nil, noon)
			if got := len(lifecycle.FindUnverified(obj, d)) == 1; got != tc.listed {
				t.Errorf("listed as unverified: %t, want %t", got, tc.listed)
			}
			in := lifecycle.NextStatus(f, d).Status.Notifications[0]
			if got := string(in.Phase) + "/" + in.Reason; got != tc.want {
				t.Errorf("got %s, want %s", got, tc.want)
			}
		})
	}
}

// An unrelated object with the outbox's name is never treated as the outbox, whatever its phase.
func TestI3_NameConflictIsReportedAndStaysPending(t *testing.T) {
	t.Parallel()
	base := reconciled(t, item().Due(noon).Obj(), lifecycle.Facts{})
	name := base.Status.Notifications[0].OutboxName
	got := reconciled(t, base, lifecycle.Facts{NameConflicts: map[string]bool{name: true}})
	if diff := cmp.Diff([]string{"Overdue/hook/Recorded"}, describeIntents(got.Status)); diff != "" {
		t.Errorf("intents (-want +got):\n%s", diff)
	}
	gone := reconciled(t, got, lifecycle.Facts{})
	for _, c := range gone.Status.Conditions {
		if c.Type == v1alpha1.ConditionStalled {
			t.Error("still Stalled after the conflicting object is deleted")
		}
	}
}

// A manually edited status must not make later writes invalid: the list is keyed by outboxName, and occurrences start
// at 1.
func TestEditedStatusStaysWritable(t *testing.T) {
	t.Parallel()
	base := reconciled(t, item().Due(noon.Add(-time.Hour)).Escalate(time.Minute, "pager").Obj(), lifecycle.Facts{})
	cases := map[string]func(*v1alpha1.WorkItemStatus){
		"the level is lowered":      func(st *v1alpha1.WorkItemStatus) { st.EscalationLevel = 0 },
		"the occurrence is lowered": func(st *v1alpha1.WorkItemStatus) { st.Phase, st.Occurrence = v1alpha1.PhaseOpen, 0 },
		"the counters are missing":  func(st *v1alpha1.WorkItemStatus) { *st = v1alpha1.WorkItemStatus{Phase: v1alpha1.PhaseOverdue} },
		"the whole status is gone":  func(st *v1alpha1.WorkItemStatus) { *st = v1alpha1.WorkItemStatus{} },
		"the conditions are gone":   func(st *v1alpha1.WorkItemStatus) { st.Conditions = nil },
		"overdueTime is missing":    func(st *v1alpha1.WorkItemStatus) { st.OverdueTime = nil },
		"the intents are gone":      func(st *v1alpha1.WorkItemStatus) { st.Notifications = nil },
	}
	for name, edit := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			obj := base.DeepCopy()
			edit(&obj.Status)
			got := reconciled(t, obj, lifecycle.Facts{}).Status
			seen := map[string]bool{}
			for _, in := range got.Notifications {
				if seen[in.OutboxName] {
					t.Errorf("two intents have the name %s", in.OutboxName)
				}
				seen[in.OutboxName] = true
				if in.Occurrence < 1 {
					t.Errorf("intent %s has occurrence %d", in.OutboxName, in.Occurrence)
				}
			}
			if got.Phase != v1alpha1.PhaseOverdue || got.OverdueTime == nil {
				t.Errorf("got phase %s, overdue time %s", got.Phase, got.OverdueTime)
			}
		})
	}
}

// Notifications that were pending at a completion or cancellation stay suppressed when the item is reopened, with or
// without an outbox. The new occurrence notifies again.
func TestWithdrawnIntentsAreNotRevived(t *testing.T) {
	t.Parallel()
	for state, reason := range map[v1alpha1.WorkItemState]string{
		v1alpha1.StateCompleted: v1alpha1.ReasonWorkItemCompleted, v1alpha1.StateCancelled: v1alpha1.ReasonWorkItemCancelled,
	} {
		base := reconciled(t, item().Due(noon.Add(-time.Hour)).Obj(), lifecycle.Facts{})
		in := base.Status.Notifications[0]
		f := lifecycle.Facts{Outboxes: map[string]*v1alpha1.NotificationOutbox{in.OutboxName: outboxOf(base, in).Obj()}}
		base.Spec.State = state
		base = reconciled(t, base, f)
		base.Spec.State = v1alpha1.StateActive
		base = reconciled(t, base, f)
		former := base.Status.Notifications[0]
		if former.Reason != reason || !intent.IsTerminalReason(former.Reason) {
			t.Errorf("%s, then active: %+v", state, former)
		}
		if len(base.Status.Notifications) != 2 || base.Status.Notifications[1].Occurrence != 2 || intent.IsTerminalReason(base.Status.Notifications[1].Reason) {
			t.Errorf("%s, then active: %v", state, describeIntents(base.Status))
		}
		f.Outboxes, f.AbsentOutboxes = nil, map[string]bool{former.OutboxName: true}
		gone := reconciled(t, base, f).Status.Notifications[0]
		if gone.Phase != v1alpha1.NotificationSuperseded || gone.Reason != reason {
			t.Errorf("%s, without an outbox: %+v", state, gone)
		}
	}
}
