// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package timeline_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
	"github.com/workitem-operator/workitem-operator/internal/view/timeline"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

const (
	replicaA = "here_11111111-2222"
	replicaB = "there_33333333-4444"
)

func newWebhookProvider() *wrappers.Provider {
	return wrappers.MakeProvider("hook", "ops").Keyed(24 * time.Hour)
}

// newOverdueStage returns a stage whose item has just become overdue.
func newOverdueStage(providers ...*v1alpha1.NotificationProvider) *stage.Stage {
	item := wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify("hook").Obj()
	return stage.New(noon.Add(-time.Hour), item, providers...).Reconcile().AdvanceTime(time.Hour).Reconcile()
}

// formatFacts returns one line per fact, with placeholders for the UID and the names derived from it.
func formatFacts(t *testing.T, s *stage.Stage) []string {
	t.Helper()
	var out []string
	for _, f := range timeline.Build(&s.Snapshot).Facts {
		at := f.Time.UTC().Format(time.TimeOnly)
		if f.Until != nil {
			at += "/" + f.Until.UTC().Format(time.TimeOnly)
		}
		line := fmt.Sprintf("%s %s %s [%s] %s (%s)", at, f.What, f.Notification, f.By, f.Detail, f.Source.Kind)
		for i := range s.Outboxes {
			line = strings.ReplaceAll(line, s.Outboxes[i].Name, "OUTBOX")
		}
		out = append(out, strings.ReplaceAll(line, string(s.Item.UID), "UID"))
	}
	return out
}

func expectTimeline(t *testing.T, s *stage.Stage, expected string) {
	t.Helper()
	if diff := cmp.Diff(strings.Split(strings.TrimSpace(expected), "\n"), formatFacts(t, s)); diff != "" {
		t.Errorf("unexpected timeline (-want +got):\n%s", diff)
	}
}

func TestTimelineShowsRemindersAndAcknowledgement(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify("hook", "mail").Obj()
	item.Spec.Reminders, item.Spec.RepeatEvery = []v1alpha1.Reminder{{Before: "30m"}}, "1h"
	s := stage.New(noon.Add(-time.Hour), item, newWebhookProvider().Obj()).Reconcile()
	for _, later := range []time.Duration{30 * time.Minute, 30 * time.Minute, time.Hour, time.Hour} {
		s.AdvanceTime(later).Reconcile().RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0)
	}
	s.UpdateSpec(func(item *v1alpha1.WorkItem) {
		item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{
			By: "ada", Time: &metav1.Time{Time: s.Now}, Until: &metav1.Time{Time: s.Now.Add(time.Hour)}, Note: "waiting", UID: item.UID, Occurrence: 1,
		}
	}).Reconcile()
	history := slices.DeleteFunc(formatFacts(t, s), func(line string) bool { return strings.Contains(line, "/") })
	want := []string{
		"11:00:00 Created  [kubectl-create]  (WorkItem)",
		"11:30:00 Reminder  [] 30m before the due time 2026-12-01T12:00:00Z (WorkItem)",
		"12:00:00 Due  [] the due time passed (WorkItem)",
		"12:00:00 Overdue  [workitem-operator] occurrence 1 (WorkItem)",
		"13:00:00 Repeated  [] occurrence 1, repeat 1 (NotificationOutbox)",
		"14:00:00 Repeated  [] occurrence 1, repeat 2 (WorkItem)",
		"14:00:00 Acknowledged  [ada] waiting; until 2026-12-01T15:00:00Z (WorkItem)",
	}
	if diff := cmp.Diff(want, history); diff != "" {
		t.Errorf("unexpected timeline (-want +got):\n%s", diff)
	}
}

