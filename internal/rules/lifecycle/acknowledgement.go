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
	ack, occurrence := item.Spec.Acknowledgement, PeriodOf(d.Phase, d.Occurrence).Occurrence
	if ack == nil || !intent.IsSameOverduePeriod(item, ack.Occurrence, occurrence) || (ack.UID != "" && !intent.HasUID(item, ack.UID)) {
		return
	}
	isEnded := d.EndedAcknowledgementDigest != ""
	if isEnded && d.EndedAcknowledgementDigest == item.Status.EndedAcknowledgementDigest {
		return
	}
	if d.Phase == v1alpha1.PhaseOpen && ack.DueTime != nil && !ack.DueTime.Equal(item.CurrentDueTime()) {
		return
	}
	if ack.Phase == "" && d.AcknowledgedPhase == "" {
		d.AcknowledgedPhase, d.AcknowledgementDigest = d.Phase, hashAcknowledgement(ack)
	}
	if cmp.Or(ack.Phase, d.AcknowledgedPhase) != d.Phase {
		return
	}
	switch until := ack.Until; {
	case until != nil && !now.Before(until.Time):
		if until.After(apiutil.TimeOf(d.RepeatTime)) {
			d.UnhandledExpiry = until
		}
	case isEnded:
		d.UnhandledExpiry = apiutil.Timestamp(now)
	default:
		d.IsAcknowledged = true
		d.checkAgainAt(apiutil.TimeOf(until))
	}
}

// restoreAcknowledgedPhase handles an acknowledgement that names no phase. It stays bound to the phase in which the
// controller first saw it, until the user replaces it.
func restoreAcknowledgedPhase(d *Decision, item *v1alpha1.WorkItem) {
	ack, st := item.Spec.Acknowledgement, &item.Status
	if ack == nil || ack.Phase != "" || st.AcknowledgedPhase == "" {
		return
	}
	if hash := hashAcknowledgement(ack); matchesHash(st, hash) {
		d.AcknowledgedPhase, d.AcknowledgementDigest = st.AcknowledgedPhase, hash
	}
}

// hasAcknowledgementEnded reports whether the decision ends the acknowledgement of an occurrence that continues. It
// may have begun and ended while no controller was running.
func hasAcknowledgementEnded(d *Decision, item *v1alpha1.WorkItem) bool {
	st := &item.Status
	wasAcknowledged := intent.IsAcknowledged(item) || d.UnhandledExpiry != nil
	return !isFromOlderVersion(st) && intent.IsOngoing(st, d.Occurrence) && wasAcknowledged && !d.IsAcknowledged
}

func hashAcknowledgement(ack *v1alpha1.Acknowledgement) string {
	encoded, _ := json.Marshal(ack) // Marshaling this type cannot fail.
	return apiutil.Hash(string(encoded))
}
