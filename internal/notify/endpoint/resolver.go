// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package endpoint turns a NotificationProvider into something that can be sent
// to: it reads the Secrets that the provider names.
//
// Secrets are read by get alone, from the API server, and a value is at most two
// seconds old when it is used: nothing is listed or watched, and no cache holds
// what no provider names. No secret ever leaves the package except inside a
// delivery.Sender.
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

// Problem is why a provider cannot be called: something that a person has to put
// right, as opposed to trouble of the API server.
type Problem struct {
	// Reason is one of the reasons of the provider's condition Ready.
	Reason string
	// Message says what is wrong and names the Secret; it holds no secret.
	Message string
}

// Error makes a Problem an error.
func (p *Problem) Error() string { return p.Message }

// Endpoint is a provider that can be sent to.
type Endpoint struct {
	// Sender makes the calls.
	Sender delivery.Sender
	// Secrets says which versions of which Secrets it was made from, as
	// name@resourceVersion; empty if the provider names none.
	Secrets string
	// Timeout is how long one call may take.
	Timeout time.Duration
}

// Resolver makes Endpoints. It is safe for concurrent use.
type Resolver struct {
	secrets secrets
	network delivery.Network

	mu      sync.Mutex
	senders map[types.UID]madeSender
}

// madeSender is a sender, with what it was made from.
type madeSender struct {
	spec    *v1alpha1.NotificationProviderSpec
	secrets string
	sender  delivery.Sender
}

// NewResolver returns a Resolver that reads Secrets from api and lets providers
// reach what guard allows.
func NewResolver(api client.Reader, clk clock.PassiveClock, guard *delivery.Guard, userAgent string) *Resolver {
	return &Resolver{secrets: secrets{api: api, clock: clk}, network: delivery.Network{Guard: guard, UserAgent: userAgent}, senders: map[types.UID]madeSender{}}
}

// UseProxy has providers called through an HTTP proxy, unless they decline it; nil is none.
// Call it before the first Resolve.
func (r *Resolver) UseProxy(proxy delivery.Proxy) { r.network.Proxy = proxy }

// Freshness says how old the value of a Secret may be.
type Freshness int

const (
	// Recent accepts a value that was read within the last two seconds.
	Recent Freshness = iota + 1
	// Now reads the Secret again.
	Now
)

// Resolve makes the Endpoint of a provider. The error is a *Problem if a person has
// to put something right.
func (r *Resolver) Resolve(ctx context.Context, p *v1alpha1.NotificationProvider, fresh Freshness) (Endpoint, error) {
	kind, err := provider.Of(p)
	if err != nil {
		return Endpoint{}, &Problem{Reason: v1alpha1.ReasonSecretInvalid, Message: err.Error()}
	}
	values := &values{secrets: &r.secrets, namespace: p.Namespace, fresh: fresh, read: map[string]secretValue{}}
	for _, ref := range kind.Secrets(p) {
		if err := values.fetch(ctx, ref); err != nil {
			return Endpoint{Secrets: values.used()}, err
		}
	}
	ep := Endpoint{Secrets: values.used(), Timeout: kind.Timeout(p)}
	ep.Sender, err = r.sender(p, kind, values)
	return ep, err
}

// sender keeps one Sender for each provider, and with it its connections, until
// the provider's spec or one of its Secrets changes.
func (r *Resolver) sender(p *v1alpha1.NotificationProvider, kind provider.Type, values *values) (delivery.Sender, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	known, ok := r.senders[p.UID]
	if ok && known.secrets == values.used() && equality.Semantic.DeepEqual(known.spec, &p.Spec) {
		return known.sender, nil
	}
	sender, err := kind.Open(p, values.get, r.network)
	if problem, lacks := errors.AsType[*Problem](err); lacks {
		return nil, problem
	}
	if invalid, inSpec := errors.AsType[*delivery.FieldError](err); inSpec {
		return nil, &Problem{Reason: v1alpha1.ReasonSpecInvalid, Message: invalid.Error()}
	}
	if err != nil {
		return nil, &Problem{Reason: v1alpha1.ReasonSecretInvalid, Message: err.Error()}
	}
	if ok {
		known.sender.Close()
	}
	r.senders[p.UID] = madeSender{spec: p.Spec.DeepCopy(), secrets: values.used(), sender: sender}
	return sender, nil
}

// Forget lets go of what is kept for a provider that is gone.
func (r *Resolver) Forget(uid types.UID) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if made, ok := r.senders[uid]; ok {
		made.sender.Close()
		delete(r.senders, uid)
	}
}

// HasSecrets tells whether a provider names any Secret.
func HasSecrets(p *v1alpha1.NotificationProvider) bool {
	kind, err := provider.Of(p)
	return err == nil && len(kind.Secrets(p)) > 0
}
