// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"cmp"
	"encoding/json"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/test/legacy/intent"
)

// applyAcknowledgement finds out whether somebody has the item. An acknowledgement holds in the occurrence and in the phase
// that it names. Before the due time, it names the occurrence to come, and the dueTime.
func applyAcknowledgement(d *Decision, item *v1alpha1.WorkItem, now time.Time) {
	ack, occurrence := item.Spec.Acknowledgement, d.Occurrence
	if d.Phase == v1alpha1.PhaseOpen {
		occurrence++
	}
	if ack == nil || !intent.IsSameOverduePeriod(item, ack.Occurrence, occurrence) || ack.UID != "" && ack.UID != item.UID {
		return
	}
	if d.Phase == v1alpha1.PhaseOpen && ack.DueTime != nil && !ack.DueTime.Equal(item.Spec.DueTime) {
		return
	}
	if ack.Phase == "" && d.AcknowledgedPhase == "" {
		d.AcknowledgedPhase, d.AcknowledgementDigest = d.Phase, digestOf(ack)
	}
	if cmp.Or(ack.Phase, d.AcknowledgedPhase) != d.Phase {
		return
	}
	if until := ack.Until; until != nil {
		if !now.Before(until.Time) {
			return
		}
		d.checkAgainAt(until.Time)
	}
	d.IsAcknowledged = true
}

// restoreAcknowledgedPhase keeps the phase in which the operator first saw an acknowledgement that names none, as long as the
// item has that one. Earlier versions did not store which one it was: then it is the one that the item has.
func restoreAcknowledgedPhase(d *Decision, item *v1alpha1.WorkItem) {
	ack, st := item.Spec.Acknowledgement, &item.Status
	if ack == nil || ack.Phase != "" || st.AcknowledgedPhase == "" {
		return
	}
	if digest := digestOf(ack); st.AcknowledgementDigest == "" || st.AcknowledgementDigest == digest {
		d.AcknowledgedPhase, d.AcknowledgementDigest = st.AcknowledgedPhase, digest
	}
}

func digestOf(ack *v1alpha1.Acknowledgement) string {
	said, _ := json.Marshal(ack) // It has nothing that cannot be encoded.
	return apiutil.Digest(string(said))
}
