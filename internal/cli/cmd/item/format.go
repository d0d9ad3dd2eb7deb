// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/view/display"
)

// formatTimeAndNote formats the time and note of an acknowledgement or completion as a sentence suffix.
func formatTimeAndNote(at *metav1.Time, note string, now time.Time) string {
	text := ""
	if at != nil {
		text = " " + display.RelativeTime(at, now)
	}
	if note != "" {
		text += " (" + display.Sanitize(note) + ")"
	}
	return text
}

// formatDueTime formats a due time of an item so that --due accepts it. It is in the item's zone, or else in the user's.
func formatDueTime(item *v1alpha1.WorkItem, due *metav1.Time, now time.Time) string {
	if due == nil {
		return display.None
	}
	return deadline.CalendarOf(item).InOwnZone(due.Time, now.Location()).Format(time.RFC3339)
}

// formatDueDay returns the DUE DAY column.
func formatDueDay(item *v1alpha1.WorkItem) string {
	due := deadline.CurrentDueTime(item)
	if due == nil {
		return display.None
	}
	return printers.OrNone(deadline.CalendarOf(item).Day(due.Time))
}

// describeCompletion describes who completed an item, and when.
func describeCompletion(by *v1alpha1.Completion, now time.Time) string {
	return "was completed by " + display.UserName(by.By) + formatTimeAndNote(by.Time, by.Note, now)
}
