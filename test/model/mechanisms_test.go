// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"strings"
	"testing"
)

// needed says for each mechanism in which space it is missed first, and what breaks.
var expectedViolations = map[mechanism]struct{ space, breaks string }{
	precondition:        {"claims", "I1: occurrence 1 begins a second time"},
	sameWrite:           {"claims", "I2: the item is Overdue, and the intent to tell ops is not there"},
	claimFirst:          {"claims", "I5: d1 calls, and there is no claim"},
	endUnderClaim:       {"edits", "I5: d1 calls, and the outbox is Superseded"},
	readAfterClaim:      {"claims", "I5: d1 calls, and it has not looked at the outbox after its claim"},
	observedExpiry:      {"claims", "I7: "},
	cancelInTime:        {"claims", "I6: d1 calls while a call of d2 is in flight"},
	fence:               {"claims", "I6: the outcome of attempt 1 by d2 is written on an outbox that is Sent"},
	countFirst:          {"claims", "I8: d1 makes call 2, and 1 attempts are counted"},
	stableKey:           {"claims", "I4: call 2 sends "},
	frozenBody:          {"retitled and retried", "I4: call 2 sends "},
	claimKept:           {"claims", "I12: "},
	ambiguousOutcome:    {"claims", "I12: "},
	reportFirst:         {"collection, stale caches", "I9: the outbox of report, occurrence 1, to ops is collected as Sent, and the item says"},
	collectionDelay:     {"collection, stale caches", "I3: the outbox of report, occurrence 1, to ops is created a second time"},
	reportFinal:         {"collection, stale caches", "I9: the intent of report, occurrence 1, to ops opens again"},
	sourceRead:          {"collection, stale caches", "I3: the outbox of report, occurrence 1, to ops is created a second time"},
	requeueAfterRequest: {"rejected", "I9: the intent of report, occurrence 1, to ops stays Recorded"},
	clearedLast:         {"cleared", "I9: d1 sends "},
}

// TestEveryMechanismIsNeeded leaves each mechanism out of the model: an explorer that
// finds nothing then would find nothing in the product either.
func TestDisablingAMechanismViolatesAnInvariant(t *testing.T) {
	t.Parallel()
	for off := noMechanism + 1; off < mechanismCount; off++ {
		t.Run(off.String(), func(t *testing.T) {
			t.Parallel()
			want, ok := expectedViolations[off]
			if !ok {
				t.Fatal("nothing is said about it")
			}
			c := spaceOf(t, want.space)
			c.off = off
			f := explore(c)
			if !strings.HasPrefix(f.violation, want.breaks) {
				t.Fatalf("without it the explorer finds %q, want %q", f.violation, want.breaks)
			}
			if len(f.trace) == 0 {
				t.Error("there is no trace")
			}
			t.Logf("%s: %s\n  %s", off.describeAbsence(), f.violation, strings.Join(f.trace, "\n  "))
		})
	}
}

// TestBlurHidesNothing compares spaces in which times are forgotten with the same ones in
// which they are not: the same violation shows, after as many steps.
func TestTimeNormalizationPreservesViolations(t *testing.T) {
	t.Parallel()
	for _, off := range []mechanism{precondition, claimFirst, endUnderClaim, readAfterClaim, observedExpiry, countFirst, claimKept, ambiguousOutcome} {
		t.Run(off.String(), func(t *testing.T) {
			t.Parallel()
			blurred, sharp := spaceOf(t, expectedViolations[off].space), spaceOf(t, expectedViolations[off].space)
			blurred.off, sharp.off, sharp.exactTimes = off, off, true
			b, s := explore(blurred), explore(sharp)
			if len(b.trace) != len(s.trace) || b.violation[:3] != s.violation[:3] {
				t.Errorf("blurred: %s after %d steps; sharp: %s after %d", b.violation, len(b.trace), s.violation, len(s.trace))
			}
			if s.states < b.states {
				t.Errorf("the sharp space has %d states, the blurred one %d", s.states, b.states)
			}
		})
	}
}

// TestProcessesMayBeExchanged follows a world in which the second dispatcher does
// everything, and the same with the first one: each pair of states has one sum.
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
		t.Error("no state differed from its exchanged one")
	}
}
