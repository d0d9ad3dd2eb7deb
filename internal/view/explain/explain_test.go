// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package explain_test

import (
	"strings"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/diagnosis"
	rules "github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/view/explain"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
	"github.com/workitem-operator/workitem-operator/test/util/stage"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

const (
	firstNotification = "hook/overdue-1"
	replicaA          = "here_11111111-2222"
	replicaB          = "there_33333333-4444"
)

func makeWebhookProvider() *wrappers.Provider { return wrappers.MakeProvider("hook", "ops") }

func makeItem() *wrappers.WorkItem {
	return wrappers.MakeWorkItem("renew", "ops").Due(noon).Notify("hook")
}

// newOverdueStage returns a stage whose item has just become overdue.
func newOverdueStage(providers ...*v1alpha1.NotificationProvider) *stage.Stage {
	return stage.New(noon.Add(-time.Hour), makeItem().Obj(), providers...).Reconcile().AdvanceTime(time.Hour).Reconcile()
}

func unavailableResult(after time.Duration) outcome.Result { return httpcall.FromResponse(503, after) }

// addOtherOutbox adds the outbox of another item to the stage, with its claim if it has one.
func addOtherOutbox(s *stage.Stage, name string, setup func(*stage.Stage)) {
	other := stage.New(s.Now.Add(-time.Minute), wrappers.MakeWorkItem(name, "ops").Due(s.Now.Add(-time.Minute)).Notify("hook").Obj(), makeWebhookProvider().Obj())
	other.Reconcile()
	setup(other)
	s.Others = append(s.Others, *other.LastOutboxFor("hook"))
	s.Leases = append(s.Leases, other.Leases...)
}

// snoozeItem snoozes an item until 13:00.
func snoozeItem(item *v1alpha1.WorkItem) {
	item.Spec.SnoozedUntil = &metav1.Time{Time: noon.Add(time.Hour)}
}

func TestEachStateIsExplained(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		stage        *stage.Stage
		notification string
		want         explain.State
		// at is the time of the next event relative to noon, or -1 if there is none or it is unknown.
		at time.Duration
		// contains is text that the finding must contain.
		contains string
	}{
		"no due time": {
			stage: stage.New(noon, wrappers.MakeWorkItem("renew", "ops").Obj()).Reconcile(),
			want:  explain.NoDueTime, at: -1, contains: "kubectl workitem -n ops snooze renew",
		},
		"not yet due": {
			stage: stage.New(noon.Add(-time.Hour), makeItem().Obj(), makeWebhookProvider().Obj()).Reconcile(),
			want:  explain.NotDue, contains: "due at 2026-12-01T12:00:00Z, in 60m. The item becomes overdue at that time; hook will be notified.",
		},
		"not yet due, misspelled escalation provider": {
			stage: stage.New(noon.Add(-time.Hour), makeItem().Escalate(time.Hour, "hook", "pagr").Obj(), makeWebhookProvider().Obj(), wrappers.MakeProvider("pager", "ops").Obj()).Reconcile(),
			want:  explain.NotDue, contains: "NotificationProvider pagr does not exist in namespace ops. A provider named pager exists.",
		},
		"just created, misspelled provider": {
			stage: stage.New(noon.Add(-time.Hour), makeItem().Notify("pagr").Obj(), makeWebhookProvider().Obj(), wrappers.MakeProvider("pager", "ops").Obj()),
			want:  explain.Expected, at: -1, contains: "NotificationProvider pagr does not exist in namespace ops. A provider named pager exists.",
		},
		"no due time, misspelled provider": {
			stage: stage.New(noon, wrappers.MakeWorkItem("renew", "ops").Notify("pagr").Obj(), wrappers.MakeProvider("pager", "ops").Obj()).Reconcile(),
			want:  explain.NoDueTime, at: -1, contains: "A provider named pager exists.",
		},
		"not reconciled, misspelled provider": {
			stage: stage.New(noon.Add(-time.Hour), makeItem().Notify("pagr").Obj(), wrappers.MakeProvider("pager", "ops").Obj()).AdvanceTime(30 * time.Minute),
			want:  explain.NotWatched, at: -1, contains: "A provider named pager exists.",
		},
		"overdue, misspelled escalation provider": {
			stage: stage.New(noon.Add(-time.Hour), makeItem().Escalate(time.Hour, "hook", "pagr").Obj(), makeWebhookProvider().Obj(), wrappers.MakeProvider("pager", "ops").Obj()).
				Reconcile().AdvanceTime(time.Hour).Reconcile(),
			want: explain.State(v1alpha1.PhaseOverdue), at: time.Hour, contains: "A provider named pager exists.",
		},
		"overdue, without escalations": {
			stage: newOverdueStage(makeWebhookProvider().Obj()), want: explain.State(v1alpha1.PhaseOverdue), at: -1, contains: "No more notifications are scheduled.",
		},
		"not yet due, and the provider does not exist": {
			stage: stage.New(noon.Add(-time.Hour), makeItem().Obj()).Reconcile(),
			want:  explain.NotDue, contains: "(missing providers: hook)",
		},
		"due time moved earlier": {
			stage: func() *stage.Stage {
				s := stage.New(noon.Add(-time.Hour), makeItem().Obj(), makeWebhookProvider().Obj()).Reconcile().AdvanceTime(time.Minute)
				s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.DueTime = &metav1.Time{Time: noon.Add(-30 * time.Minute)} })
				s.Item.ManagedFields[0].FieldsV1 = metav1.NewFieldsV1(`{"f:spec":{"f:title":{}}}`)
				s.RecordWrite(s.Item, "kubectl-patch", "", `{"f:spec":{"f:dueTime":{}}}`)
				return s.Reconcile()
			}(),
			want: explain.NotDue, at: -30 * time.Minute, contains: "The item is due at 2026-12-01T11:30:00Z",
		},
		"due time postponed while overdue": {
			stage: newOverdueStage(makeWebhookProvider().Obj()).UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.DueTime = &metav1.Time{Time: noon.Add(time.Hour)} }).Reconcile(),
			want:  explain.NotDue, at: time.Hour, contains: "is due at 2026-12-01T13:00:00Z",
		},
		"renewed while overdue": {
			stage: newOverdueStage(makeWebhookProvider().Obj()).UpdateSpec(func(item *v1alpha1.WorkItem) {
				deadline.Renew(item, &metav1.Time{Time: noon.Add(time.Hour)}, deadline.Author{By: "ada", Time: noon})
			}).Reconcile(),
			want: explain.NotDue, at: time.Hour, contains: "is due at 2026-12-01T13:00:00Z",
		},
		"snoozed": {
			stage: newOverdueStage(makeWebhookProvider().Obj()).UpdateSpec(snoozeItem).Reconcile(),
			want:  explain.Snoozed, at: time.Hour, contains: "due time is 2026-12-01T12:00:00Z. The item is snoozed until 2026-12-01T13:00:00Z, in 60m.",
		},
		"snoozed before the outbox was created": {
			stage: newOverdueStage().UpdateSpec(snoozeItem), notification: firstNotification, want: explain.State(v1alpha1.NotificationSuperseded), at: -1, contains: "The item was snoozed",
		},
		"the provider's expression does not compile": {
			stage: func() *stage.Stage {
				s, p := newOverdueStage(), makeWebhookProvider().Obj()
				p.Status.Conditions = []metav1.Condition{{
					Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, ObservedGeneration: p.Generation,
					Reason: v1alpha1.ReasonExpressionInvalid, Message: "spec.text cannot be used: undefined field 'titel'",
				}}
				s.Providers = append(s.Providers, *p)
				return s
			}(),
			notification: firstNotification, want: explain.State(v1alpha1.ReasonExpressionInvalid), at: -1, contains: "spec.text cannot be used: undefined field 'titel'.",
		},
		"provider removed from the item before the outbox was created": {
			stage:        newOverdueStage().UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.Notify = nil }),
			notification: firstNotification, want: explain.State(v1alpha1.NotificationSuperseded), at: -1, contains: "no longer lists hook as a provider",
		},
		"completed": {
			stage: newOverdueStage(makeWebhookProvider().Obj()).UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }).Reconcile(),
			want:  explain.State(v1alpha1.PhaseCompleted), at: -1, contains: "kubectl workitem -n ops reopen renew",
		},
		"overdue, with an upcoming escalation": {
			stage: stage.New(noon, makeItem().Escalate(2*time.Hour, "pager").Obj(), makeWebhookProvider().Obj()).Reconcile(),
			want:  explain.State(v1alpha1.PhaseOverdue), at: 2 * time.Hour, contains: "The next escalation is at 2026-12-01T14:00:00Z",
		},
		"overdue, without providers": {
			stage: stage.New(noon, wrappers.MakeWorkItem("renew", "ops").Due(noon).Obj()).Reconcile(),
			want:  explain.State(v1alpha1.PhaseOverdue), at: -1, contains: "no providers to notify",
		},
		"just created": {
			stage: stage.New(noon, makeItem().Obj(), makeWebhookProvider().Obj()).AdvanceTime(time.Second),
			want:  explain.Expected, at: -1,
		},
		"the namespace is not watched": {
			stage: stage.New(noon.Add(-time.Hour), makeItem().Obj(), makeWebhookProvider().Obj()).AdvanceTime(time.Minute),
			want:  explain.NotWatched, at: -1, contains: "since 2026-12-01T11:00:00Z, 60s ago. The operator is not running or does not watch namespace ops, or the API server rejects its writes",
		},
		"the operator stopped before the item was due": {
			stage: stage.New(noon.Add(-time.Hour), makeItem().Obj(), makeWebhookProvider().Obj()).Reconcile().AdvanceTime(2 * time.Hour),
			want:  explain.NotWatched, at: -1, contains: "since 2026-12-01T12:00:00Z, 60m ago",
		},

		"the provider does not exist": {
			stage: newOverdueStage(), notification: firstNotification, want: explain.State(v1alpha1.ReasonProviderNotFound), at: -1, contains: "kubectl workitem -n ops provider list",
		},
		"the provider was deleted": {
			stage: func() *stage.Stage {
				s := newOverdueStage(makeWebhookProvider().Obj())
				s.Providers = nil
				return s
			}(),
			notification: firstNotification, want: explain.State(v1alpha1.ReasonProviderNotFound), at: -1,
		},
		"a Secret does not exist": {
			stage:        newOverdueStage(makeWebhookProvider().Ready(metav1.ConditionFalse, v1alpha1.ReasonSecretNotFound, "the Secret hook does not exist").Obj()).Dispatch("hook"),
			notification: firstNotification, want: explain.State(v1alpha1.ReasonSecretNotFound), at: -1, contains: "The Secret hook does not exist.",
		},
		"the provider is suspended": {
			stage:        newOverdueStage(makeWebhookProvider().Suspend().Obj()).Dispatch("hook"),
			notification: firstNotification, want: explain.State(v1alpha1.ReasonProviderSuspended), at: -1, contains: "provider resume hook",
		},
		"the provider has quiet hours": {
			stage:        newOverdueStage(makeWebhookProvider().With(wrappers.Quiet("08:00", "14:00")).Obj()).Dispatch("hook"),
			notification: firstNotification, want: explain.State(v1alpha1.ReasonQuietHours), at: 2 * time.Hour, contains: "Delayed by quiet hours until 2026-12-01T14:00:00Z.",
		},
		"the provider's quiet hours never end": {
			stage:        newOverdueStage(makeWebhookProvider().With(wrappers.Quiet("00:00", "24:00")).Obj()).Dispatch("hook"),
			notification: firstNotification, want: explain.State(v1alpha1.ReasonQuietHours), at: -1,
			contains: "The notification is blocked until spec.quiet of hook changes. Its retry deadline is paused until then. Change spec.quiet so that quiet hours end at some point, or remove it. " +
				"kubectl -n ops edit notificationproviders.workitem.dev hook",
		},
		"outdated by a later notification after quiet hours": {
			stage: newOverdueStage(makeWebhookProvider().With(wrappers.Quiet("08:00", "14:00")).Obj()).Dispatch("hook").
				UpdateSpec(wrappers.Escalate(time.Hour, "hook")).AdvanceTime(time.Hour).Reconcile().AdvanceTime(time.Hour),
			notification: firstNotification, want: explain.State(v1alpha1.ReasonOutdated), at: -1, contains: "a later notification to hook has newer information",
		},
		"behind an earlier event that is being retried": {
			stage: newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(425), 0).
				UpdateSpec(wrappers.Escalate(0, "hook")).Reconcile(),
			notification: "hook/escalated-1-1", want: explain.State(v1alpha1.ReasonWaitingForOrder), at: -1, contains: "which is sent to the same provider first",
		},
		"the credential is wrong": {
			stage:        newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(401), 0),
			notification: firstNotification, want: explain.State(v1alpha1.ReasonProviderNotReady), at: 10 * time.Minute, contains: "hook is paused (Unauthorized)",
		},
		"completed after an ambiguous attempt": {
			stage: newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(500), 0).AdvanceTime(30 * time.Second).
				UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }).Reconcile(),
			notification: firstNotification, want: explain.Claimed, at: time.Minute, contains: "without another attempt",
		},
		"dead-lettered, then completed": {
			stage: newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(400), 0).
				UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }).Reconcile(),
			notification: firstNotification, want: explain.State(v1alpha1.OutboxDeadLettered), at: -1, contains: "a replay would not be sent",
		},
		"the deadline comes before the next attempt": {
			stage:        newOverdueStage(makeWebhookProvider().Retry(time.Second, time.Hour, time.Hour).Obj()).RunAttempt(replicaA, "hook", unavailableResult(0), 0),
			notification: firstNotification, want: explain.BackingOff, at: time.Second, contains: "No more attempts are scheduled",
		},
		"claims cannot be read": {
			stage: func() *stage.Stage {
				s := newOverdueStage(makeWebhookProvider().Obj())
				s.Unread = []snapshot.Unread{{Kind: snapshot.KindLease, Cause: "you lack a permission"}}
				return s
			}(),
			notification: firstNotification, want: explain.Unknown, at: -1, contains: "you lack a permission",
		},
		"the endpoint is gone": {
			stage:        newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(410), 0),
			notification: firstNotification, want: explain.State(v1alpha1.ReasonProviderNotReady), at: -1, contains: "once the provider or its Secret is fixed",
		},
		"throttled by Retry-After": {
			stage:        newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", unavailableResult(5*time.Minute), 0),
			notification: firstNotification, want: explain.Throttled, at: 5 * time.Minute, contains: "hook asked the operator to pause all requests until 2026-12-01T12:05:00Z",
		},
		"throttled by maxInFlight": {
			stage: func() *stage.Stage {
				s := newOverdueStage(makeWebhookProvider().MaxInFlight(2).Obj())
				for _, other := range []string{"a", "b"} {
					addOtherOutbox(s, other, func(o *stage.Stage) { o.AdvanceTime(time.Minute).BeginAttempt(replicaA, "hook") })
				}
				return s
			}(),
			notification: firstNotification, want: explain.SlotsFull, at: -1, contains: "here_11111111 has 2 requests to hook in flight",
		},
		"the circuit breaker is open": {
			stage: func() *stage.Stage {
				s := newOverdueStage(makeWebhookProvider().Obj())
				for n := range 10 {
					addOtherOutbox(s, string(rune('a'+n)), func(o *stage.Stage) { o.RunAttempt(replicaA, "hook", httpcall.FromStatus(500), time.Minute) })
				}
				return s
			}(),
			notification: firstNotification, want: explain.BreakerOpen, at: 15 * time.Second, contains: "The last 10 requests from here_11111111 to hook failed",
		},
		"nine failures do not open the circuit breaker": {
			stage: func() *stage.Stage {
				s := newOverdueStage(makeWebhookProvider().Obj())
				for n := range 9 {
					addOtherOutbox(s, string(rune('a'+n)), func(o *stage.Stage) { o.RunAttempt(replicaA, "hook", httpcall.FromStatus(500), time.Minute) })
				}
				return s
			}(),
			notification: firstNotification, want: explain.Expected, at: -1,
		},
		"backing off": {
			stage:        newOverdueStage(makeWebhookProvider().Retry(time.Hour, 30*time.Second, 30*time.Second).Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(425), 0),
			notification: firstNotification, want: explain.BackingOff, at: 30 * time.Second, contains: "Attempt 1 was Rejected (TooEarly)",
		},
		"claimed by a replica": {
			stage: func() *stage.Stage {
				s := newOverdueStage(makeWebhookProvider().Obj())
				s.BeginAttempt(replicaA, "hook")
				return s.AdvanceTime(10 * time.Second)
			}(),
			notification: firstNotification, want: explain.Claimed, at: time.Minute, contains: "here_11111111 holds the claim",
		},
		"claimed by a replica that has stopped": {
			stage: func() *stage.Stage {
				s := newOverdueStage(makeWebhookProvider().Obj())
				s.BeginAttempt(replicaA, "hook")
				return s.AdvanceTime(2 * time.Minute)
			}(),
			notification: firstNotification, want: explain.ClaimLeft, at: -1, contains: "It probably stopped during a request",
		},
		"the API server rejects the claim": {
			stage: func() *stage.Stage {
				s := newOverdueStage(makeWebhookProvider().Obj())
				s.LastOutboxFor("hook").Status = wrappers.MakeOutbox("x", "ops").Delivered(metav1.ConditionFalse, v1alpha1.ReasonClaimRefused).Obj().Status
				return s
			}(),
			notification: firstNotification, want: explain.State(v1alpha1.ReasonClaimRefused), at: -1,
		},
		"no dispatcher": {
			stage: newOverdueStage(makeWebhookProvider().Obj()).AdvanceTime(time.Minute), notification: firstNotification, want: explain.NotWatched, at: -1, contains: "The notification has been ready to be sent since 2026-12-01T12:00:00Z",
		},
		"no longer needed, not yet superseded": {
			stage:        newOverdueStage(makeWebhookProvider().Obj()).AdvanceTime(time.Minute).UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }),
			notification: firstNotification, want: explain.NotWatched, at: -1, contains: "The notification has been waiting to be marked Superseded (WorkItemCompleted)",
		},
		"no longer needed, attempt in flight": {
			stage: func() *stage.Stage {
				s := newOverdueStage(makeWebhookProvider().Obj())
				s.BeginAttempt(replicaA, "hook")
				return s.UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCancelled })
			}(),
			notification: firstNotification, want: explain.Claimed, at: time.Minute, contains: "unless the receiver accepts it",
		},
		"ready to send": {stage: newOverdueStage(makeWebhookProvider().Obj()), notification: firstNotification, want: explain.Expected, at: -1},

		"held": {
			stage:        newOverdueStage(makeWebhookProvider().OnAmbiguous(v1alpha1.AmbiguousHold).Obj()).RunAttempt(replicaA, "hook", outcome.NoResponse(outcome.ReasonTimeout, "late"), 0),
			notification: firstNotification, want: explain.State(v1alpha1.OutboxHeld), at: -1, contains: "kubectl workitem -n ops outbox replay renew-overdue-1-",
		},
		"dead-lettered": {
			stage:        newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(400), 0),
			notification: firstNotification, want: explain.State(v1alpha1.OutboxDeadLettered), at: -1, contains: "The notification was dead-lettered (Refused)",
		},
		"a manual decision is pending": {
			stage: func() *stage.Stage {
				s := newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(400), 0)
				s.LastOutboxFor("hook").Annotations = map[string]string{
					v1alpha1.AnnotationDecision: "Replay", v1alpha1.AnnotationDecisionReason: "fixed", v1alpha1.AnnotationDecisionBy: "anna",
				}
				return s
			}(),
			notification: firstNotification, want: explain.Deciding, at: -1, contains: "anna submitted the decision Replay",
		},
		"superseded": {
			stage:        newOverdueStage(makeWebhookProvider().Suspend().Obj()).UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }).Dispatch("hook").Reconcile(),
			notification: firstNotification, want: explain.State(v1alpha1.OutboxSuperseded), at: -1, contains: "WorkItemCompleted",
		},
		"sent": {
			stage:        newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile(),
			notification: firstNotification, want: explain.State(v1alpha1.OutboxSent), at: -1, contains: "hook accepted the notification on attempt 1",
		},
		"sent, to a recipient of the assignee": {
			stage: func() *stage.Stage {
				s := newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile()
				s.LastOutboxFor("hook").Status.LastAttempt.Recipient, s.LastOutboxFor("hook").Spec.Payload.Format = "U0ADA", v1alpha1.ProviderSlack
				return s
			}(),
			notification: firstNotification, want: explain.State(v1alpha1.OutboxSent), at: -1, contains: "hook accepted the notification for U0ADA on attempt 1",
		},
		"sent to Slack, which has no lookup by key": {
			stage: func() *stage.Stage {
				s := newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile()
				s.LastOutboxFor("hook").Spec.Payload.Format = v1alpha1.ProviderSlack
				return s
			}(),
			notification: firstNotification, want: explain.State(v1alpha1.OutboxSent), at: -1, contains: "If the notification did not arrive, check the Slack channel",
		},
		"sent, outbox garbage-collected": {
			stage:        newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile().DeleteOutboxes(),
			notification: firstNotification, want: explain.State(v1alpha1.OutboxSent), at: -1, contains: " and has no outbox",
		},
		"outbox name conflict": {
			stage: func() *stage.Stage {
				s := newOverdueStage(makeWebhookProvider().Obj())
				s.LastOutboxFor("hook").Spec.WorkItemRef.UID = "another"
				return s.Reconcile()
			}(),
			notification: firstNotification, want: explain.State(v1alpha1.ReasonOutboxNameTaken), at: -1, contains: "kubectl -n ops delete notificationoutboxes.workitem.dev renew-overdue-1-",
		},
		"the provider cannot be read": {
			stage: func() *stage.Stage {
				s := newOverdueStage(makeWebhookProvider().Suspend().Obj()).Dispatch("hook")
				s.Providers, s.Unread = nil, []snapshot.Unread{{Kind: v1alpha1.KindNotificationProvider, Cause: "you lack a permission"}}
				return s
			}(),
			notification: firstNotification, want: explain.State(v1alpha1.ReasonProviderSuspended), at: -1, contains: "could not be read: you lack a permission",
		},
		"outboxes cannot be read": {
			stage: func() *stage.Stage {
				s := newOverdueStage(makeWebhookProvider().Obj())
				s.Outboxes, s.Unread = nil, []snapshot.Unread{{Kind: v1alpha1.KindNotificationOutbox, Cause: "you lack a permission"}}
				return s
			}(),
			notification: firstNotification, want: explain.Unknown, at: -1, contains: "you lack a permission",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := getFinding(t, explain.Build(&tc.stage.Snapshot), tc.notification)
			if got.State != tc.want {
				t.Errorf("got state %s, want %s: %+v", got.State, tc.want, got)
			}
			if tc.at == -1 != (got.Time == nil) || (got.Time != nil && !got.Time.Time.Equal(noon.Add(tc.at))) {
				t.Errorf("got time %v, want %s after noon: %+v", got.Time, tc.at, got)
			}
			if text := strings.Join([]string{got.Why, got.Next, got.Do, got.Command}, " "); !strings.Contains(text, tc.contains) {
				t.Errorf("%q not found in: %s", tc.contains, text)
			}
			for _, sentence := range []string{got.Why, got.Next, got.Do} {
				if !strings.HasSuffix(sentence, ".") || strings.HasSuffix(sentence, "..") {
					t.Errorf("%q does not end with exactly one period", sentence)
				}
			}
		})
	}
}

