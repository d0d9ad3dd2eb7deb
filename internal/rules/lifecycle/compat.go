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
func wasLeftOpen(i *incident) bool {
	if i.provider.OpensIncidents && i.hasOutbox {
		return true
	}
	return slices.ContainsFunc(i.followUps, isDroppedClearing)
}

// isDroppedClearing reports whether a Cleared was superseded because of the item's state, which only fcd4b56 does.
func isDroppedClearing(in *v1alpha1.Intent) bool {
	if in.Transition != v1alpha1.TransitionCleared {
		return false
	}
	return in.Phase == v1alpha1.NotificationSuperseded && intent.IsReversible(in.Reason)
}

// restoreClearings links each Cleared that lost its trigger to the first one that no other Cleared names.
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

// hideOvertaken leaves the reason Overtaken out of a pending intent, because 0e26efe would remove it again and cause a
// write loop. Remove it when upgrades from 0e26efe are no longer supported.
func hideOvertaken(in *v1alpha1.Intent) {
	if intent.IsPending(in.Phase) && in.Reason == v1alpha1.ReasonOvertaken {
		in.Reason = ""
	}
}

// matchesHash reports whether the status refers to the acknowledgement with this hash. 0e26efe stored no hash.
// Remove the special case when objects stored by 0e26efe are no longer supported.
func matchesHash(st *v1alpha1.WorkItemStatus, hash string) bool {
	return st.AcknowledgementDigest == "" || st.AcknowledgementDigest == hash
}

// isFromOlderVersion reports whether 0e26efe or an earlier version wrote a status. The upgrade must notify no one, so
// what changed since that write is not announced: the assignee is unknown, an acknowledgement may have expired long
// ago, and repeats of an unacknowledged incident were skipped. Remove it, and the next two functions, when objects stored by
// 0e26efe are no longer supported.
func isFromOlderVersion(st *v1alpha1.WorkItemStatus) bool { return st.UID == "" }

// omitSkippedRepeats removes the providers whose repeats an older version skipped, so that the upgrade does not catch up
// on them.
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

// omitNewFields leaves the fields that older versions lack out of the desired status of an item that does not need them
// yet, so that an upgrade does not rewrite every idle item. The item's next write adds them.
func omitNewFields(desired *v1alpha1.WorkItemStatus, item *v1alpha1.WorkItem) {
	if item.Status.ObservedEscalations == nil { // 3b38408 does not store it.
		desired.ObservedEscalations = nil
	}
	needsThem := desired.Phase == v1alpha1.PhaseOverdue || intent.IsAcknowledged(item) || intent.IsRestored(item)
	if isFromOlderVersion(&item.Status) && !needsThem {
		desired.UID = ""
		desired.Assignee = ""
		if item.Status.CompletedDueTime == nil { // fcd4b56 did not store it.
			desired.CompletedDueTime = nil
		}
	}
}

// omitOlderEdits removes the targets of a fired step that only an upgrade would notify. fcd4b56 ignored edits during an
// occurrence. Up to 3b38408, an edit of a fired step notified only the providers that had no escalation yet.
func omitOlderEdits(d *Decision, item *v1alpha1.WorkItem, targets []v1alpha1.NotifyTarget) []v1alpha1.NotifyTarget {
	if d.NotifyOccurrence != d.Occurrence {
		return nil
	}
	if isEdited(item) {
		return targets
	}
	return omitNotified(d, item, targets, func(in *v1alpha1.Intent) bool {
		return in.Transition == v1alpha1.TransitionEscalated
	})
}

// isEdited reports whether the spec has changed since the status was committed. What 3b38408 wrongly skipped is sent only
// then, because an upgrade must notify no one again.
func isEdited(item *v1alpha1.WorkItem) bool {
	return item.Generation != item.Status.ObservedGeneration && !intent.IsRestored(item)
}
