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
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// buildNextDateField returns the field for the next due date, or nil if the item cannot be renewed. If the item has a default
// next due time, the field is filled in with its date.
func buildNextDateField(item *v1alpha1.WorkItem, now time.Time) *ui.NextDate {
	if item.CurrentDueTime() == nil || !deadline.CanReschedule(item) {
		return nil
	}
	next, offsetTime := findSuggestedNext(item, now)
	if next == nil {
		return &ui.NextDate{} // An empty field, in which the user can enter a date.
	}
	// Value is the day in the server's time zone. The page's script replaces it with the day in the browser's time zone, which
	// action.Complete recognizes as the default.
	return &ui.NextDate{
		Value:      next.Local().Format(time.DateOnly),
		Default:    apiutil.FormatTimestamp(next),
		OffsetTime: apiutil.FormatTimestamp(offsetTime),
	}
}

// findSuggestedNext returns the next due time that a page suggests, or nil. The browser shows its day with the UTC offset that
// applies at offsetTime.
func findSuggestedNext(item *v1alpha1.WorkItem, now time.Time) (next, offsetTime *metav1.Time) {
	d := deadline.Of(item)
	next = action.FindDefaultNext(item, now.Local())
	// An item that is renewed 30 days after its completion has no usable default if the user completes it 40 days early.
	if !d.Due.Before(next) {
		return nil, nil
	}
	isFromInterval := !next.Equal(d.Dropped)
	if isFromInterval && deadline.Zone(item, time.Local) == time.Local {
		// The item has no time zone, so it keeps its time of day in the browser's, which is not known yet. next can differ from
		// that by a change of daylight saving time, which must not change the day.
		return next, d.Due
	}
	return next, next
}

// hasNextDate reports whether the user entered a next due date.
func (a submission) hasNextDate() bool {
	return a.nextDate != nil && strings.TrimSpace(*a.nextDate) != ""
}

// hasMisplacedDefault reports whether the user has left a suggested date in the form that is not the default in the browser's
// time zone. The page of an item without a time zone is rendered in the server's. For example, a month after 1 March in Sydney
// is 1 April, but counting from 28 February in UTC suggests 29 March. The server then asks to confirm 1 April.
func (a submission) hasMisplacedDefault(item *v1alpha1.WorkItem) bool {
	if a.kind != actionComplete || !a.shouldConfirm || !a.hasNextDate() {
		return false
	}
	suggested, offsetTime := findSuggestedNext(item, a.openedAt)
	actual := action.FindDefaultNext(item, a.receivedAt.In(a.zone))
	if suggested == nil || actual == nil {
		return false
	}
	_, offset := offsetTime.In(a.zone).Zone()
	shownDay := suggested.In(time.FixedZone("", offset)).Format(time.DateOnly) // As the page's script computes it.
	return *a.nextDate == shownDay && shownDay != actual.In(a.zone).Format(time.DateOnly)
}

// parseCompletion reads the field for the next due date. The text of an error is shown to the user.
func (a submission) parseCompletion(item *v1alpha1.WorkItem) (action.Complete, error) {
	if a.hasMisplacedDefault(item) {
		return action.Complete{}, nil
	}
	if a.nextDate == nil { // The request has no date field, for example because a script sent it, so the default applies.
		return action.Complete{}, nil
	}
	if !a.hasNextDate() { // The user left the field empty, which means not to renew the item.
		return action.Complete{IsFinal: true}, nil
	}
	at, isDay, err := datetime.Parse(*a.nextDate, a.zone)
	if errors.Is(err, datetime.ErrFormat) {
		return action.Complete{}, errors.New("write the date with the year first, such as 2027-03-01")
	}
	return action.Complete{Next: &action.Date{Time: at, IsDay: isDay}}, err
}

// describeNextDateRefusal explains why an item cannot be renewed to the next due date.
func describeNextDateRefusal(refused action.Result, zone *time.Location) error {
	formatDay := func(at *metav1.Time) string { return at.In(zone).Format("2 January 2006") }
	switch refused.Refusal { //nolint:exhaustive // The other refusals are not about the date.
	case action.NoDueTime:
		return errors.New("this item has no due time to renew")
	case action.GeneratedDueTime:
		return errors.New("this item gets its dates from a schedule or a source")
	case action.InThePast:
		return fmt.Errorf("%s is in the past", formatDay(refused.NewDue))
	default:
		return fmt.Errorf("%s is not after the current due date, %s", formatDay(refused.NewDue), formatDay(refused.OldDue))
	}
}

// matchesNextDate reports whether a completed item is next due on the day that the user entered. If the days differ, the
// user has submitted a corrected date, and the form is not a mere resubmission. The result is true if the user entered no
// date.
func (a submission) matchesNextDate(item *v1alpha1.WorkItem) bool {
	if !a.hasNextDate() {
		return true
	}
	next, isDay, err := datetime.Parse(*a.nextDate, a.zone)
	if err != nil {
		return false
	}
	if !deadline.Of(item).IsActive() {
		return false // The item was completed without a next date.
	}
	if !isDay { // A day is midnight UTC, which is still the day before in America.
		next = next.In(a.zone)
	}
	due := apiutil.TimeOf(item.CurrentDueTime()).In(a.zone)
	return next.Format(time.DateOnly) == due.Format(time.DateOnly)
}
