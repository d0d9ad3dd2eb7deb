// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"time"
)

// term is a period in which an item has one deadline. It has gaps if the item was finished and reopened so quickly that
// the manager may or may not have noticed.
type term struct {
	span

	item     *item
	deadline time.Time
	// policy is the one at the start. Its steps and reminders may be edited.
	policy Policy
	// specs excludes the gaps, and so does active.
	specs  []spec
	active spans
	// endedBy is the action at the end of the term.
	endedBy Kind
	// resumed is the earlier term with the same deadline that an undo has returned to, or nil.
	resumed *term
	acks    []acknowledgement
	// triggers has the first copy of each trigger that was committed in the term, in order of arrival.
	triggers []*message
}

// item is the history of one name.
type item struct {
	name  string
	specs []spec
	terms []*term
}

func newItem(name string, actions []Action, av availability) *item {
	it := &item{name: name}
	var current spec
	for _, a := range actions {
		if a.Subject != name || a.Kind == ResolveByHand {
			continue
		}
		if len(it.specs) > 0 {
			it.specs[len(it.specs)-1].to = a.At
		}
		current = current.apply(a)
		it.specs = append(it.specs, current)
	}
	var last *term
	for _, s := range it.specs {
		if last != nil && last.to.Equal(s.from) {
			last.endedBy = s.cause.Kind
		}
		if !s.exists {
			last = nil
		}
		if !s.isActive() {
			continue
		}
		if last == nil || !last.deadline.Equal(s.deadline()) || av.wasObserved(last.to, s.from) {
			last = &term{span: s.span, item: it, deadline: s.deadline(), policy: s.policy}
			last.resumed = it.findResumed(s)
			it.terms = append(it.terms, last)
		}
		last.to, last.specs, last.active = s.to, append(last.specs, s), last.active.plus(s.span)
	}
	for _, t := range it.terms {
		t.acks = findAcknowledgements(t, av)
	}
	return it
}

// findResumed returns the term to which the action that starts a spec returns, or nil if that is no undo.
func (it *item) findResumed(s spec) *term {
	if s.cause.Kind != Reopen && s.cause.Kind != UndoRenewal {
		return nil
	}
	for _, t := range slices.Backward(it.terms) {
		if t.deadline.Equal(s.deadline()) && !it.wasDeleted(span{t.from, s.from}) {
			return t
		}
	}
	return nil
}

// listResumedEscalations returns the escalations to a provider in the terms that a term has resumed. PagerDuty's do not count,
// because the undone action has resolved their incidents, and the undo has to open them again.
func (t *term) listResumedEscalations(provider string) (out []*message) {
	if provider == Pager {
		return nil
	}
	for former := t.resumed; former != nil; former = former.resumed {
		for _, m := range former.triggers {
			if m.kind == escalated && m.Provider == provider {
				out = append(out, m)
			}
		}
	}
	return out
}

func (it *item) specAt(at time.Time) spec {
	if i := slices.IndexFunc(it.specs, func(s spec) bool { return s.has(at) }); i >= 0 {
		return it.specs[i]
	}
	return spec{}
}

// termAt returns the term in which the item is active at a time, or nil.
func (it *item) termAt(at time.Time) *term {
	if i := slices.IndexFunc(it.terms, func(t *term) bool { return t.active.has(at) }); i >= 0 {
		return it.terms[i]
	}
	return nil
}

// activeAt returns the active period that contains a time. There must be one.
func (t *term) activeAt(at time.Time) span {
	return t.active[slices.IndexFunc(t.active, func(s span) bool { return s.has(at) })]
}

// unsilenced returns the periods after a time in which the item is active and certainly not acknowledged.
func (t *term) unsilenced(from time.Time) spans {
	out := t.active.within(span{from, never})
	for _, ack := range t.acks {
		out = out.without(ack.possible)
	}
	return out
}

// targetsAt returns the providers of the last step that is due at a time, and when the next step or an edit may change them.
func (t *term) targetsAt(at time.Time) (targets []string, until time.Time) {
	targets, until = t.policy.Notify, t.findStepEdit(at)
	for _, step := range t.item.specAt(at).policy.Escalations {
		if due := t.deadline.Add(step.After); due.After(at) {
			return targets, earlier(due, until)
		}
		targets = step.Notify
	}
	return targets, until
}

// findStepEdit returns when the steps are next edited after a time.
func (t *term) findStepEdit(after time.Time) time.Time {
	if i := slices.IndexFunc(t.specs, func(s spec) bool { return s.cause.Kind == EditSteps && s.from.After(after) }); i >= 0 {
		return t.specs[i].from
	}
	return never
}

// listStepTimes returns when the steps of a policy notify a provider.
func (t *term) listStepTimes(policy Policy, provider string) (out []time.Time) {
	for _, step := range policy.Escalations {
		if slices.Contains(step.Notify, provider) {
			out = append(out, t.deadline.Add(step.After))
		}
	}
	return out
}

// keepsStep reports whether a provider has a step at a time throughout a period, which must not be empty.
func (t *term) keepsStep(provider string, at time.Time, during span) bool {
	steps := t.traceEntries(func(policy Policy) []time.Time { return t.listStepTimes(policy, provider) })
	return during.from.Before(during.to) && slices.ContainsFunc(steps, func(e entry) bool {
		return e.at.Equal(at) && e.has(during.from) && e.has(during.to)
	})
}

// hasLostStep reports whether an edit in a period has removed one of a provider's steps.
func (t *term) hasLostStep(provider string, during span) bool {
	steps := t.traceEntries(func(policy Policy) []time.Time { return t.listStepTimes(policy, provider) })
	return slices.ContainsFunc(steps, func(e entry) bool { return during.has(e.to) })
}

// isNotifiedBy reports whether a provider is in Notify or in a step that is due at a time.
func (t *term) isNotifiedBy(provider string, at time.Time) bool {
	times := t.listStepTimes(t.item.specAt(at).policy, provider)
	return slices.Contains(t.policy.Notify, provider) || (len(times) > 0 && !times[0].After(at))
}

// findRemoval returns the first edit after a time that leaves a provider without notifications.
func (t *term) findRemoval(provider string, after time.Time) time.Time {
	for _, s := range t.specs {
		if s.from.After(after) && !t.isNotifiedBy(provider, s.from) {
			return s.from
		}
	}
	return never
}

// entry is the time of a step or a reminder, with a period in which the item's policy has it.
type entry struct {
	span

	at time.Time
}

// traceEntries follows the steps or the reminders of a term through its edits.
func (t *term) traceEntries(listTimes func(Policy) []time.Time) (out []entry) {
	var previousEnd time.Time
	for _, s := range t.specs {
		for _, at := range listTimes(s.policy) {
			if i := slices.IndexFunc(out, func(e entry) bool { return e.at.Equal(at) && e.to.Equal(previousEnd) }); i >= 0 {
				out[i].to = s.to
			} else {
				out = append(out, entry{s.span, at})
			}
		}
		previousEnd = s.to
	}
	return out
}

// reassignments returns the specs that change the item's channel while it is overdue.
func (t *term) reassignments() []spec {
	var out []spec
	for i, s := range t.specs {
		if i > 0 && s.from.After(t.deadline) && s.channel() != t.specs[i-1].channel() {
			out = append(out, s)
		}
	}
	return out
}
