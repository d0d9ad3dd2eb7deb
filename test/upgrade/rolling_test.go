// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestRollingUpgradeAndRollback replaces the previous release with this version and back. Each time, both run side by side with
// leader election and all controllers, while outboxes are blocked. The CRDs stay, as the upgrade guide requires. Every notification
// must be sent once, the two must not keep overwriting each other, and the release must be able to continue the work.
func TestRollingUpgradeAndRollback(t *testing.T) {
	t.Parallel()
	binary := framework.BuildRelease(t, framework.PreviousRelease, "manager")
	env := framework.NewPlane(t).New(t) // A planner reconciles the sources of all tests on its API server.
	releasedPlugin := newReleasedPlugin(t, framework.PreviousRelease, env.Kubeconfig(), env.Namespace)
	services := startServices(env)
	r := &rollout{Env: env, services: services, runPlugin: releasedPlugin}

	released := r.start("released", binary)
	r.createBlockedWork()
	current := r.start("current", "")
	r.checkWritesStop("upgrading")
	env.Await("stopping the release", released.Stop())
	r.checkWritesStop("upgraded")

	r.runPlugin = newCurrentPlugin(env, clock.RealClock{})
	r.storeFeatures()
	r.start("rolled-back", binary)
	r.checkWritesStop("rolling-back")
	before := itemsByName(env)
	outboxes := env.Outboxes()
	schedules := listSchedules(env)
	env.Await("stopping this version", current.Stop())
	r.checkWritesStop("rolled-back")
	awaitSourceObjects(env, "rolled-back")

	// The edit makes the release write every status, which removes the fields that it does not know.
	for name, was := range before {
		editAndAwait(env, name, func(item *v1alpha1.WorkItem) { item.Spec.Description = "Edited after the rollback" })
		was.Generation++
		before[name] = was
	}
	r.unblockAndCheckSentOnce()
	after := itemsByName(env)
	for name := range after {
		if strings.HasPrefix(name, "due-rolled-back") {
			delete(after, name)
		}
	}
	checkItemsUnchanged(t, before, after)
	checkOutboxesKept(env, outboxes, after)
	checkSchedulesKept(env, schedules)
	checkStateIsUsable(env, services, releasedPlugin)
	checkCommentsContinue(env, services, releasedPlugin)
	checkColumnsAreRemembered(env, releasedPlugin)
	checkActionsKeepTheirDates(env, releasedPlugin)
	checkPeriodsAreNotImportedAgain(env, releasedPlugin)
}

// rollout runs managers of two versions.
type rollout struct {
	recorder

	proxies []*launch.Proxy
	// revoked rejects every request until it is fixed. Its provider is paused, but probed now and then.
	revoked *deliverytest.Endpoint
}

// start starts a manager with all controllers. An empty binary is this version.
func (r *rollout) start(name, binary string) *framework.Process {
	r.T.Helper()
	proxy := r.Proxy(name)
	r.proxies = append(r.proxies, proxy)
	return r.StartProcessWith(launch.Options{
		Name: name, Binary: binary, Proxy: proxy,
		Controllers: len(allControllers) + 1, // The dispatcher also starts the provider controller.
		Flags: []string{
			"--controllers=" + strings.Join(allControllers, ","), "--watch-namespaces=",
			"--leader-elect", "--leader-election-namespace=" + r.Namespace,
		},
	})
}

// createProvider creates a webhook provider for one of the services.
func (r *rollout) createProvider(name string, changes ...wrappers.ProviderChange) {
	r.T.Helper()
	provider := r.NewProvider(name, changes...)
	provider.Spec.Webhook.URL = r.services.endpoints[name].URL()
	r.Create(provider)
}

// createBlockedWork creates the objects that every replica writes: an outbox for each kind of block, schedules and a source.
func (r *rollout) createBlockedWork() {
	r.T.Helper()
	now := time.Now().UTC()
	const clockTime = "15:04"
	r.createProvider("plain")
	r.createProvider("suspended", wrappers.Suspended)
	r.createProvider("accepting", wrappers.SignedWith("absent", "key"))
	r.createProvider("tracker", wrappers.Quiet(now.Add(-time.Hour).Format(clockTime), now.Add(3*time.Hour).Format(clockTime)))
	r.revoked = r.Provider("revoked", deliverytest.AlwaysStatus(http.StatusUnauthorized), wrappers.Retry(2*time.Hour, time.Hour, time.Hour))
	r.createProvider("gone", wrappers.Suspended)

	r.Item("rejected-once", wrappers.Notify("revoked"))
	r.awaitCondition(v1alpha1.KindNotificationProvider, "revoked", "Unauthorized")
	awaitBlock := func(provider, reason string) {
		r.EventuallyOutbox(r.OutboxOf("waits-for-"+provider, provider).Name, reason, framework.Soon, framework.HasReason(reason))
	}
	for provider, reason := range map[string]string{
		"suspended": v1alpha1.ReasonProviderSuspended, "accepting": v1alpha1.ReasonSecretNotFound, "tracker": v1alpha1.ReasonQuietHours,
		"revoked": v1alpha1.ReasonProviderNotReady, "gone": v1alpha1.ReasonProviderSuspended,
	} {
		r.Item("waits-for-"+provider, wrappers.Notify(provider))
		awaitBlock(provider, reason)
	}
	r.deleteObject(r.NewProvider("gone"))
	awaitBlock("gone", v1alpha1.ReasonProviderNotFound)
	r.Item("waits-for-missing", wrappers.Notify("missing"))
	r.awaitCondition(v1alpha1.KindWorkItem, "waits-for-missing", v1alpha1.ReasonNotTold)

	r.createSchedule("interval", v1alpha1.WorkItemScheduleSpec{
		Recurrence: &v1alpha1.Recurrence{Every: "90d", Start: now.Add(3*day).Format(time.DateOnly) + "T09:00"},
		Template:   v1alpha1.WorkItemTemplate{Spec: v1alpha1.WorkItemTemplateSpec{Reminders: []v1alpha1.Reminder{{Before: "7d"}}}},
	})
	r.AwaitReported(awaitPlannedItem(r.Env, "interval"), v1alpha1.NotificationSent, 1)
	r.createSource(mainSource)
	createConfigMap(r.Env, mainSource, "cm-overdue", now.Add(-time.Hour).Format(time.RFC3339))
	r.AwaitReported(awaitPlannedItem(r.Env, "cm-overdue"), v1alpha1.NotificationSent, 1)
}

