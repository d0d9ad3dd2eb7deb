// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// modelSpec is the spec of an item in the model. Times are minutes since the start of the year.
type modelSpec struct {
	notify    []string
	reminders []int // Minutes before the due time.
	steps     []step
	every     int // Minutes between repeats; 0 if there are none.

	quiet bool // Team has quiet hours at night.

	due, until int  // 0 if there is none. until is the end of the snooze.
	isMarked   bool // The state is Completed.
	ack        ack
}

// binding is the date for which a snooze or a completion holds, once the due time has changed.
type binding struct {
	due       int // 0 if the due time has not changed since the action.
	hasLapsed bool
}

type step struct {
	after  int
	notify []string
}

// ack is an acknowledgement; its occurrence is 0 if there is none.
type ack struct {
	// limit is when the operator ends one without until.
	limit      int
	occurrence int
	overdue    bool // The phase that the user saw.
	until      int  // 0 if it has no end.
	due        int  // The due time that the user saw.
}

// delivery is one delivered notification.
type delivery struct {
	minute   int
	provider string
	what     string
}

func (m delivery) String() string {
	return fmt.Sprintf("day %d %02d:%02d %s: %s", m.minute/1440, m.minute/60%24, m.minute%60, m.provider, m.what)
}

// model is an independent reference implementation of the rules. It evaluates every minute and remembers what it has
// sent, without phases, intents or outboxes. The provider pager opens an incident for each notification and gets
// Cleared notifications.
type model struct {
	modelSpec
	sent []delivery

	// These are the snooze and the completion of the spec, unless they have lapsed.
	snoozed            int
	done               bool
	snooze, completion binding
	wasDone            bool // At the previous evaluation.

	overdue     bool
	occurrence  int
	began       int // When the occurrence began.
	fired       int // Steps.
	last        int // When the occurrence's last notification fired.
	repeated    int
	wasAcked    bool // At the previous evaluation, in this occurrence.
	expired     int  // When the last acknowledgement expired.
	remindedOf  int  // The due time that reminders are for.
	armed       int  // Reminders up to this minute are skipped.
	resumeAt    int  // The end of a snooze, at which the latest reminder is sent again.
	isCloser    bool // The due time last moved earlier.
	previousDue int
	catchUpAt   int      // When a passed reminder is sent for a moved due time; 0 if none is.
	caughtUp    int      // The lead time of that reminder, once it was sent.
	isEdited    bool     // Since the previous evaluation.
	resolved    incident // The last one, until the next is opened.
	resolvedAt  int
	reminded    []reminderRecord
	incidents   []incident
	cleared     map[int]int // By occurrence.
	acked       map[int]int
	everStarted bool
	waits       *delayed

	seen       modelSpec // At the previous evaluation.
	endedDue   int       // The due time of the previous deadline; 0 if the item cannot return to it.
	isNotified bool      // Of the current deadline.
}

// reminderRecord is a reminder that fired for a provider.
type reminderRecord struct {
	provider                string
	occurrence, due, before int
	isSent                  bool
}

// delayed is the newest notification that quiet hours delay.
type delayed struct {
	what       string
	occurrence int
	remindsOf  int // 0 unless it is a reminder.
	again      bool
}

// isNight reports whether a minute is within quiet hours.
func isNight(now int) bool { return now/60%24 >= 20 || now/60%24 < 7 }

type incident struct {
	occurrence int
	due        int // Of a reminder; 0 for others.
	acked      bool
}

const (
	pager = "pager"
	team  = "team"
)

// evaluate evaluates the item at one minute.
func (p *model) evaluate(now int) {
	p.lapse(now)
	dueAt := max(p.due, p.snoozed)
	if p.due == 0 {
		dueAt = 0
	}
	overdue := !p.done && dueAt != 0 && now >= dueAt
	begins := overdue && (!p.overdue || dueAt > p.began)
	p.clear(now, overdue, begins, dueAt)
	p.overdue = overdue
	if !p.done && p.due != 0 && dueAt == p.due {
		p.arm(now)
	}
	if overdue {
		p.catchUpAt = 0
	}
	resumeAt := p.resumeAt
	p.resumeAt = 0
	switch {
	case begins:
		p.occurrence++
		p.began, p.last, p.fired, p.repeated, p.wasAcked = now, now, 0, 0, false
		p.send(now, "Overdue", p.notify, 0)
		p.escalateAndRepeat(now, dueAt, true)
	case overdue:
		p.escalateAndRepeat(now, dueAt, false)
	case !p.done && p.due != 0 && dueAt == p.due:
		p.reminded = slices.DeleteFunc(p.reminded, func(r reminderRecord) bool { return r.occurrence < p.occurrence })
		earlier := len(p.reminded)
		p.remind(now)
		p.catchUp(now, earlier)
		p.resume(now, resumeAt, earlier)
	}
	p.acknowledge(now)
	p.sendDelayed(now, dueAt)
	p.isEdited = false
	p.seen = p.modelSpec
	p.wasDone = p.done
}

