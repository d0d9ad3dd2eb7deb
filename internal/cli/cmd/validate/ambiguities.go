// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package validate

import (
	"math"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// config/policy/ambiguities.yaml denies these settings unless the stored object has them already. A manifest does not show that, so
// they are only warnings.

const deniedIfNew = "; the cluster denies this unless it is already stored"

func (v *validator) checkAllDayReminders(o object, path string, reminders []v1alpha1.Reminder) {
	warning := lifecycle.CheckReminderUnits(reminders, math.MaxInt64)
	if warning != "" {
		v.addWarning(checkSettings, o.locate(path+".reminders"), warning+deniedIfNew)
	}
}

func (v *validator) checkExclusions(o object, recurrence *v1alpha1.Recurrence) {
	if recurrence != nil && len(recurrence.Exclude) > 0 && recurrence.OnExcluded == "" {
		v.addWarning(checkSettings, o.locate("spec.recurrence.exclude"),
			"needs onExcluded, which is Skip, NextWorkingDay or PreviousWorkingDay"+deniedIfNew)
	}
}