func TestClearedNotificationIsExplained(t *testing.T) {
	t.Parallel()
	provider := makeWebhookProvider().With(func(p *v1alpha1.NotificationProvider) { p.Spec.OnEnd = v1alpha1.EndNotify })
	done := func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }
	gone := outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowHold, Reason: outcome.ReasonKeyGone, Message: "the incident x has another key"}
	accepted := httpcall.FromStatus(200)
	for name, tc := range map[string]struct {
		stage    *stage.Stage
		want     explain.State
		contains string
	}{
		"waits for the notification that it clears": {
			stage: func() *stage.Stage {
				s := newOverdueStage(provider.Obj())
				s.BeginAttempt(replicaA, "hook")
				return s.UpdateSpec(done).Reconcile()
			}(),
			want: explain.State(v1alpha1.NotificationPending), contains: "This notification follows up on hook/overdue-1, which must be delivered first.",
		},
		"ready to send": {
			stage: newOverdueStage(provider.Obj()).RunAttempt(replicaA, "hook", accepted, 0).UpdateSpec(done).Reconcile(), want: explain.Expected, contains: "ready to be sent",
		},
		"dead-lettered": {
			stage: newOverdueStage(provider.Obj()).RunAttempt(replicaA, "hook", accepted, 0).UpdateSpec(done).Reconcile().RunAttempt(replicaA, "hook", httpcall.FromStatus(413), 0),
			want:  explain.State(v1alpha1.OutboxDeadLettered), contains: "outbox replay --provider hook",
		},
		"an incident that cannot be resolved": {
			stage: newOverdueStage(provider.Obj()).RunAttempt(replicaA, "hook", accepted, 0).UpdateSpec(done).Reconcile().RunAttempt(replicaA, "hook", gone, 0),
			want:  explain.State(v1alpha1.OutboxHeld), contains: "the incident x has another key. Nothing until you replay or resolve it. Resolve the incident at the receiver",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := getFinding(t, explain.Build(&tc.stage.Snapshot), "hook/cleared-1-1")
			if text := strings.Join([]string{got.Why, got.Next, got.Do, got.Command}, " "); got.State != tc.want || !strings.Contains(text, tc.contains) {
				t.Errorf("got %s: %s; want %s with %q", got.State, text, tc.want, tc.contains)
			}
		})
	}
}

