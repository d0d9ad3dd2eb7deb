// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"slices"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// repeatAfterLateCleared fires a repeat to each provider whose alert a Cleared may have resolved although the item is overdue.
func repeatAfterLateCleared(d *Decision, item *v1alpha1.WorkItem) {
	var targets []v1alpha1.NotifyTarget
	for _, in := range item.Status.Notifications {
		if in.Reason != intent.ReasonSentOutOfOrder {
			continue
		}
		repeat := &v1alpha1.Intent{Transition: v1alpha1.TransitionRepeated, ProviderName: in.ProviderName}
		target := v1alpha1.NotifyTarget{ProviderName: in.ProviderName}
		isSameOccurrence := d.Occurrence == item.Status.Occurrence // A new occurrence has its own notifications.
		if isSameOccurrence && intent.IsTargeted(item, repeat) && !slices.Contains(targets, target) {
			targets = append(targets, target)
		}
	}
	fireRepeat(d, item, ordinaryRepeat, targets)
}

// settleLateCleared removes the reason SentOutOfOrder from the committed intents, in the write that has their repeats. It stays
// during an acknowledgement, which pauses repeats.
func settleLateCleared(d Decision, committed []v1alpha1.Intent) {
	if d.Phase == v1alpha1.PhaseOverdue && d.IsAcknowledged {
		return
	}
	for i := range committed {
		if committed[i].Reason == intent.ReasonSentOutOfOrder {
			committed[i].Reason = ""
		}
	}
}

// mayCauseRepeat reports whether the status must keep a Cleared for repeatAfterLateCleared: it was sent out of order, or a
// replay can still send it so.
func mayCauseRepeat(f Facts, d Decision, in *v1alpha1.Intent) bool {
	if in.Reason == intent.ReasonSentOutOfOrder {
		return true
	}
	if in.Transition != v1alpha1.TransitionCleared || !isReplayableFollowUp(f, in) {
		return false
	}
	isRecent := d.Occurrence-in.Occurrence < intent.MaxOccurrencesBehind // Held outboxes do not expire.
	return isRecent && apiutil.TraitsOf(f.Outboxes[in.OutboxName].Spec.Payload.Format).WantsEveryEvent
}
