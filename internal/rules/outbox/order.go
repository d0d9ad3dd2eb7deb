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
	// overtakeAfter is how long a notification may keep failing before the siblings behind it are tried too. It must be
	// shorter than the shortest repeatEvery, because the time is counted anew for each repeat.
	overtakeAfter = 2 * time.Minute
)

// sibling is a notification of the outbox's item to the outbox's provider.
type sibling struct {
	*v1alpha1.Intent
	// outbox is nil if none is known. listSiblings also leaves it nil if the intent has its final result.
	outbox *v1alpha1.NotificationOutbox
}

// listSiblings returns the notifications of the outbox's item to the outbox's provider, oldest first. The list includes the
// outbox itself, at ownIndex.
//
// ownIndex is -1 if the outbox is exempt from ordering: it skips the queue, the item does not list it, or sharesQueue
// excludes it.
func listSiblings(f Facts) (siblings []sibling, ownIndex int) {
	if f.Item == nil {
		return nil, -1
	}
	own := FindIntent(f)
	for i := range f.Item.Status.Notifications {
		notification := &f.Item.Status.Notifications[i]
		if !sharesQueue(f.Outbox, own, notification) {
			continue
		}
		s := sibling{Intent: notification}
		if notification.OutboxName == f.Outbox.Name {
			s.outbox = f.Outbox
		} else if intent.IsPending(notification.Phase) || intent.HasFailed(notification) || intent.IsReversible(notification.Reason) {
			// The sibling can still change, so its outbox can be more up to date than the item's status.
			s.outbox = findOutboxOf(f, notification)
		}
		siblings = append(siblings, s)
	}
	sortByOccurrence(siblings)
	ownIndex = slices.IndexFunc(siblings, func(s sibling) bool { return s.OutboxName == f.Outbox.Name && !s.skipsQueue() })
	return siblings, ownIndex
}

// sortByOccurrence puts siblings from the status in order, oldest first. If one write starts occurrence 2 and clears
// occurrence 1, the status lists the Cleared last.
func sortByOccurrence(siblings []sibling) {
	slices.SortStableFunc(siblings, func(a, b sibling) int { return cmp.Compare(a.Occurrence, b.Occurrence) })
}

// sharesQueue reports whether a notification of the same item is in the same queue as an outbox, whose intent is own. An
// item usually has one queue for each provider. Incidents and tickets are the exceptions.
func sharesQueue(ob *v1alpha1.NotificationOutbox, own, notification *v1alpha1.Intent) bool {
	if notification.ProviderName != ob.Spec.ProviderName {
		return false
	}
	if apiutil.HasIncident(ob) && intent.IsFollowUp(notification.Transition) {
		return false // A follow-up affects only its own incident, so it needs no place in the queue.
	}
	// Each ticket has its own queue. In a shared queue, the notification that opens the next ticket would supersede the one
	// that closes the previous ticket.
	isOtherTicket := HasTicket(ob) && !intent.IsSameTicket(notification, own)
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
	phase := cmp.Or(st.Phase, v1alpha1.OutboxPending) // A new outbox has no phase yet.
	return v1alpha1.NotificationPhase(phase), apiutil.DeliveredCondition(st).Reason
}

// isLateReplay reports whether a sibling was replayed, and is sent even after a later one.
func (s sibling) isLateReplay() bool {
	return s.outbox != nil && isReplayed(s.outbox) && !isMessageForUsers(s.outbox)
}

// skipsQueue reports whether a sibling is sent at once. A replay to a ticket waits for its turn, because it could otherwise
// overwrite a later update that is in flight.
func (s sibling) skipsQueue() bool { return s.isLateReplay() && !HasTicket(s.outbox) }

// isDelivered reports whether a sibling counts as delivered. A Held sibling counts too, because it may have arrived and its
// provider wants no duplicates. So does one that was dead-lettered after it had reached some of its recipients.
func (s sibling) isDelivered() bool {
	phase, reason := s.result()
	return phase == v1alpha1.NotificationSent || phase == v1alpha1.NotificationHeld || reason == outcome.ReasonPartiallyDelivered
}

// isDelayed reports whether a sibling has failed, or was blocked or superseded. It is false for a sibling that is new, in
// flight or only waiting for the rate limit.
func (s sibling) isDelayed() bool {
	if s.outbox == nil {
		return false
	}
	_, reason := s.result()
	isUnderway := reason == "" || reason == v1alpha1.ReasonAttemptRunning || reason == v1alpha1.ReasonWaitingForRateLimit
	if isUnderway {
		return false
	}
	// A lost attempt does not count as a failure. The replica that takes over the claim knows of the loss before the status
	// shows it. If the loss changed the order, that replica and the others would compute different queues.
	return apiutil.LastAttemptReason(&s.outbox.Status) != v1alpha1.ReasonHolderLost
}

// isReplaceable reports whether a sibling becomes unnecessary once a later sibling is delivered. That is true for messages
// to users, who need only the newest one. A webhook wants every event, so its events are replaceable only after quiet hours
// have delayed them.
func (s sibling) isReplaceable(format v1alpha1.ProviderType) bool {
	return !apiutil.TraitsOf(format).WantsEveryEvent || wasDelayedByQuietHours(s.outbox)
}