func TestUpcomingNotificationsAreExplained(t *testing.T) {
	t.Parallel()
	makeRepeatingItem := func() *v1alpha1.WorkItem {
		item := makeItem().Escalate(90*time.Minute, "boss").Obj()
		item.Spec.Reminders = []v1alpha1.Reminder{{Before: "2h"}, {Before: "30m", Notify: []v1alpha1.NotifyTarget{{ProviderName: "boss"}}}}
		item.Spec.RepeatEvery = "1h"
		return item
	}
	acknowledge := func(until time.Duration) func(*v1alpha1.WorkItem) {
		return func(item *v1alpha1.WorkItem) {
			item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", Occurrence: 1, Note: "waiting"}
			if until != 0 {
				item.Spec.Acknowledgement.Until = &metav1.Time{Time: noon.Add(until)}
			}
		}
	}
	boss := wrappers.MakeProvider("boss", "ops").Obj()
	open := func() *stage.Stage {
		return stage.New(noon.Add(-time.Hour), makeRepeatingItem(), makeWebhookProvider().Obj(), boss).Reconcile()
	}
	overdue := func() *stage.Stage { return open().AdvanceTime(time.Hour).Reconcile() }
	for name, tc := range map[string]struct {
		stage    *stage.Stage
		want     explain.State
		at       time.Duration
		next     v1alpha1.Transition
		contains string
	}{
		"a reminder": {
			open(), explain.NotDue, -30 * time.Minute, v1alpha1.TransitionReminder,
			"The next reminder is at 2026-12-01T11:30:00Z, in 30m; boss will be notified. The item becomes overdue at its due time; hook will be notified.",
		},
		"no reminder is left": {open().AdvanceTime(30 * time.Minute).Reconcile(), explain.NotDue, 0, v1alpha1.TransitionOverdue, "The item becomes overdue at that time; hook will be notified."},
		"acknowledged before the due time": {
			open().UpdateSpec(acknowledge(0)).Reconcile(), "Acknowledged", 0, v1alpha1.TransitionOverdue, "acknowledged by ada (waiting), so reminders are paused. The item becomes overdue at that time",
		},
		"a repeat, then an escalation": {
			overdue(), "Overdue", time.Hour, v1alpha1.TransitionRepeated,
			"The next repeat is at 2026-12-01T13:00:00Z, in 60m, then every 1h; hook will be notified. The next escalation is at 2026-12-01T13:30:00Z, in 90m; boss",
		},
		"an escalation, then a repeat": {
			overdue().AdvanceTime(time.Hour).Reconcile(), "Overdue", 90 * time.Minute, v1alpha1.TransitionEscalated, "The next escalation is at 2026-12-01T13:30:00Z, in 30m; boss will be notified. The next repeat is at 2026-12-01T14:00:00Z",
		},
		"acknowledged for two hours": {
			overdue().UpdateSpec(acknowledge(2 * time.Hour)).Reconcile(), "Acknowledged", 2 * time.Hour, v1alpha1.TransitionEscalated,
			"acknowledged by ada until 2026-12-01T14:00:00Z, in 120m (waiting), so repeats and escalations are paused. The next escalation is at 2026-12-01T14:00:00Z",
		},
		"a fired escalation step is removed": {
			overdue().AdvanceTime(100 * time.Minute).Reconcile().UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.Escalations = nil }).Reconcile(), "Overdue", 2 * time.Hour,
			v1alpha1.TransitionRepeated, "The next repeat is at 2026-12-01T14:00:00Z",
		},
		"acknowledged without an end": {
			overdue().UpdateSpec(acknowledge(0)).Reconcile(), "Acknowledged", 24 * time.Hour, v1alpha1.TransitionEscalated,
			"acknowledged by ada until 2026-12-02T12:00:00Z, in 24h (waiting), so repeats and escalations are paused. The next escalation is at 2026-12-02T12:00:00Z",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := getFinding(t, explain.Build(&tc.stage.Snapshot), "")
			if text := got.Why + " " + got.Next; got.State != tc.want || !strings.Contains(text, tc.contains) {
				t.Errorf("got %s: %s; want %s with %q", got.State, text, tc.want, tc.contains)
			}
			if tc.at == -1 != (got.Time == nil) || (got.Time != nil && !got.Time.Time.Equal(noon.Add(tc.at))) {
				t.Errorf("got time %v, want %s after noon", got.Time, tc.at)
			}
			if next := rules.NextNotification(tc.stage.Item, nil, tc.stage.Now); next.Transition != tc.next {
				t.Errorf("got next transition %q, want %q", next.Transition, tc.next)
			}
		})
	}
}

