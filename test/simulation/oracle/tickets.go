// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"strings"
	"time"
)

// titleLayout is the format of the due time in a ticket's title.
const titleLayout = "(due 2 January 2006, 15:04 MST)"

// ticketJudge checks the tickets of one item name in one timeline.
type ticketJudge struct {
	*judge

	stages   stages
	requests []TicketRequest
	// hasComments is false for a provider that closes its ticket with every Cleared.
	hasComments bool
	// formatTitle returns how the title of a ticket ends.
	formatTitle func(due time.Time) string
}

// checkTickets checks each of an item's requests to Tracker, and its tickets whenever they must be up to date.
func (j *judge) checkTickets(history stages, requests []TicketRequest, formatTitle func(due time.Time) string) {
	always := span{to: never}
	if !j.hasOccurred(always, "", AddTracker, AddSilentTracker) {
		return
	}
	tj := &ticketJudge{judge: j, stages: history, requests: requests, hasComments: j.hasOccurred(always, "", AddTracker)}
	tj.formatTitle = formatTitle
	for i, r := range requests {
		if j.live.has(r.At) {
			tj.checkRequest(r, tj.listTickets(requests[:i]))
			tj.checkCopies(r, requests[:i])
			tj.checkTitle(r)
		}
	}
	working := j.running.without(j.outages[Tracker]...).without(j.delays[Tracker]...)
	for _, s := range history {
		if s.work == nil {
			tj.checkDeletion(s.from, working)
			continue
		}
		for _, at := range listSettledTimes(working.within(s.span)) {
			tj.checkState(s, at)
		}
		if s.isActive {
			alerting := span{later(s.due, s.snoozed), never}
			for _, at := range listSettledTimes(working.within(s.span).within(alerting)) {
				tj.checkOverdue(s, at)
			}
		}
	}
}

// listSettledTimes returns the first and the last time at which each period has lasted for Grace. The last one precedes the
// end by Lag, because an action can interrupt the manager between an update and its comment.
func listSettledTimes(periods spans) []time.Time {
	var out []time.Time
	for _, p := range periods {
		first, last := p.from.Add(Grace), p.to.Add(-Lag)
		if !last.Before(first) {
			out = append(out, first, last)
		}
	}
	return out
}

// findWork returns the deadline of a reminder or an alert.
func (j *ticketJudge) findWork(r TicketRequest) *work { return j.stages.at(r.Committed).work }

func (j *ticketJudge) checkRequest(r TicketRequest, tickets []*ticket) {
	if r.Operation == CreateTicket {
		j.verify(OnlyTriggersCreate, r.At, !r.isFollowUp(), "%s", r)
	}
	target := findTicket(tickets, r.Ticket)
	if r.IsForDeletion {
		// The tickets omit one that was created after a restored backup was taken.
		wasDeleted := target == nil || j.hasOccurred(span{target.creation.Committed, r.At}, r.Item, Delete)
		j.verify(ClosedIfDeleted, r.At, wasDeleted && r.State != "open", "%s", r)
		return
	}
	if r.Operation != CreateTicket {
		isOwn := target != nil && !target.creation.Committed.Before(j.stages.at(r.Committed).created)
		j.verify(OwnTicketUpdated, r.At, isOwn, "%s", r)
	}
	if r.Operation == CommentOnTicket {
		return
	}
	if target != nil && r.State == "closed" {
		isOutdated := target.isOpen() && r.Committed.Before(target.committed)
		j.verify(NoLateClosing, r.At, !isOutdated, "a later notification has opened it: %s", r)
	}
	if r.isFollowUp() {
		return
	}
	own := j.findWork(r)
	mayBeCopy := j.followsDeletion(r.asMessage())
	for _, t := range tickets {
		if t.work == own && !t.isLost && !mayBeCopy {
			j.verify(OneTicket, r.At, t == target, "the deadline already has %s: %s", t, r)
		}
		if t.work.isDistinctFrom(own) {
			j.verify(NewTicket, r.At, t != target, "the ticket belongs to another deadline: %s", r)
		}
	}
}

// checkDeletion checks that the tickets of an item are closed after its deletion, even if a new item has taken its name.
func (j *ticketJudge) checkDeletion(deleted time.Time, working spans) {
	deadline, ok := working.within(span{deleted, never}).findRun(Grace)
	if !ok || !j.live.has(deleted) {
		return
	}
	arrived := slices.DeleteFunc(slices.Clone(j.requests), func(r TicketRequest) bool { return r.At.After(deadline) })
	for _, t := range j.listTickets(arrived) {
		// The dormant outbox must have got the ticket's number, and an earlier item with this name has its own check.
		isKnown := !t.isLost && !t.isAheadOfBackup && j.wasObserved(later(t.creation.At, j.live.from), deleted)
		if isKnown && !t.creation.Committed.Before(j.stages.at(deleted.Add(-1)).created) {
			j.verify(ClosedWhenDeleted, deadline, !t.isOpen(), "%s is open after the deletion at %s", t, formatTime(deleted))
		}
	}
}

