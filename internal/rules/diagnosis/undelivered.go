// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package diagnosis

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// Obstacle is the reason why a notification is undelivered. It is a metric label, so the set of values is fixed.
type Obstacle = outbox.Obstacle

// The obstacles, ordered by how much they need manual action. If several apply, the first is reported.
const (
	// ObstacleDeadLettered means that the operator has stopped retrying.
	ObstacleDeadLettered Obstacle = "DeadLettered"
	// ObstacleHeld means that a user must decide whether to send the notification again.
	ObstacleHeld Obstacle = "Held"
	// ObstacleProviderNotFound means that the provider does not exist or is not shared with the item's namespace.
	ObstacleProviderNotFound = outbox.ObstacleProviderNotFound
	// ObstacleRefused means that the API server denies the outbox or its claim, or that another object has the outbox's
	// name.
	ObstacleRefused = outbox.ObstacleRefused
	// ObstacleProviderNotReady means that the provider or its receiver must be fixed.
	ObstacleProviderNotReady = outbox.ObstacleProviderNotReady
	// ObstacleAttemptFailed means that the last attempt failed and will be retried.
	ObstacleAttemptFailed = outbox.ObstacleAttemptFailed
	// ObstacleNotRecorded means that the due time has passed, but the item's status does not show it yet.
	ObstacleNotRecorded Obstacle = "NotRecorded"
	// ObstaclePending means that the notification is queued and nothing blocks it.
	ObstaclePending = outbox.ObstaclePending
	// ObstacleRateLimited means that the rate limit of the provider delays the notification.
	ObstacleRateLimited = outbox.ObstacleRateLimited
	// ObstacleProviderSuspended means that a user has suspended the provider.
	ObstacleProviderSuspended = outbox.ObstacleProviderSuspended
	// ObstacleQuietHours means that the provider's quiet hours delay the notification.
	ObstacleQuietHours = outbox.ObstacleQuietHours
	// ObstacleGrouping means that the notification waits for others to share its message.
	ObstacleGrouping = outbox.ObstacleGrouping
)

var obstacles = []Obstacle{
	ObstacleDeadLettered, ObstacleHeld, ObstacleProviderNotFound, ObstacleRefused, ObstacleProviderNotReady,
	ObstacleAttemptFailed, ObstacleNotRecorded, ObstaclePending, ObstacleRateLimited, ObstacleProviderSuspended, ObstacleQuietHours,
	ObstacleGrouping,
}

// Lookup finds the objects that an item refers to. Each function returns nil if the object does not exist.
type Lookup struct {
	// Outbox returns an outbox in the item's namespace. Provider returns a provider by the name that the item uses.
	Outbox   func(name string) *v1alpha1.NotificationOutbox
	Provider func(name string) *v1alpha1.NotificationProvider
}

// Wait is a notification that its provider has not accepted yet.
type Wait struct {
	// Provider is the name of the provider to notify.
	Provider string
	// Obstacle is the reason for the wait.
	Obstacle Obstacle
	// Since is when the transition was recorded or the notification was replayed. For ObstacleNotRecorded, it is when
	// the item became due.
	Since time.Time
}

// Report describes the undelivered notifications of an item.
type Report struct {
	// Undelivered is why a provider has not been notified that the item is overdue. It is empty if all were notified,
	// if none has to be, or if the item is acknowledged.
	Undelivered Obstacle
	// Waits lists the waiting notifications of all transitions, including reminders and follow-ups.
	Waits []Wait
}

// Diagnose reports which notifications of an item are undelivered, and why.
func Diagnose(item *v1alpha1.WorkItem, lookup Lookup, now time.Time) Report {
	if item.DeletionTimestamp != nil {
		return Report{}
	}
	// Without spec.notify, no provider is notified at the due time, so none waits for the controller.
	if since, isUnrecorded := lifecycle.UnrecordedSince(item, now); isUnrecorded && len(item.Settings().Notify) > 0 {
		return reportUnrecorded(item, since)
	}
	var report Report
	// For report.Undelivered, only each provider's last overdue notification, escalation or repeat counts. For example, if
	// the overdue notification was dead-lettered but a later repeat was sent, the provider has been notified.
	lastByProvider := map[string]Obstacle{}
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		if in.Phase == v1alpha1.NotificationSuperseded {
			continue // It was not sent, so it must not hide an earlier failure in lastByProvider.
		}
		obstacle, since := findObstacle(item, in, lookup, now)
		if isWaiting := !since.IsZero(); isWaiting {
			report.Waits = append(report.Waits, Wait{Provider: in.ProviderName, Obstacle: obstacle, Since: since})
		}
		if intent.IsAboutOverdue(in, item.Status.Occurrence) {
			lastByProvider[in.ProviderName] = obstacle
		}
	}
	// IsActive reads the spec, which shows a completion or cancellation before the phase does.
	isOverdue := item.Status.Phase == v1alpha1.PhaseOverdue && deadline.Of(item).IsActive()
	if isOverdue && !intent.IsAcknowledged(item) {
		report.Undelivered = findWorstObstacle(lastByProvider)
	}
	return report
}

