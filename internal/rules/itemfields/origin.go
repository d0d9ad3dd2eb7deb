// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package itemfields

import "github.com/workitem-operator/workitem-operator/api/v1alpha1"

// HasOrHad reports whether a field of an item's spec has the desired value, or had it before a user's edit. applied has the hashes of
// what a template last set, and is nil if the item has no such record.
func HasOrHad(item *v1alpha1.WorkItem, applied map[string]string, desired *v1alpha1.WorkItem, path string) bool {
	field := specFields[path]
	if field.Hash(item) == field.Hash(desired) {
		return true
	}
	return applied != nil && applied[path] == field.Hash(desired)
}

// IsFromTemplate reports whether an item's template gave it exactly the desired values. If applied is nil, the item must still have them.
func IsFromTemplate(item *v1alpha1.WorkItem, applied map[string]string, desired *v1alpha1.WorkItem) bool {
	for path, field := range List(desired, applied) {
		original := applied[path]
		if applied == nil {
			original = field.Hash(item)
		}
		if original != field.Hash(desired) {
			return false
		}
	}
	return true
}
