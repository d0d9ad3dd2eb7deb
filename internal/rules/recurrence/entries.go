// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package recurrence

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// Entries returns spec.each, or a single unnamed entry if that is empty.
func Entries(s *v1alpha1.WorkItemSchedule) []v1alpha1.ScheduledFor {
	if len(s.Spec.Each) == 0 {
		return []v1alpha1.ScheduledFor{{}}
	}
	return s.Spec.Each
}

func entryNames(s *v1alpha1.WorkItemSchedule) []v1alpha1.ObservedEntry {
	var names []v1alpha1.ObservedEntry
	for _, entry := range Entries(s) {
		names = append(names, v1alpha1.ObservedEntry(entry.Name))
	}
	return names
}

// addedEntries returns the names of the entries that the status does not account for.
func addedEntries(s *v1alpha1.WorkItemSchedule) []v1alpha1.EntryName {
	observed := observedEntries(s)
	var added []v1alpha1.EntryName
	for _, name := range entryNames(s) {
		if !slices.Contains(observed, name) {
			added = append(added, v1alpha1.EntryName(name))
		}
	}
	return added
}

// PendingEntries returns the entries of spec.each for which the status records no item at a due time. The item of a returned
// entry can still exist, if the planner stopped between creating the item and writing the status.
func (p Plan) PendingEntries(due time.Time) []v1alpha1.ScheduledFor {
	i := p.indexStarted(due)
	if i < 0 {
		return p.entries
	}
	hasItem := func(entry v1alpha1.ScheduledFor) bool {
		return !slices.Contains(p.Started[i].Missing, v1alpha1.EntryName(entry.Name))
	}
	return slices.DeleteFunc(slices.Clone(p.entries), hasItem)
}

// indexStarted returns the index of a due time in p.Started, or -1.
func (p Plan) indexStarted(due time.Time) int {
	return slices.IndexFunc(p.Started, func(started v1alpha1.StartedDueTime) bool { return started.DueTime.Time.Equal(due) })
}

// addedTime returns the time after which the added entries get items. They may have been added at any time while the schedule was
// invalid.
func (p *planBuilder) addedTime() time.Time { return apiutil.Earlier(p.Interrupted, p.now) }

// markAddedEntries marks the added entries as missing at each due time after addedTime that has other items.
func (p *planBuilder) markAddedEntries() {
	if len(p.added) == 0 {
		return
	}
	recorded := p.Started
	p.Started = nil
	for _, started := range recorded {
		if started.DueTime.After(p.addedTime()) {
			p.markMissing(started.DueTime.Time, slices.Concat(started.Missing, p.added))
		} else {
			p.Started = append(p.Started, started)
		}
	}
	for due := p.rule.Next(p.addedTime()); !due.IsZero() && !due.After(p.lastCreated); due = p.rule.Next(due) {
		if p.isCreated(due) && p.indexStarted(due) < 0 {
			p.markMissing(due, p.added)
		}
	}
}

// markMissing records that only the given entries lack their items at a due time.
func (p *planBuilder) markMissing(due time.Time, names []v1alpha1.EntryName) {
	var missing []v1alpha1.EntryName
	for _, entry := range p.entries {
		if name := v1alpha1.EntryName(entry.Name); slices.Contains(names, name) {
			missing = append(missing, name)
		}
	}
	if len(missing) == len(p.entries) {
		return // Without a record, every entry is pending.
	}
	p.Started = append(p.Started, v1alpha1.StartedDueTime{DueTime: apiutil.Timestamp(due), Missing: missing})
}
