// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// RenewalDays returns the day on which an item is shown as due, and the day from which it renews. They can differ after a user has
// corrected only one of its time zones.
func RenewalDays(item *v1alpha1.WorkItem) (shown, counted string) {
	due := CurrentDueTime(item)
	if due == nil {
		return "", ""
	}
	shown = due.In(DayZone(item, time.UTC)).Format(time.DateOnly)
	counted = due.In(Zone(item, time.UTC)).Format(time.DateOnly)
	return shown, counted
}

// LeadTime returns how long before a due time of an item a reminder is sent. Months count in the item's zone, or else in UTC.
func LeadTime(item *v1alpha1.WorkItem, lead datetime.LeadTime, due time.Time) time.Duration {
	if lead.Months() == 0 {
		return lead.Before(due) // The zone can be costly to find.
	}
	zone, _ := SpecZone(item)
	return lead.Before(due.In(zone))
}
