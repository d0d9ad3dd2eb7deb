// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"bytes"
	"context"
	"errors"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// Sender is a delivery.Sender for an HTTP service.
type Sender struct {
	// Client sends the requests.
	Client *Client
	// Request builds the request for a message. Apart from per-attempt values, it must return the same request for the
	// same message. An error means that the message cannot be sent.
	Request func(msg delivery.Message) (Request, error)
	// Classify classifies the response.
	Classify Classifier
}

var _ delivery.Previewer = Sender{}

// Close implements delivery.Sender.
func (s Sender) Close() { s.Client.Close() }

// Send implements delivery.Sender.
func (s Sender) Send(ctx context.Context, msg delivery.Message) outcome.Result {
	req, err := s.Request(msg)
	if err != nil {
		return outcome.Unsendable(s.Client.redactor.Error(err))
	}
	return s.Client.Post(ctx, req, s.Classify)
}

// Preview implements delivery.Previewer.
func (s Sender) Preview(msg delivery.Message) (string, error) {
	req, err := s.Request(msg)
	if err != nil {
		return "", errors.New(s.Client.redactor.Error(err))
	}
	return s.Client.Preview(req)
}

// Preview returns the redacted request that Post would send, in HTTP/1.1 format. The request line contains the full
// URL, and lines end in \n.
func (c *Client) Preview(r Request) (string, error) {
	req := c.newRequest(r)
	// The URL's user and password are sent in the Authorization header.
	req.URL.User = nil
	var wire bytes.Buffer
	if err := req.WriteProxy(&wire); err != nil {
		return "", errors.New(c.redactor.Error(err))
	}
	head, body, _ := strings.Cut(wire.String(), "\r\n\r\n")
	first, fields, _ := strings.Cut(head, "\r\n")
	lines := []string{c.redactor.RedactSecrets(first)}
	for field := range strings.SplitSeq(fields, "\r\n") {
		name, value, _ := strings.Cut(field, ": ")
		// Redact each value separately, because a short secret hides the whole text that contains it.
		lines = append(lines, name+": "+c.redactor.RedactSecrets(value))
	}
	lines = append(lines, "", c.redactor.RedactSecrets(body))
	return strings.Join(lines, "\n"), nil
}
