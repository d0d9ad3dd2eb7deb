// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"time"
)

// timeline is a history without the periods that restores have discarded.
type timeline struct {
	actions  []Action
	messages []*message
	// tickets has all requests to Tracker, including those in the discarded periods, whose effects remain.
	tickets   []TicketRequest
	discarded spans
	// live is the period since the last restore. What precedes it was checked in an earlier timeline.
	live span
	// backup is when the last restored backup was taken, or zero.
	backup time.Time
	// undeleted has the deletions that a restore has undone, with the time of that restore.
	undeleted []Action
}

// splitAtRestores returns one timeline for the start of the run and one for each restore.
func splitAtRestores(h History, messages []*message) []timeline {
	var (
		out     []timeline
		current timeline
		backup  time.Time
	)
	finish := func(at time.Time) {
		for len(messages) > 0 && messages[0].At.Before(at) {
			current.messages, messages = append(current.messages, messages[0]), messages[1:]
		}
		current.tickets = h.Tickets
		current.live.to = at
		out = append(out, current)
	}
	for _, a := range h.Actions {
		if a.Kind == Backup {
			backup = a.At
		}
		if a.Kind == Restore {
			finish(a.At)
			current = current.rewind(backup, a.At)
		}
		current.actions = append(current.actions, a)
	}
	finish(h.End)
	return out
}

// hasAction reports whether a user acted on a trigger's item between its commit and a time.
func (t timeline) hasAction(m *message, until time.Time) bool {
	return m.isTrigger() && slices.ContainsFunc(t.actions, func(a Action) bool { return a.Subject == m.item && isBetween(a.At, m.committed, until) })
}

// hasOccurred reports whether a period has an action of one of the kinds.
func (t timeline) hasOccurred(during span, subject string, kinds ...Kind) bool {
	return slices.ContainsFunc(t.actions, func(a Action) bool { return a.Subject == subject && during.has(a.At) && slices.Contains(kinds, a.Kind) })
}

// rewind returns the timeline that continues after a restore. Providers are not part of the backup. A message that was
// committed before the backup and arrived after it is kept as unconfirmed: it may be repeated, and its incident must
// still be resolved. That does not hold after an action, because the backup may then record it as superseded.
func (t timeline) rewind(backup, now time.Time) timeline {
	out := timeline{live: span{from: now}, backup: backup}
	// A period stays even if it is empty, because a backup that is restored at once can still lack a ticket's number.
	out.discarded = slices.DeleteFunc(slices.Clone(t.discarded), func(s span) bool { return !s.from.Before(backup) })
	out.discarded = append(out.discarded, span{backup, now})
	for _, a := range t.actions {
		switch {
		case a.At.Equal(backup) && a.Kind == Backup:
			out.actions = append(out.actions, a, Action{At: backup, Kind: Crash})
		case a.At.Before(backup), slices.Contains(Providers, a.Subject), a.Subject == Tracker:
			out.actions = append(out.actions, a)
		case a.Kind == Delete:
			out.undeleted = append(out.undeleted, Action{At: now, Subject: a.Subject})
		}
	}
	for _, a := range t.undeleted {
		out.undeleted = append(out.undeleted, a, Action{At: now, Subject: a.Subject})
	}
	for _, m := range t.messages {
		switch {
		case m.At.Before(backup):
			out.messages = append(out.messages, m)
		case m.item != "" && m.committed.Before(backup) && !t.hasAction(m, backup):
			kept := *m
			kept.IsUnconfirmed, kept.isAfterBackup = true, true
			out.messages = append(out.messages, &kept)
		}
	}
	return out
}
