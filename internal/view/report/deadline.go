// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/utils/ptr"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/past"
)

// UnknownAssignee is shown in place of an assignee whom the history has not recorded.
const UnknownAssignee = "(unknown)"

// listDeadlines returns the deadlines that an item has had, without their actions: the past ones by due time, and then the current
// one. The zone of now is the reader's.
func listDeadlines(item *v1alpha1.WorkItem, records *v1alpha1.Deadlines, now time.Time) []Deadline {
	records = past.AtDueTimeOf(item, records)
	current := newEndedDeadline(&records.Current)
	if records.Current.Outcome == "" {
		current = newOpenDeadline(item, &records.Current, now)
	}

	// A due time has one row. The current deadline comes first, then a completion or cancellation, and a skipped date last.
	isTaken := map[dateKey]bool{current.key(): true}
	var earlier []Deadline
	skipped := current.listSkipped(&records.Current, now.Location())
	for _, isFinish := range []bool{true, false} {
		for i := range slices.Backward(records.Ended) {
			record := &records.Ended[i]
			if record.Outcome.IsFinish() != isFinish {
				continue
			}
			d := newEndedDeadline(record)
			if !isTaken[d.key()] || d.DueTime.IsZero() {
				isTaken[d.key()] = true
				skipped = append(skipped, d.listSkipped(record, now.Location())...)
				earlier = append(earlier, d)
			}
		}
	}
	for _, d := range skipped {
		if !isTaken[d.key()] {
			isTaken[d.key()] = true
			earlier = append(earlier, d)
		}
	}
	slices.SortStableFunc(earlier, compareDueTimes)
	return append(earlier, current)
}

// dateKey identifies a whole day, or else an instant.
type dateKey struct {
	day     string
	instant int64
}

func (d *Deadline) key() dateKey {
	if d.DueDay != "" {
		return dateKey{day: d.DueDay}
	}
	return dateKey{instant: d.DueTime.Unix()}
}

func compareDueTimes(a, b Deadline) int { return datetime.CompareZeroLast(a.DueTime, b.DueTime) }

func newDeadline(calendar deadline.Calendar, due time.Time, outcome Outcome) Deadline {
	return Deadline{
		DueTime: due.UTC(), DueDay: formatDay(calendar, due), TimeZone: calendar.ZoneName(), Outcome: outcome, Calendar: calendar,
		Actions: []Action{}, Notifications: []Notification{},
	}
}

func newOpenDeadline(item *v1alpha1.WorkItem, record *v1alpha1.DeadlineRecord, now time.Time) Deadline {
	present := deadline.Of(item)
	d := newDeadline(deadline.CalendarOf(item), toUTC(present.Due), OutcomeOpen)
	d.Title = item.Spec.Title
	d.Priority = cmp.Or(item.Spec.Priority, v1alpha1.PriorityNormal)
	d.MovedFrom = toUTC(record.FirstDueTime)
	d.Assignee = item.Spec.Assignee
	d.setAssigneeWhenDue(record)
	if present.Due != nil && !now.Before(d.DueTime) && !d.Calendar.IsDueToday(d.DueTime, now) {
		d.Outcome = OutcomeOverdue
		d.OverdueSeconds = now.Unix() - d.end().Unix()
	}
	if present.IsSnoozedAt(now) {
		d.SnoozedUntil = toUTC(present.SnoozeEnd)
	}
	return d
}

func newEndedDeadline(record *v1alpha1.DeadlineRecord) Deadline {
	d := newDeadline(past.CalendarOf(record), toUTC(record.DueTime), Outcome(record.Outcome))
	d.Title = record.Title
	d.Priority = record.Priority
	d.MovedFrom = toUTC(record.FirstDueTime)
	d.OutcomeTime = toUTC(record.OutcomeTime)
	d.LinkUser = record.LinkUser
	d.Note = record.Note
	if record.Outcome.IsFinish() {
		d.By = record.By
	} else {
		d.PostponedBy = record.By
		d.NewDueTime = toUTC(record.NewDueTime)
		d.NewDueDay = formatDay(d.Calendar, d.NewDueTime)
	}
	d.Assignee = ptr.Deref(record.Assignee, "")
	d.IsAssigneeUnknown = record.Assignee == nil
	d.setAssigneeWhenDue(record)
	if series := deadline.SkippedSeries(record, time.UTC); series != nil {
		d.omittedAfter = min(int(record.Skipped.Count), series.CountUpTo(apiutil.TimeOf(record.StartTime)))
	}
	if record.DueTime != nil && record.OutcomeTime != nil {
		d.OverdueSeconds = max(0, d.OutcomeTime.Unix()-d.end().Unix())
	}
	return d
}

// setAssigneeWhenDue finds who had the deadline when it passed. Call it after setting the last assignee.
func (d *Deadline) setAssigneeWhenDue(record *v1alpha1.DeadlineRecord) {
	d.AssigneeWhenDue = d.Assignee
	d.IsAssigneeWhenDueUnknown = d.IsAssigneeUnknown
	for _, former := range record.FormerAssignees {
		if former.Until.After(d.end()) && !d.DueTime.IsZero() {
			d.AssigneeWhenDue = ptr.Deref(former.Name, "")
			d.IsAssigneeWhenDueUnknown = former.Name == nil
			return
		}
	}
}

// listSkipped returns the skipped dates of the deadline's record, up to itemquery.MaxRenewals.
func (d *Deadline) listSkipped(record *v1alpha1.DeadlineRecord, reader *time.Location) []Deadline {
	series := deadline.SkippedSeries(record, reader)
	if series == nil {
		return nil
	}
	last := min(int(record.Skipped.Count), d.omittedAfter+itemquery.MaxRenewals)
	var skipped []Deadline
	for n := d.omittedAfter + 1; n <= last; n++ {
		skipped = append(skipped, d.repeatAt(series.At(n), OutcomeSkipped, record))
	}
	return skipped
}

// repeatAt returns a later date of the same work. record is that of d.
func (d *Deadline) repeatAt(due time.Time, outcome Outcome, record *v1alpha1.DeadlineRecord) Deadline {
	later := newDeadline(d.Calendar, due, outcome)
	later.Title = d.Title
	later.Priority = d.Priority
	later.Assignee = d.Assignee
	later.IsAssigneeUnknown = d.IsAssigneeUnknown
	later.setAssigneeWhenDue(record)
	return later
}

// describeAssignee returns the name of an assignee, or "" if there was none.
func describeAssignee(name string, isUnknown bool) string {
	if isUnknown {
		return UnknownAssignee
	}
	return name
}

// end returns the last second in which the work was on time, or zero if it has no due time.
func (d *Deadline) end() time.Time {
	if d.DueTime.IsZero() {
		return time.Time{}
	}
	return d.Calendar.End(d.DueTime)
}

func (d *Deadline) overdueUntil() time.Time { return time.Unix(d.end().Unix()+d.OverdueSeconds, 0) }

// daysOverdue counts the days in the item's time zone, or else in the reader's, as the lists do.
func (d *Deadline) daysOverdue(reader *time.Location) int {
	return d.Calendar.DaysLate(d.DueTime, d.overdueUntil(), reader)
}
