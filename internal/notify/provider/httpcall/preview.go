// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"bytes"
	"errors"
	"strings"
)

// Preview returns the redacted request that Post would send, in HTTP/1.1 format. The request line contains the full
// URL, and lines end in \n.
func (c *Client) Preview(r Request) (string, error) {
	req := c.newRequest(r)
	// The URL's user and password are sent in the Authorization header.
	plain := *c.url
	plain.User = nil
	req.URL = &plain
	var wire bytes.Buffer
	if err := req.WriteProxy(&wire); err != nil {
		return "", errors.New(c.redactor.Error(err))
	}
	head, body, _ := strings.Cut(wire.String(), "\r\n\r\n")
	first, fields, _ := strings.Cut(head, "\r\n")
	lines := []string{c.redactor.RedactSecrets(first)}
	for field := range strings.SplitSeq(fields, "\r\n") {
		name, value, _ := strings.Cut(field, ": ")
		lines = append(lines, name+": "+c.redactor.RedactSecrets(value)) // Per value: a short secret hides the whole text.
	}
	return strings.Join(append(lines, "", c.redactor.RedactSecrets(body)), "\n"), nil
}
