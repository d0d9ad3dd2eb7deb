// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
)

// maxUpcoming limits the due times of one schedule. A year of a daily schedule fits.
const maxUpcoming = 400

// AddSchedule adds the items that a schedule has yet to create to the calendar. Call it after all calls of AddItem. The
// error explains why some or all of them are missing.
func (r *Report) AddSchedule(s *v1alpha1.WorkItemSchedule) error {
	if s.Spec.Suspend || s.Spec.Digest != nil {
		return nil
	}
	var entries []v1alpha1.ScheduledFor
	for _, entry := range recurrence.Entries(s) {
		if r.options.Selector.Matches(labels.Set(recurrence.NewItem(s, entry, r.ExportTime).Labels)) {
			entries = append(entries, entry)
		}
	}
	if len(entries) == 0 {
		return nil
	}
	keyOf := func(name string) types.NamespacedName {
		return types.NamespacedName{Namespace: s.Namespace, Name: name}
	}
	dueTimes, err := r.listDueTimes(s)
	for _, due := range dueTimes {
		for _, entry := range recurrence.PendingEntries(s, due) {
			future := recurrence.NewItem(s, entry, due)
			future.Name = recurrence.NewItemNames(s.Name, entry.Name, due).Choose(func(name string) string { return r.existing[keyOf(name)] })
			if _, exists := r.existing[keyOf(future.Name)]; !exists && slices.Contains(entries, entry) {
				r.existing[keyOf(future.Name)] = future.Labels[v1alpha1.LabelSchedule]
				item := newItem(future)
				item.schedule = s.Name
				r.upcoming = append(r.upcoming, item)
			}
		}
	}
	if err != nil {
		return fmt.Errorf("schedule %s/%s: %w", s.Namespace, s.Name, err)
	}
	return nil
}

// listDueTimes returns a schedule's due times in the period that still need items. A period without an end lasts a year.
func (r *Report) listDueTimes(s *v1alpha1.WorkItemSchedule) ([]time.Time, error) {
	rule, err := recurrence.ParseSpec(&s.Spec)
	if err != nil {
		return nil, err
	}
	decision, err := recurrence.Decide(s, r.ExportTime)
	if err != nil {
		return nil, err
	}
	period := r.options.Period
	if period.To.IsZero() {
		period.To = datetime.Later(period.From, r.ExportTime).AddDate(1, 0, 0)
	}
	var dueTimes []time.Time
	for due := range recurrence.ListUpcoming(decision, rule, period.From) {
		if !period.hasTime(due) {
			break
		}
		if len(dueTimes) == maxUpcoming {
			return dueTimes, fmt.Errorf("only the first %d due times are included; export a shorter period", maxUpcoming)
		}
		dueTimes = append(dueTimes, due)
	}
	return dueTimes, nil
}

// MarkUpcomingIncomplete adds a warning to the calendar's description, for readers who do not see the command's output.
func (r *Report) MarkUpcomingIncomplete() { r.lacksUpcoming = true }
