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
	if since, late := lifecycle.UnrecordedSince(item, now); late && len(item.Spec.Notify) > 0 {
		out := Report{Undelivered: ObstacleNotRecorded}
		for _, target := range item.Spec.Notify {
			out.Waits = append(out.Waits, Wait{Provider: target.ProviderName, Obstacle: ObstacleNotRecorded, Since: since})
		}
		return out
	}
	var out Report
	last := map[string]Obstacle{} // By provider. A later notification makes up for an earlier one.
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		if in.Phase == v1alpha1.NotificationSuperseded {
			continue
		}
		obstacle, since := findObstacle(item, in, lookup, now)
		if !since.IsZero() {
			out.Waits = append(out.Waits, Wait{Provider: in.ProviderName, Obstacle: obstacle, Since: since})
		}
		if intent.IsAboutOverdue(in, item.Status.Occurrence) {
			last[in.ProviderName] = obstacle
		}
	}
	if item.Status.Phase != v1alpha1.PhaseOverdue || !lifecycle.IsActive(item) || intent.IsAcknowledged(item) {
		return out
	}
	for _, obstacle := range last {
		rank := slices.Index(obstacles, obstacle)
		if rank < 0 {
			continue // The provider's last notification was sent or is not due.
		}
		if out.Undelivered == "" || rank < slices.Index(obstacles, out.Undelivered) {
			out.Undelivered = obstacle
		}
	}
	return out
}

// findObstacle returns why a notification is undelivered and since when it has waited. obstacle is empty if it was sent
// or is not due, and since is zero unless it is still waiting.
func findObstacle(item *v1alpha1.WorkItem, in *v1alpha1.Intent, lookup Lookup, now time.Time) (obstacle Obstacle, since time.Time) {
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
	}
	if !isDue(item, in, ob, now) || in.TransitionTime == nil {
		return "", time.Time{}
	}
	since = in.TransitionTime.Time
	if ob != nil && ob.Status.Decision != nil && ob.Status.Decision.Time != nil {
		since = ob.Status.Decision.Time.Time
	}
	return pendingObstacle(item, in, ob, lookup, now), since
}

// isDue reports whether a pending notification is due. A follow-up is due once it has an outbox, which is created
// after its triggers finish.
func isDue(item *v1alpha1.WorkItem, in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox, now time.Time) bool {
	if intent.IsFollowUp(in.Transition) {
		return ob != nil
	}
	return intent.Evaluate(intent.NewFacts(item, now), in).Action == intent.Send
}

// pendingObstacle returns the obstacle of a pending notification. The provider's current state takes precedence over the
// outbox's status, which may be out of date.
func pendingObstacle(
	item *v1alpha1.WorkItem, in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox, lookup Lookup, now time.Time,
) Obstacle {
	provider := lookup.Provider(in.ProviderName)
	switch {
	case provider == nil:
		return ObstacleProviderNotFound
	case provider.Spec.Suspend:
		return ObstacleProviderSuspended
	case ob == nil && hasReason(item.Status.Conditions, v1alpha1.ConditionReady, v1alpha1.ReasonProviderNotFound):
		return ObstacleProviderNotFound // It exists but is not shared with the item's namespace.
	case ob == nil && meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionStalled):
		return ObstacleRefused
	case meta.IsStatusConditionFalse(provider.Status.Conditions, v1alpha1.ConditionReady):
		return ObstacleProviderNotReady
	case ob == nil:
		return ObstaclePending
	}
	f := NewFacts(item, ob, lookup, now)
	cause := outbox.CurrentCause(f)
	if cause == outbox.CauseQueued && isWaitingForGroup(f) {
		cause = outbox.CauseGrouping
	}
	return cause.Names().Obstacle
}

// NewFacts returns the dispatcher's facts about an outbox, as far as the stored objects show them.
func NewFacts(item *v1alpha1.WorkItem, ob *v1alpha1.NotificationOutbox, lookup Lookup, now time.Time) outbox.Facts {
	p := lookup.Provider(ob.Spec.ProviderName)
	f := outbox.Facts{Outbox: ob, Item: item, IsItemLive: true, Provider: p, Now: now, FindOutbox: lookup.Outbox}
	f.Quiet = outbox.QuietHours(item, p, lookup.Provider)
	if p != nil && providerhealth.IsPauseInForce(p.Status.Pause, p, now) {
		f.Pause = p.Status.Pause
	}
	// Views cannot read a tracker's URL, on which it depends whether the dispatcher can update a ticket. If the outbox
	// records a wait that makes sense only without a ticket to update, assume that the URL changed.
	if outbox.HasTicket(ob) && outbox.RecordedCause(ob) == outbox.CauseFailingSibling && !outbox.IsWaitingForOrder(f) {
		moved := f
		moved.CanUpdate = func(string) bool { return false }
		if outbox.IsWaitingForOrder(moved) {
			return moved
		}
	}
	return f
}

// hasReason reports whether the condition of this type has this reason.
func hasReason(conditions []metav1.Condition, kind, reason string) bool {
	c := meta.FindStatusCondition(conditions, kind)
	return c != nil && c.Reason == reason
}

// isWaitingForGroup reports whether the first attempt of a notification may still be waiting for its group. The
// dispatcher does not record that wait.
func isWaitingForGroup(f outbox.Facts) bool {
	wait, _ := outbox.GroupingWait(f)
	if wait == 0 {
		return false
	}
	readySince := datetime.Later(outbox.EnqueueTime(f.Outbox).Time, FindQuietHoursEnd(f, wait))
	return f.Now.Before(readySince.Add(wait))
}

// FindQuietHoursEnd returns the end of the quiet hours that delayed a notification lookback ago, or zero if none did. The
// outbox does not record when they ended.
func FindQuietHoursEnd(f outbox.Facts, lookback time.Duration) time.Time {
	f.Now = f.Now.Add(-lookback)
	if d := outbox.Decide(f); d.Cause == outbox.CauseQuietHours {
		return d.At
	}
	return time.Time{}
}

// DiagnoseResolve returns why an outbox leaves an incident open, or "" if it does not. It needs no intent, so it also
// covers deleted items. The other outboxes of a deleted item are never sent, and do not count.
func DiagnoseResolve(ob *v1alpha1.NotificationOutbox, hasItem bool) string {
	if outbox.IsDormant(ob) {
		return ""
	}
	if !hasItem && !outbox.IsDeletionResolve(ob) {
		return ""
	}
	return lifecycle.UnresolvedReason(ob)
}
