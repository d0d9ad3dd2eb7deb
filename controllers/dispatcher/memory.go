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

// memory is what this process remembers of outboxes: one record for each, all behind one
// lock, which is never held during a request. A process that starts with an empty memory
// still does the right thing: it only waits longer and asks the API server more often.
//
// What is remembered of a provider is kept elsewhere: by gates, probes and providerstate.Store.
type memory struct {
	pauses *providerstate.Store

	mu sync.Mutex
	of map[types.NamespacedName]*record
}

// record is what this process remembers of one outbox.
type record struct {
	// uid is the outbox's; empty if only its Lease was seen yet.
	uid types.UID
	// version is what the cache may not show yet.
	version kube.Version
	// doubt is since when the cached WorkItem has called for a look at the API server.
	doubt doubt
	// offered is since when the outbox has been left to other replicas; zero if it was not.
	offered time.Time
	// heldUp is when this process last wrote what holds the outbox up; zero if it did not.
	heldUp time.Time
	// rateLimited is since when the rate limit has delayed the next attempt; zero if it has not.
	rateLimited time.Time
	// refusal is why the API server does not let this process claim for now.
	refusal kube.Refusal
	// lease is the outbox's Lease as it was last seen.
	lease sighting
	// hidden tells that a Lease exists that the cache does not show: the cache is late, or the
	// Lease lacks our label.
	hidden bool
	// called is the number of the last attempt whose call this process made; 0 if it made
	// none.
	called int32
	// retryAt is the UID of the provider for which Pauses counts the outbox as one that waits for
	// its next attempt; empty if it does not wait.
	retryAt types.UID
}

// doubt is since when the cached WorkItem of an outbox has called for a look at the API
// server. finished is when the outbox had ended; zero if it had not. Another end is another doubt.
type doubt struct{ since, finished time.Time }

// sighting is since when a Lease has been seen as it is, on this process's own
// monotonic clock (I7). It is zero if none was seen.
type sighting struct {
	uid     types.UID
	version string
	at      time.Time
	// outbox, holder, created and duration are what the Lease said.
	outbox   types.UID
	holder   string
	created  time.Time
	duration time.Duration
}

func newMemory(pauses *providerstate.Store) *memory {
	return &memory{pauses: pauses, of: map[types.NamespacedName]*record{}}
}

// meet notes an outbox that the cache shows. What was remembered of another one of the same
// name is forgotten.
func (m *memory) meet(ob *v1alpha1.NotificationOutbox) {
	key := client.ObjectKeyFromObject(ob)
	m.mu.Lock()
	defer m.mu.Unlock()
	if known := m.of[key]; known != nil && known.uid != "" && known.uid != ob.UID {
		m.drop(key)
	}
	m.record(key).uid = ob.UID
}

// forget forgets an outbox that the cache does not show. If only its Lease was seen, the outbox
// may be yet to come, and the Lease tells of a call even if it was deleted. So it is remembered
// until it was seen outbox.MinTTL ago. left is how long that still is.
func (m *memory) forget(key types.NamespacedName, now time.Time) (left time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if known := m.of[key]; known != nil && known.uid == "" {
		left = max(outbox.MinTTL-now.Sub(known.lease.at), 0)
	}
	if left == 0 {
		m.drop(key)
	}
	return left
}

// drop drops the record of a name. The caller holds the mutex.
func (m *memory) drop(key types.NamespacedName) {
	if known := m.of[key]; known != nil && known.retryAt != "" {
		m.pauses.EndRetry(known.retryAt)
	}
	delete(m.of, key)
}

// recall is what is remembered of an outbox.
func (m *memory) recall(ob *v1alpha1.NotificationOutbox) record {
	m.mu.Lock()
	defer m.mu.Unlock()
	if known := m.of[client.ObjectKeyFromObject(ob)]; known != nil && (known.uid == ob.UID || known.uid == "") {
		return *known
	}
	return record{}
}

// note changes what is remembered of an outbox. It does nothing if another outbox has
// taken the name since.
func (m *memory) note(ob *v1alpha1.NotificationOutbox, change func(*record)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	known := m.record(client.ObjectKeyFromObject(ob))
	if known.uid == "" {
		known.uid = ob.UID
	}
	if known.uid == ob.UID {
		change(known)
	}
}

// record is the record of a name. The caller holds the mutex.
func (m *memory) record(key types.NamespacedName) *record {
	known := m.of[key]
	if known == nil {
		known = &record{}
		m.of[key] = known
	}
	return known
}

// observe notes a Lease and returns since when it has been seen as it is.
func (m *memory) observe(lease *coordinationv1.Lease, now time.Time) time.Time {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := &m.record(client.ObjectKeyFromObject(lease)).lease
	if s.at.IsZero() || s.uid != lease.UID || s.version != lease.ResourceVersion {
		*s = sighting{
			uid: lease.UID, version: lease.ResourceVersion, at: now, outbox: ownerOf(lease),
			holder: claim.Holder(lease), created: lease.CreationTimestamp.Time, duration: claim.DurationOf(lease, time.Minute),
		}
	}
	return s.at
}

// retries tells Pauses at which provider an outbox waits for its next attempt; nil if it does
// not wait.
func (m *memory) retries(ob *v1alpha1.NotificationOutbox, provider *v1alpha1.NotificationProvider) {
	at, before := types.UID(""), types.UID("")
	if provider != nil && endpoint.HasSecrets(provider) {
		at = provider.UID
	}
	m.note(ob, func(known *record) { before, known.retryAt = known.retryAt, at })
	if before == at {
		return
	}
	if before != "" {
		m.pauses.EndRetry(before)
	}
	if at != "" {
		m.pauses.AddRetry(provider)
	}
}
