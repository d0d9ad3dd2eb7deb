// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package invariants

import (
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

const (
	accepted  = v1alpha1.OutcomeAccepted
	rejected  = v1alpha1.OutcomeRejected
	ambiguous = v1alpha1.OutcomeAmbiguous
	pending   = v1alpha1.OutboxPending
	sent      = v1alpha1.OutboxSent
)

func TestValidHistoriesHaveNoViolations(t *testing.T) {
	t.Parallel()
	for name, build := range map[string]func(s *historyBuilder){
		"delivered on the first attempt": func(s *historyBuilder) {
			s.runFirstAttempt(accepted, sent, 1)
			s.report(v1alpha1.NotificationSent, "")
		},
		"rejected, then accepted under the same claim": func(s *historyBuilder) {
			s.runFirstAttempt(rejected, pending, 0)
			s.beginSecondAttempt("a", 2)
			s.addRequest("a", 2.1, 1)
			s.recordOutcome("a", 2, accepted, sent)
			s.report(v1alpha1.NotificationSent, "")
		},
		"ambiguous, then taken over": func(s *historyBuilder) {
			s.runFirstAttempt(ambiguous, pending, 1)
			s.acquireClaim("b", 6.5)
			s.beginSecondAttempt("b", 6.6)
			s.addRequest("b", 6.7, 0)
			s.recordOutcome("b", 2, accepted, sent)
			s.report(v1alpha1.NotificationSent, "")
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newHistoryBuilder(t)
			build(s)
			if violations := findViolations(s.history, s.world); len(violations) != 0 {
				t.Errorf("unexpected violations:\n%s", strings.Join(violations, "\n"))
			}
		})
	}
}