func TestTimelineShowsRetryAfterLostResponse(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(newWebhookProvider().Obj())
	s.RunAttempt(replicaA, "hook", outcome.NoResponse(outcome.ReasonConnectionLost, "the connection ended before the response"), 3*time.Second)
	s.AdvanceTime(time.Minute).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile()
	expectTimeline(t, s, `
11:00:00 Created  [kubectl-create]  (WorkItem)
12:00:00 Due  [] the due time passed (WorkItem)
12:00:00 Overdue  [workitem-operator] occurrence 1 (WorkItem)
12:00:00 Intent hook/overdue-1 [] recorded with the transition; key work-item:UID:status:Overdue:1:hook (WorkItem)
12:00:00 Outbox hook/overdue-1 [] OUTBOX stores the key and payload for all attempts (NotificationOutbox)
12:00:00 Claimed hook/overdue-1 [here_11111111-2222]  (Lease)
12:00:00 Attempt hook/overdue-1 [here_11111111-2222] attempt 1 ended Ambiguous after 3s (ConnectionLost) and may have been delivered: the connection ended before the response (NotificationOutbox)
12:01:03 Attempt hook/overdue-1 [here_11111111-2222] attempt 2 ended Accepted (HTTP 200), with the same key and payload as the previous attempt (NotificationOutbox)
12:01:03 Sent hook/overdue-1 [] after 2 attempts (NotificationOutbox)
12:01:03 Guarantee hook/overdue-1 [] EffectivelyOnce: hook deduplicates this key until 2026-12-02T12:00:00Z, so a retry creates no duplicate (NotificationOutbox)
`)
}

func TestTimelineShowsTakeoverAfterCrash(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(newWebhookProvider().Obj())
	s.BeginAttempt(replicaA, "hook")
	s.AdvanceTime(70*time.Second).RunAttempt(replicaB, "hook", httpcall.FromStatus(200), 0).Reconcile()
	expectTimeline(t, s, `
11:00:00 Created  [kubectl-create]  (WorkItem)
12:00:00 Due  [] the due time passed (WorkItem)
12:00:00 Overdue  [workitem-operator] occurrence 1 (WorkItem)
12:00:00 Intent hook/overdue-1 [] recorded with the transition; key work-item:UID:status:Overdue:1:hook (WorkItem)
12:00:00 Outbox hook/overdue-1 [] OUTBOX stores the key and payload for all attempts (NotificationOutbox)
12:00:00 Claimed hook/overdue-1 [here_11111111-2222]  (Lease)
12:00:00/12:01:10 Attempt hook/overdue-1 [here_11111111-2222] attempt 1 ended Ambiguous (HolderLost) and may have been delivered: the process that made this attempt did not record its outcome (NotificationOutbox)
12:01:10 TakenOver hook/overdue-1 [there_33333333-4444] from here_11111111 (Lease)
12:01:10 Attempt hook/overdue-1 [there_33333333-4444] attempt 2 ended Accepted (HTTP 200), with the same key and payload as the previous attempt (NotificationOutbox)
12:01:10 Sent hook/overdue-1 [] after 2 attempts (NotificationOutbox)
12:01:10 Guarantee hook/overdue-1 [] EffectivelyOnce: hook deduplicates this key until 2026-12-02T12:00:00Z, so a retry creates no duplicate (NotificationOutbox)
`)
}

func TestCollectedOutboxIsReportedFromItemStatus(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(newWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).AdvanceTime(time.Second).Reconcile().AdvanceTime(time.Hour).DeleteOutboxes()
	expectTimeline(t, s, `
11:00:00 Created  [kubectl-create]  (WorkItem)
12:00:00 Due  [] the due time passed (WorkItem)
12:00:00 Overdue  [workitem-operator] occurrence 1 (WorkItem)
12:00:00 Intent hook/overdue-1 [] recorded with the transition; key work-item:UID:status:Overdue:1:hook (WorkItem)
12:00:00/12:00:01 Sent hook/overdue-1 [] the outbox and its attempt history were garbage-collected (WorkItem)
`)
}

