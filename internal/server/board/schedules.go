// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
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
	// schedule is the object in the mirror from which the forecast was built.
	schedule *v1alpha1.WorkItemSchedule
	expires  time.Time
	// Forecast is empty if idle is set.
	recurrence.Forecast
	idle *ui.IdleSchedule
}

// isCurrent reports whether the forecast can be reused for s, the schedule that the mirror has now.
func (f *forecast) isCurrent(s *v1alpha1.WorkItemSchedule, now time.Time) bool {
	isUnchanged := f.schedule == s // The mirror replaces an object that changes; it never modifies one.
	return isUnchanged && now.Before(f.expires)
}

// addScheduledWork adds the forecasts of all schedules to inv. The caller holds b.mu.
func (b *server) addScheduledWork(inv *inventory) {
	forecasts := map[client.ObjectKey]*forecast{}
	for _, obj := range b.schedules.Objects() {
		s, ok := obj.(*v1alpha1.WorkItemSchedule)
		if !ok {
			continue
		}
		key := client.ObjectKeyFromObject(s)
		f := b.forecasts[key]
		if f == nil || !f.isCurrent(s, inv.now) {
			f = b.buildForecast(s, inv.now)
		}
		forecasts[key] = f
		b.addForecast(inv, f)
	}
	b.forecasts = forecasts
	inv.schedules = slices.SortedFunc(maps.Values(forecasts), func(x, y *forecast) int {
		return cmp.Or(cmp.Compare(x.schedule.Namespace, y.schedule.Namespace), cmp.Compare(x.schedule.Name, y.schedule.Name))
	})
}

// addForecast adds the work of a schedule that has no item yet to inv.
func (b *server) addForecast(inv *inventory, f *forecast) {
	// scheduleOf returns the schedule that created the item with a name, or "" if there is none.
	scheduleOf := func(name string) string {
		item := lookup[*v1alpha1.WorkItem](b.items, client.ObjectKey{Namespace: f.schedule.Namespace, Name: name})
		if item == nil {
			return ""
		}
		return item.Labels[v1alpha1.LabelSchedule]
	}
	// All due times for one entry of spec.each share a template. The first of them is that entry's next work.
	hasNext := map[*v1alpha1.WorkItem]bool{}
	for _, work := range f.Work {
		name := work.Names.Choose(scheduleOf)
		if scheduleOf(name) != "" {
			continue // The planner has created the item, but has not recorded that in the schedule's status yet.
		}
		entry := itemquery.Entry{Item: work.Template, Phase: itemquery.PhaseScheduled, Due: work.Due}
		if hasNext[work.Template] {
			inv.later = append(inv.later, entry)
			continue
		}
		hasNext[work.Template] = true
		inv.entries = append(inv.entries, entry)
	}
}

// buildForecast returns a schedule's work up to the end of the last month on the board. It includes the next due time even if that
// is later.
func (b *server) buildForecast(s *v1alpha1.WorkItemSchedule, now time.Time) *forecast {
	f := &forecast{schedule: s, expires: now.Add(forecastTTL)}
	if !recurrence.HasSelectedWork(s, b.selector) {
		return f
	}
	window := recurrence.Window{Selector: b.selector, To: endOfLastMonth(now), HasNext: true, Limit: maxScheduledItems}
	work, err := recurrence.ForecastWork(s, window, now)
	f.idle = describeIdleSchedule(s, err)
	if f.idle != nil {
		f.idle.Title = s.Spec.Template.Spec.Title
		f.idle.Name = b.formatName(s.Namespace, s.Name)
		return f
	}
	f.Forecast = work
	f.expires = apiutil.Earlier(f.expires, work.Expires)
	return f
}

// describeIdleSchedule returns why a schedule cannot be expected to create items, or nil if it can.
func describeIdleSchedule(s *v1alpha1.WorkItemSchedule, invalid error) *ui.IdleSchedule {
	ready := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionReady)
	switch {
	case s.Spec.Suspend:
		return &ui.IdleSchedule{State: "Suspended", Message: "no items are created until the schedule is resumed"}
	case invalid != nil:
		return &ui.IdleSchedule{State: "Stalled", Message: invalid.Error(), HasProblem: true}
	case ready == nil:
		return &ui.IdleSchedule{
			State:      "Not reconciled yet",
			Message:    "if this persists, check that the planner is running",
			HasProblem: true,
		}
	case ready.Status != metav1.ConditionTrue:
		return &ui.IdleSchedule{State: "Stalled", Message: ready.Message, HasProblem: true}
	}
	return nil
}
