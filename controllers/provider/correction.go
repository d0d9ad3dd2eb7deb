// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// maxRetryNowBytes limits how much of the workitem.dev/retry-now annotation is stored in the status.
const maxRetryNowBytes = 1024

// observeCorrection returns status.correction: the configuration that requests to the provider currently depend on, and
// the time of its last change.
func observeCorrection(f Facts) *v1alpha1.ProviderCorrection {
	last := f.lastCorrection()
	observed := &v1alpha1.ProviderCorrection{
		Time: last.Time, Generation: f.Provider.Generation, Secrets: f.Secrets, RetryNow: retryNowValue(f.Provider),
	}
	if f.Problem != nil {
		observed.Secrets = last.Secrets // The versions are known only when all Secrets can be read.
	}
	if observed.RetryNow == "" {
		observed.RetryNow = last.RetryNow // Removing the annotation does not request a retry.
	}
	// Secrets that the receiver has already rejected do not count as a fix.
	isAlreadyRejected := f.Pause != nil && f.Pause.Generation == observed.Generation && f.Pause.Secrets == observed.Secrets
	if observed.Generation != last.Generation || observed.RetryNow != last.RetryNow || (observed.Secrets != last.Secrets && !isAlreadyRejected) {
		observed.Time = providerhealth.NextCorrection(f.Provider, f.Now)
	}
	return observed
}

// lastCorrection returns the previously observed configuration. If the status has none, it is derived from the other
// fields, and anything that they do not record counts as unchanged. So neither a restart nor an upgrade counts as a
// configuration change.
func (f Facts) lastCorrection() v1alpha1.ProviderCorrection {
	switch st := &f.Provider.Status; {
	case st.Correction != nil:
		return *st.Correction
	case f.Remembered != nil:
		return *f.Remembered
	default:
		last := v1alpha1.ProviderCorrection{Generation: f.Provider.Generation, Secrets: f.Secrets, RetryNow: retryNowValue(f.Provider)}
		if st.ObservedGeneration > 0 {
			last.Generation = st.ObservedGeneration
		}
		if f.Pause != nil && f.Pause.Generation == last.Generation {
			last.Secrets = f.Pause.Secrets
		}
		return last
	}
}

func retryNowValue(provider *v1alpha1.NotificationProvider) string {
	value := strings.ToValidUTF8(provider.Annotations[v1alpha1.AnnotationRetryNow], "")
	if len(value) > maxRetryNowBytes {
		value = strings.ToValidUTF8(value[:maxRetryNowBytes], "")
	}
	return value
}
