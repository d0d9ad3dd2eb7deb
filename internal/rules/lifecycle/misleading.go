// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// monthLike lists the lead times that a user probably meant as months, although "m" means minutes. Multiples of five, such
// as "15m", are left out because they are common as minutes. config/policy/ambiguities.yaml has the same list.
var monthLike = []string{"1m", "2m", "3m", "4m", "6m", "7m", "8m", "9m", "11m", "12m", "13m", "18m", "24m", "36m"}

// CheckReminderUnits warns about the first reminder whose lead time is in minutes but was probably meant as months, such as
// "3m" for "3mo". It returns "" if there is no such reminder. The parameter notice is how far ahead the due time
// is known.
func CheckReminderUnits(reminders []v1alpha1.Reminder, notice time.Duration) string {
	const week = 7 * 24 * time.Hour
	if notice < week {
		return "" // A few minutes are plausible for a task of the same week.
	}
	i := slices.IndexFunc(reminders, func(r v1alpha1.Reminder) bool { return slices.Contains(monthLike, r.Before) })
	if i < 0 {
		return ""
	}
	return conditions.ReminderInMinutes.With(reminders[i].Before)
}

// CheckItemReminders is CheckReminderUnits for an active item that was created at the given time.
func CheckItemReminders(item *v1alpha1.WorkItem, created time.Time) string {
	if !deadline.Of(item).IsActive() {
		return ""
	}
	// Without a due time, notice is negative, so there is no warning.
	notice := apiutil.TimeOf(deadline.CurrentDueTime(item)).Sub(created)
	return CheckReminderUnits(item.Settings().Reminders, notice)
}

// misleadingCondition reports the first way in which the spec probably does not do what its author expects.
func misleadingCondition(item *v1alpha1.WorkItem) condition {
	d := deadline.Of(item)
	due := apiutil.FormatTimestamp(d.Due)
	switch d.Warning {
	case deadline.NotRenewed:
		command := apiutil.PluginCommand(item.Namespace, "complete "+item.Name+" --next TIME")
		return trueCondition(v1alpha1.ReasonNotRenewed, conditions.NotRenewed.With(command))
	case deadline.CompletionOutdated:
		completed := apiutil.FormatTimestamp(d.Previous.DueTime)
		command := apiutil.PluginCommand(item.Namespace, "complete "+item.Name+" --due "+due)
		return trueCondition(v1alpha1.ReasonCompletionOutdated, conditions.CompletionOutdated.With(completed, due, command))
	case deadline.DueTimeCompleted:
		ignored := cmp.Or(string(item.Spec.DueDate.Day()), apiutil.FormatTimestamp(deadline.ManifestDueTime(item)))
		return trueCondition(v1alpha1.ReasonDueTimeCompleted, conditions.DueTimeCompleted.With(deadline.ManifestField(item), ignored, due))
	case deadline.DueTimeDropped, deadline.NoWarning:
	}
	if warning := CheckItemReminders(item, item.CreationTimestamp.Time); warning != "" {
		return trueCondition(v1alpha1.ConditionMisleading, warning) // The condition's type also serves as the reason.
	}
	return absentCondition()
}

// dueTimeDroppedCondition names a due time that a change of spec.dueTime has dropped, and the command that brings it back.
func dueTimeDroppedCondition(item *v1alpha1.WorkItem) condition {
	d := deadline.Of(item)
	if d.Warning != deadline.DueTimeDropped {
		return absentCondition()
	}
	message := conditions.DueTimeDropped.With(deadline.ManifestField(item), apiutil.FormatTimestamp(d.Dropped)) + suggestRestoring(item, d)
	if d.IsActive() && d.Due != nil {
		message += conditions.ConfirmDueTime
	}
	return trueCondition(v1alpha1.ReasonDueTimeChanged, message)
}

// suggestRestoring returns the advice that brings back a dropped due time.
func suggestRestoring(item *v1alpha1.WorkItem, d deadline.Deadline) string {
	dropped := apiutil.FormatTimestamp(d.Dropped)
	followsCompletion := d.IsCompleted() && d.Due.Before(d.Dropped)
	if followsCompletion || deadline.FindDroppedRenewal(item) != nil {
		return conditions.RenewAgain.With(apiutil.PluginCommand(item.Namespace, "complete "+item.Name+" --next "+dropped))
	}
	if d.IsCompleted() {
		return conditions.ReopenFirst.With(apiutil.PluginCommand(item.Namespace, "reopen "+item.Name))
	}
	return conditions.RestoreDueTime.With(apiutil.PluginCommand(item.Namespace, "reschedule "+item.Name+" --to "+dropped))
}
