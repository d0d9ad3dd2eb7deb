// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package diagnosis

import (
	"slices"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
)

// stallAfter is how long a notification may be due outside an ordinary wait. A shorter fault rewrites no item.
const stallAfter = time.Minute

// Activity is what a process has seen of a provider's other notifications. Only that tells a backlog from a queue behind a
// failing provider, because an outbox records neither.
type Activity struct {
	// LastDelivery is when the provider last accepted a notification.
	LastDelivery time.Time
	// IsFailing is true if the provider's latest attempt has failed.
	IsFailing bool
}

// Stall is the result of FindStall.
type Stall struct {
	// At is when the notification counts as stalled if nothing changes. It is zero during an ordinary wait.
	At time.Time
	// WaitEnd is when an ordinary wait ends, or zero if that is unknown.
	WaitEnd time.Time
}

// FindStall returns when a pending notification has waited for too long. since is when the caller first saw it outside an
// ordinary wait. All times come from the caller's clock, so that clock skew has no effect.
func FindStall(item *v1alpha1.WorkItem, in *v1alpha1.Intent, lookup Lookup, activity Activity, since, now time.Time) Stall {
	obstacle, dueSince := findObstacle(item, in, lookup, now)
	if dueSince.IsZero() {
		return Stall{WaitEnd: apiutil.TimeOf(deadline.Of(item).SnoozeEnd)} // It is snoozed, or has just finished.
	}
	ob := lookup.Outbox(in.OutboxName)
	provider := lookup.Provider(in.ProviderName)
	if ob != nil && provider != nil {
		// This comes first, because a provider that is suspended for a while at night delays nothing.
		if until, isQuiet := outbox.FindQuietDelay(NewFacts(item, ob, lookup, now)); isQuiet {
			return Stall{WaitEnd: until}
		}
	}
	switch obstacle { //nolint:exhaustive // With the other obstacles, the notification waits for its turn.
	case ObstacleGrouping:
		return Stall{}
	case ObstacleProviderNotFound, ObstacleRefused, ObstacleProviderNotReady, ObstacleProviderSuspended:
		return Stall{At: since.Add(stallAfter)}
	}
	if hasFailedAttempt(ob) {
		return Stall{At: since.Add(stallAfter)}
	}
	// A backlog lasts for as long as the provider accepts notifications, even if one of them keeps failing.
	lastProgress := datetime.Later(since, activity.LastDelivery)
	if activity.IsFailing {
		return Stall{At: lastProgress.Add(stallAfter)}
	}
	if obstacle == ObstacleRateLimited {
		return Stall{}
	}
	return Stall{At: lastProgress.Add(longestIdleTime(provider) + stallAfter)}
}

// hasFailedAttempt reports whether an attempt of an outbox has failed since any replay, other than for the receiver's rate
// limit. ob may be nil.
func hasFailedAttempt(ob *v1alpha1.NotificationOutbox) bool {
	if ob == nil {
		return false
	}
	return slices.ContainsFunc(ob.Status.History, func(attempt v1alpha1.Attempt) bool {
		if replay := ob.Status.Decision; replay != nil && !replay.Time.Before(attempt.FinishTime) {
			return false
		}
		return IsFailure(&attempt) && attempt.Reason != outcome.ReasonRateLimited
	})
}

// IsFailure reports whether an attempt that delivered nothing suggests a fault of the provider. It does not if the operator
// interrupted it, or if the receiver rejected only its recipient or its content.
func IsFailure(attempt *v1alpha1.Attempt) bool {
	switch attempt.Reason {
	case outcome.ReasonCancelled, v1alpha1.ReasonHolderLost, outcome.ReasonRecipientRefused, outcome.ReasonRefused:
		return false
	}
	return true
}

// longestIdleTime returns how long a provider's settings can keep it from sending anything. An outbox does not always show
// these waits: a member of a group reports the rate limit only after a minute.
func longestIdleTime(provider *v1alpha1.NotificationProvider) time.Duration {
	var idle time.Duration
	if limit := provider.Spec.RateLimit; limit != nil {
		idle += limit.Period.Duration
	}
	if grouping := provider.Spec.Grouping; grouping != nil {
		idle += grouping.Wait.Duration
	}
	return idle
}
