// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"net/http"
	"net/url"
)

// maxLocationBytes is how much of an address, in bytes, a message shows.
const maxLocationBytes = 256

// describeRedirect adds to the words for an answer where it points to, and what a
// person has to do: a redirect is never followed.
func (c *Client) describeRedirect(message string, resp *http.Response) string {
	if address := c.redactedLocation(resp); address != "" {
		message += " and points to " + address
	}
	return message + "; redirects are not followed, so correct the provider's URL"
}

// redactedLocation is what may be shown of the address in the header Location; nothing
// if there is none that could be called. Neither a user nor a query is shown:
// both may be credentials. If the provider's own URL is a secret, so may be the
// path.
func (c *Client) redactedLocation(resp *http.Response) string {
	to, err := c.url.Parse(resp.Header.Get("Location"))
	if err != nil || resp.Header.Get("Location") == "" || to.Host == "" || (to.Scheme != "http" && to.Scheme != "https") {
		return ""
	}
	shown := url.URL{Scheme: to.Scheme, Host: to.Host}
	if !c.urlIsSecret {
		shown.Path, shown.RawPath = to.Path, to.RawPath
	}
	// Secrets go before the cut, which could leave the beginning of one.
	address := c.redactor.Text(shown.String())
	if len(address) > maxLocationBytes {
		address = c.redactor.Text(address[:maxLocationBytes]) + "…"
	}
	return address
}
