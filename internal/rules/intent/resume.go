// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package intent

import (
	"fmt"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// resumedFormat includes the UID because a copy of an item counts its occurrences from the start.
const resumedFormat = "%d-%d/%s"

// FormatResumedOccurrences returns a value for AnnotationResumedOccurrences.
func FormatResumedOccurrences(item *v1alpha1.WorkItem, first, last int32) string {
	return fmt.Sprintf(resumedFormat, first, last, item.UID)
}

// IsSameOverduePeriod reports whether two occurrences are the same, or are separated only because the item's
// source withdrew and restored it while it was acknowledged.
func IsSameOverduePeriod(item *v1alpha1.WorkItem, earlier, later int32) bool {
	if earlier >= later {
		return earlier == later
	}
	var first, last int32
	var uid string
	resumed := item.Annotations[v1alpha1.AnnotationResumedOccurrences]
	if _, err := fmt.Sscanf(resumed, resumedFormat, &first, &last, &uid); err != nil {
		return false
	}
	if !HasUID(item, types.UID(uid)) {
		return false // The annotation was copied from another item.
	}
	return first <= earlier && later <= last
}

// IsWithdrawnBySource reports whether an item's source has cancelled it because its date is missing.
func IsWithdrawnBySource(item *v1alpha1.WorkItem) bool {
	return item.Spec.State == v1alpha1.StateCancelled &&
		item.Annotations[v1alpha1.AnnotationWithdrawnDate] != "" && item.Annotations[v1alpha1.AnnotationObjectDate] == ""
}

// IsDeferredByAcknowledgement reports whether an intent is the first notification of a resumed occurrence, which is
// sent when the acknowledgement ends.
func IsDeferredByAcknowledgement(st *v1alpha1.WorkItemStatus, in *v1alpha1.Intent) bool {
	return in.Transition == v1alpha1.TransitionOverdue && in.Reason == v1alpha1.ReasonLapsed && IsOngoing(st, in.Occurrence)
}
