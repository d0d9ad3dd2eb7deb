// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"cmp"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
)

// Window selects the work of a schedule.
type Window struct {
	// Selector selects by the labels that the items will have.
	Selector labels.Selector
	// From and To are inclusive, and in the reader's time zone. A zero To selects nothing but the next due time, if HasNext is set.
	From, To time.Time
	Exact    deadline.ExactBounds
	// HasNext includes the next due time even if it is after To.
	HasNext bool
	// Limit is the number of items after which no further due time is listed, because a schedule can be due every minute.
	Limit int
}

// maxForecast bounds the scheduled work that one schedule adds to a list or a calendar.
const maxForecast = 2000

// WindowOf returns the window with all scheduled work that a query can select. It widens exact bounds to whole hours, so that "now"
// does not give another window every second.
func WindowOf(q *itemquery.Query, selector labels.Selector) Window {
	w := Window{Selector: selector, From: q.DueFrom, To: q.ForecastEnd(), Exact: q.Exact, HasNext: true, Limit: maxForecast}
	w.Exact.To = q.Exact.To || q.DueTo.IsZero()
	if w.Exact.From {
		w.From = w.From.Truncate(time.Hour)
	}
	if w.Exact.To && !w.To.IsZero() {
		w.To = w.To.Truncate(time.Hour).Add(time.Hour - time.Second)
	}
	return w
}

