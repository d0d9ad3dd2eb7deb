// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// maxRetryNow is how many bytes of the annotation workitem.dev/retry-now are stored.
const maxRetryNow = 1024

// observe returns what calls to the provider depend on at this time, and when it was last
// corrected.
func observe(f Facts) *v1alpha1.ProviderCorrection {
	last := f.last()
	seen := &v1alpha1.ProviderCorrection{
		Time: last.Time, Generation: f.Provider.Generation, Secrets: f.Secrets, RetryNow: retryNow(f.Provider),
	}
	if f.Problem != nil {
		seen.Secrets = last.Secrets // The versions are known only when all Secrets can be read.
	}
	if seen.RetryNow == "" {
		seen.RetryNow = last.RetryNow // Removing the annotation asks for nothing.
	}
	// A call has already used these Secrets and was refused, so they do not correct anything.
	tried := f.Pause != nil && f.Pause.Generation == seen.Generation && f.Pause.Secrets == seen.Secrets
	if seen.Generation != last.Generation || seen.RetryNow != last.RetryNow || (seen.Secrets != last.Secrets && !tried) {
		seen.Time = providerhealth.NextCorrection(f.Provider, f.Now)
	}
	return seen
}

// last returns what the status says was seen last. A status from an older version has no
// correction. Then it is derived from the other fields, and what they do not say counts as
// unchanged. So neither a start nor an upgrade counts as a correction.
func (f Facts) last() v1alpha1.ProviderCorrection {
	switch st := &f.Provider.Status; {
	case st.Correction != nil:
		return *st.Correction
	case f.Remembered != nil:
		return *f.Remembered
	default:
		last := v1alpha1.ProviderCorrection{Generation: f.Provider.Generation, Secrets: f.Secrets, RetryNow: retryNow(f.Provider)}
		if st.ObservedGeneration > 0 {
			last.Generation = st.ObservedGeneration
		}
		if f.Pause != nil && f.Pause.Generation == last.Generation {
			last.Secrets = f.Pause.Secrets
		}
		return last
	}
}

func retryNow(provider *v1alpha1.NotificationProvider) string {
	value := strings.ToValidUTF8(provider.Annotations[v1alpha1.AnnotationRetryNow], "")
	if len(value) > maxRetryNow {
		value = strings.ToValidUTF8(value[:maxRetryNow], "")
	}
	return value
}
