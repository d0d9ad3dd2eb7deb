// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itempage

import (
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

// buildNextDateField returns the field for the next due date. If the item has a default next due time, the field is filled in
// with its date.
func buildNextDateField(item *v1alpha1.WorkItem, now time.Time) *ui.Input {
	field := &ui.Input{Type: "date", Name: fieldNext, Label: "Renew until"}
	next, offsetTime := findSuggestedNext(item, now)
	if next == nil {
		return field
	}
	field.Value = next.In(deadline.DayZone(item, time.Local)).Format(time.DateOnly)
	if hasOwnZone(item) {
		return field
	}
	// Value is the day in the server's time zone. The answer page's script replaces it with the day in the browser's time zone,
	// which action.Complete recognizes as the default.
	field.Default = apiutil.FormatTimestamp(next)
	field.OffsetTime = apiutil.FormatTimestamp(offsetTime)
	return field
}

// hasOwnZone reports whether the days of an item are entered in its own time zone, and not in the user's.
func hasOwnZone(item *v1alpha1.WorkItem) bool {
	return deadline.DayZone(item, time.Local) != time.Local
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
	if isFromInterval && !hasOwnZone(item) {
		// The item has no time zone, so its days count in the browser's, which is not known yet. A change of daylight saving
		// time there must not change the day.
		return next, d.Due
	}
	return next, next
}

// hasNextDate reports whether the user entered a next due date.
func (a submission) hasNextDate() bool {
	return strings.TrimSpace(a.fields.Get(fieldNext)) != ""
}

// hasMisplacedDefault reports whether the user has left a suggested date in the form that is not the default in the browser's
// time zone. The page of an item without a time zone is rendered in the server's. For example, a month after 1 March in Sydney
// is 1 April, but counting from 28 February in UTC suggests 29 March. The server then asks to confirm 1 April.
func (a submission) hasMisplacedDefault(item *v1alpha1.WorkItem) bool {
	if a.kind != actionComplete || !a.shouldConfirm || !a.hasNextDate() {
		return false
	}
	if hasOwnZone(item) {
		return false
	}
	suggested, offsetTime := findSuggestedNext(item, a.openedAt)
	actual := action.FindDefaultNext(item, a.receivedAt.In(a.zone))
	if suggested == nil || actual == nil {
		return false
	}
	_, offset := offsetTime.In(a.zone).Zone()
	shownDay := suggested.In(time.FixedZone("", offset)).Format(time.DateOnly) // As the page's script computes it.
	return a.fields.Get(fieldNext) == shownDay && shownDay != actual.In(a.zone).Format(time.DateOnly)
}

// parseCompletion reads the field for the next due date. The text of an error is shown to the user.
func (a submission) parseCompletion(item *v1alpha1.WorkItem) (action.Complete, error) {
	if a.hasMisplacedDefault(item) {
		next := action.FindDefaultNext(item, a.receivedAt.In(a.zone))
		return action.Complete{Next: &action.Date{Time: next.Time}}, nil
	}
	if !a.fields.Has(fieldNext) { // The request has no date field, for example because a script sent it, so the default applies.
		return action.Complete{}, nil
	}
	if !a.hasNextDate() { // An empty field means not to renew the item.
		return action.Complete{IsFinal: true}, nil
	}
	next, err := a.parseDate(fieldNext)
	return action.Complete{Next: &next}, err
}

// hasIgnoredNextDate reports whether a request has a next due date that its action does not use. A script can send both, and so
// can a page that was opened before an upgrade.
func (a submission) hasIgnoredNextDate(item *v1alpha1.WorkItem) bool {
	if a.kind == actionComplete || !a.hasNextDate() {
		return false
	}
	return a.fields.Get(fieldNext) != buildNextDateField(item, a.openedAt).Value
}
