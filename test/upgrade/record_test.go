// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"flag"
	"fmt"
	"net/http"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var record = flag.String("record", "", "the commit whose stored objects TestRecord writes to testdata")

// receiver is a recorded provider and its scripted responses.
type receiver struct {
	script  deliverytest.Script
	options []wrappers.ProviderChange
}

// receivers returns the recorded webhook providers; "missing" is deliberately absent. Retries happen within seconds,
// both before and after the takeover.
func receivers() map[string]receiver {
	soon := wrappers.Retry(time.Hour, 100*time.Millisecond, 5*time.Second)
	// The next attempt after an ambiguous or interrupted request waits until its claim has expired.
	shortLease := wrappers.LeaseDuration(framework.MinLease)
	limited := deliverytest.Response{Status: http.StatusTooManyRequests, Header: http.Header{"Retry-After": {"3600"}}}
	return map[string]receiver{
		"accepting":    {options: []wrappers.ProviderChange{wrappers.KeyedIdempotency(v1alpha1.DialectIETF)}},
		"plain":        {},
		"tracker":      {options: []wrappers.ProviderChange{func(p *v1alpha1.NotificationProvider) { p.Spec.OnEnd = v1alpha1.EndNotify }}},
		"failing":      {script: deliverytest.AlwaysStatus(http.StatusInternalServerError), options: []wrappers.ProviderChange{soon, shortLease}},
		"limited":      {script: deliverytest.Always(limited), options: []wrappers.ProviderChange{soon, shortLease}},
		"silent":       {script: deliverytest.Always(deliverytest.Response{Hold: make(chan struct{})}), options: []wrappers.ProviderChange{wrappers.MaxInFlight(1), shortLease}},
		"refusing":     {script: deliverytest.AlwaysStatus(http.StatusBadRequest)},
		"rejecting":    {script: deliverytest.AlwaysStatus(http.StatusBadRequest)},
		"holding":      {script: deliverytest.AlwaysStatus(http.StatusInternalServerError), options: []wrappers.ProviderChange{wrappers.HoldAmbiguous}},
		"unauthorized": {script: deliverytest.AlwaysStatus(http.StatusForbidden), options: []wrappers.ProviderChange{soon, shortLease}},
		"not-found":    {script: deliverytest.AlwaysStatus(http.StatusNotFound), options: []wrappers.ProviderChange{soon, shortLease}},
		"gone":         {script: deliverytest.AlwaysStatus(http.StatusGone)},
		"suspended":    {options: []wrappers.ProviderChange{wrappers.Suspended}},
	}
}

// TestRecord writes the fixture of the commit that -record names, in a directory of that name.
func TestRecord(t *testing.T) {
	if *record == "" {
		t.Skip("skipped: -record COMMIT writes the fixture of a commit")
	}
	source := framework.CheckOut(t, *record)
	env, plane := startPlane(t, source)
	services := startServices(env)
	for name, r := range receivers() {
		p := env.NewProvider(name, r.options...)
		services.endpoints[name].SetScript(r.script)
		p.Spec.Webhook.URL = services.endpoints[name].URL()
		env.Create(p)
	}
	r := &recorder{Env: env, services: services, runPlugin: newReleasedPlugin(t, *record, plane.Kubeconfig(), env.Namespace)}
	r.missDueTimes()
	release := launch.Options{
		Name: "the manager", Binary: framework.BuildRelease(t, *record, "manager"), Kubeconfig: plane.Kubeconfig(),
		Flags: []string{"--controllers=" + strings.Join(allControllers, ",")},
	}
	manager := startManager(t, release)
	r.createChannels()
	r.Item(unseenItem, wrappers.Notify("plain"), wrappers.DueIn(30*day))
	backedUp := r.recordBackedUpItems()
	manager.Kill()
	r.restoreItems(backedUp...)
	manager = startManager(t, release)
	r.recordRetainedItem()
	r.recordSourceItems()
	recordItemPhases(env)
	r.recordUserActions()
	r.recordRenewals()
	r.recordReschedules()
	r.recordMissedReschedule()
	r.recordBoardItems(framework.BuildRelease(t, *record, "kubectl-workitem"), plane.Kubeconfig())
	r.recordImports()
	r.recordRememberedColumns()
	r.recordSpelledPeriods()
	r.recordWholeDays()
	r.recordDueDates()
	r.recordHalfwayReminder()
	r.recordMovedActions()
	r.recordUndo()
	r.recordTicketsAndEdits()
	r.deleteTrackedItem()
	r.recordComments()
	r.recordChannels()
	r.recordGroups()
	r.recordSchedules()
	r.recordSourceConditions()
	r.recordAdoptedItems()
	r.recordDigests()
	r.awaitItemsOfDeletedObjects()
	recordFailures(env, services.endpoints)
	recordDecisions(env)
	manager.Kill()
	r.restoreItems("restored-last")
	r.recordUnseenAction()
	info := recording{Time: metav1.Time{Time: time.Now().UTC().Truncate(time.Second)}}
	commit, err := exec.Command("git", "rev-parse", *record+"^{commit}").Output()
	if err != nil {
		t.Fatal("resolving the commit:", err)
	}
	info.Commit = strings.TrimSpace(string(commit))
	writeFixture(env, *record, info)
	writeYAML(t, filepath.Join(fixtureDir(*record), receiversFile), services.readState())
}

