// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import "github.com/workitem-operator/workitem-operator/api/v1alpha1"

// IsSameThread reports whether two notifications belong to one thread. Each deadline has its own, even if it
// shares the number of an occurrence with the next: an item that is renewed early never becomes overdue.
func IsSameThread(a, b *v1alpha1.Intent) bool {
	if IsSeriesEnd(a) || IsSeriesEnd(b) {
		return false
	}
	return a.ProviderName == b.ProviderName && a.Occurrence == b.Occurrence && a.Deadline == b.Deadline
}

// HasDeadlineEnded reports whether a notification is about another deadline than the current one, whose number is given.
// The result is false if the notification's deadline is unknown.
func HasDeadlineEnded(item *v1alpha1.WorkItem, current int32, in *v1alpha1.Intent) bool {
	if in.Deadline == 0 || in.Deadline == current {
		return false
	}
	// A reminder is matched by the due time that it names. If a later deadline gets the same due time, the reminder is not
	// recorded again, so an unsent one must still be sent.
	return !isReminderOfDueTime(item, in)
}
