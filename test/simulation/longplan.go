// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"math"
	"math/rand/v2"
	"time"
	_ "time/tzdata" // The users' zones must not depend on the machine.

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

const (
	day        = 24 * time.Hour
	daysInWeek = 7
)

const snoozeNote = "Waiting for a quote"

// Kinds of steps that only long sequences have.
const (
	// repeatCompletion repeats the latest completion, as a retry or a colleague would.
	repeatCompletion oracle.Kind = "repeat"
	// patchState only sets spec.state, and so names no due time.
	patchState oracle.Kind = "patch the state"
	// correctManifest changes the date in the manifest by longStep.shift.
	correctManifest oracle.Kind = "correct manifest"
	// awaitMessage waits for the next reminder or overdue notification.
	awaitMessage oracle.Kind = "wait for a message"
	// approachDueTime waits until only longStep.period is left.
	approachDueTime oracle.Kind = "approach the due time"
)

var users = []user{
	{"ada", time.UTC}, {"bob", loadZone("Australia/Sydney")}, {"cy", loadZone("America/Los_Angeles")}, {"dee", loadZone("Europe/Berlin")},
}

func loadZone(name string) *time.Location {
	zone, err := time.LoadLocation(name)
	if err != nil {
		panic(err)
	}
	return zone
}

// longItem is the only item of a long sequence.
type longItem struct {
	created, due time.Time
	// months is the renewal interval, or zero.
	months int
	from   v1alpha1.RenewalBase
	// zone is spec.timeZone, or nil.
	zone     *time.Location
	isAllDay bool
	// reminders are lead times.
	reminders []time.Duration
	// hasChat is true if the item also notifies Chat, whose threads show where a deadline begins.
	hasChat bool
	// tracker is the action that adds a tracker, or empty.
	tracker oracle.Kind
}

// nextDate is what a user enters for the next due date.
type nextDate int

const (
	// defaultDate omits --next, or leaves the page's field as it is.
	defaultDate nextDate = iota
	// enteredDate is the current due time plus longStep.period.
	enteredDate
	// noDate is --next none, or an emptied field.
	noDate
)

// longStep is an action and the wait after it. As with step, any subset of a plan is a plan.
type longStep struct {
	kind oracle.Kind
	user user
	via  oracle.Frontend
	// usesMessage makes the plugin's user copy --due from a message. A link always comes from one.
	usesMessage bool
	// messageAge selects the latest message with 0, the one before it with 1, and so on.
	messageAge int
	next       nextDate
	// shift is a small change of a date, and period is the distance to the next deadline.
	shift, period time.Duration
	// snoozeDays is the length of a snooze, and note is what its user enters, or empty.
	snoozeDays int
	note       string
	// shouldCompare also tries the request through the other frontends.
	shouldCompare bool
	// count selects the month of a report.
	count int
	// trackerFault starts before the action, and lasts until the next wait. It may be empty.
	trackerFault oracle.Kind
	wait         time.Duration
}

// longKinds lists a kind as often as its weight.
var longKinds = []oracle.Kind{
	oracle.Complete, oracle.Complete, oracle.Complete, oracle.Complete, oracle.Complete, repeatCompletion,
	awaitMessage, awaitMessage, awaitMessage, awaitMessage, oracle.Move, oracle.Move, oracle.Move,
	correctManifest, correctManifest, syncRenewed, oracle.Reschedule,
	oracle.Snooze, oracle.Snooze, oracle.Acknowledge, oracle.Reopen, oracle.Reopen, oracle.Cancel, oracle.Look, patchState,
}

// followedBy has the steps that interact with a step. Most of the time, the next step is one of them.
var followedBy = map[oracle.Kind][]oracle.Kind{
	awaitMessage:    {oracle.Complete, oracle.Move, oracle.Move, oracle.Snooze},
	oracle.Complete: {oracle.Complete, repeatCompletion, correctManifest, correctManifest},
	oracle.Move:     {oracle.Complete, oracle.Complete, oracle.Complete, correctManifest},
	oracle.Snooze:   {oracle.Complete, oracle.Reopen, oracle.Look, oracle.Snooze, correctManifest},
	correctManifest: {oracle.Complete, oracle.Complete, awaitMessage},
}

const actionsPerLongPlan = 12

func generateLongItem(seed uint64) longItem {
	r := rand.New(rand.NewPCG(seed, 2))
	created := time.Date(2027, time.January, 1+r.IntN(730), 12, 0, 0, 0, time.UTC)
	timeOfDay := pick(r, 30*time.Minute, 9*time.Hour, 22*time.Hour)
	item := longItem{
		created:   created,
		due:       created.Truncate(day).AddDate(0, 0, 10+r.IntN(50)).Add(timeOfDay),
		months:    pick(r, 0, 0, 0, 1, 3, 12, 12),
		from:      pick(r, v1alpha1.RenewFromDueTime, v1alpha1.RenewFromDueTime, v1alpha1.RenewFromCompletion),
		reminders: pick(r, nil, []time.Duration{14 * day}, []time.Duration{14 * day}, []time.Duration{30 * day, 7 * day}),
		hasChat:   seed%2 == 1,
	}
	if r.IntN(3) == 0 {
		item.zone = loadZone(pick(r, "Pacific/Pago_Pago", "America/Santiago", "Australia/Sydney", "Pacific/Kiritimati"))
		item.isAllDay = pick(r, true, true, false)
	}
	if tracker, hasTracker := chooseTracker(seed); hasTracker {
		item.tracker = tracker
	}
	opening := listOpeningSteps(seed)
	if opening != nil && item.reminders == nil {
		item.reminders = []time.Duration{14 * day}
	}
	if seed%openingPeriod == completesOldDate && item.months == 0 {
		item.months = 12
	}
	return item
}