// recorder uses a running manager and the plugin of the same version to bring objects into each state.
type recorder struct {
	*framework.Env

	services  *services
	runPlugin plugin
}

// awaitDelivered waits until an item is reconciled and has no pending notification.
func (r *recorder) awaitDelivered(name string) {
	r.T.Helper()
	r.EventuallyItem(name, "has no pending notification", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return isReconciled(item) && !hasPendingNotification(item)
	})
}

// awaitCondition waits until an object has a condition with the reason.
func (r *recorder) awaitCondition(kind, name, reason string) {
	r.T.Helper()
	r.Eventually(kind+" "+name+" reports "+reason, framework.Soon, func() error {
		obj := &unstructured.Unstructured{}
		obj.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(kind))
		if err := r.Client.Get(r.T.Context(), client.ObjectKey{Namespace: r.Namespace, Name: name}, obj); err != nil {
			return err
		}
		conditions, _, _ := unstructured.NestedSlice(obj.Object, "status", "conditions")
		if !slices.ContainsFunc(conditions, func(c any) bool { return c.(map[string]any)["reason"] == reason }) {
			return fmt.Errorf("its conditions are %v", conditions)
		}
		return nil
	})
}

// suspendProvider returns once new notifications to the provider stay pending.
func (r *recorder) suspendProvider(name string) {
	r.T.Helper()
	r.ChangeProvider(name, wrappers.Suspended)
	r.awaitCondition(v1alpha1.KindNotificationProvider, name, v1alpha1.ReasonSuspended)
}

// startPlane starts an API server with the CRDs of a checkout, and creates the namespace of the recording.
func startPlane(t *testing.T, source string) (*framework.Env, *launch.Plane) {
	t.Helper()
	ctx, stop := context.WithTimeout(t.Context(), 5*time.Minute)
	defer stop()
	plane, err := launch.StartPlane(ctx, launch.PlaneOptions{Source: source, Kubeconfig: filepath.Join(t.TempDir(), "kubeconfig"), Logf: t.Logf})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := plane.Stop(); err != nil {
			t.Error(err)
		}
	})
	env := framework.In(t, plane.Config())
	env.Namespace = namespace
	env.Create(&corev1.Namespace{Name: namespace})
	return env, plane
}

// startManager starts a manager that is killed when the test ends.
func startManager(t *testing.T, o launch.Options) *launch.Manager {
	t.Helper()
	manager, err := launch.Start(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		manager.Kill()
		if t.Failed() {
			t.Log(strings.Join(manager.Log(), "\n"))
		}
	})
	return manager
}

// recordItemPhases creates items in every phase, with successful deliveries.
func recordItemPhases(env *framework.Env) {
	env.T.Helper()
	notify := wrappers.Notify("accepting", "plain")
	env.Item("open", notify, wrappers.DueIn(time.Hour))
	env.Item("undated", notify, func(item *v1alpha1.WorkItem) { item.Spec.DueTime = nil })
	env.Item("overdue", notify)
	env.Item("unheard")
	env.Item("escalated", notify, wrappers.Escalate(0, "plain"), wrappers.Escalate(time.Hour, "accepting"))
	env.Item("completed-early", notify, wrappers.DueIn(time.Hour))
	for _, name := range []string{"snoozed", "snoozed-twice", "completed", "cancelled", "reopened"} {
		env.Item(name, notify)
	}
	env.AwaitReported("overdue", v1alpha1.NotificationSent, 2)
	env.AwaitReported("escalated", v1alpha1.NotificationSent, 3)
	for _, name := range []string{"snoozed", "snoozed-twice", "completed", "cancelled", "reopened"} {
		env.AwaitReported(name, v1alpha1.NotificationSent, 2)
	}
	// A snooze is a later due time.
	later := func(d time.Duration) func(*v1alpha1.WorkItem) {
		return func(item *v1alpha1.WorkItem) { wrappers.DueIn(d)(item) }
	}
	state := func(s v1alpha1.WorkItemState) func(*v1alpha1.WorkItem) {
		return func(item *v1alpha1.WorkItem) { item.Spec.State = s }
	}
	env.ChangeItem("snoozed", later(time.Hour))
	env.ChangeItem("snoozed-twice", later(2*time.Second))
	env.ChangeItem("completed-early", state(v1alpha1.StateCompleted))
	env.ChangeItem("completed", state(v1alpha1.StateCompleted))
	env.ChangeItem("reopened", state(v1alpha1.StateCompleted))
	env.ChangeItem("cancelled", state(v1alpha1.StateCancelled))
	env.EventuallyItem("reopened", "Completed", framework.Soon, isInPhase(v1alpha1.PhaseCompleted))
	env.ChangeItem("reopened", func(item *v1alpha1.WorkItem) {
		item.Spec.State = v1alpha1.StateActive
		later(time.Hour)(item)
	})
	for name, phase := range map[string]v1alpha1.WorkItemPhase{
		"open": v1alpha1.PhaseOpen, "undated": v1alpha1.PhaseOpen, "unheard": v1alpha1.PhaseOverdue, "snoozed": v1alpha1.PhaseOpen,
		"completed-early": v1alpha1.PhaseCompleted, "completed": v1alpha1.PhaseCompleted, "cancelled": v1alpha1.PhaseCancelled,
		"reopened": v1alpha1.PhaseOpen,
	} {
		env.EventuallyItem(name, string(phase), framework.Soon, isInPhase(phase))
	}
	env.EventuallyItem("snoozed-twice", "notified a second time", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return item.Status.Occurrence == 2 && meta.IsStatusConditionTrue(item.Status.Conditions, v1alpha1.ConditionNotified)
	})
}

