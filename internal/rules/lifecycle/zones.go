// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
)

// describeZoneMismatch returns the message for ReasonTimeZoneMismatch, or "".
func describeZoneMismatch(item *v1alpha1.WorkItem) string {
	if deadline.CalendarOf(item).Zone == nil {
		return ""
	}
	if shown, counted := deadline.RenewalDays(item); shown != counted {
		return conditions.RenewalDayDiffers.With(counted, shown)
	}
	return ""
}
