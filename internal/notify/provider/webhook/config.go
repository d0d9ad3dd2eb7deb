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

// Dialect is the format of the idempotency key.
type Dialect string

const (
	// IETF sends the key as a structured-field string, in quotes:
	// draft-ietf-httpapi-idempotency-key-header-07, RFC 9651 section 3.3.3.
	IETF Dialect = "IETF"
	// Raw sends the key unquoted.
	Raw Dialect = "Raw"
	// UUID sends the version 5 UUID of the key in the URL namespace (RFC 9562), unquoted.
	UUID Dialect = "UUID"
)

// cloudEventsMediaType is the media type of a CloudEvents 1.0 event in structured mode.
const cloudEventsMediaType = "application/cloudevents+json; charset=utf-8"

// Header is a custom header that is sent with every request.
type Header struct {
	// Name is the case-insensitive field name.
	Name string
	// Value is the field value. Surrounding whitespace is trimmed, because Secrets created from files often end in a
	// newline.
	Value string
	// Secret redacts the value from all messages.
	Secret bool
}

// Config configures a Sender for one webhook.
type Config struct {
	// URL is an absolute http or https URL. A user and password in it are sent as basic authentication and are always
	// redacted.
	URL string
	// URLIsSecret redacts the URL, its components and the resolved addresses of its host from all messages.
	URLIsSecret bool
	// Headers are sent with every request. Names may repeat but must not be reserved.
	Headers []Header
	// SigningKeys are Standard Webhooks keys, as returned by ParseSigningKeys. A request has one signature per key.
	SigningKeys []string
	// CABundle holds PEM-encoded CA certificates that replace the system roots. If empty, the system roots are used.
	CABundle []byte
	// ClientCertificate is the optional client certificate for mutual TLS: the leaf, any intermediates and the private
	// key, PEM-encoded and in any order.
	ClientCertificate []byte
	// Method and ServerName are as in httpcall.Config.
	Method, ServerName string
	// OAuth2 provides a bearer token for each request; nil for none.
	OAuth2 *oauth.Config
	// Keyed reports whether the receiver stores idempotency keys.
	Keyed bool
	// Dialect is the format of the idempotency key. It defaults to IETF.
	Dialect Dialect
	// KeyParameter is the name of a query parameter that also carries the key, if any.
	KeyParameter string
	// HasKeyInPath appends the key to the path.
	HasKeyInPath bool
	// ContentType is the media type for messages that specify none. It defaults to the CloudEvents media type.
	ContentType string
	// Network holds the address guard, proxy and user agent.
	Network delivery.Network
}

// reservedHeaders holds the canonical names of the headers that the sender or the transport controls.
// X-Idempotency-Key is not sent, but receivers that read it would treat every notification as a duplicate of the first
// if it had a fixed value.
var reservedHeaders = map[string]bool{
	"Idempotency-Key": true, "X-Idempotency-Key": true,
	"Webhook-Id": true, "Webhook-Timestamp": true, "Webhook-Signature": true,
	"Content-Type": true, "Content-Length": true, "Content-Encoding": true, "Host": true,
	"Connection": true, "Keep-Alive": true, "Proxy-Authorization": true, "Proxy-Connection": true, "Te": true, "Trailer": true,
	"Transfer-Encoding": true, "Upgrade": true, "Expect": true, "Http2-Settings": true,
}

// buildHeader returns the headers that are sent with every request. Its errors include header names but never values.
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
			return nil, fmt.Errorf("header %s has an invalid value", name)
		case name == "Authorization" && out.Get(name) != "":
			return nil, errors.New("the Authorization header is set twice")
		}
		if name == "User-Agent" {
			out.Del(name) // A request has one user agent, so the last one wins.
		}
		out.Add(name, value)
	}
	return out, nil
}

// listSecrets returns the values to redact in addition to the URL.
func (c Config) listSecrets() []string {
	var secrets []string
	for _, header := range c.Headers {
		if !header.Secret {
			continue
		}
		secrets = append(secrets, header.Value)
		// For a value such as "Bearer token", also redact the token on its own.
		if _, credentials, ok := strings.Cut(strings.TrimSpace(header.Value), " "); ok {
			secrets = append(secrets, credentials)
		}
	}
	for _, key := range c.SigningKeys {
		secrets = append(secrets, key, strings.TrimPrefix(key, keyPrefix))
	}
	return secrets
}
