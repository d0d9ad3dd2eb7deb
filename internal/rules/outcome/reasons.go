// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

// Reasons of an answer, with the HTTP status that has them. Other protocols have answers
// that mean the same.
const (
	// ReasonAccepted goes with any 2xx.
	ReasonAccepted = "Accepted"
	// ReasonRedirected goes with any 3xx: redirects are not followed, and the
	// provider's URL is to be corrected.
	ReasonRedirected = "Redirected"
	// ReasonRefused goes with 400, 405, 413 and every other 4xx that has no
	// reason of its own: the provider does not want this request.
	ReasonRefused = "Refused"
	// ReasonUnauthorized goes with 401: the credentials are missing or wrong.
	ReasonUnauthorized = "Unauthorized"
	// ReasonForbidden goes with 403: the credentials do not suffice.
	ReasonForbidden = "Forbidden"
	// ReasonEndpointNotFound goes with 404: nothing answers at this URL.
	ReasonEndpointNotFound = "EndpointNotFound"
	// ReasonRequestTimeout goes with 408: the provider, or a gateway before it,
	// gave up waiting. Only with a Retry-After it is certain that the request was
	// not processed.
	ReasonRequestTimeout = "RequestTimeout"
	// ReasonRequestInProgress goes with 409: an earlier call with the same
	// idempotency key has not ended yet.
	ReasonRequestInProgress = "RequestInProgress"
	// ReasonEndpointGone goes with 410: the receiver wants no more calls.
	ReasonEndpointGone = "EndpointGone"
	// ReasonIdempotencyKeyConflict goes with 422 from a webhook that stores keys: it knows
	// the key with another payload.
	ReasonIdempotencyKeyConflict = "IdempotencyKeyConflict"
	// ReasonTooEarly goes with 425: the provider does not process a request
	// that might be a replay of early data.
	ReasonTooEarly = "TooEarly"
	// ReasonRateLimited goes with 429.
	ReasonRateLimited = "RateLimited"
	// ReasonUnavailable goes with 503. As with 408, a Retry-After makes it certain
	// that the request was not processed.
	ReasonUnavailable = "Unavailable"
	// ReasonServerError goes with 500, 502, 504 and every other 5xx but 503:
	// the effect may have happened before the failure.
	ReasonServerError = "ServerError"
	// ReasonUnclearAnswer goes with a status that is no final answer to a
	// request, such as 101, 0 or 999.
	ReasonUnclearAnswer = "UnclearAnswer"
	// ReasonRecipientsDeferred means that some recipients have the message, and that the server
	// reported a temporary failure for others.
	ReasonRecipientsDeferred = "RecipientsDeferred"
	// ReasonPartiallyDelivered means that some recipients have the message, and that delivery to
	// the others has failed permanently.
	ReasonPartiallyDelivered = "PartiallyDelivered"
	// ReasonTokenExpired means that the receiver rejected a cached OAuth2 token. The next attempt
	// uses a new one.
	ReasonTokenExpired = "TokenExpired"
	// ReasonRecipientRefused means that the provider refused the recipient that the
	// notification has because of the item's assignee, for good.
	ReasonRecipientRefused = "RecipientRefused"
)

// Reasons of a call that got no answer.
const (
	// ReasonTimeout means that the time for the call was up. Before the
	// request was begun to be written the call is Rejected, afterwards
	// Ambiguous.
	ReasonTimeout = "Timeout"
	// ReasonCancelled means that the call was given up for any other cause
	// than its own deadline: the process stops, or the claim is running out.
	// Rejected or Ambiguous as for ReasonTimeout.
	ReasonCancelled = "Cancelled"
	// ReasonConnectionLost means that the connection ended, or carried
	// something that is no answer, after the request was begun to be written.
	ReasonConnectionLost = "ConnectionLost"
	// ReasonConnectionRefused means that nothing listens at the address.
	ReasonConnectionRefused = "ConnectionRefused"
	// ReasonConnectionFailed means that no connection came about for another
	// cause: no route, a reset while connecting, or a kept connection that
	// turned out to be closed before anything was written.
	ReasonConnectionFailed = "ConnectionFailed"
	// ReasonNameNotResolved means that the host's name has no address, or that
	// it could not be found out.
	ReasonNameNotResolved = "NameNotResolved"
	// ReasonTLSFailed means that the TLS handshake failed: no TLS at the other
	// end, or a certificate that one of the two ends does not trust or misses.
	ReasonTLSFailed = "TLSFailed"
	// ReasonNotProcessed means that the other end took the request's bytes and
	// said that it has not processed them: a refused HTTP/2 stream.
	ReasonNotProcessed = "NotProcessed"
	// ReasonAddressForbidden means that the host's address is one that
	// providers may not reach.
	ReasonAddressForbidden = "AddressForbidden"
	// ReasonTokenUnavailable means that the OAuth2 token endpoint failed temporarily.
	ReasonTokenUnavailable = "TokenUnavailable"
	// ReasonKeyGone means that the credential is gone with which the provider was told of what the
	// message refers to.
	ReasonKeyGone = "KeyGone"
	// ReasonInvalidMessage means that the message cannot be put into a
	// request, for instance because its key has characters that no header can
	// carry.
	ReasonInvalidMessage = "InvalidMessage"
)

// isNoResponseReason tells whether a reason is one of a call that got no answer.
func isNoResponseReason(reason string) bool {
	switch reason {
	case ReasonTimeout, ReasonCancelled, ReasonConnectionLost, ReasonConnectionRefused, ReasonConnectionFailed,
		ReasonNameNotResolved, ReasonTLSFailed, ReasonNotProcessed, ReasonAddressForbidden, ReasonKeyGone, ReasonInvalidMessage,
		ReasonTokenUnavailable:
		return true
	}
	return false
}
