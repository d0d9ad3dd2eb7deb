// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"net/http"
	"net/url"
)

// maxLocationBytes limits the redirect target shown in a message.
const maxLocationBytes = 256

// describeRedirect appends the redirect target and the remedy to a message. Redirects are never followed.
func (c *Client) describeRedirect(message string, resp *http.Response) string {
	if address := c.redactedLocation(resp); address != "" {
		message += " with a redirect to " + address
	}
	return message + "; redirects are not followed, so update the provider's URL"
}

// redactedLocation returns the part of the Location header that is safe to show, or "" if it is not an HTTP URL. It
// omits the user and the query, which may be credentials. If the provider's URL is secret, it also omits the path.
func (c *Client) redactedLocation(resp *http.Response) string {
	location := resp.Header.Get("Location")
	if location == "" {
		return ""
	}
	to, err := c.url.Parse(location)
	if err != nil {
		return ""
	}
	isHTTP := to.Scheme == "http" || to.Scheme == "https"
	if !isHTTP || to.Host == "" {
		return ""
	}
	shown := url.URL{Scheme: to.Scheme, Host: to.Host}
	if !c.urlIsSecret {
		shown.Path, shown.RawPath = to.Path, to.RawPath
	}
	// Redact first, because truncation could leave the start of a secret.
	address := c.redactor.Text(shown.String())
	if len(address) > maxLocationBytes {
		address = c.redactor.Text(address[:maxLocationBytes]) + "…"
	}
	return address
}