func TestManualDecisionIsShown(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(newWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(400), 0).AdvanceTime(time.Hour).ApplyDecision("hook", v1alpha1.DecisionReplay, "fixed", "anna")
	s.RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile()
	s.Events = []corev1.Event{{
		Name:           "end",
		InvolvedObject: corev1.ObjectReference{Name: s.LastOutboxFor("hook").Name, UID: s.LastOutboxFor("hook").UID},
		EventTime:      metav1.MicroTime{Time: noon}, Reason: "DeadLettered", Message: "DeadLettered to provider hook after 1 attempts (Refused)",
		ReportingController: "workitem-dispatcher", ReportingInstance: "workitem-dispatcher-here",
	}}
	expectTimeline(t, s, `
11:00:00 Created  [kubectl-create]  (WorkItem)
12:00:00 Due  [] the due time passed (WorkItem)
12:00:00 Overdue  [workitem-operator] occurrence 1 (WorkItem)
12:00:00 Intent hook/overdue-1 [] recorded with the transition; key work-item:UID:status:Overdue:1:hook (WorkItem)
12:00:00 Outbox hook/overdue-1 [] OUTBOX stores the key and payload for all attempts (NotificationOutbox)
12:00:00 Claimed hook/overdue-1 [here_11111111-2222]  (Lease)
12:00:00 Attempt hook/overdue-1 [here_11111111-2222] attempt 1 ended Rejected (HTTP 400 Refused) (NotificationOutbox)
12:00:00 DeadLettered hook/overdue-1 [here] DeadLettered to provider hook after 1 attempts (Refused) (Event)
13:00:00 Replay hook/overdue-1 [anna] fixed (NotificationOutbox)
13:00:00 Attempt hook/overdue-1 [here_11111111-2222] attempt 2 ended Accepted (HTTP 200) (NotificationOutbox)
13:00:00 Sent hook/overdue-1 [] after 2 attempts (NotificationOutbox)
13:00:00 Guarantee hook/overdue-1 [] EffectivelyOnce: hook deduplicates this key until 2026-12-02T12:00:00Z, so a retry creates no duplicate (NotificationOutbox)
`)
}

