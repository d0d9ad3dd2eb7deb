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
	// schedule is the cached object, which the mirror replaces when it changes.
	schedule *v1alpha1.WorkItemSchedule
	expires  time.Time
	// Forecast is empty if idle is set.
	recurrence.Forecast
	idle *ui.IdleSchedule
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
		if f == nil || f.schedule != s || !inv.now.Before(f.expires) {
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

func (b *server) addForecast(inv *inventory, f *forecast) {
	labelOf := func(name string) string {
		if item := lookup[*v1alpha1.WorkItem](b.items, client.ObjectKey{Namespace: f.schedule.Namespace, Name: name}); item != nil {
			return item.Labels[v1alpha1.LabelSchedule]
		}
		return ""
	}
	hasNext := map[*v1alpha1.WorkItem]bool{}
	for _, work := range f.Work {
		switch entry := (itemquery.Entry{Item: work.Template, Phase: itemquery.PhaseScheduled, Due: work.Due}); {
		case labelOf(work.Names.Choose(labelOf)) != "": // The planner writes the status after the item.
		case hasNext[work.Template]:
			inv.later = append(inv.later, entry)
		default:
			hasNext[work.Template] = true
			inv.entries = append(inv.entries, entry)
		}
	}
}

// buildForecast returns a schedule's work up to the end of the last month on the board. It includes the next due time even if that
// is later.
func (b *server) buildForecast(s *v1alpha1.WorkItemSchedule, now time.Time) *forecast {
	f := &forecast{schedule: s, expires: now.Add(forecastTTL)}
	if !recurrence.HasSelectedWork(s, b.selector) {
		return f
	}
	window := recurrence.Window{Selector: b.selector, To: startOfMonth(now, monthCount).Add(-time.Second), HasNext: true, Limit: maxScheduledItems}
	work, err := recurrence.ForecastWork(s, window, now)
	if f.idle = describeIdleSchedule(s, err); f.idle != nil {
		f.idle.Title, f.idle.Name = s.Spec.Template.Spec.Title, b.formatName(s.Namespace, s.Name)
		return f
	}
	f.Forecast, f.expires = work, apiutil.Earlier(f.expires, work.Expires)
	return f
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
