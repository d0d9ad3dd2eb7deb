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

// listSiblings returns the siblings of an outbox in the order of their events, and its own position among them. own is
// -1 if the outbox is exempt from ordering: a replay is what a user asked for, and a follow-up to an incident affects
// no other incident.
func listSiblings(f Facts) (all []sibling, own int) {
	if f.Item == nil {
		return nil, -1
	}
	hasIncidents := apiutil.HasIncident(f.Outbox)
	for i := range f.Item.Status.Notifications {
		s := sibling{Intent: &f.Item.Status.Notifications[i]}
		if s.ProviderName != f.Outbox.Spec.ProviderName {
			continue
		}
		isIncidentFollowUp := hasIncidents && intent.IsFollowUp(s.Transition)
		isOtherTicket := HasTicket(f.Outbox) && s.Occurrence != f.Outbox.Spec.Occurrence
		if isIncidentFollowUp || isOtherTicket {
			continue
		}
		if s.OutboxName == f.Outbox.Name {
			s.outbox = f.Outbox
		} else if intent.IsPending(s.Phase) || intent.IsReversible(s.Reason) {
			s.outbox = findOutboxOf(f, s.Intent)
		}
		all = append(all, s)
	}
	// A write that starts an occurrence lists the Cleared of the previous one last.
	slices.SortStableFunc(all, func(a, b sibling) int { return cmp.Compare(a.Occurrence, b.Occurrence) })
	own = slices.IndexFunc(all, func(s sibling) bool { return s.OutboxName == f.Outbox.Name && !s.isReplayed() })
	return all, own
}

func findOutboxOf(f Facts, in *v1alpha1.Intent) *v1alpha1.NotificationOutbox {
	if f.FindOutbox == nil {
		return nil
	}
	if ob := f.FindOutbox(in.OutboxName); ob != nil && MatchesIntent(ob, f.Item, in) {
		return ob
	}
	return nil
}

// result returns the phase and reason of a sibling. Its outbox has them before the item's status does.
func (s sibling) result() (v1alpha1.NotificationPhase, string) {
	if s.outbox == nil {
		return s.Phase, s.Reason
	}
	st := &s.outbox.Status
	phase := cmp.Or(st.Phase, v1alpha1.OutboxPending)
	return v1alpha1.NotificationPhase(phase), apiutil.DeliveredCondition(st).Reason
}

func (s sibling) isReplayed() bool { return s.outbox != nil && s.outbox.Status.Decision != nil }

// isDelivered reports whether a sibling counts as delivered. A Held one does: it may have arrived, and its provider
// prefers a delay to a duplicate.
func (s sibling) isDelivered() bool {
	phase, reason := s.result()
	return phase == v1alpha1.NotificationSent || phase == v1alpha1.NotificationHeld || reason == outcome.ReasonPartiallyDelivered
}

// isDelayed reports whether a sibling has failed, or was blocked or superseded. Any other may have a request in flight.
func (s sibling) isDelayed() bool {
	if s.outbox == nil {
		return false
	}
	_, reason := s.result()
	isUnderway := reason == "" || reason == v1alpha1.ReasonAttemptRunning || reason == v1alpha1.ReasonWaitingForRateLimit
	if isUnderway {
		return false
	}
	// A replica that takes over a claim sees the lost attempt before its siblings can.
	return apiutil.LastAttemptReason(&s.outbox.Status) != v1alpha1.ReasonHolderLost
}

// isReplaceable reports whether the delivery of a later notification makes a sibling unnecessary. A receiver that wants
// every event does not get those that quiet hours delayed.
func (s sibling) isReplaceable(format v1alpha1.ProviderType) bool {
	return !apiutil.TraitsOf(format).WantsEveryEvent || wasDelayedByQuietHours(s.outbox)
}

// checkReplaced supersedes a notification that the delivery of a sibling has made unnecessary. It precedes
// checkSuppression, whose reasons are reversible.
func checkReplaced(f Facts) (Decision, bool) {
	all, own := listSiblings(f)
	if own < 0 {
		return Decision{}, false
	}
	self := all[own]
	replacesSelf := func(later sibling) bool {
		if intent.IsFollowUp(later.Transition) && !intent.IsFollowUp(self.Transition) {
			return false // A follow-up replaces only other follow-ups.
		}
		return later.isDelivered()
	}
	if self.isReplaceable(f.Outbox.Spec.Payload.Format) && slices.ContainsFunc(all[own+1:], replacesSelf) {
		return finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonOutdated), true
	}
	if self.Cause == v1alpha1.RepeatReassigned && wasNewAssigneeNotified(f, self, all[:own]) {
		return finishAs(v1alpha1.OutboxSuperseded, v1alpha1.ReasonOutdated).
			WithMessage(conditions.Message{"the previous notification was already delivered to the recipient for the new assignee"}), true
	}
	return Decision{}, false
}