func TestUnreadableKindsAreReported(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(newWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile()
	s.Leases, s.Providers = nil, nil
	s.Unread = []snapshot.Unread{{Kind: snapshot.KindLease, Cause: "no lists"}, {Kind: v1alpha1.KindNotificationProvider, Cause: "no providers"}}
	expectTimeline(t, s, `
11:00:00 Created  [kubectl-create]  (WorkItem)
12:00:00 Due  [] the due time passed (WorkItem)
12:00:00 Overdue  [workitem-operator] occurrence 1 (WorkItem)
12:00:00 Intent hook/overdue-1 [] recorded with the transition; key work-item:UID:status:Overdue:1:hook (WorkItem)
12:00:00 Outbox hook/overdue-1 [] OUTBOX stores the key and payload for all attempts (NotificationOutbox)
12:00:00 Claimed hook/overdue-1 [] the holder is unknown: no lists (Lease)
12:00:00 Attempt hook/overdue-1 [here_11111111-2222] attempt 1 ended Accepted (HTTP 200) (NotificationOutbox)
12:00:00 Sent hook/overdue-1 [] after 1 attempt (NotificationOutbox)
12:00:00 Guarantee hook/overdue-1 [] EffectivelyOnce: as recorded in the outbox; the provider could not be read: no providers (NotificationOutbox)
`)
}

func TestCompletionShowsItsAuthor(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(newWebhookProvider().Suspend().Obj()).Dispatch("hook").AdvanceTime(time.Hour)
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
	s.Item.ManagedFields[0].FieldsV1 = metav1.NewFieldsV1(`{"f:spec":{"f:title":{},"f:dueTime":{}}}`)
	s.RecordWrite(s.Item, "kubectl-workitem", "", `{"f:spec":{"f:state":{}}}`)
	s.AdvanceTime(time.Second).Dispatch("hook").Reconcile()
	expectTimeline(t, s, `
11:00:00 Created  [kubectl-create]  (WorkItem)
12:00:00 Due  [] the due time passed (WorkItem)
12:00:00 Overdue  [workitem-operator] occurrence 1 (WorkItem)
12:00:00 Intent hook/overdue-1 [] recorded with the transition; key work-item:UID:status:Overdue:1:hook (WorkItem)
12:00:00 Outbox hook/overdue-1 [] OUTBOX stores the key and payload for all attempts (NotificationOutbox)
13:00:01 Completed  [workitem-operator] overdue notifications stopped; set by kubectl-workitem no later than 2026-12-01T13:00:00Z (WorkItem)
13:00:01 Superseded hook/overdue-1 [] with no attempts, WorkItemCompleted: the WorkItem was completed (NotificationOutbox)
`)
}

func TestCompletionNotificationIsShown(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(newWebhookProvider().With(func(p *v1alpha1.NotificationProvider) { p.Spec.OnEnd = v1alpha1.EndNotify }).Obj())
	s.RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile().AdvanceTime(time.Hour)
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
	s.Reconcile().RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile()
	history := formatFacts(t, s)
	want := []string{
		"13:00:00 Completed  [workitem-operator] overdue notifications stopped (WorkItem)",
		"13:00:00 Intent hook/cleared-1-1 [] recorded with the transition; key work-item:UID:status:Cleared-1:1:hook; follows up on hook/overdue-1 (WorkItem)",
		"13:00:00 Outbox hook/cleared-1-1 [] OUTBOX stores the key and payload for all attempts (NotificationOutbox)",
		"13:00:00 Claimed hook/cleared-1-1 [here_11111111-2222]  (Lease)",
		"13:00:00 Attempt hook/cleared-1-1 [here_11111111-2222] attempt 1 ended Accepted (HTTP 200) (NotificationOutbox)",
		"13:00:00 Sent hook/cleared-1-1 [] after 1 attempt (NotificationOutbox)",
		"13:00:00 Guarantee hook/cleared-1-1 [] EffectivelyOnce: hook deduplicates this key until 2026-12-02T13:00:00Z, so a retry creates no duplicate (NotificationOutbox)",
	}
	if diff := cmp.Diff(want, history[max(len(history)-len(want), 0):]); diff != "" {
		t.Errorf("unexpected end of timeline (-want +got):\n%s", diff)
	}
}

func TestEarlierOccurrencesAreReadFromOutboxes(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(newWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile().AdvanceTime(time.Minute)
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.DueTime = &metav1.Time{Time: noon.Add(time.Hour)} })
	s.Reconcile().AdvanceTime(time.Hour).Reconcile().BeginAttempt(replicaB, "hook")
	expectTimeline(t, s, `
11:00:00 Created  [kubectl-create]  (WorkItem)
12:00:00 Overdue  [] occurrence 1 (NotificationOutbox)
12:00:00 Outbox hook/overdue-1 [] OUTBOX stores the key and payload for all attempts (NotificationOutbox)
12:00:00 Claimed hook/overdue-1 [here_11111111-2222]  (Lease)
12:00:00 Attempt hook/overdue-1 [here_11111111-2222] attempt 1 ended Accepted (HTTP 200) (NotificationOutbox)
12:00:00 Sent hook/overdue-1 [] after 1 attempt (NotificationOutbox)
12:00:00 Guarantee hook/overdue-1 [] EffectivelyOnce: hook deduplicates this key until 2026-12-02T12:00:00Z, so a retry creates no duplicate (NotificationOutbox)
12:01:00 Rescheduled  [] to 2026-12-01T13:00:00Z (WorkItem)
13:00:00 Due  [] the due time passed (WorkItem)
13:01:00 Overdue  [workitem-operator] occurrence 2, recorded 60s after the due time (WorkItem)
13:01:00 Intent hook/overdue-2 [] recorded with the transition; key work-item:UID:status:Overdue:2:hook (WorkItem)
13:01:00 Outbox hook/overdue-2 [] OUTBOX stores the key and payload for all attempts (NotificationOutbox)
13:01:00 Claimed hook/overdue-2 [there_33333333-4444] an attempt may be in flight; the first attempt is recorded when it finishes (Lease)
13:01:00 Guarantee hook/overdue-2 [] EffectivelyOnce: hook deduplicates requests for 24h after the first attempt (NotificationOutbox)
`)
}

func TestAttemptsBeyondTheLastTenAreCounted(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(newWebhookProvider().Obj())
	for range 12 {
		s.RunAttempt(replicaA, "hook", httpcall.FromStatus(425), 2*time.Second).AdvanceTime(time.Minute)
	}
	got := formatFacts(t, s)
	if want := "12:00:00/12:02:04 Attempt hook/overdue-1 [] 2 earlier attempts were pruned from the history (NotificationOutbox)"; got[6] != want {
		t.Errorf("got %q, want %q", got[6], want)
	}
	if want := "attempt 12 ended Rejected after 2s (HTTP 425 TooEarly)"; !strings.Contains(got[16], want) {
		t.Errorf("got %q, want %q", got[16], want)
	}
}

