// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"strings"
	"testing"
)

// expectedViolations maps each mechanism to a space, and to the violation that is found there without the mechanism.
var expectedViolations = map[mechanism]struct{ space, breaks string }{
	precondition:        {"claims", "I1: occurrence 1 begins a second time"},
	sameWrite:           {"claims", "I2: the item is Overdue, and has no intent to notify ops"},
	claimFirst:          {"claims", "I5: d1 sends a request, but there is no claim"},
	endUnderClaim:       {"edits", "I5: d1 sends a request, but the outbox is Superseded"},
	readAfterClaim:      {"claims", "I5: d1 sends a request, but it has not re-read the outbox after its claim"},
	observedExpiry:      {"claims", "I7: "},
	cancelInTime:        {"claims", "I6: d1 sends a request while a request of d2 is in flight"},
	fence:               {"claims", "I6: the outcome of attempt 1 by d2 is written on an outbox that is Sent"},
	countFirst:          {"claims", "I8: d1 sends request 2, but 1 attempts are counted"},
	stableKey:           {"claims", "I4: request 2 sends "},
	frozenBody:          {"retitled and retried", "I4: request 2 sends "},
	claimKept:           {"claims", "I12: "},
	ambiguousOutcome:    {"claims", "I12: "},
	reportFirst:         {"collection, stale caches", "I9: the outbox of report, occurrence 1, to ops is collected as Sent, but the item reports"},
	collectionDelay:     {"collection, stale caches", "I3: the outbox of report, occurrence 1, to ops is created a second time"},
	reportFinal:         {"collection, stale caches", "I9: the intent of report, occurrence 1, to ops is reopened"},
	sourceRead:          {"collection, stale caches", "I3: the outbox of report, occurrence 1, to ops is created a second time"},
	requeueAfterRequest: {"rejected", "I9: the intent of report, occurrence 1, to ops stays Recorded"},
	clearedLast:         {"cleared", "I9: d1 sends "},
	repeatAfterSilence:  {"acknowledgement expires", "I13: the item is overdue and unacknowledged, but no incident alerts"},
	deletionResolve:     {"deleted", "I14: the incident of report, occurrence 1, to ops stays open"},
	activationDelay:     {"deleted", "I14: d2 triggers the incident of report, occurrence 1, to ops after its resolve"},
	restoredStatus:      {"restored after the delivery", "I15: report, occurrence 1, to ops gets an outbox"},
	memberClaim:         {"group", "I5: "},
	memberTrust:         {"group", "I5: "},
	groupCancellation:   {"group", "I6: "},
	memberFence:         {"group", "I6: the outcome of attempt 1 by "},
	groupRefusal:        {"group, content rejected", "I9: invoice, occurrence 1, to ops is DeadLettered and never arrived"},
}

// TestDisablingAMechanismViolatesAnInvariant tests the model checker itself: if it misses these defects, it would also
// miss them in the production code.
func TestDisablingAMechanismViolatesAnInvariant(t *testing.T) {
	t.Parallel()
	for off := noMechanism + 1; off < mechanismCount; off++ {
		t.Run(off.String(), func(t *testing.T) {
			t.Parallel()
			want, ok := expectedViolations[off]
			if !ok {
				t.Fatal("expectedViolations has no entry for this mechanism")
			}
			c := spaceOf(t, want.space)
			c.off = off
			f := explore(c)
			if !strings.HasPrefix(f.violation, want.breaks) {
				t.Fatalf("violation = %q, want prefix %q", f.violation, want.breaks)
			}
			if len(f.trace) == 0 {
				t.Error("the violation has no trace")
			}
			t.Logf("%s: %s\n  %s", off.describeAbsence(), f.violation, strings.Join(f.trace, "\n  "))
		})
	}
}

// TestTimeNormalizationPreservesViolations checks that the same violation is found after the same number of steps with
// and without time normalization.
func TestTimeNormalizationPreservesViolations(t *testing.T) {
	t.Parallel()
	for _, off := range []mechanism{precondition, claimFirst, endUnderClaim, readAfterClaim, observedExpiry, countFirst, claimKept, ambiguousOutcome} {
		t.Run(off.String(), func(t *testing.T) {
			t.Parallel()
			normalized, exact := spaceOf(t, expectedViolations[off].space), spaceOf(t, expectedViolations[off].space)
			normalized.off, exact.off, exact.exactTimes = off, off, true
			b, s := explore(normalized), explore(exact)
			if len(b.trace) != len(s.trace) || b.violation[:3] != s.violation[:3] {
				t.Errorf("normalized: %s after %d steps; exact: %s after %d", b.violation, len(b.trace), s.violation, len(s.trace))
			}
			if s.states < b.states {
				t.Errorf("the exact space has %d states, fewer than the normalized one with %d", s.states, b.states)
			}
		})
	}
}

// TestSymmetricStatesHaveTheSameHash checks that swapping the two entrants and the two dispatchers does not change a
// state's sum.
func TestSymmetricStatesHaveTheSameHash(t *testing.T) {
	t.Parallel()
	m := newModel(spaceOf(t, "claims"))
	enc, seen := encoder{m: m}, 0
	level := []state{m.initialState()}
	for range firstSteps {
		var next []state
		for _, s := range level {
			m.next(&s, func(_ step, n *state) {
				if len(next) < 500 {
					next = append(next, *n)
				}
			})
		}
		for _, s := range next {
			other := s
			other.entrants[0], other.entrants[1] = s.entrants[1], s.entrants[0]
			other.dispatchers[0], other.dispatchers[1] = s.dispatchers[1], s.dispatchers[0]
			m.exchange(&other, true, noHolder)
			if enc.sum(&s) != enc.sum(&other) {
				t.Fatalf("the sums differ:\n%+v\n%+v", s, other)
			}
			if s != other {
				seen++
			}
		}
		level = next
	}
	if seen == 0 {
		t.Error("swapping the processes did not change any state")
	}
}
