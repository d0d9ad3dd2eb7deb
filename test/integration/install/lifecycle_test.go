// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"errors"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestManagerHasExactlyThePermissionsItUses exercises every permission in each installation and compares three sets:
// the permissions granted to the ServiceAccounts, those that their processes used, and those documented in
// testdata/permissions.txt.
func TestManagerHasExactlyThePermissionsItUses(t *testing.T) {
	t.Parallel()
	const everyNamespace, itsNamespace = true, false
	for name, c := range map[string]struct {
		manifests   func(*testing.T) string
		clusterWide bool
		// parts are the roles of each ServiceAccount, except for callers, which all of them have.
		parts map[string][]string
	}{
		"all namespaces": {readInstallManifest, everyNamespace, map[string][]string{
			"workitem-operator": {"workitem", "dispatcher", "sharing", "election"},
		}},
		"one namespace": {func(t *testing.T) string { t.Helper(); return build(t, "config/namespaced") }, itsNamespace, map[string][]string{
			"workitem-operator": {"workitem", "dispatcher", "election"},
		}},
		"two Deployments": {func(t *testing.T) string { t.Helper(); return build(t, "config/split") }, everyNamespace, map[string][]string{
			"workitem-operator-workitem":   {"workitem", "sharing", "election"},
			"workitem-operator-dispatcher": {"dispatcher", "sharing"},
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			i := newInstallation(t, c.manifests(t))
			all := listDefaultPermissions(i.Env)
			for account, parts := range c.parts {
				i.checkGranted(account, parts, c.clusterWide, all)
			}
			if c.clusterWide {
				i.notifySharedProvider()
			}
			i.exercisePermissions()
			if c.clusterWide {
				i.AwaitReported("cross-namespace", v1alpha1.NotificationSent, 1)
			}
			for account, parts := range c.parts {
				checkSamePermissions(t, account+" uses", readDocumentedPermissions(t, partsOutsideOwnNamespace(parts)...), listUsedPermissions(t, i.proxies[account], false).without(all))
				inside := permissionSet{}
				if slices.Contains(parts, "election") {
					inside = readDocumentedPermissions(t, "election")
				}
				checkSamePermissions(t, account+" uses in its own namespace", inside, listUsedPermissions(t, i.proxies[account], true))
			}
			i.uninstall()
			i.GetItem("retried")
		})
	}
}

// partsOutsideOwnNamespace returns the roles of a ServiceAccount that apply outside its own namespace.
func partsOutsideOwnNamespace(parts []string) []string {
	return append(slices.DeleteFunc(slices.Clone(parts), func(part string) bool { return part == "election" }), "callers")
}

// checkGranted compares the granted and the documented permissions of a ServiceAccount in a watched namespace, in its
// own namespace and in an unrelated one.
func (i *installation) checkGranted(account string, parts []string, clusterWide bool, all permissionSet) {
	i.T.Helper()
	cfg := i.Account(system, account)
	watched := readDocumentedPermissions(i.T, partsOutsideOwnNamespace(parts)...)
	elsewhere := watched
	if !clusterWide {
		elsewhere = readDocumentedPermissions(i.T, "callers")
	}
	own := maps.Clone(elsewhere)
	if slices.Contains(parts, "election") {
		maps.Copy(own, readDocumentedPermissions(i.T, "election"))
	}
	for namespace, want := range map[string]permissionSet{i.Namespace: watched, system: own, metav1.NamespaceDefault: elsewhere} {
		checkSamePermissions(i.T, account+" is granted in "+namespace, want, listGrantedPermissions(i.Env, cfg, namespace).without(all))
	}
}

// notifySharedProvider creates an item that notifies a provider in another namespace.
func (i *installation) notifySharedProvider() {
	i.T.Helper()
	platform := &corev1.Namespace{Name: i.Namespace + "-platform"}
	i.Create(platform)
	i.Endpoint("shared", deliverytest.None, deliverytest.Sequence())
	i.Create(i.NewProvider("shared", func(p *v1alpha1.NotificationProvider) {
		p.Namespace = platform.Name
		p.Spec.SharedWith = &v1alpha1.Sharing{NamespaceSelector: &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{
			corev1.LabelMetadataName: v1alpha1.LabelValue(i.Namespace),
		}}}
	}))
	i.Item("cross-namespace", wrappers.Notify(platform.Name+"/shared"))
}

