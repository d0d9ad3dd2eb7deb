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

// unanswered is the outcome of a call that failed before its status was in.
func (c *Client) unanswered(ctx context.Context, watched *watch, err error) outcome.Result {
	if refusedHandshake(err) {
		return outcome.NotSent(outcome.ReasonTLSFailed, "the receiver refused the TLS connection: "+c.describe(err))
	}
	if watched.overHTTP2() && refusedStream(err) {
		return outcome.NotSent(outcome.ReasonNotProcessed, "the receiver did not process the request: "+c.describe(err))
	}
	if watched.begun() && !neverWritten(err) {
		if ctx.Err() != nil {
			return delivery.StoppedInFlight(ctx, c.redactor)
		}
		return outcome.Unanswered(outcome.ReasonConnectionLost, "no answer came: "+c.describe(err))
	}
	if ctx.Err() != nil {
		return delivery.StoppedBefore(ctx, c.redactor)
	}
	return outcome.NotSent(reasonFor(err, watched), c.notSent()+c.describe(err))
}

// notSent begins the words about a call that had no effect. A proxy is named, as it may be
// the cause.
func (c *Client) notSent() string {
	if c.proxy != nil {
		return "nothing was sent through the proxy " + c.proxy.Host + ": "
	}
	return "nothing was sent: "
}

// reasonFor tells why no connection came about.
func reasonFor(err error, watched *watch) string {
	reason := delivery.Unconnected(err)
	if reason == outcome.ReasonConnectionFailed && watched.handshakeFailed() {
		return outcome.ReasonTLSFailed
	}
	return reason
}

// describe says what went wrong. If the URL is a secret, the addresses behind
// its host are left out: they tell whose it is.
func (c *Client) describe(err error) string {
	if c.urlIsSecret {
		err = withoutAddress(err)
	}
	return c.redactor.Error(err)
}

func withoutAddress(err error) error {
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
