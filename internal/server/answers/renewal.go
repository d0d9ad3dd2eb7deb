// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package answers

import (
	"errors"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// maxUnconfirmedYears is how far ahead a next due date can be without a confirmation. A mistyped year would silence the item.
const maxUnconfirmedYears = 10

// buildNextDateField returns the field for the next due date, or nil if the item cannot be renewed. If spec.renewal
// gives a date after the current due time, the field is filled in with it.
func buildNextDateField(item *v1alpha1.WorkItem, now time.Time) *ui.NextDate {
	due := item.CurrentDueTime()
	if due == nil || !deadline.CanReschedule(item) {
		return nil
	}
	nextDue := findDefaultNextDueTime(item, now.Local())
	if nextDue == nil {
		return &ui.NextDate{} // An empty field, in which the user can enter a date.
	}
	return &ui.NextDate{
		Value: nextDue.Local().Format(time.DateOnly),
		// Value is the day in the server's time zone. The page's script uses Due and Default to replace Value with the day
		// in the browser's time zone.
		Due:     apiutil.FormatTimestamp(due),
		Default: apiutil.FormatTimestamp(nextDue),
	}
}

// findDefaultNextDueTime returns the next due time according to spec.renewal. It returns nil if there is none, or if that
// time is not after the current due time. For example, an item that is renewed 30 days after its completion gets no default
// if the user completes it 40 days early. Days are counted in the time zone of now.
func findDefaultNextDueTime(item *v1alpha1.WorkItem, now time.Time) *metav1.Time {
	nextDue := deadline.DefaultNextDueTime(item, now)
	if nextDue == nil || !item.CurrentDueTime().Before(nextDue) {
		return nil
	}
	return nextDue
}

// hasNextDate reports whether the user entered a next due date.
func (a action) hasNextDate() bool { return a.nextDate != nil && strings.TrimSpace(*a.nextDate) != "" }

// findNextDueTime returns the due time that the item gets after this completion, or nil if the completion does not renew
// the item. The text of an error is shown to the user.
func (a action) findNextDueTime(item *v1alpha1.WorkItem) (*metav1.Time, error) {
	if a.nextDate == nil { // The request has no date field, for example because a script sent it.
		return findDefaultNextDueTime(item, a.receivedAt.In(a.zone)), nil
	}
	if !a.hasNextDate() { // The user left the field empty, which means not to renew the item.
		return nil, nil
	}
	due := item.CurrentDueTime()
	if due == nil {
		return nil, errors.New("this item has no due time to renew")
	}
	if !deadline.CanReschedule(item) {
		return nil, errors.New("this item gets its dates from a schedule or a source")
	}
	return a.parseNextDate(due.In(a.zone))
}

// parseNextDate converts the date that the user entered to a due time, which must be in the future and after
// currentDue. A date without a time gets the time of day of currentDue.
func (a action) parseNextDate(currentDue time.Time) (*metav1.Time, error) {
	nextDue, isDateOnly, err := datetime.Parse(*a.nextDate, a.zone)
	if errors.Is(err, datetime.ErrFormat) {
		return nil, errors.New("write the date with the year first, such as 2027-03-01")
	}
	if err != nil {
		return nil, err
	}
	if isDateOnly {
		nextDue = datetime.AtTimeOfDay(nextDue, currentDue)
	}

	const layout = "2 January 2006"
	nextDay := nextDue.In(a.zone).Format(layout)
	if !nextDue.After(a.receivedAt) {
		return nil, fmt.Errorf("%s is in the past", nextDay)
	}
	if !nextDue.After(currentDue) {
		return nil, fmt.Errorf("%s is not after the current due date, %s", nextDay, currentDue.Format(layout))
	}
	return apiutil.Timestamp(nextDue), nil
}

// matchesNextDate reports whether a completed item is next due on the day that the user entered. If the days differ, the
// user has submitted a corrected date, and the form is not a mere resubmission. The result is true if the user entered no
// date.
func (a action) matchesNextDate(item *v1alpha1.WorkItem) bool {
	if !a.hasNextDate() {
		return true
	}
	next, _, err := datetime.Parse(*a.nextDate, a.zone)
	if err != nil {
		return false
	}
	if !lifecycle.IsActive(item) {
		return false // The item was completed without a next date.
	}
	formatDay := func(at time.Time) string { return at.In(a.zone).Format(time.DateOnly) }
	return formatDay(next) == formatDay(apiutil.TimeOf(item.CurrentDueTime()))
}
