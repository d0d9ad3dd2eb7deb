// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"context"
	"errors"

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
