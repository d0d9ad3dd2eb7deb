// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package pagerduty

import (
	"cmp"
	"errors"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// maxIdempotencyWindow is the longest idempotency window that the API allows. PagerDuty deduplicates until the
// incident is resolved, which cannot be expressed as a duration.
const maxIdempotencyWindow = 87600 * time.Hour

// regionURLs maps each region to its Events API endpoint. The default is US.
var regionURLs = map[v1alpha1.PagerDutyRegion]string{
	"":                   "https://events.pagerduty.com/v2/enqueue",
	v1alpha1.PagerDutyUS: "https://events.pagerduty.com/v2/enqueue",
	v1alpha1.PagerDutyEU: "https://events.eu.pagerduty.com/v2/enqueue",
}

// Type implements provider.Type for PagerDuty.
type Type struct{}

// Secrets returns the reference to the routing key.
func (Type) Secrets(p *v1alpha1.NotificationProvider) []v1alpha1.SecretKeyReference {
	if p.Spec.PagerDuty == nil {
		return nil
	}
	return []v1alpha1.SecretKeyReference{p.Spec.PagerDuty.RoutingKeyFrom.SecretKeyRef}
}

// IdempotencyWindow returns the longest window that the API allows.
func (Type) IdempotencyWindow(*v1alpha1.NotificationProvider) time.Duration {
	return maxIdempotencyWindow
}

// Timeout returns spec.timeout.
func (Type) Timeout(p *v1alpha1.NotificationProvider) time.Duration { return p.Spec.Timeout.Duration }

// DefaultRateLimit returns the limit for an integration key, which is 120 events a minute.
func (Type) DefaultRateLimit() *v1alpha1.RateLimit {
	return &v1alpha1.RateLimit{Requests: 2, Period: v1alpha1.Duration{Duration: time.Second}, Burst: 1}
}

// Render returns the event that triggers, acknowledges or resolves an incident, without the routing key.
func (Type) Render(_ *v1alpha1.NotificationProvider, event message.Event) (body, contentType string) {
	return renderBody(event, severityOf(v1alpha1.WorkItemPriority(event.Data.Priority))), mediaType
}

func severityOf(priority v1alpha1.WorkItemPriority) string {
	switch priority {
	case v1alpha1.PriorityCritical:
		return "critical"
	case v1alpha1.PriorityHigh:
		return "error"
	case v1alpha1.PriorityLow:
		return "info"
	case v1alpha1.PriorityNormal:
	}
	return "warning"
}

// Open returns a Sender.
func (Type) Open(
	p *v1alpha1.NotificationProvider, secret func(v1alpha1.SecretKeyReference) (string, error), network delivery.Network,
) (delivery.Sender, error) {
	service := p.Spec.PagerDuty
	if service == nil {
		return nil, errors.New("spec.pagerDuty is missing")
	}
	keys, err := secret(service.RoutingKeyFrom.SecretKeyRef)
	if err != nil {
		return nil, err
	}
	return New(httpcall.Config{URL: cmp.Or(service.URL, regionURLs[service.Region]), Network: network}, keys)
}

// RenderResolve returns the event that resolves an incident, without the routing key.
func (Type) RenderResolve(incidentKey string) (body, contentType string) {
	return message.MustJSON(updateEvent{Action: actionResolve, DedupKey: incidentKey}), mediaType
}
