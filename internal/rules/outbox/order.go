// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// The notifications of one item to one provider are siblings. They form a queue, and each waits for those ahead of it.
// The order of the queue does not depend on which sibling computes it, so two siblings never wait for each other.

const (
	// creationGrace is how long a notification waits for the outbox of a sibling to be created.
	creationGrace = 30 * time.Second
	// overtakeAfter is how long a notification may fail before those behind it are tried too, in case the receiver
	// fails only for that one. It is shorter than the shortest repeatEvery, because each repeat starts anew.
	overtakeAfter = 2 * time.Minute
)

// sibling is a notification of the outbox's item to the outbox's provider.
type sibling struct {
	*v1alpha1.Intent
	// outbox is nil if it does not exist, or if the intent has its final result.
	outbox *v1alpha1.NotificationOutbox
}

// listSiblings returns the siblings of an outbox, oldest first. The outbox itself is at ownIndex.
//
// ownIndex is -1 if the outbox is exempt from ordering. That applies if a user has replayed it, or if it has no place in
// the queue; see sharesQueue.
func listSiblings(f Facts) (siblings []sibling, ownIndex int) {
	if f.Item == nil {
		return nil, -1
	}
	for i := range f.Item.Status.Notifications {
		notification := &f.Item.Status.Notifications[i]
		if !sharesQueue(f.Outbox, notification) {
			continue
		}
		s := sibling{Intent: notification}
		if notification.OutboxName == f.Outbox.Name {
			s.outbox = f.Outbox
		} else if intent.IsPending(notification.Phase) || intent.IsReversible(notification.Reason) {
			s.outbox = findOutboxOf(f, notification) // The result can still change, and the outbox shows that first.
		}
		siblings = append(siblings, s)
	}
	// The status is not always oldest first. If one write starts occurrence 2 and clears occurrence 1, it lists the Cleared last.
	slices.SortStableFunc(siblings, func(a, b sibling) int { return cmp.Compare(a.Occurrence, b.Occurrence) })
	ownIndex = slices.IndexFunc(siblings, func(s sibling) bool { return s.OutboxName == f.Outbox.Name && !s.isReplayed() })
	return siblings, ownIndex
}

// sharesQueue reports whether a notification of the outbox's item belongs to the queue that decides when the outbox is sent.
func sharesQueue(ob *v1alpha1.NotificationOutbox, notification *v1alpha1.Intent) bool {
	if notification.ProviderName != ob.Spec.ProviderName {
		return false
	}
	if apiutil.HasIncident(ob) && intent.IsFollowUp(notification.Transition) {
		return false // Acknowledging or resolving one incident affects no other.
	}
	// Each occurrence has its own ticket. In one queue, the next ticket would supersede the closing of the previous one.
	isOtherTicket := HasTicket(ob) && notification.Occurrence != ob.Spec.Occurrence
	return !isOtherTicket
}

// findOutboxOf returns the cached outbox of an intent, or nil if none is known that matches it.
func findOutboxOf(f Facts, notification *v1alpha1.Intent) *v1alpha1.NotificationOutbox {
	if f.FindOutbox == nil {
		return nil
	}
	if ob := f.FindOutbox(notification.OutboxName); ob != nil && MatchesIntent(ob, f.Item, notification) {
		return ob
	}
	return nil
}

// result returns the phase and reason of a sibling. It prefers those of the outbox, because the item's status copies them
// later.
func (s sibling) result() (v1alpha1.NotificationPhase, string) {
	if s.outbox == nil {
		return s.Phase, s.Reason
	}
	st := &s.outbox.Status
	phase := cmp.Or(st.Phase, v1alpha1.OutboxPending)
	return v1alpha1.NotificationPhase(phase), apiutil.DeliveredCondition(st).Reason
}

func (s sibling) isReplayed() bool { return s.outbox != nil && s.outbox.Status.Decision != nil }

// isDelivered reports whether a sibling counts as delivered. A Held sibling counts too, because it may have arrived and its
// provider wants no duplicates.
func (s sibling) isDelivered() bool {
	phase, reason := s.result()
	return phase == v1alpha1.NotificationSent || phase == v1alpha1.NotificationHeld || reason == outcome.ReasonPartiallyDelivered
}