func TestQuietHoursDelayUpcomingNotifications(t *testing.T) {
	t.Parallel()
	item := makeItem().Notify("boss").Escalate(2*time.Hour, "boss").Obj()
	item.Spec.Reminders, item.Spec.RepeatEvery = []v1alpha1.Reminder{{Before: "30m"}}, "1h"
	openAt := func(now time.Time, from, to string) *stage.Stage {
		boss := wrappers.MakeProvider("boss", "ops").With(wrappers.Quiet(from, to)).Obj()
		return stage.New(now, item.DeepCopy(), makeWebhookProvider().Obj(), boss).Reconcile()
	}
	open := func(from, to string) *stage.Stage { return openAt(noon.Add(-time.Hour), from, to) }
	const after = "; hook will be notified; boss will be notified after its quiet hours, which end at 2026-12-01T18:00:00Z, in "
	for name, tc := range map[string]struct {
		stage    *stage.Stage
		contains string
	}{
		"a reminder":        {open("10:15", "18:00"), "The next reminder is at 2026-12-01T11:30:00Z, in 30m" + after + "7h. The item becomes overdue at its due time" + after + "7h."},
		"an early reminder": {openAt(noon.Add(-2*time.Hour), "11:15", "18:00"), "The next reminder is at 2026-12-01T10:15:00Z, in 15m; boss will be notified."},
		"a repeat":          {open("11:15", "18:00").AdvanceTime(time.Hour).Reconcile(), "The next repeat is at 2026-12-01T13:00:00Z, in 60m, then every 1h" + after + "6h."},
		"an escalation":     {open("13:30", "18:00").AdvanceTime(time.Hour).Reconcile(), "The next escalation is at 2026-12-01T14:00:00Z, in 120m; boss will be notified after its quiet hours, which end at 2026-12-01T18:00:00Z, in 6h."},
		"already ended":     {open("11:15", "14:00").AdvanceTime(time.Hour).Reconcile(), "The next escalation is at 2026-12-01T14:00:00Z, in 120m; boss will be notified."},
		"never ending":      {open("00:00", "24:00").AdvanceTime(time.Hour).Reconcile(), "The next escalation is at 2026-12-01T14:00:00Z, in 120m; boss will not be notified, because its quiet hours never end."},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if got := getFinding(t, explain.Build(&tc.stage.Snapshot), ""); !strings.Contains(got.Next, tc.contains) {
				t.Errorf("%q not found in: %s", tc.contains, got.Next)
			}
		})
	}
}

