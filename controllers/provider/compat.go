// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// overwriteBackoff is how long this replica waits after a write before it restores a status that a replica of an older
// version has overwritten.
const overwriteBackoff = 30 * time.Second

// versionSkew holds the state that is needed to share provider statuses with replicas of older versions during a
// rolling update. The newest version that needs it is 3b38408. It can be removed when upgrades from 3b38408 are no
// longer supported.
type versionSkew struct {
	mu sync.Mutex
	// writes holds the last status that this process wrote for each provider.
	writes map[types.UID]writtenStatus
	// corrections holds the last status.correction that this process saw for each provider.
	corrections map[types.UID]*v1alpha1.ProviderCorrection
}

type writtenStatus struct {
	status v1alpha1.NotificationProviderStatus
	at     time.Time
}

func newVersionSkew() *versionSkew {
	return &versionSkew{writes: map[types.UID]writtenStatus{}, corrections: map[types.UID]*v1alpha1.ProviderCorrection{}}
}

// remainingOverwriteBackoff returns how long to postpone writing next if an older replica has overwritten an equivalent
// status. Each write triggers a reconciliation in the other replica, so without a backoff the two would overwrite each
// other in a tight loop. A result of zero or less means that the write can proceed.
func (s *versionSkew) remainingOverwriteBackoff(
	provider *v1alpha1.NotificationProvider, next v1alpha1.NotificationProviderStatus, now time.Time,
) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	last, ok := s.writes[provider.UID]
	if !ok {
		return 0 // This replica has written nothing that another could have overwritten.
	}
	isFromOlderVersion := isCorrectionDropped(provider) ||
		isAddressRejectedByOlderVersion(provider, next) ||
		isHostAcceptedByOlderVersion(provider, next)
	if !isFromOlderVersion {
		return 0
	}
	if !isEquivalentStatus(&last.status, &next) {
		return 0 // The facts have changed since the last write.
	}
	return overwriteBackoff - now.Sub(last.at)
}

// isCorrectionDropped recognizes a status written by fcd4b56, which drops status.correction. That version also knows
// fewer pause reasons, so it can compute a different status from the same facts. This check can be removed when
// upgrades from fcd4b56 are no longer supported.
func isCorrectionDropped(provider *v1alpha1.NotificationProvider) bool {
	return provider.Status.Correction == nil
}

// isAddressRejectedByOlderVersion recognizes a status written by 0e26efe, which reports SecretInvalid for e-mail
// addresses that it cannot parse. This check can be removed when upgrades from 0e26efe are no longer supported.
func isAddressRejectedByOlderVersion(provider *v1alpha1.NotificationProvider, next v1alpha1.NotificationProviderStatus) bool {
	return provider.Spec.Type == v1alpha1.ProviderEmail &&
		readyCondition(provider.Status).Reason == v1alpha1.ReasonSecretInvalid &&
		readyCondition(next).Reason != v1alpha1.ReasonSecretInvalid
}

// isHostAcceptedByOlderVersion recognizes a status written by 3b38408, which does not check spec.email.host. This check
// can be removed when upgrades from 3b38408 are no longer supported.
func isHostAcceptedByOlderVersion(provider *v1alpha1.NotificationProvider, next v1alpha1.NotificationProviderStatus) bool {
	return provider.Spec.Type == v1alpha1.ProviderEmail &&
		readyCondition(provider.Status).Reason != v1alpha1.ReasonSpecInvalid &&
		readyCondition(next).Reason == v1alpha1.ReasonSpecInvalid
}

// isEquivalentStatus compares the Ready condition (without its timestamp and message), the observed generation, the guarantee, the
// pause and the correction of two statuses.
func isEquivalentStatus(a, b *v1alpha1.NotificationProviderStatus) bool {
	readyA := readyCondition(*a)
	readyB := readyCondition(*b)
	return readyA.Status == readyB.Status &&
		readyA.Reason == readyB.Reason &&
		a.ObservedGeneration == b.ObservedGeneration &&
		a.Guarantee == b.Guarantee &&
		equality.Semantic.DeepEqual(a.Pause, b.Pause) &&
		equality.Semantic.DeepEqual(a.Correction, b.Correction)
}

func (s *versionSkew) recordWrite(provider *v1alpha1.NotificationProvider, now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.writes[provider.UID] = writtenStatus{status: *provider.Status.DeepCopy(), at: now}
	s.corrections[provider.UID] = provider.Status.Correction.DeepCopy()
}

// rememberCorrection stores the provider's status.correction, if it is set, and returns the last one stored, or nil.
// This preserves the field when fcd4b56 drops it. It can be removed when upgrades from fcd4b56 are no longer supported.
func (s *versionSkew) rememberCorrection(provider *v1alpha1.NotificationProvider) *v1alpha1.ProviderCorrection {
	s.mu.Lock()
	defer s.mu.Unlock()
	if provider.Status.Correction != nil {
		s.corrections[provider.UID] = provider.Status.Correction.DeepCopy()
	}
	return s.corrections[provider.UID]
}

func (s *versionSkew) forget(uid types.UID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.writes, uid)
	delete(s.corrections, uid)
}

// recoverCorrection reconstructs the status.correction of a status written by fcd4b56, which does not have the field,
// so that an upgrade does not count as a configuration change. ok is false for a new provider. It can be removed when
// upgrades from fcd4b56 are no longer supported.
func recoverCorrection(f Facts) (correction v1alpha1.ProviderCorrection, ok bool) {
	if f.Remembered != nil {
		return *f.Remembered, true
	}
	if generation := f.Provider.Status.ObservedGeneration; generation > 0 {
		return initialCorrection(f, generation), true
	}
	return v1alpha1.ProviderCorrection{}, false
}
