// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ticket

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// rateLimitDelay is how long GitHub asks clients to wait if it sends no Retry-After.
const rateLimitDelay = time.Minute

// classifyStatus classifies what any request to a tracker can get. GitHub responds with 403 for causes that have nothing to do
// with the credential, and names them only in the body.
func classifyStatus(response httpcall.Response) outcome.Result {
	result := httpcall.ClassifyByStatus(response)
	isForbidden := response.Status == http.StatusForbidden
	text := strings.ToLower(string(response.Body))
	if isForbidden && (response.RetryAfter > 0 || strings.Contains(text, "rate limit")) {
		result.Follow = outcome.FollowRetry
		result.Reason = outcome.ReasonRateLimited
		result.RetryAfter = cmp.Or(response.RetryAfter, rateLimitDelay)
		return result
	}
	if response.Status == http.StatusLocked || (isForbidden && strings.Contains(text, "archived")) {
		result.Follow = outcome.FollowPause
		result.Reason = outcome.ReasonForbidden
		result.Message += " (the repository is archived: unarchive it, or give the provider the URL of another one)"
		result.HasAdvice = true
	}
	if response.Status == http.StatusGone && strings.Contains(text, "disabled") {
		return newRepositoryNotFound(response.Status, "enable the repository's issues")
	}
	return result
}

// newRepositoryNotFound pauses the provider. Even a 410 does not disable it, because the fix is often in the tracker.
func newRepositoryNotFound(status int, advice string) outcome.Result {
	result := httpcall.FromStatus(http.StatusNotFound)
	result.HTTPStatus = status
	result.Message = outcome.StatusMessage(status) + " (" + advice + ")"
	result.HasAdvice = true
	return result
}

// classifyRepository classifies a response from the provider's own URL.
func (s *Sender) classifyRepository(response httpcall.Response) outcome.Result {
	result := classifyStatus(response)
	if result.HasAdvice {
		return result
	}
	if response.Status == http.StatusNotFound || response.Status == http.StatusGone {
		result = newRepositoryNotFound(response.Status, "check the URL, and that the token has access to the repository and its issues")
	}
	if result.Follow == outcome.FollowPause {
		result.Message += s.browserURLHint()
	}
	return result
}

func (s *Sender) browserURLHint() string {
	if s.apiURL == "" {
		return ""
	}
	return "; if the URL is from a browser, use the API URL " + s.apiURL
}

func (s *Sender) newWrongURL(status int) outcome.Result {
	result := newRepositoryNotFound(status, "the provider needs the API URL of the repository's issues, which usually ends in /issues")
	result.Message += s.browserURLHint()
	return result
}

func isWebPage(response httpcall.Response) bool {
	return strings.HasPrefix(http.DetectContentType(response.Body), "text/html")
}

func (s *Sender) classifyProbe(response httpcall.Response) outcome.Result {
	result := s.classifyRepository(response)
	if result.Class == outcome.Accepted && isWebPage(response) {
		return s.newWrongURL(response.Status)
	}
	return result
}

// rejectsURL reports whether a response to a creation shows that the URL creates no tickets, whatever their content.
func (s *Sender) rejectsURL(response httpcall.Response) bool {
	switch response.Status {
	case http.StatusMethodNotAllowed:
		return true
	case http.StatusBadRequest, http.StatusUnprocessableEntity:
		return s.apiURL != "" && isWebPage(response) // A web form rejects a request without its CSRF token.
	}
	return false
}

func (s *Sender) classifyCreation(response httpcall.Response) outcome.Result {
	if s.rejectsURL(response) {
		return s.newWrongURL(response.Status)
	}
	result := s.classifyRepository(response)
	if result.Class != outcome.Accepted {
		return result
	}
	id := readScalar(httpcall.ParseMembers(response.Body)[s.cfg.IDField])
	// A receipt is stored and printed, so it must not echo a credential.
	if idPattern.MatchString(id) && s.Client.Redactor().RedactSecrets(id) == id {
		result.Receipt = s.newReceipt(id)
		result.TicketIdentity = s.readIdentity(response.Body).format()
		result.Message += " and created the ticket " + id
		return result
	}
	// Each retry, and each later notification, would probably create another ticket.
	result.Class = outcome.Ambiguous
	result.Follow = outcome.FollowHold
	result.Reason = outcome.ReasonUnclearAnswer
	result.Message += " without a ticket ID in the field " + s.cfg.IDField + "; check spec.ticket.idField" + s.browserURLHint()
	return result
}

func (s *Sender) classifyUpdate(response httpcall.Response, id string) outcome.Result {
	result := classifyStatus(response)
	if result.HasAdvice {
		return result
	}
	if isMissing(result) {
		return newTicketNotFound(response.Status, id)
	}
	if result.Class == outcome.Accepted {
		result.Receipt = s.newReceipt(id)
		result.Message += " and updated the ticket " + id + " without a comment"
	}
	if response.Status == http.StatusMethodNotAllowed {
		result.Message += "; check spec.ticket.updateMethod"
	}
	return result
}

// isMissing reports whether a request for one ticket has found none at its URL.
func isMissing(result outcome.Result) bool {
	return slices.Contains([]string{outcome.ReasonEndpointNotFound, outcome.ReasonEndpointGone, outcome.ReasonRedirected}, result.Reason)
}

func newTicketNotFound(status int, id string) outcome.Result {
	result := httpcall.FromStatus(status)
	result.Follow = outcome.FollowDeadLetter
	result.Reason = outcome.ReasonTicketNotFound
	result.Message += " for the ticket " + id + ", which may have been deleted or moved; if it has not, " +
		"check spec.ticket.idField, spec.ticket.updateMethod and the access of the token"
	return result
}

// replicationTime is how long a tracker may not find a ticket that it has created. GitHub's replicas lag by seconds.
const replicationTime = time.Minute

// isAwaitingReplication reports whether a request for a ticket may have failed only because that is new.
func isAwaitingReplication(result outcome.Result, msg delivery.Message) bool {
	isNotFound := result.HTTPStatus == http.StatusNotFound && result.Follow == outcome.FollowDeadLetter
	return isNotFound && !msg.TicketTime.IsZero() && msg.Time.Before(msg.TicketTime.Add(replicationTime))
}

func newTicketNotReady(failure outcome.Result, id string) outcome.Result {
	failure.Follow = outcome.FollowRetry
	failure.Reason = outcome.ReasonTicketNotReady
	failure.Message = outcome.StatusMessage(failure.HTTPStatus) + " for the ticket " + id + ", which was created less than a minute ago"
	failure.HasAdvice = true
	return failure
}

func (s *Sender) classifyComment(response httpcall.Response, id string) outcome.Result {
	result := classifyStatus(response)
	if result.Class == outcome.Accepted {
		result.Receipt = s.newReceipt(id) // With a receipt, the message does not quote the response.
		result.Message += " and added a comment to the ticket " + id
		return result
	}
	if result.HasAdvice || result.Follow == outcome.FollowRetry {
		return result
	}
	// The update has shown that the URL and the credential work, so one locked ticket must not pause the provider. If the
	// tracker rejects the comments of several notifications, the provider is paused as for any other rejection.
	result.Follow = outcome.FollowDeadLetter
	result.Reason = outcome.ReasonRefused
	result.Message += " for the comment on the ticket " + id + "; check spec.ticket.comment, and whether the ticket is locked"
	return result
}
