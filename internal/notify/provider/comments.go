// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/expression"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
)

// ticketExpressions are the expressions for a ticket that already exists.
type ticketExpressions struct{ update, comment customization }

// compileTicketExpressions returns nil for a provider without comments.
func compileTicketExpressions(p *v1alpha1.NotificationProvider) (*ticketExpressions, error) {
	if !apiutil.CommentsOnTickets(p) {
		return nil, nil
	}
	update, err := customization{field: "spec.ticket.updateBody"}.compile(p.Spec.Ticket.UpdateBody, expression.Document)
	if err != nil {
		return nil, err
	}
	comment, err := customization{field: "spec.ticket.comment.body"}.compile(p.Spec.Ticket.Comment.Body, expression.Document)
	if err != nil {
		return nil, err
	}
	return &ticketExpressions{update: update, comment: comment}, nil
}

// addTo renders both bodies into a payload. Only the dispatcher can know whether they are needed.
func (t *ticketExpressions) addTo(payload *v1alpha1.Payload, p *v1alpha1.NotificationProvider, event message.Event) {
	comment, _, err := t.comment.render(event)
	if err != nil {
		t.comment.recordFailure(payload, p, err)
		comment = message.Fit(event, maxBodyBytes, func(e message.Event) string {
			return message.MustJSON(map[string]string{"body": e.TicketComment()})
		})
	}
	update, _, err := t.update.render(event)
	if err != nil {
		t.update.recordFailure(payload, p, err)
		update = renderFallbackUpdate(p, event)
	}
	payload.Ticket = &v1alpha1.TicketPayload{Update: update, Comment: comment}
}

// renderFallbackUpdate returns an update of only the title, so that a broken expression does not stop the comment. A follow-up
// gets none, because it would be reported as sent while its ticket stays open.
func renderFallbackUpdate(p *v1alpha1.NotificationProvider, event message.Event) string {
	if event.IsFollowUp() {
		return ""
	}
	body, _ := types[p.Spec.Type].Render(p, event)
	return body
}

// SilentUpdatesWarning is the message for a provider for which HasSilentUpdates is true.
const SilentUpdatesWarning = "later reminders, overdue notifications and escalations only edit the ticket, which notifies no one; " +
	"copy spec.ticket.body, updateBody and comment from the current sample for your tracker"

// HasSilentUpdates reports whether a provider updates tickets without commenting on them.
func HasSilentUpdates(p *v1alpha1.NotificationProvider) bool {
	return apiutil.TraitsOf(p.Spec.Type).HasTickets && !apiutil.CommentsOnTickets(p)
}
