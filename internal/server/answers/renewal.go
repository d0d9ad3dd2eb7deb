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
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// maxUnconfirmedYears is how far ahead a next due date can be without a confirmation. A mistyped year would silence the item.
const maxUnconfirmedYears = 10

// buildNextDateField returns the field for the next due date, or nil if the item cannot be renewed.
func buildNextDateField(item *v1alpha1.WorkItem, now time.Time) *ui.NextDate {
	if !lifecycle.CanReschedule(item) || item.CurrentDueTime() == nil {
		return nil
	}
	due := item.CurrentDueTime()
	field := &ui.NextDate{}
	if next := lifecycle.DefaultNextDueTime(item, now.Local()); due.Before(next) {
		field.Value = next.Local().Format(time.DateOnly)
		// The page's script recomputes Value from these two, because the day may be another one in the browser's time zone.
		field.Due = apiutil.FormatTimestamp(due)
		field.Default = apiutil.FormatTimestamp(next)
	}
	return field
}

func (a action) hasNextDate() bool { return a.nextDate != nil && strings.TrimSpace(*a.nextDate) != "" }

// findNextDueTime returns the due time that follows a completion, or nil if there is none. A date keeps the item's time of day.
func (a action) findNextDueTime(item *v1alpha1.WorkItem) (*metav1.Time, error) {
	due := item.CurrentDueTime()
	if a.nextDate == nil { // A script, or a page of an older version.
		if next := lifecycle.DefaultNextDueTime(item, a.receivedAt.In(a.zone)); due.Before(next) {
			return next, nil
		}
	}
	if !a.hasNextDate() {
		return nil, nil
	}
	if due == nil {
		return nil, errors.New("this item has no due time to renew")
	}
	if !lifecycle.CanReschedule(item) {
		return nil, errors.New("this item gets its dates from a schedule or a source")
	}
	next, isDay, err := datetime.Parse(*a.nextDate, a.zone)
	if errors.Is(err, datetime.ErrFormat) {
		return nil, errors.New("write the date with the year first, such as 2027-03-01")
	}
	if err != nil {
		return nil, err
	}
	if isDay {
		next = datetime.AtTimeOfDay(next, due.In(a.zone))
	}
	const layout = "2 January 2006"
	day := next.In(a.zone).Format(layout)
	if !next.After(a.receivedAt) {
		return nil, fmt.Errorf("%s is in the past", day)
	}
	if !next.After(due.Time) {
		return nil, fmt.Errorf("%s is not after the current due date, %s", day, due.In(a.zone).Format(layout))
	}
	return apiutil.Timestamp(next), nil
}

// matchesNextDate reports whether an item that a link has completed has the next date that the user entered, if any.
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
