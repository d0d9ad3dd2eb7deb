// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package endpoint resolves a NotificationProvider and the Secrets it references into a delivery.Sender.
//
// Secrets are read from the API server with get only, never list or watch, so unreferenced Secrets are not cached. A
// value is at most two seconds old when it is used. Secret values leave this package only inside a delivery.Sender.
package endpoint

import (
	"context"
	"errors"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider"
)

// Problem is a configuration error that makes a provider unusable until a user fixes it, as opposed to a transient
// API server error.
type Problem struct {
	// Reason is a reason of the provider's Ready condition.
	Reason string
	// Message describes the error and names the Secret. It contains no secret values.
	Message string
}

// Error implements error.
func (p *Problem) Error() string { return p.Message }

// Endpoint is a resolved provider.
type Endpoint struct {
	// Sender delivers the messages.
	Sender delivery.Sender
	// Secrets lists the Secrets that Sender was built from, as name@resourceVersion. It is empty if the provider
	// references none.
	Secrets string
	// Timeout limits one delivery attempt.
	Timeout time.Duration
}

// Resolver resolves providers into Endpoints. It is safe for concurrent use.
type Resolver struct {
	secrets secretCache
	network delivery.Network

	mu      sync.Mutex
	senders map[types.UID]cachedSender
}

// cachedSender is a sender with the spec and Secret versions that it was built from.
type cachedSender struct {
	spec    *v1alpha1.NotificationProviderSpec
	secrets string
	sender  delivery.Sender
}

// NewResolver returns a Resolver that reads Secrets from api. Its senders connect through network.
func NewResolver(api client.Reader, clk clock.PassiveClock, network delivery.Network) *Resolver {
	return &Resolver{
		secrets: secretCache{api: api, clock: clk},
		network: network,
		senders: map[types.UID]cachedSender{},
	}
}

// Freshness selects whether a cached Secret may be used.
type Freshness int

const (
	// Recent accepts a value that was read within the last two seconds.
	Recent Freshness = iota + 1
	// Now bypasses the cache.
	Now
)

// Resolve returns the Endpoint for a provider. The error is a *Problem if a user has to fix the configuration.
func (r *Resolver) Resolve(ctx context.Context, p *v1alpha1.NotificationProvider, fresh Freshness) (Endpoint, error) {
	kind, err := provider.TypeOf(p)
	if err != nil {
		return Endpoint{}, &Problem{Reason: v1alpha1.ReasonSecretInvalid, Message: err.Error()}
	}
	values := &secretValues{secrets: &r.secrets, namespace: p.Namespace, fresh: fresh, loaded: map[string]secretValue{}}
	for _, ref := range kind.Secrets(p) {
		if err := values.load(ctx, ref); err != nil {
			return Endpoint{Secrets: values.formatVersions()}, err
		}
	}
	ep := Endpoint{Secrets: values.formatVersions(), Timeout: kind.Timeout(p)}
	ep.Sender, err = r.getOrOpenSender(p, kind, values)
	return ep, err
}

// getOrOpenSender returns the provider's cached Sender, which preserves its connections. The Sender is rebuilt when
// the spec or a Secret changes.
func (r *Resolver) getOrOpenSender(p *v1alpha1.NotificationProvider, kind provider.Type, values *secretValues) (delivery.Sender, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	cached, ok := r.senders[p.UID]
	if ok && cached.secrets == values.formatVersions() && equality.Semantic.DeepEqual(cached.spec, &p.Spec) {
		return cached.sender, nil
	}
	sender, err := kind.Open(p, values.get, r.network)
	if problem, isProblem := errors.AsType[*Problem](err); isProblem {
		return nil, problem
	}
	if invalid, inSpec := errors.AsType[*delivery.FieldError](err); inSpec {
		return nil, &Problem{Reason: v1alpha1.ReasonSpecInvalid, Message: invalid.Error()}
	}
	if err != nil {
		return nil, &Problem{Reason: v1alpha1.ReasonSecretInvalid, Message: err.Error()}
	}
	if ok {
		cached.sender.Close()
	}
	r.senders[p.UID] = cachedSender{spec: p.Spec.DeepCopy(), secrets: values.formatVersions(), sender: sender}
	return sender, nil
}

// Forget closes and removes the cached Sender of a deleted provider.
func (r *Resolver) Forget(uid types.UID) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if cached, ok := r.senders[uid]; ok {
		cached.sender.Close()
		delete(r.senders, uid)
	}
}

// HasSecrets reports whether a provider references any Secret.
func HasSecrets(p *v1alpha1.NotificationProvider) bool {
	kind, err := provider.TypeOf(p)
	return err == nil && len(kind.Secrets(p)) > 0
}
