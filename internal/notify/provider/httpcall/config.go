// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/http/httpguts"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
)

// defaultUserAgent is sent if no user agent is configured.
const defaultUserAgent = "workitem-operator"

// Config configures a Client for one receiver.
type Config struct {
	// URL is an absolute http or https URL. A user and password in it are sent as basic authentication and are always
	// redacted.
	URL string
	// URLIsSecret redacts the URL, its components and the resolved addresses of its host from all messages.
	URLIsSecret bool
	// Method is the HTTP method; POST if empty.
	Method string
	// Parameter is the name of a query parameter whose value each Request supplies. It replaces one in the URL.
	Parameter string
	// ServerName overrides the host name for SNI and certificate verification.
	ServerName string
	// Header is sent with every request. Names must be canonical and values valid.
	Header http.Header
	// Secrets are additional values to redact.
	Secrets []string
	// CABundle holds PEM-encoded CA certificates that replace the system roots. If empty, the system roots are used.
	CABundle []byte
	// ClientCertificate is the optional client certificate for mutual TLS: the leaf, any intermediates and the private
	// key, PEM-encoded and in any order.
	ClientCertificate []byte
	// Network holds the address guard, proxy and user agent.
	Network delivery.Network
}

// parseURL parses and validates the receiver's URL. Its errors quote no part of the URL, because the invalid part
// could belong to a password.
func parseURL(raw string) (*url.URL, error) {
	u, err := url.Parse(strings.TrimSpace(raw))
	if err != nil {
		return nil, errors.New("the URL cannot be parsed")
	}
	switch {
	case u.Scheme != "http" && u.Scheme != "https":
		return nil, errors.New("the URL scheme must be http or https")
	case u.Opaque != "" || u.Hostname() == "":
		return nil, errors.New("the URL has no host")
	}
	if port := u.Port(); port != "" {
		if _, err := strconv.ParseUint(port, 10, 16); err != nil {
			return nil, errors.New("the URL has an invalid port")
		}
	}
	// Fragments are never sent to the server.
	u.Fragment, u.RawFragment = "", ""
	return u, nil
}

// buildHeader returns the headers that are sent with every request.
func (c Config) buildHeader(u *url.URL) (http.Header, error) {
	out := c.Header.Clone()
	if out == nil {
		out = http.Header{}
	}
	if out.Get("User-Agent") == "" {
		out.Set("User-Agent", cmp.Or(c.Network.UserAgent, defaultUserAgent))
	}
	if !httpguts.ValidHeaderFieldValue(out.Get("User-Agent")) {
		return nil, errors.New("the user agent is not a valid header value")
	}
	if u.User == nil {
		return out, nil
	}
	if out.Get("Authorization") != "" {
		return nil, errors.New("the Authorization header conflicts with the credentials in the URL")
	}
	basic := &http.Request{Header: out}
	password, _ := u.User.Password()
	basic.SetBasicAuth(u.User.Username(), password)
	return out, nil
}

// newRedactor returns a redactor for all secrets in the configuration.
func (c Config) newRedactor(u, proxy *url.URL) *delivery.Redactor {
	secrets := slices.Concat(c.Secrets, delivery.UserSecrets(u))
	if proxy != nil {
		secrets = append(secrets, delivery.UserSecrets(proxy)...)
	}
	if c.URLIsSecret {
		secrets = append(secrets, c.URL)
		secrets = append(secrets, delivery.URLSecrets(u)...)
	}
	return delivery.NewRedactor(secrets...)
}