// wasNewAssigneeNotified reports whether the notification before a repeat went to the current recipient, which happens
// if it was still pending when the assignee changed, or if the provider has only one recipient.
func wasNewAssigneeNotified(f Facts, repeat sibling, earlier []sibling) bool {
	if f.Provider == nil {
		return false
	}
	routing := apiutil.RoutingOf(f.Provider)
	hasSkipped := false
	for _, s := range slices.Backward(earlier) {
		if intent.IsFollowUp(s.Transition) {
			continue
		}
		if !routing.IsEnabled() {
			return s.isDelivered()
		}
		if phase, _ := s.result(); phase == v1alpha1.NotificationSuperseded {
			hasSkipped = true // The repeat may have replaced it, and then stands for it too.
			continue
		}
		ob := findOutboxOf(f, s.Intent)
		if ob == nil || ob.Status.Phase != v1alpha1.OutboxSent {
			return false
		}
		// The repeat may also stand for one that was due in the same write, for example because an acknowledgement ended.
		standsForAnother := hasSkipped || repeat.TransitionTime.Equal(f.Item.Status.RepeatTime)
		isNeededAnyway := standsForAnother && !repeat.TransitionTime.Before(ob.Status.SentTime)
		// That does not matter if an escalation was due too.
		isEscalatedSince := s.Transition == v1alpha1.TransitionEscalated && !ob.Status.SentTime.Before(repeat.TransitionTime)
		if isNeededAnyway && !isEscalatedSince {
			return false
		}
		return DeliveredTo(ob) == routing.FindRecipient(f.Item.Spec.Assignee)
	}
	return false
}

// sortQueue returns siblings in the order of delivery, which is oldest first. The exception is a replaceable sibling
// that is delayed, or is a step that became ready together with a later one. These come last and newest first, so each
// is sent only if no later one is delivered.
func sortQueue(f Facts, all []sibling) []sibling {
	var first, last []sibling
	for i, s := range all {
		isStepReadyTogether := func(later sibling) bool {
			if !intent.IsStep(later.Transition) {
				return false
			}
			return later.TransitionTime.Equal(s.TransitionTime) || haveAwaitedProvider(f.Provider, s, later)
		}
		isCombined := intent.IsStep(s.Transition) && slices.ContainsFunc(all[i+1:], isStepReadyTogether)
		if s.isReplaceable(f.Outbox.Spec.Payload.Format) && (isCombined || s.isDelayed()) {
			last = append(last, s)
		} else {
			first = append(first, s)
		}
	}
	slices.Reverse(last)
	return append(first, last...)
}

// haveAwaitedProvider reports whether two siblings were both waiting for their provider when it was created.
func haveAwaitedProvider(p *v1alpha1.NotificationProvider, earlier, later sibling) bool {
	if p == nil || earlier.outbox == nil {
		return false
	}
	if earlier.outbox.CreationTimestamp.Before(&p.CreationTimestamp) {
		return false // No outbox is created without a provider, so this one did not wait: the provider was recreated.
	}
	return later.TransitionTime.Before(&p.CreationTimestamp)
}

// checkOrder delays a notification while a sibling is ahead of it. A change of that sibling's outbox enqueues this one.
func checkOrder(f Facts) (Decision, bool) {
	if HasTicket(f.Outbox) && FindTicket(f) == "" {
		return checkTicketCreation(f)
	}
	all, own := listSiblings(f)
	if own < 0 || f.FindOutbox == nil {
		return Decision{}, false
	}
	for _, ahead := range sortQueue(f, all) {
		if ahead.OutboxName == f.Outbox.Name {
			break
		}
		if until, isAwaited := shouldWaitFor(f, ahead); isAwaited {
			isLater := slices.Index(all, ahead) > own
			cause := classifySiblingWait(f, ahead, isLater)
			return WaitFor(cause, until).WithMessage(conditions.AwaitingOtherOutbox.With(ahead.OutboxName)), true
		}
	}
	return Decision{}, false
}