// exercisePermissions runs scenarios that use every permission of the manager. With a single Deployment, both
// controllers run in the same process.
func (i *installation) exercisePermissions() {
	i.T.Helper()
	worker, sender := i.startControllers()
	worker, sender = i.exerciseTakeover(worker, sender)
	old := i.exerciseRetry()
	i.exerciseEventSeries(sender)
	i.exerciseStatusPatches()
	i.exerciseForeignLease()
	i.exerciseDroppedIntent(worker)
	i.exerciseEndpoints(worker, sender)
	i.Eventually("the outbox "+old+" is collected", framework.Later, func() error {
		err := i.Client.Get(i.T.Context(), client.ObjectKey{Namespace: i.Namespace, Name: old}, &v1alpha1.NotificationOutbox{})
		if apierrors.IsNotFound(err) {
			return nil
		}
		return errors.Join(errors.New("it still exists"), err)
	})
}

// startControllers starts the processes that run the WorkItem controller and the dispatcher.
func (i *installation) startControllers() (worker, sender *instance) {
	i.T.Helper()
	worker = i.start(options.WorkItem)
	if i.serviceAccountFor(options.WorkItem) == i.serviceAccountFor(options.Dispatcher) {
		return worker, worker
	}
	return worker, i.start(options.Dispatcher)
}

// exerciseTakeover kills a process during a delivery attempt and lets another one complete the delivery.
func (i *installation) exerciseTakeover(worker, sender *instance) (newWorker, newSender *instance) {
	i.T.Helper()
	release := make(chan struct{})
	i.T.Cleanup(func() { close(release) })
	slow := i.Provider("slow", deliverytest.Sequence(deliverytest.Response{Hold: release}, deliverytest.Response{}))
	i.Item("taken-over", wrappers.Notify("slow"))
	i.AwaitCalls(slow, 1)
	sender.Kill()
	i.ShortenClaims(sender.Identity(), time.Second)
	newWorker, newSender = worker, i.start(options.Dispatcher)
	if worker == sender {
		newWorker = newSender
	}
	i.AwaitReported("taken-over", v1alpha1.NotificationSent, 1)
	return newWorker, newSender
}

// exerciseRetry sends a signed notification that is rejected once. It returns the outbox, backdated so that it is due
// for garbage collection.
func (i *installation) exerciseRetry() (outbox string) {
	i.T.Helper()
	i.Create(&corev1.Secret{
		Namespace: i.Namespace, Name: "hook",
		StringData: map[string]string{"whsec": "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"},
	})
	i.Provider("ops", deliverytest.Sequence(deliverytest.Response{Status: http.StatusTooEarly}, deliverytest.Response{}),
		wrappers.SignedWith("hook", "whsec"),
		func(p *v1alpha1.NotificationProvider) { p.Spec.TTLAfterFinished.Duration = 10 * time.Minute })
	i.Item("retried", wrappers.Notify("ops"))
	outbox = i.AwaitReported("retried", v1alpha1.NotificationSent, 1).Status.Notifications[0].OutboxName
	operator := i.As("system:serviceaccount:" + system + ":" + i.serviceAccountFor(options.Dispatcher))
	i.Eventually("the outbox is backdated", framework.Soon, func() error {
		ob := i.GetOutbox(outbox)
		ob.Status.FinishedTime = &metav1.Time{Time: time.Now().Add(-time.Hour)}
		return operator.Status().Update(i.T.Context(), ob)
	})
	return outbox
}

// serviceAccountFor returns the ServiceAccount that runs a controller.
func (i *installation) serviceAccountFor(controller string) string {
	for _, d := range i.deployments {
		if o := parseFlags(i.T, d.Spec.Template.Spec.Containers[0].Args); o.Runs(controller) {
			return d.Spec.Template.Spec.ServiceAccountName
		}
	}
	return ""
}

// exerciseEventSeries causes the dispatcher to emit the same Event twice: a decision is rejected again because its
// annotation could not be removed.
func (i *installation) exerciseEventSeries(sender *instance) {
	i.T.Helper()
	counted := wire.Is("patch", "events")
	before := len(sender.proxy.Wire.Requests(counted))
	sender.proxy.Wire.Inject(wire.Is("patch", "notificationoutboxes"), 1, wire.Unreachable())
	sent := i.OutboxOf("taken-over", "slow")
	anna := i.As("anna", "system:masters")
	sent.Annotations = map[string]string{
		v1alpha1.AnnotationDecision: string(v1alpha1.DecisionReplay), v1alpha1.AnnotationDecisionReason: "a try", v1alpha1.AnnotationDecisionBy: "anna",
	}
	if err := anna.Update(i.T.Context(), sent); err != nil {
		i.T.Fatal("deciding on an outbox:", err)
	}
	i.Await("the Event series is updated", sender.proxy.Wire.WaitFor(i.Within(framework.Soon), before+1, counted))
	i.EventuallyOutbox(sent.Name, "the decision is removed", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
		return ob.Annotations[v1alpha1.AnnotationDecision] == ""
	})
}