// checkCopies checks that the operator could not know of an earlier attempt to post a comment.
func (j *ticketJudge) checkCopies(r TicketRequest, before []TicketRequest) {
	if r.Operation != CommentOnTicket {
		return
	}
	for _, previous := range slices.Backward(before) {
		if previous.Operation != r.Operation || previous.Key != r.Key {
			continue
		}
		isAllowed := j.mayBeRetried(previous.asMessage()) || j.followsDeletion(r.asMessage())
		j.verify(NoCopies, r.At, isAllowed, "already confirmed at %s: %s", formatTime(previous.At), r)
		return
	}
}

// checkTitle is checkDueTime for a request to Tracker.
func (j *ticketJudge) checkTitle(r TicketRequest) {
	if r.Title == "" || r.IsForDeletion {
		return
	}
	pending := span{r.Committed, r.At.Add(1)}
	isTrue := slices.ContainsFunc(j.stages, func(s stage) bool {
		return s.overlaps(pending) && strings.HasSuffix(r.Title, j.formatTitle(s.due))
	})
	j.verify(DueTimeTrue, r.At, isTrue, "the item was due at %s: %s", formatTime(j.stages.at(r.Committed).due), r)
}

// listTicketsAt returns the tickets at a time, without those of a deleted item with the same name.
func (j *ticketJudge) listTicketsAt(s stage, at time.Time) []*ticket {
	arrived := slices.DeleteFunc(slices.Clone(j.requests), func(r TicketRequest) bool { return r.At.After(at) })
	return slices.DeleteFunc(j.listTickets(arrived), func(t *ticket) bool { return t.creation.Committed.Before(s.created) })
}

// checkState checks what a user finds in the tracker.
func (j *ticketJudge) checkState(s stage, at time.Time) {
	// A provider without comments gets a Cleared only if it exists when the deadline ends.
	mayMissEnd := !j.hasComments && len(j.missing[Tracker].within(span{to: at})) > 0
	var open []*ticket
	for _, t := range j.listTicketsAt(s, at) {
		if t.isLost || t.isAheadOfBackup {
			continue
		}
		hasEnded := !s.isActive || t.work.isDistinctFrom(s.work)
		if hasEnded && !mayMissEnd {
			j.verify(TicketClosed, at, !t.isOpen(), "the deadline of %s has ended", t)
		}
		if !j.hasComments {
			continue
		}
		j.verify(ChangeCommented, at, !t.hasSilentChange, "%s has changed without a comment", t)
		if hasEnded {
			continue
		}
		if t.work == s.work {
			j.verify(TicketOpen, at, t.isOpen(), "the deadline of %s has not ended", t)
		}
		if t.isOpen() {
			open = append(open, t)
			due := j.formatTitle(s.due)
			j.verify(TitleCurrent, at, strings.HasSuffix(t.title, due), "%s should end with %q", t, due)
		}
	}
	if len(open) > 1 {
		j.verify(TicketOpen, at, false, "several are open: %v", open)
	}
}

// checkOverdue keeps the other checks from passing merely because no ticket was created.
func (j *ticketJudge) checkOverdue(s stage, at time.Time) {
	tickets := j.listTicketsAt(s, at)
	hasTicket := slices.ContainsFunc(tickets, func(t *ticket) bool {
		return (t.isOpen() || t.isAheadOfBackup) && !t.work.isDistinctFrom(s.work)
	})
	j.verify(OverdueHasTicket, at, hasTicket, "due since %s, and its tickets are %v", formatTime(s.due), tickets)
}

// checkSentTickets checks that the watchers of a repository get each notification. An update alone notifies no one.
func checkSentTickets(h History, report *Report) {
	if !slices.ContainsFunc(h.Actions, func(a Action) bool { return a.Kind == AddTracker }) {
		return
	}
	for _, key := range h.SentToTracker {
		isVisible := slices.ContainsFunc(h.Tickets, func(r TicketRequest) bool { return r.Key == key && r.Operation != UpdateTicket })
		report.record(SentIsVisible, h.End, isVisible, "%s is Sent", key)
	}
}

func formatTitleInUTC(due time.Time) string { return due.UTC().Format(titleLayout) }

func (j *journalJudge) formatTitle(due time.Time) string {
	if j.Zone == nil {
		return formatTitleInUTC(due)
	}
	due = due.In(j.Zone)
	if j.DayZone != nil {
		return due.Format("(due 2 January 2006)")
	}
	if name, _ := due.Zone(); strings.ContainsAny(name, "+-") {
		return due.Format("(due 2 January 2006, 15:04 UTC-07:00)")
	}
	return due.Format(titleLayout)
}

// checkTickets checks the tickets of a long sequence, which has one item and no restore.
func (j *journalJudge) checkTickets() {
	t := splitAtRestores(j.History, nil)[0]
	whole := &judge{timeline: t, availability: newAvailability(t), report: &j.Report}
	whole.checkTickets(j.listStages(), j.Tickets, j.formatTitle)
	checkSentTickets(j.History, &j.Report)
}
