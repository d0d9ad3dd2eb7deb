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
	// idle explains why the schedule is not creating items. It is nil if the schedule is creating them.
	idle *ui.IdleSchedule
}

// isCurrent reports whether the forecast can be reused for s, the schedule that the mirror has now.
func (f *forecast) isCurrent(s *v1alpha1.WorkItemSchedule, now time.Time) bool {
	isUnchanged := f.schedule == s // The mirror replaces an object that changes; it never modifies one.
	return isUnchanged && now.Before(f.expires)
}

// addScheduledWork adds all schedules and their work to the inventory. It reuses the forecasts that are still current. The caller
// holds b.mu.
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
	b.forecasts = forecasts // This drops the forecasts of deleted schedules.
	inv.schedules = slices.SortedFunc(maps.Values(forecasts), func(x, y *forecast) int {
		return cmp.Or(cmp.Compare(x.schedule.Namespace, y.schedule.Namespace), cmp.Compare(x.schedule.Name, y.schedule.Name))
	})
}

// addForecast adds one schedule's work to the inventory. The next work goes to inv.entries, and the rest to inv.later. A schedule
// with spec.each has next work for each entry of that list.
func (b *server) addForecast(inv *inventory, f *forecast) {
	// scheduleOf returns the schedule that created an item. It returns "" if no schedule did, or if the item does not exist.
	scheduleOf := func(itemName string) string {
		item := lookup[*v1alpha1.WorkItem](b.items, client.ObjectKey{Namespace: f.schedule.Namespace, Name: itemName})
		if item == nil {
			return ""
		}
		return item.Labels[v1alpha1.LabelSchedule]
	}
	// f.Work is sorted by due time, and all work for one entry of spec.each has the same Template pointer.
	hasNext := map[*v1alpha1.WorkItem]bool{}
	for _, work := range f.Work {
		itemName := work.Names.Choose(scheduleOf)
		if scheduleOf(itemName) != "" {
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

// buildForecast returns a schedule's work up to the end of the final month that the board shows. It includes the next due time
// even if that is later.
func (b *server) buildForecast(s *v1alpha1.WorkItemSchedule, now time.Time) *forecast {
	f := &forecast{schedule: s, expires: now.Add(forecastTTL)}
	if !recurrence.HasSelectedWork(s, b.selector) {
		return f // The board would show none of its items, so it does not report the schedule as idle either.
	}
	window := recurrence.Window{Selector: b.selector, To: endOfFinalMonth(now), HasNext: true, Limit: maxScheduledItems}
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

// describeIdleSchedule returns why a schedule cannot be expected to create items, or nil if it can. specErr is the error
// from forecasting its work, which means that its spec is invalid.
func describeIdleSchedule(s *v1alpha1.WorkItemSchedule, specErr error) *ui.IdleSchedule {
	ready := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionReady)
	switch {
	case s.Spec.Suspend:
		return &ui.IdleSchedule{State: "Suspended", Message: "no items are created until the schedule is resumed"}
	case specErr != nil:
		return &ui.IdleSchedule{State: "Stalled", Message: specErr.Error(), HasProblem: true}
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
