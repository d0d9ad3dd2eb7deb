// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"errors"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// parseDate reads a date field. The text of an error is shown to the user.
func (a submission) parseDate(field string) (action.Date, error) {
	text := strings.TrimSpace(a.fields.Get(field))
	if text == "" {
		return action.Date{}, errors.New("it is missing")
	}
	at, isDay, err := datetime.Parse(text, a.zone)
	if errors.Is(err, datetime.ErrFormat) {
		return action.Date{}, errors.New("write the date with the year first, such as 2027-03-01")
	}
	return action.Date{Time: at, IsDay: isDay}, err
}

// parseRescheduling reads the field for a corrected due date.
func (a submission) parseRescheduling(item *v1alpha1.WorkItem) (action.Reschedule, error) {
	if deadline.CurrentDueTime(item) == nil {
		return action.Reschedule{}, errors.New("this deadline has no due date to change")
	}
	to, err := a.parseDate(fieldDue)
	return action.Reschedule{To: to, IsCorrection: true}, err
}

// isDateRefused reports whether an action failed because of the entered date. The item is active and the form names its due
// time, so a completion or a move has no other reason to fail.
func (a submission) isDateRefused(applied action.Result) bool {
	if a.kind == actionReschedule {
		return applied.Refusal != action.NotRefused
	}
	return applied.Refusal == action.TooFarAhead || (a.kind == actionComplete && !applied.IsChanged())
}

// isMoveIntoThePast reports whether the user corrects the due time to one that has passed.
func (a submission) isMoveIntoThePast(item *v1alpha1.WorkItem, applied action.Result) bool {
	return a.kind == actionReschedule && deadline.CalendarOf(item).IsLate(applied.NewDue.Time, a.receivedAt)
}

// describeDateRefusal explains why an item cannot be renewed or moved to the entered date.
func (a submission) describeDateRefusal(item *v1alpha1.WorkItem, refused action.Result) error {
	zone := deadline.DayZone(item, a.zone)
	formatDay := func(at *metav1.Time) string { return at.In(zone).Format("2 January 2006") }
	switch refused.Refusal { //nolint:exhaustive // The other refusals are not about the date.
	case action.TooFarAhead:
		return fmt.Errorf("it is more than %d years away", action.MaxYearsAhead)
	case action.NoDueTime:
		return errors.New("this deadline has no due date to renew")
	case action.GeneratedDueTime:
		return errors.New("this deadline gets its dates from a schedule or a source")
	case action.AmbiguousZone:
		return fmt.Errorf("this deadline has no time zone, so enter either %s or %s", formatDay(refused.NewDue), formatDay(refused.OtherDue))
	case action.InThePast:
		if formatDay(refused.NewDue) == formatDay(&metav1.Time{Time: a.receivedAt}) {
			return fmt.Errorf("the deadline keeps its time of day, and %s has passed today", refused.NewDue.In(zone).Format("15:04"))
		}
		return fmt.Errorf("%s is in the past", formatDay(refused.NewDue))
	}
	if a.kind == actionReschedule {
		return fmt.Errorf("%s is not after the date that was last marked as done", formatDay(refused.NewDue))
	}
	remedy := "If the current date is wrong, use “Change the due date”"
	if a.actor.isLink() {
		remedy = "A link cannot correct the current date: use the board, or ask your administrator"
	}
	return fmt.Errorf("%s is not after the current due date, %s. %s", formatDay(refused.NewDue), formatDay(refused.OldDue), remedy)
}

// describeInvalidDate returns the message for a date that cannot be used.
func (a submission) describeInvalidDate(err error) ui.Sentence {
	field := "date"
	if a.kind == actionComplete {
		field = "next due date"
	}
	return ui.Sentence{Before: "Nothing was saved. Check the " + field + ": " + err.Error() + "."}
}