func getFinding(t *testing.T, x explain.Explanation, notification string) explain.Finding {
	t.Helper()
	for _, a := range x.Findings {
		if a.Next == "" || a.Do != strings.TrimSpace(a.Do) || strings.HasPrefix(a.Do, "Nothing") == a.NeedsUserAction() {
			t.Errorf("incomplete or contradictory advice: %+v", a)
		}
		if a.Notification == notification {
			return a
		}
	}
	t.Fatalf("no finding for %q: %+v", notification, x.Findings)
	return explain.Finding{}
}

func TestEachNotificationHasAFinding(t *testing.T) {
	t.Parallel()
	s := stage.New(noon, makeItem().Notify("mail").Escalate(0, "pager").Obj(), makeWebhookProvider().Obj(), wrappers.MakeProvider("mail", "ops").Suspend().Obj()).Reconcile()
	s.RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Dispatch("mail")
	var got []string
	for _, a := range explain.Build(&s.Snapshot).Findings {
		got = append(got, a.Notification+" "+string(a.State))
	}
	if want := " Overdue, hook/overdue-1 Sent, mail/overdue-1 ProviderSuspended, pager/escalated-1-1 ProviderNotFound"; strings.Join(got, ", ") != want {
		t.Errorf("got findings %q, want %q", got, want)
	}
}

