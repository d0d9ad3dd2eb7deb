// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ticket

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/webhook"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

const mediaType = "application/json"

// Type implements provider.Type for issue trackers.
type Type struct{}

func specOf(p *v1alpha1.NotificationProvider) *v1alpha1.TicketProvider {
	return cmp.Or(p.Spec.Ticket, &v1alpha1.TicketProvider{})
}

// asWebhook returns a provider with the same connection settings.
func asWebhook(p *v1alpha1.NotificationProvider) *v1alpha1.NotificationProvider {
	spec := specOf(p)
	return &v1alpha1.NotificationProvider{Spec: v1alpha1.NotificationProviderSpec{
		Webhook: &v1alpha1.WebhookProvider{
			URL:     spec.URL,
			URLFrom: spec.URLFrom,
			Headers: spec.Headers,
			TLS:     spec.TLS,
			Proxy:   spec.Proxy,
		},
	}}
}

// Secrets returns the Secret keys for the URL, TLS and headers.
func (Type) Secrets(p *v1alpha1.NotificationProvider) []v1alpha1.SecretKeyReference {
	return webhook.Type{}.Secrets(asWebhook(p))
}

// IdempotencyWindow returns 0 because issue trackers do not deduplicate requests.
func (Type) IdempotencyWindow(*v1alpha1.NotificationProvider) time.Duration { return 0 }

// Timeout returns spec.timeout.
func (Type) Timeout(p *v1alpha1.NotificationProvider) time.Duration { return p.Spec.Timeout.Duration }

// Render returns the fallback for a failed body expression. Most trackers need only a title.
func (Type) Render(_ *v1alpha1.NotificationProvider, event message.Event) (body, contentType string) {
	title := event.TicketTitle()
	return message.MustJSON(map[string]string{"title": title}), mediaType
}

// Body returns the user's body expression.
func (Type) Body(p *v1alpha1.NotificationProvider) string { return specOf(p).Body }

// BodyField returns the path of the body expression.
func (Type) BodyField() string { return "spec.ticket.body" }

// ContentType returns the media type of JSON.
func (Type) ContentType(*v1alpha1.NotificationProvider) string { return mediaType }

// ShouldIncludeAnswerURL returns false because a ticket may be public, and any reader could use the link.
func (Type) ShouldIncludeAnswerURL(*v1alpha1.NotificationProvider) bool { return false }

// Open returns a Sender.
func (Type) Open(
	p *v1alpha1.NotificationProvider, secret func(v1alpha1.SecretKeyReference) (string, error), network delivery.Network,
) (delivery.Sender, error) {
	spec := specOf(p)
	cfg := Config{InlineURL: spec.URL, IDField: spec.IDField, UpdateMethod: string(spec.UpdateMethod)}
	if spec.Comment != nil {
		cfg.CommentPath = cmp.Or(spec.Comment.Path, "comments")
	}
	for _, previous := range spec.PreviousURLs {
		address, err := url.Parse(string(previous))
		if err != nil {
			return nil, fmt.Errorf("spec.ticket.previousURLs is invalid: %w", err)
		}
		cfg.PreviousURLs = append(cfg.PreviousURLs, address)
	}
	hook, err := webhook.Open(asWebhook(p), secret, network)
	if err != nil {
		return nil, err
	}
	return New(hook.Sender, cfg), nil
}

// MayUpdate reports whether a provider can have the URL at which a receipt was issued. A URL in a Secret can be any.
func MayUpdate(p *v1alpha1.NotificationProvider, receipt string) bool {
	spec := specOf(p)
	if spec.URLFrom != nil {
		return true
	}
	_, urlHash, _ := outcome.ParseTicketReceipt(receipt)
	addresses := append([]v1alpha1.TicketURL{v1alpha1.TicketURL(spec.URL)}, spec.PreviousURLs...)
	return slices.ContainsFunc(addresses, func(text v1alpha1.TicketURL) bool {
		address, err := url.Parse(string(text))
		return err == nil && digest(httpcall.LocationOf(address)) == urlHash
	})
}