// isDelayed reports whether a sibling has failed, or was blocked or superseded. A sibling that is not delayed may have a
// request in flight.
func (s sibling) isDelayed() bool {
	if s.outbox == nil {
		return false
	}
	_, reason := s.result()
	isUnderway := reason == "" || reason == v1alpha1.ReasonAttemptRunning || reason == v1alpha1.ReasonWaitingForRateLimit
	if isUnderway {
		return false
	}
	// A lost attempt does not count as a failure. The replica that takes over the claim knows of it before the status shows
	// it, so the siblings would disagree about their order.
	return apiutil.LastAttemptReason(&s.outbox.Status) != v1alpha1.ReasonHolderLost
}

// isReplaceable reports whether a sibling becomes unnecessary once a later one is delivered. A user needs only the newest
// message. A webhook wants every event, except those that quiet hours have delayed.
func (s sibling) isReplaceable(format v1alpha1.ProviderType) bool {
	return !apiutil.TraitsOf(format).WantsEveryEvent || wasDelayedByQuietHours(s.outbox)
}

// checkReplaced supersedes a notification that the delivery of a sibling has made unnecessary. It must run before
// checkSuppression, which could supersede the notification for a reason that allows a revival.
func checkReplaced(f Facts) (Decision, bool) {
	siblings, ownIndex := listSiblings(f)
	if ownIndex < 0 {
		return Decision{}, false
	}
	self := siblings[ownIndex]
	outdated := finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonOutdated)
	if self.isReplaceable(f.Outbox.Spec.Payload.Format) && slices.ContainsFunc(siblings[ownIndex+1:], self.isReplacedBy) {
		return outdated, true
	}
	if self.Cause == v1alpha1.RepeatReassigned && wasNewAssigneeNotified(f, self, siblings[:ownIndex]) {
		message := conditions.Message{"the previous notification was already delivered to the recipient for the new assignee"}
		return outdated.WithMessage(message), true
	}
	return Decision{}, false
}

// isReplacedBy reports whether a later sibling has been delivered in place of this one.
func (s sibling) isReplacedBy(later sibling) bool {
	if intent.IsFollowUp(later.Transition) && !intent.IsFollowUp(s.Transition) {
		return false // A follow-up replaces only other follow-ups.
	}
	return later.isDelivered()
}

// sortQueue returns siblings in the order of delivery, which is usually oldest first.
//
// A sibling that a later one may replace moves to the end, where the newest comes first. For example, if the Overdue
// notification to a chat has failed and an escalation follows, the escalation is tried first. Its delivery then supersedes
// the Overdue notification.
func sortQueue(f Facts, siblings []sibling) []sibling {
	var inOrder, fallbacks []sibling
	for i, s := range siblings {
		yieldsToLater := s.isDelayed() || isReadyWithLaterStep(f.Provider, s, siblings[i+1:])
		if yieldsToLater && s.isReplaceable(f.Outbox.Spec.Payload.Format) {
			fallbacks = append(fallbacks, s)
		} else {
			inOrder = append(inOrder, s)
		}
	}
	slices.Reverse(fallbacks)
	return append(inOrder, fallbacks...)
}

// isReadyWithLaterStep reports whether a step became ready at the same time as a later step. A step is the Overdue
// notification or an escalation. Several fire at once if, for example, an item is created long after its due time.
func isReadyWithLaterStep(provider *v1alpha1.NotificationProvider, s sibling, laterSiblings []sibling) bool {
	if !intent.IsStep(s.Transition) {
		return false
	}
	for _, later := range laterSiblings {
		if !intent.IsStep(later.Transition) {
			continue
		}
		if later.TransitionTime.Equal(s.TransitionTime) || haveAwaitedProvider(provider, s, later) {
			return true
		}
	}
	return false
}

