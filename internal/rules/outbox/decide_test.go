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

// scene holds the inputs of a decision, for a test case to modify.
type scene struct {
	item     *v1alpha1.WorkItem
	outbox   *wrappers.Outbox
	provider *v1alpha1.NotificationProvider
	facts    outbox.Facts
}

func newScene() *scene {
	provider := hook().Obj()
	item, _, ob := pair(provider)
	return &scene{item: item, outbox: wrappers.OutboxFrom(ob), provider: provider, facts: outbox.Facts{Now: noon}}
}

func (s *scene) decide() outbox.Decision {
	s.facts.Outbox, s.facts.Item, s.facts.Provider = s.outbox.Obj(), s.item, s.provider
	return outbox.Decide(s.facts)
}

func parkedPause(reason string, until *metav1.Time) *v1alpha1.ProviderPause {
	return &v1alpha1.ProviderPause{Reason: reason, Until: until, Generation: 1}
}

// The order of the checks is the policy, so where possible a case also meets the conditions of the later cases.
func TestDecide(t *testing.T) {
	t.Parallel()
	in := func(d time.Duration) time.Time { return noon.Add(d) }
	end := func(phase v1alpha1.OutboxPhase, reason string) outbox.Decision {
		return outbox.Decision{Action: outbox.Finish, Phase: phase, Reason: reason}
	}
	held := func(reason string) outbox.Decision { return outbox.Decision{Action: outbox.Block, Reason: reason} }
	superseded := func(reason string) outbox.Decision { return end(v1alpha1.OutboxSuperseded, reason) }
	retried := func(s *scene, reason string, next time.Time) {
		s.outbox.Attempts(3, in(-time.Hour)).LastAttempt("a", v1alpha1.OutcomeRejected, reason).NextAttempt(next).Phase(v1alpha1.OutboxPending)
	}
	cases := map[string]struct {
		change func(*scene)
		want   outbox.Decision
	}{
		"a new outbox is sent": {func(*scene) {}, outbox.Decision{Action: outbox.Attempt}},
		"an outbox that goes is left alone": {
			func(s *scene) { s.outbox.Deleting(noon).Decision("Replay", "why", "") }, outbox.Decision{Action: outbox.Ignore},
		},
		"a person's decision comes before all else": {
			func(s *scene) {
				s.outbox.Decision("Abandon", "why", "me").Finished(v1alpha1.OutboxHeld, noon)
				s.item = nil
			},
			outbox.Decision{Action: outbox.ApplyDecision},
		},

		"I5: Sent is never sent": {func(s *scene) {
			s.outbox.Finished(v1alpha1.OutboxSent, noon)
			s.item.Status.Notifications[0].Phase = v1alpha1.NotificationSent
		}, outbox.Decision{Action: outbox.Wait, At: in(time.Hour)}},
		"an end that is not reported keeps the outbox": {
			func(s *scene) { s.outbox.Finished(v1alpha1.OutboxSent, in(-10000*time.Hour)) }, outbox.Decision{Action: outbox.Ignore},
		},
		"what is held is kept for ever": {
			func(s *scene) { s.outbox.Finished(v1alpha1.OutboxHeld, in(-10000*time.Hour)); s.item = nil },
			// A provider change does not enqueue the outbox, but may change its guarantee.
			outbox.Decision{Action: outbox.Wait, At: in(time.Hour)},
		},
		"an old replica that takes a new duty for done is not undone at once": {func(s *scene) {
			ob := s.outbox.Obj()
			ob.Status = outbox.RecordFinish(ob, nil, nil, superseded(v1alpha1.ReasonWorkItemCompleted), in(-10*time.Second))
			s.outbox = wrappers.OutboxFrom(ob)
		}, outbox.Decision{Action: outbox.Wait, At: in(20 * time.Second)}},
		"an end without a time is kept": {
			func(s *scene) { s.outbox.Phase(v1alpha1.OutboxSent); s.item = nil }, outbox.Decision{Action: outbox.Ignore},
		},
		"the API server is asked before anything is collected": {func(s *scene) {
			s.outbox.Finished(v1alpha1.OutboxSent, in(-168*time.Hour))
			s.item.Status.Notifications = nil
		}, outbox.Decision{Action: outbox.Confirm}},
		"an end that is reported is collected when its time is up": {func(s *scene) {
			s.outbox.Finished(v1alpha1.OutboxDeadLettered, in(-168*time.Hour))
			s.item.Status.Notifications[0].Phase = v1alpha1.NotificationDeadLettered
			s.facts.IsItemLive = true
		}, outbox.Decision{Action: outbox.Collect, At: noon}},
		"without its item an outbox is collected when its time is up": {func(s *scene) {
			s.outbox.Finished(v1alpha1.OutboxSent, in(-169*time.Hour))
			s.item, s.facts.IsItemLive = nil, true
		}, outbox.Decision{Action: outbox.Collect, At: in(-time.Hour)}},
		"a time to live below the floor counts as the floor": {func(s *scene) {
			s.outbox.Finished(v1alpha1.OutboxSent, in(-time.Minute))
			s.provider = hook().TTL(time.Second).Obj()
			s.item = nil
		}, outbox.Decision{Action: outbox.Wait, At: in(9 * time.Minute)}},
		"without its provider an outbox is kept a week": {func(s *scene) {
			s.outbox.Finished(v1alpha1.OutboxSent, noon)
			s.item, s.provider = nil, nil
		}, outbox.Decision{Action: outbox.Wait, At: in(time.Hour)}},

		"I2: an object that contradicts itself is never sent": {
			func(s *scene) {
				ob := s.outbox.Obj()
				ob.Spec.PayloadDigest = apiutil.Digest("other")
				s.outbox = wrappers.OutboxFrom(ob)
			}, held(v1alpha1.ReasonNotRequested),
		},
		"I2: an outbox whose item is not in the cache is not judged by the cache": {
			func(s *scene) { s.item = nil }, outbox.Decision{Action: outbox.Confirm},
		},
		"an outbox whose item is gone ends": {
			func(s *scene) { s.item, s.facts.IsItemLive = nil, true }, superseded(v1alpha1.ReasonWorkItemGone),
		},
		"I2: an outbox without an intent in the cache is not sent": {
			func(s *scene) { s.item.Status.Notifications = nil }, outbox.Decision{Action: outbox.Confirm},
		},
		"I2: an outbox without an intent is never sent, and says so": {
			func(s *scene) { s.item.Status.Notifications, s.facts.IsItemLive = nil, true }, held(v1alpha1.ReasonNotRequested),
		},
		"an outbox made after its intent was reported and gone ends": {
			func(s *scene) {
				s.item.Status.Notifications, s.facts.IsItemLive = nil, true
				s.item.Status.Occurrence++
			}, superseded(v1alpha1.ReasonOvertaken),
		},
		"nor does a lost claim, which may have been made to end it": {
			func(s *scene) {
				s.outbox.Attempts(1, noon).LastAttempt("a", v1alpha1.OutcomeAmbiguous, v1alpha1.ReasonHolderLost)
				s.item.Status.Occurrence, s.item.Status.Notifications, s.facts.IsItemLive = 3, nil, true
			}, superseded(v1alpha1.ReasonOvertaken),
		},
		"I2: an intent with another key does not vouch": {
			func(s *scene) { s.item.Status.Notifications[0].IdempotencyKey, s.facts.IsItemLive = "other", true }, held(v1alpha1.ReasonNotRequested),
		},
		"once attempted, an outbox needs no intent": {
			func(s *scene) {
				s.item.Status.Notifications = nil
				retried(s, outcome.ReasonUnavailable, in(time.Minute))
			}, outbox.Decision{Action: outbox.Wait, At: in(time.Minute), CountsTowardsDeadline: true},
		},

		"an outbox whose item goes ends": {
			func(s *scene) { s.item = wrappersDeleting(s.item) }, superseded(v1alpha1.ReasonWorkItemGone),
		},
		"completed before the first attempt": {
			func(s *scene) { s.item.Spec.State, s.provider = v1alpha1.StateCompleted, nil }, superseded(v1alpha1.ReasonWorkItemCompleted),
		},
		"completed after a failed attempt": {
			func(s *scene) {
				s.item.Spec.State = v1alpha1.StateCompleted
				retried(s, outcome.ReasonUnavailable, in(time.Minute))
			}, superseded(v1alpha1.ReasonWorkItemCompleted),
		},
		"cancelled": {
			func(s *scene) { s.item.Spec.State = v1alpha1.StateCancelled }, superseded(v1alpha1.ReasonWorkItemCancelled),
		},
		"withdrawn, and active again before that was committed": {
			func(s *scene) { s.item.Status.Notifications[0].Reason = v1alpha1.ReasonWorkItemCompleted }, outbox.Decision{Action: outbox.Attempt},
		},
		"withdrawn, and active again": {
			func(s *scene) {
				s.item.Status.Notifications[0].Reason = v1alpha1.ReasonWorkItemCompleted
				s.item.Status.Phase = v1alpha1.PhaseCompleted
			}, superseded(v1alpha1.ReasonWorkItemCompleted),
		},
		"withdrawn, and overdue anew": {
			func(s *scene) {
				s.item.Status.Notifications[0].Reason = v1alpha1.ReasonWorkItemCancelled
				s.item.Status.Occurrence++
			}, superseded(v1alpha1.ReasonWorkItemCancelled),
		},
		"withdrawn, and replayed since": {
			func(s *scene) {
				s.item.Status.Notifications[0].Reason = v1alpha1.ReasonWorkItemCompleted
				s.item.Status.Occurrence++
				ob := s.outbox.Obj()
				ob.Status.Decision = &v1alpha1.Decision{Action: v1alpha1.DecisionReplay}
				s.outbox = wrappers.OutboxFrom(ob)
			}, outbox.Decision{Action: outbox.Attempt},
		},
		"7 occurrences later it is still sent": {
			func(s *scene) { s.item.Status.Occurrence = 9 }, outbox.Decision{Action: outbox.Attempt},
		},
		"8 occurrences later nobody cares": {
			func(s *scene) { s.item.Status.Occurrence, s.provider = 10, nil }, superseded(v1alpha1.ReasonOvertaken),
		},

		"without a provider": {func(s *scene) { s.provider = nil }, held(v1alpha1.ReasonProviderNotFound)},
		"with a suspended provider": {
			func(s *scene) { s.provider = hook().Suspend().Obj() }, held(v1alpha1.ReasonProviderSuspended),
		},
		"suspended time is no time towards the deadline": {
			func(s *scene) {
				s.provider = hook().Suspend().Obj()
				s.outbox.Attempts(1, in(-1000*time.Hour))
			}, held(v1alpha1.ReasonProviderSuspended),
		},
		"with a provider of another type": {
			func(s *scene) { s.provider = hook().Type("Slack").Obj() }, held(v1alpha1.ReasonFormatMismatch),
		},
		"with a provider that lacks its Secret": {
			func(s *scene) {
				s.provider = hook().Ready(metav1.ConditionFalse, v1alpha1.ReasonSecretNotFound, "waiting").Obj()
			}, held(v1alpha1.ReasonSecretNotFound),
		},
		"a condition of an older generation says nothing": {
			func(s *scene) {
				s.provider = hook().Ready(metav1.ConditionFalse, v1alpha1.ReasonSecretNotFound, "waiting").Generation(2).Obj()
			}, outbox.Decision{Action: outbox.Attempt},
		},
		"not Ready for another reason is the pause's business": {
			func(s *scene) {
				s.provider = hook().Ready(metav1.ConditionFalse, outcome.ReasonUnauthorized, "401").Obj()
			}, outbox.Decision{Action: outbox.Attempt},
		},
		"with a provider that others have found parked": {
			func(s *scene) { s.facts.Pause = parkedPause(outcome.ReasonUnauthorized, stampOf(in(time.Minute))) },
			outbox.Decision{Action: outbox.Block, Reason: v1alpha1.ReasonProviderNotReady, At: in(time.Minute)},
		},
		"with a provider that this outbox has found parked": {
			func(s *scene) {
				s.facts.Pause = parkedPause(outcome.ReasonForbidden, stampOf(in(time.Minute)))
				retried(s, outcome.ReasonForbidden, in(10*time.Minute))
				s.outbox.Excused(0, &noon)
			}, outbox.Decision{Action: outbox.Wait, At: in(time.Minute)},
		},
		"the same, but the time counts since another one probed it": {
			func(s *scene) {
				s.facts.Pause = parkedPause(outcome.ReasonForbidden, stampOf(in(time.Minute)))
				retried(s, outcome.ReasonForbidden, in(10*time.Minute))
			}, outbox.Decision{Action: outbox.Block, Reason: v1alpha1.ReasonProviderNotReady, At: in(time.Minute)},
		},
		"with a provider whose endpoint is gone, time changes nothing": {
			func(s *scene) {
				s.facts.Pause = parkedPause(outcome.ReasonEndpointGone, nil)
				retried(s, outcome.ReasonEndpointGone, in(10*time.Minute))
				s.outbox.Excused(0, &noon)
			}, outbox.Decision{Action: outbox.Wait},
		},
		"parked is not too late": {
			func(s *scene) {
				s.facts.Pause = parkedPause(outcome.ReasonEndpointNotFound, stampOf(in(time.Minute)))
				s.outbox.Attempts(3, in(-1000*time.Hour)).LastAttempt("a", v1alpha1.OutcomeRejected, outcome.ReasonEndpointNotFound).
					Excused(0, &noon)
			}, outbox.Decision{Action: outbox.Wait, At: in(time.Minute)},
		},
		"what parked the provider goes as soon as the provider does": {
			func(s *scene) {
				retried(s, outcome.ReasonUnauthorized, in(10*time.Minute))
				s.outbox.Excused(0, &noon)
			}, outbox.Decision{Action: outbox.Attempt},
		},
		"what was refused for a fault of its own waits alone": {
			func(s *scene) { retried(s, outcome.ReasonUnauthorized, in(10*time.Minute)) },
			outbox.Decision{Action: outbox.Wait, At: in(10 * time.Minute), CountsTowardsDeadline: true},
		},

		"I12: an attempt of which nobody knows is held": {
			func(s *scene) {
				s.provider = hook().OnAmbiguous(v1alpha1.AmbiguousHold).Obj()
				s.outbox.Attempts(1, noon).LastAttempt("a", v1alpha1.OutcomeAmbiguous, v1alpha1.ReasonHolderLost)
			}, end(v1alpha1.OutboxHeld, v1alpha1.ReasonAmbiguousOutcome),
		},
		"I12: held comes before dead": {
			func(s *scene) {
				s.provider = hook().OnAmbiguous(v1alpha1.AmbiguousHold).Obj()
				s.outbox.Attempts(1, in(-1000*time.Hour)).LastAttempt("a", v1alpha1.OutcomeAmbiguous, v1alpha1.ReasonHolderLost)
			}, end(v1alpha1.OutboxHeld, v1alpha1.ReasonAmbiguousOutcome),
		},
		"I12: a replay is sent": {
			func(s *scene) {
				s.provider = hook().OnAmbiguous(v1alpha1.AmbiguousHold).Obj()
				s.outbox.Attempts(1, noon).LastAttempt("a", v1alpha1.OutcomeAmbiguous, outcome.ReasonTimeout).NextAttempt(noon).Phase(v1alpha1.OutboxPending)
			}, outbox.Decision{Action: outbox.Attempt},
		},
		"I12: with the policy Retry an attempt of which nobody knows is repeated": {
			func(s *scene) {
				s.outbox.Attempts(1, noon).LastAttempt("a", v1alpha1.OutcomeAmbiguous, v1alpha1.ReasonHolderLost)
			}, outbox.Decision{Action: outbox.Attempt},
		},
		"when the deadline passes": {
			func(s *scene) { s.outbox.Attempts(9, in(-24*time.Hour)) }, end(v1alpha1.OutboxDeadLettered, v1alpha1.ReasonDeadlineExceeded),
		},
		"a moment before the deadline passes": {
			func(s *scene) { s.outbox.Attempts(9, in(-24*time.Hour+time.Nanosecond)) }, outbox.Decision{Action: outbox.Attempt},
		},
		"what was excused moves the deadline": {
			func(s *scene) { s.outbox.Attempts(9, in(-24*time.Hour)).Excused(60, nil) }, outbox.Decision{Action: outbox.Attempt},
		},
		"an unattempted outbox has no deadline": {
			func(s *scene) {
				since := in(-1000 * time.Hour)
				s.outbox.Excused(5, &since)
			}, outbox.Decision{Action: outbox.Attempt},
		},

		"before the next attempt": {
			func(s *scene) { retried(s, outcome.ReasonUnavailable, in(time.Minute)) }, outbox.Decision{Action: outbox.Wait, At: in(time.Minute), CountsTowardsDeadline: true},
		},
		"at the next attempt": {
			func(s *scene) { retried(s, outcome.ReasonUnavailable, noon) }, outbox.Decision{Action: outbox.Attempt},
		},
		"a pause of the provider holds for all": {
			func(s *scene) { s.facts.Pause = parkedPause(outcome.ReasonRateLimited, stampOf(in(7*time.Second))) },
			outbox.Decision{Action: outbox.Wait, At: in(7 * time.Second), CountsTowardsDeadline: true},
		},
		"the later of pause and next attempt": {
			func(s *scene) {
				s.facts.Pause = parkedPause(outcome.ReasonRateLimited, stampOf(in(7*time.Second)))
				retried(s, outcome.ReasonUnavailable, in(time.Minute))
			}, outbox.Decision{Action: outbox.Wait, At: in(time.Minute), CountsTowardsDeadline: true},
		},
		"not beyond the deadline": {
			func(s *scene) {
				retried(s, outcome.ReasonUnavailable, in(time.Hour))
				s.provider = hook().Retry(61*time.Minute, time.Second, time.Minute).Obj()
			}, outbox.Decision{Action: outbox.Wait, At: in(time.Minute), CountsTowardsDeadline: true},
		},
		"not beyond the window of the provider's keys": {
			func(s *scene) {
				retried(s, outcome.ReasonUnavailable, in(time.Hour))
				s.provider = hook().Keyed(90 * time.Minute).Obj()
			}, outbox.Decision{Action: outbox.Wait, At: in(30 * time.Minute), CountsTowardsDeadline: true},
		},
		"a window that has ended is waited for no more": {
			func(s *scene) {
				retried(s, outcome.ReasonUnavailable, in(time.Minute))
				s.provider = hook().Keyed(30 * time.Minute).Obj()
			}, outbox.Decision{Action: outbox.Wait, At: in(time.Minute), CountsTowardsDeadline: true},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newScene()
			tc.change(s)
			got := s.decide()
			if diff := cmp.Diff(tc.want, got, cmpopts.IgnoreFields(outbox.Decision{}, "Message")); diff != "" {
				t.Errorf("decision (-want +got):\n%s", diff)
			}
			if (got.Action == outbox.Block) != (got.Message.String() != "") {
				t.Errorf("%+v: a message goes with what is held up, and with nothing else", got)
			}
		})
	}
}

func wrappersDeleting(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	out := item.DeepCopy()
	out.DeletionTimestamp = stampOf(noon)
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
	pager.Spec.OnEnd = v1alpha1.EndTell
	ob := wrappers.Desired(item, &in, pager)
	ob.Status = v1alpha1.NotificationOutboxStatus{Phase: v1alpha1.OutboxPending, Decision: &v1alpha1.Decision{Action: v1alpha1.DecisionReplay}}
	f := outbox.Facts{Outbox: ob, Item: item, IsItemLive: true, Provider: pager, Now: noon}
	if got := outbox.Decide(f); got.Action != outbox.Attempt {
		t.Errorf("while it holds: %+v", got)
	}
	item.Spec.DueTime = &metav1.Time{Time: noon.Add(48 * time.Hour)}
	if got := outbox.Decide(f); got.Action != outbox.Finish || got.Reason != v1alpha1.ReasonLapsed {
		t.Errorf("after the due time has moved: %+v", got)
	}
}