func isInPhase(phase v1alpha1.WorkItemPhase) func(*v1alpha1.WorkItem) bool {
	return func(item *v1alpha1.WorkItem) bool { return item.Status.Phase == phase }
}

// recordFailures creates undelivered notifications for each provider that does not accept them: two each, so that one
// has been attempted and the other may not have been.
func recordFailures(env *framework.Env, endpoints map[string]*deliverytest.Endpoint) {
	env.T.Helper()
	outboxes := map[string]string{}
	for _, provider := range []string{"failing", "limited", "silent", "refusing", "holding", "unauthorized", "not-found", "gone", "suspended"} {
		env.Item("waits-for-"+provider, wrappers.Notify(provider))
		outboxes[provider] = env.OutboxOf("waits-for-"+provider, provider).Name
	}
	env.Item("waits-for-missing", wrappers.Notify("missing"))
	env.EventuallyItem("waits-for-missing", "Overdue", framework.Soon, isInPhase(v1alpha1.PhaseOverdue))
	env.AwaitCalls(endpoints["silent"], 1)
	for provider, reason := range map[string]string{
		"unauthorized": "Forbidden", "not-found": "EndpointNotFound", "gone": "EndpointGone", "suspended": v1alpha1.ReasonSuspended,
	} {
		env.Eventually("provider "+provider+" is "+reason, framework.Soon, func() error {
			p := &v1alpha1.NotificationProvider{}
			if err := env.Client.Get(env.T.Context(), client.ObjectKey{Namespace: env.Namespace, Name: provider}, p); err != nil {
				return err
			}
			if c := meta.FindStatusCondition(p.Status.Conditions, v1alpha1.ConditionReady); c == nil || c.Reason != reason {
				return fmt.Errorf("its status is %+v", p.Status)
			}
			return nil
		})
		env.Item("waits-for-"+provider+"-too", wrappers.Notify(provider))
		env.OutboxOf("waits-for-"+provider+"-too", provider)
	}
	env.Item("waits-for-silent-too", wrappers.Notify("silent"))
	env.OutboxOf("waits-for-silent-too", "silent")
	env.Item("completed-unheard", wrappers.Notify("suspended"))
	env.OutboxOf("completed-unheard", "suspended")
	env.ChangeItem("completed-unheard", func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
	env.AwaitReported("completed-unheard", v1alpha1.NotificationSuperseded, 1)
	env.AwaitReported("waits-for-refusing", v1alpha1.NotificationDeadLettered, 1)
	env.AwaitReported("waits-for-holding", v1alpha1.NotificationHeld, 1)
	for provider, attempts := range map[string]int32{"limited": 1, "failing": 2} {
		env.EventuallyOutbox(outboxes[provider], "attempted", framework.Later, func(ob *v1alpha1.NotificationOutbox) bool { return ob.Status.Attempts >= attempts })
	}
}

// recordDecisions applies manual decisions to dead-lettered notifications.
func recordDecisions(env *framework.Env) {
	env.T.Helper()
	for name, c := range map[string]struct {
		action v1alpha1.DecisionAction
		phase  v1alpha1.NotificationPhase
	}{
		"marked":    {v1alpha1.DecisionMarkSent, v1alpha1.NotificationSent},
		"abandoned": {v1alpha1.DecisionAbandon, v1alpha1.NotificationSuperseded},
	} {
		env.Item(name, wrappers.Notify("rejecting")) // A third rejection in a row would pause "refusing".
		env.AwaitReported(name, v1alpha1.NotificationDeadLettered, 1)
		env.Decide(env.OutboxOf(name, "rejecting").Name, c.action, "They were called.", "ada")
		env.AwaitReported(name, c.phase, 1)
	}
}
