// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/spreadsheet"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// ListOwnerWarnings describes the rows whose owner is not notified in person. Without a readable provider that routes by
// assignee, it can only check the form of the cell.
func (im *Import) ListOwnerWarnings(plan *Plan, providers lifecycle.Providers) []string {
	var warnings rowMessages
	for _, change := range plan.Changes {
		entry := change.Entry
		item := change.After
		owner := item.Spec.Assignee
		if owner == "" || !deadline.Of(item).IsActive() {
			continue
		}
		routings := enabledRoutings(item, providers)
		if slices.ContainsFunc(routings, func(routing apiutil.Routing) bool { return reaches(routing, owner) }) {
			continue
		}
		if len(routings) > 0 {
			warnings.add(entry.Row, "no provider has a recipient for an owner such as %s, so notifications go to the default recipient; "+
				"enter one name from the provider's spec.recipients, or one plain address in its assigneeDomains", spreadsheet.Quote(owner))
			continue
		}
		if text := im.columns.readCell(entry.cells, FieldAssignee).Text; !isSingleAssignee(text) {
			warnings.add(entry.Row, "an item has one assignee, so notifications for an owner such as %s go to the provider's "+
				"default recipient; enter one name or one plain address", spreadsheet.Quote(text))
		}
	}
	return warnings.list()
}

func enabledRoutings(item *v1alpha1.WorkItem, providers lifecycle.Providers) (routings []apiutil.Routing) {
	for _, name := range lifecycle.ProviderNames(item) {
		if routing := providers[name].Routing; routing.IsEnabled() {
			routings = append(routings, routing)
		}
	}
	return routings
}

func reaches(routing apiutil.Routing, owner string) bool {
	isDefault := slices.ContainsFunc(routing.Defaults, func(to string) bool { return apiutil.IsSameAssignee(to, owner) })
	return isDefault || routing.FindRecipient(owner) != ""
}
