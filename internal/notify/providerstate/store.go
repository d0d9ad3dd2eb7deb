// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package providerstate keeps what this replica knows about each provider in memory.
package providerstate

import (
	"sync"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// Store holds one record for each provider. The dispatcher updates the records, and the provider controller writes
// them to the provider's status for other replicas and for users. It is safe for concurrent use.
type Store struct {
	changes chan event.TypedGenericEvent[*v1alpha1.NotificationProvider]

	mu      sync.Mutex
	records map[types.UID]record
	// retries has the provider of each outbox that waits for its next attempt.
	retries map[types.NamespacedName]types.UID
}

type record struct {
	// health.Pause is meaningful only while pending is set. Otherwise status.pause applies.
	health  providerhealth.State
	pending *pendingWrite
	// confirmed is the cached provider that showed the last change of the pause.
	confirmed *v1alpha1.NotificationProvider
	failure   *ExpressionFailure
}

// pendingWrite describes a change of the pause that the cached status does not show yet.
type pendingWrite struct {
	// replaces is status.pause at the time of the change.
	replaces   *v1alpha1.ProviderPause
	generation int64
	// written is the resourceVersion of the provider whose status shows the change. It is empty until then.
	written string
}

// NewStore returns an empty Store.
func NewStore() *Store {
	return &Store{
		changes: make(chan event.TypedGenericEvent[*v1alpha1.NotificationProvider], 1024),
		records: map[types.UID]record{},
		retries: map[types.NamespacedName]types.UID{},
	}
}

// Changes delivers the providers that the provider controller has to reconcile.
func (s *Store) Changes() <-chan event.TypedGenericEvent[*v1alpha1.NotificationProvider] {
	return s.changes
}

// Enqueue enqueues a provider for the provider controller. It never blocks. If the channel is full, the request is
// dropped: the controller is so far behind that it has yet to reconcile the provider.
func (s *Store) Enqueue(provider *v1alpha1.NotificationProvider) {
	select {
	case s.changes <- event.TypedGenericEvent[*v1alpha1.NotificationProvider]{Object: provider}:
	default:
	}
}

// Health returns the health of a provider. Its pause is the one that this replica observed, or status.pause if that
// is newer or stronger.
func (s *Store) Health(provider *v1alpha1.NotificationProvider) providerhealth.State {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.mergeLocked(provider).Sync(provider)
}

// Admit returns the health of a provider before a request. From then on the provider has a circuit breaker metric.
func (s *Store) Admit(provider *v1alpha1.NotificationProvider) providerhealth.State {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := s.records[provider.UID]
	r.health = r.health.Sync(provider)
	s.records[provider.UID] = r
	metrics.SetBreakerOpen(provider.Namespace, provider.Name, r.health.IsBreakerOpen())
	return s.mergeLocked(provider)
}

// Update applies a transition of package providerhealth atomically, and enqueues the provider if its pause changes.
func (s *Store) Update(provider *v1alpha1.NotificationProvider, transition func(providerhealth.State) providerhealth.State) {
	s.mu.Lock()
	defer s.mu.Unlock()
	before := s.mergeLocked(provider)
	after := transition(before)
	r := s.records[provider.UID]
	if after.IsBreakerOpen() != before.IsBreakerOpen() {
		metrics.SetBreakerOpen(provider.Namespace, provider.Name, after.IsBreakerOpen())
	}
	isPauseUnchanged := after.Pause == before.Pause // A transition that changes the pause returns another pointer.
	if isPauseUnchanged || r.isAheadOf(provider) {
		after.Pause = r.health.Pause // Keep the recorded pause. The merged one may come from the status.
	} else {
		r.pending = &pendingWrite{replaces: provider.Status.Pause, generation: provider.Generation}
		s.Enqueue(provider)
	}
	r.health = after
	s.records[provider.UID] = r
}

// isAheadOf reports whether the pending change belongs to a later spec than this version of the provider.
func (r *record) isAheadOf(provider *v1alpha1.NotificationProvider) bool {
	return r.pending != nil && r.pending.generation > provider.Generation
}

// findPublishedPause returns status.pause. A request keeps the provider as it was at its start, and the pause may have been
// written since. If that request is accepted, it must still end the pause.
func (r *record) findPublishedPause(provider *v1alpha1.NotificationProvider) *v1alpha1.ProviderPause {
	isSameSpec := r.confirmed != nil && r.confirmed.Generation == provider.Generation
	if isSameSpec && kube.IsOlder(provider.ResourceVersion, r.confirmed.ResourceVersion) {
		return r.confirmed.Status.Pause
	}
	return provider.Status.Pause
}

// mergeLocked returns the health of a provider, merged with status.pause. It drops a pending change that is
// outdated or that the status shows.
func (s *Store) mergeLocked(provider *v1alpha1.NotificationProvider) providerhealth.State {
	r := s.records[provider.UID]
	health := r.health
	local := r.health.Pause
	published := r.findPublishedPause(provider)
	health.Pause = published
	if r.pending == nil || r.isAheadOf(provider) {
		return health
	}
	isForOlderSpec := r.pending.generation < provider.Generation
	isOutdated := isForOlderSpec || (local != nil && providerhealth.IsPauseOutdated(local, provider))
	isCached := r.pending.written != "" && !kube.IsOlder(provider.ResourceVersion, r.pending.written)
	if isOutdated || isCached {
		r.pending = nil
		r.confirmed = provider.DeepCopy()
		r.health.Pause = nil
		s.records[provider.UID] = r
		return health
	}
	if local == nil { // The pending change ends a pause.
		if providerhealth.ClearsPause(published, health.LastAccepted()) {
			health.Pause = nil
		}
		return health
	}
	if equality.Semantic.DeepEqual(published, r.pending.replaces) {
		health.Pause = local
		return health
	}
	// The status has changed meanwhile, for example because another replica has also paused the provider.
	health.Pause = providerhealth.StrongerPause(local, published)
	return health
}

// MarkWritten records that the status of this version of the provider was computed from the given pause.
func (s *Store) MarkWritten(provider *v1alpha1.NotificationProvider, pause *v1alpha1.ProviderPause) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if r := s.records[provider.UID]; r.pending != nil && r.isCoveredBy(pause) {
		r.pending.written = provider.ResourceVersion
	}
}

// isCoveredBy reports whether nothing is left to write once the status has this pause.
func (r *record) isCoveredBy(pause *v1alpha1.ProviderPause) bool {
	if r.health.Pause == nil {
		return !providerhealth.ClearsPause(pause, r.health.LastAccepted())
	}
	stronger := providerhealth.StrongerPause(pause, r.health.Pause) // Of two equal pauses, it returns the first.
	return stronger == pause
}

// Forget removes the record of a deleted provider.
func (s *Store) Forget(uid types.UID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.records, uid)
}
