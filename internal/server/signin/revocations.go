// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package signin

import (
	"context"
	"encoding/json"
	"maps"
	"sync"
	"time"

	"golang.org/x/time/rate"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	corev1apply "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// SignOutsName is the name of the ConfigMap that maps each session that was signed out to its expiry.
	SignOutsName = "workitem-operator-sign-outs"
	// syncTimeout is short, because every page waits for it while the API server is down.
	syncTimeout = 2 * time.Second
	// Above these requests per second, one read serves several.
	syncRate, syncBurst = 20, 100

	fieldManager = client.FieldOwner("workitem-board")
)

// revocations is the set of sessions that were signed out and have not expired. Replicas share it through a ConfigMap.
type revocations struct {
	// client is nil if only this process is to know of them.
	client  client.Client
	key     client.ObjectKey
	clock   clock.PassiveClock
	limiter *rate.Limiter

	mu sync.Mutex
	// expiries is indexed by the ID of a session.
	expiries map[string]time.Time
}

func newRevocations(o *Options) *revocations {
	return &revocations{
		client: o.Client, key: client.ObjectKey{Namespace: o.Namespace, Name: SignOutsName}, clock: o.Clock,
		limiter: rate.NewLimiter(syncRate, syncBurst), expiries: map[string]time.Time{},
	}
}

// add revokes a session. After an error, it is revoked on this replica, and a later request stores that.
func (r *revocations) add(ctx context.Context, id string, expiry time.Time) error {
	r.mu.Lock()
	r.expiries[id] = expiry
	r.mu.Unlock()
	return r.sync(ctx)
}

// has reports whether a session is revoked. While the API server is down, it uses the last set, so that cached lists stay readable.
func (r *revocations) has(ctx context.Context, id string) bool {
	if r.limiter.Allow() {
		_ = r.sync(ctx)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	_, isRevoked := r.expiries[id]
	return isRevoked
}

// sync reads the ConfigMap, adds the sessions that it lacks and removes the expired ones.
func (r *revocations) sync(ctx context.Context) error {
	if r.client == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, syncTimeout)
	defer cancel()
	stored := &corev1.ConfigMap{}
	readErr := r.client.Get(ctx, r.key, stored)
	if client.IgnoreNotFound(readErr) != nil {
		return readErr
	}
	changes := r.merge(stored.Data)
	if len(changes) == 0 {
		return nil
	}
	if apierrors.IsNotFound(readErr) {
		// RBAC can restrict a creation to one name only for a server-side apply.
		if err := r.client.Apply(ctx, corev1apply.ConfigMap(r.key.Name, r.key.Namespace), fieldManager); err != nil {
			return err
		}
	}
	patch, err := json.Marshal(map[string]any{"data": changes})
	if err != nil {
		return err
	}
	stored.Name, stored.Namespace = r.key.Name, r.key.Namespace
	return r.client.Patch(ctx, stored, client.RawPatch(types.MergePatchType, patch), fieldManager)
}

// merge learns the stored sessions, and returns the merge patch for them. nil removes a key.
func (r *revocations) merge(stored map[string]string) map[string]*string {
	r.mu.Lock()
	defer r.mu.Unlock()
	for id, text := range stored {
		r.expiries[id], _ = time.Parse(time.RFC3339, text) // Any other text counts as expired.
	}
	now := r.clock.Now()
	maps.DeleteFunc(r.expiries, func(_ string, expiry time.Time) bool { return expiry.Before(now) })

	changes := map[string]*string{}
	for id := range stored {
		if _, isRevoked := r.expiries[id]; !isRevoked {
			changes[id] = nil
		}
	}
	for id, expiry := range r.expiries {
		if stored[id] == "" {
			changes[id] = new(expiry.UTC().Format(time.RFC3339))
		}
	}
	return changes
}
