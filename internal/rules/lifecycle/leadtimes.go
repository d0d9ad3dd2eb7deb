// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

const (
	shortestMonth = 28 * 24 * time.Hour
	// maxZoneEffect is the largest difference between the lengths of the same months in two zones, with a margin for a late commit.
	maxZoneEffect = 3*24*time.Hour + 2*time.Hour
)

// reminder is an entry of spec.reminders for the current due time.
type reminder struct {
	lead datetime.LeadTime
	// before is the lead time as a duration. It depends on the due time and the zone, because "1mo" has 28 to 31 days.
	before time.Duration
	// keyLength is the lead time in the idempotency key. Its months count in UTC, so a change of the zone repeats no reminder.
	keyLength time.Duration
	// at is the due time minus before.
	at      time.Time
	targets []v1alpha1.NotifyTarget
}

// listReminders returns the reminders of an item, the one closest to the due time first.
func listReminders(item *v1alpha1.WorkItem, due time.Time) []reminder {
	var reminders []reminder
	for i := range item.Settings().Reminders {
		spec := &item.Settings().Reminders[i]
		lead, err := datetime.ParseLeadTime(spec.Before)
		if err != nil { // Validation rejects such a period.
			continue
		}
		r := reminder{
			lead: lead, before: deadline.LeadTime(item, lead, due), keyLength: lead.Before(due.UTC()),
			targets: intent.ReminderTargets(item, spec),
		}
		// In some months, 1mo and 30d have the same time or the same key. They are then merged into one reminder at the earlier
		// time. It has the shorter key, which intent.IsReminderInSpec accepts for the providers of both.
		same := slices.IndexFunc(reminders, func(other reminder) bool { return other.before == r.before || other.keyLength == r.keyLength })
		if same >= 0 {
			other := reminders[same]
			reminders = slices.Delete(reminders, same, same+1)
			r = reminder{
				lead: other.lead, before: max(other.before, r.before), keyLength: min(other.keyLength, r.keyLength),
				targets: slices.Concat(other.targets, r.targets),
			}
		}
		r.at = due.Add(-r.before)
		reminders = append(reminders, r)
	}
	slices.SortStableFunc(reminders, func(a, b reminder) int { return cmp.Compare(a.before, b.before) })
	return reminders
}

// isCoveredBy reports whether a recorded reminder is r, or is closer to the due time and so replaces it.
func (r reminder) isCoveredBy(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	before, due, isReminder := parsePlanned(item, in)
	if !isReminder || !due.Equal(r.at.Add(r.before).Truncate(time.Second)) || before > r.before {
		return false
	}
	// For example, 1mo was sent 31 days ahead, before the item had the zone in which it has 28. A reminder of 30d still follows.
	keyLength, _, _ := intent.ParseReminder(in)
	wasPlannedEarlier := keyLength > r.keyLength && apiutil.TimeOf(in.TransitionTime).Before(r.at)
	return !wasPlannedEarlier
}

// precedesInUTC reports whether r comes no later than a reminder with the given keyLength, when months count in UTC.
//
// A new zone can swap 1mo and 30d after only one of them was sent, and the providers of the other still need theirs. A reminder
// therefore replaces r for other providers only if r precedes it both in the item's zone and in UTC.
func (r reminder) precedesInUTC(keyLength time.Duration) bool { return r.keyLength >= keyLength }

// parsePlanned is intent.ParseReminder with the lead time at which the reminder is planned, and not the one in its key. In Sydney,
// 1mo before 1 March has the key of 31 days, but follows a reminder of 30d.
func parsePlanned(item *v1alpha1.WorkItem, in *v1alpha1.Intent) (before time.Duration, due time.Time, ok bool) {
	keyLength, due, ok := intent.ParseReminder(in)
	if keyLength < shortestMonth {
		return keyLength, due, ok
	}
	for _, r := range listReminders(item, due) {
		if r.keyLength == keyLength {
			return r.before, due, ok
		}
	}
	// The entry was removed, for example by changing 1mo to 28d, so only its commit shows when it was planned.
	if committed := due.Sub(apiutil.TimeOf(in.TransitionTime)); committed < keyLength && keyLength-committed <= maxZoneEffect {
		return committed, due, ok
	}
	return keyLength, due, ok
}

// FormatLeadTime returns how long before its due time a reminder was planned, such as 30d.
func FormatLeadTime(item *v1alpha1.WorkItem, reminder *v1alpha1.Intent) string {
	keyLength, _, _ := intent.ParseReminder(reminder)
	before, _, _ := parsePlanned(item, reminder)
	zoneEffect := (before - keyLength).Round(24 * time.Hour) // Daylight saving time would make months look like hours.
	return datetime.FormatPeriod(keyLength + zoneEffect)
}
