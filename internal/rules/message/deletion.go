// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package message

import (
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// causeDeleted is the Data.Cause of the event that closes the ticket of a deleted item.
const causeDeleted = "Deleted"

// NewItemEvent returns an event with only what NewDeletionEvent needs of an item. It omits the due time, which would be out of
// date by then.
func NewItemEvent(item *v1alpha1.WorkItem, cluster string) Event {
	return Event{Data: Data{
		Title:       toValidUTF8(item.Spec.Title),
		Description: toValidUTF8(item.Spec.Description),
		Assignee:    toValidUTF8(item.Spec.Assignee),
		Priority:    string(item.Spec.Priority),
		Links:       convertLinks(item),
		Entry:       item.Labels[v1alpha1.LabelEntry],
		Cluster:     cluster,
	}}
}

// NewDeletionEvent returns the event with which a deletion resolve closes a ticket. item is the Data of NewItemEvent. The reason
// is Cancelled, so that expressions need no case of their own for a deletion.
func NewDeletionEvent(ob *v1alpha1.NotificationOutbox, item Data, at time.Time) Event {
	ref := ob.Spec.WorkItemRef
	return Event{
		SpecVersion:     "1.0",
		ID:              ob.Spec.IdempotencyKey,
		Source:          "/namespaces/" + ob.Namespace + "/workitems/" + ref.Name,
		Type:            TypeCleared,
		Subject:         ref.Name,
		Time:            at.UTC().Format(time.RFC3339),
		DataContentType: "application/json",
		Data: Data{
			Namespace:     ob.Namespace,
			Name:          ref.Name,
			UID:           string(ref.UID),
			Title:         item.Title,
			Description:   item.Description,
			Assignee:      item.Assignee,
			Priority:      item.Priority,
			Links:         item.Links,
			Entry:         item.Entry,
			Cluster:       item.Cluster,
			Transition:    string(v1alpha1.TransitionCleared),
			Occurrence:    ob.Spec.Occurrence,
			Reason:        string(v1alpha1.ClearCancelled),
			Cause:         causeDeleted,
			DeadlineEnded: true,
			ShortID:       ShortID(ob.Spec.IdempotencyKey),
		},
	}
}
