// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"fmt"
	"maps"
	"slices"
	"time"
)

// Check is a property of a run.
type Check string

// What must arrive.
const (
	OverdueNotified     Check = "an overdue item is notified for its current deadline"
	SnoozeEnds          Check = "a snooze ends with a notification"
	AcknowledgementEnds Check = "an acknowledgement ends with a notification"
	AllAlertedAgain     Check = "the owner and the last step are notified when an acknowledgement ends"
	StepNotified        Check = "a due escalation step is notified"
	RepeatNotified      Check = "a due repeat is notified"
	ReminderNotified    Check = "a due reminder is notified"
	EarlySnoozeEnds     Check = "a snooze before the due time ends with a reminder"
	RecipientReminded   Check = "a new recipient gets the latest reminder"
	RenewalNotified     Check = "a renewed or rescheduled item is notified for its new deadline"
	RecipientNotified   Check = "a new recipient is notified"
	EndNotified         Check = "a chat is notified of the end of a deadline"
	EndFollowsReminder  Check = "a chat that was reminded is notified of the end of a deadline"
	SnoozeAnnounced     Check = "a chat that was reminded is notified of a snooze"
	RenewalAnnounced    Check = "a chat is notified of a renewal during a snooze"
	RestoreLosesNothing Check = "a restore loses nothing"
)

// What must not arrive.
const (
	NoneWithoutCause      Check = "every notification has its own cause"
	NoCopies              Check = "only an unconfirmed notification is sent again"
	DueTimeTrue           Check = "a notification names the due time that its item had"
	NoneWhileSilenced     Check = "nothing is sent while an item is silenced"
	InOrder               Check = "notifications arrive in order"
	NewThread             Check = "the next deadline has its own thread"
	OwnMessageEdited      Check = "an edit replaces only a message about its item alone"
	UndoRepeatsNoStep     Check = "an undo repeats no escalation"
	RestoreRepeatsNothing Check = "a restore repeats nothing that was recorded as sent"
)

// What the settings of a provider must achieve.
const (
	HeldUntilReplayed Check = "under Hold, only a replay repeats an unconfirmed notification"
	NoneWhileBlocked  Check = "nothing is sent to a provider that is suspended or incomplete"
	NoneInQuietHours  Check = "no trigger is sent during quiet hours"
	WithinRateLimit   Check = "all replicas together keep the rate limit"
	CriticalFirst     Check = "a backlog is sent by priority"
	GroupedByKind     Check = "a grouped message has one transition"
)

// What must happen to incidents.
const (
	ResolvedWhenFinished    Check = "the incidents of a finished item are resolved"
	ResolvedWhenRescheduled Check = "the incidents of a rescheduled or snoozed item are resolved"
	ResolvedWhenDeleted     Check = "the incidents of a deleted item are resolved"
	ResolvedAfterOutage     Check = "an incident is resolved once its provider is back"
	ResolvedAfterRestore    Check = "an incident from before a restore is resolved"
	ResolvedWhenReplaced    Check = "an incident is resolved once another one has replaced it"
	ResolvedOnlyIfReplaced  Check = "a live incident is resolved only after its replacement"
	NoIncidentWhileSnoozed  Check = "a snooze before the due time has no incident, and one afterwards"
	IncidentAcknowledged    Check = "incidents are acknowledged with their item, and only then"
	AlertsAgain             Check = "an acknowledged incident alerts again after the acknowledgement"
	TriggeredAgain          Check = "a repeat triggers an incident that was resolved by hand"
)

// What must happen to tickets.
const (
	OneTicket          Check = "a deadline has one ticket, unless its receipt was lost"
	OnlyTriggersCreate Check = "no follow-up creates a ticket"
	OwnTicketUpdated   Check = "a notification updates only a ticket of its item"
	NewTicket          Check = "the next deadline has its own ticket"
	OverdueHasTicket   Check = "an overdue item has an open ticket"
	TicketClosed       Check = "a finished deadline has no open ticket"
	ClosedWhenDeleted  Check = "a deleted item has no open ticket"
	ClosedIfDeleted    Check = "a dormant outbox closes only the ticket of a deleted item"
	NoLateClosing      Check = "no closing arrives after the reopening"
)

