// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// maxRetryNowBytes is how many bytes of the annotation workitem.dev/retry-now are stored.
const maxRetryNowBytes = 1024

// observeCorrection returns what calls to the provider depend on at this time, and when it was last
// corrected.
func observeCorrection(f Facts) *v1alpha1.ProviderCorrection {
	last := f.lastCorrection()
	observed := &v1alpha1.ProviderCorrection{
		Time: last.Time, Generation: f.Provider.Generation, Secrets: f.Secrets, RetryNow: retryNowValue(f.Provider),
	}
	if f.Problem != nil {
		observed.Secrets = last.Secrets // The versions are known only when all Secrets can be read.
	}
	if observed.RetryNow == "" {
		observed.RetryNow = last.RetryNow // Removing the annotation asks for nothing.
	}
	// A call has already used these Secrets and was refused, so they do not correct anything.
	isAlreadyRejected := f.Pause != nil && f.Pause.Generation == observed.Generation && f.Pause.Secrets == observed.Secrets
	if observed.Generation != last.Generation || observed.RetryNow != last.RetryNow || (observed.Secrets != last.Secrets && !isAlreadyRejected) {
		observed.Time = providerhealth.NextCorrection(f.Provider, f.Now)
	}
	return observed
}

// lastCorrection returns what the status says was seen last. A status from an older version has no
// correction. Then it is derived from the other fields, and what they do not say counts as
// unchanged. So neither a start nor an upgrade counts as a correction.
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