// includes reports whether the window selects a due time. isNext is true for the schedule's next due time, which a window with
// HasNext selects even if it is after To.
func (w Window) includes(due time.Time, isNext bool) bool {
	if due.Before(w.From) {
		return false
	}
	if isNext && w.HasNext {
		return true
	}
	return !due.After(w.To)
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

// ForecastWork returns the items that a schedule is going to create for the due times in a window. It calls Decide, as the
// planner does, so that a forecast matches the items that are created later. The forecast is empty for a suspended schedule, and
// for a schedule that creates digests.
func ForecastWork(s *v1alpha1.WorkItemSchedule, window Window, now time.Time) (Forecast, error) {
	templates := listTemplates(s, window.Selector)
	if len(templates) == 0 || s.Spec.Suspend {
		return Forecast{}, nil
	}
	plan, err := Decide(s, now)
	if err != nil {
		return Forecast{}, err
	}
	sample := renderItem(s, v1alpha1.ScheduledFor{}, time.Time{})
	window.From, window.To = window.Exact.Range(deadline.CalendarOf(sample), window.From, window.To)
	forecast := Forecast{Expires: plan.RequeueAt}

	// plan.Due has the due times whose items the planner is about to create. If window.HasNext is set, the forecast includes these
	// and one further due time, even if they are after window.To.
	isNext := true
	for _, due := range plan.Due {
		if window.includes(due, isNext) {
			forecast.addWork(s, plan, templates, due, window.Limit)
		}
	}

	// The plan ends at plan.Next, so the rule supplies the later due times.
	rule, _ := ParseSpec(&s.Spec) // Decide has parsed the same spec without an error.
	due := plan.Next
	if !due.IsZero() && due.Before(window.From) {
		due = rule.Next(window.From.Add(-time.Nanosecond)) // Skip to the first due time at or after From.
	}
	for !due.IsZero() && window.includes(due, isNext) {
		forecast.addWork(s, plan, templates, due, window.Limit)
		if isFull := !forecast.OmittedFrom.IsZero(); isFull {
			break
		}
		isNext = false
		due = rule.Next(due)
	}
	return forecast, nil
}

// HasSelectedWork reports whether a schedule creates items whose labels match a selector. Digests do not count.
func HasSelectedWork(s *v1alpha1.WorkItemSchedule, selector labels.Selector) bool {
	return len(listTemplates(s, selector)) > 0
}

// listTemplates returns a sample item, for use as Work.Template, for each entry of spec.each whose items match a selector. The
// map is keyed by the name of the entry.
func listTemplates(s *v1alpha1.WorkItemSchedule, selector labels.Selector) map[string]*v1alpha1.WorkItem {
	templates := map[string]*v1alpha1.WorkItem{}
	if s.Spec.Digest != nil {
		return templates // A digest is a summary of other items, and does not count as work.
	}
	var problems []metav1.Condition // The views show them as they will for the real item.
	for _, kind := range []string{v1alpha1.ConditionProviderMissing, v1alpha1.ConditionDegraded} {
		if c := meta.FindStatusCondition(s.Status.Conditions, kind); c != nil {
			problems = append(problems, *c)
		}
	}
	for _, entry := range Entries(s) {
		item := renderItem(s, entry, time.Time{}) // The labels do not depend on the due time.
		item.Status.Conditions = problems
		item.Status.Inherited = s.Status.Inherited
		if selector.Matches(labels.Set(item.Labels)) {
			templates[entry.Name] = item
		}
	}
	return templates
}

// addWork adds the items that are still to be created for a due time. If the forecast already has limit items, it records the due
// time in OmittedFrom instead.
func (f *Forecast) addWork(s *v1alpha1.WorkItemSchedule, plan Plan, templates map[string]*v1alpha1.WorkItem, due time.Time, limit int) {
	if len(f.Work) >= limit {
		f.OmittedFrom = apiutil.Earlier(f.OmittedFrom, due) // Earlier returns due if OmittedFrom is still zero.
		return
	}
	for _, entry := range plan.PendingEntries(due) {
		if template, isSelected := templates[entry.Name]; isSelected {
			f.Work = append(f.Work, Work{Template: template, Names: NewItemNames(s.Name, entry.Name, due), Due: due})
		}
	}
}

// ItemIndex maps each existing item of a schedule to the value of its v1alpha1.LabelSchedule.
//
// Read the schedules before the items. In the other order, an item that the planner creates between the two reads is in neither the
// index nor the forecast, because the schedule's status already records it.
type ItemIndex map[types.NamespacedName]string

// Add records an item if it is from a schedule.
func (index ItemIndex) Add(item metav1.Object) {
	label := item.GetLabels()[v1alpha1.LabelSchedule]
	if label == "" {
		return
	}
	index[types.NamespacedName{Namespace: item.GetNamespace(), Name: item.GetName()}] = label
	if due, isTransferred := transferredTime(item); isTransferred { // It replaces the item that would have this name.
		names := NewItemNames(label, item.GetLabels()[v1alpha1.LabelEntry], due)
		index[types.NamespacedName{Namespace: item.GetNamespace(), Name: names.Fallback}] = label
	}
}

// ListScheduledItems returns the items of a schedule's forecast that do not exist yet, with the phase Scheduled.
//
// It also adds the returned items to the index. If a later call lists another schedule that wants one of the same names, that
// schedule sees the name as taken and uses its fallback name, as it would in the cluster.
//
// An error means that the schedule is invalid, or that window.Limit has cut the list short. In the second case, the items up to
// the limit are returned too.
func (index ItemIndex) ListScheduledItems(s *v1alpha1.WorkItemSchedule, window Window, now time.Time) ([]v1alpha1.WorkItem, error) {
	forecast, err := ForecastWork(s, window, now)
	if err != nil {
		return nil, fmt.Errorf("schedule %s/%s: %w", s.Namespace, s.Name, err)
	}
	labelOf := func(name string) string { return index[types.NamespacedName{Namespace: s.Namespace, Name: name}] }
	rule, _ := ParseSpec(&s.Spec) // An invalid schedule has no work.
	var items []v1alpha1.WorkItem
	for _, work := range forecast.Work {
		name := work.Names.Choose(labelOf)
		if labelOf(name) != "" {
			continue // The item exists.
		}
		item := *work.Template
		item.Name = name
		item.Spec.DueTime = &metav1.Time{Time: work.Due}
		item.Spec.Priority = cmp.Or(item.Spec.Priority, v1alpha1.PriorityNormal) // The API server will apply this default.
		item.Status.Phase = itemquery.PhaseScheduled
		item.Status.Inherited = forecastInherited(s, rule, work.Due, now)
		items = append(items, item)
		index.Add(&item)
	}
	if !forecast.OmittedFrom.IsZero() {
		return items, fmt.Errorf("schedule %s/%s: only the first %d items are included, and none from %s on",
			s.Namespace, s.Name, len(forecast.Work), forecast.OmittedFrom.UTC().Format(time.RFC3339))
	}
	return items, nil
}

// forecastInherited returns status.inherited for an item that does not exist yet. A reminder whose time is before the item's creation is
// sent at the creation, so the result gives it that time.
func forecastInherited(s *v1alpha1.WorkItemSchedule, rule Rule, due, now time.Time) *v1alpha1.Inherited {
	if !inheritsReminders(s) {
		return s.Status.Inherited
	}
	firstReminder := CreationTime(s, now, due)
	previous := rule.Latest(firstReminder, due.Add(-time.Second))
	if previous.IsZero() {
		return s.Status.Inherited
	}
	lifetime := due.Sub(previous)
	inherited := s.Status.Inherited.DeepCopy()
	for i, reminder := range inherited.Reminders {
		if lead, _ := datetime.ParseLeadTime(reminder.Before); lead.Before(due) > lifetime {
			inherited.Reminders[i].Before = fmt.Sprintf("%dh%dm", lifetime/time.Hour, lifetime%time.Hour/time.Minute)
		}
	}
	return inherited
}
