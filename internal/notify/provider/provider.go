// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package provider has the types of providers: what spec.type can name, and what the
// operator has to know of each. Everything else handles providers of any type.
//
// A type has a folder of its own here, an API type in api/v1alpha1, and a line in the
// table of types.go. Package providertest has the suite that it has to pass. In its folder
// only the file type.go knows API types: the rest is given a configuration and an event.
package provider

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// Type is one type of provider. Its methods are given providers of that type alone, and
// change nothing in them.
type Type interface {
	// Secrets are the keys of Secrets that a provider names. Each must have a value before
	// the provider is opened.
	Secrets(p *v1alpha1.NotificationProvider) []v1alpha1.SecretKeyReference
	// KeepsKeys is for how long the receiver remembers an idempotency key, so that a
	// repeated call has no further effect; 0 if it keeps none. The guarantee follows from it.
	KeepsKeys(p *v1alpha1.NotificationProvider) time.Duration
	// Timeout is how long one call may take, from looking the receiver's name up until its answer
	// is in.
	Timeout(p *v1alpha1.NotificationProvider) time.Duration
	// Render is the body that tells of an event: valid UTF-8, and at most 20,480 bytes. It
	// is frozen in the outbox, and every attempt sends it. contentType is its media type; empty
	// if the sender decides that with each call, which webhooks alone may.
	Render(p *v1alpha1.NotificationProvider, event message.Event) (body, contentType string)
	// Open returns a sender. secret gives the value of a key of any Secret that Secrets
	// names. An error of it is returned as it is; any other says what is wrong with the
	// provider, and shows no secret.
	Open(p *v1alpha1.NotificationProvider, secret func(v1alpha1.SecretKeyReference) (string, error), network delivery.Network) (delivery.Sender, error)
}

// Of is the type of a provider. The error says that this version does not know it: a later
// one may, beside which this one runs during an upgrade.
func Of(p *v1alpha1.NotificationProvider) (Type, error) {
	if t, known := types[p.Spec.Type]; known {
		return t, nil
	}
	return nil, fmt.Errorf("this version of the operator has no providers of the type %q", p.Spec.Type)
}

// RateLimited is a Type whose service has a known rate limit.
type RateLimited interface {
	Type
	// DefaultRateLimit returns the limit for providers without spec.rateLimit.
	DefaultRateLimit() *v1alpha1.RateLimit
}

// IncidentOpener is a Type whose service opens an incident for each notification, which stays open until it
// is resolved. By default such a provider hears that an item is not overdue any more.
type IncidentOpener interface {
	Type
	// OpensIncidents tells whether the service does that.
	OpensIncidents() bool
}

// OpensIncidents tells whether a provider is an Opener that opens incidents.
func OpensIncidents(p *v1alpha1.NotificationProvider) bool {
	t, err := Of(p)
	opener, ok := t.(IncidentOpener)
	return err == nil && ok && opener.OpensIncidents()
}

// ApplyDefaults writes into the spec of a provider what its type decides, whatever the user wrote:
// for how long keys are kept, and the defaults that depend on the type. Rules read the spec, and need know no types. It is for copies in
// memory, and changes nothing when done again.
func ApplyDefaults(p *v1alpha1.NotificationProvider) {
	t, err := Of(p)
	if err != nil {
		return
	}
	if retention := t.KeepsKeys(p); retention > 0 {
		p.Spec.Idempotency.Mode, p.Spec.Idempotency.Window = v1alpha1.IdempotencyKeyed, metav1.Duration{Duration: retention}
	} else {
		p.Spec.Idempotency.Mode = v1alpha1.IdempotencyNone
	}
	if limited, ok := t.(RateLimited); ok && p.Spec.RateLimit == nil {
		p.Spec.RateLimit = limited.DefaultRateLimit()
	}
	if p.Spec.OnEnd == "" && OpensIncidents(p) {
		p.Spec.OnEnd = v1alpha1.EndTell
	}
}
