// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

const (
	// maxScheduledItems bounds the forecast of one schedule, which can be due every minute.
	maxScheduledItems = 2000
	// forecastTTL is the longest time for which the forecast of an unchanged schedule is reused.
	forecastTTL = time.Hour
)

// forecast is the work that one schedule has yet to create.
type forecast struct {
	// schedule is the cached object, which the mirror replaces when it changes.
	schedule *v1alpha1.WorkItemSchedule
	expires  time.Time
	// work is ordered by due time. It is empty if idle is set.
	work []scheduledWork
	idle *ui.IdleSchedule
	// omittedFrom is the first due time that exceeds maxScheduledItems, or zero if none does.
	omittedFrom time.Time
}

// scheduledWork is an item that does not exist yet.
type scheduledWork struct {
	names recurrence.ItemNames
	// entry shares its Item with the other due times of the same element of spec.each.
	entry itemquery.Entry
}

// addScheduledWork adds the forecasts of all schedules to inv. The caller holds b.mu.
func (b *server) addScheduledWork(inv *inventory) {
	forecasts := map[client.ObjectKey]*forecast{}
	for _, obj := range b.schedules.Objects() {
		s, ok := obj.(*v1alpha1.WorkItemSchedule)
		if !ok || s.Spec.Digest != nil {
			continue
		}
		key := client.ObjectKeyFromObject(s)
		f := b.forecasts[key]
		if f == nil || f.schedule != s || !inv.now.Before(f.expires) {
			f = b.buildForecast(s, inv.now)
		}
		forecasts[key] = f
		b.addForecast(inv, f)
	}
	b.forecasts = forecasts
	slices.SortFunc(inv.idleSchedules, func(x, y ui.IdleSchedule) int { return cmp.Compare(x.Name, y.Name) })
	slices.Sort(inv.truncations)
}

func (b *server) addForecast(inv *inventory, f *forecast) {
	if f.idle != nil {
		inv.idleSchedules = append(inv.idleSchedules, *f.idle)
	}
	if !f.omittedFrom.IsZero() {
		inv.truncations = append(inv.truncations, "The schedule "+b.formatName(f.schedule.Namespace, f.schedule.Name)+
			" has too many due times to show. Its work is omitted from "+f.omittedFrom.UTC().Format(time.RFC3339)+".")
	}
	labelOf := func(name string) string {
		if item := resource.Lookup[*v1alpha1.WorkItem](b.items, client.ObjectKey{Namespace: f.schedule.Namespace, Name: name}); item != nil {
			return item.Labels[v1alpha1.LabelSchedule]
		}
		return ""
	}
	hasNext := map[*v1alpha1.WorkItem]bool{}
	for _, work := range f.work {
		switch {
		case labelOf(work.names.Choose(labelOf)) != "": // The planner writes the status after the item.
		case hasNext[work.entry.Item]:
			inv.later = append(inv.later, work.entry)
		default:
			hasNext[work.entry.Item] = true
			inv.entries = append(inv.entries, work.entry)
		}
	}
}

// buildForecast continues the planner's decision to the end of the last month on the board. It includes the next due
// time even if that is later.
func (b *server) buildForecast(s *v1alpha1.WorkItemSchedule, now time.Time) *forecast {
	f := &forecast{schedule: s, expires: now.Add(forecastTTL)}
	items := map[string]*v1alpha1.WorkItem{}
	for _, each := range recurrence.Entries(s) {
		if item := recurrence.NewItem(s, each, now); b.selector.Matches(labels.Set(item.Labels)) {
			items[each.Name] = item
		}
	}
	if len(items) == 0 {
		return f
	}
	rule, ruleErr := recurrence.ParseSpec(&s.Spec)
	decision, err := recurrence.Decide(s, now)
	if f.idle = describeIdleSchedule(s, cmp.Or(ruleErr, err)); f.idle != nil {
		f.idle.Title, f.idle.Name = s.Spec.Template.Spec.Title, b.formatName(s.Namespace, s.Name)
		return f
	}
	f.expires = apiutil.Earlier(f.expires, decision.RequeueAt)
	end := startOfMonth(now, monthCount)
	for due := range recurrence.ListUpcoming(decision, rule, time.Time{}) {
		if !due.Before(end) && due.After(decision.Next) {
			break
		}
		if len(f.work) >= maxScheduledItems {
			f.omittedFrom = due
			break
		}
		f.addDueTime(due, items)
	}
	return f
}

// addDueTime adds the work for one due time. items has an item for each selected element of spec.each.
func (f *forecast) addDueTime(due time.Time, items map[string]*v1alpha1.WorkItem) {
	for _, each := range recurrence.PendingEntries(f.schedule, due) {
		if item := items[each.Name]; item != nil {
			f.work = append(f.work, scheduledWork{
				names: recurrence.NewItemNames(f.schedule.Name, each.Name, due),
				entry: itemquery.Entry{Item: item, Phase: itemquery.PhaseScheduled, Due: due},
			})
		}
	}
}

// describeIdleSchedule returns why a schedule cannot be expected to create items, or nil if it can.
func describeIdleSchedule(s *v1alpha1.WorkItemSchedule, invalid error) *ui.IdleSchedule {
	switch ready := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionReady); {
	case s.Spec.Suspend:
		return &ui.IdleSchedule{State: "Suspended", Message: "no items are created until the schedule is resumed"}
	case invalid != nil:
		return &ui.IdleSchedule{State: "Stalled", Message: invalid.Error(), HasProblem: true}
	case ready == nil:
		return &ui.IdleSchedule{State: "Not reconciled yet", Message: "if this persists, check that the planner is running", HasProblem: true}
	case ready.Status != metav1.ConditionTrue:
		return &ui.IdleSchedule{State: "Stalled", Message: ready.Message, HasProblem: true}
	}
	return nil
}
