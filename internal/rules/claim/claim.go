// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package claim decides which process may send a notification, based on the Lease that claims its outbox and on how
// long this process has observed that Lease.
//
// The package is pure: it has no clock, client or logger. Every time passed to it must carry a monotonic clock reading
// from this process.
//
// A claim makes concurrent delivery of the same notification unlikely, but it is not a fence: a Lease cannot stop a
// process that resumes after being paused for longer than its claim. The outbox's resourceVersion protects the recorded
// state in that case, and the idempotency key protects the effect at the provider.
//
// Clocks of different machines are never compared. Another holder's claim expires once this process has observed it
// unchanged for its full duration.
package claim

import (
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// Action is the next step for acquiring or keeping a claim.
type Action int

const (
	// Create means that no Lease exists. The process that creates it is the claim's first holder.
	Create Action = iota + 1
	// Renew means that this process holds the claim and may continue. Update the Lease with a resourceVersion
	// precondition.
	Renew
	// TakeOver means that the claim has expired. Update the Lease with a resourceVersion precondition, then re-read the
	// outbox before doing anything else.
	TakeOver
	// Wait means that the claim may still be valid. Check again after Step.After.
	Wait
)

// Facts is the input of Decide.
type Facts struct {
	// Lease is the Lease with the same name as the outbox, or nil if there is none.
	Lease *coordinationv1.Lease
	// Self is the identity of this process, unique per start.
	Self string
	// OutboxUID is the UID of the outbox to claim.
	OutboxUID types.UID
	// Duration is the provider's leaseDuration.
	Duration time.Duration
	// ObservedAt is when this process first observed the current version of the Lease.
	ObservedAt time.Time
	// Now is the time of the decision.
	Now time.Time
	// CanRenew is set if no earlier request from this process for the outbox can still take effect. Only then may the
	// process renew its own claim instead of waiting for it to expire.
	CanRenew bool
}

// Step is the result of Decide.
type Step struct {
	// Action is what the replica must do.
	Action Action
	// After is the delay before the next check, if Action is Wait.
	After time.Duration
}

// Decide returns what this process must do to acquire or keep the claim on an outbox.
func Decide(f Facts) Step {
	if f.Lease == nil {
		return Step{Action: Create}
	}
	if f.CanRenew && IsHeldBy(f.Lease, f.Self, f.OutboxUID) {
		return Step{Action: Renew}
	}
	// The claim expires when this process has seen the Lease unchanged for its whole duration. The Lease's renewTime is
	// not used, because it may come from another machine's clock. Without CanRenew, the process also waits for its own
	// claim to expire, because its earlier request may still take effect.
	unchangedFor := f.Now.Sub(f.ObservedAt)
	if left := DurationOf(f.Lease, f.Duration) - unchangedFor; left > 0 {
		return Step{Action: Wait, After: left}
	}
	return Step{Action: TakeOver}
}

// IsForOutbox reports whether a Lease claims the outbox with this UID, as opposed to an earlier outbox with the same name.
func IsForOutbox(lease *coordinationv1.Lease, outbox types.UID) bool {
	for _, ref := range lease.OwnerReferences {
		if ref.Kind == v1alpha1.KindNotificationOutbox && ref.UID == outbox {
			return true
		}
	}
	return false
}

// IsHeldBy reports whether the process with the identity self holds a Lease that claims the outbox with this UID. An empty
// identity holds nothing, not even a Lease without a holder.
func IsHeldBy(lease *coordinationv1.Lease, self string, outbox types.UID) bool {
	return self != "" && Holder(lease) == self && IsForOutbox(lease, outbox)
}

// Seconds converts a duration to leaseDurationSeconds. It rounds up, so that the Lease is never shorter than the provider's
// leaseDuration.
func Seconds(d time.Duration) int32 {
	return int32((d + time.Second - 1) / time.Second) //nolint:gosec // Admission bounds leaseDuration to one hour.
}

// New returns the first Lease for an outbox.
func New(outbox *v1alpha1.NotificationOutbox, holder string, duration time.Duration, now time.Time) *coordinationv1.Lease {
	lease := &coordinationv1.Lease{Name: outbox.Name, Namespace: outbox.Namespace}
	setHolder(lease, outbox, holder, duration, now)
	lease.Spec.AcquireTime = &metav1.MicroTime{Time: now}
	lease.Spec.LeaseTransitions = new(int32(0))
	return lease
}

// Holder returns the holder identity of a Lease, or "" if it has none.
func Holder(lease *coordinationv1.Lease) string {
	if lease == nil || lease.Spec.HolderIdentity == nil {
		return ""
	}
	return *lease.Spec.HolderIdentity
}

// MinDuration is the minimum duration that a Lease can express.
const MinDuration = time.Second

// Renewed returns a copy of the Lease, renewed at now.
func Renewed(lease *coordinationv1.Lease, duration time.Duration, now time.Time) *coordinationv1.Lease {
	out := lease.DeepCopy()
	seconds := Seconds(duration)
	out.Spec.LeaseDurationSeconds = &seconds
	out.Spec.RenewTime = &metav1.MicroTime{Time: now}
	return out
}

// TakenOver returns a copy of an expired Lease, acquired by holder at now. A process can also take over its own expired
// Lease.
func TakenOver(
	lease *coordinationv1.Lease, outbox *v1alpha1.NotificationOutbox, holder string, duration time.Duration, now time.Time,
) *coordinationv1.Lease {
	out := lease.DeepCopy()
	// leaseTransitions counts how often the holder has changed. It restarts at zero if the Lease is recreated, so it
	// cannot serve as a fencing token.
	var transitions int32
	if t := lease.Spec.LeaseTransitions; t != nil {
		transitions = *t
	}
	if Holder(lease) != holder {
		transitions++
	}
	setHolder(out, outbox, holder, duration, now)
	out.Spec.AcquireTime = &metav1.MicroTime{Time: now}
	out.Spec.LeaseTransitions = &transitions
	return out
}

// setHolder sets the fields that a new Lease and a takeover have in common. A takeover also sets the owner reference,
// because the Lease may have belonged to a deleted outbox with the same name.
func setHolder(
	lease *coordinationv1.Lease, outbox *v1alpha1.NotificationOutbox, holder string, duration time.Duration, now time.Time,
) {
	if lease.Labels == nil {
		lease.Labels = map[string]string{}
	}
	lease.Labels[v1alpha1.LabelClaim] = v1alpha1.LabelClaimValue       // The Lease caches select on this label.
	lease.Labels[v1alpha1.LabelNoBackup] = v1alpha1.LabelNoBackupValue // A restore would invalidate the owner's UID.
	lease.OwnerReferences = []metav1.OwnerReference{{
		APIVersion: v1alpha1.GroupVersion.String(),
		Kind:       v1alpha1.KindNotificationOutbox,
		Name:       outbox.Name,
		UID:        outbox.UID,
	}}
	seconds := Seconds(duration)
	lease.Spec.HolderIdentity = &holder
	lease.Spec.LeaseDurationSeconds = &seconds
	lease.Spec.RenewTime = &metav1.MicroTime{Time: now}
}

// maxDuration is the longest leaseDuration that admission allows. A longer Lease was not written by this operator.
const maxDuration = time.Hour

// DurationOf returns the duration of a Lease. It returns the fallback if the Lease has no duration, or a duration that
// this operator never writes: zero or less, or more than maxDuration.
func DurationOf(lease *coordinationv1.Lease, fallback time.Duration) time.Duration {
	if lease.Spec.LeaseDurationSeconds == nil {
		return fallback
	}
	d := time.Duration(*lease.Spec.LeaseDurationSeconds) * time.Second
	if d <= 0 || d > maxDuration {
		return fallback
	}
	return d
}
