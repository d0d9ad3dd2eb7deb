// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package invariants

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	repeatKey   = "work-item:u1:status:Repeated-1:1:ops"
	resolveKey  = "work-item:u1:status:Cleared-1:1:ops"
	restoredKey = "work-item:u9:status:Overdue:1:ops"
)

// lifecycleCase continues a history in which the item is overdue and its notification is Sent.
type lifecycleCase struct {
	build func(s *historyBuilder)
	// want is a part of the expected violation, or "" if the history is valid.
	want string
}

func runLifecycleCases(t *testing.T, invariant string, cases map[string]lifecycleCase) {
	t.Helper()
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newHistoryBuilder(t)
			s.item.Spec.DueTime, s.item.Status.UID = &metav1.Time{Time: s.at(0)}, s.item.UID
			s.item.Status.ObservedGeneration = s.item.Generation
			s.runFirstAttempt(accepted, sent, 1)
			s.report(v1alpha1.NotificationSent, "")
			c.build(s)
			got := slices.DeleteFunc(findViolations(s.history, s.world), func(line string) bool {
				return !strings.HasPrefix(line, invariant+": ")
			})
			if (len(got) == 0) != (c.want == "") || !strings.Contains(strings.Join(got, "\n"), c.want) {
				t.Errorf("violations = %q, want %q", got, c.want)
			}
		})
	}
}

func (s *historyBuilder) acknowledge(occurrence int32) {
	s.item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{Occurrence: occurrence}
	s.item.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionAcknowledged, Status: metav1.ConditionTrue}}
	s.write(s.item)
}

func (s *historyBuilder) endAcknowledgement() {
	s.item.Status.Conditions = nil
	s.write(s.item)
}

func (s *historyBuilder) addRepeat(phase v1alpha1.NotificationPhase) {
	s.item.Status.Notifications = append(s.item.Status.Notifications, v1alpha1.Intent{
		OutboxName: "report-repeated", IdempotencyKey: repeatKey, Transition: v1alpha1.TransitionRepeated, Occurrence: 1,
		ProviderName: "ops", Phase: phase,
	})
}

func (s *historyBuilder) complete() {
	s.item.Status.Phase = v1alpha1.PhaseCompleted
	s.write(s.item)
}

func (s *historyBuilder) deleteItem() {
	s.rv++
	s.history.items[idOf(s.item)].deleted = s.rv
}

// addIncidentOutbox creates an outbox with an event for the incident of the first notification.
func (s *historyBuilder) addIncidentOutbox(outboxKey, action string, phase v1alpha1.OutboxPhase) *v1alpha1.NotificationOutbox {
	ob := wrappers.MakeOutbox(outboxKey, "").Spec(v1alpha1.NotificationOutboxSpec{
		WorkItemRef: v1alpha1.WorkItemReference{Name: s.item.Name, UID: s.item.UID}, ProviderName: "ops", IdempotencyKey: outboxKey,
		Payload: v1alpha1.Payload{Body: `{"event_action":"` + action + `","dedup_key":"` + key + `"}`},
	}).Obj()
	ob.UID, ob.Status.Phase = types.UID(outboxKey), phase
	s.write(ob)
	return ob
}

func (s *historyBuilder) sendIncidentEvent(outboxKey, action string, at float64) {
	body := s.addIncidentOutbox(outboxKey, action, sent).Spec.Payload.Body
	s.world.Calls = append(s.world.Calls, deliverytest.Call{
		Time: s.at(at), Key: outboxKey, Body: []byte(body), Status: http.StatusAccepted,
	})
}

// restore replaces the item with one that has another UID and the same status. adopt changes the next version.
func (s *historyBuilder) restore(adopt func(st *v1alpha1.WorkItemStatus)) {
	s.deleteItem()
	s.item.UID = "u9"
	s.write(s.item)
	s.item.Status.UID = s.item.UID
	adopt(&s.item.Status)
	s.write(s.item)
}

