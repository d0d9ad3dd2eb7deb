// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// requester builds the requests of one command, and passes them to action.Apply.
type requester struct {
	*cmdutil.Factory

	user action.User
	note string
	due  deadlineFlag
}

// addNoteFlag adds the --note flag of a command that records its user in spec.lastAction.
func (r *requester) addNoteFlag(cmd *cobra.Command) {
	cmd.Flags().StringVar(&r.note, "note", "", "note to record in the item's history")
}

// changeItems is resource.ChangeItems, but first looks up the user name to record. The name is optional: a failed request
// only causes a warning.
func (r *requester) changeItems(cmd *cobra.Command, args []string, flags resource.ChangeFlags, change resource.ChangeFunc) error {
	c, err := r.Client()
	if err != nil {
		return err
	}
	r.user.Name, err = cmdutil.CurrentUser(cmd.Context(), c)
	r.Warn("could not record your user name", err)
	return resource.ChangeItems(r.Factory, cmd, args, flags, func(item *v1alpha1.WorkItem) (resource.ChangeResult, error) {
		if err := r.due.resolveDay(item, r.Clock.Now()); err != nil {
			return resource.ChangeResult{}, err
		}
		return change(item)
	})
}

// apply applies an action to an item in memory.
func (r *requester) apply(item *v1alpha1.WorkItem, a action.Action) action.Result {
	request := action.Request{Action: a, Actor: r.user, SeenDue: r.due.seen, Note: r.note, Time: r.Clock.Now()}
	result := action.Apply(item, request)
	if result.IsChanged() {
		item.Spec = *result.Spec
	}
	return result
}

// findInputError returns the error for a refusal that several commands share, or nil.
func (r *requester) findInputError(item *v1alpha1.WorkItem, result action.Result) error {
	switch result.Refusal { //nolint:exhaustive // Each command describes the other refusals.
	case action.UnknownDueTime:
		return r.due.unknownError(item)
	case action.AmbiguousDeadline:
		return r.due.ambiguityError(item, result.OtherDue)
	case action.TooFarAhead:
		return fmt.Errorf(`would be silent for more than %d years; check the year, or use "cancel"`, action.MaxYearsAhead)
	}
	return nil
}

// report returns the output for an action that has changed an item. operation is its summary, such as "completed".
func (r *requester) report(item *v1alpha1.WorkItem, result action.Result, operation string) resource.ChangeResult {
	output := resource.ChangeResult{Operation: operation}
	undo := suggestUndo(item)
	isUndoSuggested := false
	for _, warning := range result.Warnings {
		text := describeWarning(item, result.OldDue, warning, r.Clock.Now())
		if text == "" {
			continue
		}
		if isUndoSuggested {
			text = strings.TrimSuffix(text, undo)
		} else {
			isUndoSuggested = strings.HasSuffix(text, undo)
		}
		output.Warnings = append(output.Warnings, text)
	}
	return output
}

// skipApplied returns the output for an action that was already applied. participle names the action, such as "snoozed".
func (r *requester) skipApplied(participle string) resource.ChangeResult {
	if r.note == "" {
		return resource.ChangeResult{}
	}
	return resource.ChangeResult{SkipReason: "did not need to be " + participle + ", so the note was not recorded"}
}

// inItemZone reads a day again in the item's own time zone, if it has one. "monday" would otherwise be 09:00 for the user, which
// is Tuesday in Sydney for a user in Los Angeles.
func inItemZone(date action.Date, text string, item *v1alpha1.WorkItem, now time.Time) action.Date {
	zone := deadline.DayZone(item, nil)
	if period, isPeriod := parseCalendarPeriod(strings.TrimSpace(text)); isPeriod && deadline.CalendarOf(item).IsAllDay {
		return action.Date{Time: period.After(now.In(zone), 1), IsDay: true} // The item keeps its hour, and not that of the command.
	}
	if zone == nil || !datetime.IsDay(text) {
		return date
	}
	day, err := datetime.ParseFrom(text, now.In(zone), datetime.DefaultTimeOfDay)
	if err != nil {
		return date // The text has an abbreviation that only the user's zone defines.
	}
	return action.Date{Time: day, IsDay: true}
}

// newDate returns the parsed value of a flag as a date. text shows whether the user gave a time of day.
func newDate(at *metav1.Time, text string, zone *time.Location) action.Date {
	_, isDay, err := datetime.Parse(text, zone)
	return action.Date{Time: at.In(zone), IsDay: err == nil && isDay}
}
