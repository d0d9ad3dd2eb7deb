// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"cmp"
	"encoding/json"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
)

// RecordReschedule updates the fields of an item's next status that describe spec.rescheduled.
func RecordReschedule(st *v1alpha1.WorkItemStatus, item *v1alpha1.WorkItem) {
	st.RescheduledDueTime = nil
	st.OverriddenReschedule = nil
	if item.IsRescheduled() {
		st.RescheduledDueTime = item.CurrentDueTime()
	}
	if isOverridden(item) {
		st.OverriddenReschedule = item.Spec.Rescheduled.DeepCopy()
	}
}

// isOverridden reports whether spec.dueTime has changed since spec.rescheduled was set. The result stays true if a user
// reverts that change, because status.overriddenReschedule remembers it.
func isOverridden(item *v1alpha1.WorkItem) bool {
	rescheduled := item.Spec.Rescheduled
	if rescheduled == nil {
		return false
	}
	differsNow := !rescheduled.Replaces.Equal(item.Spec.DueTime)
	differedEarlier := rescheduled.Equal(item.Status.OverriddenReschedule)
	return differsNow || differedEarlier
}

// findObserved returns the spec as of the last status write.
func findObserved(item *v1alpha1.WorkItem) v1alpha1.ObservedSpec {
	st := &item.Status
	if st.History != nil {
		return st.History.Observed
	}
	// Releases up to 2 store no history. They do not know spec.rescheduled either, so that is new.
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
