// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"encoding/json"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
)

// applyAcknowledgement sets d.IsAcknowledged. An acknowledgement is valid only in the occurrence and phase that it
// names. Before the due time it names the upcoming occurrence, and it lapses if dueTime changes.
func applyAcknowledgement(d *Decision, item *v1alpha1.WorkItem, now time.Time) {
	ack := item.Spec.Acknowledgement
	if ack == nil {
		return
	}
	occurrence := PeriodOf(d.Phase, d.Occurrence).Occurrence
	if !intent.IsSameOverduePeriod(item, ack.Occurrence, occurrence) {
		return
	}
	if ack.UID != "" && !intent.HasUID(item, ack.UID) {
		return // It was given for another item, from which the spec was copied.
	}
	isEndedByReassignment := d.EndedAcknowledgementDigest != ""
	if isEndedByReassignment && d.EndedAcknowledgementDigest == item.Status.EndedAcknowledgementDigest {
		return // An earlier status write has handled its end.
	}
	isForOtherDueTime := ack.DueTime != nil && !ack.DueTime.Equal(item.CurrentDueTime())
	if d.Phase == v1alpha1.PhaseOpen && isForOtherDueTime {
		return
	}

	// An acknowledgement that names no phase is bound to the one in which the controller first sees it.
	if ack.Phase == "" && d.AcknowledgedPhase == "" {
		d.AcknowledgedPhase = d.Phase
		d.AcknowledgementDigest = hashAcknowledgement(ack)
	}
	if cmp.Or(ack.Phase, d.AcknowledgedPhase) != d.Phase {
		return
	}

	if ack.Until != nil && !now.Before(ack.Until.Time) {
		// Handling an expiry sets RepeatTime to that time or a later one.
		if ack.Until.After(apiutil.TimeOf(d.RepeatTime)) {
			d.UnhandledExpiry = ack.Until
		}
		return
	}
	if isEndedByReassignment {
		d.UnhandledExpiry = apiutil.Timestamp(now)
		return
	}
	d.IsAcknowledged = true
	d.checkAgainAt(apiutil.TimeOf(ack.Until))
}

// restoreAcknowledgedPhase handles an acknowledgement that names no phase. It stays bound to the phase in which the
// controller first saw it, until the user replaces it.
func restoreAcknowledgedPhase(d *Decision, item *v1alpha1.WorkItem) {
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

// hasAcknowledgementEnded reports whether the decision ends the acknowledgement of an occurrence that continues. It
// may have begun and ended while no controller was running.
func hasAcknowledgementEnded(d *Decision, item *v1alpha1.WorkItem) bool {
	if isFromOlderVersion(&item.Status) {
		return false
	}
	if !intent.IsOngoing(&item.Status, d.Occurrence) {
		return false
	}
	wasAcknowledged := intent.IsAcknowledged(item) || d.UnhandledExpiry != nil
	return wasAcknowledged && !d.IsAcknowledged
}

func hashAcknowledgement(ack *v1alpha1.Acknowledgement) string {
	encoded, _ := json.Marshal(ack) // Marshaling this type cannot fail.
	return apiutil.Hash(string(encoded))
}