// lapse decides whether the snooze and the completion in the spec hold for the due time.
func (p *model) lapse(now int) {
	if p.until != p.seen.until {
		p.snooze = binding{}
	}
	if !p.isMarked {
		p.completion = binding{}
	}
	if hasMoved := p.seen.due != 0 && p.due != p.seen.due; hasMoved {
		if p.isMarked {
			p.completion.move(p.seen.due, p.due, func(bound int) bool { return p.due > now || p.due > bound })
		}
		if p.until > now || p.snooze.due != 0 {
			p.snooze.move(p.seen.due, p.due, func(bound int) bool { return p.until > now && p.endsSnooze(bound, now) })
		}
	}
	p.done = p.isMarked && !p.completion.hasLapsed
	p.snoozed = p.until
	if p.snooze.hasLapsed {
		p.snoozed = 0
	}
}

func (b *binding) move(from, to int, isOtherDeadline func(bound int) bool) {
	b.due = cmp.Or(b.due, from)
	b.hasLapsed = to != b.due && (b.hasLapsed || isOtherDeadline(b.due))
}

// endsSnooze reports whether a new due time ends a running snooze of another one.
func (p *model) endsSnooze(bound, now int) bool {
	if bound <= now {
		return p.due > now // Otherwise a missed date is corrected.
	}
	return p.due < p.until || p.beginsNextDeadline(now)
}

func (p *model) beginsNextDeadline(now int) bool {
	isFarAhead := p.due-p.seen.due >= 23*60 && p.due-now > 30*day
	followsCompletion := p.wasDone && p.due > p.seen.due
	return followsCompletion || (p.isNotified && isFarAhead)
}

// trackDeadline notes when the next deadline begins, and reports whether the item returns to the previous one.
func (p *model) trackDeadline(now, dueAt int) (hasReturned bool) {
	staysOverdue := p.overdue && dueAt <= p.began
	if p.due == p.seen.due || staysOverdue {
		return false
	}
	if p.beginsNextDeadline(now) {
		p.endedDue = p.seen.due
		p.isNotified = false
		return false
	}
	if p.due != p.endedDue {
		return false
	}
	p.endedDue = 0
	p.isNotified = true
	return true
}

// sendDelayed sends the delayed notification once quiet hours end, if it still applies.
func (p *model) sendDelayed(now, dueAt int) {
	w := p.waits
	if w == nil {
		return
	}
	if w.remindsOf == 0 && (p.done || !p.overdue || w.occurrence != p.occurrence) {
		p.waits = nil // The next occurrence notifies again.
		return
	}
	isReminderSuppressed := w.remindsOf != 0 && (p.done || p.due != w.remindsOf || dueAt != p.due || now < p.snoozed || (p.isAcked(now) && !p.overdue))
	isRepeatSuppressed := w.again && (!p.overdue || w.occurrence != p.occurrence || p.isAcked(now))
	if isReminderSuppressed || isRepeatSuppressed || isNight(now) {
		return
	}
	for i, r := range p.reminded {
		p.reminded[i].isSent = r.isSent || (r.due == w.remindsOf && w.what == fmt.Sprintf("Reminder-%d", r.before))
	}
	p.waits = nil
	p.sent = append(p.sent, delivery{now, team, fmt.Sprintf("%s:%d", w.what, w.occurrence)})
}

func (a ack) end() int { return max(a.until, a.limit) }

// matchesAck reports whether the acknowledgement matches the current period.
func (p *model) matchesAck(overdue bool) bool {
	occurrence := p.occurrence
	if !overdue {
		occurrence++
	}
	return !p.done && p.ack.occurrence == occurrence && p.ack.overdue == overdue && (overdue || p.ack.due == p.due)
}

// isLastIncidentAcked reports whether the occurrence's last incident was acknowledged and so no longer alerts.
func (p *model) isLastIncidentAcked() bool {
	last := incident{}
	for _, in := range p.incidents {
		if in.occurrence == p.occurrence {
			last = in
		}
	}
	return last.acked
}

func (p *model) isAcked(now int) bool {
	return p.matchesAck(p.overdue) && (p.ack.end() == 0 || now < p.ack.end())
}

