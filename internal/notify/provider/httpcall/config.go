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

// defaultUserAgent is sent if nobody names a product.
const defaultUserAgent = "workitem-operator"

// Config is what a Client needs to know of a receiver.
type Config struct {
	// URL is an absolute http or https URL. A user and password in it are sent
	// as basic authentication and are secret in any case.
	URL string
	// URLIsSecret keeps the URL, its parts and the addresses behind its host
	// out of every text.
	URLIsSecret bool
	// Method is the HTTP method; POST if empty.
	Method string
	// ServerName overrides the host name for SNI and certificate verification.
	ServerName string
	// Header is sent with every request. Its names are canonical, and its values are
	// ones that a header can have.
	Header http.Header
	// Secrets are what else must be in no text.
	Secrets []string
	// CABundle holds the only certificate authorities that are trusted, in
	// PEM. If empty, those of the system are.
	CABundle []byte
	// ClientCertificate is shown to a server that asks who calls: a certificate, with those
	// between it and its authority, and its private key, in PEM and in any order. Empty is
	// none.
	ClientCertificate []byte
	// Network is how the receiver is reached.
	Network delivery.Network
}

// parseURL returns the URL to call. Its errors do not show the URL, nor the
// piece of it that is wrong: that could be a piece of a password.
func parseURL(raw string) (*url.URL, error) {
	u, err := url.Parse(strings.TrimSpace(raw))
	if err != nil {
		return nil, errors.New("the URL cannot be parsed")
	}
	switch {
	case u.Scheme != "http" && u.Scheme != "https":
		return nil, errors.New("the URL is neither http nor https")
	case u.Opaque != "" || u.Hostname() == "":
		return nil, errors.New("the URL has no host")
	}
	if port := u.Port(); port != "" {
		if _, err := strconv.ParseUint(port, 10, 16); err != nil {
			return nil, errors.New("the URL's port is not one")
		}
	}
	// A fragment is for the client alone.
	u.Fragment, u.RawFragment = "", ""
	return u, nil
}

// buildHeader returns the headers that are the same in every request.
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
		return nil, errors.New("header Authorization is given twice, once by the user in the URL")
	}
	basic := &http.Request{Header: out}
	password, _ := u.User.Password()
	basic.SetBasicAuth(u.User.Username(), password)
	return out, nil
}

// newRedactor returns what keeps the secrets of this configuration out of texts.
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
