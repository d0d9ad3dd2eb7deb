// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// markReplaced gives a pending reminder or repeat the reason Outdated if a later notification to the same provider replaces
// it. Unlike applySuppression, it also sees the notifications that the current write adds.
func markReplaced(intents []v1alpha1.Intent) {
	for i := range intents {
		in := &intents[i]
		isQueued := intent.IsPending(in.Phase) && in.Reason == ""
		if isQueued && intent.IsReplaced(intents, in) {
			in.Reason = v1alpha1.ReasonOutdated
		}
	}
}

// markWithdrawn gives a pending reminder the reason Lapsed if it has a Cleared, including one that this write adds for a snooze.
func markWithdrawn(intents []v1alpha1.Intent) {
	for i := range intents {
		in := &intents[i]
		isPendingReminder := in.Transition == v1alpha1.TransitionReminder && intent.IsPending(in.Phase)
		if isPendingReminder && !intent.IsTerminalReason(in.Reason) && intent.IsCleared(intents, in) {
			in.Reason = v1alpha1.ReasonLapsed
		}
	}
}

// applySuppression updates an intent according to whether its notification should still be sent. A pending intent gets the
// reason why it must not be sent, or an empty reason.
//
// The phase changes only if the intent is known to have no outbox: a suppressed intent is then superseded, and a finished
// intent that is needed again is revived. If an outbox exists, the dispatcher supersedes or revives the outbox instead.
func applySuppression(in *v1alpha1.Intent, item *v1alpha1.WorkItem, d Decision, isOutboxAbsent bool) {
	if !intent.IsPending(in.Phase) {
		if isOutboxAbsent && shouldRevive(item, in) {
			in.Phase = v1alpha1.NotificationRecorded
			in.Reason = ""
		}
		return
	}
	if in.Transition == v1alpha1.TransitionCleared {
		return // A Cleared is never suppressed, because the incident would stay open.
	}
	in.Reason = findSuppressionReason(item, d, in)
	if in.Reason != "" && isOutboxAbsent {
		in.Phase = v1alpha1.NotificationSuperseded
	}
}

// findSuppressionReason returns why a pending notification must not be sent after a decision, or "".
func findSuppressionReason(item *v1alpha1.WorkItem, d Decision, in *v1alpha1.Intent) string {
	hasOccurrenceEnded := d.Phase != v1alpha1.PhaseOverdue && in.Occurrence <= d.Occurrence
	if hasOccurrenceEnded && intent.IsTerminalReason(in.Reason) {
		// A completion or cancellation has suppressed the notification and ended its occurrence. The notification stays
		// suppressed even if a user reopens the item.
		return in.Reason
	}
	// Facts.Now is left out, because suppression does not depend on the time.
	facts := intent.Facts{Item: item, Deadline: d.Deadline, Occurrence: d.Occurrence, IsAcknowledged: d.IsAcknowledged}
	return intent.Evaluate(facts, in).Reason
}

// shouldRevive reports whether a finished intent that has no outbox must become pending again, and so get a new outbox.
func shouldRevive(item *v1alpha1.WorkItem, in *v1alpha1.Intent) bool {
	if intent.IsFailedResolve(in) {
		// A user needs an outbox to replay or abandon the failed resolve. The new outbox sends the resolve again, which is
		// harmless.
		return true
	}
	wasSuppressed := in.Phase == v1alpha1.NotificationSuperseded && intent.IsReversible(in.Reason)
	return wasSuppressed && intent.CanRevive(item, in)
}

// FindUnverified returns the intents that NextStatus would supersede or revive if it knew that they have no outbox. A cache
// cannot prove that an outbox is absent, so the caller asks the API server and sets Facts.AbsentOutboxes.
func FindUnverified(item *v1alpha1.WorkItem, d Decision) []*v1alpha1.Intent {
	item = replaceMovedActions(item, d.MovedActions, d.ReopenTime)
	var unverified []*v1alpha1.Intent
	const isOutboxAbsent = true
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		trial := *in
		applySuppression(&trial, item, d, isOutboxAbsent)
		if trial.Phase != in.Phase {
			unverified = append(unverified, in)
		}
	}
	return unverified
}