// shouldWaitFor reports whether a sibling ahead can make progress. One that is blocked for a reason of its own, such as
// a changed provider type, must not block the others. until is zero unless the wait ends without an event.
func shouldWaitFor(f Facts, ahead sibling) (until time.Time, isAwaited bool) {
	if ahead.outbox == nil {
		until = datetime.Later(apiutil.TimeOf(ahead.TransitionTime), f.Outbox.CreationTimestamp.Time)
		if f.Provider != nil {
			until = datetime.Later(until, f.Provider.CreationTimestamp.Time) // No outbox is created without it.
		}
		for _, trigger := range intent.ReferencedBy(f.Item.Status.Notifications, ahead.Intent) {
			if ob := findOutboxOf(f, trigger); ob != nil {
				until = datetime.Later(until, apiutil.TimeOf(ob.Status.FinishedTime)) // A follow-up waits for its triggers.
			}
		}
		until = until.Add(creationGrace)
		return until, f.Now.Before(until) && isOutboxExpected(f, ahead.Intent)
	}
	_, reason := ahead.result()
	if ahead.isReplayed() || reason == v1alpha1.ReasonClaimRefused || canOvertake(f.Outbox, ahead.outbox) {
		return time.Time{}, false
	}
	// Decide for the sibling, which has the same item and provider.
	f.Outbox = ahead.outbox
	d := decideIgnoringOrder(f)
	willBeAttempted := d.Action == Attempt || d.Cause.AwaitsOnlyAttempt()
	isAboutToChange := d.Action == Revive || d.Cause == CauseRevival || d.Cause == CauseItemStatus
	// A notification that is about to be superseded may still have a request in flight.
	mayBeInFlight := d.Action == Finish && !ahead.isDelayed()
	return time.Time{}, willBeAttempted || isAboutToChange || mayBeInFlight
}

// isOutboxExpected reports whether the controller is about to create the outbox of a sibling.
func isOutboxExpected(f Facts, in *v1alpha1.Intent) bool {
	st := &f.Item.Status
	isRevivable := in.Phase == v1alpha1.NotificationSuperseded && intent.IsReversible(in.Reason) && intent.CanRevive(f.Item, in)
	isWanted := isRevivable || (intent.IsPending(in.Phase) && !intent.IsSuppressed(f.Item, in))
	if !isWanted || meta.IsStatusConditionTrue(st.Conditions, v1alpha1.ConditionStalled) {
		return false
	}
	if !intent.IsFollowUp(in.Transition) {
		return true
	}
	// A follow-up gets no outbox until its triggers have finished, so a trigger must not wait for it.
	triggers := intent.ReferencedBy(st.Notifications, in)
	return !slices.Contains(triggers, st.Notification(f.Outbox.Name))
}

// canOvertake reports whether a notification gets an attempt although another is ahead of it. It gets one after each
// failure of the other, so the order still holds when a receiver recovers between two retries.
func canOvertake(ob, ahead *v1alpha1.NotificationOutbox) bool {
	last := ahead.Status.LastAttempt
	failingSince := ahead.Status.RetryStartTime
	if last == nil || last.FinishTime == nil || failingSince == nil {
		return false
	}
	lastFailure := last.FinishTime.Time
	if lastFailure.Sub(failingSince.Time) < overtakeAfter {
		return false
	}
	readySince := datetime.Later(apiutil.TimeOf(ob.Status.NextAttemptTime), PendingSince(ob))
	return !lastFailure.Before(readySince)
}

// classifySiblingWait returns the cause of a wait for a sibling. The usual wait lasts for one request and is not worth a
// write. After a failure it is recorded, which also pauses the retry deadline.
func classifySiblingWait(f Facts, ahead sibling, isLater bool) Cause {
	isSiblingRetrying := ahead.outbox != nil && ahead.outbox.Status.Attempts > 0 && IsBacklog(ahead.outbox)
	hasFailed := f.Outbox.Status.Attempts > 0 || isSiblingRetrying
	// While the provider is paused, each failed probe would overwrite this cause with ProviderNotReady again.
	isProbing := f.Provider != nil && f.Provider.Status.Pause != nil && RecordedCause(f.Outbox) == CauseProviderNotReady
	switch {
	case hasFailed && !isProbing && !wasDelayedByQuietHours(f.Outbox):
		return CauseFailingSibling
	case isLater:
		return CauseLaterSibling
	}
	return CauseEarlierSibling
}

// IsWaitingForOrder reports whether a sibling is ahead of an outbox.
func IsWaitingForOrder(f Facts) bool {
	_, isWaiting := checkOrder(f)
	return isWaiting
}

// QueuedSince returns when the oldest pending notification of an outbox's item and provider was committed. The outbox
// takes that one's place in the provider's backlog. Otherwise each repeat would move the item to the end.
func QueuedSince(f Facts) time.Time {
	since := PendingSince(f.Outbox)
	if f.Item == nil {
		return since
	}
	for i := range f.Item.Status.Notifications {
		in := &f.Item.Status.Notifications[i]
		if in.ProviderName == f.Outbox.Spec.ProviderName && intent.IsPending(in.Phase) {
			since = apiutil.Earlier(since, apiutil.TimeOf(in.TransitionTime))
		}
	}
	return since
}
