// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"net/http"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// The current version leads, and both versions dispatch.
func TestProblemsCauseNoWriteLoopAlongsideThePreviousRelease(t *testing.T) {
	t.Parallel()
	binary := buildManager(t, previousRelease)
	env := framework.New(t)
	env.Provider("accepting", nil)
	env.Provider("strict", deliverytest.AlwaysStatus(http.StatusBadRequest))
	env.Provider("signed", nil, wrappers.SignedWith("absent", "key"))
	env.Provider("suspended", nil, wrappers.Suspended)
	old, current := env.Proxy("released"), env.Proxy("current")
	env.StartProcessWith(launch.Options{Name: "current", Proxy: current, Flags: electionFlags(env)})
	env.Item("waiting", wrappers.Notify("suspended"))
	env.OutboxOf("waiting", "suspended") // Only the leader creates it.
	env.StartProcessWith(launch.Options{Name: "released", Binary: binary, Proxy: old, Flags: electionFlags(env)})

	env.Item("rejected", wrappers.Notify("strict"))
	env.Item("blocked", wrappers.Notify("signed"))
	env.Item("misspelled", wrappers.Notify("acepting"))
	env.Item("completed", func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
	env.Item("snoozed", wrappers.DueIn(3*time.Hour), func(item *v1alpha1.WorkItem) {
		item.Spec.SnoozedUntil = wrappers.DueTime(time.Now().Add(2 * time.Hour))
	})
	for _, name := range []string{"completed", "snoozed"} {
		env.EventuallyItem(name, "has a phase", framework.Later, func(item *v1alpha1.WorkItem) bool { return item.Status.Phase != "" })
		env.ChangeItem(name, wrappers.DueIn(time.Hour))
	}
	for name, reason := range map[string]string{
		"rejected": v1alpha1.ReasonDeadLettered, "blocked": v1alpha1.ReasonSecretNotFound, "misspelled": v1alpha1.ReasonProviderNotFound,
		"completed": v1alpha1.ReasonMovedWhileFinished, "snoozed": v1alpha1.ReasonMovedWhileSnoozed, "waiting": v1alpha1.ReasonNotDelivered,
	} {
		env.EventuallyItem(name, "reports "+reason, framework.Later, func(item *v1alpha1.WorkItem) bool {
			degraded := meta.FindStatusCondition(item.Status.Conditions, v1alpha1.ConditionDegraded)
			return degraded != nil && degraded.Reason == reason
		})
	}
	checkNoSpuriousWrites(t, env, old, current)
}
