// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"cmp"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
)

// Window selects the work of a schedule.
type Window struct {
	// Selector selects by the labels that the items will have.
	Selector labels.Selector
	// From and To are inclusive. A zero To selects nothing but the next due time, if HasNext is set.
	From, To time.Time
	// HasNext includes the next due time even if it is after To.
	HasNext bool
	// Limit is the number of items after which no further due time is listed, because a schedule can be due every minute.
	Limit int
}

// Forecast is the work for which a schedule's status records no item yet.
type Forecast struct {
	// Work is ordered by due time.
	Work []Work
	// OmittedFrom is the first due time that exceeds the limit, or zero if none does.
	OmittedFrom time.Time
	// Expires is when the planner creates the next items, or zero if it never does.
	Expires time.Time
}

// Work is an item that a schedule is going to create.
type Work struct {
	// Template is the item, except for its name and due time. All due times of an entry share it.
	Template *v1alpha1.WorkItem
	Names    ItemNames
	Due      time.Time
}

// ForecastWork continues the planner's decision into the future. The digest, the board, the calendar and the list of items all use it.
// Suspended schedules and digests have no work.
func ForecastWork(s *v1alpha1.WorkItemSchedule, w Window, now time.Time) (Forecast, error) {
	var f Forecast
	templates := listTemplates(s, w.Selector)
	if len(templates) == 0 || s.Spec.Suspend {
		return f, nil
	}
	plan, err := Decide(s, now)
	if err != nil {
		return f, err
	}
	f.Expires = plan.RequeueAt
	for _, due := range plan.Due {
		f.addDueTime(s, w, templates, due, w.HasNext)
	}
	rule, _ := ParseSpec(&s.Spec) // Decide has reported the error.
	due := plan.Next
	if !due.IsZero() && due.Before(w.From) {
		due = rule.Next(w.From.Add(-time.Nanosecond))
	}
	isNext := w.HasNext
	for !due.IsZero() {
		isAdded := f.addDueTime(s, w, templates, due, isNext)
		if !isAdded {
			break
		}
		isNext = false
		due = rule.Next(due)
	}
	return f, nil
}

// HasSelectedWork reports whether a schedule creates tasks whose labels match a selector.
func HasSelectedWork(s *v1alpha1.WorkItemSchedule, selector labels.Selector) bool {
	return len(listTemplates(s, selector)) > 0
}

// listTemplates returns the Work.Template of each selected entry, by its name.
func listTemplates(s *v1alpha1.WorkItemSchedule, selector labels.Selector) map[string]*v1alpha1.WorkItem {
	templates := map[string]*v1alpha1.WorkItem{}
	if s.Spec.Digest != nil {
		return templates
	}
	for _, entry := range Entries(s) {
		if item := NewItem(s, entry, time.Time{}); selector.Matches(labels.Set(item.Labels)) {
			templates[entry.Name] = item
		}
	}
	return templates
}

// addDueTime reports whether a due time is in the window and within the limit, and if so adds its work. If isNext is set, the due
// time may be after the window.
func (f *Forecast) addDueTime(
	s *v1alpha1.WorkItemSchedule, w Window, templates map[string]*v1alpha1.WorkItem, due time.Time, isNext bool,
) bool {
	if due.Before(w.From) {
		return false
	}
	if due.After(w.To) && !isNext {
		return false
	}
	if len(f.Work) >= w.Limit {
		f.OmittedFrom = apiutil.Earlier(f.OmittedFrom, due)
		return false
	}
	for _, entry := range PendingEntries(s, due) {
		if template := templates[entry.Name]; template != nil {
			f.Work = append(f.Work, Work{Template: template, Names: NewItemNames(s.Name, entry.Name, due), Due: due})
		}
	}
	return true
}

// ItemIndex has the schedule label of the existing items that have one. The planner writes the status after it creates an item, so
// read the schedules before the items: otherwise work can be missing from both.
type ItemIndex map[types.NamespacedName]string

// Add records an item.
func (index ItemIndex) Add(item metav1.Object) {
	if label := item.GetLabels()[v1alpha1.LabelSchedule]; label != "" {
		index[types.NamespacedName{Namespace: item.GetNamespace(), Name: item.GetName()}] = label
	}
}

// ListScheduledItems returns the items of a schedule's forecast that are not in the index, with the phase Scheduled, and adds them to
// it. The error explains why some or all of them are missing.
func (index ItemIndex) ListScheduledItems(s *v1alpha1.WorkItemSchedule, w Window, now time.Time) (items []v1alpha1.WorkItem, err error) {
	f, err := ForecastWork(s, w, now)
	labelOf := func(name string) string { return index[types.NamespacedName{Namespace: s.Namespace, Name: name}] }
	for _, work := range f.Work {
		name := work.Names.Choose(labelOf)
		if labelOf(name) != "" {
			continue // The item exists.
		}
		item := *work.Template
		item.Name = name
		item.Spec.DueTime = &metav1.Time{Time: work.Due}
		item.Spec.Priority = cmp.Or(item.Spec.Priority, v1alpha1.PriorityNormal) // As the API server will.
		item.Status.Phase = itemquery.PhaseScheduled
		items = append(items, item)
		index.Add(&item)
	}
	if !f.OmittedFrom.IsZero() {
		err = fmt.Errorf("only the first %d items are included, and none from %s on", len(f.Work), f.OmittedFrom.UTC().Format(time.RFC3339))
	}
	if err != nil {
		err = fmt.Errorf("schedule %s/%s: %w", s.Namespace, s.Name, err)
	}
	return items, err
}