func TestClockSkewKeepsCausalOrder(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(newWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile()
	s.LastOutboxFor("hook").CreationTimestamp = metav1.Time{Time: noon.Add(5 * time.Second)}
	s.Leases[0].CreationTimestamp = metav1.Time{Time: noon.Add(6 * time.Second)}
	var got []timeline.FactType
	for _, f := range timeline.Build(&s.Snapshot).Facts {
		got = append(got, f.What)
	}
	if diff := cmp.Diff([]timeline.FactType{"Created", "Due", "Overdue", "Intent", "Outbox", "Claimed", "Attempt", "Sent", "Guarantee"}, got); diff != "" {
		t.Errorf("facts are out of order (-want +got):\n%s", diff)
	}
}

func TestFactsUseOnlyRecordedTimes(t *testing.T) {
	t.Parallel()
	for name, s := range map[string]*stage.Stage{
		"held":      newOverdueStage(newWebhookProvider().OnAmbiguous(v1alpha1.AmbiguousHold).Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(500), 0).Reconcile(),
		"pending":   newOverdueStage(newWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(503), 0).Reconcile(),
		"suspended": newOverdueStage(newWebhookProvider().Suspend().Obj()).Dispatch("hook"),
		"claimed": func() *stage.Stage {
			s := newOverdueStage(newWebhookProvider().Obj())
			s.BeginAttempt(replicaA, "hook")
			return s
		}(),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			first := formatFacts(t, s)
			if diff := cmp.Diff(first, formatFacts(t, s.AdvanceTime(time.Hour))); diff != "" {
				t.Errorf("the timeline changed after an hour (-first +then):\n%s", diff)
			}
		})
	}
	early := stage.New(noon.Add(-time.Hour), wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify("hook").Obj(), newWebhookProvider().Obj()).Reconcile().AdvanceTime(time.Minute)
	early.UpdateSpec(func(item *v1alpha1.WorkItem) {
		item.Spec.State = v1alpha1.StateCompleted
		item.Spec.Completion = &v1alpha1.Completion{By: "anna", Note: "serial 4711", Time: &metav1.Time{Time: early.Now}}
	}).Reconcile()
	expectTimeline(t, early, `
11:00:00 Created  [kubectl-create]  (WorkItem)
11:01:00 Done  [anna] serial 4711 (WorkItem)
11:01:00 Completed  [workitem-operator] overdue notifications stopped (WorkItem)
`)
}

func TestResponseIsShownForAcceptedAttempts(t *testing.T) {
	t.Parallel()
	failed := httpcall.FromStatus(200)
	failed.Message += ": delivery failed, the channel returned 429"
	history := strings.Join(formatFacts(t, newOverdueStage(newWebhookProvider().Obj()).RunAttempt(replicaA, "hook", failed, 0)), "\n")
	if want := "attempt 1 ended Accepted (HTTP 200): delivery failed, the channel returned 429 ("; !strings.Contains(history, want) {
		t.Errorf("the timeline does not contain %q:\n%s", want, history)
	}
}

func TestRecipientIsShown(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(newWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0)
	s.LastOutboxFor("hook").Status.History[0].Recipient = "U0ADA"
	if history := strings.Join(formatFacts(t, s), "\n"); !strings.Contains(history, "attempt 1 to U0ADA ended Accepted") {
		t.Errorf("the timeline does not show the recipient:\n%s", history)
	}
	shared := newWebhookProvider().Obj()
	shared.Spec.Recipients = map[string]v1alpha1.Recipient{"ada": "U0ADA"}
	s = newOverdueStage(shared).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0)
	if history := strings.Join(formatFacts(t, s), "\n"); !strings.Contains(history, "attempt 1 to the default recipient ended Accepted") {
		t.Errorf("the timeline does not show the recipient:\n%s", history)
	}
	s.LastOutboxFor("hook").Status.History[0].Recipient, s.Item.Spec.Assignee = "U0ADA", "ada"
	if history := strings.Join(formatFacts(t, s), "\n"); !strings.Contains(history, "attempt 1 to ada (U0ADA) ended Accepted") {
		t.Errorf("the timeline does not show the recipient:\n%s", history)
	}
}