func (p *model) escalateAndRepeat(now, dueAt int, hasFired bool) {
	hasAckEnded := p.wasAcked
	if p.matchesAck(true) && p.ack.until == 0 && p.ack.limit == 0 {
		p.ack.limit = now + 1440
	}
	if until := p.ack.end(); p.matchesAck(true) && until > p.expired && until <= now {
		hasAckEnded, p.expired = true, until // Perhaps all of it fell into an outage.
	}
	p.wasAcked = p.isAcked(now)
	if p.wasAcked {
		return
	}
	var notified []string
	if hasFired {
		notified = p.notify
	}
	for p.fired < len(p.steps) && now >= dueAt+p.steps[p.fired].after {
		p.fired++
		p.last, hasFired = now, true
		p.send(now, fmt.Sprintf("Escalated-%d", p.fired), p.steps[p.fired-1].notify, 0)
		notified = slices.Concat(notified, p.steps[p.fired-1].notify)
	}
	isDue := p.every != 0 && (now-dueAt)/p.every != (p.last-dueAt)/p.every
	var to []string
	if !hasFired && (isDue || hasAckEnded) {
		to = p.notify
		if p.fired > 0 {
			to = p.steps[p.fired-1].notify
		}
	}
	if hasAckEnded {
		isNotified := func(name string) bool { return slices.Contains(to, name) || slices.Contains(notified, name) }
		to = slices.Concat(to, slices.DeleteFunc(slices.Clone(p.notify), isNotified))
		if p.isLastIncidentAcked() && !slices.Contains(to, pager) {
			to = append(to, pager)
		}
	}
	if len(to) > 0 {
		p.last = now
		p.repeat(now, to)
	}
}

// repeat sends a repeat. The pager keeps an unacknowledged incident, and replaces acknowledged ones with a new one.
func (p *model) repeat(now int, to []string) {
	before, wasAcked := p.incidents, p.isLastIncidentAcked()
	p.repeated++
	p.send(now, fmt.Sprintf("Repeated-%d", p.repeated), to, 0)
	if !wasAcked {
		p.incidents = before
		return
	}
	for range before {
		if slices.Contains(to, pager) {
			p.incidents = p.incidents[1:]
			p.cleared[p.occurrence]++
			p.sent = append(p.sent, delivery{now, pager, fmt.Sprintf("Cleared-%d:%d", p.cleared[p.occurrence], p.occurrence)})
		}
	}
}

// arm skips the reminders that are in the past when the due time moves.
func (p *model) arm(now int) {
	if p.remindedOf != p.due {
		if p.everStarted {
			p.catchUpAt = p.planCatchUp(now)
			p.caughtUp = 0
			p.armed, p.isCloser, p.previousDue = now, p.due < p.remindedOf, p.remindedOf
		}
		p.everStarted, p.remindedOf = true, p.due
	}
}

func (p *model) planCatchUp(now int) int {
	isSmall := p.due-p.remindedOf < 23*60
	switch {
	case len(p.reminders) == 0:
		return 0
	case p.due/day < p.remindedOf/day, isSmall && p.catchUpAt == p.armed:
		return now
	case isSmall && p.catchUpAt == 0, p.due-slices.Min(p.reminders) > now:
		return 0
	}
	left := p.due - now
	if left < 2*day {
		return (now + p.due) / 2
	}
	daysAhead := (left + day) / (2 * day) // Half of the time that is left, rounded to whole days.
	return p.due - daysAhead*day
}

// catchUp reminds the providers whose last reminder named another due time. The records from the index fresh on are new.
func (p *model) catchUp(now, fresh int) {
	if p.catchUpAt == 0 || now < p.catchUpAt || now < p.snoozed || p.isAcked(now) {
		return
	}
	p.catchUpAt = 0
	passed := slices.DeleteFunc(slices.Clone(p.reminders), func(before int) bool { return p.due-before > p.armed })
	if len(passed) == 0 {
		return
	}
	nearest := slices.Min(passed)
	for _, name := range p.notify {
		knows := false
		for i, r := range p.reminded {
			if r.due != p.due {
				knows = false
			} else if r.provider == name && r.occurrence > p.occurrence {
				knows = i >= fresh || name != pager || len(p.incidents) > 0
			}
		}
		if !knows {
			p.reminded = append(p.reminded, reminderRecord{name, p.occurrence + 1, p.due, nearest, name != team || !p.quiet || !isNight(now)})
			p.send(now, fmt.Sprintf("Reminder-%d", nearest), []string{name}, p.due)
			p.caughtUp = nearest
		}
	}
}

