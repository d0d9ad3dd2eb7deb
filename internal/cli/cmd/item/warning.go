// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// describeWarning returns the text of a warning about an item that has just been changed, or "" if there is nothing to print.
// due is the due time that the item had before.
func describeWarning(item *v1alpha1.WorkItem, due *metav1.Time, warning action.Warning, now time.Time) string {
	var times []string
	for _, at := range warning.Times {
		times = append(times, formatDueTime(item, &metav1.Time{Time: at}, now))
	}
	undo := suggestUndo(item)

	switch warning.Kind {
	case action.MovedSinceNotification:
		return "was moved to " + formatDueTime(item, due, now) + " after its last notification, and this action applies to the new " +
			"due time" + undo
	case action.RenewedSinceNotification:
		return "was renewed to " + formatDueTime(item, due, now) + " after its last notification, and this action applies to the new " +
			"due time" + undo
	case action.MovedBySource:
		return "was moved to " + formatDueTime(item, due, now) + " by its source, which applies this action to the previous date and " +
			"creates a new item for the new one"
	case action.EndsRenewals:
		return `has a renewal interval, but no next due time, so it sends no more notifications; "complete --next" sets one`
	case action.JustRenewed:
		return "had only just been renewed to " + formatDueTime(item, due, now) + ", and is now renewed again" + undo
	case action.RenewsEarly:
		return "was not due until " + formatDueTime(item, due, now) + ", with more than half of its renewal interval still " +
			"ahead. That due time is now completed and sends no notifications" + undo
	case action.SkipsDueTimes:
		return "skips " + describeSkipped(times)
	case action.DiscardsDropped:
		return "had the due time " + times[0] + " before its manifest or import changed; that due time is now discarded"
	case action.FarAhead:
		return describeFarAhead(times[0])
	case action.ShiftsSeries:
		// Without --due, the command would be taken for a retry if the item has just been renewed.
		flags := " --next " + times[0] + " --due " + formatDueTime(item, deadline.CurrentDueTime(item), now)
		keep := apiutil.PluginCommand(item.Namespace, "complete "+item.Name+flags)
		return "counts its later due times from this one, so the next is " + times[1] + ". To keep the series, complete it with: " + keep
	case action.UnknownZone:
		return fmt.Sprintf("has the unknown time zone %q, so its next due times may be on the wrong day; use %s",
			warning.Zone, datetime.SuggestZone(warning.Zone))
	case action.PostponesDueTime:
		return "is due " + formatDueTime(item, deadline.CurrentDueTime(item), now) + ", but its overdue notification and escalations now " +
			`wait until the snooze ends; use "reopen" to undo it`
	case action.ManifestSetsState:
		return `appears to get "state: Active" from a manifest, so the next sync reopens it; remove spec.state from the manifest`
	case action.NotDueYet: // Work is normally completed early, and the command's note names the due time.
	}
	return ""
}

// suggestUndo returns the end of a warning about an action that "reopen" undoes.
func suggestUndo(item *v1alpha1.WorkItem) string {
	return ". To undo it, run: " + apiutil.PluginCommand(item.Namespace, "reopen "+item.Name)
}

// describeSkipped lists the first few due times that a renewal skips.
func describeSkipped(times []string) string {
	const maxListed = 6
	if len(times) == 1 {
		return "the due time " + times[0] + ", which has passed"
	}
	list := strings.Join(times[:min(len(times), maxListed)], ", ")
	if len(times) > maxListed {
		list += " and more"
	}
	return "the due times " + list + ", which have passed"
}

func describeFarAhead(at string) string {
	return fmt.Sprintf("now waits until %s, which is more than %d years away; check the year", at, action.MaxYearsAhead)
}
