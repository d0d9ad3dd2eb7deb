// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// fcd4b56 has no follow-ups. If it leads during a rolling update or after a rollback, it leaves incidents open,
// supersedes a Cleared, and drops the field that links a Cleared to its trigger. The next three functions repair that.
// Remove them when upgrades from fcd4b56 are no longer supported.

// wasLeftOpen reports whether fcd4b56 may have ended an occurrence without resolving its incident.
func wasLeftOpen(inc *incident) bool {
	if inc.provider.OpensIncidents && inc.hasOutbox {
		return true // fcd4b56 records no incident key, so only the provider and the outbox show that there is an incident.
	}
	return slices.ContainsFunc(inc.followUps, isDroppedClearing)
}

// isDroppedClearing reports whether a Cleared was superseded because of the item's state, which only fcd4b56 does.
func isDroppedClearing(in *v1alpha1.Intent) bool {
	if in.Transition != v1alpha1.TransitionCleared {
		return false
	}
	return in.Phase == v1alpha1.NotificationSuperseded && intent.IsReversible(in.Reason)
}

// restoreClearings fills in the field Cleared of each Cleared intent from which fcd4b56 has dropped it. The resolve of an
// incident gets the first trigger of its provider and occurrence that no other resolve names.
func restoreClearings(f Facts, d Decision, intents []v1alpha1.Intent) {
	isUnlinkedTrigger := func(in *v1alpha1.Intent) bool {
		if intent.IsFollowUp(in.Transition) {
			return false
		}
		return !slices.ContainsFunc(intents, func(other v1alpha1.Intent) bool {
			return other.Cleared != nil && other.Cleared.OutboxName == in.OutboxName
		})
	}
	for i := range intents {
		cleared := &intents[i]
		if cleared.Transition != v1alpha1.TransitionCleared || cleared.Cleared != nil {
			continue
		}
		cleared.Cleared = &v1alpha1.Clearing{Reason: clearReason(f.Item, d)}
		provider := f.Providers[cleared.ProviderName]
		if !provider.OpensIncidents || !provider.SendsResolved {
			continue // Only the resolve of an incident names its trigger.
		}
		first := slices.IndexFunc(intents, func(in v1alpha1.Intent) bool {
			return intent.RefersTo(cleared, &in) && isUnlinkedTrigger(&in)
		})
		if first >= 0 {
			cleared.Cleared.OutboxName = intents[first].OutboxName
		}
	}
}

// hideOvertaken removes the reason Overtaken from a pending intent. During a rolling update, 0e26efe would remove it and
// this version would add it again, in a loop. Remove this function when upgrades from 0e26efe are no longer supported.
func hideOvertaken(in *v1alpha1.Intent) {
	if intent.IsPending(in.Phase) && in.Reason == v1alpha1.ReasonOvertaken {
		in.Reason = ""
	}
}

// matchesHash reports whether the status refers to the acknowledgement with this hash. 0e26efe stored no hash, so its
// status matches any. Remove that case when objects stored by 0e26efe are no longer supported.
func matchesHash(st *v1alpha1.WorkItemStatus, hash string) bool {
	return st.AcknowledgementDigest == "" || st.AcknowledgementDigest == hash
}

// isFromOlderVersion reports whether 0e26efe or an earlier version wrote a status. An upgrade must notify no one, so callers
// do not announce what only seems new in such a status:
//   - It has no assignee, which looks like a reassignment.
//   - It does not show that the expiry of an acknowledgement was handled.
//   - It lacks the repeats that those versions skipped while an incident was unacknowledged.
//
// Remove this function and the next two when objects stored by 0e26efe are no longer supported.
func isFromOlderVersion(st *v1alpha1.WorkItemStatus) bool { return st.UID == "" }

// omitSkippedRepeats returns the targets without those whose incident is still alerting, if an older version wrote the
// status. That version skipped their repeats, and the upgrade must not catch up on them.
func omitSkippedRepeats(
	d *Decision, item *v1alpha1.WorkItem, providers Providers, targets []v1alpha1.NotifyTarget,
) []v1alpha1.NotifyTarget {
	if !isFromOlderVersion(&item.Status) {
		return targets
	}
	view := newIncidents(Facts{Item: item, Providers: providers}, *d, item.Status.Notifications)
	return slices.DeleteFunc(slices.Clone(targets), func(t v1alpha1.NotifyTarget) bool {
		return view.findAlerting(d.Occurrence, t.ProviderName) != nil
	})
}

// omitNewFields clears the fields of the desired status that an older version did not store, so that an upgrade does not
// rewrite every idle item. NextStatus uses the result only to decide whether to write. The item's next write adds them.
func omitNewFields(desired *v1alpha1.WorkItemStatus, item *v1alpha1.WorkItem) {
	if item.Status.ObservedEscalations == nil { // 3b38408 does not store it.
		desired.ObservedEscalations = nil
	}
	// An overdue or acknowledged item cannot wait, because a status without a UID hides a reassignment and the end of an
	// acknowledgement. A restored item needs the UID to adopt its status.
	needsNewFields := desired.Phase == v1alpha1.PhaseOverdue || intent.IsAcknowledged(item) || intent.IsRestored(item)
	if isFromOlderVersion(&item.Status) && !needsNewFields {
		desired.UID = ""
		desired.Assignee = ""
		if item.Status.CompletedDueTime == nil { // fcd4b56 did not store it.
			desired.CompletedDueTime = nil
		}
	}
}

// omitOlderEdits takes the targets that an edit has added to a fired step, and returns those to notify. It omits the ones
// that an older version saw and skipped, because an upgrade must notify no one.
func omitOlderEdits(d *Decision, item *v1alpha1.WorkItem, targets []v1alpha1.NotifyTarget) []v1alpha1.NotifyTarget {
	if !d.followsSpecEdits() {
		return nil // fcd4b56 started the occurrence, and ignored all edits during it.
	}
	if isEdited(item) {
		return targets
	}
	// Versions up to 3b38408 skipped the providers that already had an escalation.
	return omitNotified(d, item, targets, func(in *v1alpha1.Intent) bool {
		return in.Transition == v1alpha1.TransitionEscalated
	})
}

// isEdited reports whether the spec has changed since the status was committed. A restored item counts its generations
// anew, so they show no edit.
//
// An upgrade must notify no one. A notification that 3b38408 wrongly skipped therefore waits until this is true.
func isEdited(item *v1alpha1.WorkItem) bool {
	return item.Generation != item.Status.ObservedGeneration && !intent.IsRestored(item)
}