func TestViolationOfEachInvariantIsDetected(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		invariant string
		build     func(s *historyBuilder)
	}{
		"an occurrence is skipped": {"I1", func(s *historyBuilder) {
			s.write(s.item)
			s.commitOverdue()
			s.item.Status.Occurrence = 3
			s.write(s.item)
		}},
		"the occurrence decreases": {"I1", func(s *historyBuilder) {
			s.commitOverdue()
			s.item.Status.Occurrence = 0
			s.write(s.item)
		}},
		"a deletion resolve of an item that exists": {"I2", func(s *historyBuilder) {
			s.outbox.Spec.IdempotencyKey = "work-item:u1:status:Cleared-deletion-0:1:ops"
			s.outbox.Spec.Payload.Body = `{"event_action":"resolve","dedup_key":"` + key + `"}`
			s.runFirstAttempt(accepted, sent, 1)
			s.world.Calls[0].Key = s.outbox.Spec.IdempotencyKey
		}},
		"a transition without its intent": {"I2", func(s *historyBuilder) {
			s.item.Status.Phase, s.item.Status.Occurrence = v1alpha1.PhaseOverdue, 1
			s.write(s.item)
		}},
		"an outbox before its intent": {"I2", func(s *historyBuilder) {
			s.write(s.outbox)
			s.commitOverdue()
			s.addRequest("a", 1, 1)
		}},
		"two outboxes for a key": {"I3", func(s *historyBuilder) {
			s.runFirstAttempt(accepted, sent, 1)
			s.replaceOutboxUID("u9")
			s.write(s.outbox)
		}},
		"a key that no outbox has": {"I3", func(s *historyBuilder) { s.addRequest("a", 1, 1) }},
		"a spec that changes": {"I4", func(s *historyBuilder) {
			s.write(s.outbox)
			s.outbox.Spec.Payload.Body = "other"
			s.write(s.outbox)
		}},
		"other bytes on the wire": {"I4", func(s *historyBuilder) {
			s.runFirstAttempt(accepted, sent, 1)
			s.world.Calls[0].Body = []byte("other")
		}},
		"a request without a claim": {"I5", func(s *historyBuilder) {
			s.commitOverdue()
			s.write(s.outbox)
			s.addRequest("a", 1, 1)
		}},
		"a request under another holder's claim": {"I5", func(s *historyBuilder) {
			s.runFirstAttempt(accepted, sent, 1)
			s.addRequest("b", 1.2, 0)
		}},
		"a request after the claim has expired": {"I5", func(s *historyBuilder) {
			s.runFirstAttempt(rejected, pending, 0)
			s.beginSecondAttempt("a", 6)
			s.addRequest("a", 6.5, 1)
		}},
		"a request for a finished outbox": {"I5", func(s *historyBuilder) {
			s.runFirstAttempt(accepted, sent, 1)
			s.acquireClaim("b", 7)
			s.addRequest("b", 7.1, 0)
		}},
		"a terminal phase that is overwritten": {"I6", func(s *historyBuilder) {
			s.runFirstAttempt(accepted, sent, 1)
			s.recordOutcome("b", 2, rejected, pending)
		}},
		"an outcome that is overwritten": {"I6", func(s *historyBuilder) {
			s.runFirstAttempt(rejected, pending, 0)
			s.recordOutcome("a", 1, accepted, sent)
		}},
		"an attempt that is taken over": {"I6", func(s *historyBuilder) {
			s.runFirstAttempt(rejected, pending, 0)
			s.recordOutcome("b", 1, rejected, pending)
		}},
		"a live claim that is taken over": {"I7", func(s *historyBuilder) {
			s.runFirstAttempt(ambiguous, pending, 0)
			s.acquireClaim("b", 3)
		}},
		"a request that is not counted": {"I8", func(s *historyBuilder) {
			s.runFirstAttempt(rejected, pending, 0)
			s.addRequest("a", 2, 1)
		}},
		"a request that is counted too late": {"I8", func(s *historyBuilder) {
			s.runFirstAttempt(rejected, pending, 0)
			s.addRequest("a", 2, 1)
			s.beginSecondAttempt("a", 3)
		}},
		"an intent that vanishes": {"I9", func(s *historyBuilder) {
			s.commitOverdue()
			s.item.Status.Notifications = nil
			s.write(s.item)
		}},
		"an intent that never finishes": {"I9", func(s *historyBuilder) { s.commitOverdue() }},
		"a terminal phase without a reason": {"I9", func(s *historyBuilder) {
			s.commitOverdue()
			s.report(v1alpha1.NotificationDeadLettered, "")
		}},
		"a report that contradicts the outbox": {"I9", func(s *historyBuilder) {
			s.runFirstAttempt(accepted, sent, 1)
			s.report(v1alpha1.NotificationSuperseded, "WorkItemCompleted")
		}},
		"two effects despite EffectivelyOnce": {"I11", func(s *historyBuilder) { s.runFirstAttempt(accepted, sent, 2) }},
		"EffectivelyOnce without idempotency keys": {"I11", func(s *historyBuilder) {
			s.provider.Spec.Idempotency.Mode = v1alpha1.IdempotencyNone
			s.runFirstAttempt(accepted, sent, 1)
		}},
		"an effect of an attempt that was rejected": {"I12", func(s *historyBuilder) {
			s.runFirstAttempt(rejected, pending, 1)
			s.beginSecondAttempt("a", 2)
			s.addRequest("a", 2.1, 1)
			s.recordOutcome("a", 2, accepted, sent)
		}},
		"sent without an effect": {"I12", func(s *historyBuilder) { s.runFirstAttempt(accepted, sent, 0) }},
		"an ambiguous attempt is repeated under the same claim": {"I12", func(s *historyBuilder) {
			s.runFirstAttempt(ambiguous, pending, 1)
			s.beginSecondAttempt("a", 2)
			s.addRequest("a", 2.1, 0)
		}},
		"an ambiguous attempt is repeated without a manual decision": {"I12", func(s *historyBuilder) {
			s.provider.Spec.OnAmbiguous = v1alpha1.AmbiguousHold
			s.runFirstAttempt(ambiguous, pending, 1)
			s.acquireClaim("b", 6.5)
			s.beginSecondAttempt("b", 6.6)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newHistoryBuilder(t)
			c.build(s)
			violations := findViolations(s.history, s.world)
			if !slices.ContainsFunc(violations, func(line string) bool { return strings.HasPrefix(line, c.invariant+": ") }) {
				t.Errorf("no violation of %s was found, only:\n%s", c.invariant, strings.Join(violations, "\n"))
			}
		})
	}
}

func TestDecisionMayChangeATerminalPhase(t *testing.T) {
	t.Parallel()
	s := newHistoryBuilder(t)
	s.runFirstAttempt(rejected, v1alpha1.OutboxDeadLettered, 0)
	s.outbox.Status.Decision = &v1alpha1.Decision{Action: v1alpha1.DecisionReplay, Time: &metav1.Time{Time: s.at(2)}}
	s.outbox.Status.Phase = pending
	s.write(s.outbox)
	s.beginSecondAttempt("a", 3)
	s.addRequest("a", 3.1, 1)
	s.recordOutcome("a", 2, accepted, sent)
	s.report(v1alpha1.NotificationSent, "")
	if violations := findViolations(s.history, s.world); len(violations) != 0 {
		t.Errorf("unexpected violations:\n%s", strings.Join(violations, "\n"))
	}
}
