// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import "github.com/workitem-operator/workitem-operator/api/v1alpha1"

// Period identifies what an acknowledgement applies to: an overdue occurrence, or the time before the next one.
type Period struct {
	Phase      v1alpha1.WorkItemPhase
	Occurrence int32
}

// PeriodOf returns the period of an active item with this phase and latest occurrence. An item that is not overdue is in the
// Open period before its next occurrence, so the result then has occurrence+1.
func PeriodOf(phase v1alpha1.WorkItemPhase, occurrence int32) Period {
	if phase == v1alpha1.PhaseOverdue {
		return Period{v1alpha1.PhaseOverdue, occurrence}
	}
	return Period{v1alpha1.PhaseOpen, occurrence + 1}
}
