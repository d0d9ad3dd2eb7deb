// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/importer"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestPreviewCountsTheReminderOfAnEarlierDay(t *testing.T) {
	t.Parallel()
	january := func(day int) time.Time { return time.Date(2027, time.January, day, 9, 0, 0, 0, time.UTC) }
	for day, want := range map[int]int{18: 1, 31: 0} {
		item := wrappers.MakeWorkItem("appeal", "ops").Due(january(30)).Obj()
		item.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "hook"}}
		item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}}
		reminded := lifecycle.Evaluate(item, nil, january(1))
		item.Status = lifecycle.NextStatus(lifecycle.Facts{Item: item, Now: january(1)}, reminded).Status

		item.Spec.DueTime = apiutil.Timestamp(january(day))
		plan := importer.Plan{Changes: []*importer.Change{{Operation: importer.Updated, After: item}}}
		if got := plan.CountNotifications(nil, nil, january(2))[v1alpha1.TransitionReminder]; got != want {
			t.Errorf("a move to day %d gives %d reminders, want %d", day, got, want)
		}
	}
}
