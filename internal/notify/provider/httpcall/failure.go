// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"context"
	"errors"
	"net"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// classifyError returns the result of a request that failed before a response arrived.
func (c *Client) classifyError(ctx context.Context, tracker *requestTracker, err error) outcome.Result {
	if isHandshakeRejected(err) {
		return outcome.NotSent(outcome.ReasonTLSFailed, "the receiver rejected the TLS connection: "+c.describeError(err))
	}
	if tracker.isHTTP2() && isStreamUnprocessed(err) {
		return outcome.NotSent(outcome.ReasonNotProcessed, "the receiver did not process the request: "+c.describeError(err))
	}
	if tracker.mayHaveWritten() && !isClosedBeforeWrite(err) {
		if ctx.Err() != nil {
			return delivery.StoppedInFlight(ctx, c.redactor)
		}
		return outcome.NoResponse(outcome.ReasonConnectionLost, "no response was received: "+c.describeError(err))
	}
	if ctx.Err() != nil {
		return delivery.StoppedBefore(ctx, c.redactor)
	}
	return outcome.NotSent(connectFailureReason(err, tracker), c.notSentPrefix()+c.describeError(err))
}

// notSentPrefix returns the message prefix for a request that had no effect. It names the proxy, which may be the
// cause.
func (c *Client) notSentPrefix() string {
	if c.proxy != nil {
		return "the request was not sent through the proxy " + c.proxy.Host + ": "
	}
	return "the request was not sent: "
}

// connectFailureReason returns the reason for a failure to connect.
func connectFailureReason(err error, tracker *requestTracker) string {
	reason := delivery.ClassifyDialError(err)
	if reason == outcome.ReasonConnectionFailed && tracker.hasHandshakeFailed() {
		return outcome.ReasonTLSFailed
	}
	return reason
}

// describeError returns the redacted error text. If the URL is secret, it also omits resolved addresses, which would
// identify the host.
func (c *Client) describeError(err error) string {
	if c.urlIsSecret {
		err = stripAddress(err)
	}
	return c.redactor.Error(err)
}

func stripAddress(err error) error {
	if dnsErr, ok := errors.AsType[*net.DNSError](err); ok {
		return errors.New(dnsErr.Err)
	}
	for {
		opErr, ok := errors.AsType[*net.OpError](err)
		if !ok || opErr.Err == nil {
			return err
		}
		err = opErr.Err
	}
}
