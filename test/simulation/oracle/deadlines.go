// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"time"
)

// work identifies a deadline across its moves, snoozes and undone completions.
type work struct {
	// era changes with an edit that may or may not begin the next deadline. Only deadlines of one era can be compared.
	era   int
	begin time.Time
	// previous is the deadline that this one has replaced, or nil, and previousDue was its due time.
	previous    *work
	previousDue time.Time
	// isUndone is true if the item has returned to the previous deadline.
	isUndone bool
}

// isDistinctFrom reports whether two deadlines are certainly different pieces of work.
func (w *work) isDistinctFrom(other *work) bool {
	if w == other || w.era != other.era {
		return false
	}
	first := w
	if other.begin.Before(w.begin) {
		first = other
	}
	return !first.isUndone // A user may undo a renewal to correct its date, and then gets the same next deadline again.
}

// stage is a period in which nothing changes that a ticket shows.
type stage struct {
	span

	// work is nil while the item does not exist.
	work                  *work
	created, due, snoozed time.Time
	isActive              bool
}

// stages is the history of one item name, without gaps.
type stages []stage

// succession is how the deadline of a stage relates to that of the stage before it.
type succession int

const (
	// sameWork continues the deadline, or returns to the previous one by its due time.
	sameWork succession = iota
	nextWork
	unknownWork
)

func (ss stages) at(t time.Time) stage {
	if i := slices.IndexFunc(ss, func(s stage) bool { return s.has(t) }); i >= 0 {
		return ss[i]
	}
	return stage{}
}

// plus appends a stage and sets its work, unless it equals the last one.
func (ss stages) plus(s stage, how succession, requests []TicketRequest) stages {
	last := ss.at(s.from)
	hasMoved := !s.due.Equal(last.due)
	hadDueTime := slices.ContainsFunc(ss, func(o stage) bool { return o.work != last.work && o.due.Equal(s.due) })
	switch {
	case how == unknownWork || last.work == nil:
		s.work = &work{era: len(ss), begin: s.from}
	case how == nextWork:
		s.work = &work{era: last.work.era, begin: s.from, previous: last.work, previousDue: last.due}
	case hasMoved && ss.returnsToPrevious(s, requests):
		last.work.isUndone = true
		s.work = last.work.previous
		s.work.previousDue = time.Time{} // An item remembers only one previous deadline.
	case hasMoved && hadDueTime:
		s.work = &work{era: len(ss), begin: s.from} // The item may have returned to an older deadline.
	case hasMoved || s.isActive != last.isActive || !s.snoozed.Equal(last.snoozed):
		s.work = last.work
	default:
		return ss
	}
	return ss.endWith(s)
}

// returnsToPrevious reports whether a stage with a new due time must continue the ticket of the previous deadline.
func (ss stages) returnsToPrevious(s stage, requests []TicketRequest) bool {
	last := ss.at(s.from)
	if !s.due.Equal(last.work.previousDue) {
		return false
	}
	if last.isActive && !later(last.due, s.due).After(s.from) {
		return false // The item stays overdue, so its current ticket may continue.
	}
	// If the previous deadline has no ticket, the current one serves as well. A follow-up is no evidence of a ticket,
	// because the closing of one deadline's ticket is committed when the next deadline begins.
	return slices.ContainsFunc(requests, func(r TicketRequest) bool {
		return !r.isFollowUp() && ss.at(r.Committed).work == last.work.previous
	})
}

func (ss stages) endWith(s stage) stages {
	if len(ss) > 0 {
		ss[len(ss)-1].to = s.from
	}
	s.to = never
	return append(ss, s)
}

// listStages returns the stages of an item in a short sequence.
func (it *item) listStages(av availability, requests []TicketRequest) stages {
	var out stages
	for i, s := range it.specs {
		if !s.exists {
			out = out.endWith(stage{span: s.span})
			continue
		}
		next := stage{span: s.span, created: s.created, due: s.due, snoozed: s.snoozed, isActive: s.isActive()}
		out = out.plus(next, it.findSuccession(i, av), requests)
	}
	return out
}

// findSuccession classifies the action that starts the spec with an index.
func (it *item) findSuccession(index int, av availability) succession {
	s := it.specs[index]
	if s.cause.Kind == Create {
		return unknownWork
	}
	// The manager may see several actions as one edit. For example, a completion, its undoing and a move then look like a
	// later date after a completion.
	for i := index - 1; i > 0 && !av.wasObserved(it.specs[i].from, s.from); i-- {
		if (it.movesDueTime(i) && it.changesEnding(index)) || (it.changesEnding(i) && it.movesDueTime(index)) {
			return unknownWork
		}
	}
	before := it.specs[index-1]
	if s.cause.Kind == Renew || (!before.isActive() && s.due.After(before.due)) {
		return nextWork
	}
	return sameWork
}

func (it *item) movesDueTime(index int) bool {
	return !it.specs[index].due.Equal(it.specs[index-1].due)
}

// changesEnding reports whether the action that starts a spec ends a deadline, or undoes that.
func (it *item) changesEnding(index int) bool {
	before, after := it.specs[index-1], it.specs[index]
	return before.isActive() != after.isActive() || !before.done.Equal(after.done)
}

// listStages returns the stages of the item in a long sequence.
func (j *journalJudge) listStages() stages {
	var out stages
	for _, e := range j.Entries {
		how := sameWork
		isLaterAfterEnd := e.Before.State != Active && e.After.Due.After(e.Before.Due) && !j.isSameDay(e.Before.Due, e.After.Due)
		if e.isRenewal() || j.isPostponement(e) || isLaterAfterEnd {
			how = nextWork
		}
		next := stage{from: e.At, due: e.After.Due, snoozed: e.After.SnoozedUntil, isActive: e.After.State == Active}
		out = out.plus(next, how, j.Tickets)
	}
	return out
}