func TestI13_SilencedDeadlineIsDetected(t *testing.T) {
	t.Parallel()
	deferStep := func(s *historyBuilder) {
		s.acknowledge(1)
		s.report(v1alpha1.NotificationSuperseded, v1alpha1.ReasonLapsed)
		s.endAcknowledgement()
	}
	runLifecycleCases(t, "I13", map[string]lifecycleCase{
		"an acknowledgement ends with a repeat": {build: func(s *historyBuilder) {
			s.acknowledge(1)
			s.addRepeat(v1alpha1.NotificationRecorded)
			s.endAcknowledgement()
		}},
		"an acknowledgement ends silently": {want: "without a notification", build: func(s *historyBuilder) {
			s.acknowledge(1)
			s.endAcknowledgement()
		}},
		"an older version ends an acknowledgement": {build: func(s *historyBuilder) {
			s.acknowledge(1)
			s.item.Status.UID = ""
			s.endAcknowledgement()
		}},
		"a deferred notification is requeued": {build: func(s *historyBuilder) {
			deferStep(s)
			s.report(v1alpha1.NotificationSent, "")
		}},
		"a deferred notification stays superseded": {want: "without a notification", build: deferStep},
		"an acknowledgement of another occurrence applies": {want: "is acknowledged in occurrence 1", build: func(s *historyBuilder) {
			s.acknowledge(2)
		}},
		"a completion of an earlier due time applies": {want: "is Completed for the due time", build: func(s *historyBuilder) {
			s.item.Spec.Completion = &v1alpha1.Completion{DueTime: &metav1.Time{Time: s.at(-60)}}
			s.complete()
		}},
	})
}

func TestI14_StrandedOrWronglyResolvedIncidentIsDetected(t *testing.T) {
	t.Parallel()
	cases := map[string]lifecycleCase{
		"the item is still overdue": {build: func(*historyBuilder) {}},
		"resolved after the completion": {build: func(s *historyBuilder) {
			s.complete()
			s.sendIncidentEvent(resolveKey, actionResolve, 3)
		}},
		"resolved while overdue": {want: "while report is overdue", build: func(s *historyBuilder) {
			s.sendIncidentEvent(resolveKey, actionResolve, 3)
		}},
		"resolved after its replacement is Sent": {build: func(s *historyBuilder) {
			s.addRepeat(v1alpha1.NotificationSent)
			s.write(s.item)
			s.sendIncidentEvent(resolveKey, actionResolve, 3)
		}},
		"resolved before its replacement is Sent": {want: "while report is overdue", build: func(s *historyBuilder) {
			s.addRepeat(v1alpha1.NotificationPending)
			s.write(s.item)
			s.sendIncidentEvent(resolveKey, actionResolve, 3)
		}},
		"completed without a resolve": {want: "stays open", build: (*historyBuilder).complete},
		"the resolve overtakes the trigger": {want: "stays open", build: func(s *historyBuilder) {
			s.deleteItem()
			s.sendIncidentEvent(resolveKey, actionResolve, 1)
		}},
		"deleted, and the resolve stays dormant": {want: "stays open", build: func(s *historyBuilder) {
			s.addIncidentOutbox(resolveKey, actionResolve, "")
			s.deleteItem()
		}},
		"the failed resolve is visible": {build: func(s *historyBuilder) {
			s.complete()
			s.addIncidentOutbox(resolveKey, actionResolve, v1alpha1.OutboxDeadLettered)
		}},
		"the provider ignores the end": {build: func(s *historyBuilder) {
			s.provider.Spec.OnEnd = v1alpha1.EndIgnore
			s.write(s.provider)
			s.complete()
		}},
	}
	for name, c := range cases {
		cases[name] = lifecycleCase{want: c.want, build: func(s *historyBuilder) {
			s.sendIncidentEvent(key, actionTrigger, 2)
			c.build(s)
		}}
	}
	runLifecycleCases(t, "I14", cases)
}

func TestI15_RepeatOrLossInARestoreIsDetected(t *testing.T) {
	t.Parallel()
	keepStatus := func(*v1alpha1.WorkItemStatus) {}
	restorePending := func(previousKey string) func(s *historyBuilder) {
		return func(s *historyBuilder) {
			s.item.Status.Notifications[0].Phase = v1alpha1.NotificationPending
			s.restore(func(st *v1alpha1.WorkItemStatus) {
				st.Notifications[0].IdempotencyKey, st.Notifications[0].PreviousKey = restoredKey, previousKey
			})
			s.addIncidentOutbox(restoredKey, actionTrigger, pending)
		}
	}
	runLifecycleCases(t, "I15", map[string]lifecycleCase{
		"the status is adopted": {build: func(s *historyBuilder) {
			s.acknowledge(1)
			s.restore(keepStatus)
		}},
		"a Sent notification gets an outbox": {want: "records as Sent", build: func(s *historyBuilder) {
			s.restore(keepStatus)
			s.addIncidentOutbox(restoredKey, actionTrigger, pending)
		}},
		"a pending notification gets a new key":         {build: restorePending(key)},
		"a pending notification loses its original key": {want: "loses the Pending intent", build: restorePending("")},
		"the acknowledgement is lost": {want: "loses its acknowledgement", build: func(s *historyBuilder) {
			s.acknowledge(1)
			s.restore(func(st *v1alpha1.WorkItemStatus) { st.Conditions = nil })
		}},
	})
}
