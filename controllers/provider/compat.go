// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// overwriteBackoff is how long this replica leaves a status alone after another replica has undone
// its write, although the facts are the same.
const overwriteBackoff = 30 * time.Second

// writtenStatus is a status that this process wrote, and when.
type writtenStatus struct {
	status v1alpha1.NotificationProviderStatus
	at     time.Time
}

// remainingOverwriteBackoff returns how long to leave a status alone because a replica of an older version
// judges the same facts in another way. During a rolling update that can happen: the older
// version knows fewer reasons. It is recognised by the missing correction, which it drops. Each
// write wakes the other replica, so without this pause the two would overwrite each other
// without end.
func (r *Reconciler) remainingOverwriteBackoff(provider *v1alpha1.NotificationProvider, next v1alpha1.NotificationProviderStatus, now time.Time) time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	wrote, ok := r.wrote[provider.UID]
	// Earlier versions also report SecretInvalid for e-mail addresses that they cannot parse.
	isAddressDispute := provider.Spec.Type == v1alpha1.ProviderEmail &&
		readyCondition(provider.Status).Reason == v1alpha1.ReasonSecretInvalid && readyCondition(next).Reason != v1alpha1.ReasonSecretInvalid
	isFromOlderVersion := provider.Status.Correction == nil || isAddressDispute
	if !ok || !isFromOlderVersion || !isEquivalentStatus(&wrote.status, &next) {
		return 0
	}
	return overwriteBackoff - now.Sub(wrote.at)
}

// isEquivalentStatus tells whether two statuses say the same, apart from times.
func isEquivalentStatus(a, b *v1alpha1.NotificationProviderStatus) bool {
	one, other := readyCondition(*a), readyCondition(*b)
	return one.Status == other.Status && one.Reason == other.Reason && one.Message == other.Message &&
		a.ObservedGeneration == b.ObservedGeneration && a.Guarantee == b.Guarantee &&
		equality.Semantic.DeepEqual(a.Pause, b.Pause) && equality.Semantic.DeepEqual(a.Correction, b.Correction)
}

func (r *Reconciler) recordWrite(provider *v1alpha1.NotificationProvider) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.wrote[provider.UID] = writtenStatus{status: *provider.Status.DeepCopy(), at: r.clock.Now()}
	r.corrections[provider.UID] = provider.Status.Correction.DeepCopy()
}

// rememberCorrection returns the last correction that was seen in the status of a provider; nil if
// there was none.
func (r *Reconciler) rememberCorrection(provider *v1alpha1.NotificationProvider) *v1alpha1.ProviderCorrection {
	r.mu.Lock()
	defer r.mu.Unlock()
	if provider.Status.Correction != nil {
		r.corrections[provider.UID] = provider.Status.Correction.DeepCopy()
	}
	return r.corrections[provider.UID]
}
