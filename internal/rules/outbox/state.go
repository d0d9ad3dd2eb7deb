// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package outbox

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
)

// State is how far the delivery of an outbox has come. It is derived from the status and not stored. What the outbox
// waits for in that state is its Cause.
type State string

const (
	// StateNew means that the status records no attempt. If the outbox has a Lease, its holder may have sent a request.
	StateNew State = "New"
	// StateDormant means that a deletion resolve waits for the deletion of its WorkItem. It is not backlog until then.
	StateDormant State = "Dormant"
	// StateRequeued means that no request was sent, even if there is a Lease. The outbox was revived, its first attempt was
	// aborted, or it is a deletion resolve whose item was deleted. The Lease no longer proves an attempt, so even the first
	// attempt is written to the status before it is sent.
	StateRequeued State = "Requeued"
	// StateInFlight means that an attempt was counted and has no outcome. Its holder may have crashed.
	StateInFlight State = "InFlight"
	// StateAwaitingAttribution means that the receiver rejected the notification permanently, and that it is not yet
	// known whether the notification or the provider is at fault.
	StateAwaitingAttribution State = "AwaitingAttribution"
	// StateAwaitingFix means that the last attempt failed, and that the next is due as soon as the provider allows it.
	StateAwaitingFix State = "AwaitingFix"
	// StateBackingOff means that the last attempt failed or was lost, and that the next is due after the backoff.
	StateBackingOff State = "BackingOff"
	// StateReplayed means that a user has requested the next attempt, which has not begun.
	StateReplayed State = "Replayed"
	// StateFinished means that the outbox has a terminal phase.
	StateFinished State = "Finished"
)

// StateOf returns the state of an outbox. Whether nextAttemptTime is set has a different meaning in each state, so other
// functions must use StateOf and not test that field.
func StateOf(ob *v1alpha1.NotificationOutbox) State {
	st := &ob.Status
	last := st.LastAttempt
	isScheduled := st.NextAttemptTime != nil
	switch {
	case apiutil.IsFinished(st):
		return StateFinished
	case last != nil && last.Outcome == "":
		return StateInFlight
	case isScheduled && st.Decision != nil && st.NextAttemptTime.Equal(st.Decision.Time):
		// A replay sets nextAttemptTime to the time of the decision, and the next attempt clears it.
		return StateReplayed
	case st.Attempts == 0 && isScheduled:
		return StateRequeued
	case st.Attempts == 0 && IsDeletionResolve(ob):
		return StateDormant
	case st.Attempts == 0:
		return StateNew
	case isPausedByOwnAttempt(st), st.ExcusedSince != nil && !isScheduled:
		// The last attempt has paused the provider, or the retry deadline is paused and no retry is scheduled.
		return StateAwaitingFix
	case !isScheduled && last != nil && last.FinishTime != nil && providerhealth.IsPermanentRejection(last.Reason):
		// RecordOutcome schedules no retry after such a rejection.
		return StateAwaitingAttribution
	}
	return StateBackingOff
}

// MayBeInFlight reports whether a request may be in flight, given that a replica holds a valid claim on the outbox.
// StateNew counts, because the status does not show a first attempt until it ends.
func MayBeInFlight(ob *v1alpha1.NotificationOutbox) bool {
	state := StateOf(ob)
	return state == StateNew || state == StateInFlight
}

// IsDormant reports whether an outbox is in StateDormant.
func IsDormant(ob *v1alpha1.NotificationOutbox) bool { return StateOf(ob) == StateDormant }

// IsBacklog reports whether an outbox waits for its delivery.
func IsBacklog(ob *v1alpha1.NotificationOutbox) bool {
	state := StateOf(ob)
	return state != StateFinished && state != StateDormant
}

// isPausedByOwnAttempt reports whether an outbox's own last attempt paused its provider. Its status then already shows the
// reason for the wait.
func isPausedByOwnAttempt(st *v1alpha1.NotificationOutboxStatus) bool {
	lastReason := apiutil.LastAttemptReason(st)
	if st.ExcusedSince == nil || lastReason == "" {
		return false // Such an attempt would have left both a reason and a paused retry deadline.
	}
	if providerhealth.NeedsFixReason(lastReason) {
		return true // A reason such as Unauthorized means that a user has to fix the provider.
	}
	// Other reasons, such as a timeout, pause the provider only sometimes. The attempt caused the pause if Delivered still
	// shows the attempt's reason. Any other block, such as quiet hours, would have overwritten that reason.
	return apiutil.DeliveredCondition(st).Reason == lastReason
}
