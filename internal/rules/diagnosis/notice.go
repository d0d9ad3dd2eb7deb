// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package diagnosis

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// Notice summarizes the delivery state of an item's notifications in one word.
type Notice = outbox.Notice

// The notices. noticesBySeverity defines which one represents several notifications.
const (
	// NoticeDeadLettered means that the operator has stopped retrying.
	NoticeDeadLettered Notice = "DeadLettered"
	// NoticeHeld means that the notification may have arrived and needs a manual decision.
	NoticeHeld Notice = "Held"
	// NoticeSuspended means that the provider is suspended.
	NoticeSuspended = outbox.NoticeSuspended
	// NoticeWaiting means that the notification is blocked until something is fixed, usually the provider.
	NoticeWaiting = outbox.NoticeWaiting
	// NoticeQuiet means that quiet hours delay the notification.
	NoticeQuiet = outbox.NoticeQuiet
	// NoticeRetrying means that an attempt failed and will be retried.
	NoticeRetrying = outbox.NoticeRetrying
	// NoticePending means that the notification is queued or in flight.
	NoticePending = outbox.NoticePending
	// NoticeSent means that all providers have accepted their notifications.
	NoticeSent Notice = "Sent"
	// NoticeSuperseded means that the notification became unnecessary before it was sent.
	NoticeSuperseded Notice = "Superseded"
	// NoticeNotDue means that the overdue notification or the first escalation is still to come. Reminders may have been sent.
	NoticeNotDue = outbox.NoticeNotDue
	// NoticeNobody means that the item names no provider, or finished before it was due.
	NoticeNobody Notice = "Nobody"
)

// Notices lists each notice with its explanation for users.
var Notices = []struct {
	Notice Notice
	Means  string
}{
	{NoticeNotDue, "waiting to become due or escalate; reminders may have been sent"},
	{NoticeNobody, "no providers are set, or the item ended before it was due"},
	{NoticePending, "delivery is in progress"},
	{NoticeRetrying, "an attempt failed and will be retried"},
	{NoticeQuiet, "delayed by the provider's quiet hours"},
	{NoticeWaiting, "blocked until a problem is fixed"},
	{NoticeSuspended, "the provider is suspended"},
	{NoticeHeld, "delivery is unconfirmed; needs manual action"},
	{NoticeDeadLettered, "delivery failed; needs manual action"},
	{NoticeSuperseded, "not sent because it is no longer needed"},
	{NoticeSent, "all providers were notified"},
}

var noticesBySeverity = []Notice{
	NoticeDeadLettered, NoticeHeld, NoticeSuspended, NoticeWaiting, NoticeRetrying, NoticeQuiet, NoticePending,
	NoticeSent, NoticeSuperseded, NoticeNotDue,
}

// Notified summarizes an item's notifications in one word: the most severe of their notices. It returns "" if the item has
// not been reconciled yet. If the item is not Open and no notification is pending or has failed, the result agrees with the
// item's Notified condition. The lookup may return nil for an object that it cannot read.
func Notified(item *v1alpha1.WorkItem, lookup Lookup, now time.Time) Notice {
	if item.Status.Phase == "" {
		return ""
	}
	// worstRank is the index in noticesBySeverity of the most severe notice so far. It starts past the end, which means
	// none.
	worstRank := len(noticesBySeverity)
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		notice := noticeOf(item, in, lookup, now)
		// A pending or failed notification always counts. A sent or superseded notification counts only if it counts for
		// the Notified condition and the item is not Open. For example, a snoozed item is Open, and must not show Sent for a
		// notification from before the snooze.
		isDone := notice == NoticeSent || notice == NoticeSuperseded
		countsWhenDone := item.Status.Phase != v1alpha1.PhaseOpen && lifecycle.CountsAsNotified(&item.Status, item, in)
		if !isDone || countsWhenDone {
			worstRank = min(worstRank, slices.Index(noticesBySeverity, notice))
		}
	}
	if worstRank < len(noticesBySeverity) {
		return noticesBySeverity[worstRank]
	}
	// No notification counts, so the notice depends on whether one can still become due.
	isActive := item.Status.Phase == v1alpha1.PhaseOpen || item.Status.Phase == v1alpha1.PhaseOverdue
	// As in the Notified condition, providers that only a reminder names do not count.
	hasTargets := len(item.Settings().Notify) > 0 || len(item.Settings().Escalations) > 0
	if isActive && hasTargets {
		return NoticeNotDue
	}
	return NoticeNobody
}

// noticeOf returns the notice for one notification. For a finished notification, the notice is its phase, such as Sent or
// Held.
func noticeOf(item *v1alpha1.WorkItem, in *v1alpha1.Intent, lookup Lookup, now time.Time) Notice {
	ob := lookup.Outbox(in.OutboxName)
	if !intent.IsPending(in.Phase) {
		return Notice(in.Phase)
	}
	if phase := lifecycle.PhaseOf(in, ob); !intent.IsPending(phase) {
		return Notice(phase) // The outbox has finished, but the item's status does not show that yet.
	}
	if intent.Evaluate(intent.NewFacts(item, now), in).Action == intent.Wait {
		return outbox.CauseSnooze.Names().Notice // A snooze delays this reminder.
	}
	if ob == nil {
		ready := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionReady)
		if ready != nil && ready.Reason != v1alpha1.ReasonReconciled {
			return NoticeWaiting // The controller cannot create an outbox, for example because the provider is missing.
		}
		return NoticePending
	}
	cause := outbox.RecordedCause(ob)
	if cause.IsBlocking() && canRecheck(item, in, cause, lookup) {
		// The outbox's status can be out of date: it may show ProviderSuspended although the provider was resumed. So the
		// cause is checked again against the current providers.
		cause = outbox.CurrentCause(NewFacts(item, ob, lookup, now))
	}
	return cause.Names().Notice
}

// canRecheck reports whether the lookup finds all the providers that are needed to check whether a notification is still
// blocked. The notification's own provider is always needed. A delay by quiet hours also needs the providers of the
// overdue notification and the escalations, because a delayed step also delays the next step.
func canRecheck(item *v1alpha1.WorkItem, blocked *v1alpha1.Intent, cause outbox.Cause, lookup Lookup) bool {
	for i := range item.Status.Notifications {
		other := &item.Status.Notifications[i]
		mayExtendDelay := cause == outbox.CauseQuietHours && intent.IsStep(other.Transition)
		isProviderNeeded := other.ProviderName == blocked.ProviderName || mayExtendDelay
		if isProviderNeeded && lookup.Provider(other.ProviderName) == nil {
			return false
		}
	}
	return true
}