// checkReplaced supersedes a notification that the delivery of a sibling has made unnecessary. It must run before
// checkSuppression. Otherwise the notification could get a temporary reason such as Snoozed, and be revived later.
func checkReplaced(f Facts) (Decision, bool) {
	siblings, ownIndex := listSiblings(f)
	if ownIndex < 0 {
		return Decision{}, false
	}
	self := siblings[ownIndex]
	if self.isLateReplay() {
		return Decision{}, false // checkTicketOverwrite decides.
	}
	outdated := finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonOutdated)
	if self.isReplaceable(f.Outbox.Spec.Payload.Format) && slices.ContainsFunc(siblings[ownIndex+1:], self.isReplacedBy) {
		return outdated, true
	}
	if slices.ContainsFunc(siblings[ownIndex+1:], self.isOvertakenBy) {
		return outdated, true
	}
	// A reassignment causes a repeat for the new assignee, whom an earlier sibling may already have reached.
	if self.Cause == v1alpha1.RepeatReassigned && wasNewAssigneeNotified(f, self, siblings[:ownIndex]) {
		message := "the previous notification was already delivered to the recipient for the new assignee"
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
// The exception is a message that a newer one can replace, as in a chat (see isReplaceable). It moves to the end of the
// queue, as a fallback, in two cases:
//   - It is delayed. For example, the Overdue notification has failed, and an escalation follows.
//   - It became ready together with a later escalation, for example because the item was created long after its due time.
//
// In both examples, the escalation is tried first, and its delivery supersedes the older message. The fallbacks are ordered
// newest first, so that the delivery of one can likewise supersede those behind it.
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

// haveAwaitedProvider reports whether two siblings both fired before their provider existed. They then became ready
// together, when the provider was created.
func haveAwaitedProvider(provider *v1alpha1.NotificationProvider, earlier, later sibling) bool {
	if provider == nil || earlier.outbox == nil {
		return false
	}
	if earlier.outbox.CreationTimestamp.Before(&provider.CreationTimestamp) {
		// An outbox is only created while its provider exists. So the provider existed earlier, and has been recreated.
		return false
	}
	// If the later sibling fired before the provider existed, so did the earlier one.
	return later.TransitionTime.Before(&provider.CreationTimestamp)
}

// checkOrder delays a notification while a sibling is ahead of it in the queue. The wait usually has no end time, because
// the dispatcher reconciles the waiting outbox whenever the sibling's outbox changes.
func checkOrder(f Facts) (Decision, bool) {
	if HasTicket(f.Outbox) && FindTicket(f) == "" {
		return checkTicketCreation(f) // The ticket does not exist yet, so a stricter order applies.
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
		isNewer := slices.Index(siblings, ahead) > ownIndex
		if !isNewer && awaitsDailyRetry(f, ahead) {
			continue // An escalation must not wait for up to a day.
		}
		if until, isAwaited := shouldWaitFor(f, ahead); isAwaited {
			cause := classifySiblingWait(f, ahead, isNewer)
			return WaitFor(cause, until).WithMessage(conditions.AwaitingOtherOutbox.With(ahead.OutboxName)), true
		}
		if isNewer && couldOverwrite(f, siblings[ownIndex], ahead) {
			// This wait is not recorded, because the newer sibling usually supersedes the outbox.
			return WaitFor(CauseLaterSibling, time.Time{}).WithMessage(conditions.AwaitingOtherOutbox.With(ahead.OutboxName)), true
		}
	}
	return Decision{}, false
}

// couldOverwrite reports whether a notification could undo a newer one by overtaking it. Both become ready at once when
// their provider is fixed. For example, "Rescheduled" could then arrive just after "Completed", and reopen the ticket.
func couldOverwrite(f Facts, self, newer sibling) bool {
	if !intent.IsFollowUp(self.Transition) && !isReplayed(self.outbox) {
		return false // checkSuppression lets it pass only while it is accurate.
	}
	if newer.outbox == nil || newer.skipsQueue() {
		return false
	}
	return canMakeProgress(f, newer) || isAboutToFinish(f, newer)
}

// isAboutToFinish reports whether a sibling only needs its claim to finish. Until then, it may have a request in flight that
// no cached status shows. For example, its provider was resumed, and the user completed the item during the first attempt.
func isAboutToFinish(f Facts, s sibling) bool {
	if _, reason := s.result(); reason == v1alpha1.ReasonClaimRefused {
		return false
	}
	f.Outbox = s.outbox
	return decideIgnoringOrder(f).Action == Finish
}

// shouldWaitFor reports whether f.Outbox waits for a sibling that is ahead of it. If the sibling has no outbox yet, the
// wait ends at until. Otherwise the wait has no limit, and until is zero.
func shouldWaitFor(f Facts, ahead sibling) (until time.Time, isAwaited bool) {
	if ahead.outbox == nil {
		until = earliestCreation(f, ahead).Add(creationGrace)
		return until, f.Now.Before(until) && isOutboxExpected(f, ahead.Intent)
	}
	if ahead.skipsQueue() {
		return time.Time{}, false
	}
	if canOvertake(f.Outbox, ahead.outbox) {
		return time.Time{}, false
	}
	return time.Time{}, canMakeProgress(f, ahead)
}

// earliestCreation returns the earliest time at which the WorkItem controller could have created the missing outbox of a
// sibling. The wait for that outbox, creationGrace, is counted from this time.
func earliestCreation(f Facts, missing sibling) time.Time {
	at := apiutil.TimeOf(missing.TransitionTime)
	// The controller may be running late, for example after an outage. The creation of f.Outbox shows when it reached the
	// item.
	at = datetime.Later(at, f.Outbox.CreationTimestamp.Time)
	if f.Provider != nil {
		at = datetime.Later(at, f.Provider.CreationTimestamp.Time) // No outbox is created without its provider.
	}
	// A follow-up gets no outbox until the notifications that it updates have finished.
	for _, trigger := range intent.ReferencedBy(f.Item.Status.Notifications, missing.Intent) {
		if ob := findOutboxOf(f, trigger); ob != nil {
			at = datetime.Later(at, apiutil.TimeOf(ob.Status.FinishedTime))
		}
	}
	return at
}

// canMakeProgress reports whether a sibling will be attempted or will change soon, so that it is worth waiting for. A
// sibling that is blocked, for example because its payload is for another provider type, must not block the queue. The
// sibling must have an outbox.
func canMakeProgress(f Facts, ahead sibling) bool {
	if _, reason := ahead.result(); reason == v1alpha1.ReasonClaimRefused {
		return false // The sibling cannot get its Lease. decideIgnoringOrder does not detect that block.
	}
	siblingFacts := f // The sibling has the same item and provider.
	siblingFacts.Outbox = ahead.outbox
	next := decideIgnoringOrder(siblingFacts)
	willBeAttempted := next.Action == Attempt || next.Cause.AwaitsOnlyAttempt()
	isAboutToChange := next.Action == Revive || next.Action == ApplyDecision || next.Cause == CauseItemStatus
	// A notification that is about to be superseded may still have a request in flight.
	mayBeInFlight := next.Action == Finish && (!ahead.isDelayed() || MayBeInFlight(ahead.outbox))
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
	// A follow-up gets no outbox until the notifications that it updates have finished. If f.Outbox is one of those, the
	// two would wait for each other.
	triggers := intent.ReferencedBy(st.Notifications, notification)
	return !slices.Contains(triggers, st.Notification(f.Outbox.Name))
}

// canOvertake reports whether the outbox ob gets an attempt although the outbox ahead keeps failing. The receiver may fail
// only on the content of the outbox ahead.
//
// ob gets one attempt after each failure of the outbox ahead. If the receiver was down and recovers between two retries,
// the outbox ahead is therefore still delivered first.
func canOvertake(ob, ahead *v1alpha1.NotificationOutbox) bool {
	last := ahead.Status.LastAttempt
	failingSince := ahead.Status.RetryStartTime
	if last == nil || last.FinishTime == nil || failingSince == nil {
		return false // The outbox ahead has not failed, or is being attempted now.
	}
	lastFailure := last.FinishTime.Time
	if lastFailure.Sub(failingSince.Time) < overtakeAfter {
		return false
	}
	// The outbox ahead must have failed since ob became ready. If ob then fails too, its nextAttemptTime moves past
	// lastFailure, so ob waits for the next failure.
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

// shouldRecordSiblingWait reports whether the wait for a sibling must be written to the status, which also pauses the retry
// deadline. Most waits last for one request and are not worth a write. A wait is recorded only if the sibling or f.Outbox
// has already had an attempt, because it can then be long.
func shouldRecordSiblingWait(f Facts, ahead sibling) bool {
	if wasDelayedByQuietHours(f.Outbox) {
		return false // The write would overwrite the reason QuietHours, which later decisions need.
	}
	isProviderPaused := f.Provider != nil && f.Provider.Status.Pause != nil
	if isProviderPaused && RecordedCause(f.Outbox) == CauseProviderNotReady {
		// The reason would alternate: each failed attempt at the paused provider would change it back to ProviderNotReady.
		return false
	}
	isSiblingRetrying := ahead.outbox != nil && ahead.outbox.Status.Attempts > 0 && IsBacklog(ahead.outbox)
	return isSiblingRetrying || f.Outbox.Status.Attempts > 0
}

// IsWaitingForOrder reports whether a sibling is ahead of an outbox.
func IsWaitingForOrder(f Facts) bool {
	_, isWaiting := checkOrder(f)
	return isWaiting
}

// IsBlockedBySibling reports whether an outbox waits for a sibling, and the dispatcher would record that wait.
func IsBlockedBySibling(f Facts) bool {
	d, _ := checkOrder(f)
	return d.Cause == CauseFailingSibling
}

// QueuedSince returns the time by which an outbox is sorted in its provider's backlog. The outbox takes the transition time
// of the oldest pending notification of its item to that provider. With its own time, each new repeat would move the item
// to the end of the backlog.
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