func (p *model) remind(now int) {
	nearest := 0
	for _, before := range p.reminders {
		if at := p.due - before; at <= now && (at > p.armed || p.isCloser || before == p.caughtUp) && (nearest == 0 || before < nearest) {
			nearest = before
		}
	}
	wasReminded := slices.ContainsFunc(p.reminded, func(r reminderRecord) bool { return r.due == p.due && r.before <= nearest })
	// A resolve that does not name the current due time calls for another reminder.
	isWithdrawn := p.resolved.occurrence > p.occurrence && (p.resolvedAt < p.armed || p.resolved.due != p.previousDue)
	if now < p.snoozed || nearest == 0 || p.isAcked(now) || (wasReminded && !p.isEdited) {
		return
	}
	latest := p.reminded // Those for the due time that was last announced.
	for i, r := range p.reminded {
		if r.due != p.reminded[len(p.reminded)-1].due {
			latest = p.reminded[i+1:]
		}
	}
	to := slices.DeleteFunc(slices.Clone(p.notify), func(name string) bool {
		if name == pager && isWithdrawn {
			return false
		}
		return wasReminded || p.due-nearest <= p.armed && slices.ContainsFunc(latest, func(r reminderRecord) bool {
			return r.provider == name && r.isSent && r.before <= nearest && max(r.due-p.due, p.due-r.due) < p.due-p.armed
		})
	})
	for _, name := range to {
		p.reminded = append(p.reminded, reminderRecord{name, p.occurrence + 1, p.due, nearest, name != team || !p.quiet || !isNight(now)})
	}
	p.send(now, fmt.Sprintf("Reminder-%d", nearest), to, p.due)
}

// resume sends each provider its latest reminder again after a snooze. It omits those with a record from the index fresh on.
func (p *model) resume(now, resumeAt, fresh int) {
	isWanted := now < p.snoozed || (resumeAt != 0 && resumeAt == p.snoozed)
	if now < p.snoozed || p.isAcked(now) {
		if isWanted {
			p.resumeAt = p.snoozed
		}
		return
	}
	for _, name := range p.notify {
		// If a user undoes the snooze, only the pager needs the reminder again, because its incident was resolved.
		wasResolved := name == pager && resumeAt != 0 && len(p.incidents) == 0
		if !isWanted && !wasResolved {
			continue
		}
		latest := -1
		for i, r := range p.reminded {
			if r.provider == name && r.due == p.due && r.occurrence > p.occurrence {
				latest = i
			}
		}
		if latest < 0 || latest >= fresh || !p.reminded[latest].isSent {
			continue
		}
		r := p.reminded[latest]
		r.isSent = name != team || !p.quiet || !isNight(now)
		p.reminded = append(p.reminded, r)
		p.send(now, fmt.Sprintf("Reminder-%d", r.before), []string{name}, p.due)
	}
}

func (p *model) send(now int, what string, to []string, remindsOf int) {
	occurrence := p.occurrence
	if remindsOf != 0 {
		occurrence++
	}
	for _, name := range to {
		p.isNotified = true
		if name == pager && p.isCombined(now, what) {
			continue
		}
		if name == team {
			p.waits = nil
			if p.quiet && isNight(now) {
				p.waits = &delayed{what: what, occurrence: occurrence, remindsOf: remindsOf, again: strings.HasPrefix(what, "Repeated")}
				continue
			}
		}
		p.sent = append(p.sent, delivery{now, name, fmt.Sprintf("%s:%d", what, occurrence)})
		if name == pager {
			p.incidents, p.resolved = append(p.incidents, incident{occurrence: occurrence, due: remindsOf}), incident{}
		}
	}
}

// isCombined reports whether a step is due together with a later one that also notifies the pager.
func (p *model) isCombined(now int, what string) bool {
	isStep := what == "Overdue" || strings.HasPrefix(what, "Escalated")
	return isStep && !p.isAcked(now) && slices.ContainsFunc(p.steps[p.fired:], func(s step) bool {
		return now >= max(p.due, p.snoozed)+s.after && slices.Contains(s.notify, pager)
	})
}

// clear resolves the incidents that no longer apply.
func (p *model) clear(now int, overdue, begins bool, dueAt int) {
	hasReturned := p.trackDeadline(now, dueAt)
	var open []incident
	for _, in := range p.incidents {
		current := in.occurrence == p.occurrence && overdue && !begins
		toCome := in.occurrence == p.occurrence+1 && !p.done && (begins || (in.due == p.due && dueAt == p.due))
		isSnoozedAnew := now < p.snoozed && p.until != p.seen.until
		if current || (toCome && !isSnoozedAnew && !hasReturned) {
			open = append(open, in)
			continue
		}
		p.resolved, p.resolvedAt = in, now
		p.cleared[in.occurrence]++
		p.sent = append(p.sent, delivery{now, pager, fmt.Sprintf("Cleared-%d:%d", p.cleared[in.occurrence], in.occurrence)})
	}
	p.incidents = open
}

// acknowledge acknowledges the open incidents while the item is acknowledged.
func (p *model) acknowledge(now int) {
	if !p.isAcked(now) {
		return
	}
	for i := range p.incidents {
		if in := &p.incidents[i]; !in.acked {
			in.acked = true
			p.acked[in.occurrence]++
			p.sent = append(p.sent, delivery{now, pager, fmt.Sprintf("Acknowledged-%d:%d", p.acked[in.occurrence], in.occurrence)})
		}
	}
}