func TestAcceptedAttemptWithoutHTTPStatusIsShown(t *testing.T) {
	t.Parallel()
	mail := outcome.Result{Class: outcome.Accepted, Follow: outcome.FollowNone, Reason: outcome.ReasonAccepted, Message: "250 queued"}
	history := strings.Join(formatFacts(t, newOverdueStage(newWebhookProvider().Obj()).RunAttempt(replicaA, "hook", mail, 0)), "\n")
	if want := "attempt 1 ended Accepted: 250 queued ("; !strings.Contains(history, want) {
		t.Errorf("the timeline does not contain %q:\n%s", want, history)
	}
}

// newSnoozedStage returns a stage whose item was snoozed while overdue and is now overdue again.
func newSnoozedStage() *stage.Stage {
	s := newOverdueStage(newWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile().AdvanceTime(5 * time.Minute)
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.SnoozedUntil = &metav1.Time{Time: noon.Add(time.Hour)} })
	s.RecordWrite(s.Item, "workitem-cli", "", `{"f:spec":{"f:snoozedUntil":{}}}`)
	return s.Reconcile().AdvanceTime(55 * time.Minute).Reconcile().DeleteOutboxes()
}

func TestActiveSnoozeIsShown(t *testing.T) {
	t.Parallel()
	snooze := func(s *stage.Stage) *stage.Stage {
		s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.SnoozedUntil = &metav1.Time{Time: noon.Add(time.Hour)} })
		// The same client created the item, so its fields share one timestamp.
		s.Item.ManagedFields = nil
		s.RecordWrite(s.Item, "kubectl-workitem", "", `{"f:spec":{"f:dueTime":{},"f:snoozedUntil":{},"f:title":{}}}`)
		return s.Reconcile()
	}
	expectTimeline(t, snooze(newOverdueStage().AdvanceTime(5*time.Minute)), `
11:00:00 Created  []  (WorkItem)
12:00:00 Due  [] the due time passed; 5m late and snoozed (WorkItem)
12:00:00 Overdue  [workitem-operator] occurrence 1 (WorkItem)
12:00:00 Intent hook/overdue-1 [] recorded with the transition; key work-item:UID:status:Overdue:1:hook (WorkItem)
12:00:00/12:05:00 Superseded hook/overdue-1 [] Snoozed; the outbox and its attempt history were garbage-collected (WorkItem)
12:05:00 Snoozed  [kubectl-workitem] until 2026-12-01T13:00:00Z (WorkItem)
12:05:00 Open  [workitem-operator] snoozed after the due time (WorkItem)
13:00:00 Due  [] upcoming: the snooze ends (WorkItem)
`)
	early := stage.New(noon.Add(-time.Hour), wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify("hook").Obj()).Reconcile().AdvanceTime(5 * time.Minute)
	expectTimeline(t, snooze(early), `
11:00:00 Created  []  (WorkItem)
11:00:00 Open  [workitem-operator] first reconciled by the operator (WorkItem)
12:00:00 Due  [] upcoming (WorkItem)
13:00:00 Due  [] upcoming: the snooze ends (WorkItem)
`)
}

