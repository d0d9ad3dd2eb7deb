// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
)

// buildURL returns a copy of the Client's URL with the path and the parameter of a request.
func (c *Client) buildURL(r Request) *url.URL {
	u := new(*c.url)
	if r.Path != "" {
		u.Path = cmp.Or(u.Path, "/") // JoinPath would keep an empty path relative.
		//nolint:gosec // The senders escape a key, and accept an issue's ID only if it is one plain segment.
		u = u.JoinPath(r.Path)
	}
	if c.parameter != "" {
		pair := c.parameter + "=" + url.QueryEscape(r.ParameterValue)
		u.RawQuery = strings.TrimPrefix(u.RawQuery+"&"+pair, "&")
	}
	return u
}

// dropParameter removes a parameter from a query. It keeps the order and the encoding of the others, which may be signed.
func dropParameter(query, name string) string {
	if name == "" {
		return query
	}
	pairs := strings.Split(query, "&")
	pairs = slices.DeleteFunc(pairs, func(pair string) bool {
		pairName, _, _ := strings.Cut(pair, "=")
		return pairName == name
	})
	return strings.Join(pairs, "&")
}

// HasBracesInURL implements delivery.URLChecker.
func (s Sender) HasBracesInURL() bool { return s.Client.hasBraces }

// Location returns the host and the path of the Client's URL. They may be secret.
func (c *Client) Location() string { return LocationOf(c.url) }

// LocationOf returns the host and the path of a URL, without a final slash.
func LocationOf(u *url.URL) string { return u.Host + strings.TrimSuffix(u.Path, "/") }
