// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"maps"
	"slices"

	"github.com/workitem-operator/workitem-operator/internal/server/signin"
)

// listOwners returns the distinct assignees of a namespace's items and the user, sorted. Forms suggest them, and
// question any other name.
func (b *server) listOwners(namespace string, user *signin.User) []string {
	owners := map[string]bool{b.describeUser(user.Name): true}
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
