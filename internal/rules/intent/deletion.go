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

// DeletionIdentity returns the identity of a deletion resolve: the outbox that resolves an incident after its item is
// deleted. The item's UID is taken from the incident key, so the identity stays the same when a restore changes that UID.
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
	// Triggers are the notifications that open or repeat it, oldest first. There are none if the item does not track it.
	Triggers []*v1alpha1.Intent
	// NeedsDeletionResolve is true if the incident may be open now, or may be opened without another status write.
	NeedsDeletionResolve bool
}

// FindIncident returns what an item records about the incident with this key. It reads the intents oldest first, because
// a resolve closes only what the triggers before it have opened.
func FindIncident(item *v1alpha1.WorkItem, key string) Incident {
	var triggers []*v1alpha1.Intent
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
		mayBeOpen = false // A deletion resolve could use up the ResourceQuota that the trigger is waiting for.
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

// mayOpenIncident reports whether a trigger may have opened its incident, or can do so without another status write.
func mayOpenIncident(item *v1alpha1.WorkItem, trigger *v1alpha1.Intent) bool {
	if IsPending(trigger.Phase) {
		return true
	}
	if !Applies(item, trigger) {
		return false // If its incident needs a resolve, that has an intent of its own, which FindIncident checks.
	}
	if IsCopied(trigger) {
		return false // The incident belongs to the original item.
	}
	if trigger.IncidentKey == "" {
		return true // Older versions record neither the key nor an ambiguous attempt, so it may have arrived.
	}
	// Even a trigger that never arrived can still be revived or replayed, unless a later one has replaced it.
	wasReplacedUnsent := trigger.Reason == v1alpha1.ReasonOutdated && WasNeverSent(trigger)
	return !wasReplacedUnsent
}

// isCreationDenied reports whether the API server denies the creation of the item's outboxes, and the status shows no
// outbox for any of the triggers. They cannot open their incident until that changes.
func isCreationDenied(item *v1alpha1.WorkItem, triggers []*v1alpha1.Intent) bool {
	ready := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionReady)
	if ready == nil || ready.Reason != v1alpha1.ReasonOutboxRefused {
		return false
	}
	mayHaveOutbox := func(in *v1alpha1.Intent) bool { return in.Phase != v1alpha1.NotificationRecorded }
	return !slices.ContainsFunc(triggers, mayHaveOutbox)
}
