// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package simulation

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/test/simulation/oracle"
)

const trackerOrigin = "http://" + oracle.Tracker + ".invalid"

// silentTicketBody is the only expression of a provider without comments.
const silentTicketBody = `{'title': event.ticketTitle(), 'state': event.data.transition == 'Cleared' ? 'closed' : 'open'}`

// loadGiteaSample returns the provider of the shipped sample.
var loadGiteaSample = sync.OnceValues(func() (*v1alpha1.NotificationProvider, error) {
	manifest, err := os.ReadFile("../../config/samples/providers/gitea-issues.yaml")
	if err != nil {
		return nil, err
	}
	_, afterSecret, _ := strings.Cut(string(manifest), "\n---\n")
	sample := &v1alpha1.NotificationProvider{}
	return sample, yaml.UnmarshalStrict([]byte(afterSecret), sample)
})

// repository is the state of the issue tracker. The oracle derives the state of its tickets from the requests.
type repository struct {
	renames, tickets int
	// outboxes has the spec of every outbox for the tracker, by idempotency key. It shows what a request belongs to,
	// which the sample's bodies do not.
	outboxes map[string]v1alpha1.NotificationOutboxSpec
}

func (r *repository) issuesPath() string { return fmt.Sprintf("/repos/name-%d/issues", r.renames) }

// addTracker applies oracle.AddTracker or oracle.AddSilentTracker.
func (w *world) addTracker(kind oracle.Kind) error {
	sample, err := loadGiteaSample()
	if err != nil {
		return fmt.Errorf("loading the Gitea sample: %w", err)
	}
	ticket := sample.Spec.Ticket.DeepCopy()
	if kind == oracle.AddSilentTracker {
		ticket = &v1alpha1.TicketProvider{IDField: "number", Body: silentTicketBody}
	}
	ticket.URL = trackerOrigin + w.repository.issuesPath()
	ticket.URLFrom = nil
	ticket.Headers = nil

	p := newProvider(oracle.Tracker)
	p.Spec.Type = v1alpha1.ProviderTicket
	p.Spec.Webhook = nil
	p.Spec.Ticket = ticket
	p.Spec.OnEnd = sample.Spec.OnEnd
	p.Spec.OnAcknowledge = sample.Spec.OnAcknowledge
	if sample.Spec.OnAmbiguous != "" {
		p.Spec.OnAmbiguous = sample.Spec.OnAmbiguous
	}

	w.record(oracle.Action{Kind: kind})
	w.repository.outboxes = map[string]v1alpha1.NotificationOutboxSpec{}
	w.receivers[oracle.Tracker] = &receiver{}
	w.providers[oracle.Tracker] = p
	return w.store.create(p.DeepCopy())
}

// withTracker adds the tracker, if there is one, to the item and its escalation steps.
func (w *world) withTracker(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	add := func(targets *[]v1alpha1.NotifyTarget) {
		if target := (v1alpha1.NotifyTarget{ProviderName: oracle.Tracker}); w.receivers[oracle.Tracker] != nil && !slices.Contains(*targets, target) {
			*targets = append(*targets, target)
		}
	}
	add(&item.Spec.Notify)
	for i := range item.Spec.Escalations {
		add(&item.Spec.Escalations[i].Notify)
	}
	return item
}

// renameRepository makes the provider's URL redirect. The stored provider gets the new URL with the repair.
func (w *world) renameRepository() {
	w.repository.renames++
	ticket := w.providers[oracle.Tracker].Spec.Ticket
	ticket.PreviousURLs = append(ticket.PreviousURLs, v1alpha1.TicketURL(ticket.URL))
	ticket.URL = trackerOrigin + w.repository.issuesPath()
}

// observeTicketOutbox records an outbox for the tracker, and ignores any other object.
func (w *world) observeTicketOutbox(obj client.Object) {
	ob, ok := obj.(*v1alpha1.NotificationOutbox)
	if !ok || ob.Spec.ProviderName != oracle.Tracker {
		return
	}
	key := ob.Spec.IdempotencyKey
	w.repository.outboxes[key] = ob.Spec
	if ob.Status.Phase == v1alpha1.OutboxSent && !slices.Contains(w.history.SentToTracker, key) {
		w.history.SentToTracker = append(w.history.SentToTracker, key)
	}
}

