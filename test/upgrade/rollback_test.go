// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestRollbackLosesNothing lets this version store objects, and then replaces its manager and plugin with those of the
// previous release. The CRDs stay, as the upgrade guide requires. Sent notifications must not be repeated, each pending
// one must be sent once, and the release must be able to continue the work.
func TestRollbackLosesNothing(t *testing.T) {
	t.Parallel()
	binary := buildManager(t, previousRelease)
	env := framework.NewPlane(t).New(t) // A planner reconciles the sources of all tests on its API server.
	releasedPlugin := newReleasedPlugin(t, previousRelease, env.Kubeconfig(), env.Namespace)
	services := startServices(env)
	start := func(name, binary string) *framework.Process {
		return env.StartProcessWith(launch.Options{
			Name: name, Binary: binary,
			Controllers: len(allControllers) + 1, // The dispatcher also starts the provider controller.
			Flags:       []string{"--controllers=" + strings.Join(allControllers, ","), "--watch-namespaces="},
		})
	}
	current := start("current", "")
	storeFeatures(&recorder{Env: env, services: services, runPlugin: newCurrentPlugin(env, clock.RealClock{})})
	current.Kill()
	before := itemsByName(env)
	outboxes := env.Outboxes()
	waiting := listUnsentKeys(env)
	want := services.listReceived()
	for provider, keys := range waiting {
		want[provider] = append(want[provider], keys...)
		slices.Sort(want[provider])
	}

	start("rolled-back", binary)
	awaitSourceObjects(env, "rolled-back")
	// The edit makes the release write every status, which removes the fields that it does not know.
	for name, was := range before {
		editAndAwait(env, name, func(item *v1alpha1.WorkItem) { item.Spec.Description = "Edited after the rollback" })
		was.Generation++
		before[name] = was
	}
	for _, name := range listSuspendedProviders(env) {
		env.ChangeProvider(name, func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	}
	awaitSent(env, waiting)
	services.checkReceived(t, want)
	checkItemsUnchanged(t, before, itemsByName(env))
	checkOutboxesKept(env, outboxes, itemsByName(env))
	checkStateIsUsable(env, services, releasedPlugin)
	checkCommentsContinue(env, services, releasedPlugin)
	checkColumnsAreRemembered(env, releasedPlugin)
}

// storeFeatures creates what the checks after the rollback need. When it returns, no request is in flight, and
// only the notifications to suspended providers are pending.
func storeFeatures(r *recorder) {
	r.T.Helper()
	for name, changes := range map[string][]wrappers.ProviderChange{"plain": nil, "suspended": {wrappers.Suspended}} {
		provider := r.NewProvider(name, append(changes, wrappers.LeaseDuration(time.Minute))...)
		provider.Spec.Webhook.URL = r.services.endpoints[name].URL()
		r.Create(provider)
	}
	r.Item("waits-for-suspended", wrappers.Notify("suspended"))
	r.OutboxOf("waits-for-suspended", "suspended")
	r.recordRenewals()
	r.recordReschedules()
	r.recordImports()
	r.recordRememberedColumns()
	r.recordWholeDays()
	r.recordHalfwayReminder()
	r.recordHiddenMoves()
	r.recordTicketsAndEdits()
	r.recordComments()
	r.createSource(mainSource)
	r.recordWithdrawnItems()
	for _, item := range r.Items() {
		r.EventuallyItem(item.Name, "reconciled", framework.Soon, isReconciled)
	}
}
