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
	// Comparing pointers is enough, because the mirror stores a new object whenever a schedule changes.
	isUnchanged := f.schedule == s
	return isUnchanged && now.Before(f.expires)
}

// addScheduledWork adds all schedules to the inventory, with the items that they have yet to create. Each schedule's forecast of
// those items is cached in b.forecasts until the schedule changes or the forecast expires. The caller holds b.mu.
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

// addForecast adds the items that one schedule has yet to create to the inventory. The earliest item goes to inv.entries, and the
// others go to inv.later. If spec.each lists ada and bob, the schedule creates separate items for them, and the earliest item of
// each goes to inv.entries.
func (b *server) addForecast(inv *inventory, f *forecast) {
	// scheduleOf returns the name of the schedule that created an item, or "" if the item is missing or has no schedule.
	scheduleOf := func(itemName string) string {
		item := lookup[*v1alpha1.WorkItem](b.items, client.ObjectKey{Namespace: f.schedule.Namespace, Name: itemName})
		if item == nil {
			return ""
		}
		return item.Labels[v1alpha1.LabelSchedule]
	}
	// f.Work is sorted by due time, so the first work seen for an entry of spec.each is its earliest. All work for one entry
	// shares a Template pointer, so that pointer identifies the entry.
	seenTemplates := map[*v1alpha1.WorkItem]bool{}
	for _, work := range f.Work {
		// Choose returns the name that the item has or will get. Another schedule may have taken the usual name.
		itemName := work.Names.Choose(scheduleOf)
		if scheduleOf(itemName) != "" {
			continue // The item already exists and has its own entry. The schedule's status does not record the item yet.
		}
		entry := itemquery.Entry{Item: work.Template, Phase: itemquery.PhaseScheduled, Due: work.Due}
		if seenTemplates[work.Template] {
			inv.later = append(inv.later, entry)
			continue
		}
		seenTemplates[work.Template] = true
		inv.entries = append(inv.entries, entry)
	}
}

// buildForecast returns the items that a schedule will create, up to the end of the last month in the months view. The schedule's
// next due time is always included, even if it is years away. If the schedule is not creating items, the forecast has the reason
// instead.
func (b *server) buildForecast(s *v1alpha1.WorkItemSchedule, now time.Time) *forecast {
	f := &forecast{schedule: s, expires: now.Add(forecastTTL)}
	if !recurrence.HasSelectedWork(s, b.selector) {
		// The schedule creates only digests, or items that the board's label selector excludes. The board ignores such a
		// schedule, even if it is suspended or stalled.
		return f
	}
	window := recurrence.Window{Selector: b.selector, To: endOfFinalMonth(now), HasNext: true, Limit: maxScheduledItems}
	work, specErr := recurrence.ForecastWork(s, window, now)
	f.idle = describeIdleSchedule(s, specErr)
	if f.idle != nil {
		f.idle.Title = s.Spec.Template.Spec.Title
		f.idle.Name = b.formatName(s.Namespace, s.Name)
		return f
	}
	f.Forecast = work
	// The forecast becomes outdated when the planner creates the next items, at work.Expires. If there are no next items,
	// that time is zero, and Earlier ignores it.
	f.expires = apiutil.Earlier(f.expires, work.Expires)
	return f
}

// describeIdleSchedule returns why a schedule is not creating items, or nil if the schedule is working. specErr is the error from
// recurrence.ForecastWork, which fails if the schedule's spec is invalid.
func describeIdleSchedule(s *v1alpha1.WorkItemSchedule, specErr error) *ui.IdleSchedule {
	ready := meta.FindStatusCondition(s.Status.Conditions, v1alpha1.ConditionReady)
	switch {
	case s.Spec.Suspend:
		return &ui.IdleSchedule{State: "Suspended", Message: "no items are created until the schedule is resumed"}
	case specErr != nil:
		return &ui.IdleSchedule{State: "Stalled", Message: specErr.Error(), HasProblem: true}
	case ready == nil:
		return &ui.IdleSchedule{
			State:      "Not started yet",
			Message:    "if this persists, check that the planner is running and that the API server accepts its writes",
			HasProblem: true,
		}
	case ready.Status != metav1.ConditionTrue:
		return &ui.IdleSchedule{State: "Stalled", Message: ready.Message, HasProblem: true}
	}
	return nil
}