// haveAwaitedProvider reports whether two siblings were both waiting for their provider when it was created.
func haveAwaitedProvider(provider *v1alpha1.NotificationProvider, earlier, later sibling) bool {
	if provider == nil || earlier.outbox == nil {
		return false
	}
	if earlier.outbox.CreationTimestamp.Before(&provider.CreationTimestamp) {
		return false // No outbox is created without a provider, so this one did not wait: the provider was recreated.
	}
	return later.TransitionTime.Before(&provider.CreationTimestamp)
}

// checkOrder delays a notification while a sibling is ahead of it in the queue. The wait usually needs no end time, because
// a change of the sibling's outbox enqueues this one.
func checkOrder(f Facts) (Decision, bool) {
	if HasTicket(f.Outbox) && FindTicket(f) == "" {
		return checkTicketCreation(f)
	}
	if f.FindOutbox == nil {
		return Decision{}, false // The caller does not know the other outboxes.
	}
	siblings, ownIndex := listSiblings(f)
	if ownIndex < 0 {
		return Decision{}, false // The outbox is exempt from ordering.
	}
	for _, ahead := range sortQueue(f, siblings) {
		if ahead.OutboxName == f.Outbox.Name {
			break // The remaining siblings are behind the outbox.
		}
		if until, isAwaited := shouldWaitFor(f, ahead); isAwaited {
			isNewer := slices.Index(siblings, ahead) > ownIndex
			cause := classifySiblingWait(f, ahead, isNewer)
			return WaitFor(cause, until).WithMessage(conditions.AwaitingOtherOutbox.With(ahead.OutboxName)), true
		}
	}
	return Decision{}, false
}

// shouldWaitFor reports whether the outbox waits for a sibling that is ahead of it. The returned time limits the wait for a
// sibling whose outbox does not exist yet. Any other wait has no limit, and the time is zero.
func shouldWaitFor(f Facts, ahead sibling) (until time.Time, isAwaited bool) {
	if ahead.outbox == nil {
		until = earliestCreation(f, ahead).Add(creationGrace)
		return until, f.Now.Before(until) && isOutboxExpected(f, ahead.Intent)
	}
	if ahead.isReplayed() {
		return time.Time{}, false // A replay is exempt from ordering.
	}
	if canOvertake(f.Outbox, ahead.outbox) {
		return time.Time{}, false
	}
	return time.Time{}, canMakeProgress(f, ahead)
}

// earliestCreation returns the time from which the controller can be expected to create the missing outbox of a sibling.
// f.Outbox waits for that outbox until creationGrace after this time.
func earliestCreation(f Facts, missing sibling) time.Time {
	at := apiutil.TimeOf(missing.TransitionTime)
	// If the controller creates an item's outboxes long after their transitions, the wait must not have expired already.
	at = datetime.Later(at, f.Outbox.CreationTimestamp.Time)
	if f.Provider != nil {
		at = datetime.Later(at, f.Provider.CreationTimestamp.Time) // No outbox is created without its provider.
	}
	// A follow-up gets no outbox until its triggers have finished.
	for _, trigger := range intent.ReferencedBy(f.Item.Status.Notifications, missing.Intent) {
		if ob := findOutboxOf(f, trigger); ob != nil {
			at = datetime.Later(at, apiutil.TimeOf(ob.Status.FinishedTime))
		}
	}
	return at
}

// canMakeProgress reports whether a sibling that has an outbox is worth waiting for. One that is blocked for a reason of its
// own, such as a changed provider type, must not block the others.
func canMakeProgress(f Facts, ahead sibling) bool {
	if _, reason := ahead.result(); reason == v1alpha1.ReasonClaimRefused {
		return false // Only the status shows this block, so the decision below would miss it.
	}
	siblingFacts := f // The sibling has the same item and provider.
	siblingFacts.Outbox = ahead.outbox
	next := decideIgnoringOrder(siblingFacts)
	willBeAttempted := next.Action == Attempt || next.Cause.AwaitsOnlyAttempt()
	isAboutToChange := next.Action == Revive || next.Cause == CauseRevival || next.Cause == CauseItemStatus
	// A notification that is about to be superseded may still have a request in flight.
	mayBeInFlight := next.Action == Finish && !ahead.isDelayed()
	return willBeAttempted || isAboutToChange || mayBeInFlight
}

