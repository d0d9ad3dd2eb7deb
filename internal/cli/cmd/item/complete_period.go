// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"fmt"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// checkPeriod refuses a period in --next if a late renewal would shift the item's day. For example, a contract
// that ran until 15 November is renewed by 1y in January, but ends next November.
func (o *completeOptions) checkPeriod(item *v1alpha1.WorkItem, result action.Result) error {
	text := strings.TrimSpace(o.nextText)
	every, isPeriod := parseCalendarPeriod(text)
	if !isPeriod {
		return nil
	}
	if renewal := item.Spec.Renewal; renewal != nil && renewal.From == v1alpha1.RenewFromCompletion {
		return nil // This item is meant to count from today.
	}
	now := o.Clock.Now()
	zone := deadline.Zone(item, now.Location())
	due := result.OldDue.In(zone)
	fromDue := every.After(due, 1)
	for n := 2; !fromDue.After(now); n++ {
		fromDue = every.After(due, n)
	}
	if !fromDue.Before(datetime.StartOfDay(result.NewDue.In(zone), zone)) {
		return nil
	}
	return fmt.Errorf("was due %s, so --next %s is ambiguous. Use --next %s to count from that due time, or --next %s to count from today",
		formatDueTime(item, result.OldDue, now), text, formatNextDay(item, fromDue, now), formatNextDay(item, result.NewDue.Time, now))
}

// formatNextDay returns the day of a due time as --next reads it.
func formatNextDay(item *v1alpha1.WorkItem, due, now time.Time) string {
	return due.In(deadline.DayZone(item, now.Location())).Format(time.DateOnly)
}

// parseCalendarPeriod parses a period of whole days or months, such as 90d or 1y6mo.
func parseCalendarPeriod(text string) (period datetime.Interval, ok bool) {
	if months, ok := datetime.ParseMonths(text); ok {
		return months, true
	}
	period, err := datetime.ParseInterval(text)
	return period, err == nil
}
