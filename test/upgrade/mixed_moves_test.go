// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"testing"
	"time"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestPlannedReminderSurvivesAlongsideThePreviousRelease(t *testing.T) {
	t.Parallel()
	const day = 24 * time.Hour
	binary := buildManager(t, previousRelease)
	env := framework.New(t)
	env.Provider("accepting", nil)
	old, current := env.Proxy("released"), env.Proxy("current")
	env.StartProcessWith(launch.Options{Name: "current", Proxy: current})
	env.Item("moved", wrappers.Notify("accepting"), wrappers.DueIn(29*day), func(item *v1alpha1.WorkItem) {
		item.Spec.Reminders = []v1alpha1.Reminder{{Before: "30d"}}
	})
	env.AwaitReported("moved", v1alpha1.NotificationSent, 1)
	env.ChangeItem("moved", wrappers.DueIn(17*day))
	env.AwaitReported("moved", v1alpha1.NotificationSent, 2)
	env.ChangeItem("moved", wrappers.DueIn(20*day))
	env.EventuallyItem("moved", "plans a reminder", framework.Later, hasPlannedReminder)

	env.StartProcessWith(launch.Options{Name: "released", Binary: binary, Proxy: old})
	checkOnlyItemsAreRewritten(t, env, old, current)
	if item := env.GetItem("moved"); !hasPlannedReminder(item) || len(item.Status.Notifications) != 2 {
		t.Errorf("the status is %+v, want two reminders and a planned one", item.Status)
	}
}
