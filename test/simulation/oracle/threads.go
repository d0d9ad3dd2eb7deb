// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package oracle

import (
	"slices"
	"time"
)

// findRenewal returns when a user renewed an item to a due time. ok is false if no renewal has set it.
func findRenewal(h History, name string, due time.Time) (at time.Time, ok bool) {
	i := slices.IndexFunc(h.Actions, func(a Action) bool { return a.Kind == Renew && a.Subject == name && a.Time.Equal(due) })
	if i < 0 {
		return time.Time{}, false
	}
	return h.Actions[i].At, true
}

// mayMissRenewal reports whether the next deadline was completed before a manager had to notice the renewal. That completion
// overwrites the first, so the item looks as if it had been moved and then completed.
func mayMissRenewal(h History, name string, renewed time.Time) bool {
	av := newAvailability(timeline{actions: h.Actions, live: span{to: h.End}})
	return slices.ContainsFunc(h.Actions, func(a Action) bool {
		completes := a.Kind == Complete || (a.Kind == Renew && a.At.After(renewed))
		return completes && a.Subject == name && !a.At.Before(renewed) && !av.wasObserved(renewed, a.At)
	})
}

// wasRenewalUndone reports whether a message is about a next deadline that a user has undone by a time. Renewing the item
// again only corrects that deadline's date.
func wasRenewalUndone(h History, m *message, by time.Time) bool {
	_, isAboutNext := findRenewal(h, m.item, m.due)
	return isAboutNext && timeline{actions: h.Actions}.hasOccurred(span{m.committed, by}, m.item, UndoRenewal)
}

// checkThreads checks that no message about a renewed item replies to one from before the renewal.
func checkThreads(h History, messages []*message, report *Report) {
	for _, m := range messages {
		if m.Provider != Chat || !m.isTrigger() {
			continue
		}
		renewed, ok := findRenewal(h, m.item, m.due)
		if !ok || mayMissRenewal(h, m.item, renewed) {
			continue
		}
		isOldThread := m.thread != "" && slices.ContainsFunc(messages, func(root *message) bool {
			return root.Receipt == m.thread && root.committed.Before(renewed) && !wasRenewalUndone(h, root, renewed)
		})
		report.record(NewThread, m.At, !isOldThread, "in the thread of the completed deadline: %s", m)
	}
}

// checkEdits checks that no edit removes another item from the channel, as that of a grouped message would.
func checkEdits(messages []*message, report *Report) {
	for _, m := range messages {
		if m.edited == "" {
			continue
		}
		hidesOther := slices.ContainsFunc(messages, func(o *message) bool { return o.Receipt == m.edited && o.item != m.item })
		report.record(OwnMessageEdited, m.At, !hidesOther, "replaced a message about another item: %s", m)
	}
}

// omitRootCopies returns the messages without the edits that show a notification in the root of its thread too. They notify
// no one. The first edit of a root stays if its notification arrived nowhere else.
func omitRootCopies(messages []*message) []*message {
	return slices.DeleteFunc(slices.Clone(messages), func(m *message) bool {
		if m.edited == "" {
			return false
		}
		hasReply := slices.ContainsFunc(messages, func(o *message) bool { return o.thread == m.edited })
		hasSameText := func(o *message) bool { return o.isCopyOf(m) && o.due.Equal(m.due) }
		arrivedElsewhere := slices.ContainsFunc(messages, func(o *message) bool { return hasSameText(o) && o.edited != m.edited })
		// If the edit of the reply fails, the retry gives the root the same text again, which no one can see.
		earlier := messages[:slices.Index(messages, m)]
		isRepeated := slices.ContainsFunc(earlier, func(o *message) bool { return hasSameText(o) && o.edited == m.edited })
		return hasReply && (arrivedElsewhere || isRepeated)
	})
}