func TestExpiredIdleClaimIsNotReportedAsClaimLeft(t *testing.T) {
	t.Parallel()
	s := newOverdueStage(makeWebhookProvider().Retry(time.Hour, 2*time.Minute, 2*time.Minute).Obj()).RunAttempt(replicaA, "hook", unavailableResult(0), 0).AdvanceTime(2 * time.Minute)
	if got := getFinding(t, explain.Build(&s.Snapshot), firstNotification); got.State != explain.Expected {
		t.Errorf("unexpected finding: %+v", got)
	}
	s.Leases = []coordinationv1.Lease{*wrappers.MakeLease(s.LastOutboxFor("hook").Name, "ops").Owner("x", s.LastOutboxFor("hook").UID).Holder(replicaB).Seconds(60).Renewed(s.Now).Obj()}
	if got := getFinding(t, explain.Build(&s.Snapshot), firstNotification); got.State != explain.Claimed || !strings.Contains(got.Why, "there_33333333 has held the claim since attempt 1") {
		t.Errorf("unexpected finding: %+v", got)
	}
}

func TestAdviceMatchesFailure(t *testing.T) {
	t.Parallel()
	long := makeWebhookProvider().Keyed(time.Hour).Retry(time.Minute, time.Second, time.Second).Obj()
	repeated := newOverdueStage(long)
	for range 4 {
		repeated.RunAttempt(replicaA, "hook", httpcall.FromStatus(500), 0).AdvanceTime(61 * time.Second)
	}
	repeated.Dispatch("hook")
	for name, tc := range map[string]struct {
		stage *stage.Stage
		do    string
		// command is text that the command must contain.
		command string
	}{
		"the text is too long": {
			stage: newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(413), 0),
			do:    "Shorten the title or description", command: "snooze renew --due 2026-12-01T12:00:00Z --for 1m",
		},
		"only this message is rejected": {
			stage: func() *stage.Stage {
				s := newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(400), 0)
				addOtherOutbox(s, "other", func(o *stage.Stage) { o.RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0) })
				return s
			}(),
			do: "hook accepts other notifications", command: "snooze renew --due 2026-12-01T12:00:00Z --for 1m",
		},
		"no notification is known to have been accepted": {
			stage: newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(400), 0),
			do:    "Fix the receiver", command: "outbox replay --provider hook",
		},
		"a key conflict is stored for a receiver without keys": {
			stage: newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(422), 0),
			do:    "Fix the receiver", command: "outbox replay",
		},
		"a key conflict is stored for a receiver with raw keys": {
			stage: newOverdueStage(wrappers.DraftProvider("hook", "ops", "https://hooks.example.com", wrappers.KeyedIdempotency(v1alpha1.DialectRaw))).
				RunAttempt(replicaA, "hook", httpcall.FromStatus(422), 0),
			do: "Fix the receiver", command: "outbox replay",
		},
		"idempotency key conflict": {
			stage: newOverdueStage(makeWebhookProvider().Keyed(time.Hour).Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(500), 0).
				AdvanceTime(time.Hour).RunAttempt(replicaA, "hook", httpcall.FromStatus(422), 0),
			do: "mark this notification as sent", command: "outbox resolve renew-overdue-1-",
		},
		"the receiver caches a 500 for the key": {stage: repeated, do: "a replay cannot succeed", command: "--mark sent"},
		"the receiver times out": {
			stage: newOverdueStage(makeWebhookProvider().Retry(time.Hour, time.Minute, time.Minute).Obj()).RunAttempt(replicaA, "hook", outcome.NoResponse(outcome.ReasonTimeout, "late"), 0),
			do:    "Increase spec.timeout of hook (currently 10s)", command: "provider test hook",
		},
		"the credential is wrong": {
			stage: newOverdueStage(makeWebhookProvider().HeaderFrom("Authorization", "keys", "token").Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(401), 0),
			do:    "key token in Secret keys (header Authorization)", command: "provider test hook",
		},
		"the address is wrong": {
			stage: newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(404), 0),
			do:    "Fix the address: spec.webhook.url.", command: "provider test hook",
		},
		"the provider name is misspelled": {
			stage: newOverdueStage(wrappers.MakeProvider("hooks", "ops").Obj()),
			do:    "fix the name in the item's spec.notify", command: "edit workitems.workitem.dev renew",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if got := getFinding(t, explain.Build(&tc.stage.Snapshot), firstNotification); !strings.Contains(got.Do, tc.do) || !strings.Contains(got.Command, tc.command) {
				t.Errorf("unexpected finding: %+v", got)
			}
		})
	}
}

