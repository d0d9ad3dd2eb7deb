// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/history"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// Notice states the limits of the history. Every format includes it.
const Notice = "History is best-effort: it is bounded, and it is lost when an item is deleted."

// recordingDelay is how long the operator may take to see a change before the report points out the delay.
const recordingDelay = time.Minute

// Options describes what a report covers.
type Options struct {
	// Query selects the deadlines. Its Now is the time of the export in the report's time zone, and TimeZone names that zone.
	Query    itemquery.Query
	TimeZone string
	// IsCalendar adds what only WriteCalendar needs: the UIDs, and the deadlines that schedules and renewals will set.
	IsCalendar bool
	// Namespace and Selector are those of the list request. An empty Namespace means all.
	Namespace string
	Selector  labels.Selector
	// Filter, if set, selects among the matching deadlines. Scope describes it and the query.
	Filter func(itemquery.Entry) bool
	Scope  string
	// UserPrefix is the sign-in prefix of the board. Only JSON keeps it in the names of users.
	UserPrefix string
}

// New returns a report without items.
func New(o Options) *Report {
	r := &Report{
		FormatVersion: 1,
		ExportTime:    o.Query.Now.UTC().Truncate(time.Second),
		TimeZone:      o.TimeZone,
		From:          o.Query.DueFrom.UTC().Truncate(time.Second),
		Namespace:     o.Namespace,
		Selector:      o.Selector.String(),
		Notice:        Notice,
		Summary:       Summary{Outcomes: map[Outcome]int{}},
		Items:         []Item{},
		options:       o,
		existing:      recurrence.ItemIndex{},
	}
	if !o.Query.DueTo.IsZero() {
		r.To = o.Query.DueTo.UTC().Truncate(time.Second).Add(time.Second) // Due times are whole seconds.
	}
	for _, outcome := range outcomes {
		r.Summary.Outcomes[outcome] = 0
	}
	return r
}

// AddItem adds an item with those of its deadlines that belong to the period, if it has or may have had any.
func (r *Report) AddItem(source *v1alpha1.WorkItem) {
	r.existing.Add(source)
	if !apiutil.IsTask(source) {
		return
	}
	query := &r.options.Query
	h := lifecycle.HistoryOf(source, r.ExportTime)
	deadlines := listDeadlines(source, h.Deadlines, query.Now)
	addHistory(deadlines, source, h)
	timeline := newTimeline(source, h.Deadlines, deadlines, query.Now)
	item := newItem(source)
	item.History = newCoverage(source, h)
	r.addEarlierOverdue(item, &timeline, deadlines)

	selected := query.Select(&timeline)
	upcoming := item
	eventUID := func(int) string { return "" }
	if r.options.IsCalendar {
		eventUID = newEventUIDs(&timeline, deadlines)
	}
	for _, entry := range selected.Entries {
		if (entry.IsScheduled() && !r.options.IsCalendar) || !r.passesFilter(entry) {
			continue
		}
		d := findDeadline(entry, h.Deadlines, deadlines)
		d.eventUID = eventUID(entry.Index)
		if entry.IsScheduled() {
			upcoming.Deadlines = append(upcoming.Deadlines, d)
		} else {
			item.Deadlines = append(item.Deadlines, d)
		}
	}
	if len(upcoming.Deadlines) > 0 {
		r.upcoming = append(r.upcoming, upcoming)
	}
	if r.passesFilter(timeline.Current) {
		r.warnAboutOmission(&item, selected.OmittedFrom)
	}
	mayLackDeadlines := query.MayLack(&timeline) && r.passesFilter(timeline.Current)
	if mayLackDeadlines {
		r.warnAboutGap(&item)
	}
	if len(item.Deadlines) > 0 || mayLackDeadlines {
		r.count(item)
	}
}

func (r *Report) count(item Item) {
	slices.SortStableFunc(item.Deadlines, compareDueTimes)
	r.Items = append(r.Items, item)
	r.Summary.Items++
	if item.History.StartsLate || item.History.Truncated {
		r.Summary.ItemsWithGaps++
	}
	for _, d := range item.Deadlines {
		r.Summary.Deadlines++
		r.Summary.Outcomes[d.Outcome]++
	}
}

// warnAboutOmission adds a warning if the report lacks an item's dates from a time on. The zero time means that it has all. One
// warning stands for all items, because a table repeats it in every row.
func (r *Report) warnAboutOmission(item *Item, from time.Time) {
	if from.IsZero() || r.hasOmission || (from.After(r.ExportTime) && !r.options.IsCalendar) {
		return
	}
	r.hasOmission = true
	r.Warnings = append(r.Warnings, fmt.Sprintf("Dates are missing, because renewing items such as %s/%s have more than %d; "+
		"export a shorter period.", item.Namespace, item.Name, itemquery.MaxRenewals))
}

