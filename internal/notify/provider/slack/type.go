// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package slack

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// defaultAPI is the Web API base URL for most workspaces.
const defaultAPI = "https://slack.com/api/"

// Type implements the Slack provider type. See package provider.
type Type struct{}

// Secrets returns the reference to the incoming webhook URL or the bot token.
func (Type) Secrets(p *v1alpha1.NotificationProvider) []v1alpha1.SecretKeyReference {
	switch slack := p.Spec.Slack; {
	case slack == nil:
		return nil
	case slack.WebhookURLFrom != nil:
		return []v1alpha1.SecretKeyReference{slack.WebhookURLFrom.SecretKeyRef}
	case slack.TokenFrom != nil:
		return []v1alpha1.SecretKeyReference{slack.TokenFrom.SecretKeyRef}
	}
	return nil
}

// IdempotencyWindow returns 0 because Slack does not support idempotency keys.
func (Type) IdempotencyWindow(*v1alpha1.NotificationProvider) time.Duration { return 0 }

// Timeout returns spec.timeout.
func (Type) Timeout(p *v1alpha1.NotificationProvider) time.Duration { return p.Spec.Timeout.Duration }

// DefaultRateLimit returns Slack's limit for a channel and for an incoming webhook.
func (Type) DefaultRateLimit() *v1alpha1.RateLimit {
	return &v1alpha1.RateLimit{Requests: 1, Period: v1alpha1.Duration{Duration: time.Second}, Burst: 1}
}

// Render returns the payload, which is the same for incoming webhooks and the Web API.
func (Type) Render(_ *v1alpha1.NotificationProvider, event message.Event) (body, contentType string) {
	return renderPayload(event), mediaType
}

// CanEdit reports whether a follow-up replaces the message with this receipt.
func (Type) CanEdit(p *v1alpha1.NotificationProvider, receipt string) bool {
	_, _, isEditable := parseEditable(receipt)
	return isEditable && apiutil.EditsMessages(p)
}

// Destination returns the recipient if it is a channel.
func (Type) Destination(recipient string) string {
	if apiutil.IsSlackMention(recipient) {
		return ""
	}
	return recipient
}

// RenderGroup returns the payload of a grouped message.
func (Type) RenderGroup(p *v1alpha1.NotificationProvider, group message.Group) (body string, fits bool) {
	hasQuietFollowUps := p.Spec.Slack != nil && p.Spec.Slack.FollowUps == v1alpha1.SlackFollowUpsQuiet
	return renderGroup(group, hasQuietFollowUps && group.IsFollowUp())
}

// Open returns a Sender.
func (t Type) Open(
	p *v1alpha1.NotificationProvider, secret func(v1alpha1.SecretKeyReference) (string, error), network delivery.Network,
) (delivery.Sender, error) {
	refs := t.Secrets(p)
	if len(refs) == 0 {
		return nil, errors.New("spec.slack must set webhookURLFrom or tokenFrom")
	}
	value, err := secret(refs[0])
	if err != nil {
		return nil, err
	}
	value = strings.TrimSpace(value)
	if err := checkCredentialKind(value, p.Spec.Slack.TokenFrom != nil); err != nil {
		return nil, fmt.Errorf("the key %s of the Secret %s is invalid: %w", refs[0].Key, refs[0].Name, err)
	}
	cfg := Config{HTTP: httpcall.Config{URL: value, URLIsSecret: true, Network: network}}
	if slack := p.Spec.Slack; slack.WebhookURLFrom == nil {
		api := strings.TrimSuffix(cmp.Or(slack.APIURL, defaultAPI), "/")
		cfg = Config{HTTP: httpcall.Config{URL: api + "/chat.postMessage", Network: network}, Token: value, Channel: slack.Channel}
	}
	cfg.HasQuietFollowUps = p.Spec.Slack.FollowUps == v1alpha1.SlackFollowUpsQuiet
	cfg.EditsMessages = apiutil.EditsMessages(p)
	sender, err := New(cfg)
	if err != nil {
		return nil, fmt.Errorf("spec.slack cannot be used with the key %s of the Secret %s: %w", refs[0].Key, refs[0].Name, err)
	}
	return sender, nil
}

// checkCredentialKind returns an error if value is the wrong kind of credential. Slack has several kinds that new
// users easily confuse.
func checkCredentialKind(value string, wantsToken bool) error {
	isURL := strings.HasPrefix(value, "http")
	switch {
	case wantsToken && isURL:
		return errors.New("the value is a URL, not a token; use webhookURLFrom and remove channel")
	case !wantsToken && strings.HasPrefix(value, "xox"):
		return errors.New("the value is a token, not a URL; use tokenFrom and set channel")
	case !wantsToken && isURL && strings.Contains(value, "/triggers/"):
		return errors.New("the value is a Slack workflow URL; create an incoming webhook, whose URL contains /services/")
	}
	return nil
}