// exerciseStatusPatches changes the status of objects that the cache has trimmed: a provider and an item with another tool's
// annotation, and a finished outbox.
func (i *installation) exerciseStatusPatches() {
	i.T.Helper()
	note := map[string]string{framework.ForeignAnnotation: "foreign"}
	i.Provider("annotated", deliverytest.AlwaysStatus(http.StatusBadRequest), func(p *v1alpha1.NotificationProvider) { p.Annotations = note })
	i.Item("annotated", wrappers.Notify("annotated"), func(it *v1alpha1.WorkItem) { it.Annotations = note })
	failed := i.GetOutbox(i.AwaitReported("annotated", v1alpha1.NotificationDeadLettered, 1).Status.Notifications[0].OutboxName)
	failed.Annotations = map[string]string{
		v1alpha1.AnnotationDecision: string(v1alpha1.DecisionMarkSent), v1alpha1.AnnotationDecisionReason: "it arrived", v1alpha1.AnnotationDecisionBy: "anna",
	}
	if err := i.As("anna", "system:masters").Update(i.T.Context(), failed); err != nil {
		i.T.Fatal("deciding on an outbox:", err)
	}
	i.AwaitReported("annotated", v1alpha1.NotificationSent, 1)
}

// exerciseForeignLease creates an unrelated Lease with the name of an outbox. The manager reads it, and the admission
// policy denies the takeover.
func (i *installation) exerciseForeignLease() {
	i.T.Helper()
	name := i.createItemWithoutProvider("blocked", "late")
	existing := &coordinationv1.Lease{Namespace: i.Namespace, Name: name}
	i.Create(existing)
	// The Lease has no duration, so it expires after that of the provider.
	i.Provider("late", deliverytest.Sequence(), wrappers.LeaseDuration(framework.MinLease))
	i.EventuallyOutbox(name, "the claim is denied", framework.Later, func(ob *v1alpha1.NotificationOutbox) bool {
		c := meta.FindStatusCondition(ob.Status.Conditions, v1alpha1.ConditionDelivered)
		return c != nil && c.Reason == v1alpha1.ReasonClaimRefused && strings.Contains(c.Message, "must not take over a Lease")
	})
	if now := i.GetLease(name); now.ResourceVersion != existing.ResourceVersion {
		i.T.Errorf("the foreign Lease was changed: %v", now)
	}
}

// createItemWithoutProvider creates an item whose provider does not exist, and returns the name that its outbox will
// have.
func (i *installation) createItemWithoutProvider(item, provider string) string {
	i.T.Helper()
	i.Item(item, wrappers.Notify(provider))
	return i.EventuallyItem(item, "it waits for its provider", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return len(it.Status.Notifications) == 1
	}).Status.Notifications[0].OutboxName
}

// exerciseDroppedIntent completes an item whose notification never had an outbox.
func (i *installation) exerciseDroppedIntent(worker *instance) {
	i.T.Helper()
	name := i.createItemWithoutProvider("dropped", "never")
	i.ChangeItem("dropped", func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	i.Await("the manager verifies that no outbox exists",
		worker.proxy.Wire.WaitFor(i.Within(framework.Soon), 1, wire.Is("get", "notificationoutboxes").And(wire.Named(name))))
}

// exerciseEndpoints requests the metrics and trigger endpoints, with and without the installed roles.
func (i *installation) exerciseEndpoints(worker, sender *instance) {
	i.T.Helper()
	scraper, editor := i.Token("scraper"), i.Token("editor")
	i.BindClusterWide("workitem-metrics-reader", "scraper")
	i.BindClusterWide("workitem-editor", "editor")
	for _, in := range []*instance{worker, sender} {
		i.checkStatusCode(http.MethodGet, "https://"+in.metrics+"/metrics", scraper, http.StatusOK)
		i.checkStatusCode(http.MethodGet, "https://"+in.metrics+"/metrics", editor, http.StatusForbidden)
	}
	triggerURL := worker.TriggerURL() + "?namespace=" + i.Namespace
	i.checkStatusCode(http.MethodPost, triggerURL, editor, http.StatusOK)
	i.checkStatusCode(http.MethodPost, triggerURL, scraper, http.StatusForbidden)
}
