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

// deletionPrefix starts the Identity.Detail of a deletion resolve. Any other Cleared has a number there.
const deletionPrefix = "deletion-"

// DeletionIdentity returns the identity of the outbox that resolves an incident after its item is deleted. It has the
// UID of the incident key, so a restore does not change it.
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

// FindIncident returns what an item records about the incident with this key.
func FindIncident(item *v1alpha1.WorkItem, key string) Incident {
	var triggers []*v1alpha1.Intent
	var mayBeOpen, awaitsResolve bool
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		isReferenced := func(trigger *v1alpha1.Intent) bool { return RefersTo(in, trigger) }
		switch {
		case !IsFollowUp(in.Transition) && IncidentKey(in) == key:
			triggers = append(triggers, in)
			if mayOpenIncident(item, in) {
				mayBeOpen = true
			}
		case in.Transition == v1alpha1.TransitionCleared && slices.ContainsFunc(triggers, isReferenced):
			if MayLeaveIncidentOpen(in) {
				awaitsResolve = true
			}
			if in.Phase == v1alpha1.NotificationSent || in.Reason == v1alpha1.ReasonAbandoned {
				mayBeOpen = false
			}
		}
	}
	if mayBeOpen && isCreationDenied(item, triggers) {
		mayBeOpen = false
	}
	return Incident{Triggers: triggers, NeedsDeletionResolve: awaitsResolve || mayBeOpen}
}

// mayOpenIncident reports whether a trigger may have opened its incident, or can do so without another status write.
func mayOpenIncident(item *v1alpha1.WorkItem, trigger *v1alpha1.Intent) bool {
	if IsPending(trigger.Phase) {
		return true
	}
	if !Applies(item, trigger) || IsCopied(trigger) {
		return false
	}
	// A trigger that never arrived can be revived or replayed for as long as it applies, unless another replaced it.
	// That is certain only with an incident key, because older versions record no ambiguous outcome.
	wasReplacedUnsent := trigger.Reason == v1alpha1.ReasonOutdated && trigger.IncidentKey != "" && WasNeverSent(trigger)
	return !wasReplacedUnsent
}

// isCreationDenied reports whether an incident cannot be opened because the API server denies the item's outboxes. Its
// deletion resolve must then not use up a quota that the trigger needs.
func isCreationDenied(item *v1alpha1.WorkItem, triggers []*v1alpha1.Intent) bool {
	ready := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionReady)
	if ready == nil || ready.Reason != v1alpha1.ReasonOutboxRefused {
		return false
	}
	mayHaveOutbox := func(in *v1alpha1.Intent) bool { return in.Phase != v1alpha1.NotificationRecorded }
	return !slices.ContainsFunc(triggers, mayHaveOutbox)
}
