// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhook

import (
	"errors"
	"fmt"
	"net/http"
	"strings"

	"golang.org/x/net/http/httpguts"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/oauth"
)

// Dialect is the form of the header Idempotency-Key.
type Dialect string

const (
	// IETF sends the key as a structured-field string, in quotes:
	// draft-ietf-httpapi-idempotency-key-header-07, RFC 9651 section 3.3.3.
	IETF Dialect = "IETF"
	// Raw sends the key as it is.
	Raw Dialect = "Raw"
)

// cloudEventsMediaType is the media type of a CloudEvents 1.0 event in structured mode.
const cloudEventsMediaType = "application/cloudevents+json; charset=utf-8"

// Header is one header of every request.
type Header struct {
	// Name is the field name, in any case.
	Name string
	// Value is the field value. White space around it is dropped, such as the
	// line break that a file, and so a Secret, often ends with.
	Value string
	// Secret keeps the value out of every text.
	Secret bool
}

// Config is what a Sender needs to know of one webhook.
type Config struct {
	// URL is an absolute http or https URL. A user and password in it are sent
	// as basic authentication and are secret in any case.
	URL string
	// URLIsSecret keeps the URL, its parts and the addresses behind its host
	// out of every text.
	URLIsSecret bool
	// Headers are sent along. They may repeat a name, but not take one that
	// the request needs for itself.
	Headers []Header
	// SigningKeys are Standard Webhooks keys as ParseSigningKeys gives them.
	// With none the request is not signed, with two it has two signatures.
	SigningKeys []string
	// CABundle holds the only certificate authorities that are trusted, in
	// PEM. If empty, those of the system are.
	CABundle []byte
	// ClientCertificate is shown to a server that asks who calls: a certificate, with those
	// between it and its authority, and its private key, in PEM and in any order. Empty is
	// none.
	ClientCertificate []byte
	// Method and ServerName are as in httpcall.Config.
	Method, ServerName string
	// OAuth2 provides a bearer token for each request; nil for none.
	OAuth2 *oauth.Config
	// Keyed reports whether the receiver stores idempotency keys.
	Keyed bool
	// Dialect is the form of the key; IETF if empty.
	Dialect Dialect
	// ContentType is the media type of each body that has none of its own; that of a CloudEvents
	// event if empty.
	ContentType string
	// Network is how the webhook is reached.
	Network delivery.Network
}

// reservedHeaders are the headers that belong to the request, to the connection or to
// the protocol, by their canonical names. X-Idempotency-Key is not sent, but receivers
// that look for it would take every notification for a repetition of the first.
var reservedHeaders = map[string]bool{
	"Idempotency-Key": true, "X-Idempotency-Key": true,
	"Webhook-Id": true, "Webhook-Timestamp": true, "Webhook-Signature": true,
	"Content-Type": true, "Content-Length": true, "Content-Encoding": true, "Host": true,
	"Connection": true, "Keep-Alive": true, "Proxy-Authorization": true, "Proxy-Connection": true, "Te": true, "Trailer": true,
	"Transfer-Encoding": true, "Upgrade": true, "Expect": true, "Http2-Settings": true,
}

// buildHeader returns the headers that are the same in every request. Its errors
// name a header, but never show a value.
func (c Config) buildHeader() (http.Header, error) {
	out := http.Header{}
	for _, header := range c.Headers {
		name := http.CanonicalHeaderKey(header.Name)
		value := strings.TrimSpace(header.Value)
		switch {
		case !httpguts.ValidHeaderFieldName(header.Name):
			return nil, fmt.Errorf("header %q is not a valid name", header.Name)
		case reservedHeaders[name]:
			return nil, fmt.Errorf("header %s is set by the operator", name)
		case !httpguts.ValidHeaderFieldValue(value):
			return nil, fmt.Errorf("header %s has a value that no header can have", name)
		case name == "Authorization" && out.Get(name) != "":
			return nil, errors.New("header Authorization is given twice")
		}
		if name == "User-Agent" {
			out.Del(name)
		}
		out.Add(name, value)
	}
	return out, nil
}

// listSecrets are what no text may show, besides the URL.
func (c Config) listSecrets() []string {
	var secrets []string
	for _, header := range c.Headers {
		if !header.Secret {
			continue
		}
		secrets = append(secrets, header.Value)
		// "Bearer token": the token is a secret without its scheme too.
		if _, credentials, ok := strings.Cut(strings.TrimSpace(header.Value), " "); ok {
			secrets = append(secrets, credentials)
		}
	}
	for _, key := range c.SigningKeys {
		secrets = append(secrets, key, strings.TrimPrefix(key, keyPrefix))
	}
	return secrets
}
