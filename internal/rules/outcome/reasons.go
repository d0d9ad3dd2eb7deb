// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

// Reasons for a response, with their HTTP statuses. Other protocols map their responses to the same reasons.
const (
	// ReasonAccepted is any 2xx.
	ReasonAccepted = "Accepted"
	// ReasonRedirected is any 3xx. Redirects are not followed, so the provider's URL has to be fixed.
	ReasonRedirected = "Redirected"
	// ReasonRefused is 400, 405, 413 and every other 4xx without a reason of its own: the provider rejects this
	// request.
	ReasonRefused = "Refused"
	// ReasonUnauthorized is 401: the credentials are missing or wrong.
	ReasonUnauthorized = "Unauthorized"
	// ReasonForbidden is 403: the credentials lack permission.
	ReasonForbidden = "Forbidden"
	// ReasonEndpointNotFound is 404: there is no endpoint at this URL.
	ReasonEndpointNotFound = "EndpointNotFound"
	// ReasonRequestTimeout is 408: the provider or a gateway timed out. Only a Retry-After makes it certain that the
	// request was not processed.
	ReasonRequestTimeout = "RequestTimeout"
	// ReasonRequestInProgress is 409: an earlier request with the same idempotency key has not finished.
	ReasonRequestInProgress = "RequestInProgress"
	// ReasonEndpointGone is 410: the receiver accepts no more requests.
	ReasonEndpointGone = "EndpointGone"
	// ReasonIdempotencyKeyConflict is 422 from a webhook that stores keys in the IETF dialect: it has the key with another payload.
	ReasonIdempotencyKeyConflict = "IdempotencyKeyConflict"
	// ReasonTooEarly is 425: the provider does not process a request that might be a replay of early data.
	ReasonTooEarly = "TooEarly"
	// ReasonRateLimited is 429.
	ReasonRateLimited = "RateLimited"
	// ReasonQuotaExceeded means that the sender has used up its quota at a mail server. It goes with FollowPause.
	ReasonQuotaExceeded = "QuotaExceeded"
	// ReasonUnavailable is 503. As with 408, a Retry-After makes it certain that the request was not processed.
	ReasonUnavailable = "Unavailable"
	// ReasonServerError is 500, 502, 504 and every other 5xx except 503. The request may have taken effect before the
	// failure.
	ReasonServerError = "ServerError"
	// ReasonUnclearAnswer is a status that is not a final response, such as 101, 0 or 999.
	ReasonUnclearAnswer = "UnclearAnswer"
	// ReasonRecipientsDeferred means that the server accepted the message for some recipients and reported a temporary failure for
	// others.
	ReasonRecipientsDeferred = "RecipientsDeferred"
	// ReasonPartiallyDelivered means that the message was delivered to some recipients and that the operator has stopped
	// trying the others, for example because they were rejected permanently or the retry deadline passed.
	ReasonPartiallyDelivered = "PartiallyDelivered"
	// ReasonTokenExpired means that the receiver rejected a cached OAuth2 token. The next attempt
	// uses a new one.
	ReasonTokenExpired = "TokenExpired"
	// ReasonRecipientRefused means that the provider permanently rejected the recipient that was chosen for the item's
	// assignee or namespace, or deferred it for too long.
	ReasonRecipientRefused = "RecipientRefused"
	// ReasonGroupRefused means that the provider permanently rejected a grouped message. Any member may be the cause, so
	// each is retried individually.
	ReasonGroupRefused = "GroupRefused"
	// ReasonTicketNotFound means that the ticket to update was deleted or moved. Other tickets are not affected.
	ReasonTicketNotFound = "TicketNotFound"
	// ReasonTicketNotReady means that the tracker does not find a ticket that it has only just created.
	ReasonTicketNotReady = "TicketNotReady"
	// ReasonTicketMismatch means that an unrelated ticket has the ID of the one to update, which may still be open elsewhere.
	ReasonTicketMismatch = "TicketMismatch"
)

// Reasons for a request that got no response.
const (
	// ReasonTimeout means that the request timed out. It is Rejected if nothing was written yet, and Ambiguous
	// otherwise.
	ReasonTimeout = "Timeout"
	// ReasonCancelled means that the request was cancelled for another cause than its timeout: the process shuts down,
	// or the claim is about to expire. It is Rejected or Ambiguous as for ReasonTimeout.
	ReasonCancelled = "Cancelled"
	// ReasonConnectionLost means that the connection closed, or carried an invalid response, after writing had begun.
	ReasonConnectionLost = "ConnectionLost"
	// ReasonConnectionRefused means that nothing listens at the address.
	ReasonConnectionRefused = "ConnectionRefused"
	// ReasonConnectionFailed means that connecting failed for another cause: no route, a reset, or an idle connection
	// that turned out to be closed before anything was written.
	ReasonConnectionFailed = "ConnectionFailed"
	// ReasonNameNotResolved means that the host name has no address, or that the lookup failed.
	ReasonNameNotResolved = "NameNotResolved"
	// ReasonTLSFailed means that the TLS handshake failed: the server does not speak TLS, or a certificate is missing
	// or not trusted by either side.
	ReasonTLSFailed = "TLSFailed"
	// ReasonNotProcessed means that the server received the request and reported that it did not process it: a refused
	// HTTP/2 stream.
	ReasonNotProcessed = "NotProcessed"
	// ReasonAddressForbidden means that the host resolves to a blocked address (SSRF protection).
	ReasonAddressForbidden = "AddressForbidden"
	// ReasonTokenUnavailable means that the OAuth2 token endpoint failed temporarily.
	ReasonTokenUnavailable = "TokenUnavailable"
	// ReasonKeyGone means that this message refers to an earlier one whose credential no longer exists.
	ReasonKeyGone = "KeyGone"
	// ReasonInvalidMessage means that the message cannot be encoded as a request, for example because its key has
	// characters that are invalid in a header.
	ReasonInvalidMessage = "InvalidMessage"
)

// isNoResponseReason reports whether a reason belongs to a request that got no response.
func isNoResponseReason(reason string) bool {
	switch reason {
	case ReasonTimeout, ReasonCancelled, ReasonConnectionLost, ReasonConnectionRefused, ReasonConnectionFailed,
		ReasonNameNotResolved, ReasonTLSFailed, ReasonNotProcessed, ReasonAddressForbidden, ReasonKeyGone, ReasonInvalidMessage,
		ReasonTokenUnavailable:
		return true
	}
	return false
}
