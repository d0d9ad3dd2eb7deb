// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package ticket

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"strings"

	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// idPattern keeps an ID from changing anything but the last segment of a URL.
var idPattern = regexp.MustCompile(`^[-_a-zA-Z0-9]{1,128}$`)

// Sender creates and updates the tickets at one URL. It is safe for concurrent use.
type Sender struct {
	httpcall.Sender
	idField string
	// suffix ends every receipt and identifies the URL. At another URL, the same ID belongs to an unrelated ticket.
	suffix string
}

// New returns a Sender that builds on the requests of base. updateMethod defaults to PATCH.
func New(base httpcall.Sender, idField, updateMethod string) *Sender {
	sum := sha256.Sum256([]byte(base.Client.Location()))
	s := &Sender{idField: idField, suffix: fmt.Sprintf("@%x", sum[:4])}
	buildRequest := func(msg delivery.Message) (httpcall.Request, error) {
		req, err := base.Request(msg)
		id, isUpdate := s.parseReceipt(msg.Thread)
		if msg.IsFollowUp && !isUpdate {
			return req, errors.New("no ticket is known at the provider's URL; if the URL changed by mistake, restore it and replay; " +
				"otherwise update or close the ticket by hand")
		}
		if msg.IsFollowUp && msg.IsFallback {
			// The fallback body has only a title. The tracker would accept it and leave the ticket open.
			return req, errors.New("spec.ticket.body failed for this notification; update the ticket " + id + " by hand")
		}
		if isUpdate {
			req.Method = cmp.Or(updateMethod, http.MethodPatch)
			req.Path = id
		}
		return req, err
	}
	s.Sender = httpcall.Sender{Client: base.Client, Request: buildRequest, Classify: s.classifyCreation}
	return s
}

func (s *Sender) parseReceipt(receipt string) (id string, ok bool) {
	id, ok = strings.CutSuffix(receipt, s.suffix)
	return id, ok && idPattern.MatchString(id)
}

// CanUpdate implements delivery.Updater.
func (s *Sender) CanUpdate(receipt string) bool {
	_, ok := s.parseReceipt(receipt)
	return ok
}

// Send implements delivery.Sender.
func (s *Sender) Send(ctx context.Context, msg delivery.Message) outcome.Result {
	id, isUpdate := s.parseReceipt(msg.Thread)
	sender := s.Sender
	if isUpdate {
		sender.Classify = func(response httpcall.Response) outcome.Result { return s.classifyUpdate(response, id) }
	}
	result := sender.Send(ctx, msg)
	result.IsIdempotent = isUpdate
	return result
}

func (s *Sender) classifyCreation(response httpcall.Response) outcome.Result {
	result := httpcall.ClassifyByStatus(response)
	if result.Class != outcome.Accepted {
		return result
	}
	var id string
	switch value := httpcall.ParseMembers(response.Body)[s.idField].(type) {
	case json.Number:
		id = value.String()
	case string:
		id = value
	}
	// A receipt is stored and printed, so it must not echo a credential.
	if idPattern.MatchString(id) && s.Client.Redactor().RedactSecrets(id) == id {
		result.Receipt = id + s.suffix
		result.Message += " and created the ticket " + id
		return result
	}
	// Each retry, and each later notification, would probably create another ticket.
	result.Class = outcome.Ambiguous
	result.Follow = outcome.FollowHold
	result.Reason = outcome.ReasonUnclearAnswer
	result.Message += " without a ticket ID in the field " + s.idField + "; check spec.ticket.idField"
	return result
}

func (s *Sender) classifyUpdate(response httpcall.Response, id string) outcome.Result {
	result := httpcall.ClassifyByStatus(response)
	switch result.Reason {
	case outcome.ReasonAccepted:
		result.Receipt = id + s.suffix
		result.Message += " and updated the ticket " + id
	case outcome.ReasonEndpointNotFound, outcome.ReasonEndpointGone, outcome.ReasonRedirected:
		result.Follow = outcome.FollowDeadLetter
		result.Reason = outcome.ReasonTicketNotFound
		result.Message += " for the ticket " + id + ", which may have been deleted or moved; if it has not, " +
			"check spec.ticket.idField, spec.ticket.updateMethod and the access of the token"
	}
	if response.Status == http.StatusMethodNotAllowed {
		result.Message += "; check spec.ticket.updateMethod"
	}
	return result
}
