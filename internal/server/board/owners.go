// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"maps"
	"slices"
)

// listOwners returns the distinct assignees of a namespace's items, sorted. Forms suggest them.
func (b *server) listOwners(namespace string) []string {
	owners := map[string]bool{}
	for _, entry := range b.loadInventory().entries {
		if isScheduled(entry) {
			continue // The user may lack the permission to read schedules.
		}
		if entry.Item.Namespace == namespace && entry.Item.Spec.Assignee != "" {
			owners[entry.Item.Spec.Assignee] = true
		}
	}
	return slices.Sorted(maps.Keys(owners))
}
