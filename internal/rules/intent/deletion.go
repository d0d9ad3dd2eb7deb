// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// deletionPrefix starts the Identity.Detail of a deletion resolve. Any other Cleared has a sequence number there.
const deletionPrefix = "deletion-"

// DeletionIdentity returns the identity of a deletion resolve: the outbox that resolves an incident after the item is
// deleted. A restore gives the item a new UID, but keeps the incident key. The identity therefore uses the UID from the
// incident key, and is the same before and after a restore.
func DeletionIdentity(itemName, incidentKey string, occurrence int32, provider string) Identity {
	sum := sha256.Sum256([]byte(incidentKey))
	return Identity{
		WorkItemName: itemName, WorkItemUID: UIDOfKey(incidentKey), Transition: v1alpha1.TransitionCleared,
		Detail: deletionPrefix + hex.EncodeToString(sum[:6]), Occurrence: occurrence, Provider: provider,
	}
}

// IsDeletionKey reports whether an idempotency key is that of a deletion resolve.
func IsDeletionKey(key string) bool {
	return strings.HasPrefix(parseDetail(key, v1alpha1.TransitionCleared), deletionPrefix)
}

// Incident is what an item's committed status records about one incident.
type Incident struct {
	// Triggers are the notifications that open or repeat the incident, oldest first. The list is empty if the item does
	// not track the incident.
	Triggers []*v1alpha1.Intent
	// NeedsDeletionResolve is true if deleting the item could leave the incident open: the incident may be open now, or a
	// trigger can open it without another write of the item's status.
	NeedsDeletionResolve bool
	// UnconfirmedRequest is set only for a key with IsUnconfirmedTicketKey, and only if the request is known.
	UnconfirmedRequest *v1alpha1.UnconfirmedRequest
}

// FindIncident returns the triggers of the incident with this key, and whether deleting the item could leave the incident
// open. The intents are read oldest first, because a trigger that comes after a resolve opens the incident again.
func FindIncident(item *v1alpha1.WorkItem, key string) Incident {
	if IsTicketKey(key) {
		return findTicket(item, key)
	}
	var triggers []*v1alpha1.Intent
	// Both flags are needed. Once the item is completed, for example, a sent trigger no longer sets mayBeOpen. Its Cleared
	// then sets awaitsResolve until it is delivered.
	var mayBeOpen, awaitsResolve bool
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		switch {
		case !IsFollowUp(in.Transition) && IncidentKey(in) == key:
			triggers = append(triggers, in)
			if mayOpenIncident(item, in) {
				mayBeOpen = true
			}
		case clearsAny(in, triggers):
			if MayLeaveIncidentOpen(in) {
				awaitsResolve = true
			}
			if in.Phase == v1alpha1.NotificationSent || in.Reason == v1alpha1.ReasonAbandoned {
				mayBeOpen = false // The incident is resolved, or a user has decided that the operator must not resolve it.
			}
		}
	}
	if mayBeOpen && isCreationDenied(item, triggers) {
		// No trigger has an outbox, so the incident is not open yet. If a ResourceQuota denies the outboxes, a deletion
		// resolve could use up the quota that the trigger needs.
		mayBeOpen = false
	}
	return Incident{Triggers: triggers, NeedsDeletionResolve: awaitsResolve || mayBeOpen}
}

// clearsAny reports whether an intent is a Cleared that refers to one of the triggers.
func clearsAny(in *v1alpha1.Intent, triggers []*v1alpha1.Intent) bool {
	if in.Transition != v1alpha1.TransitionCleared {
		return false
	}
	return slices.ContainsFunc(triggers, func(trigger *v1alpha1.Intent) bool { return RefersTo(in, trigger) })
}

// mayOpenIncident reports whether a trigger may have opened its incident, or can still open it without another write of
// the item's status. A trigger that has finished and is out of date is ignored: the item then has a Cleared intent if the
// incident needs a resolve, and FindIncident checks that intent instead.
func mayOpenIncident(item *v1alpha1.WorkItem, trigger *v1alpha1.Intent) bool {
	if IsPending(trigger.Phase) {
		return true
	}
	if !Applies(item, trigger) {
		// The trigger is out of date, for example because the item was completed.
		return false
	}
	if IsCopied(trigger) {
		return false // The item is a restored copy, and the incident belongs to the original.
	}
	if trigger.IncidentKey == "" {
		// A format without incident keys records no ambiguous attempts either, so the trigger may have arrived.
		return true
	}
	// A trigger that was sent has opened the incident. An unsent trigger can still open it through a revival or a replay.
	// Only an unsent trigger that a later notification has replaced can do neither.
	wasReplacedUnsent := trigger.Reason == v1alpha1.ReasonOutdated && WasNeverSent(trigger)
	return !wasReplacedUnsent
}

// isCreationDenied reports whether none of the triggers has an outbox, and the API server denies the creation of the
// item's outboxes. A trigger without an outbox cannot be sent, so it cannot open its incident.
func isCreationDenied(item *v1alpha1.WorkItem, triggers []*v1alpha1.Intent) bool {
	ready := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionReady)
	if ready == nil || ready.Reason != v1alpha1.ReasonOutboxRefused {
		return false
	}
	// Every intent starts in the phase Recorded. An intent in any other phase may have an outbox.
	mayHaveOutbox := func(in *v1alpha1.Intent) bool { return in.Phase != v1alpha1.NotificationRecorded }
	return !slices.ContainsFunc(triggers, mayHaveOutbox)
}
