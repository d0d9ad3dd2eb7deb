// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

// tolerance is the reason why the oracle need not report a planted fault. All but notChecked describe what a correct operator
// may do. They are coarser than the oracle's rules and share no code with them, so a check that is narrowed too far fails the test.
type tolerance string

const (
	mustBeReported tolerance = "none"
	changesNothing tolerance = "the receiver ends in the same state"
	mayBeUnknown   tolerance = "the operator may not know what has arrived"
	mayBeHeld      tolerance = "the provider holds a notification whose outcome is unknown"
	mayBeLate      tolerance = "an action or the end of the run comes before the request is late"
	mayBeReplaced  tolerance = "another message stands in for it"
	mayBeForgotten tolerance = "a restore may have made the operator forget it"
	mayBeCombined  tolerance = "the manager may have seen two actions as one"
	notChecked     tolerance = "the oracle does not know whether it is required"
)

func (f plantedFault) tolerance() tolerance {
	switch f.kind {
	case repeatedMessage:
		return f.toleranceOfCopy()
	case lostMessage:
		return f.toleranceOfLoss()
	case staysOpen:
		return f.toleranceOfOpenState()
	case wrongDueTime:
		return mustBeReported
	}
	return mustBeReported
}

func (f plantedFault) toleranceOfCopy() tolerance {
	if f.target.isIdempotent {
		return changesNothing
	}
	at := f.target.at
	if f.target.isUnconfirmed || f.hasAction(at, at.Add(oracle.Lag), oracle.Crash, oracle.CrashPeer, oracle.Stop, oracle.Freeze) {
		return mayBeUnknown
	}
	if f.hasAction(at.Add(-oracle.Grace), at, oracle.Delete) {
		return mayBeUnknown // The claims are deleted with their item.
	}
	return mustBeReported
}

func (f plantedFault) toleranceOfLoss() tolerance {
	if reason := f.toleranceOfRun(); reason != mustBeReported {
		return reason
	}
	if reason := f.toleranceOfTiming(); reason != mustBeReported {
		return reason
	}
	if f.target.provider == oracle.Tracker {
		return f.toleranceOfTicketLoss()
	}
	if f.target.kind == acknowledgeEvent {
		return f.toleranceOfLostAcknowledge()
	}
	at := f.target.at
	delay := f.allowedDelay()
	for _, r := range f.history.Requests {
		if r.Provider != f.target.provider {
			continue
		}
		if isWithin(r.At, at.Add(-delay), at.Add(delay)) {
			return mayBeReplaced
		}
		if r.IsUnconfirmed && r.At.Before(at) {
			return mayBeUnknown // A follow-up or a second reminder is required only after a confirmed message.
		}
	}
	if f.hasSetting(oracle.SetQuietHours) {
		return mayBeLate
	}
	switch f.target.kind {
	case "Reminder":
		if f.follows(oracle.Reschedule, oracle.Move, oracle.Renew, oracle.Reopen) {
			return notChecked // Only the long sequences know which reminders follow a move.
		}
	case "Escalated", "Repeated":
		if f.follows(oracle.EditSteps) {
			return notChecked // An edited step may count as one that was already sent.
		}
	}
	return mustBeReported
}

func (f plantedFault) toleranceOfLostAcknowledge() tolerance {
	if f.follows(oracle.ResolveByHand) {
		return changesNothing
	}
	if f.hasSetting(oracle.SetRateLimit) {
		return mayBeLate // Each request starts oracle.Grace anew.
	}
	return mustBeReported
}

func (f plantedFault) toleranceOfTicketLoss() tolerance {
	hasOtherAttempt := slices.ContainsFunc(f.history.Tickets, func(r oracle.TicketRequest) bool {
		return r.Key == f.target.key && string(r.Operation) == f.target.kind
	})
	if hasOtherAttempt {
		return mayBeReplaced
	}
	if f.target.kind == string(oracle.CreateTicket) && strings.Contains(f.target.text, "for Reminder") {
		return notChecked // Only an overdue item must have a ticket.
	}
	return mustBeReported
}

