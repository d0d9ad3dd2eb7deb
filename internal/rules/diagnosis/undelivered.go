// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package diagnosis

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
)

// Obstacle says why somebody was not notified. Metrics have it as a label, so the list is closed.
type Obstacle string

// The obstacles. Of several, the first one in this list counts: it needs a person most.
const (
	// ObstacleDeadLettered means that the operator gave up.
	ObstacleDeadLettered Obstacle = "DeadLettered"
	// ObstacleHeld means that a person has to decide whether to send the notification again.
	ObstacleHeld Obstacle = "Held"
	// ObstacleProviderNotFound means that the provider does not exist.
	ObstacleProviderNotFound Obstacle = "ProviderNotFound"
	// ObstacleRefused means that the API server refuses the outbox or its claim, or that another
	// object has the outbox's name.
	ObstacleRefused Obstacle = "OutboxRefused"
	// ObstacleProviderNotReady means that the provider or its receiver has to be corrected.
	ObstacleProviderNotReady Obstacle = "ProviderNotReady"
	// ObstacleAttemptFailed means that the last attempt failed. There will be another one.
	ObstacleAttemptFailed Obstacle = "AttemptFailed"
	// ObstacleNotRecorded means that the due time has passed, and that no replica has recorded it.
	ObstacleNotRecorded Obstacle = "NotRecorded"
	// ObstaclePending means that nothing keeps the notification from being sent: it is its turn soon.
	ObstaclePending Obstacle = "Pending"
	// ObstacleRateLimited means that the rate limit of the provider delays the notification.
	ObstacleRateLimited Obstacle = "RateLimited"
	// ObstacleProviderSuspended means that the provider is suspended, as somebody wished.
	ObstacleProviderSuspended Obstacle = "ProviderSuspended"
	// ObstacleQuietHours means that the provider has quiet hours.
	ObstacleQuietHours Obstacle = "QuietHours"
)

var obstacles = []Obstacle{
	ObstacleDeadLettered, ObstacleHeld, ObstacleProviderNotFound, ObstacleRefused, ObstacleProviderNotReady,
	ObstacleAttemptFailed, ObstacleNotRecorded, ObstaclePending, ObstacleRateLimited, ObstacleProviderSuspended, ObstacleQuietHours,
}

// Lookup are the objects beside an item. Each function returns nil if there is no object of that name.
type Lookup struct {
	// Outbox returns an outbox of the item's namespace, and Provider a provider.
	Outbox   func(name string) *v1alpha1.NotificationOutbox
	Provider func(name string) *v1alpha1.NotificationProvider
}

// Wait is a notification that waits to be accepted.
type Wait struct {
	// Provider is the name of the provider that is to be notified.
	Provider string
	// Obstacle says what it waits for.
	Obstacle Obstacle
	// Since is when the item became due, if that is not recorded yet. Otherwise it is when the
	// transition was recorded, or when a person asked to send the notification again.
	Since time.Time
}

// Report says who has not heard of an item.
type Report struct {
	// Undelivered is why somebody was not notified that the item is overdue. It is empty if everybody was, if
	// nobody has to be, and if somebody has the item.
	Undelivered Obstacle
	// Waits are the notifications that wait, also those that say something else.
	Waits []Wait
}

// Diagnose finds out who has not heard of an item.
func Diagnose(item *v1alpha1.WorkItem, around Lookup, now time.Time) Report {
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
	last := map[string]Obstacle{} // By provider: who was told later knows.
	for i := range item.Status.Notifications {
		in := &item.Status.Notifications[i]
		if in.Phase == v1alpha1.NotificationSuperseded {
			continue
		}
		obstacle, since := obstacleTo(item, in, around, now)
		if !since.IsZero() {
			out.Waits = append(out.Waits, Wait{Provider: in.ProviderName, Obstacle: obstacle, Since: since})
		}
		if in.Occurrence == item.Status.Occurrence && in.Transition != v1alpha1.TransitionReminder && !intent.IsFollowUp(in.Transition) {
			last[in.ProviderName] = obstacle
		}
	}
	if item.Status.Phase != v1alpha1.PhaseOverdue || !lifecycle.IsActive(item) || intent.IsAcknowledged(item) {
		return out
	}
	for _, obstacle := range last {
		if at := slices.Index(obstacles, obstacle); at >= 0 && (out.Undelivered == "" || at < slices.Index(obstacles, out.Undelivered)) {
			out.Undelivered = obstacle
		}
	}
	return out
}

