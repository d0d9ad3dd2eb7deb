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
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// tracker holds this process's in-memory state: one record per outbox, behind one lock that is never held during a
// request. A process that starts with an empty tracker is still correct. It only waits longer and reads from the API
// server more often.
//
// State per provider is in flowcontrol.Limiter, probes and providerstate.Store.
type tracker struct {
	mu      sync.Mutex
	records map[types.NamespacedName]*record
	// lastEvents has the last event of the outbox cache per namespace, because each may have its own watch.
	lastEvents map[string]time.Time
}

// record is the in-memory state of one outbox.
type record struct {
	// uid is the UID of the outbox; empty if only its Lease was seen so far.
	uid types.UID
	// version is the newest known version, which the cache may not show yet.
	version      kube.Version
	confirmation pendingConfirmation
	// yieldingSince is when this replica began to wait for replicas that rank before it; zero if it did not.
	yieldingSince time.Time
	// lastWaitWrite is when this process last wrote why the outbox waits or is blocked; zero if it did not.
	lastWaitWrite time.Time
	// lastRateLimitWrite is lastWaitWrite for only the writes that reported the rate limit.
	lastRateLimitWrite time.Time
	// rateLimited is since when the rate limit has delayed the next attempt; zero if it has not.
	rateLimited time.Time
	// rejoinAt is when the outbox may join a group again after its claim failed.
	rejoinAt time.Time
	// denial is the API server's last denial of a claim.
	denial kube.Rejection
	// lease is the outbox's Lease as it was last seen.
	lease observedLease
	// hasUncachedLease is true if a Lease exists that the cache does not show, because the cache is stale or the Lease
	// lacks our label.
	hasUncachedLease bool
	// lastSentAttempt is the number of the last attempt whose request this process sent; 0 if it sent none.
	lastSentAttempt int32
}

// pendingConfirmation records since when the cached WorkItem of an outbox has needed confirmation by the API server.
// finished is the outbox's finishedTime, or zero. If that changes, the wait starts again.
type pendingConfirmation struct{ since, finished time.Time }

// observedLease records since when a Lease has been unchanged, on this process's monotonic clock (I7). It is zero if
// no Lease was seen.
type observedLease struct {
	uid     types.UID
	version string
	at      time.Time
	// outbox, holder, created and duration are copied from the Lease.
	outbox   types.UID
	holder   string
	created  time.Time
	duration time.Duration
}

func newTracker() *tracker {
	return &tracker{records: map[types.NamespacedName]*record{}, lastEvents: map[string]time.Time{}}
}

// observeOutbox records an outbox that the cache shows. It drops the record of an earlier outbox with the same name.
func (t *tracker) observeOutbox(ob *v1alpha1.NotificationOutbox) {
	key := client.ObjectKeyFromObject(ob)
	t.mu.Lock()
	defer t.mu.Unlock()
	if known := t.records[key]; known != nil && known.uid != "" && known.uid != ob.UID {
		delete(t.records, key)
	}
	t.getOrCreate(key).uid = ob.UID
}

// forget drops the record of an outbox that the cache does not show. If only its Lease was seen, the outbox may still
// appear, and the Lease is evidence of a request even if it was deleted. Such a record is kept for outbox.MinTTL after
// the Lease was seen; left is the remaining time.
func (t *tracker) forget(key types.NamespacedName, now time.Time) (left time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if known := t.records[key]; known != nil && known.uid == "" {
		left = max(outbox.MinTTL-now.Sub(known.lease.at), 0)
	}
	if left == 0 {
		delete(t.records, key)
	}
	return left
}

// release drops the record of an outbox that will never be claimed again.
func (t *tracker) release(ob *v1alpha1.NotificationOutbox) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.records, client.ObjectKeyFromObject(ob))
}

// get returns a copy of the record of an outbox.
func (t *tracker) get(ob *v1alpha1.NotificationOutbox) record {
	t.mu.Lock()
	defer t.mu.Unlock()
	if known := t.records[client.ObjectKeyFromObject(ob)]; known != nil && (known.uid == ob.UID || known.uid == "") {
		return *known
	}
	return record{}
}

// update changes the record of an outbox. It does nothing if another outbox now has the name.
func (t *tracker) update(ob *v1alpha1.NotificationOutbox, change func(*record)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	known := t.getOrCreate(client.ObjectKeyFromObject(ob))
	if known.uid == "" {
		known.uid = ob.UID
	}
	if known.uid == ob.UID {
		change(known)
	}
}

// getOrCreate returns the record for a name. The caller holds the mutex.
func (t *tracker) getOrCreate(key types.NamespacedName) *record {
	known := t.records[key]
	if known == nil {
		known = &record{}
		t.records[key] = known
	}
	return known
}

// observeLease records a Lease and returns since when it has been unchanged.
func (t *tracker) observeLease(lease *coordinationv1.Lease, now time.Time) time.Time {
	t.mu.Lock()
	defer t.mu.Unlock()
	s := &t.getOrCreate(client.ObjectKeyFromObject(lease)).lease
	if s.at.IsZero() || s.uid != lease.UID || s.version != lease.ResourceVersion {
		*s = observedLease{
			uid: lease.UID, version: lease.ResourceVersion, at: now, outbox: ownerOf(lease),
			holder: claim.Holder(lease), created: lease.CreationTimestamp.Time, duration: claim.DurationOf(lease, time.Minute),
		}
	}
	return s.at
}

// trustCacheFor is how long the outbox cache is trusted after its last event. That is enough for an outbox that is
// sent as soon as it is created, because its creation is an event. It must not be longer: deleting a WorkItem deletes
// its outbox and the Lease that records a request, so an older cache may show an outbox as new that was already sent.
const trustCacheFor = 2 * time.Second

func (t *tracker) observeEvent(namespace string, now time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.lastEvents[namespace] = now
}

// isCacheTrusted reports whether the cache of a namespace is recent enough.
func (t *tracker) isCacheTrusted(namespace string, now time.Time) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	at, ok := t.lastEvents[namespace]
	if !ok {
		return false
	}
	// The monotonic clock stops while the machine is suspended, and the wall clock can be set back.
	monotonicAge := now.Sub(at)
	wallAge := now.Round(0).Sub(at.Round(0))
	return max(monotonicAge, wallAge) < trustCacheFor
}