// reportUnrecorded returns the report for an item whose due time has passed, but which the controller has not marked as
// overdue yet. The item has no intents for the due time, so every provider in spec.notify counts as waiting.
func reportUnrecorded(item *v1alpha1.WorkItem, since time.Time) Report {
	report := Report{Undelivered: ObstacleNotRecorded}
	for _, target := range item.Settings().Notify {
		report.Waits = append(report.Waits, Wait{Provider: target.ProviderName, Obstacle: ObstacleNotRecorded, Since: since})
	}
	return report
}

// findWorstObstacle returns the obstacle that most needs manual action, or "" if no provider has one.
func findWorstObstacle(byProvider map[string]Obstacle) Obstacle {
	var worst Obstacle
	for _, obstacle := range byProvider {
		rank := slices.Index(obstacles, obstacle)
		if rank < 0 {
			continue // The obstacle is empty: the provider's notification was sent or is not due.
		}
		if worst == "" || rank < slices.Index(obstacles, worst) {
			worst = obstacle
		}
	}
	return worst
}

// findObstacle returns why a notification is undelivered, and since when it has waited:
//   - A pending notification that is due has an obstacle and a time.
//   - A dead-lettered or held notification has an obstacle and the zero time, because the operator no longer retries it.
//   - Any other notification needs no delivery now, and both results are zero.
func findObstacle(item *v1alpha1.WorkItem, in *v1alpha1.Intent, lookup Lookup, now time.Time) (obstacle Obstacle, since time.Time) {
	// Sent is final. For any other phase the outbox decides, because it may have finished or been replayed since.
	if in.Phase == v1alpha1.NotificationSent {
		return "", time.Time{}
	}
	ob := lookup.Outbox(in.OutboxName)
	switch phase := lifecycle.PhaseOf(in, ob); phase {
	case v1alpha1.NotificationDeadLettered, v1alpha1.NotificationHeld:
		return Obstacle(phase), time.Time{}
	case v1alpha1.NotificationSent, v1alpha1.NotificationSuperseded:
		return "", time.Time{}
	case v1alpha1.NotificationRecorded, v1alpha1.NotificationPending:
		// Handled below.
	}
	if !isDue(item, in, ob, now) || in.TransitionTime == nil {
		return "", time.Time{}
	}
	since = in.TransitionTime.Time
	if ob != nil && ob.Status.Decision != nil && ob.Status.Decision.Time != nil {
		since = ob.Status.Decision.Time.Time // A user has replayed the notification, which starts a new wait.
	}
	return pendingObstacle(item, in, ob, lookup, now), since
}

// isDue reports whether a pending notification should be sent now. A follow-up is due once it has an outbox: the
// controller creates that outbox only after the notifications that the follow-up updates have finished.
func isDue(item *v1alpha1.WorkItem, in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox, now time.Time) bool {
	if intent.IsFollowUp(in.Transition) {
		return ob != nil
	}
	f := intent.NewFacts(item, now)
	f.IsReplayedEvent = ob != nil && outbox.IsReplayedEvent(ob)
	return intent.Evaluate(f, in).Action == intent.Send
}

// pendingObstacle returns the obstacle of a pending notification, whose outbox may be nil. The provider's current state
// takes precedence over the outbox's status, which may be out of date.
func pendingObstacle(
	item *v1alpha1.WorkItem, in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox, lookup Lookup, now time.Time,
) Obstacle {
	provider := lookup.Provider(in.ProviderName)
	if provider == nil {
		return ObstacleProviderNotFound
	}
	if provider.Spec.Suspend {
		return ObstacleProviderSuspended
	}
	if ob == nil {
		return obstacleWithoutOutbox(item, provider)
	}
	f := NewFacts(item, ob, lookup, now)
	if isNotReady(provider) && !outbox.IsExemptFrom(f, provider.Status.Pause) {
		return ObstacleProviderNotReady
	}
	cause := outbox.CurrentCause(f)
	if cause == outbox.CauseQueued && isWaitingForGroup(f) {
		return outbox.CauseGrouping.Names().Obstacle
	}
	return cause.Names().Obstacle
}

// obstacleWithoutOutbox returns the obstacle of a notification that has no outbox, although its provider exists. The item's
// conditions show whether the controller is unable to create one.
func obstacleWithoutOutbox(item *v1alpha1.WorkItem, provider *v1alpha1.NotificationProvider) Obstacle {
	if hasReason(item.Status.Conditions, v1alpha1.ConditionReady, v1alpha1.ReasonProviderNotFound) {
		return ObstacleProviderNotFound // The provider exists, so it is not shared with the item's namespace.
	}
	if meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionStalled) {
		// An item is Stalled for only two reasons: the API server denies an outbox, or another object has the outbox's name.
		return ObstacleRefused
	}
	if isNotReady(provider) {
		return ObstacleProviderNotReady
	}
	return ObstaclePending
}

