// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package validate

import (
	"fmt"
	"math"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
)

// The admission policies deny these settings unless the stored object has them already. A manifest does not show that, so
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

func (v *validator) checkPauses(o object, item *v1alpha1.WorkItem) {
	start := datetime.Later(v.now, apiutil.TimeOf(deadline.CurrentDueTime(item)))
	message := fmt.Sprintf("is more than %d years away; check the year", action.MaxYearsAhead) + deniedIfNew
	if action.IsFarAhead(deadline.RequestedSnoozeEnd(item), start) {
		v.addWarning(checkSettings, o.locate("spec.snoozedUntil"), message)
	}
	if ack := item.Spec.Acknowledgement; ack != nil && action.IsFarAhead(ack.Until, start) {
		v.addWarning(checkSettings, o.locate("spec.acknowledgement.until"), message)
	}
}