// What must also happen to the tickets of a provider with comments.
const (
	TicketOpen      Check = "an unfinished deadline that has notified the tracker has one open ticket"
	TitleCurrent    Check = "the title of an open ticket has the current due time"
	ChangeCommented Check = "a comment follows a change of a ticket"
	SentIsVisible   Check = "a notification that is Sent has created a ticket or a comment"
)

var ticketChecks = []Check{
	OneTicket, OnlyTriggersCreate, OwnTicketUpdated, NewTicket, OverdueHasTicket, TicketClosed, NoLateClosing,
	TicketOpen, TitleCurrent, ChangeCommented, SentIsVisible,
}

// Checks lists the checks of Judge.
var Checks = append([]Check{
	OverdueNotified, SnoozeEnds, AcknowledgementEnds, StepNotified, RepeatNotified, ReminderNotified, RecipientNotified, EndNotified,
	OwnMessageEdited, RestoreLosesNothing, NoneWithoutCause, NoCopies, NoneWhileSilenced, InOrder, RestoreRepeatsNothing, ResolvedWhenFinished,
	ResolvedWhenRescheduled, ResolvedWhenDeleted, ResolvedAfterOutage, ResolvedAfterRestore, ResolvedOnlyIfReplaced,
	IncidentAcknowledged, AlertsAgain, TriggeredAgain, HeldUntilReplayed, NoneWhileBlocked, NoneInQuietHours, WithinRateLimit,
	CriticalFirst, GroupedByKind, EarlySnoozeEnds, RecipientReminded, RenewalNotified,
	NewThread, SnoozeAnnounced, RenewalAnnounced, NoIncidentWhileSnoozed, WaitShown, OrdinaryIsQuiet,
	DueTimeTrue, ResolvedWhenReplaced, AllAlertedAgain, EndFollowsReminder, ClosedWhenDeleted, ClosedIfDeleted, UndoRepeatsNoStep,
}, ticketChecks...)

// Violation is a failed check.
type Violation struct {
	At     time.Time
	Check  Check
	Detail string
}

// Report is the result of Judge.
type Report struct {
	// Violations are in chronological order.
	Violations []Violation
	// Exercised counts the situations in which each check applied.
	Exercised map[Check]int
}

// record adds the result of a check.
func (r *Report) record(check Check, at time.Time, holds bool, format string, args ...any) {
	r.Exercised[check]++
	if !holds {
		r.Violations = append(r.Violations, Violation{at, check, fmt.Sprintf(format, args...)})
	}
}

// Judge checks a history. It returns an error if a request cannot be decoded.
func Judge(h History) (Report, error) {
	report := Report{Exercised: map[Check]int{}}
	messages, err := decodeRequests(h.Requests)
	if err != nil {
		return report, err
	}
	checkEdits(messages, &report)
	messages = omitRootCopies(messages)
	for _, t := range splitAtRestores(h, messages) {
		j := &judge{timeline: t, availability: newAvailability(t), report: &report, items: map[string]*item{}}
		j.run()
		j.checkWaits(h.Waits)
	}
	checkSentTickets(h, &report)
	checkThreads(h, messages, &report)
	slices.SortStableFunc(report.Violations, func(a, b Violation) int { return a.At.Compare(b.At) })
	return report, nil
}

// judge checks one timeline.
type judge struct {
	timeline
	availability

	report    *Report
	items     map[string]*item
	terms     []*term
	incidents []*incident
	// unheard has the triggers that paged no one, because their incident was acknowledged.
	unheard []*message
}

func (j *judge) run() {
	for _, a := range j.actions {
		if a.Kind == Create && j.items[a.Subject] == nil {
			j.items[a.Subject] = newItem(a.Subject, j.actions, j.availability)
			j.terms = append(j.terms, j.items[a.Subject].terms...)
		}
	}
	j.checkArrivals()
	j.checkSettings()
	j.checkIncidents()
	for _, name := range slices.Sorted(maps.Keys(j.items)) {
		requests := slices.DeleteFunc(slices.Clone(j.tickets), func(r TicketRequest) bool { return r.Item != name })
		j.checkTickets(j.items[name].listStages(j.availability, requests), requests, formatTitleInUTC)
	}
	for _, t := range j.terms {
		j.checkCauses(t)
		j.checkExpected(t)
	}
}

// verify records the result of a check, unless an earlier timeline has covered its time.
func (j *judge) verify(check Check, at time.Time, holds bool, format string, args ...any) {
	if at.Before(j.live.from) {
		return
	}
	j.report.record(check, at, holds, format, args...)
}
