// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package invariants

import (
	"slices"
	"strings"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

func isDeletionResolve(ob *v1alpha1.NotificationOutbox) bool {
	return strings.Contains(ob.Spec.IdempotencyKey, ":status:Cleared-deletion-")
}

// checkResolvedAfterDeletion checks the exception to I2. An outbox without an intent may only resolve an incident, and
// only after an item that had committed the incident's trigger was deleted.
func (c *checker) checkResolvedAfterDeletion(ob *objectHistory[*v1alpha1.NotificationOutbox]) {
	created := ob.first()
	event := parseIncidentEvent(created.obj.Spec.Payload.Body)
	closesTicket := created.obj.Spec.Payload.Format == v1alpha1.ProviderTicket
	if event.Action != actionResolve && !closesTicket {
		c.addViolation("I2", "%s was sent without an intent, and it is not a resolve", created.obj.Name)
		return
	}
	attempted := ob.last().rv
	if n := slices.IndexFunc(ob.versions, func(v version[*v1alpha1.NotificationOutbox]) bool { return v.obj.Status.Attempts > 0 }); n >= 0 {
		attempted = ob.versions[n].rv
	}
	isTrigger := func(in v1alpha1.Intent) bool {
		if closesTicket {
			return strings.Contains(in.IdempotencyKey, string(created.obj.Spec.WorkItemRef.UID)) || in.Receipt == ob.last().obj.Status.Receipt
		}
		return slices.Contains([]string{in.IncidentKey, in.PreviousKey, in.IdempotencyKey}, event.Key)
	}
	for _, item := range c.history.items {
		before, existed := item.at(attempted)
		wasDeleted := existed && (before.obj.DeletionTimestamp != nil || (item.deleted != 0 && item.deleted < attempted))
		if wasDeleted && slices.ContainsFunc(item.versions, func(v version[*v1alpha1.WorkItem]) bool {
			return v.rv < created.rv && slices.ContainsFunc(v.obj.Status.Notifications, isTrigger)
		}) {
			return
		}
	}
	c.addViolation("I2", "%s resolved the incident %s, and no item that triggered it was deleted", created.obj.Name, event.Key)
}
