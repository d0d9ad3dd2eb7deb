// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"cmp"
	"encoding/json"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// Edit is how a deadline differs from the one that the controller last observed. It may sum up several changes of the spec.
type Edit struct {
	// HasMoved is true if the due time has changed. FormerDue is the observed one, and is nil if there was none.
	HasMoved  bool
	FormerDue *metav1.Time
	// ContinuesOccurrence is true if the item is overdue, and its new due time had passed too when it became overdue. Its
	// notifications are then still needed, so the deadline stays the same.
	ContinuesOccurrence bool
	// CompletesFormerDue is true if a user has completed a due time, and a renewal or a manifest has set the next one.
	CompletesFormerDue bool
	// HasNewSnooze is true if a user has set or changed a snooze. It may have ended since.
	HasNewSnooze bool
}

// FindEdit returns the changes to an item's deadline that its status does not show yet.
func FindEdit(item *v1alpha1.WorkItem) Edit {
	if item.Status.Phase == "" {
		return Edit{} // The controller has not observed the item yet.
	}
	d := Of(item)
	observed := findObserved(item)
	edit := Edit{
		HasMoved:     !d.Due.Equal(observed.DueTime),
		FormerDue:    observed.DueTime,
		HasNewSnooze: d.SnoozeEnd != nil && !d.SnoozeEnd.Equal(observed.SnoozedUntil),
	}
	if !edit.HasMoved || d.Due == nil {
		return edit
	}
	if st := &item.Status; st.Phase == v1alpha1.PhaseOverdue {
		started := cmp.Or(st.OccurrenceTime, st.OverdueTime) // Older versions do not record occurrenceTime.
		edit.ContinuesOccurrence = !started.Before(d.AlertTime)
	}
	if d.Previous != nil && !edit.ContinuesOccurrence {
		edit.CompletesFormerDue = !slices.Contains(observed.Recorded, Digest(d.Previous))
	}
	return edit
}

// findObserved returns the spec as of the last status write.
func findObserved(item *v1alpha1.WorkItem) v1alpha1.ObservedSpec {
	st := &item.Status
	if st.History != nil {
		return st.History.Observed
	}
	// Versions up to 0e26efe store no history. They do not know spec.rescheduled either, so that is new.
	observed := v1alpha1.ObservedSpec{DueTime: cmp.Or(st.RescheduledDueTime, item.Spec.DueTime)}
	if st.ObservedGeneration == item.Generation {
		observed.SnoozedUntil = item.Spec.SnoozedUntil
	}
	return observed
}

// Digest returns a short hash of a user action in the spec. status.history.observed stores it to recognize the action.
func Digest[T v1alpha1.Acknowledgement | v1alpha1.Completion | v1alpha1.LastAction](field *T) v1alpha1.ActionDigest {
	const length = len("sha256:") + 16
	encoded, _ := json.Marshal(field) // Marshaling these types cannot fail.
	return v1alpha1.ActionDigest(apiutil.Hash(string(encoded))[:length])
}
