// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// CountNotifications returns how many notifications of each transition the controller records as soon as it sees the created
// and updated items.
func (p *Plan) CountNotifications(providers lifecycle.Providers, now time.Time) map[v1alpha1.Transition]int {
	counts := map[v1alpha1.Transition]int{}
	for i := range p.Changes {
		if p.Changes[i].Operation == Unchanged {
			continue
		}
		item := *p.Changes[i].After
		item.Generation++ // As the API server will.
		if item.CreationTimestamp.IsZero() {
			item.CreationTimestamp.Time = now
		}
		d := lifecycle.Evaluate(&item, providers, now)
		for _, firing := range slices.Concat(d.Fired, d.Added) {
			for range firing.Notify {
				counts[firing.Transition]++
			}
		}
	}
	return counts
}

// checks finds the rows whose notifications may differ from what the user expects.
var checks = []struct {
	applies func(c *Change) bool
	warning string
}{
	{
		func(c *Change) bool { return lifecycle.IsActive(c.After) && c.After.Spec.DueTime == nil },
		"no due date, so no notification is sent",
	},
	{
		func(c *Change) bool { return isScheduled(c.After) && c.Entry.Item.Spec.DueTime == nil },
		"no due date in the file, so the item keeps its due time; cancel the item if it is no longer needed",
	},
	{
		func(c *Change) bool { return isScheduled(c.After) && len(c.After.Spec.Notify) == 0 },
		"no providers to notify at the due time; use --notify to set them",
	},
	{
		func(c *Change) bool { return lifecycle.IsActive(c.After) && !lifecycle.IsActive(c.Entry.Item) },
		"finished in the file, but the item is active because it was reopened or has a later due time; update the status, or " +
			"complete the item",
	},
	{
		func(c *Change) bool {
			isMoved := c.Before != nil && !c.Before.Spec.DueTime.Equal(c.After.Spec.DueTime)
			return isMoved && !lifecycle.IsActive(c.After) && lifecycle.IsActive(c.Entry.Item)
		},
		`the item stays completed or cancelled, so its new due time sends no notification; use "reopen" if it is still needed`,
	},
}

func isScheduled(item *v1alpha1.WorkItem) bool {
	return lifecycle.IsActive(item) && item.Spec.DueTime != nil
}

// ListWarnings describes the rows whose notifications may differ from what the user expects.
func (p *Plan) ListWarnings() []string {
	var warnings []string
	for _, check := range checks {
		if rows := p.FindRows(check.applies); len(rows) > 0 {
			warnings = append(warnings, spreadsheet.FormatRows(rows)+": "+check.warning)
		}
	}
	return warnings
}

// FindRows returns the numbers of the rows whose change matches.
func (p *Plan) FindRows(matches func(*Change) bool) []int {
	var rows []int
	for i := range p.Changes {
		if matches(&p.Changes[i]) {
			rows = append(rows, p.Changes[i].Entry.Row)
		}
	}
	return rows
}

// Count returns the number of changes with an operation.
func (p *Plan) Count(operation Operation) int {
	return len(p.FindRows(func(c *Change) bool { return c.Operation == operation }))
}
