// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhook

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/oauth"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// Type implements provider.Type for generic webhooks.
type Type struct{}

// Secrets returns the Secret keys for the URL, signing, TLS, headers and OAuth2.
func (Type) Secrets(p *v1alpha1.NotificationProvider) []v1alpha1.SecretKeyReference {
	hook := p.Spec.Webhook
	if hook == nil {
		return nil
	}
	var refs []v1alpha1.SecretKeyReference
	if hook.URLFrom != nil {
		refs = append(refs, hook.URLFrom.SecretKeyRef)
	}
	if hook.SigningSecretRef != nil {
		refs = append(refs, *hook.SigningSecretRef)
	}
	if hook.TLS != nil && hook.TLS.CASecretRef != (v1alpha1.SecretKeyReference{}) {
		refs = append(refs, hook.TLS.CASecretRef)
	}
	if hook.TLS != nil && hook.TLS.ClientCertSecretRef != nil {
		refs = append(refs, *hook.TLS.ClientCertSecretRef)
	}
	for _, h := range hook.Headers {
		if h.ValueFrom != nil {
			refs = append(refs, h.ValueFrom.SecretKeyRef)
		}
	}
	return append(refs, oauth.ListSecrets(hook.OAuth2)...)
}

// IdempotencyWindow returns the window from the spec, because only the user knows whether the receiver deduplicates.
func (Type) IdempotencyWindow(p *v1alpha1.NotificationProvider) time.Duration {
	if p.Spec.Idempotency.Mode != v1alpha1.IdempotencyKeyed {
		return 0
	}
	return p.Spec.Idempotency.Window.Duration
}

// Timeout returns spec.timeout.
func (Type) Timeout(p *v1alpha1.NotificationProvider) time.Duration { return p.Spec.Timeout.Duration }

// Render returns the event in the CloudEvents JSON format, whichever media type is configured. If the receiver
// rejected the media type, fixing the provider therefore also fixes pending notifications. This body is also the
// fallback for a failed body expression.
func (Type) Render(_ *v1alpha1.NotificationProvider, event message.Event) (body, contentType string) {
	return renderBody(event), ""
}

// configuredMediaType returns the media type that spec.webhook.format selects, or "" for CloudEvents.
func configuredMediaType(p *v1alpha1.NotificationProvider) string {
	if hook := p.Spec.Webhook; hook != nil && hook.Format == v1alpha1.FormatJSON {
		return "application/json"
	}
	return ""
}

// Body returns the user's body expression.
func (Type) Body(p *v1alpha1.NotificationProvider) string {
	if hook := p.Spec.Webhook; hook != nil && hook.Format == v1alpha1.FormatExpression {
		return hook.Body
	}
	return ""
}

// BodyField returns the path of the body expression.
func (Type) BodyField() string { return "spec.webhook.body" }

// ContentType returns the media type that the user configured for the body.
func (Type) ContentType(p *v1alpha1.NotificationProvider) string {
	if hook := p.Spec.Webhook; hook != nil {
		return hook.ContentType
	}
	return ""
}

// ShouldIncludeAnswerURL reports whether the webhook opted in to the answer link. It is opt-in because a receiver may
// store payloads where others can read them.
func (Type) ShouldIncludeAnswerURL(p *v1alpha1.NotificationProvider) bool {
	return p.Spec.Webhook != nil && p.Spec.Webhook.AnswerURL == v1alpha1.AnswerURLInclude
}

// Open returns a Sender.
func (Type) Open(
	p *v1alpha1.NotificationProvider, secret func(v1alpha1.SecretKeyReference) (string, error), network delivery.Network,
) (delivery.Sender, error) {
	sender, err := Open(p, secret, network)
	if err != nil {
		return nil, err // Avoid a non-nil interface that holds a nil *Sender.
	}
	return sender, nil
}

// Open is Type.Open for types that build on webhooks.
func Open(
	p *v1alpha1.NotificationProvider, secret func(v1alpha1.SecretKeyReference) (string, error), network delivery.Network,
) (*Sender, error) {
	hook := p.Spec.Webhook
	if hook == nil {
		return nil, errors.New("spec.webhook is missing")
	}
	idempotency := p.Spec.Idempotency
	cfg := Config{
		URL:          hook.URL,
		Method:       string(hook.Method),
		ContentType:  configuredMediaType(p),
		Keyed:        idempotency.Mode == v1alpha1.IdempotencyKeyed,
		Dialect:      Dialect(idempotency.Dialect),
		KeyParameter: idempotency.QueryParameter,
		HasKeyInPath: idempotency.PathSegment == v1alpha1.PathSegmentAppend,
		Network:      network,
	}
	if hook.Proxy == v1alpha1.ProxyNone {
		cfg.Network.Proxy = nil
	}
	if err := cfg.loadSecrets(hook, secret); err != nil {
		return nil, err
	}
	return New(cfg)
}

// loadSecrets resolves the webhook's Secret references and headers into c.
func (c *Config) loadSecrets(hook *v1alpha1.WebhookProvider, secret func(v1alpha1.SecretKeyReference) (string, error)) error {
	if hook.URLFrom != nil {
		value, err := secret(hook.URLFrom.SecretKeyRef)
		if err != nil {
			return err
		}
		c.URL = strings.TrimSpace(value)
		c.URLIsSecret = true
	}
	if ref := hook.SigningSecretRef; ref != nil {
		value, err := secret(*ref)
		if err != nil {
			return err
		}
		c.SigningKeys, err = ParseSigningKeys(value)
		if err != nil {
			return invalidSecretError(*ref, err)
		}
	}
	if hook.TLS != nil {
		if err := c.loadTLS(hook.TLS, secret); err != nil {
			return err
		}
	}
	for _, h := range hook.Headers {
		header := Header{Name: h.Name, Value: h.Value}
		if h.ValueFrom != nil {
			value, err := secret(h.ValueFrom.SecretKeyRef)
			if err != nil {
				return err
			}
			header.Value = strings.TrimSpace(value)
			header.Secret = true
		}
		c.Headers = append(c.Headers, header)
	}
	var err error
	c.OAuth2, err = oauth.LoadConfig("spec.webhook.oauth2", hook.OAuth2, secret)
	return err
}

func (c *Config) loadTLS(spec *v1alpha1.WebhookTLS, secret func(v1alpha1.SecretKeyReference) (string, error)) error {
	c.ServerName = spec.ServerName
	if spec.CASecretRef != (v1alpha1.SecretKeyReference{}) {
		value, err := secret(spec.CASecretRef)
		if err != nil {
			return err
		}
		c.CABundle = []byte(value)
	}
	ref := spec.ClientCertSecretRef
	if ref == nil {
		return nil
	}
	cert, err := secret(*ref)
	if err != nil {
		return err
	}
	c.ClientCertificate = []byte(cert)
	if strings.Contains(cert, "PRIVATE KEY-----") {
		return nil
	}
	// Look for the private key under the matching name: tls.key for tls.crt, as in kubernetes.io/tls Secrets.
	name, paired := strings.CutSuffix(ref.Key, ".crt")
	if !paired {
		return invalidSecretError(*ref, errors.New("the value contains no private key; add the PEM-encoded key"))
	}
	key, err := secret(v1alpha1.SecretKeyReference{Name: ref.Name, Key: name + ".key"})
	c.ClientCertificate = []byte(cert + "\n" + key)
	return err
}

func invalidSecretError(ref v1alpha1.SecretKeyReference, err error) error {
	return fmt.Errorf("the key %s of the Secret %s is invalid: %w", ref.Key, ref.Name, err)
}
