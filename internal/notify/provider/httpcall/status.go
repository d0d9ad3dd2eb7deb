// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// FromStatus gives the meaning of the final status of an HTTP answer that
// asks for no pause. It is total: a status that makes no sense, or that this
// package does not know to be a definite answer, is Ambiguous.
func FromStatus(status int) outcome.Result { return FromAnswer(status, 0) }

// FromAnswer gives the meaning of an HTTP answer. retryAfter is the pause
// that it asks for, as ParseRetryAfter reads it: 0 if it asks for none, or for
// something senseless.
func FromAnswer(status int, retryAfter time.Duration) outcome.Result {
	result := classifyStatus(status)
	if rejected, known := retryAfterOverrides[status]; known && retryAfter > 0 {
		result = rejected
	}
	result.HTTPStatus = status
	result.Message = outcome.StatusWords(status)
	if result.Follow == outcome.FollowRetry {
		result.RetryAfter = max(retryAfter, 0)
	}
	return result
}

func classifyStatus(status int) outcome.Result {
	if result, known := statusOverrides[status]; known {
		return result
	}
	switch {
	case status >= 200 && status <= 299:
		return outcome.Result{Class: outcome.Accepted, Follow: outcome.FollowNone, Reason: outcome.ReasonAccepted}
	case status >= 300 && status <= 399:
		return outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowPark, Reason: outcome.ReasonRedirected}
	case status >= 400 && status <= 499:
		return outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: outcome.ReasonRefused}
	case status >= 500 && status <= 599:
		return outcome.Result{Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonServerError}
	}
	return outcome.Result{Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonUnclearAnswer}
}

// statusOverrides holds the statuses that mean something else than their hundred.
var statusOverrides = map[int]outcome.Result{
	401: {Class: outcome.Rejected, Follow: outcome.FollowPark, Reason: outcome.ReasonUnauthorized},
	403: {Class: outcome.Rejected, Follow: outcome.FollowPark, Reason: outcome.ReasonForbidden},
	404: {Class: outcome.Rejected, Follow: outcome.FollowPark, Reason: outcome.ReasonEndpointNotFound},
	408: {Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonRequestTimeout},
	// draft-ietf-httpapi-idempotency-key-header-07, on errors: the first
	// request with this key is still being processed.
	409: {Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonRequestInProgress},
	410: {Class: outcome.Rejected, Follow: outcome.FollowClose, Reason: outcome.ReasonEndpointGone},
	// The same draft: the key was used before with another payload.
	422: {Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: outcome.ReasonIdempotencyKeyConflict},
	425: {Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: outcome.ReasonTooEarly},
	429: {Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: outcome.ReasonRateLimited},
	503: {Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonUnavailable},
}

// retryAfterOverrides holds the statuses that are a definite no only if they come with a
// Retry-After. Who sends one has not processed the request and wants it again.
// Without one the status may be a gateway's own: Envoy, Istio and the routers of
// hosting services give it also after they have passed the request on.
var retryAfterOverrides = map[int]outcome.Result{
	408: {Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: outcome.ReasonRequestTimeout},
	503: {Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: outcome.ReasonUnavailable},
}
