// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package httpcall

import (
	"time"

	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// FromStatus classifies the final status code of a response without Retry-After. It accepts any value: a status that
// is invalid, or not known to be definitive, is Ambiguous.
func FromStatus(status int) outcome.Result { return FromResponse(status, 0) }

// FromResponse classifies an HTTP response. retryAfter is the result of ParseRetryAfter, and 0 if the header is missing
// or invalid.
func FromResponse(status int, retryAfter time.Duration) outcome.Result {
	result := classifyStatus(status)
	if rejected, known := retryAfterOverrides[status]; known && retryAfter > 0 {
		result = rejected
	}
	result.HTTPStatus = status
	result.Message = outcome.StatusMessage(status)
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
		return outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowPause, Reason: outcome.ReasonRedirected}
	case status >= 400 && status <= 499:
		return outcome.Result{Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: outcome.ReasonRefused}
	case status >= 500 && status <= 599:
		return outcome.Result{Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonServerError}
	}
	return outcome.Result{Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonUnclearAnswer}
}

// statusOverrides holds the status codes that are classified differently from the rest of their class.
var statusOverrides = map[int]outcome.Result{
	401: {Class: outcome.Rejected, Follow: outcome.FollowPause, Reason: outcome.ReasonUnauthorized},
	403: {Class: outcome.Rejected, Follow: outcome.FollowPause, Reason: outcome.ReasonForbidden},
	404: {Class: outcome.Rejected, Follow: outcome.FollowPause, Reason: outcome.ReasonEndpointNotFound},
	408: {Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonRequestTimeout},
	// draft-ietf-httpapi-idempotency-key-header-07, on errors: the first request with this key is still being
	// processed.
	409: {Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonRequestInProgress},
	410: {Class: outcome.Rejected, Follow: outcome.FollowDisable, Reason: outcome.ReasonEndpointGone},
	// Same draft: the key was already used with a different payload.
	422: {Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: outcome.ReasonIdempotencyKeyConflict},
	425: {Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: outcome.ReasonTooEarly},
	429: {Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: outcome.ReasonRateLimited},
	503: {Class: outcome.Ambiguous, Follow: outcome.FollowRetry, Reason: outcome.ReasonUnavailable},
}

// retryAfterOverrides holds the status codes that are a definite rejection only with Retry-After, which shows that the
// server did not process the request and expects a retry. Without the header, the status may come from a gateway:
// Envoy, Istio and hosting platforms' routers also return it after forwarding the request.
var retryAfterOverrides = map[int]outcome.Result{
	408: {Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: outcome.ReasonRequestTimeout},
	503: {Class: outcome.Rejected, Follow: outcome.FollowRetry, Reason: outcome.ReasonUnavailable},
}
