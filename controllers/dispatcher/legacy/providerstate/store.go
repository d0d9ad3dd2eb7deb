// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package providerstate keeps what this replica knows about each provider in memory.
package providerstate

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/controllers/dispatcher/legacy/providerhealth"
)

// Store remembers the pauses that this replica learned of from the answers of
// providers, until their status shows them. The dispatcher notes them here; the
// provider reconciler writes them into the status, for other replicas and for people.
// It is safe for concurrent use.
type Store struct {
	mu      sync.Mutex
	learned map[types.UID]learned
	changes chan event.TypedGenericEvent[*v1alpha1.NotificationProvider]
	streaks map[types.UID]streak
	// accepted is when the last call was begun that each provider accepted.
	accepted map[types.UID]time.Time
	// retries is how many notifications wait for their next attempt at each provider.
	retries map[types.UID]int
	// failures has an event of each provider for which its expression failed.
	failures map[types.UID]ExpressionFailure
}

type learned struct {
	// pause is what an answer put on the provider; nil where an accepted call ended one.
	pause *v1alpha1.ProviderPause
	// over is the pause in the status at that time, which this one outweighs.
	over *v1alpha1.ProviderPause
	// acceptedAt is when that call was begun.
	acceptedAt time.Time
	generation int64
	// written is the version of the provider whose status shows it; empty until then.
	written string
}

// NewStore returns a Pauses without any pause.
func NewStore() *Store {
	return &Store{
		learned:  map[types.UID]learned{},
		changes:  make(chan event.TypedGenericEvent[*v1alpha1.NotificationProvider], 1024),
		streaks:  map[types.UID]streak{},
		accepted: map[types.UID]time.Time{},
		retries:  map[types.UID]int{},
		failures: map[types.UID]ExpressionFailure{},
	}
}

// Changes has each provider that the provider reconciler is to look at.
func (p *Store) Changes() <-chan event.TypedGenericEvent[*v1alpha1.NotificationProvider] {
	return p.changes
}

// Set notes that a provider must not be called for now. A stronger pause stays in force,
// because answers overtake each other.
func (p *Store) Set(provider *v1alpha1.NotificationProvider, pause *v1alpha1.ProviderPause, now time.Time) {
	p.mu.Lock()
	if p.learned[provider.UID].generation > provider.Generation {
		p.mu.Unlock()
		return // The call was begun before the spec changed, and says nothing about it.
	}
	known := p.known(provider)
	if !providerhealth.IsPauseInForce(known, provider, now) {
		known = nil
	}
	stronger := providerhealth.StrongerPause(known, pause)
	if stronger == pause {
		p.learned[provider.UID] = learned{pause: pause, over: provider.Status.Pause, generation: provider.Generation}
	}
	p.mu.Unlock()
	if stronger == pause {
		p.Check(provider)
	}
}

// Accepted notes that a provider accepted a call that was begun at start. That ends a pause
// for something that had to be corrected, and the row of calls that the provider refused.
func (p *Store) Accepted(provider *v1alpha1.NotificationProvider, start time.Time) {
	p.mu.Lock()
	delete(p.streaks, provider.UID)
	if start.After(p.accepted[provider.UID]) {
		p.accepted[provider.UID] = start
	}
	ends := p.learned[provider.UID].generation <= provider.Generation && providerhealth.ClearsPause(p.known(provider), start)
	if ends {
		p.learned[provider.UID] = learned{acceptedAt: start, generation: provider.Generation}
	}
	p.mu.Unlock()
	if ends {
		p.Check(provider)
	}
}

// Check asks the provider reconciler to look at a provider again. It never blocks. If
// too many requests wait already, this one is dropped: the reconciler is so far behind that it has
// yet to look at the provider.
func (p *Store) Check(provider *v1alpha1.NotificationProvider) {
	select {
	case p.changes <- event.TypedGenericEvent[*v1alpha1.NotificationProvider]{Object: provider}:
	default:
	}
}

// Written notes that the status of this version of a provider shows what was learned so far.
func (p *Store) Written(provider *v1alpha1.NotificationProvider, pause *v1alpha1.ProviderPause) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if l, ok := p.learned[provider.UID]; ok && l.saidBy(pause) {
		l.written = provider.ResourceVersion
		p.learned[provider.UID] = l
	}
}

// saidBy tells whether nothing is left to write if the status has this pause: it is the one that
// was learned, or a stronger one.
func (l *learned) saidBy(pause *v1alpha1.ProviderPause) bool {
	if l.pause == nil {
		return !providerhealth.ClearsPause(pause, l.acceptedAt)
	}
	return l.pause == pause || (pause != nil && providerhealth.StrongerPause(pause, l.pause) == pause)
}

// Known is the last pause of a provider, whether it is over or not: the one that this
// replica learned of, or the one in the status if that is newer or stronger.
func (p *Store) Known(provider *v1alpha1.NotificationProvider) *v1alpha1.ProviderPause {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.known(provider)
}

func (p *Store) known(provider *v1alpha1.NotificationProvider) *v1alpha1.ProviderPause {
	l, ok := p.learned[provider.UID]
	if !ok {
		return provider.Status.Pause
	}
	if l.generation < provider.Generation || (l.pause != nil && providerhealth.IsPauseOutdated(l.pause, provider)) || (l.written != "" && !kube.Older(provider.ResourceVersion, l.written)) {
		delete(p.learned, provider.UID)
		return provider.Status.Pause
	}
	switch said := provider.Status.Pause; {
	case l.pause != nil && equality.Semantic.DeepEqual(said, l.over):
		return l.pause
	case l.pause != nil:
		return providerhealth.StrongerPause(l.pause, said)
	case providerhealth.ClearsPause(said, l.acceptedAt):
		return nil
	default:
		return said
	}
}

// InForce is the pause that keeps a provider from being called now; nil if there
// is none.
func (p *Store) InForce(provider *v1alpha1.NotificationProvider, now time.Time) *v1alpha1.ProviderPause {
	if pause := p.Known(provider); providerhealth.IsPauseInForce(pause, provider, now) {
		return pause
	}
	return nil
}

// Forget forgets a provider that is gone.
func (p *Store) Forget(uid types.UID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.learned, uid)
	delete(p.streaks, uid)
	delete(p.accepted, uid)
	delete(p.failures, uid)
}