// warnAboutGap adds one warning for all items that may lack deadlines of the period.
func (r *Report) warnAboutGap(item *Item) {
	if r.hasGap {
		return
	}
	r.hasGap = true
	r.Warnings = append(r.Warnings, fmt.Sprintf("Deadlines may be missing, because items such as %s/%s no longer have their oldest records; "+
		"the report marks these items.", item.Namespace, item.Name))
}

// addEarlierOverdue adds the deadlines that were due before the period, and were overdue at its start or still are.
func (r *Report) addEarlierOverdue(item Item, timeline *itemquery.Timeline, deadlines []Deadline) {
	anyDate := r.options.Query
	anyDate.DueFrom, anyDate.DueTo = time.Time{}, time.Time{}
	for i, d := range deadlines {
		start, _ := r.options.Query.DueRange(d.Calendar)
		if d.OverdueSeconds == 0 || !d.DueTime.Before(start) {
			continue
		}
		if d.Outcome != OutcomeOverdue && d.overdueUntil().Before(start) {
			continue
		}
		entry := timeline.Current
		if i < len(timeline.Past) {
			entry = timeline.Past[i]
		}
		if anyDate.IsMatch(entry) && r.passesFilter(entry) {
			item.Deadlines = append(item.Deadlines, d)
		}
	}
	if len(item.Deadlines) > 0 {
		r.EarlierOverdue = append(r.EarlierOverdue, item)
		r.earlierCount += len(item.Deadlines)
	}
}

func (r *Report) passesFilter(e itemquery.Entry) bool {
	return r.options.Filter == nil || r.options.Filter(e)
}

func (r *Report) zone() *time.Location { return r.options.Query.Now.Location() }

func newItem(source *v1alpha1.WorkItem) Item {
	spec := &source.Spec
	calendar := deadline.CalendarOf(source)
	due := toUTC(deadline.CurrentDueTime(source))
	return Item{
		Namespace: source.Namespace, Name: source.Name, Title: spec.Title, Description: spec.Description, Assignee: spec.Assignee,
		Priority: cmp.Or(spec.Priority, v1alpha1.PriorityNormal), Labels: source.Labels, Links: spec.Links, State: deadline.Wanted(source),
		DueTime: due, DueDay: formatDay(calendar, due), TimeZone: source.Settings().TimeZone, calendar: calendar, Deadlines: []Deadline{},
	}
}

func newCoverage(source *v1alpha1.WorkItem, h *v1alpha1.History) Coverage {
	c := Coverage{
		DroppedActions:       h.DroppedActions + history.CountMissed(h),
		DroppedNotifications: h.DroppedDeliveries,
		GapEnd:               toUTC(h.Deadlines.GapEndTime),
	}
	c.Truncated = c.DroppedActions > 0 || c.DroppedNotifications > 0
	if source.Status.History != nil {
		c.StartTime = toUTC(h.StartTime)
	}
	c.StartsLate = c.StartTime.IsZero() || c.StartTime.Sub(source.CreationTimestamp.Time) > recordingDelay
	return c
}

// row is a deadline with its item.
type row struct {
	Item     *Item
	Deadline *Deadline
}

// listRows returns the deadlines of items by due time.
func listRows(items []Item) []row {
	var rows []row
	for i := range items {
		item := &items[i]
		if len(item.Deadlines) == 0 { // A table can show the gap only in a row.
			gap := &Deadline{
				Title: item.Title, Priority: item.Priority, Calendar: item.calendar, Outcome: OutcomeUnknown,
				IsAssigneeUnknown: true, IsAssigneeWhenDueUnknown: true,
			}
			rows = append(rows, row{item, gap})
		}
		for j := range item.Deadlines {
			rows = append(rows, row{item, &item.Deadlines[j]})
		}
	}
	slices.SortStableFunc(rows, func(a, b row) int { return datetime.CompareZeroLast(a.Deadline.DueTime, b.Deadline.DueTime) })
	return rows
}

func toUTC(t *metav1.Time) time.Time { return apiutil.TimeOf(t).UTC() }

// WriteJSON writes the report as one JSON object.
func (r *Report) WriteJSON(w io.Writer) error {
	encoder := json.NewEncoder(w)
	encoder.SetIndent("", "  ")
	return encoder.Encode(r)
}
