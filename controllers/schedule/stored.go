// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package schedule

import (
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// removeStoredConditions removes ExtendedSyntax, which the formats from 3b38408 to a163f13e have.
func removeStoredConditions(st *v1alpha1.WorkItemScheduleStatus) {
	meta.RemoveStatusCondition(&st.Conditions, "ExtendedSyntax")
}