// storeFeatures creates what the checks after the rollback need.
func (r *rollout) storeFeatures() {
	r.T.Helper()
	r.recordRenewals()
	r.recordReschedules()
	r.recordImports()
	r.recordRememberedColumns()
	r.recordSpelledPeriods()
	r.recordWholeDays()
	r.recordDueDates()
	r.recordHalfwayReminder()
	r.recordMovedActions()
	r.recordUndo()
	r.recordTicketsAndEdits()
	r.recordComments()
	r.recordWithdrawnItems()
	for _, item := range r.Items() {
		r.EventuallyItem(item.Name, "reconciled", framework.Soon, isReconciled)
	}
}

// checkWritesStop lets items become due, which gives the managers time to settle. While one more does, they must not keep
// writing other objects.
func (r *rollout) checkWritesStop(stage string) {
	r.T.Helper()
	deliver := func(names ...string) {
		for _, name := range names {
			r.Item(name, wrappers.Notify("plain"), wrappers.DueIn(2*time.Second))
		}
		for _, name := range names {
			r.EventuallyItem(name, "has notified", framework.Later, func(item *v1alpha1.WorkItem) bool {
				return len(item.Status.Notifications) == 1 && !hasPendingNotification(item)
			})
		}
	}
	prefix := "due-" + stage
	deliver(prefix+"-a", prefix+"-b", prefix+"-c", prefix+"-d")
	marks := map[*launch.Proxy]int{}
	for _, proxy := range r.proxies {
		marks[proxy] = proxy.Wire.Mark()
	}
	deliver(prefix + "-last")

	// A timer can end meanwhile, as when a blocked item becomes Degraded after a minute. That writes its object once.
	writes := map[string]int{}
	for proxy, mark := range marks {
		for _, request := range proxy.Wire.Since(mark, wire.AnyWrite) {
			isReview := strings.HasPrefix(request.Resource, "selfsubject") // A manager checks its own permissions.
			isRenewal := request.Resource == "leases"
			if !strings.Contains(request.Name, prefix) && !isReview && !isRenewal && request.Code != http.StatusConflict {
				writes[request.Resource+" "+request.Name]++
			}
		}
	}
	for object, n := range writes {
		if n > 1 {
			r.T.Errorf("%s: %s was written %d times, want the writes to stop", stage, object, n)
		}
	}
}

// unblockAndCheckSentOnce fixes every provider, and checks that each notification of the whole test has arrived once.
func (r *rollout) unblockAndCheckSentOnce() {
	r.T.Helper()
	waiting := listUnsentKeys(r.Env)
	want := r.services.listReceived()
	for provider, keys := range waiting {
		want[provider] = append(want[provider], keys...)
		slices.Sort(want[provider])
	}
	for _, name := range listSuspendedProviders(r.Env) {
		r.ChangeProvider(name, resumeProvider)
	}
	r.Create(&corev1.Secret{
		Namespace: r.Namespace, Name: "absent",
		StringData: map[string]string{"key": "whsec_" + strings.Repeat("a", 32)},
	})
	r.ChangeProvider("accepting", wrappers.MaxInFlight(2)) // The manager would notice the Secret only after 30 seconds.
	r.ChangeProvider("tracker", func(p *v1alpha1.NotificationProvider) { p.Spec.Quiet = nil })
	r.revoked.SetScript(deliverytest.AlwaysStatus(http.StatusOK))
	r.ChangeProvider("revoked", wrappers.MaxInFlight(2))
	r.createProvider("gone")
	r.createProvider("missing")
	awaitSent(r.Env, waiting)
	r.services.checkReceived(r.T, want)

	for _, key := range waiting["revoked"] {
		if n := r.revoked.EffectsByKey()[key]; n != 1 {
			r.T.Errorf("%s was accepted %d times, want once", key, n)
		}
	}
	received := r.services.listReceived()
	for _, provider := range []string{"plain", "suspended", "accepting", "tracker", "gone", "missing"} {
		keys := received[provider]
		if len(keys) == 0 || len(slices.Compact(slices.Clone(keys))) != len(keys) {
			r.T.Errorf("%s received %q, want each notification once", provider, keys)
		}
	}
}
