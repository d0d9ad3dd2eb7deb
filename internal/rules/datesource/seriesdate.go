// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package datesource

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/certificate"
)

// defaultSeriesDate is the dueTimeExpression of a source of series that has none.
const defaultSeriesDate = "timestamp(int(series.value))"

// A number of days or of remaining seconds is a date before earliestPlausible, and milliseconds are one after latestPlausible.
var (
	earliestPlausible = time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC)
	latestPlausible   = time.Date(10000, time.January, 1, 0, 0, 0, 0, time.UTC)
)

// evaluateSeries is evaluateDueTime for a series. It returns the earliest date among its samples, and the object as the other
// expressions see it, which is that sample. An unusable sample gives an error, but does not hide the dates of the others.
func (s *Source) evaluateSeries(o *Object) (*Object, dateResult) {
	result := dateResult{reader: &certificate.Reader{}}
	chosen := o
	var earliest *Task
	for _, sample := range o.Series.samples {
		view := *o
		view.Content = sample.toVariable()
		task, err := s.evaluateSample(&view, sample)
		if errors.Is(err, ErrNoDate) {
			continue
		}
		if err != nil {
			result.err = err
			continue
		}
		if earliest == nil || task.Date.at.Before(earliest.Date.at) {
			earliest = task
			chosen = &view
		}
	}
	if earliest == nil {
		result.err = cmp.Or(result.err, ErrNoDate)
		return o, result
	}
	if result.err != nil && o.openItem != nil {
		// The unusable sample may be the one that had the item's date.
		if stored, _ := s.compareWithItem(earliest.Date, o.openItem); stored.at.Before(earliest.Date.at) {
			return o, result
		}
	}
	earliest.Date = s.ignoreDrift(earliest.Date, o)
	result.tasks = []*Task{earliest}
	return chosen, result
}

// evaluateSample returns ErrNoDate only if the expression returns null, because that withdraws the item.
func (s *Source) evaluateSample(view *Object, sample Sample) (*Task, error) {
	for _, label := range s.series.identityLabels {
		if sample.Labels[label] == "" {
			return nil, fmt.Errorf("the series has no label %s; correct spec.prometheus.identityLabels, or leave it out of the query", label)
		}
	}
	tasks, err := s.date.evaluateDates(view, &certificate.Reader{}, s.zone)
	if errors.Is(err, ErrMissingField) {
		return nil, errors.New("dueTimeExpression: " + err.Error()) // Wrapping it would make it an ErrNoDate.
	}
	if errors.Is(err, ErrNoDate) {
		return nil, err
	}
	if err == nil && !tasks[0].Date.at.Before(earliestPlausible) {
		return tasks[0], nil
	}
	if cause := explainImplausible(sample.Value); cause != "" && s.date.hasField("value") {
		return nil, errors.New("the value is no date in Unix seconds: " + cause)
	}
	if err == nil {
		err = errors.New("the date is before the year 2000")
	}
	return nil, fieldError("dueTimeExpression", err)
}

// explainImplausible returns why a value is no date, or "" if it is one. It omits a value that counts down, because the source's
// status would change with each query.
func explainImplausible(value float64) string {
	switch {
	case math.IsNaN(value) || math.IsInf(value, 0) || value == 0:
		return fmt.Sprintf("it is %g, so the exporter probably does not know the date", value)
	case value < float64(earliestPlausible.Unix()):
		return "it is before the year 2000; if it counts days, query timestamp(METRIC) + METRIC * 86400, and for seconds omit the factor"
	case value >= float64(latestPlausible.Unix()):
		return "it is after the year 9999; if it counts milliseconds, query METRIC / 1000"
	}
	return ""
}

// ignoreDrift returns the date of an existing item if that is within the tolerance, and otherwise the given date.
//
// Finished items count, or each query would create another item for the same work. Of several open items the earliest wins, so that
// the others are withdrawn. Two arise if the response to a creation is lost, and the date drifts before the next attempt.
func (s *Source) ignoreDrift(date Date, o *Object) Date {
	var open, others []Date
	for _, item := range o.ownItems {
		stored, isClose := s.compareWithItem(date, item)
		if !isClose || IsRecordOnly(item, o.now) {
			continue
		}
		if isActive(item) {
			open = append(open, stored)
		} else {
			others = append(others, stored)
		}
	}
	if len(open) > 0 {
		return slices.MinFunc(open, func(a, b Date) int { return a.at.Compare(b.at) })
	}
	if len(others) > 0 {
		return others[len(others)-1] // The items are sorted oldest first.
	}
	return date
}

// compareWithItem returns an item's date, and whether the given one differs from it by less than the tolerance.
func (s *Source) compareWithItem(date Date, item *v1alpha1.WorkItem) (stored Date, isClose bool) {
	stored, err := parseDate(getItemDate(item), time.UTC)
	if err != nil || stored.isDay != date.isDay {
		return stored, false
	}
	difference := stored.at.Sub(date.at).Abs()
	return stored, difference == 0 || difference < s.series.tolerance
}

// PlanMissingSeries is PlanSteps for a series that the query no longer returns for the namespace of its items. They keep their dates,
// because a probe often stops reporting exactly when its certificate has expired. isAwaited reports whether one of them stays open.
//
// relocated has the items of the series in the namespaces where it is now. An item that one of them replaces is withdrawn.
func (s *Source) PlanMissingSeries(name string, items, relocated []*v1alpha1.WorkItem, now time.Time) (steps Steps, isAwaited bool) {
	o := &Object{Name: name, UID: SeriesUID(name), Content: map[string]any{}} // Without content, the series would count as deleted.
	for _, item := range items {
		date, _ := parseDate(getItemDate(item), time.UTC) // Without a date, nothing replaces the item.
		isReplaced := slices.ContainsFunc(relocated, func(other *v1alpha1.WorkItem) bool {
			_, isClose := s.compareWithItem(date, other)
			return isClose && isActive(other)
		})
		if isReplaced || wasWithdrawn(item) {
			s.planObsoleteItem(&steps, o, item, now)
		} else if isActive(item) {
			isAwaited = true
		}
	}
	return steps, isAwaited
}
