// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import "github.com/workitem-operator/workitem-operator/api/v1alpha1"

// recoverCorrection reconstructs the status.correction of a status of the format fcd4b56, which lacks the field,
// so that an upgrade does not count as a configuration change. ok is false for a new provider.
func recoverCorrection(f Facts) (correction v1alpha1.ProviderCorrection, ok bool) {
	if generation := f.Provider.Status.ObservedGeneration; generation > 0 {
		return initialCorrection(f, generation), true
	}
	return v1alpha1.ProviderCorrection{}, false
}
