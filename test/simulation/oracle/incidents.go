// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"strings"
	"time"
)

// incident is an incident in PagerDuty.
type incident struct {
	// span is when it is open.
	span

	trigger *message
	term    *term
	// acknowledged is when the operator acknowledged it.
	acknowledged     time.Time
	isResolvedByHand bool
}

// checkIncidents replays the requests as PagerDuty would process them, and checks the resulting incidents.
func (j *judge) checkIncidents() {
	for _, m := range j.messages {
		if m.Provider != Pager {
			continue
		}
		open := j.findIncident(func(in *incident) bool { return in.trigger.key == m.key && in.has(m.At) })
		switch {
		case open == nil && m.isTrigger():
			j.openIncident(m)
		case open == nil: // PagerDuty ignores the request.
		case m.kind == resolve:
			open.to, open.isResolvedByHand = m.At, false
			j.checkReplacement(open)
		case m.kind == acknowledge:
			open.acknowledged = earlier(open.acknowledged, m.At)
			j.checkAcknowledgeRequest(open, m)
		case !open.acknowledged.Equal(never):
			j.unheard = append(j.unheard, m)
		}
	}
	for _, in := range j.incidents {
		j.expectResolve(in)
		j.expectResolveOfReplaced(in)
		j.expectSilentSnoozes(in)
		j.expectAcknowledge(in)
		j.expectAlertAgain(in)
	}
}

func (j *judge) findIncident(matches func(*incident) bool) *incident {
	if i := slices.IndexFunc(j.incidents, matches); i >= 0 {
		return j.incidents[i]
	}
	return nil
}

// openIncident opens an incident, which lasts until a user resolves it unless the operator does so first.
func (j *judge) openIncident(m *message) {
	in := &incident{span: span{m.At, never}, trigger: m, term: j.findTerm(m), acknowledged: never}
	if in.term == nil {
		return // checkArrivals reports it.
	}
	if current := in.term.item.termAt(m.At); m.kind == reminder && current != nil && current.deadline.Equal(in.term.deadline) {
		in.term = current // An unsent reminder applies again when its item is reopened.
	}
	resolvesIt := func(a Action) bool { return a.Kind == ResolveByHand && a.Subject == m.item && a.At.After(m.At) }
	if i := slices.IndexFunc(j.actions, resolvesIt); i >= 0 {
		in.to, in.isResolvedByHand = j.actions[i].At, true
	}
	j.incidents = append(j.incidents, in)
}

// isResolvedByHand reports whether a user has resolved the latest incident of a term by a time.
func (j *judge) isResolvedByHand(t *term, at time.Time) bool {
	for _, in := range slices.Backward(j.incidents) {
		if in.term == t && in.from.Before(at) {
			return in.isResolvedByHand && !in.has(at)
		}
	}
	return false
}

// checkReplacement checks a resolve by the operator. If the item was finished and reopened in the meantime, the
// replacement may come later.
func (j *judge) checkReplacement(old *incident) {
	t, at := old.term, old.to
	if !t.has(at) {
		return
	}
	replacement := j.findIncident(func(in *incident) bool {
		return in.term == t && in.trigger.key != old.trigger.key && !in.from.Before(old.from) && (in.has(at) || in.isResolvedByHand)
	})
	if gaps := (spans{t.span}).without(t.active...).within(span{old.trigger.committed, at.Add(1)}); replacement == nil && len(gaps) > 0 {
		if old.trigger.isAlert() && slices.Contains(t.policy.Notify, Pager) {
			j.expect(ResolvedOnlyIfReplaced, t, t.unsilenced(at), []string{Pager}, isAlertSince(t, gaps[0].to))
		}
		return
	}
	if replacement == nil && old.wasSnoozed() {
		j.expectIncidentAfterSnooze(old)
		return
	}
	j.verify(ResolvedOnlyIfReplaced, at, replacement != nil, "resolved without a replacement: %s", old.trigger)
}

// findLastTerm returns the term whose end must resolve an incident. If a due time was moved and passed before the manager
// noticed either, the reminder's incident may stay open: the item is overdue, and its end resolves the incident.
func (j *judge) findLastTerm(in *incident) *term {
	last := in.term
	if in.trigger.kind != reminder || j.wasObserved(last.deadline, last.to) {
		return last
	}
	for _, t := range last.item.terms {
		isNext := t.from.After(in.term.from) && !t.item.wasDeleted(span{in.term.to, t.from})
		if isNext && t.deadline.Before(t.to) && !j.wasObserved(in.term.to, later(t.from, t.deadline)) {
			last = t
		}
	}
	return last
}

