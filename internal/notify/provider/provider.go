// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package provider defines the interface that every provider type (spec.type) implements, and registers the types. The
// rest of the operator is independent of the provider type.
//
// Each type has a subpackage here, an API type in api/v1alpha1, an entry in types.go and one in apiutil/traits.go. It
// must pass the conformance suite in package providertest. Within a subpackage, only type.go uses API types; the
// other files work with a configuration and an event.
package provider

import (
	"fmt"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// Type is a provider type. Its methods receive only providers of that type and must not modify them.
type Type interface {
	// Secrets returns the Secret keys that the provider references. Each must have a value before Open is called.
	Secrets(p *v1alpha1.NotificationProvider) []v1alpha1.SecretKeyReference
	// IdempotencyWindow returns how long the receiver retains an idempotency key and deduplicates requests by it, or 0 if it
	// does not deduplicate. This determines the delivery guarantee.
	IdempotencyWindow(p *v1alpha1.NotificationProvider) time.Duration
	// Timeout returns the time limit for one delivery attempt, from the DNS lookup to the response.
	Timeout(p *v1alpha1.NotificationProvider) time.Duration
	// Render returns the body for an event: valid UTF-8 of at most 20,480 bytes. The outbox stores it, and every
	// attempt sends it. contentType is its media type, or empty if the sender chooses one on each attempt, which only
	// webhooks may do.
	Render(p *v1alpha1.NotificationProvider, event message.Event) (body, contentType string)
	// Open returns a sender. The secret function reads any key of the Secrets that the Secrets method lists, and its
	// errors are returned unchanged. Any other error describes a problem with the provider's configuration and
	// contains no secrets.
	Open(
		p *v1alpha1.NotificationProvider, secret func(v1alpha1.SecretKeyReference) (string, error), network delivery.Network,
	) (delivery.Sender, error)
}

// TypeOf returns the provider's type. It returns an error if the type is unknown, which can happen while this version runs
// alongside a newer one during an upgrade.
func TypeOf(p *v1alpha1.NotificationProvider) (Type, error) {
	if t, known := types[p.Spec.Type]; known {
		return t, nil
	}
	return nil, fmt.Errorf("this version of the operator does not support the provider type %q", p.Spec.Type)
}

// RateLimited is a Type whose service has a known rate limit.
type RateLimited interface {
	Type
	// DefaultRateLimit returns the limit for providers without spec.rateLimit.
	DefaultRateLimit() *v1alpha1.RateLimit
}

// IncidentOpener is a Type whose service opens an incident for each notification and keeps it open until it is
// resolved. By default, such providers are notified when an item is no longer overdue.
type IncidentOpener interface {
	Type
	// RenderResolve returns the body that resolves an incident. Stored outboxes are compared with it, so it must not change.
	RenderResolve(incidentKey string) (body, contentType string)
}

// Editor is a Type whose follow-ups can replace an earlier message.
type Editor interface {
	Type
	// CanEdit reports whether a follow-up replaces the message with this receipt.
	CanEdit(p *v1alpha1.NotificationProvider, receipt string) bool
}

// CanEdit reports whether a follow-up to the provider replaces the message with this receipt.
func CanEdit(p *v1alpha1.NotificationProvider, receipt string) bool {
	editor, ok := types[p.Spec.Type].(Editor)
	return ok && editor.CanEdit(p, receipt)
}

// OpensIncidents reports whether the provider's service opens incidents.
func OpensIncidents(p *v1alpha1.NotificationProvider) bool {
	return apiutil.TraitsOf(p.Spec.Type).OpensIncidents
}

// ApplyDefaults writes type-specific values into the provider's spec, so that rules can read the spec without knowing
// the type. It overrides the idempotency settings and fills in unset fields that have a type-specific default. It is
// idempotent, and meant only for in-memory copies.
func ApplyDefaults(p *v1alpha1.NotificationProvider) {
	t, err := TypeOf(p)
	if err != nil {
		return
	}
	if retention := t.IdempotencyWindow(p); retention > 0 {
		p.Spec.Idempotency.Mode = v1alpha1.IdempotencyKeyed
		p.Spec.Idempotency.Window = v1alpha1.Duration{Duration: retention}
	} else {
		p.Spec.Idempotency.Mode = v1alpha1.IdempotencyNone
	}
	if limited, ok := t.(RateLimited); ok && p.Spec.RateLimit == nil {
		p.Spec.RateLimit = limited.DefaultRateLimit()
	}
	capabilities := intent.CapabilitiesOf(p)
	if capabilities.SendsResolved {
		p.Spec.OnEnd = v1alpha1.EndNotify
	}
	if capabilities.SendsAcknowledged {
		p.Spec.OnAcknowledge = v1alpha1.AcknowledgeNotify
	}
}

// NewIncidentPlaceholder returns a provider for rendering a resolve when the incident's own provider is unavailable. A
// resolve depends on no setting, and PagerDuty is the only type with incidents.
func NewIncidentPlaceholder() *v1alpha1.NotificationProvider {
	return &v1alpha1.NotificationProvider{Spec: v1alpha1.NotificationProviderSpec{Type: v1alpha1.ProviderPagerDuty}}
}