// Some plans begin with steps that random ones hardly ever match. The remainder of seed/openingPeriod selects them.
const (
	openingPeriod = 10
	// completesOldDate runs the command of a reminder after the date has moved earlier.
	completesOldDate = 3
	// postponesPastReminders moves the date so little that the times of all reminders have still passed.
	postponesPastReminders = 4
	// movesIntoSnooze snoozes a reminder, and then moves the date to before the end of the snooze.
	movesIntoSnooze = 6
	// renewsToOldDate renews the item to a date for which it was already reminded, so two deadlines have the same due time.
	renewsToOldDate = 7
	// shortensSnooze snoozes the last reminder with a note, and then corrects the snooze so that it ends before that reminder.
	shortensSnooze = 8
)

// listOpeningSteps returns the fixed steps at the start of a plan, or nil. They need an item with a reminder.
func listOpeningSteps(seed uint64) []longStep {
	u := users[seed/openingPeriod%uint64(len(users))]
	remind := longStep{kind: awaitMessage}
	move := longStep{kind: oracle.Move, user: u, via: oracle.Plugin, shift: -2 * day}
	complete := longStep{kind: oracle.Complete, user: u, via: oracle.Plugin}
	snooze := longStep{kind: oracle.Snooze, user: u, via: oracle.Plugin, snoozeDays: daysInWeek}
	moveKind := []oracle.Kind{correctManifest, oracle.Move}[seed/openingPeriod%2]
	switch seed % openingPeriod {
	case completesOldDate:
		complete.usesMessage = true
		complete.messageAge = math.MaxInt
		return []longStep{remind, move, complete}
	case postponesPastReminders:
		move.kind = moveKind
		move.shift = 2 * day
		return []longStep{{kind: approachDueTime, period: 3 * day}, move, remind}
	case movesIntoSnooze:
		move.kind = moveKind
		return []longStep{{kind: approachDueTime, period: 8 * day}, snooze, move}
	case renewsToOldDate:
		complete.next = enteredDate
		complete.period = -move.shift
		return []longStep{remind, move, complete, remind}
	case shortensSnooze:
		snooze.via = []oracle.Frontend{oracle.Board, oracle.Link, oracle.Plugin}[seed/openingPeriod%3]
		snooze.note = snoozeNote
		snooze.snoozeDays = 20
		correction := longStep{kind: oracle.Snooze, user: u, via: snooze.via, snoozeDays: 9}
		return []longStep{{kind: approachDueTime, period: 22 * day}, snooze, correction, {kind: oracle.Look, user: u}, remind, remind}
	}
	return nil
}

func generateLongPlan(seed uint64) []longStep {
	r := rand.New(rand.NewPCG(seed, 3))
	plan := listOpeningSteps(seed)
	kinds := pick(r, longKinds, []oracle.Kind{awaitMessage})
	for range actionsPerLongPlan {
		s := generateLongStep(r, pick(r, kinds...))
		kinds = longKinds
		if related := followedBy[s.kind]; related != nil && r.IntN(4) > 0 {
			kinds = related
		}
		plan = append(plan, s)
		// Otherwise most runs would spend their time with a finished item.
		if s.kind == oracle.Cancel || s.kind == patchState || (s.kind == oracle.Complete && s.next == noDate) {
			next := pick(r, oracle.Reopen, oracle.Reopen, oracle.Reschedule, correctManifest)
			plan = append(plan, generateLongStep(r, next))
			if next != oracle.Reopen {
				kinds = []oracle.Kind{awaitMessage, awaitMessage, oracle.Cancel, oracle.Complete, oracle.Look} // The next deadline.
			}
		}
	}
	plan = append(plan, generateLongStep(r, oracle.Look))
	for range r.IntN(8) {
		plan[r.IntN(len(plan))].trackerFault = pick(r, trackerFaults...)
	}
	return plan
}

func generateLongStep(r *rand.Rand, kind oracle.Kind) longStep {
	// Dates are at risk mainly if a user moves them earlier, or a manifest moves them later.
	direction := pick(r, 1, 1, 1, -1)
	if kind == oracle.Move {
		direction = -direction
	}
	return longStep{
		kind:          kind,
		user:          pick(r, users...),
		via:           pick(r, oracle.Plugin, oracle.Plugin, oracle.Plugin, oracle.Link, oracle.Board),
		usesMessage:   r.IntN(3) > 0,
		messageAge:    pick(r, 0, 0, 0, 1, 2),
		next:          pick(r, defaultDate, defaultDate, defaultDate, defaultDate, enteredDate, enteredDate, enteredDate, noDate),
		shift:         pick(r, time.Hour, time.Hour, 2*day, 2*day, 10*day, 45*day) * time.Duration(direction),
		period:        pick(r, 30*day, 365*day, 365*day),
		shouldCompare: r.IntN(3) == 0,
		count:         r.IntN(12),
		wait:          pick(r, 0, 0, 0, time.Hour, day, 3*day, 20*day),
		snoozeDays:    pick(r, daysInWeek, daysInWeek, 2, 20),
		note:          pick(r, "", snoozeNote),
	}
}
