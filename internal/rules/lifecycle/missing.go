// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// maxMissingProviders is the API server's limit for status.missingProviders.
const maxMissingProviders = 256

// listMissingProviders returns status.missingProviders. A provider for which a notification waits has no grace period.
func listMissingProviders(st *v1alpha1.WorkItemStatus, f Facts) []v1alpha1.MissingProvider {
	names := slices.Clone(f.ReportedMissing)
	for i := range st.Notifications {
		if in := &st.Notifications[i]; f.MissingProviders[in.ProviderName] && needsOutbox(f, in) {
			names = append(names, in.ProviderName)
		}
	}
	slices.Sort(names)
	names = slices.Compact(names)
	var missing []v1alpha1.MissingProvider
	for _, name := range names[:min(len(names), maxMissingProviders)] {
		provider := v1alpha1.MissingProvider{Name: name}
		for _, namesake := range f.SharedNamesakes[name] {
			provider.SharedNamesakes = append(provider.SharedNamesakes, v1alpha1.SharedProviderName(namesake))
		}
		missing = append(missing, provider)
	}
	return missing
}

// FindMissingProvider returns the entry of status.missingProviders for a provider, or nil. A tenant cannot read the providers of
// other namespaces, so only this shows whether one is shared.
func FindMissingProvider(item *v1alpha1.WorkItem, name string) *v1alpha1.MissingProvider {
	missing := item.Status.MissingProviders
	i := slices.IndexFunc(missing, func(p v1alpha1.MissingProvider) bool { return p.Name == name })
	if i < 0 {
		return nil
	}
	return &missing[i]
}
