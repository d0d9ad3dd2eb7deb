// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ticket

import (
	"context"
	"encoding/json"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// minCutLength is less than what the client reads of a body. An incomplete body that is shorter has stalled.
const minCutLength = 4096

// maxTicketBytes is how much of a ticket is read. GitLab puts moved_to_id after the description, which can have 1 MiB before escaping.
const maxTicketBytes = 4 << 20

// identity has the digests of two fields that GitHub, GitLab and Gitea never change, even if the repository is renamed. The ID
// alone starts again at 1 on a new server. A digest is empty if the tracker lacks the field, or if it follows a description
// that is too long to be read.
type identity struct{ id, creationTime string }

func parseIdentity(stored string) identity {
	id, creationTime, _ := strings.Cut(stored, ".")
	return identity{id: id, creationTime: creationTime}
}

// format returns the value for status.ticketIdentity.
func (i identity) format() string {
	if i == (identity{}) {
		return ""
	}
	return i.id + "." + i.creationTime
}

// differsFrom compares the fields that both identities have.
func (i identity) differsFrom(other identity) bool {
	differ := func(a, b string) bool { return a != "" && b != "" && a != b }
	return differ(i.id, other.id) || differ(i.creationTime, other.creationTime)
}

// readIdentity returns the identity of the ticket in a response.
func (s *Sender) readIdentity(body []byte) identity {
	members := httpcall.ParseMembers(body)
	var found identity
	// If the field is part of the URL, every ticket at that URL has the same value.
	if id := readScalar(members["id"]); id != "" && s.cfg.IDField != "id" {
		found.id = digest(id)
	}
	// The text changes with the server's time zone, and a database may drop the fraction of a second.
	if created, err := time.Parse(time.RFC3339, readScalar(members["created_at"])); err == nil {
		found.creationTime = digest(strconv.FormatInt(created.Unix(), 10))
	}
	return found
}

// wasMoved reports whether a response shows what GitLab leaves behind of a moved ticket: a closed one that names its copy.
func wasMoved(body []byte) bool { return readScalar(httpcall.ParseMembers(body)["moved_to_id"]) != "" }

// readScalar returns the text of a JSON number or string, and "" for any other value.
func readScalar(value any) string {
	switch value := value.(type) {
	case json.Number:
		return value.String()
	case string:
		return value
	}
	return ""
}

// canRead reports whether a new ticket can be read. Once one could be, the sender takes that for granted.
func (s *Sender) canRead(ctx context.Context, msg delivery.Message, receipt string) bool {
	if s.hasReadTicket.Load() {
		return true
	}
	id, _ := s.parseReceipt(receipt)
	if s.read(ctx, msg, id, identity{}).Class != outcome.Accepted {
		return false
	}
	s.hasReadTicket.Store(true)
	return true
}

// read returns an accepted result if a ticket can be read, and is not known to differ from own.
func (s *Sender) read(ctx context.Context, msg delivery.Message, id string, own identity) outcome.Result {
	msg.Key += ":check" // A gateway that stores keys would take the write for a retry of this request.
	msg.Body = nil
	classify := func(response httpcall.Response) outcome.Result { return s.classifyCheck(response, id, own) }
	return s.request(ctx, http.MethodGet, id, msg, classify)
}

// checkIdentity reads a ticket before its update. If the update may be sent, the result is accepted, and has the ticket's identity
// from now on. Otherwise it is the result of the attempt.
func (s *Sender) checkIdentity(ctx context.Context, msg delivery.Message, id string) outcome.Result {
	unchecked := outcome.Result{Class: outcome.Accepted, TicketIdentity: msg.TicketIdentity}
	if msg.TicketIdentity == "" {
		return unchecked
	}
	stored, mayBeWriteOnly := strings.CutSuffix(msg.TicketIdentity, outcome.UnreadSuffix)
	result := s.read(ctx, msg, id, parseIdentity(stored))
	if result.Class == outcome.Accepted {
		if result.TicketIdentity == "" {
			return unchecked // The response is no ticket, for example a gateway's maintenance page.
		}
		return outcome.Result{Class: outcome.Accepted, TicketIdentity: stored}
	}
	wasRead := httpcall.FromStatus(result.HTTPStatus).Class == outcome.Accepted
	isReadRejected := !wasRead && result.Follow != outcome.FollowRetry
	if mayBeWriteOnly && isReadRejected {
		return unchecked
	}
	result.Receipt = ""
	return result
}

// classifyCheck returns an accepted result, with the identity in the response, if the update may be sent.
func (s *Sender) classifyCheck(response httpcall.Response, id string, own identity) outcome.Result {
	result := classifyStatus(response)
	if result.Class != outcome.Accepted {
		return classifyUnread(result, id)
	}
	found := s.readIdentity(response.Body)
	result.TicketIdentity = found.format()
	hasStalled := !response.IsComplete && len(response.Body) < minCutLength
	if found.differsFrom(own) {
		result = newOtherTicket(response.Status, id)
	} else if wasMoved(response.Body) {
		result = newMovedTicket(response.Status, id)
	} else if hasStalled && found != own {
		result = outcome.NotSent(outcome.ReasonTimeout, "the response stalled while the ticket "+id+" was read")
	}
	result.Receipt = s.newReceipt(id) // With a receipt, the message does not quote the ticket, which may be a stranger's.
	return result
}

// classifyUnread returns the result of an attempt that ends because its ticket could not be read. The ticket may be a stranger's,
// so it is not updated even if the tracker would allow that.
func classifyUnread(failure outcome.Result, id string) outcome.Result {
	if failure.HasAdvice {
		return failure
	}
	if isMissing(failure) {
		return newTicketNotFound(failure.HTTPStatus, id)
	}
	if failure.HTTPStatus == http.StatusNotImplemented {
		failure.Class = outcome.Rejected
		failure.Follow = outcome.FollowDeadLetter
		failure.Reason = outcome.ReasonRefused
	}
	if failure.Follow != outcome.FollowRetry {
		failure.Message += " when the ticket " + id + " was read before its update; check that the token is valid, " +
			"and that it and any gateway allow GET requests for tickets"
		failure.HasAdvice = true
	}
	return failure
}

func newOtherTicket(status int, id string) outcome.Result {
	return outcome.Result{
		Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: outcome.ReasonTicketMismatch, HTTPStatus: status, HasAdvice: true,
		Message: "the ticket " + id + " at the provider's URL is not the one that the operator created; if the repository was renamed, " +
			"set spec.ticket.url and previousURLs, and replay; otherwise update or close the original ticket by hand",
	}
}

func newMovedTicket(status int, id string) outcome.Result {
	return outcome.Result{
		Class: outcome.Rejected, Follow: outcome.FollowDeadLetter, Reason: outcome.ReasonTicketNotFound, HTTPStatus: status, HasAdvice: true,
		Message: "the ticket " + id + " was moved to another project; update or close it there by hand",
	}
}
