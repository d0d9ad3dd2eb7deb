// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package apiutil

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// maxNamesakes keeps a hint short.
const maxNamesakes = 3

// ListSharedNamesakes returns references such as platform/chat for a user who wrote only chat. It omits the providers that are
// not shared with the user's namespace, whose existence must stay hidden.
func ListSharedNamesakes(providers []v1alpha1.NotificationProvider, name string, namespaceLabels map[string]string) []string {
	var references []string
	for i := range providers {
		p := &providers[i]
		if p.Name == name && IsSharedWith(p, namespaceLabels) {
			references = append(references, p.Namespace+"/"+p.Name)
		}
	}
	slices.Sort(references)
	return references[:min(len(references), maxNamesakes)]
}
