// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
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
	isSpecChanged := observed.Generation != last.Generation
	isRetryRequested := observed.RetryNow != last.RetryNow
	// Secrets that the receiver has already rejected do not count as a configuration change.
	isAlreadyRejected := f.Pause != nil && f.Pause.Generation == observed.Generation && f.Pause.Secrets == observed.Secrets
	hasNewSecrets := observed.Secrets != last.Secrets && !isAlreadyRejected
	if isSpecChanged || isRetryRequested || hasNewSecrets {
		observed.Time = providerhealth.NextConfigChange(f.Provider, f.Now)
	}
	return observed
}

// lastCorrection returns the previously observed configuration.
func (f Facts) lastCorrection() v1alpha1.ProviderCorrection {
	if stored := f.Provider.Status.Correction; stored != nil {
		return *stored
	}
	if recovered, ok := recoverCorrection(f); ok {
		return recovered
	}
	return initialCorrection(f, f.Provider.Generation)
}

// initialCorrection returns the baseline for a provider without status.correction. The Secrets and the retry-now
// annotation count as unchanged, unless a pause of the same generation recorded other Secret versions.
func initialCorrection(f Facts, generation int64) v1alpha1.ProviderCorrection {
	initial := v1alpha1.ProviderCorrection{Generation: generation, Secrets: f.Secrets, RetryNow: retryNowValue(f.Provider)}
	if f.Pause != nil && f.Pause.Generation == generation {
		initial.Secrets = f.Pause.Secrets
	}
	return initial
}

func retryNowValue(provider *v1alpha1.NotificationProvider) string {
	value := strings.ToValidUTF8(provider.Annotations[v1alpha1.AnnotationRetryNow], "")
	return apiutil.Truncate(value, maxRetryNowBytes)
}