func (j *judge) expectResolve(in *incident) {
	t := j.findLastTerm(in)
	needed := span{later(t.to, in.from), never}
	if in.isResolvedByHand {
		needed.to = in.to
	}
	// Nothing records the incidents of an item that is deleted before a backup, or before a manager sees it restored.
	for _, a := range j.actions {
		if a.Kind == Restore && a.At.After(in.trigger.committed) && t.item.wasDeleted(span{t.to, j.findObservation(a.At)}) {
			needed.to = earlier(needed.to, a.At)
		}
	}
	deadline, ok := j.findDeadline(in.term, spans{needed}, 0, Pager)
	if !ok {
		return
	}
	checks := []Check{ResolvedWhenRescheduled}
	switch {
	case t.item.wasDeleted(span{t.to, earlier(in.to, deadline)}) || t.endedBy == Delete:
		checks[0] = ResolvedWhenDeleted
	case t.endedBy == Complete || t.endedBy == Renew || t.endedBy == Cancel:
		checks[0] = ResolvedWhenFinished
	}
	if len(j.outages[Pager].within(span{needed.from, deadline})) > 0 {
		checks = append(checks, ResolvedAfterOutage)
	}
	if in.from.Before(j.live.from) {
		checks = append(checks, ResolvedAfterRestore)
	}
	for _, check := range checks {
		j.verify(check, deadline, !in.has(deadline), "still open: %s", in.trigger)
	}
}

// expectResolveOfReplaced requires that an incident does not stay open beside the one that replaces it.
func (j *judge) expectResolveOfReplaced(old *incident) {
	replacement := j.findIncident(func(in *incident) bool { return in.replaces(old) })
	if replacement == nil {
		return
	}
	needed := old.term.unsilenced(replacement.from)
	if deadline, ok := j.findDeadline(old.term, needed, 0, Pager); ok {
		j.verify(ResolvedWhenReplaced, deadline, !old.has(deadline), "still open beside %s: %s", replacement.trigger, old.trigger)
	}
}

// replaces reports whether an incident pages again after an acknowledgement of the missed deadline, or after a reopening. The
// second overdue notification proves that the manager has noticed the completion, however short it was.
func (in *incident) replaces(old *incident) bool {
	if in.term != old.term || in.trigger.key == old.trigger.key {
		return false
	}
	if in.trigger.kind == repeated {
		// A repeat that stands in for a waiting step has the key of that step, and replaces nothing.
		hasOwnKey := strings.Contains(in.trigger.key, repeated)
		return hasOwnKey && isBetween(old.acknowledged, old.term.deadline, in.trigger.committed)
	}
	return in.trigger.kind == overdue && old.trigger.isAlert() && in.trigger.committed.After(old.trigger.committed)
}

func (j *judge) expectAcknowledge(in *incident) {
	for _, ack := range in.term.acks {
		needed := spans{ack.certain}.within(in.span)
		if deadline, ok := j.findDeadline(in.term, needed, 0, Pager); ok {
			j.verify(IncidentAcknowledged, deadline, !in.acknowledged.After(deadline), "still alerting: %s", in.trigger)
		}
	}
}

// checkAcknowledgeRequest checks that the operator does not silence the incident of an unacknowledged item.
func (j *judge) checkAcknowledgeRequest(in *incident, m *message) {
	if !in.term.has(m.At) {
		return
	}
	isWanted := slices.ContainsFunc(in.term.acks, func(ack acknowledgement) bool {
		return !m.At.Before(ack.possible.from) && !j.wasObserved(ack.possible.to, j.findDecision(m))
	})
	j.verify(IncidentAcknowledged, m.At, isWanted, "acknowledged although its item is not: %s", in.trigger)
}

// expectAlertAgain requires a new page after the operator has acknowledged an incident, for as long as the item names Pager.
// I13 excludes an acknowledgement that ends within seconds of an escalation, and the removal of a step that is waiting.
func (j *judge) expectAlertAgain(in *incident) {
	t := in.term
	needed := t.unsilenced(in.acknowledged)
	if !in.trigger.isAlert() || len(needed) == 0 {
		return
	}
	end := needed[0].from
	if slices.ContainsFunc(t.triggers, func(m *message) bool {
		return m.Provider == Pager && m.kind == escalated && m.At.Before(end) && !j.wasObserved(m.At, end)
	}) {
		return
	}
	needed = needed.within(span{to: earlier(t.findRemoval(Pager, in.trigger.committed), t.findStepEdit(end))})
	j.expect(AlertsAgain, t, needed, []string{Pager}, func(m *message) bool {
		return m.isAlert() && m.key != in.trigger.key && j.findIncident(func(other *incident) bool {
			return other.trigger.key == m.key && other.acknowledged.After(end) && !other.to.Before(in.acknowledged)
		}) != nil
	})
}