func TestNotifiedSummarizesDeliveryState(t *testing.T) {
	t.Parallel()
	for want, s := range map[diagnosis.Notice]*stage.Stage{
		"":                           stage.New(noon, makeItem().Obj()),
		diagnosis.NoticeNotDue:       stage.New(noon.Add(-time.Hour), makeItem().Obj(), makeWebhookProvider().Obj()).Reconcile(),
		diagnosis.NoticeNobody:       stage.New(noon, wrappers.MakeWorkItem("renew", "ops").Due(noon).Obj()).Reconcile(),
		diagnosis.NoticePending:      newOverdueStage(makeWebhookProvider().Obj()),
		diagnosis.NoticeRetrying:     newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(503), 0),
		diagnosis.NoticeWaiting:      newOverdueStage(),
		diagnosis.NoticeQuiet:        newOverdueStage(makeWebhookProvider().With(wrappers.Quiet("08:00", "14:00")).Obj()).Dispatch("hook"),
		diagnosis.NoticeSuspended:    newOverdueStage(makeWebhookProvider().Suspend().Obj()).Dispatch("hook"),
		diagnosis.NoticeHeld:         newOverdueStage(makeWebhookProvider().OnAmbiguous(v1alpha1.AmbiguousHold).Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(500), 0).Reconcile(),
		diagnosis.NoticeDeadLettered: newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(400), 0),
		diagnosis.NoticeSent:         newOverdueStage(makeWebhookProvider().Obj()).RunAttempt(replicaA, "hook", httpcall.FromStatus(200), 0).Reconcile(),
		diagnosis.NoticeSuperseded: newOverdueStage(makeWebhookProvider().Suspend().Obj()).UpdateSpec(func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted }).
			Dispatch("hook").Reconcile(),
	} {
		if got := diagnosis.Notified(s.Item, diagnosis.Lookup{Outbox: s.Outbox, Provider: s.Provider}, s.Now); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestOccurrenceIsShownAsAnOrdinal(t *testing.T) {
	t.Parallel()
	for occurrence, want := range map[int32]string{
		1: "first", 2: "second", 3: "third", 4: "4th", 11: "11th", 12: "12th", 13: "13th",
		21: "21st", 22: "22nd", 23: "23rd", 101: "101st", 111: "111th",
	} {
		s := newOverdueStage(makeWebhookProvider().Obj())
		s.Item.Status.Occurrence = occurrence
		s.Reconcile()
		if got := getFinding(t, explain.Build(&s.Snapshot), ""); !strings.Contains(got.Why, "for the "+want+" time") {
			t.Errorf("occurrence %d: got %q, want %s", occurrence, got.Why, want)
		}
	}
}
