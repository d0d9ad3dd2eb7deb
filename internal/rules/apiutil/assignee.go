// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import (
	"maps"
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// IsSameAssignee reports whether two assignees differ at most in case and surrounding spaces.
func IsSameAssignee(a, b string) bool {
	return strings.EqualFold(strings.TrimSpace(a), strings.TrimSpace(b))
}

// FindRecipient returns the entry of a provider's spec.recipients for an assignee, or "" for the default recipient. An
// exact match wins. Otherwise the first key in sorted order for which IsSameAssignee holds is used, so replicas agree.
func FindRecipient(recipients map[string]v1alpha1.Recipient, assignee string) v1alpha1.Recipient {
	if to, ok := recipients[assignee]; ok || strings.TrimSpace(assignee) == "" {
		return to
	}
	for _, key := range slices.Sorted(maps.Keys(recipients)) {
		if IsSameAssignee(key, assignee) {
			return recipients[key]
		}
	}
	return ""
}
