// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"bytes"
	"errors"
	"strings"
)

// Preview is what Post would send, in the form of HTTP/1.1, without secrets. The first line
// has the whole URL, and the lines end as text does.
func (c *Client) Preview(r Request) (string, error) {
	req := c.newRequest(r)
	// What is in the URL before the host goes into the header Authorization.
	plain := *c.url
	plain.User = nil
	req.URL = &plain
	var wire bytes.Buffer
	if err := req.WriteProxy(&wire); err != nil {
		return "", errors.New(c.redactor.Error(err))
	}
	head, body, _ := strings.Cut(wire.String(), "\r\n\r\n")
	first, fields, _ := strings.Cut(head, "\r\n")
	lines := []string{c.redactor.Hide(first)}
	for field := range strings.SplitSeq(fields, "\r\n") {
		name, value, _ := strings.Cut(field, ": ")
		lines = append(lines, name+": "+c.redactor.Hide(value)) // Alone: a short secret hides all of a text.
	}
	return strings.Join(append(lines, "", c.redactor.Hide(body)), "\n"), nil
}
