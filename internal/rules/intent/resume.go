// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"fmt"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// resumedFormat is the format of AnnotationResumedOccurrences: the first and last occurrence, and the item's UID. The UID
// is needed because a copy of an item keeps the annotation, but counts its occurrences from the start.
const resumedFormat = "%d-%d/%s"

// FormatResumedOccurrences returns a value for AnnotationResumedOccurrences.
func FormatResumedOccurrences(item *v1alpha1.WorkItem, first, last int32) string {
	return fmt.Sprintf(resumedFormat, first, last, item.UID)
}

// IsSameOverduePeriod reports whether two occurrences count as one, so that an acknowledgement of the earlier occurrence
// also applies to the later one.
//
// A WorkItemSource creates an item from a date in another object. If the date disappears, the source withdraws (cancels)
// the item. If the date returns, the source resumes the item, which starts a new occurrence. For an acknowledged item, the
// source records the first and last of these occurrences in an annotation. An undo resumes an occurrence too, which the status records.
func IsSameOverduePeriod(item *v1alpha1.WorkItem, earlier, later int32) bool {
	if st := &item.Status; st.ResumedOccurrence > 0 && earlier < later && later == st.Occurrence {
		later = max(earlier, st.ResumedOccurrence)
	}
	if earlier >= later {
		return earlier == later
	}
	var first, last int32
	var uid string
	resumed := item.Annotations[v1alpha1.AnnotationResumedOccurrences]
	if _, err := fmt.Sscanf(resumed, resumedFormat, &first, &last, &uid); err != nil {
		return false // The annotation is absent or invalid.
	}
	if !HasUID(item, types.UID(uid)) {
		return false // The annotation was copied from another item.
	}
	return first <= earlier && later <= last
}

// IsWithdrawnBySource reports whether an item's source has cancelled it because the date disappeared from its object.
func IsWithdrawnBySource(item *v1alpha1.WorkItem) bool {
	if item.Spec.State != v1alpha1.StateCancelled {
		return false
	}
	// A withdrawal moves the date from AnnotationObjectDate to AnnotationWithdrawnDate. If the item has both, a user
	// has reopened or completed it since, so the cancellation is the user's.
	return item.Annotations[v1alpha1.AnnotationWithdrawnDate] != "" && item.Annotations[v1alpha1.AnnotationObjectDate] == ""
}

// IsDeferredByAcknowledgement reports whether an intent is an overdue notification that an acknowledgement has suppressed
// (see checkResumed). It is sent when the acknowledgement ends.
func IsDeferredByAcknowledgement(st *v1alpha1.WorkItemStatus, in *v1alpha1.Intent) bool {
	return in.Transition == v1alpha1.TransitionOverdue && in.Reason == v1alpha1.ReasonLapsed && IsOngoing(st, in.Occurrence)
}
