// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	providertypes "github.com/workitem-operator/workitem-operator/internal/notify/provider"
	"github.com/workitem-operator/workitem-operator/internal/rules/message"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// newEntry returns the entry of an outbox. Its link is unsigned, and has the same length as the signed one.
func newEntry(ob *v1alpha1.NotificationOutbox, item *v1alpha1.WorkItem, to v1alpha1.Recipient) message.Entry {
	frozen := ob.Spec.Payload.Entry
	entry := message.Entry{
		Headline: frozen.Headline, Item: ob.Namespace + "/" + ob.Spec.WorkItemRef.Name, AnswerURL: frozen.AnswerURL, Recipient: string(to),
	}
	if item != nil {
		entry.Priority = item.Spec.Priority
	}
	return entry
}

// countListable returns how many of the members, from the first, are sent in the next message. It is 1 for an ordinary
// message.
func countListable(members []outbox.Facts) int {
	provider := members[0].Provider
	grouper, _ := providertypes.GrouperOf(provider) // findGroup has checked the type.
	entries := make([]message.Entry, min(len(members), outbox.MaxGroupSize))
	for i := range entries {
		entries[i] = newEntry(members[i].Outbox, members[i].Item, outbox.CurrentRecipient(members[i]))
	}
	for n := len(entries); n >= outbox.MinGroupSize; n-- {
		if _, fits := grouper.RenderGroup(provider, message.Group{Transition: members[0].Outbox.Spec.Transition, Entries: entries[:n]}); fits {
			return n
		}
	}
	return 1
}

// sendGroup sends one message that lists the outboxes of several jobs.
func (r *Reconciler) sendGroup(ctx context.Context, req *providerRequest, jobs []*job) outcome.Result {
	msg, id := r.composeGroup(req.provider, jobs)
	for _, j := range jobs {
		j.start.Group = id
		r.observeStart(ctx, j) // Each member has its own trace, so none is propagated to the receiver.
	}
	metrics.ObserveGroupSize(req.provider.Namespace, req.provider.Name, len(jobs))
	return outbox.GroupResult(send(ctx, req.sender, msg))
}

// composeGroup returns the grouped message of some jobs and its ID. The message is never stored, because it contains the
// text and the links of several namespaces.
func (r *Reconciler) composeGroup(provider *v1alpha1.NotificationProvider, jobs []*job) (_ delivery.Message, id string) {
	grouper, _ := providertypes.GrouperOf(provider)
	first := jobs[0].message
	msg := delivery.Message{
		ContentType: first.ContentType, IsFollowUp: first.IsFollowUp, Thread: first.Thread, Recipient: grouper.Destination(first.Recipient),
		Time: first.Time,
	}
	group, keys := message.Group{Transition: jobs[0].outbox.Spec.Transition}, make([]string, len(jobs))
	for i, j := range jobs {
		entry := newEntry(j.outbox, j.item, j.start.Recipient)
		entry.AnswerURL = string(r.signLink(j.outbox, []byte(entry.AnswerURL)))
		group.Entries, keys[i] = append(group.Entries, entry), j.message.Key
		if j.message.Thread != first.Thread {
			msg.Thread = ""
		}
	}
	id = outbox.GroupID(keys)
	body, _ := grouper.RenderGroup(provider, group) // It has no more entries than countListable allowed.
	msg.Key, msg.Body = "group:"+id, []byte(body)
	return msg, id
}