func TestSnoozeIsShownOnlyIfItsTimeIsKnown(t *testing.T) {
	t.Parallel()
	s := newSnoozedStage()
	expectTimeline(t, s, `
11:00:00 Created  [kubectl-create]  (WorkItem)
12:00:00 Due  [] the due time passed (WorkItem)
12:05:00 Snoozed  [workitem-cli] until 2026-12-01T13:00:00Z (WorkItem)
13:00:00 Due  [] the snooze ended (WorkItem)
13:00:00 Overdue  [workitem-operator] occurrence 2 (WorkItem)
13:00:00 Intent hook/overdue-2 [] recorded with the transition; key work-item:UID:status:Overdue:2:hook; outbox not created yet (WorkItem)
`)

	// The client that snoozed the item later completes it, which overwrites its managedFields timestamp.
	s.AdvanceTime(time.Hour).UpdateSpec(func(item *v1alpha1.WorkItem) {
		item.Spec.State = v1alpha1.StateCompleted
		item.Spec.Completion = &v1alpha1.Completion{By: "anna", Time: &metav1.Time{Time: s.Now}}
		item.ManagedFields = item.ManagedFields[:1]
	})
	s.RecordWrite(s.Item, "workitem-cli", "", `{"f:spec":{"f:completion":{},"f:snoozedUntil":{},"f:state":{}}}`)
	if history := strings.Join(formatFacts(t, s.Reconcile()), "\n"); strings.Contains(history, "Snoozed") || !strings.Contains(history, "14:00:00 Done  [anna]") {
		t.Errorf("the snooze is dated with the time of a later write:\n%s", history)
	}
}

// A manager has one timestamp, that of its last write. It must not be used to date fields written earlier.
func TestLaterWriteDoesNotDateEarlierFields(t *testing.T) {
	t.Parallel()
	item := func() *v1alpha1.WorkItem { return wrappers.MakeWorkItem("renew", "ops").Due(noon).Obj() }
	// applyWrite simulates a write by the plugin to an item that the plugin created.
	applyWrite := func(s *stage.Stage, fields string, change func(*v1alpha1.WorkItem)) *stage.Stage {
		s.UpdateSpec(change)
		s.Item.ManagedFields = nil
		s.RecordWrite(s.Item, "workitem-cli", "", `{"f:spec":{"f:dueTime":{},"f:title":{}`+fields+`}}`)
		return s
	}
	complete := func(note string, at time.Time) func(*v1alpha1.WorkItem) {
		return func(item *v1alpha1.WorkItem) {
			item.Spec.State = v1alpha1.StateCompleted
			item.Spec.Completion = &v1alpha1.Completion{By: "anna", Note: note, Time: &metav1.Time{Time: at}}
		}
	}
	const done = `,"f:completion":{},"f:state":{}`

	early := noon.Add(-time.Minute)
	s := applyWrite(stage.New(noon.Add(-time.Hour), item()).Reconcile().AdvanceTime(59*time.Minute), done, complete("serial", early)).Reconcile()
	s = applyWrite(s.AdvanceTime(time.Hour), done, complete("serial 4711", early)).Reconcile()
	expectTimeline(t, s, `
11:00:00 Created  []  (WorkItem)
11:59:00 Done  [anna] serial 4711 (WorkItem)
11:59:00 Completed  [workitem-operator] overdue notifications stopped (WorkItem)
`)

	s = applyWrite(stage.New(noon.Add(-time.Hour), item()).Reconcile().AdvanceTime(time.Hour).Reconcile().AdvanceTime(time.Minute), done, complete("", noon.Add(time.Minute))).Reconcile()
	expectTimeline(t, s, `
11:00:00 Created  []  (WorkItem)
12:00:00 Due  [] the due time passed (WorkItem)
12:00:00 Overdue  [workitem-operator] occurrence 1 (WorkItem)
12:01:00 Done  [anna]  (WorkItem)
12:01:00 Completed  [workitem-operator] overdue notifications stopped (WorkItem)
`)

	// "reopen" removes the acknowledgement and leaves an expired snooze in place.
	s = newSnoozedStage().AdvanceTime(time.Hour)
	s.Item.ManagedFields = s.Item.ManagedFields[:1]
	s.RecordWrite(s.Item, "workitem-cli", "", `{"f:spec":{"f:snoozedUntil":{}}}`)
	if history := strings.Join(formatFacts(t, s), "\n"); strings.Contains(history, "Snoozed") || !strings.Contains(history, "13:00:00 Due  [] the snooze ended") {
		t.Errorf("the snooze begins after its end:\n%s", history)
	}
}

