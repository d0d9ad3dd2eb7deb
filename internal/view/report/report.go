// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"encoding/json"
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
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// Notice states the limits of the history. Every format includes it.
const Notice = "History is best-effort: it is bounded, and it is lost when an item is deleted."

// recordingDelay is how long the operator may take to see a change before the report points out the delay.
const recordingDelay = time.Minute

// Options describes what a report covers.
type Options struct {
	// Now is the time of the export in the report's time zone, and TimeZone is the name of that zone.
	Now      time.Time
	TimeZone string
	Period   Period
	// StartsNow is true if the period starts at the present moment instead of on a date. For an all-day item, it then starts
	// with the current day in the item's zone, which may be the reader's yesterday.
	StartsNow bool
	// Namespace and Selector are those of the list request. An empty Namespace means all.
	Namespace string
	Selector  labels.Selector
	// Filter, if set, selects among the deadlines of the period, and Scope then describes the selection.
	Filter func(*v1alpha1.WorkItem, *Deadline) bool
	Scope  string
	// UserPrefix is the sign-in prefix of the board, which the HTML report omits from user names.
	UserPrefix string
}

// New returns a report without items.
func New(o Options) *Report {
	r := &Report{
		FormatVersion: 1,
		ExportTime:    o.Now.UTC().Truncate(time.Second),
		TimeZone:      o.TimeZone,
		From:          o.Period.From.UTC(),
		To:            o.Period.To.UTC(),
		Namespace:     o.Namespace,
		Selector:      o.Selector.String(),
		Notice:        Notice,
		Summary:       Summary{Outcomes: map[Outcome]int{}},
		Items:         []Item{},
		options:       o,
		existing:      recurrence.ItemIndex{},
	}
	for _, outcome := range outcomes {
		r.Summary.Outcomes[outcome] = 0
	}
	return r
}

// AddItem adds an item with those of its deadlines that belong to the period, if it has or may have had any.
func (r *Report) AddItem(source *v1alpha1.WorkItem) {
	r.existing.Add(source)
	if apiutil.IsDigest(source) {
		return
	}
	h := history.Of(source, r.ExportTime)
	item := newItem(source)
	item.hasOutlivedCompletion = hasOutlivedCompletion(source, r.ExportTime)
	item.History = newCoverage(source, h)
	item.Deadlines = r.selectDeadlines(source, h)
	if len(item.Deadlines) == 0 && !r.mayLackDeadlines(source, h) {
		return
	}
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

// selectDeadlines returns the deadlines of an item that are in the period and pass the filter. It decides for every format, in
// the plugin and on the board. A caller must not select items by their current due time first, because a renewal moves
// that out of the period.
func (r *Report) selectDeadlines(item *v1alpha1.WorkItem, h *v1alpha1.History) []Deadline {
	period := r.options.Period.in(r.options.Now.Location())
	if r.options.StartsNow {
		period.From = deadline.CalendarOf(item).In(period.From, nil)
	}
	selected := []Deadline{}
	for _, d := range listDeadlines(item, h, r.ExportTime) {
		if d.isIn(period) && r.passesFilter(item, &d) {
			selected = append(selected, d)
		}
	}
	return selected
}

func (r *Report) passesFilter(item *v1alpha1.WorkItem, d *Deadline) bool {
	return r.options.Filter == nil || r.options.Filter(item, d)
}

func newItem(source *v1alpha1.WorkItem) Item {
	spec := &source.Spec
	calendar := deadline.CalendarOf(source)
	due := toUTC(source.CurrentDueTime())
	return Item{
		Namespace: source.Namespace, Name: source.Name, Title: spec.Title, Description: spec.Description, Assignee: spec.Assignee,
		Priority: cmp.Or(spec.Priority, v1alpha1.PriorityNormal), Labels: source.Labels, Links: spec.Links, State: source.Wanted(),
		DueTime: due, DueDay: formatDay(calendar, due), TimeZone: spec.TimeZone, calendar: calendar,
	}
}

func newCoverage(source *v1alpha1.WorkItem, h *v1alpha1.History) Coverage {
	c := Coverage{
		Truncated:            h.DroppedActions > 0 || h.DroppedDeliveries > 0,
		DroppedActions:       h.DroppedActions,
		DroppedNotifications: h.DroppedDeliveries,
	}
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

// listRows returns the deadlines of all items by due time.
func (r *Report) listRows() []row {
	var rows []row
	for i := range r.Items {
		if len(r.Items[i].Deadlines) == 0 { // A table can show the gap only in a row.
			rows = append(rows, row{&r.Items[i], &Deadline{Title: r.Items[i].Title, Outcome: OutcomeUnknown, IsAssigneeUnknown: true}})
		}
		for j := range r.Items[i].Deadlines {
			rows = append(rows, row{&r.Items[i], &r.Items[i].Deadlines[j]})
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
