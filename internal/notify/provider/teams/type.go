// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package teams

import (
	"errors"
	"fmt"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// Type implements the MicrosoftTeams provider type. See package provider.
type Type struct{}

// Secrets returns the reference to the workflow URL.
func (Type) Secrets(p *v1alpha1.NotificationProvider) []v1alpha1.SecretKeyReference {
	if p.Spec.MicrosoftTeams == nil {
		return nil
	}
	return []v1alpha1.SecretKeyReference{p.Spec.MicrosoftTeams.URLFrom.SecretKeyRef}
}

// IdempotencyWindow returns 0 because every request posts a new card.
func (Type) IdempotencyWindow(*v1alpha1.NotificationProvider) time.Duration { return 0 }

// Timeout returns spec.timeout.
func (Type) Timeout(p *v1alpha1.NotificationProvider) time.Duration { return p.Spec.Timeout.Duration }

// DefaultRateLimit returns the limit for posts by the Flow bot. The workflow is throttled after its
// 202 response, so no 429 reveals this limit.
func (Type) DefaultRateLimit() *v1alpha1.RateLimit {
	return &v1alpha1.RateLimit{Requests: 25, Period: v1alpha1.Duration{Duration: 5 * time.Minute}, Burst: 5}
}

// Render returns a message with one Adaptive Card.
func (Type) Render(_ *v1alpha1.NotificationProvider, event message.Event) (body, contentType string) {
	return renderPayload(event), mediaType
}

// Destination returns "" because the workflow determines the channel, and a recipient is only mentioned there.
func (Type) Destination(string) string { return "" }

// RenderGroup returns a message with one Adaptive Card that lists the entries.
func (Type) RenderGroup(_ *v1alpha1.NotificationProvider, group message.Group) (body string, fits bool) {
	return renderGroup(group)
}

// Open returns a Sender.
func (Type) Open(
	p *v1alpha1.NotificationProvider, secret func(v1alpha1.SecretKeyReference) (string, error), network delivery.Network,
) (delivery.Sender, error) {
	if p.Spec.MicrosoftTeams == nil {
		return nil, errors.New("spec.microsoftTeams is missing")
	}
	ref := p.Spec.MicrosoftTeams.URLFrom.SecretKeyRef
	url, err := secret(ref)
	if err != nil {
		return nil, err
	}
	sender, err := New(httpcall.Config{URL: url, Network: network})
	if err != nil {
		return nil, fmt.Errorf("the key %s of the Secret %s is invalid: %w", ref.Key, ref.Name, err)
	}
	return sender, nil
}
