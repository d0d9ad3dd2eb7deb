// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"encoding/json"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// DefaultAcknowledgeFor is how long the acknowledgement of an overdue item lasts, unless the user gives an end.
const DefaultAcknowledgeFor = 24 * time.Hour

// applyAcknowledgement decides whether the item's acknowledgement is in effect, and sets d.IsAcknowledged if so. The
// acknowledgement must be for the decision's occurrence and phase, and must not have ended. It ends when it expires or when
// the item is reassigned. An end that no reconcile has handled yet is reported in d.UnhandledExpiry.
func applyAcknowledgement(d *Decision, item *v1alpha1.WorkItem, now time.Time) {
	ack := item.Spec.Acknowledgement
	if ack == nil || !isForOccurrence(d, item, ack) || deadline.HasLapsed(item, v1alpha1.ActionAcknowledged) {
		return
	}
	isEndedByReassignment := d.EndedAcknowledgementDigest != ""
	if isEndedByReassignment && d.EndedAcknowledgementDigest == item.Status.EndedAcknowledgementDigest {
		return // The committed status already records that the reassignment ended this acknowledgement.
	}

	// An acknowledgement applies in one phase only. If it names no phase, the phase in which the controller first sees it
	// counts.
	if ack.Phase == "" && d.AcknowledgedPhase == "" {
		d.AcknowledgedPhase = d.Phase
		d.AcknowledgementDigest = hashAcknowledgement(ack)
	}
	if cmp.Or(ack.Phase, d.AcknowledgedPhase) != d.Phase {
		return // For example, the user acknowledged the item before the due time, and the item is now overdue.
	}

	until := applyAcknowledgementEnd(d, item, now)
	hasExpired := until != nil && !now.Before(until.Time)
	if hasExpired {
		// When applyRepeats handles an expiry, it sets RepeatTime to the expiry time or later. An expiry after RepeatTime
		// is therefore new.
		isUnhandled := until.After(apiutil.TimeOf(d.RepeatTime))
		if isUnhandled {
			d.UnhandledExpiry = until
		}
		return
	}
	if isEndedByReassignment {
		d.UnhandledExpiry = apiutil.Timestamp(now)
		return
	}
	d.IsAcknowledged = true
	d.checkAgainAt(apiutil.TimeOf(until))
}

// applyAcknowledgementEnd returns when an acknowledgement that applies now expires, or nil. It gives one to that of an overdue item,
// which would otherwise stay silent forever. The user's own time may be wrong or missing, so it counts from now.
func applyAcknowledgementEnd(d *Decision, item *v1alpha1.WorkItem, now time.Time) *metav1.Time {
	until := item.AcknowledgedUntil()
	if until != nil || d.Phase != v1alpha1.PhaseOverdue || isStoredWithoutEnd(item) {
		return until
	}
	d.AcknowledgementEnd = &v1alpha1.AcknowledgementEnd{
		Record: v1alpha1.DigestOf(item.Spec.Acknowledgement), Time: apiutil.Timestamp(now.Add(DefaultAcknowledgeFor)),
	}
	return d.AcknowledgementEnd.Time
}

// keepAcknowledgementEnd returns status.acknowledgementEnd, unless the user has replaced or removed the acknowledgement.
func keepAcknowledgementEnd(item *v1alpha1.WorkItem) *v1alpha1.AcknowledgementEnd {
	end := item.Status.AcknowledgementEnd
	if end == nil || end.Record != v1alpha1.DigestOf(item.Spec.Acknowledgement) {
		return nil
	}
	return end
}

// isForOccurrence reports whether an acknowledgement was given for this item and the decision's occurrence. While the item
// is open, the acknowledgement must name the upcoming occurrence, and stops applying if the due time changes.
func isForOccurrence(d *Decision, item *v1alpha1.WorkItem, ack *v1alpha1.Acknowledgement) bool {
	if ack.UID != "" && !intent.HasUID(item, ack.UID) {
		return false // The acknowledgement came with a spec that was copied from another item.
	}
	// For an open item, PeriodOf returns the upcoming occurrence, which is d.Occurrence+1.
	occurrence := PeriodOf(d.Phase, d.Occurrence).Occurrence
	if d.Phase == v1alpha1.PhaseOverdue && d.ResumedOccurrence > 0 && ack.Occurrence < occurrence {
		occurrence = max(ack.Occurrence, d.ResumedOccurrence) // All occurrences since the resumed one count as one.
	}
	// The numbers must be equal, unless a WorkItemSource has withdrawn and resumed the item, which starts a new occurrence.
	if !intent.IsSameOverduePeriod(item, ack.Occurrence, occurrence) {
		return false
	}
	if d.Phase == v1alpha1.PhaseOpen && ack.DueTime != nil {
		return ack.DueTime.Equal(deadline.CurrentDueTime(item))
	}
	return true
}

// keepAcknowledgedPhase copies status.acknowledgedPhase to the decision, unless the user has replaced the acknowledgement.
// An acknowledgement that names no phase thus stays bound to the phase in which the controller first saw it.
func keepAcknowledgedPhase(d *Decision, item *v1alpha1.WorkItem) {
	ack := item.Spec.Acknowledgement
	if ack == nil || ack.Phase != "" {
		return
	}
	st := &item.Status
	if st.AcknowledgedPhase == "" {
		return
	}
	if hash := hashAcknowledgement(ack); matchesHash(st, hash) {
		d.AcknowledgedPhase = st.AcknowledgedPhase
		d.AcknowledgementDigest = hash
	}
}

// hasAcknowledgementEnded reports whether an acknowledgement ends with this decision while the item stays overdue.
func hasAcknowledgementEnded(d *Decision, item *v1alpha1.WorkItem) bool {
	if lacksUID(&item.Status) {
		return false // The acknowledgement may have expired long ago, and upgrading the operator must not send notifications.
	}
	if !intent.IsOngoing(&item.Status, d.Occurrence) {
		return false
	}
	// The committed status misses an acknowledgement that began and ended while no controller was running. UnhandledExpiry
	// covers that case.
	wasAcknowledged := intent.IsAcknowledged(item) || d.UnhandledExpiry != nil
	return wasAcknowledged && !d.IsAcknowledged
}

func hashAcknowledgement(ack *v1alpha1.Acknowledgement) string {
	encoded, _ := json.Marshal(ack) // Marshaling this type cannot fail.
	return apiutil.Hash(string(encoded))
}
