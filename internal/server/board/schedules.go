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
	"k8s.io/utils/lru"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/itemquery"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/internal/server/ui"
)

const (
	// forecastTTL is the longest time for which the forecast of an unchanged schedule is reused.
	forecastTTL = time.Hour
	// cachedWindows fits the default list, the two ranges of Months, and the lists of two periods.
	cachedWindows = 5
)

// forecast is the work that one schedule has yet to create.
type forecast struct {
	// schedule is the object in the mirror from which the forecast was built.
	schedule *v1alpha1.WorkItemSchedule
	expires  time.Time
	// windows maps a windowKey to its recurrence.Forecast, because an open page asks for the same range every few seconds.
	windows *lru.Cache
	// idle explains why the schedule is not creating items. It is nil if the schedule is creating them.
	idle *ui.IdleSchedule
}

type windowKey struct {
	from, to int64
	exact    deadline.ExactBounds
}

// isCurrent reports whether the forecast can be reused for s, the schedule that the mirror has now.
func (f *forecast) isCurrent(s *v1alpha1.WorkItemSchedule, now time.Time) bool {
	// Comparing pointers is enough, because the mirror stores a new object whenever a schedule changes.
	isUnchanged := f.schedule == s
	return isUnchanged && now.Before(f.expires)
}

// listForecasts returns the forecasts of all schedules, sorted by namespace and name. Each is cached in b.forecasts until the
// schedule changes or the forecast expires. The caller holds b.mu.
func (b *server) listForecasts(now time.Time) []*forecast {
	forecasts := map[client.ObjectKey]*forecast{}
	for _, obj := range b.schedules.Objects() {
		s, ok := obj.(*v1alpha1.WorkItemSchedule)
		if !ok {
			continue
		}
		key := client.ObjectKeyFromObject(s)
		f := b.forecasts[key]
		if f == nil || !f.isCurrent(s, now) {
			f = b.buildForecast(s, now)
		}
		forecasts[key] = f
	}
	b.forecasts = forecasts // This drops the forecasts of deleted schedules.
	return slices.SortedFunc(maps.Values(forecasts), func(x, y *forecast) int {
		return cmp.Or(cmp.Compare(x.schedule.Namespace, y.schedule.Namespace), cmp.Compare(x.schedule.Name, y.schedule.Name))
	})
}

// selectPlanned returns the matching items that a schedule has yet to create. omittedFrom is zero unless there are too many.
func (b *server) selectPlanned(f *forecast, q *itemquery.Query) (planned []itemquery.Entry, omittedFrom time.Time) {
	if f.idle != nil || !q.HasNamespace(f.schedule.Namespace) {
		return nil, time.Time{}
	}
	// scheduleOf returns the name of the schedule that created an item, or "" if the item is missing or has no schedule.
	scheduleOf := func(itemName string) string {
		item := b.findItem(client.ObjectKey{Namespace: f.schedule.Namespace, Name: itemName})
		if item == nil {
			return ""
		}
		return item.Labels[v1alpha1.LabelSchedule]
	}
	found, _ := f.findWork(recurrence.WindowOf(q, b.selector), q.Now) // An invalid schedule is idle.
	for _, work := range found.Work {
		// Choose returns the name that the item has or will get. Another schedule may have taken the usual name.
		itemName := work.Names.Choose(scheduleOf)
		if scheduleOf(itemName) != "" {
			continue // The item already exists and has its own entry. The schedule's status does not record the item yet.
		}
		if entry := itemquery.NewPlannedEntry(work.Template, work.Due); q.IsMatch(entry) {
			planned = append(planned, entry)
		}
	}
	return planned, found.OmittedFrom
}

func (f *forecast) findWork(window recurrence.Window, now time.Time) (recurrence.Forecast, error) {
	key := windowKey{from: window.From.Unix(), to: window.To.Unix(), exact: window.Exact}
	cached, _ := f.windows.Get(key)
	if work, ok := cached.(recurrence.Forecast); ok {
		return work, nil
	}
	work, err := recurrence.ForecastWork(f.schedule, window, now)
	f.windows.Add(key, work)
	return work, err
}

// buildForecast returns the forecast of a schedule, with the reason if the schedule is not creating items.
func (b *server) buildForecast(s *v1alpha1.WorkItemSchedule, now time.Time) *forecast {
	f := &forecast{schedule: s, expires: now.Add(forecastTTL), windows: lru.New(cachedWindows)}
	if !recurrence.HasSelectedWork(s, b.selector) {
		// The schedule creates only digests, or items that the board's label selector excludes. The board ignores such a
		// schedule, even if it is suspended or stalled.
		return f
	}
	work, specErr := f.findWork(recurrence.WindowOf(&itemquery.Query{Now: now}, b.selector), now)
	f.idle = describeIdleSchedule(s, specErr)
	if f.idle != nil {
		f.idle.Title = s.Spec.Template.Spec.Title
		f.idle.Name = b.formatName(s.Namespace, s.Name)
		return f
	}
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