// newIssueResponse returns an issue. Its ID differs from its number, so the operator checks it before each update.
func newIssueResponse(status, number int) *http.Response {
	return newResponse(status, fmt.Sprintf(`{"id":%d,"number":%d}`, 9000+number, number))
}

// readTicket responds to a GET for an existing ticket. ok is false for any other request.
func (w *world) readTicket(e *exchange) (response *http.Response, ok bool) {
	number, err := strconv.Atoi(strings.TrimPrefix(e.path, w.repository.issuesPath()+"/"))
	if e.method != http.MethodGet || err != nil || number > w.repository.tickets {
		return nil, false
	}
	if w.receivers[oracle.Tracker].fault == oracle.FailRequests {
		return newResponse(http.StatusBadGateway, ""), true
	}
	return newIssueResponse(http.StatusOK, number), true
}

// receiveTicket serves Gitea's API for issues. If shouldFail is true, a proxy replaces the response with an error.
func (w *world) receiveTicket(e *exchange, shouldFail bool) *http.Response {
	rest, isCurrentName := strings.CutPrefix(e.path, w.repository.issuesPath())
	if !isCurrentName {
		_, rest, _ = strings.Cut(e.path, "/issues")
		response := newResponse(http.StatusMovedPermanently, "")
		response.Header.Set("Location", trackerOrigin+w.repository.issuesPath()+rest)
		return response
	}
	r, ok := w.repository.parseRequest(e, rest)
	if !ok {
		return newResponse(http.StatusBadRequest, "")
	}
	fault := w.receivers[oracle.Tracker].fault
	if fault == oracle.FailRequests || (fault == oracle.FailComments && r.Operation == oracle.CommentOnTicket) {
		return newResponse(http.StatusBadGateway, "")
	}
	if r.Operation == oracle.CreateTicket {
		w.repository.tickets++
		r.Ticket = w.repository.tickets
		r.State = "open" // Gitea ignores the state of a new issue.
	}
	losesResponse := shouldFail || fault == oracle.LoseResponses
	r.IsUnconfirmed = losesResponse || e.sender.isDead
	w.history.Tickets = append(w.history.Tickets, r)
	if losesResponse {
		return newResponse(http.StatusBadGateway, "")
	}
	if r.Operation == oracle.CommentOnTicket {
		return newResponse(http.StatusCreated, `{"id":1}`)
	}
	return newIssueResponse(http.StatusCreated, r.Ticket)
}

// parseRequest decodes a request whose path continues with rest after issuesPath.
func (r *repository) parseRequest(e *exchange, rest string) (request oracle.TicketRequest, ok bool) {
	key := strings.TrimSuffix(e.key, ":comment")
	outbox, isKnown := r.outboxes[key]
	if !isKnown || json.Unmarshal(e.body, &request.TicketFields) != nil {
		return request, false
	}
	request.At = time.Now()
	request.Key = key
	request.Item = outbox.WorkItemRef.Name
	request.Transition = string(outbox.Transition)
	request.IsForDeletion = intent.IsDeletionKey(key)
	request.Committed = request.At // No transition is committed for a deletion.
	if !request.IsForDeletion {
		request.Committed = outbox.TransitionTime.Time
	}
	if rest == "" {
		request.Operation = oracle.CreateTicket
		return request, e.method == http.MethodPost && request.Title != ""
	}

	id, isComment := strings.CutSuffix(rest[1:], "/comments")
	number, err := strconv.Atoi(id)
	if err != nil || number < 1 || number > r.tickets {
		return request, false
	}
	request.Ticket = number
	if isComment {
		request.Operation = oracle.CommentOnTicket
		return request, e.method == http.MethodPost && request.Body != ""
	}
	request.Operation = oracle.UpdateTicket
	return request, e.method == http.MethodPatch
}