// obstacleTo is what keeps a notification from its provider, and since when the notification waits. It is
// empty for one that was sent or is not to be sent, and since is zero for one that has ended.
func obstacleTo(item *v1alpha1.WorkItem, in *v1alpha1.Intent, around Lookup, now time.Time) (obstacle Obstacle, since time.Time) {
	if in.Phase == v1alpha1.NotificationSent {
		return "", time.Time{}
	}
	ob := around.Outbox(in.OutboxName)
	switch phase := lifecycle.PhaseOf(in, ob); phase {
	case v1alpha1.NotificationDeadLettered, v1alpha1.NotificationHeld:
		return Obstacle(phase), time.Time{}
	case v1alpha1.NotificationSent, v1alpha1.NotificationSuperseded:
		return "", time.Time{}
	case v1alpha1.NotificationRecorded, v1alpha1.NotificationPending:
	}
	if !isToBeSent(item, in, ob, now) || in.TransitionTime == nil {
		return "", time.Time{}
	}
	since = in.TransitionTime.Time
	if ob != nil && ob.Status.Decision != nil && ob.Status.Decision.Time != nil {
		since = ob.Status.Decision.Time.Time
	}
	return holdUp(item, in, ob, around, now), since
}

// isToBeSent tells whether an open notification is to be sent now. What refers to earlier notifications has no
// outbox before these have ended.
func isToBeSent(item *v1alpha1.WorkItem, in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox, now time.Time) bool {
	if intent.IsFollowUp(in.Transition) {
		return ob != nil
	}
	return intent.Evaluate(intent.NewFacts(item, now), in).Action == intent.Send
}

// holdUp is what an open notification waits for. What the provider is now counts more than what its outbox
// says, which may be old.
func holdUp(item *v1alpha1.WorkItem, in *v1alpha1.Intent, ob *v1alpha1.NotificationOutbox, around Lookup, now time.Time) Obstacle {
	provider := around.Provider(in.ProviderName)
	switch {
	case provider == nil:
		return ObstacleProviderNotFound
	case provider.Spec.Suspend:
		return ObstacleProviderSuspended
	case ob == nil && because(item.Status.Conditions, v1alpha1.ConditionReady, v1alpha1.ReasonProviderNotFound):
		return ObstacleProviderNotFound // It exists, and is not shared with the item's namespace.
	case ob == nil && meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionStalled):
		return ObstacleRefused
	case meta.IsStatusConditionFalse(provider.Status.Conditions, v1alpha1.ConditionReady):
		return ObstacleProviderNotReady
	case ob == nil:
		return ObstaclePending
	}
	switch apiutil.DeliveredCondition(&ob.Status).Reason {
	case v1alpha1.ReasonProviderNotFound:
		return ObstacleProviderNotFound
	case v1alpha1.ReasonClaimRefused, v1alpha1.ReasonNotRequested:
		return ObstacleRefused
	case v1alpha1.ReasonFormatMismatch:
		return ObstacleProviderNotReady
	case v1alpha1.ReasonQuietHours:
		// The outbox says so until the next attempt, which may be long in coming after the quiet hours.
		f := outbox.Facts{Outbox: ob, Item: item, IsItemLive: true, Provider: provider, Quiet: outbox.QuietHours(item, provider, around.Provider), Now: now}
		if outbox.Decide(f).Reason == v1alpha1.ReasonQuietHours {
			return ObstacleQuietHours
		}
	}
	// A provider that fails must alert as such, even if its retries use up the rate limit.
	hasFailed := ob.Status.Attempts > 0 && apiutil.DeliveredCondition(&ob.Status).Reason != v1alpha1.ReasonReplayed
	if outbox.IsRateLimited(&ob.Status) && !hasFailed {
		return ObstacleRateLimited
	}
	if ob.Status.Attempts > 0 {
		return ObstacleAttemptFailed
	}
	return ObstaclePending
}

// because tells whether a condition has this reason.
func because(conditions []metav1.Condition, kind, reason string) bool {
	c := meta.FindStatusCondition(conditions, kind)
	return c != nil && c.Reason == reason
}
