// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	// ticketProvider is the recorded provider of the type Ticket that adds no comments.
	ticketProvider = "tickets"
	// commentingProvider is the one that does.
	commentingProvider = "commenting"
	// editingProvider is the recorded Slack provider that edits its messages.
	editingProvider = "editing"
)

// createUpdatingProviders creates ticketProvider and editingProvider.
func (r *recorder) createUpdatingProviders() {
	r.T.Helper()
	r.Create(&v1alpha1.NotificationProvider{
		Namespace: r.Namespace, Name: ticketProvider,
		Spec: v1alpha1.NotificationProviderSpec{
			Type: v1alpha1.ProviderTicket, OnEnd: v1alpha1.EndNotify, OnAcknowledge: v1alpha1.AcknowledgeNotify, OnAmbiguous: v1alpha1.AmbiguousHold,
			Ticket: &v1alpha1.TicketProvider{
				URL: r.services.endpoints[ticketProvider].URL(), IDField: "number",
				Body: "{'title': event.data.headline, 'state': event.data.transition == 'Cleared' ? 'closed' : 'open'}",
			},
		},
	})
	r.Create(&v1alpha1.NotificationProvider{
		Namespace: r.Namespace, Name: editingProvider,
		Spec: v1alpha1.NotificationProviderSpec{Type: v1alpha1.ProviderSlack, Slack: &v1alpha1.SlackProvider{
			TokenFrom: &v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: "services", Key: "token"}},
			Channel:   "#ops", APIURL: r.services.slackAPI, FollowUps: v1alpha1.SlackFollowUpsEdit,
		}},
	})
}

// recordTicketsAndEdits leaves items that have a ticket and an editable Slack message in each state. Their titles
// are their names. It ends with both providers suspended.
func (r *recorder) recordTicketsAndEdits() {
	r.T.Helper()
	r.createUpdatingProviders()
	providers := []string{ticketProvider, editingProvider}
	create := func(name string, providers ...string) {
		r.Item(name, wrappers.Notify(providers...), func(item *v1alpha1.WorkItem) { item.Spec.Title = name })
	}
	for _, name := range []string{
		"tracked-open", "tracked-acknowledged", "tracked-completed", "tracked-renewed", "tracked-closing", "tracked-deleted",
	} {
		create(name, providers...)
		r.AwaitReported(name, v1alpha1.NotificationSent, len(providers))
	}
	r.actOn("tracked-acknowledged", "ack")
	r.actOn("tracked-completed", "complete")
	r.actOn("tracked-renewed", "complete", "--next="+formatDateIn(365*day))
	for _, provider := range providers {
		r.AwaitIntent("tracked-acknowledged", provider, v1alpha1.TransitionAcknowledged, v1alpha1.NotificationSent)
		r.AwaitIntent("tracked-completed", provider, v1alpha1.TransitionCleared, v1alpha1.NotificationSent)
		r.AwaitIntent("tracked-renewed", provider, v1alpha1.TransitionCleared, v1alpha1.NotificationSent)
	}

	creations := r.services.endpoints[ticketProvider]
	creations.SetScript(func(call deliverytest.Call) deliverytest.Response {
		response := r.services.tracker.create(call)
		response.Drop = true
		return response
	})
	create("tracked-held", ticketProvider)
	r.AwaitReported("tracked-held", v1alpha1.NotificationHeld, 1)
	creations.SetScript(r.services.tracker.create)

	for _, provider := range providers {
		r.suspendProvider(provider)
	}
	create("tracked-pending", providers...)
	r.actOn("tracked-closing", "complete")
	for _, provider := range providers {
		r.OutboxOf("tracked-pending", provider)
		r.AwaitIntent("tracked-closing", provider, v1alpha1.TransitionCleared, v1alpha1.NotificationPending)
		r.OutboxOf("tracked-closing", provider)
	}
}

// deleteTrackedItem leaves an outbox that has yet to close the ticket of a deleted item. ticketProvider must be suspended.
func (r *recorder) deleteTrackedItem() {
	r.T.Helper()
	const name = "tracked-deleted"
	closing := awaitDormantOutbox(r.Env, name)
	r.deleteItem(name)
	r.EventuallyOutbox(closing, "is activated", framework.Soon, isActiveResolve)
}

// recordComments leaves tickets with sent and pending comments, and an item with a ticket for each of two deadlines. It ends
// with commentingProvider suspended.
func (r *recorder) recordComments() {
	r.T.Helper()
	tt := ticketTest{Env: r.Env, services: r.services}
	r.Create(&v1alpha1.NotificationProvider{
		Namespace: r.Namespace, Name: commentingProvider,
		Spec: tt.sampleSpec(commentingProvider),
	})
	for _, name := range []string{"commented-snoozed", "commented-completed", "commented-renewed", "commented-closing"} {
		r.Item(name, wrappers.Notify(commentingProvider), func(item *v1alpha1.WorkItem) { item.Spec.Title = name })
		tt.wantTickets(name, "open")
	}
	r.runPlugin("snooze", "commented-snoozed", "--for=1d")
	tt.wantTickets("commented-snoozed", "open snoozed")
	r.runPlugin("complete", "commented-completed")
	tt.wantTickets("commented-completed", "closed completed")
	r.runPlugin("complete", "commented-renewed", "--next="+formatDateIn(300*day))
	tt.wantTickets("commented-renewed", "closed completed")
	r.ChangeItem("commented-renewed", remindNow)
	tt.wantTickets("commented-renewed", "closed completed", "open")

	r.suspendProvider(commentingProvider)
	r.actOn("commented-closing", "complete")
	r.AwaitIntent("commented-closing", commentingProvider, v1alpha1.TransitionCleared, v1alpha1.NotificationPending)
	r.OutboxOf("commented-closing", commentingProvider)
}
