// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// fixture holds the inputs of a decision, for a test case to modify.
type fixture struct {
	item     *v1alpha1.WorkItem
	outbox   *wrappers.Outbox
	provider *v1alpha1.NotificationProvider
	facts    outbox.Facts
}

func newFixture() *fixture {
	provider := makeProvider().Obj()
	item, _, ob := newItemAndOutbox(provider)
	return &fixture{item: item, outbox: wrappers.OutboxFrom(ob), provider: provider, facts: outbox.Facts{Now: noon}}
}

func (s *fixture) decide() outbox.Decision {
	s.facts.Outbox, s.facts.Item, s.facts.Provider = s.outbox.Obj(), s.item, s.provider
	return outbox.Decide(s.facts)
}

func newPause(reason string, until *metav1.Time) *v1alpha1.ProviderPause {
	return &v1alpha1.ProviderPause{Reason: reason, Until: until, Generation: 1}
}

// The order of the checks is the policy, so where possible a case also meets the conditions of the later cases.
func TestDecide(t *testing.T) {
	t.Parallel()
	in := func(d time.Duration) time.Time { return noon.Add(d) }
	finish := func(phase v1alpha1.OutboxPhase, reason string) outbox.Decision {
		return outbox.Decision{Action: outbox.Finish, Phase: phase, Reason: reason}
	}
	blocked := func(reason string) outbox.Decision {
		return outbox.Decision{Action: outbox.Wait, Cause: outbox.Cause(reason)}
	}
	superseded := func(reason string) outbox.Decision { return finish(v1alpha1.OutboxSuperseded, reason) }
	retried := func(s *fixture, reason string, next time.Time) {
		s.outbox.Attempts(3, in(-time.Hour)).LastAttempt("a", v1alpha1.OutcomeRejected, reason).NextAttempt(next).Phase(v1alpha1.OutboxPending)
	}
	cases := map[string]struct {
		change func(*fixture)
		want   outbox.Decision
	}{
		"a new outbox is sent": {func(*fixture) {}, outbox.Decision{Action: outbox.Attempt}},
		"a terminating outbox is ignored": {
			func(s *fixture) { s.outbox.Deleting(noon).Decision("Replay", "why", "") }, outbox.Decision{Action: outbox.Ignore},
		},
		"a manual decision takes precedence": {
			func(s *fixture) {
				s.outbox.Decision("Abandon", "why", "me").Finished(v1alpha1.OutboxHeld, noon)
				s.item = nil
			},
			outbox.Decision{Action: outbox.ApplyDecision},
		},

		"I5: a Sent outbox is not sent again": {func(s *fixture) {
			s.outbox.Finished(v1alpha1.OutboxSent, noon)
			s.item.Status.Notifications[0].Phase = v1alpha1.NotificationSent
		}, outbox.WaitFor(outbox.CauseRetention, in(time.Hour))},
		"a finished outbox is kept until it is reported": {
			func(s *fixture) { s.outbox.Finished(v1alpha1.OutboxSent, in(-10000*time.Hour)) }, outbox.Decision{Action: outbox.Ignore},
		},
		"a Held outbox is kept indefinitely": {
			func(s *fixture) { s.outbox.Finished(v1alpha1.OutboxHeld, in(-10000*time.Hour)); s.item = nil },
			// A provider change does not enqueue the outbox, but may change its guarantee.
			outbox.WaitFor(outbox.CauseRetention, in(time.Hour)),
		},
		"the outbox of a reopened item is revived at once": {func(s *fixture) {
			ob := s.outbox.Obj()
			ob.Status = outbox.RecordFinish(ob, nil, nil, superseded(v1alpha1.ReasonWorkItemCompleted), in(-10*time.Second))
			s.outbox = wrappers.OutboxFrom(ob)
		}, outbox.Decision{Action: outbox.Revive}},
		"a finished outbox without a finish time is kept": {
			func(s *fixture) { s.outbox.Phase(v1alpha1.OutboxSent); s.item = nil }, outbox.Decision{Action: outbox.Ignore},
		},
		"collection requires a live read": {func(s *fixture) {
			s.outbox.Finished(v1alpha1.OutboxSent, in(-168*time.Hour))
			s.item.Status.Notifications = nil
		}, outbox.Decision{Action: outbox.Confirm}},
		"a reported outbox is collected after its TTL": {func(s *fixture) {
			s.outbox.Finished(v1alpha1.OutboxDeadLettered, in(-168*time.Hour))
			s.item.Status.Notifications[0].Phase = v1alpha1.NotificationDeadLettered
			s.facts.IsItemLive = true
		}, outbox.Decision{Action: outbox.Collect, At: noon}},
		"an orphaned outbox is collected after its TTL": {func(s *fixture) {
			s.outbox.Finished(v1alpha1.OutboxSent, in(-169*time.Hour))
			s.item, s.facts.IsItemLive = nil, true
		}, outbox.Decision{Action: outbox.Collect, At: in(-time.Hour)}},
		"a TTL below the minimum is raised to the minimum": {func(s *fixture) {
			s.outbox.Finished(v1alpha1.OutboxSent, in(-time.Minute))
			s.provider = makeProvider().TTL(time.Second).Obj()
			s.item = nil
		}, outbox.WaitFor(outbox.CauseRetention, in(9*time.Minute))},
		"an outbox without a provider is kept for a week": {func(s *fixture) {
			s.outbox.Finished(v1alpha1.OutboxSent, noon)
			s.item, s.provider = nil, nil
		}, outbox.WaitFor(outbox.CauseRetention, in(time.Hour))},

		"I2: an outbox with a wrong digest is never sent": {
			func(s *fixture) {
				ob := s.outbox.Obj()
				ob.Spec.PayloadDigest = apiutil.Hash("other")
				s.outbox = wrappers.OutboxFrom(ob)
			}, blocked(v1alpha1.ReasonNotRequested),
		},
		"I2: an item missing from the cache requires a live read": {
			func(s *fixture) { s.item = nil }, outbox.Decision{Action: outbox.Confirm},
		},
		"an outbox of a deleted item is superseded": {
			func(s *fixture) { s.item, s.facts.IsItemLive = nil, true }, superseded(v1alpha1.ReasonWorkItemGone),
		},
		"I2: an outbox without an intent in the cache is not sent": {
			func(s *fixture) { s.item.Status.Notifications = nil }, outbox.Decision{Action: outbox.Confirm},
		},
		"I2: an outbox without an intent is blocked as NotRequested": {
			func(s *fixture) { s.item.Status.Notifications, s.facts.IsItemLive = nil, true }, blocked(v1alpha1.ReasonNotRequested),
		},
		"an outbox created after its intent was pruned is superseded": {
			func(s *fixture) {
				s.item.Status.Notifications, s.facts.IsItemLive = nil, true
				s.item.Status.Occurrence++
			}, superseded(v1alpha1.ReasonOvertaken),
		},
		"a lost claim does not replace a pruned intent": {
			func(s *fixture) {
				s.outbox.Attempts(1, noon).LastAttempt("a", v1alpha1.OutcomeAmbiguous, v1alpha1.ReasonHolderLost)
				s.item.Status.Occurrence, s.item.Status.Notifications, s.facts.IsItemLive = 3, nil, true
			}, superseded(v1alpha1.ReasonOvertaken),
		},
		"I2: an intent with another key does not match": {
			func(s *fixture) { s.item.Status.Notifications[0].IdempotencyKey, s.facts.IsItemLive = "other", true }, blocked(v1alpha1.ReasonNotRequested),
		},
		"once attempted, an outbox needs no intent": {
			func(s *fixture) {
				s.item.Status.Notifications = nil
				retried(s, outcome.ReasonUnavailable, in(time.Minute))
			}, outbox.Decision{Action: outbox.Wait, At: in(time.Minute), Cause: outbox.CauseBackoff},
		},

		"an outbox of a terminating item is superseded": {
			func(s *fixture) { s.item = withDeletionTimestamp(s.item) }, superseded(v1alpha1.ReasonWorkItemGone),
		},
		"completed before the first attempt": {
			func(s *fixture) { s.item.Spec.State, s.provider = v1alpha1.StateCompleted, nil }, superseded(v1alpha1.ReasonWorkItemCompleted),
		},
		"completed after a failed attempt": {
			func(s *fixture) {
				s.item.Spec.State = v1alpha1.StateCompleted
				retried(s, outcome.ReasonUnavailable, in(time.Minute))
			}, superseded(v1alpha1.ReasonWorkItemCompleted),
		},
		"cancelled": {
			func(s *fixture) { s.item.Spec.State = v1alpha1.StateCancelled }, superseded(v1alpha1.ReasonWorkItemCancelled),
		},
		"withdrawn, and reactivated before the commit": {
			func(s *fixture) { s.item.Status.Notifications[0].Reason = v1alpha1.ReasonWorkItemCompleted }, outbox.Decision{Action: outbox.Attempt},
		},
		"withdrawn, and reactivated": {
			func(s *fixture) {
				s.item.Status.Notifications[0].Reason = v1alpha1.ReasonWorkItemCompleted
				s.item.Status.Phase = v1alpha1.PhaseCompleted
			}, superseded(v1alpha1.ReasonWorkItemCompleted),
		},
		"withdrawn, and overdue again": {
			func(s *fixture) {
				s.item.Status.Notifications[0].Reason = v1alpha1.ReasonWorkItemCancelled
				s.item.Status.Occurrence++
			}, superseded(v1alpha1.ReasonWorkItemCancelled),
		},
		"withdrawn, then replayed": {
			func(s *fixture) {
				s.item.Status.Notifications[0].Reason = v1alpha1.ReasonWorkItemCompleted
				s.item.Status.Occurrence++
				ob := s.outbox.Obj()
				ob.Status.Decision = &v1alpha1.Decision{Action: v1alpha1.DecisionReplay}
				s.outbox = wrappers.OutboxFrom(ob)
			}, outbox.Decision{Action: outbox.Attempt},
		},
		"7 occurrences later it is still sent": {
			func(s *fixture) { s.item.Status.Occurrence = 9 }, outbox.Decision{Action: outbox.Attempt},
		},
		"8 occurrences later it is superseded": {
			func(s *fixture) { s.item.Status.Occurrence, s.provider = 10, nil }, superseded(v1alpha1.ReasonOvertaken),
		},

		"without a provider": {func(s *fixture) { s.provider = nil }, blocked(v1alpha1.ReasonProviderNotFound)},
		"with a suspended provider": {
			func(s *fixture) { s.provider = makeProvider().Suspend().Obj() }, blocked(v1alpha1.ReasonProviderSuspended),
		},
		"suspended time does not count towards the deadline": {
			func(s *fixture) {
				s.provider = makeProvider().Suspend().Obj()
				s.outbox.Attempts(1, in(-1000*time.Hour))
			}, blocked(v1alpha1.ReasonProviderSuspended),
		},
		"with a provider of another type": {
			func(s *fixture) { s.provider = makeProvider().Type("Slack").Obj() }, blocked(v1alpha1.ReasonFormatMismatch),
		},
		"with a provider that lacks its Secret": {
			func(s *fixture) {
				s.provider = makeProvider().Ready(metav1.ConditionFalse, v1alpha1.ReasonSecretNotFound, "waiting").Obj()
			}, blocked(v1alpha1.ReasonSecretNotFound),
		},
		"a condition of an older generation is ignored": {
			func(s *fixture) {
				s.provider = makeProvider().Ready(metav1.ConditionFalse, v1alpha1.ReasonSecretNotFound, "waiting").Generation(2).Obj()
			}, outbox.Decision{Action: outbox.Attempt},
		},
		"not Ready for another reason does not block without a pause": {
			func(s *fixture) {
				s.provider = makeProvider().Ready(metav1.ConditionFalse, outcome.ReasonUnauthorized, "401").Obj()
			}, outbox.Decision{Action: outbox.Attempt},
		},
		"with a provider paused by another outbox": {
			func(s *fixture) { s.facts.Pause = newPause(outcome.ReasonUnauthorized, metaTime(in(time.Minute))) },
			outbox.Decision{Action: outbox.Wait, Cause: outbox.CauseProviderNotReady, At: in(time.Minute)},
		},
		"with a provider paused by this outbox": {
			func(s *fixture) {
				s.facts.Pause = newPause(outcome.ReasonForbidden, metaTime(in(time.Minute)))
				retried(s, outcome.ReasonForbidden, in(10*time.Minute))
				s.outbox.Excused(0, &noon)
			}, outbox.WaitFor(outbox.CauseProbe, in(time.Minute)),
		},
		"with a provider paused by this outbox while its deadline is running": {
			func(s *fixture) {
				s.facts.Pause = newPause(outcome.ReasonForbidden, metaTime(in(time.Minute)))
				retried(s, outcome.ReasonForbidden, in(10*time.Minute))
			}, outbox.Decision{Action: outbox.Wait, Cause: outbox.CauseProviderNotReady, At: in(time.Minute)},
		},
		"a gone endpoint schedules no retry": {
			func(s *fixture) {
				s.facts.Pause = newPause(outcome.ReasonEndpointGone, nil)
				retried(s, outcome.ReasonEndpointGone, in(10*time.Minute))
				s.outbox.Excused(0, &noon)
			}, outbox.WaitFor(outbox.CauseProbe, time.Time{}),
		},
		"the deadline does not expire while the provider is paused": {
			func(s *fixture) {
				s.facts.Pause = newPause(outcome.ReasonEndpointNotFound, metaTime(in(time.Minute)))
				s.outbox.Attempts(3, in(-1000*time.Hour)).LastAttempt("a", v1alpha1.OutcomeRejected, outcome.ReasonEndpointNotFound).
					Excused(0, &noon)
			}, outbox.WaitFor(outbox.CauseProbe, in(time.Minute)),
		},
		"the outbox that paused the provider is sent when the pause ends": {
			func(s *fixture) {
				retried(s, outcome.ReasonUnauthorized, in(10*time.Minute))
				s.outbox.Excused(0, &noon)
			}, outbox.Decision{Action: outbox.Attempt},
		},
		"an outbox rejected through its own fault waits for its backoff": {
			func(s *fixture) { retried(s, outcome.ReasonUnauthorized, in(10*time.Minute)) },
			outbox.Decision{Action: outbox.Wait, At: in(10 * time.Minute), Cause: outbox.CauseBackoff},
		},

		"I12: an attempt with an unknown outcome is held": {
			func(s *fixture) {
				s.provider = makeProvider().OnAmbiguous(v1alpha1.AmbiguousHold).Obj()
				s.outbox.Attempts(1, noon).LastAttempt("a", v1alpha1.OutcomeAmbiguous, v1alpha1.ReasonHolderLost)
			}, finish(v1alpha1.OutboxHeld, v1alpha1.ReasonAmbiguousOutcome),
		},
		"I12: Held takes precedence over DeadLettered": {
			func(s *fixture) {
				s.provider = makeProvider().OnAmbiguous(v1alpha1.AmbiguousHold).Obj()
				s.outbox.Attempts(1, in(-1000*time.Hour)).LastAttempt("a", v1alpha1.OutcomeAmbiguous, v1alpha1.ReasonHolderLost)
			}, finish(v1alpha1.OutboxHeld, v1alpha1.ReasonAmbiguousOutcome),
		},
		"I12: a replay is sent": {
			func(s *fixture) {
				s.provider = makeProvider().OnAmbiguous(v1alpha1.AmbiguousHold).Obj()
				s.outbox.Attempts(1, noon).LastAttempt("a", v1alpha1.OutcomeAmbiguous, outcome.ReasonTimeout)
				s.outbox.Status(outbox.RecordDecision(s.outbox.Obj(), s.provider, nil, v1alpha1.Decision{Action: v1alpha1.DecisionReplay}, noon))
			}, outbox.Decision{Action: outbox.Attempt},
		},
		"I12: with policy Retry an attempt with an unknown outcome is retried": {
			func(s *fixture) {
				s.outbox.Attempts(1, noon).LastAttempt("a", v1alpha1.OutcomeAmbiguous, v1alpha1.ReasonHolderLost)
			}, outbox.Decision{Action: outbox.Attempt},
		},
		"when the deadline passes": {
			func(s *fixture) { s.outbox.Attempts(9, in(-24*time.Hour)) }, finish(v1alpha1.OutboxDeadLettered, v1alpha1.ReasonDeadlineExceeded),
		},
		"just before the deadline": {
			func(s *fixture) { s.outbox.Attempts(9, in(-24*time.Hour+time.Nanosecond)) }, outbox.Decision{Action: outbox.Attempt},
		},
		"paused time extends the deadline": {
			func(s *fixture) { s.outbox.Attempts(9, in(-24*time.Hour)).Excused(60, nil) }, outbox.Decision{Action: outbox.Attempt},
		},
		"an unattempted outbox has no deadline": {
			func(s *fixture) {
				since := in(-1000 * time.Hour)
				s.outbox.Excused(5, &since)
			}, outbox.Decision{Action: outbox.Attempt},
		},

		"before the next attempt": {
			func(s *fixture) { retried(s, outcome.ReasonUnavailable, in(time.Minute)) }, outbox.Decision{Action: outbox.Wait, At: in(time.Minute), Cause: outbox.CauseBackoff},
		},
		"at the next attempt": {
			func(s *fixture) { retried(s, outcome.ReasonUnavailable, noon) }, outbox.Decision{Action: outbox.Attempt},
		},
		"a provider pause applies to every outbox": {
			func(s *fixture) { s.facts.Pause = newPause(outcome.ReasonRateLimited, metaTime(in(7*time.Second))) },
			outbox.Decision{Action: outbox.Wait, At: in(7 * time.Second), Cause: outbox.CauseRetryAfter},
		},
		"the later of pause and next attempt": {
			func(s *fixture) {
				s.facts.Pause = newPause(outcome.ReasonRateLimited, metaTime(in(7*time.Second)))
				retried(s, outcome.ReasonUnavailable, in(time.Minute))
			}, outbox.Decision{Action: outbox.Wait, At: in(time.Minute), Cause: outbox.CauseBackoff},
		},
		"the wait is capped at the deadline": {
			func(s *fixture) {
				retried(s, outcome.ReasonUnavailable, in(time.Hour))
				s.provider = makeProvider().Retry(61*time.Minute, time.Second, time.Minute).Obj()
			}, outbox.Decision{Action: outbox.Wait, At: in(time.Minute), Cause: outbox.CauseBackoff},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newFixture()
			tc.change(s)
			got := s.decide()
			if diff := cmp.Diff(tc.want, got, cmpopts.IgnoreFields(outbox.Decision{}, "Message")); diff != "" {
				t.Errorf("decision (-want +got):\n%s", diff)
			}
			if got.Cause.IsBlocking() != (got.Message != "") {
				t.Errorf("%+v: want a message if and only if the cause blocks", got)
			}
		})
	}
}

