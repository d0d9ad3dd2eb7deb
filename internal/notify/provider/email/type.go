// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package email

import (
	"cmp"
	"errors"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/oauth"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// defaultPorts maps each TLS mode to its default port.
var defaultPorts = map[TLSMode]int{StartTLS: 587, Implicit: 465, None: 25}

// Type implements the Email provider type. See package provider.
type Type struct{}

// Secrets returns the references to the CA bundle and the credentials.
func (Type) Secrets(p *v1alpha1.NotificationProvider) []v1alpha1.SecretKeyReference {
	spec := p.Spec.Email
	if spec == nil {
		return nil
	}
	var refs []v1alpha1.SecretKeyReference
	if spec.TLS != nil && spec.TLS.CASecretRef != nil {
		refs = append(refs, *spec.TLS.CASecretRef)
	}
	if spec.Auth == nil {
		return refs
	}
	if spec.Auth.OAuth2 != nil {
		return append(refs, oauth.ListSecrets(spec.Auth.OAuth2)...)
	}
	return append(refs, spec.Auth.PasswordFrom.SecretKeyRef)
}

// IdempotencyWindow returns 0 because SMTP servers do not deduplicate messages.
func (Type) IdempotencyWindow(*v1alpha1.NotificationProvider) time.Duration { return 0 }

// Timeout returns spec.timeout, which covers sending the message, plus the timeout for the final reply.
func (Type) Timeout(p *v1alpha1.NotificationProvider) time.Duration {
	return p.Spec.Timeout.Duration + replyTimeout(p)
}

func replyTimeout(p *v1alpha1.NotificationProvider) time.Duration {
	_, limit := p.Spec.AnswerTimeout()
	return limit
}

// Render returns the subject and the plain-text and HTML bodies as JSON.
func (Type) Render(_ *v1alpha1.NotificationProvider, event message.Event) (body, contentType string) {
	return renderPayload(event), "application/json"
}

// Destination returns the recipient, which is an address.
func (Type) Destination(recipient string) string { return recipient }

// RenderGroup returns a grouped message in the format of Render.
func (Type) RenderGroup(_ *v1alpha1.NotificationProvider, group message.Group) (body string, fits bool) {
	return renderGroup(group)
}

// Open returns a Sender.
func (Type) Open(
	p *v1alpha1.NotificationProvider, secret func(v1alpha1.SecretKeyReference) (string, error), network delivery.Network,
) (delivery.Sender, error) {
	spec := p.Spec.Email
	if spec == nil {
		return nil, errors.New("spec.email is missing")
	}
	if err := checkHost(spec.Host); err != nil {
		return nil, &delivery.FieldError{Field: "spec.email.host", Err: err}
	}
	cfg := Config{
		Host:         spec.Host,
		TLS:          StartTLS,
		From:         spec.From,
		Hello:        spec.Hello,
		Timeout:      p.Spec.Timeout.Duration,
		ReplyTimeout: replyTimeout(p),
		Network:      network,
	}
	for _, address := range spec.To {
		cfg.To = append(cfg.To, string(address))
	}
	if spec.TLS != nil {
		cfg.ServerName = spec.TLS.ServerName
		cfg.TLS = cmp.Or(TLSMode(spec.TLS.Mode), StartTLS)
		if ref := spec.TLS.CASecretRef; ref != nil {
			bundle, err := secret(*ref)
			if err != nil {
				return nil, err
			}
			cfg.CABundle = []byte(bundle)
		}
	}
	cfg.Port = cmp.Or(int(spec.Port), defaultPorts[cfg.TLS])
	if spec.Auth != nil {
		if err := cfg.loadAccount(spec.Auth, secret); err != nil {
			return nil, err
		}
	}
	sender, err := New(cfg)
	if err != nil {
		return nil, err // Returning the nil *Sender would produce a non-nil interface.
	}
	return sender, nil
}

func (c *Config) loadAccount(auth *v1alpha1.EmailAuth, secret func(v1alpha1.SecretKeyReference) (string, error)) (err error) {
	c.Username = auth.Username
	if auth.OAuth2 != nil {
		c.OAuth2, err = oauth.LoadConfig("spec.email.auth.oauth2", auth.OAuth2, secret)
		return err
	}
	password, err := secret(auth.PasswordFrom.SecretKeyRef)
	// Secrets created from files often end with a newline.
	c.Password = strings.TrimRight(password, "\r\n")
	return err
}