// isNotReady reports whether a provider's Ready condition is False. It returns false for a provider that has not been
// checked yet.
func isNotReady(provider *v1alpha1.NotificationProvider) bool {
	return meta.IsStatusConditionFalse(provider.Status.Conditions, v1alpha1.ConditionReady)
}

// NewFacts rebuilds, from the stored objects, the facts on which the dispatcher bases its decision about an outbox.
// Callers use the facts to repeat that decision. Facts that only the dispatcher knows, such as the contents of Secrets,
// are missing.
func NewFacts(item *v1alpha1.WorkItem, ob *v1alpha1.NotificationOutbox, lookup Lookup, now time.Time) outbox.Facts {
	provider := lookup.Provider(ob.Spec.ProviderName)
	// IsItemLive claims that the item did not come from a cache. Otherwise Decide could ask for another read of the item
	// instead of deciding.
	f := outbox.Facts{Outbox: ob, Item: item, IsItemLive: true, Provider: provider, Now: now, FindOutbox: lookup.Outbox}
	f.Quiet = outbox.QuietHours(item, provider, lookup.Provider)
	if provider != nil && providerhealth.IsPauseInForce(provider.Status.Pause, provider, now) {
		f.Pause = provider.Status.Pause
	}
	if hasTrackerMoved(f) {
		f.CanUpdate = canUpdateNoTicket
	}
	return f
}

// hasTrackerMoved reports whether the URL of a Ticket provider seems to have changed, so that the provider can no longer
// update its earlier tickets. The URL can be in a Secret, which only the dispatcher reads, so the change has to be
// inferred.
//
// The evidence is a wait that the dispatcher has recorded, and that only makes sense without a ticket. For example, an
// outbox waits for a held notification, which may have created a ticket. The dispatcher waits like that only if it knows
// of no ticket. If the item does record a ticket, that ticket must be at a previous URL.
func hasTrackerMoved(f outbox.Facts) bool {
	if !outbox.HasTicket(f.Outbox) || outbox.RecordedCause(f.Outbox) != outbox.CauseFailingSibling {
		return false
	}
	if outbox.IsWaitingForOrder(f) {
		return false // The outbox waits even if the tickets can be updated, so the wait proves nothing.
	}
	withoutTicket := f
	withoutTicket.CanUpdate = canUpdateNoTicket
	return outbox.IsBlockedBySibling(withoutTicket)
}

// canUpdateNoTicket is the Facts.CanUpdate of a provider whose tickets are all at a previous URL.
func canUpdateNoTicket(string) bool { return false }

// hasReason reports whether the condition of this type has this reason.
func hasReason(conditions []metav1.Condition, conditionType, reason string) bool {
	c := meta.FindStatusCondition(conditions, conditionType)
	return c != nil && c.Reason == reason
}

// isWaitingForGroup reports whether a notification may still be waiting for other notifications, to be sent with them in
// one message. The dispatcher does not record this wait, so it is computed again here. The wait starts when the outbox is
// enqueued or when quiet hours end, whichever is later.
func isWaitingForGroup(f outbox.Facts) bool {
	wait, _ := outbox.GroupingWait(f)
	if wait == 0 {
		return false
	}
	// Looking back by wait is enough: if quiet hours ended before that, the wait that followed them is over.
	readySince := datetime.Later(outbox.EnqueueTime(f.Outbox).Time, FindQuietHoursEnd(f, wait))
	return f.Now.Before(readySince.Add(wait))
}

// FindQuietHoursEnd returns the end of the quiet hours that were delaying a notification at f.Now minus lookback, or the
// zero time if none were. The outbox does not record when quiet hours ended, so the dispatcher's decision is repeated for
// that earlier time.
func FindQuietHoursEnd(f outbox.Facts, lookback time.Duration) time.Time {
	f.Now = f.Now.Add(-lookback)
	if decision := outbox.Decide(f); decision.Cause == outbox.CauseQuietHours {
		return decision.At
	}
	return time.Time{}
}

// DiagnoseResolve returns why an outbox has failed to resolve its incident. It returns "" if the outbox is not a resolve
// or has not failed. Only the outbox is read, so the diagnosis also works after the item was deleted.
func DiagnoseResolve(ob *v1alpha1.NotificationOutbox, hasItem bool) string {
	if outbox.IsDormant(ob) {
		return "" // A dormant outbox is not due until its item is deleted.
	}
	if !hasItem && !outbox.IsDeletionResolve(ob) {
		// After an item is deleted, only the outbox that was kept dormant for that case is still sent.
		return ""
	}
	return lifecycle.UnresolvedReason(ob)
}
