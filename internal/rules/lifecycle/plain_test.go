// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle_test

import (
	"fmt"
	"slices"
	"strings"
)

// wish is what people want of an item, in minutes since the beginning of the year.
type wish struct {
	notify    []string
	reminders []int // Minutes before the due time.
	steps     []step
	every     int // Minutes between repetitions; 0 if there are none.

	quiet bool // Team has quiet hours at night.

	due, snoozed int // 0 if there is none.
	done         bool
	ack          ack
}

type step struct {
	after  int
	notify []string
}

// ack is an acknowledgement; its occurrence is 0 if there is none.
type ack struct {
	occurrence int
	overdue    bool // What the person saw.
	until      int  // 0 if it has no end.
	due        int  // The due time of the item then.
}

// heard is one message.
type heard struct {
	minute   int
	provider string
	what     string
}

func (m heard) String() string {
	return fmt.Sprintf("day %d %02d:%02d %s: %s", m.minute/1440, m.minute/60%24, m.minute%60, m.provider, m.what)
}

// plain is the second implementation of the rules: it looks at every minute, and remembers what it has
// said. It has no phases, no intents and no outboxes. pager is the provider that has an incident for each
// message, and hears of its end.
type plain struct {
	wish
	said []heard

	overdue     bool
	occurrence  int
	began       int // When the occurrence began.
	fired       int // Steps.
	last        int // When somebody was last notified of the occurrence.
	repeated    int
	remindedOf  int         // The due time that reminders are for.
	armed       int         // Reminders up to this minute are not said.
	reminded    map[int]int // The length of the nearest one that was said, by due time.
	incidents   []incident
	cleared     map[int]int // By occurrence.
	acked       map[int]int
	everStarted bool
	waits       *delayed
}

// delayed is a message that waits for the end of the quiet hours: the newest one.
type delayed struct {
	what       string
	occurrence int
	remindsOf  int // 0 unless it is a reminder.
	again      bool
}

// night tells whether it is quiet.
func night(now int) bool { return now/60%24 >= 20 || now/60%24 < 7 }

type incident struct {
	occurrence int
	due        int // Of a reminder; 0 for others.
	acked      bool
}

const (
	pager = "pager"
	team  = "team"
)

// look is one look at the item.
func (p *plain) look(now int) {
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
	switch {
	case begins:
		p.occurrence++
		p.began, p.last, p.fired, p.repeated = now, now, 0, 0
		p.say(now, "Overdue", p.notify, 0)
		p.goOn(now, dueAt, true)
	case overdue:
		p.goOn(now, dueAt, false)
	case !p.done && p.due != 0 && dueAt == p.due:
		p.remind(now)
	}
	p.acknowledge(now)
	p.wakeUp(now, dueAt)
}

// wakeUp says what waited for the end of the night, if it is still true.
func (p *plain) wakeUp(now, dueAt int) {
	w := p.waits
	if w == nil {
		return
	}
	if w.remindsOf == 0 && (p.done || !p.overdue || w.occurrence != p.occurrence) {
		p.waits = nil // The next occurrence is told anew.
		return
	}
	if w.remindsOf != 0 && (p.done || p.due != w.remindsOf || dueAt != p.due || now < p.snoozed || p.holds(now) && !p.overdue) ||
		w.again && (!p.overdue || w.occurrence != p.occurrence || p.holds(now)) || night(now) {
		return
	}
	p.waits = nil
	p.said = append(p.said, heard{now, team, fmt.Sprintf("%s:%d", w.what, w.occurrence)})
}

// taken tells whether somebody has the item.
func (p *plain) taken(overdue bool) bool {
	occurrence := p.occurrence
	if !overdue {
		occurrence++
	}
	return !p.done && p.ack.occurrence == occurrence && p.ack.overdue == overdue && (overdue || p.ack.due == p.due)
}

// answered tells whether somebody had the last incident of the occurrence. It does not ring any more.
func (p *plain) answered() bool {
	last := incident{}
	for _, in := range p.incidents {
		if in.occurrence == p.occurrence {
			last = in
		}
	}
	return last.acked
}

func (p *plain) holds(now int) bool {
	return p.taken(p.overdue) && (p.ack.until == 0 || now < p.ack.until)
}

func (p *plain) goOn(now, dueAt int, somebodyHears bool) {
	if p.holds(now) {
		return
	}
	for p.fired < len(p.steps) && now >= dueAt+p.steps[p.fired].after {
		p.fired++
		p.last, somebodyHears = now, true
		p.say(now, fmt.Sprintf("Escalated-%d", p.fired), p.steps[p.fired-1].notify, 0)
	}
	if p.every == 0 || somebodyHears || (now-dueAt)/p.every == (p.last-dueAt)/p.every {
		return
	}
	to := p.notify
	if p.fired > 0 {
		to = p.steps[p.fired-1].notify
	}
	to = slices.DeleteFunc(slices.Clone(to), func(name string) bool { return name == pager && !p.answered() })
	if len(to) > 0 {
		p.repeated++
		p.last = now
		p.say(now, fmt.Sprintf("Repeated-%d", p.repeated), to, 0)
	}
}

// arm leaves out the reminders that lie behind when a due time has moved.
func (p *plain) arm(now int) {
	if p.remindedOf != p.due {
		if p.everStarted {
			p.armed = now
		}
		p.everStarted, p.remindedOf = true, p.due
	}
}

func (p *plain) remind(now int) {
	nearest := 0
	for _, before := range p.reminders {
		if at := p.due - before; at <= now && at > p.armed && (nearest == 0 || before < nearest) {
			nearest = before
		}
	}
	if now < p.snoozed || nearest == 0 || p.holds(now) || p.reminded[p.due] != 0 && p.reminded[p.due] <= nearest {
		return
	}
	p.reminded[p.due] = nearest
	p.say(now, fmt.Sprintf("Reminder-%d", nearest), p.notify, p.due)
}

func (p *plain) say(now int, what string, to []string, remindsOf int) {
	occurrence := p.occurrence
	if remindsOf != 0 {
		occurrence++
	}
	for _, name := range to {
		if name == team {
			p.waits = nil
			if p.quiet && night(now) {
				p.waits = &delayed{what: what, occurrence: occurrence, remindsOf: remindsOf, again: strings.HasPrefix(what, "Repeated")}
				continue
			}
		}
		p.said = append(p.said, heard{now, name, fmt.Sprintf("%s:%d", what, occurrence)})
		if name == pager {
			p.incidents = append(p.incidents, incident{occurrence: occurrence, due: remindsOf})
		}
	}
}

// clear resolves the incidents of what is not true any more.
func (p *plain) clear(now int, overdue, begins bool, dueAt int) {
	var open []incident
	for _, in := range p.incidents {
		current := in.occurrence == p.occurrence && overdue && !begins
		toCome := in.occurrence == p.occurrence+1 && !p.done && (begins || in.due == p.due && dueAt == p.due)
		if current || toCome {
			open = append(open, in)
			continue
		}
		p.cleared[in.occurrence]++
		p.said = append(p.said, heard{now, pager, fmt.Sprintf("Cleared-%d:%d", p.cleared[in.occurrence], in.occurrence)})
	}
	p.incidents = open
}

// acknowledge stops what rings while somebody has the item.
func (p *plain) acknowledge(now int) {
	if !p.holds(now) {
		return
	}
	for i := range p.incidents {
		if in := &p.incidents[i]; !in.acked {
			in.acked = true
			p.acked[in.occurrence]++
			p.said = append(p.said, heard{now, pager, fmt.Sprintf("Acknowledged-%d:%d", p.acked[in.occurrence], in.occurrence)})
		}
	}
}