func withDeletionTimestamp(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	out := item.DeepCopy()
	out.DeletionTimestamp = metaTime(noon)
	return out
}

// I5: a finished outbox is not sent.
func TestI5_Finished(t *testing.T) {
	t.Parallel()
	for phase, want := range map[v1alpha1.OutboxPhase]bool{
		"": false, v1alpha1.OutboxPending: false, v1alpha1.OutboxSent: true, v1alpha1.OutboxDeadLettered: true, v1alpha1.OutboxHeld: true, v1alpha1.OutboxSuperseded: true,
	} {
		if got := apiutil.IsFinished(&v1alpha1.NotificationOutboxStatus{Phase: phase}); got != want {
			t.Errorf("%q: %t, want %t", phase, got, want)
		}
	}
}

// A user may replay a held reminder, but not after the due time has moved and its Cleared was sent, because its
// incident would stay open.
func TestReplay_LeavesNoIncidentOpen(t *testing.T) {
	t.Parallel()
	due := noon.Add(time.Hour)
	item := wrappers.MakeWorkItem("renew", "ops").Due(due).Notify("pager").Phase(v1alpha1.PhaseOpen).Obj()
	item.Spec.Reminders = []v1alpha1.Reminder{{Before: "2h"}}
	in := intent.New(intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionReminder,
		Detail: intent.ReminderDetail(2*time.Hour, due), Occurrence: 1, Provider: "pager",
	}, noon)
	item.Status.Notifications = []v1alpha1.Intent{in}
	pager := wrappers.MakeProvider("pager", "ops").Obj()
	pager.Spec.OnEnd = v1alpha1.EndNotify
	ob := wrappers.Desired(item, &in, pager)
	ob.Status = v1alpha1.NotificationOutboxStatus{Phase: v1alpha1.OutboxPending, Decision: &v1alpha1.Decision{Action: v1alpha1.DecisionReplay}}
	f := outbox.Facts{Outbox: ob, Item: item, IsItemLive: true, Provider: pager, Now: noon}
	if got := outbox.Decide(f); got.Action != outbox.Attempt {
		t.Errorf("while the reminder applies: %+v", got)
	}
	item.Spec.DueTime = &metav1.Time{Time: noon.Add(48 * time.Hour)}
	if got := outbox.Decide(f); got.Action != outbox.Finish || got.Reason != v1alpha1.ReasonLapsed {
		t.Errorf("after the due time has moved: %+v", got)
	}
}

// The stale level of the status would hide the step, and a superseded notification that may have arrived is not revived.
func TestDecide_StepWaitsForTheStatusOfAnEdit(t *testing.T) {
	t.Parallel()
	s := newSiblings(v1alpha1.ProviderWebhook)
	s.add(v1alpha1.TransitionOverdue).Status.Phase = v1alpha1.OutboxSent
	ob := s.add(v1alpha1.TransitionEscalated)
	wrappers.Escalate(0, "other")(s.item)
	wrappers.Escalate(time.Second, "team")(s.item)
	s.item.Generation = 2
	for _, tc := range []struct {
		observed int64
		level    int32
		want     outbox.Action
	}{{1, 1, outbox.Wait}, {2, 2, outbox.Attempt}, {2, 1, outbox.Finish}} {
		st := &s.item.Status
		st.NotifyOccurrence, st.ObservedGeneration, st.EscalationLevel = st.Occurrence, tc.observed, tc.level
		if got := outbox.Decide(s.facts(ob)); got.Action != tc.want {
			t.Errorf("%+v: got %+v", tc, got)
		}
	}
}
