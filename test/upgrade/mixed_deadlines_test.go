// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// There is no leader election, so both managers reconcile every item.
func TestRenewalsSurviveAlongsideThePreviousRelease(t *testing.T) {
	t.Parallel()
	binary := buildManager(t, previousRelease)
	env := framework.New(t)
	pager := createPager(env)
	env.Provider("accepting", nil)
	old, current := env.Proxy("released"), env.Proxy("current")
	env.StartProcessWith(launch.Options{Name: "released", Binary: binary, Proxy: old})
	env.StartProcessWith(launch.Options{Name: "current", Proxy: current})

	due := time.Now().Add(time.Hour)
	next := apiutil.Timestamp(due.AddDate(1, 0, 0))
	names := []string{"renewed", "corrected"}
	for _, name := range names {
		env.Item(name, wrappers.Notify("pager"), wrappers.Due(due), func(item *v1alpha1.WorkItem) {
			item.Spec.Reminders = []v1alpha1.Reminder{{Before: "1d"}}
		})
		env.AwaitReported(name, v1alpha1.NotificationSent, 1)
		env.ChangeItem(name, func(item *v1alpha1.WorkItem) {
			deadline.Renew(item, next, deadline.Author{By: "ada", Time: time.Now()})
		})
		env.AwaitReported(name, v1alpha1.NotificationSent, 2)
	}
	// The corrected date is far enough ahead to need no reminder yet.
	env.ChangeItem("corrected", func(item *v1alpha1.WorkItem) { item.Spec.DueTime = apiutil.Timestamp(due.Add(48 * time.Hour)) })
	env.EventuallyItem("corrected", "warns of the dropped renewal", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionDueTimeDropped)
	})
	env.Eventually("the outboxes for a deletion are removed", framework.Later, func() error {
		for _, ob := range env.Outboxes() {
			if ob.Status.Phase != v1alpha1.OutboxSent {
				return fmt.Errorf("%s is %s", ob.Name, ob.Status.Phase)
			}
		}
		return nil
	})
	checkOnlyItemsAreRewritten(t, env, old, current)

	if got := deadline.Of(env.GetItem("renewed")); got.Origin != deadline.Renewed || !got.Due.Equal(next) {
		t.Errorf("the renewed item is due at %s (%s), want %s", got.Due, got.Origin, next)
	}
	if got := deadline.FindDroppedRenewal(env.GetItem("corrected")); !got.Equal(next) {
		t.Errorf("the corrected item is next due at %s, want %s", got, next)
	}
	opened, resolved := countIncidents(t, pager)
	for key, times := range opened {
		if times != 1 || resolved[key] != 1 {
			t.Errorf("%s was opened %d times and resolved %d times, want once each", key, times, resolved[key])
		}
	}
	if len(opened) != len(names) {
		t.Errorf("%d incidents were opened, want %d", len(opened), len(names))
	}
}