func (f plantedFault) toleranceOfOpenState() tolerance {
	if reason := f.toleranceOfRun(); reason != mustBeReported {
		return reason
	}
	if f.target.provider == oracle.Tracker {
		return f.toleranceOfOpenTicket()
	}
	key := strings.Fields(f.target.text)[2]
	trigger := slices.IndexFunc(f.history.Requests, func(r oracle.Request) bool { return strings.HasSuffix(r.String(), ") "+key) })
	if trigger < 0 || f.hasAction(f.history.Requests[trigger].At, f.history.End, oracle.ResolveByHand) {
		return changesNothing
	}
	if f.hasSetting(oracle.SetRateLimit) {
		return mayBeLate // Each request starts oracle.Grace anew, so a backlog can last until the end of the run.
	}
	if f.target.at.Add(f.allowedDelay()).After(f.history.End) {
		return mayBeLate
	}
	if f.followsSeveralActions() {
		return mayBeCombined
	}
	if strings.Contains(key, "Reminder") && f.follows(oracle.UndoRenewal) {
		return notChecked // The item is overdue at once, and the oracle lets the incident stay open until that ends.
	}
	return mustBeReported
}

func (f plantedFault) toleranceOfOpenTicket() tolerance {
	isUpdatedAgain := slices.ContainsFunc(f.history.Tickets, func(r oracle.TicketRequest) bool {
		return r.Ticket == f.target.ticket && r.Operation == oracle.UpdateTicket && !r.At.Before(f.target.at) && r.State == "closed"
	})
	if isUpdatedAgain {
		return changesNothing
	}
	if f.hasAction(time.Time{}, f.history.End, oracle.AddSilentTracker) {
		return notChecked // It may close the ticket of a moved or snoozed item, but need not.
	}
	return f.toleranceOfTiming()
}

// toleranceOfRun returns a reason that excuses a missing request at any time of the run.
func (f plantedFault) toleranceOfRun() tolerance {
	if f.hasSetting(oracle.SetHold) {
		return mayBeHeld
	}
	if f.hasAction(time.Time{}, f.history.End, oracle.Restore) {
		return mayBeForgotten
	}
	return mustBeReported
}

// toleranceOfTiming returns a reason why a request need not have arrived in the situation in which it did.
func (f plantedFault) toleranceOfTiming() tolerance {
	at := f.target.at
	late := at.Add(f.allowedDelay())
	if late.After(f.history.End) {
		return mayBeLate
	}
	rejectsResolves := false
	for _, a := range f.history.Actions {
		if isWithin(a.At, at.Add(1), late) {
			return mayBeLate
		}
		if a.Kind == oracle.Acknowledge && isWithin(a.Time, at.Add(1), late) {
			return mayBeLate // The acknowledgement expires.
		}
		if a.Subject == f.target.provider && !a.At.After(at) {
			rejectsResolves = a.Kind == oracle.RejectResolves || (rejectsResolves && a.Kind != oracle.Repair)
		}
	}
	if rejectsResolves {
		return notChecked // The oracle counts that as an outage for all requests.
	}
	if f.followsSeveralActions() {
		return mayBeCombined
	}
	return mustBeReported
}

// followsSeveralActions reports whether there were actions at different times shortly before the request.
func (f plantedFault) followsSeveralActions() bool {
	since := f.target.at.Add(-f.allowedDelay())
	var times []time.Time
	for _, a := range f.history.Actions {
		if a.Kind != oracle.Freeze && isWithin(a.At, since, f.target.at) {
			times = append(times, a.At)
		}
	}
	return len(slices.CompactFunc(times, time.Time.Equal)) > 1
}

// allowedDelay adds the provider's rate limit, grouping and quiet hours to oracle.Grace.
func (f plantedFault) allowedDelay() time.Duration {
	delay := oracle.Grace
	for _, a := range f.history.Actions {
		if a.Subject == f.target.provider {
			delay += a.Duration
		}
	}
	return delay
}

func (f plantedFault) hasSetting(kind oracle.Kind) bool {
	return slices.ContainsFunc(f.history.Actions, func(a oracle.Action) bool { return a.Kind == kind && a.Subject == f.target.provider })
}

func (f plantedFault) follows(kinds ...oracle.Kind) bool {
	return f.hasAction(time.Time{}, f.target.at, kinds...)
}

func (f plantedFault) hasAction(from, to time.Time, kinds ...oracle.Kind) bool {
	return slices.ContainsFunc(f.history.Actions, func(a oracle.Action) bool { return isWithin(a.At, from, to) && slices.Contains(kinds, a.Kind) })
}

// isWithin reports whether from <= t <= to.
func isWithin(t, from, to time.Time) bool { return !t.Before(from) && !t.After(to) }