func TestSharedProviderIsNotReportedAsDeleted(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{"platform/hook": "is in another namespace", "ops/hook": "no longer exists"} {
		s := newOverdueStage(newWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile()
		s.Providers, s.Outboxes[0].Spec.ProviderName, s.Item.Status.Notifications[0].ProviderName = nil, name, name
		if got := strings.Join(formatFacts(t, s), "\n"); !strings.Contains(got, name+" "+want) {
			t.Errorf("the timeline does not report that %s %s:\n%s", name, want, got)
		}
	}
}

func TestTimelineSeparatesStepsThatShareANumberAfterAnEdit(t *testing.T) {
	t.Parallel()
	item := wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify("hook").
		Escalate(time.Hour, "hook", "lead").Escalate(2*time.Hour, "boss").Obj()
	s := stage.New(noon, item, newWebhookProvider().Obj()).Reconcile().AdvanceTime(time.Hour).Reconcile()
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.Escalations = item.Spec.Escalations[1:] }).Reconcile()
	s.AdvanceTime(time.Hour).Reconcile()
	var got []time.Duration
	for _, f := range timeline.Build(&s.Snapshot).Facts {
		if f.What == timeline.FactType(v1alpha1.TransitionEscalated) {
			got = append(got, f.Time.Sub(noon))
		}
	}
	if want := []time.Duration{time.Hour, 2 * time.Hour}; !slices.Equal(got, want) {
		t.Errorf("escalated after %v, want %v", got, want)
	}
}

func TestReleasedAcknowledgementKeepsItsEnd(t *testing.T) {
	s := newOverdueStage(newWebhookProvider().Obj())
	acknowledge := action.Acknowledge{Period: lifecycle.PeriodOf(v1alpha1.PhaseOverdue, 1)}
	for _, a := range []action.Action{acknowledge, action.Undo{What: v1alpha1.UndoneAcknowledgement}} {
		s.Item.Spec = *action.Apply(s.Item, action.Request{Action: a, Actor: action.Link{Provider: "hook"}, Time: noon}).Spec
		s.Item.Generation++
		s.Reconcile()
	}
	facts := strings.Join(formatFacts(t, s), "\n")
	if !strings.Contains(facts, "until 2026-12-02T12:00:00Z") || !strings.Contains(facts, "acknowledgement released") {
		t.Errorf("want the acknowledgement with its own end, and the release:\n%s", facts)
	}
}

func TestActionsWithinOneSecondKeepTheirOrder(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(newWebhookProvider().Obj())
	acknowledge := action.Acknowledge{Period: lifecycle.PeriodOf(v1alpha1.PhaseOverdue, 1)}
	for _, a := range []action.Action{
		acknowledge, action.Reopen{}, acknowledge, action.Cancel{}, action.Reopen{}, action.Complete{}, action.Reopen{}, action.Complete{},
	} {
		request := action.Request{Action: a, Actor: action.User{Name: "ada"}, SeenDue: deadline.CurrentDueTime(s.Item), Time: noon}
		s.Item.Spec = *action.Apply(s.Item, request).Spec
		s.Item.Generation++
	}
	var got []timeline.FactType
	for _, f := range timeline.Build(&s.Reconcile().Snapshot).Facts {
		if f.By == "ada" {
			got = append(got, f.What)
		}
	}
	want := []timeline.FactType{"Acknowledged", "Reopened", "Acknowledged", "Cancelled", "Reopened", "Done", "Reopened", "Done"}
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestTimelineShowsASyncThatRevertsAnAssignment(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(newWebhookProvider().Obj()).AdvanceTime(time.Minute)
	s.UpdateSpec(func(item *v1alpha1.WorkItem) {
		item.Spec.Assignee = "bob"
		item.Spec.LastAction = &v1alpha1.LastAction{Type: v1alpha1.ActionAssigned, By: "ada", Time: &metav1.Time{Time: s.Now}, Assignee: "bob"}
	}).Reconcile().AdvanceTime(time.Minute)
	s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.Assignee = "" }).Reconcile()
	got := slices.DeleteFunc(formatFacts(t, s), func(line string) bool { return !strings.Contains(line, " Assigned ") })
	want := []string{"12:01:00 Assigned  [ada] to bob (WorkItem)", "12:02:00 Assigned  [] to no assignee (WorkItem)"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
