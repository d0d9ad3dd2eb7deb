// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"sync"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/endpoint"
	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// tracker is what this process remembers of outboxes: one record for each, all behind one
// lock, which is never held during a request. A process that starts with an empty memory
// still does the right thing: it only waits longer and asks the API server more often.
//
// What is remembered of a provider is kept elsewhere: by gates, probes and providerstate.Store.
type tracker struct {
	providers *providerstate.Store

	mu      sync.Mutex
	records map[types.NamespacedName]*record
}

// record is what this process remembers of one outbox.
type record struct {
	// uid is the outbox's; empty if only its Lease was seen yet.
	uid types.UID
	// version is what the cache may not show yet.
	version kube.Version
	// confirmation is since when the cached WorkItem has called for a look at the API server.
	confirmation pendingConfirmation
	// yieldingSince is since when the outbox has been left to other replicas; zero if it was not.
	yieldingSince time.Time
	// lastWaitWrite is when this process last wrote what holds the outbox up; zero if it did not.
	lastWaitWrite time.Time
	// rateLimited is since when the rate limit has delayed the next attempt; zero if it has not.
	rateLimited time.Time
	// denial is why the API server does not let this process claim for now.
	denial kube.Refusal
	// lease is the outbox's Lease as it was last seen.
	lease observedLease
	// hasUncachedLease tells that a Lease exists that the cache does not show: the cache is late, or the
	// Lease lacks our label.
	hasUncachedLease bool
	// lastSentAttempt is the number of the last attempt whose call this process made; 0 if it made
	// none.
	lastSentAttempt int32
	// retryProvider is the UID of the provider for which Pauses counts the outbox as one that waits for
	// its next attempt; empty if it does not wait.
	retryProvider types.UID
}

// pendingConfirmation is since when the cached WorkItem of an outbox has called for a look at the API
// server. finished is when the outbox had ended; zero if it had not. Another end is another doubt.
type pendingConfirmation struct{ since, finished time.Time }

// observedLease is since when a Lease has been seen as it is, on this process's own
// monotonic clock (I7). It is zero if none was seen.
type observedLease struct {
	uid     types.UID
	version string
	at      time.Time
	// outbox, holder, created and duration are what the Lease said.
	outbox   types.UID
	holder   string
	created  time.Time
	duration time.Duration
}

func newTracker(pauses *providerstate.Store) *tracker {
	return &tracker{providers: pauses, records: map[types.NamespacedName]*record{}}
}

// observeOutbox notes an outbox that the cache shows. What was remembered of another one of the same
// name is forgotten.
func (m *tracker) observeOutbox(ob *v1alpha1.NotificationOutbox) {
	key := client.ObjectKeyFromObject(ob)
	m.mu.Lock()
	defer m.mu.Unlock()
	if known := m.records[key]; known != nil && known.uid != "" && known.uid != ob.UID {
		m.drop(key)
	}
	m.getOrCreate(key).uid = ob.UID
}

// forget forgets an outbox that the cache does not show. If only its Lease was seen, the outbox
// may be yet to come, and the Lease tells of a call even if it was deleted. So it is remembered
// until it was seen outbox.MinTTL ago. left is how long that still is.
func (m *tracker) forget(key types.NamespacedName, now time.Time) (left time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if known := m.records[key]; known != nil && known.uid == "" {
		left = max(outbox.MinTTL-now.Sub(known.lease.at), 0)
	}
	if left == 0 {
		m.drop(key)
	}
	return left
}

// drop drops the record of a name. The caller holds the mutex.
func (m *tracker) drop(key types.NamespacedName) {
	if known := m.records[key]; known != nil && known.retryProvider != "" {
		m.providers.EndRetry(known.retryProvider)
	}
	delete(m.records, key)
}

// get is what is remembered of an outbox.
func (m *tracker) get(ob *v1alpha1.NotificationOutbox) record {
	m.mu.Lock()
	defer m.mu.Unlock()
	if known := m.records[client.ObjectKeyFromObject(ob)]; known != nil && (known.uid == ob.UID || known.uid == "") {
		return *known
	}
	return record{}
}

// update changes what is remembered of an outbox. It does nothing if another outbox has
// taken the name since.
func (m *tracker) update(ob *v1alpha1.NotificationOutbox, change func(*record)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	known := m.getOrCreate(client.ObjectKeyFromObject(ob))
	if known.uid == "" {
		known.uid = ob.UID
	}
	if known.uid == ob.UID {
		change(known)
	}
}

// getOrCreate is the record of a name. The caller holds the mutex.
func (m *tracker) getOrCreate(key types.NamespacedName) *record {
	known := m.records[key]
	if known == nil {
		known = &record{}
		m.records[key] = known
	}
	return known
}

// observeLease notes a Lease and returns since when it has been seen as it is.
func (m *tracker) observeLease(lease *coordinationv1.Lease, now time.Time) time.Time {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := &m.getOrCreate(client.ObjectKeyFromObject(lease)).lease
	if s.at.IsZero() || s.uid != lease.UID || s.version != lease.ResourceVersion {
		*s = observedLease{
			uid: lease.UID, version: lease.ResourceVersion, at: now, outbox: ownerOf(lease),
			holder: claim.Holder(lease), created: lease.CreationTimestamp.Time, duration: claim.DurationOf(lease, time.Minute),
		}
	}
	return s.at
}

// setRetrying tells Pauses at which provider an outbox waits for its next attempt; nil if it does
// not wait.
func (m *tracker) setRetrying(ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider) {
	at, before := types.UID(""), types.UID("")
	if provider != nil && endpoint.HasSecrets(provider) {
		at = provider.UID
	}
	m.update(ob, func(known *record) { before, known.retryProvider = known.retryProvider, at })
	if before == at {
		return
	}
	if before != "" {
		m.providers.EndRetry(before)
	}
	if at != "" {
		m.providers.AddRetry(provider)
	}
}
