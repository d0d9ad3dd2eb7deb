// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"time"
)

// acknowledgement is a period of silence.
type acknowledgement struct {
	// certain is when the item must be silent, and possible is when it may be. They differ if the manager may have
	// missed a reassignment.
	certain, possible span
	// hasExpired is true if the silence ended at the time that the user chose, and the manager saw that before the
	// next action.
	hasExpired bool
	// isByAssignee is true if the user who acknowledged was the assignee.
	isByAssignee bool
}

// findAcknowledgements returns the acknowledgements that apply in a term. One applies only to what the user saw: the
// missed deadline, or the time before the due time.
func findAcknowledgements(t *term, av availability) []acknowledgement {
	var out []acknowledgement
	for i, s := range t.item.specs {
		if s.cause.Kind != Acknowledge || !t.isOrResumesActiveAt(s.from) {
			continue
		}
		limit, seen := t.to, t.deadline
		if s.from.Before(t.deadline) {
			limit, seen = earlier(t.to, t.deadline), time.Time{}
		}
		if !s.cause.SeenOverdue.Equal(seen) {
			continue
		}
		if !s.cause.Time.IsZero() {
			limit = earlier(limit, s.cause.Time)
		}
		ack := traceAcknowledgement(t.item.specs[:i], t.item.specs[i:], t.from, limit, av)
		if hasUnobservedReassignment(t.item.specs[:i+1], av) {
			ack.certain.to = ack.certain.from // The manager cannot know which came first, and prefers to notify.
		}
		ack.isByAssignee = s.cause.Assignee == s.assignee
		ack.certain.from = later(ack.certain.from, t.from)
		ack.possible.from = ack.certain.from
		if s.from.Before(t.from) && !ack.possible.to.After(t.from) {
			continue // It had ended before the undo.
		}
		out = append(out, ack)
	}
	return out
}

// isOrResumesActiveAt reports whether the item was active at a time in a term, or in one that the term has resumed.
func (t *term) isOrResumesActiveAt(at time.Time) bool {
	return t.active.has(at) || (t.resumed != nil && t.resumed.isOrResumesActiveAt(at))
}

// hasUnobservedReassignment reports whether the manager may not have noticed a reassignment by the start of the last spec.
func hasUnobservedReassignment(specs []spec, av availability) bool {
	last := specs[len(specs)-1]
	return slices.ContainsFunc(specs, func(s spec) bool {
		return s.exists && normalizeName(s.assignee) != normalizeName(last.assignee) && !av.wasObserved(s.to, last.from)
	})
}

// traceAcknowledgement finds the end of the acknowledgement that starts the first of specs, which follow before.
func traceAcknowledgement(before, specs []spec, start, limit time.Time, av availability) acknowledgement {
	first := specs[0]
	ack := acknowledgement{certain: span{first.from, limit}, possible: span{first.from, limit}}
	for i, s := range specs[1:] {
		kind := s.cause.Kind
		hasMoved := !s.due.Equal(first.due) && !s.from.Before(start) // An undo has reverted any move before the start of the term.
		isReplaced := kind == Acknowledge || kind == Unacknowledge || hasMoved
		isReassigned := normalizeName(s.assignee) != normalizeName(first.assignee)
		if isReplaced || isReassigned {
			ack.certain.to = earlier(ack.certain.to, s.from)
		}
		// Before its first reconcile, nothing records the previous assignee of an item. A later edit does not make up for that.
		isNoticeable := normalizeName(s.assignee) != normalizeName(specs[i].assignee) && av.wasObserved(s.created, s.from) &&
			!mayLookUnchanged(before, s, av)
		if isReplaced || (isReassigned && isNoticeable && av.wasObserved(s.from, findReturn(specs[i+1:], first.assignee))) {
			ack.possible.to = earlier(limit, s.from)
			break
		}
	}
	ack.hasExpired = ack.possible.to.Equal(first.cause.Time) && av.wasObserved(first.cause.Time, first.to)
	return ack
}

// mayLookUnchanged reports whether a spec returns to an assignee before the manager had to notice that the item had left them.
func mayLookUnchanged(before []spec, s spec, av availability) bool {
	return slices.ContainsFunc(before, func(o spec) bool {
		return normalizeName(o.assignee) == normalizeName(s.assignee) && !av.wasObserved(o.to, s.from)
	})
}

// findReturn returns when an item is next assigned to an assignee.
func findReturn(specs []spec, assignee string) time.Time {
	for _, s := range specs {
		if normalizeName(s.assignee) == normalizeName(assignee) {
			return s.from
		}
	}
	return never
}