// isOutboxExpected reports whether the controller is about to create the outbox of a sibling.
func isOutboxExpected(f Facts, notification *v1alpha1.Intent) bool {
	st := &f.Item.Status
	isSuperseded := notification.Phase == v1alpha1.NotificationSuperseded
	isRevivable := isSuperseded && intent.IsReversible(notification.Reason) && intent.CanRevive(f.Item, notification)
	isWanted := intent.IsPending(notification.Phase) && !intent.IsSuppressed(f.Item, notification)
	if !isRevivable && !isWanted {
		return false
	}
	if meta.IsStatusConditionTrue(st.Conditions, v1alpha1.ConditionStalled) {
		return false // The controller has failed to create an outbox of this item, for example because of a quota.
	}
	if !intent.IsFollowUp(notification.Transition) {
		return true
	}
	// A follow-up gets no outbox until its triggers have finished, so a trigger must not wait for it.
	triggers := intent.ReferencedBy(st.Notifications, notification)
	return !slices.Contains(triggers, st.Notification(f.Outbox.Name))
}

// canOvertake reports whether an outbox gets an attempt although the one ahead of it keeps failing. The receiver may fail
// only for that one.
//
// The outbox gets one attempt after each failure of the one ahead. If the receiver recovers between two retries, the one
// ahead is therefore still delivered first.
func canOvertake(ob, ahead *v1alpha1.NotificationOutbox) bool {
	last := ahead.Status.LastAttempt
	failingSince := ahead.Status.RetryStartTime
	if last == nil || last.FinishTime == nil || failingSince == nil {
		return false // The one ahead has not failed, or is being attempted now.
	}
	lastFailure := last.FinishTime.Time
	if lastFailure.Sub(failingSince.Time) < overtakeAfter {
		return false
	}
	// Only a failure since the outbox became ready counts. Its own failed attempt schedules a retry, which uses up the turn.
	readySince := datetime.Later(apiutil.TimeOf(ob.Status.NextAttemptTime), PendingSince(ob))
	return !lastFailure.Before(readySince)
}

// classifySiblingWait returns the cause of a wait for a sibling. isNewer is true if the sibling is newer than the outbox.
func classifySiblingWait(f Facts, ahead sibling, isNewer bool) Cause {
	if shouldRecordSiblingWait(f, ahead) {
		return CauseFailingSibling
	}
	if isNewer {
		return CauseLaterSibling
	}
	return CauseEarlierSibling
}

// shouldRecordSiblingWait reports whether the status must show a wait for a sibling, which also pauses the retry deadline.
// The usual wait lasts for one request and is not worth a write. It can be long once either notification has failed.
func shouldRecordSiblingWait(f Facts, ahead sibling) bool {
	if wasDelayedByQuietHours(f.Outbox) {
		return false // The status must keep that reason.
	}
	isProviderPaused := f.Provider != nil && f.Provider.Status.Pause != nil
	if isProviderPaused && RecordedCause(f.Outbox) == CauseProviderNotReady {
		return false // Each failed probe of the provider would write ProviderNotReady again.
	}
	isSiblingRetrying := ahead.outbox != nil && ahead.outbox.Status.Attempts > 0 && IsBacklog(ahead.outbox)
	return isSiblingRetrying || f.Outbox.Status.Attempts > 0
}

// IsWaitingForOrder reports whether a sibling is ahead of an outbox.
func IsWaitingForOrder(f Facts) bool {
	_, isWaiting := checkOrder(f)
	return isWaiting
}

// QueuedSince returns the time by which an outbox is ordered in its provider's backlog. It is that of the oldest pending
// notification of the same item and provider. Otherwise each new repeat would move the item to the end of the backlog.
func QueuedSince(f Facts) time.Time {
	since := PendingSince(f.Outbox)
	if f.Item == nil {
		return since
	}
	for i := range f.Item.Status.Notifications {
		notification := &f.Item.Status.Notifications[i]
		if notification.ProviderName == f.Outbox.Spec.ProviderName && intent.IsPending(notification.Phase) {
			since = apiutil.Earlier(since, apiutil.TimeOf(notification.TransitionTime))
		}
	}
	return since
}
