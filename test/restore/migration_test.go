// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package restore

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/action"
	"github.com/workitem-operator/workitem-operator/internal/rules/deadline"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/rules/recurrence"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	day     = 24 * time.Hour
	overdue = " dev.workitem.overdue.v1"
	// applyFromGit applies the manifest of the item "completed", as a GitOps tool does before and after the migration.
	applyFromGit = `echo '{"apiVersion": "workitem.dev/v1alpha1", "kind": "WorkItem", "metadata": {"name": "completed"},
		"spec": {"title": "Renew", "dueTime": "2020-01-01T00:00:00Z",
		"notify": [{"providerName": "hook"}, {"providerName": "pager"}]}}' | kubectl -n ops apply -f -`
)

// The due times of the schedule are half a day away from the test.
var lastDueTime = time.Now().UTC().Add(-day / 2).Truncate(time.Minute)

func TestMigrationRepeatsAndLosesNothing(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(filepath.Join(dir, "dist"), os.DirFS(root+"/dist")); err != nil {
		t.Fatal(err)
	}
	source, target := newCluster(framework.New(t), dir), newCluster(framework.NewPlane(t).New(t), dir)
	receivers := createProviders(source)
	createWork(source)
	source.syncProcesses()
	takeUserActions(source)
	sent := receivers.listWebhookEvents()
	if err := receivers.checkIncidents(6, 3); err != nil || len(sent) != 7 {
		t.Fatalf("before the migration, the webhooks received %v: %v", sent, err)
	}

	migrate(source, target)
	caughtUp := recurrence.ItemName("daily", "", lastDueTime)
	awaitPlanner(target, len(source.Items())+1)
	checkUserActions(target)
	source.follow("Retire the old cluster")
	target.ChangeProvider("paused", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	awaitIdle(target, "")
	want := slices.Sorted(slices.Values(append(sent, "pending"+overdue, caughtUp+overdue)))
	if got := receivers.listWebhookEvents(); !slices.Equal(got, want) {
		t.Errorf("the webhooks received %v, want %v", got, want)
	}
	if err := receivers.checkIncidents(6, 3); err != nil {
		t.Error("after the migration:", err)
	}

	for _, item := range target.Items() {
		target.ChangeItem(item.Name, func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
	}
	awaitIdle(target, "")
	if err := receivers.checkIncidents(6, 0); err != nil {
		t.Error("after completing all items:", err)
	}

	target.follow("Restoring to a staging cluster")
	target.run(`test "$(kubectl get notificationproviders -A -o jsonpath='{.items[*].spec.suspend}')" = "true true true"`)
}

func migrate(source, target *cluster) {
	source.T.Helper()
	source.follow("Stop the operator")
	source.syncProcesses()
	source.follow("Back up with kubectl")
	// Backdating the schedule in the backup stands in for waiting until its next due time.
	backdateSchedule(source, lastDueTime.Add(-time.Hour))

	target.follow("Stop the planner")
	target.syncProcesses()
	createPrerequisites(target)
	target.follow("Restore with kubectl")
	target.follow("Check the restore")
	target.awaitGarbageCollection()
	target.follow("Start the operator")
	target.syncProcesses()
	target.run(applyFromGit)
}

func backdateSchedule(c *cluster, start time.Time) {
	c.T.Helper()
	var s v1alpha1.WorkItemSchedule
	if err := c.Client.Get(c.T.Context(), client.ObjectKey{Namespace: namespace, Name: "daily"}, &s); err != nil {
		c.T.Fatal(err)
	}
	path := filepath.Join(c.dir, "items.yaml")
	backup, err := os.ReadFile(path)
	if err != nil {
		c.T.Fatal(err)
	}
	field := func(t time.Time) string { return fmt.Sprintf("startTime: %q", t.UTC().Format(time.RFC3339)) }
	if err := os.WriteFile(path, []byte(strings.Replace(string(backup), field(s.Status.StartTime.Time), field(start), 1)), 0o600); err != nil {
		c.T.Fatal(err)
	}
}

// createPrerequisites creates the objects that are not in the backup, and returns one of the ConfigMaps.
func createPrerequisites(c *cluster) *corev1.ConfigMap {
	c.T.Helper()
	createRoutingKey(c)
	c.run(`kubectl create clusterrole read-configmaps --verb=list,watch --resource=configmaps
		kubectl create clusterrolebinding read-configmaps --clusterrole=read-configmaps \
		--serviceaccount=workitem-system:workitem-operator-planner`)
	var object *corev1.ConfigMap
	for _, name := range []string{"domain", "license"} {
		object = &corev1.ConfigMap{
			Namespace: namespace, Name: name, Annotations: map[string]string{"expires": "2020-01-01"},
		}
		c.Create(object)
	}
	return object
}

func createWork(c *cluster) {
	c.T.Helper()
	owner, both := createPrerequisites(c), wrappers.Notify("hook", "pager")
	c.Item("overdue", both, func(item *v1alpha1.WorkItem) {
		item.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: "ConfigMap", Name: owner.Name, UID: owner.UID}}
	})
	c.Item("acknowledged", both)
	c.Item("snoozed", both)
	c.run(applyFromGit)
	c.Item("reminded", wrappers.Notify("hook"), wrappers.DueIn(day), func(item *v1alpha1.WorkItem) {
		item.Spec.Reminders = []v1alpha1.Reminder{{Before: "7d"}}
	})
	c.Item("pending", wrappers.Notify("paused"))

	src := &v1alpha1.WorkItemSource{Name: "expiries"}
	src.Spec.Resource = v1alpha1.SourceResource{Version: "v1", Resource: "configmaps"}
	src.Spec.DueTimeExpression = "object.metadata.?annotations.expires"
	src.Spec.Template.Spec.Notify = wrappers.Targets([]string{"hook", "pager"})
	c.Create(src)

	s := &v1alpha1.WorkItemSchedule{Namespace: namespace, Name: "daily"}
	s.Spec.Schedule = lastDueTime.Format("4 15 * * *")
	s.Spec.Template.Spec.Title, s.Spec.Template.Spec.Notify = "Review", wrappers.Targets([]string{"hook"})
	c.Create(s)
}

// takeUserActions acts on the items once their notifications are sent.
func takeUserActions(c *cluster) {
	c.T.Helper()
	awaitPlanner(c, 8)
	awaitIdle(c, "paused")
	for _, item := range c.Items() {
		c.ChangeItem(item.Name, func(item *v1alpha1.WorkItem) {
			switch name, _, _ := strings.Cut(item.Name, "-"); name {
			case "acknowledged":
				ack := action.Acknowledge{Period: lifecycle.PeriodOf(item.Status.Phase, item.Status.Occurrence)}
				item.Spec = *action.Apply(item, action.Request{Action: ack, Actor: action.User{}, Time: time.Now()}).Spec
				// This step would fire at once if the acknowledgement were lost.
				wrappers.Escalate(0, "hook")(item)
			case "snoozed":
				item.Spec.SnoozedUntil = wrappers.DueTime(time.Now().Add(day))
			case "completed", "license":
				deadline.Complete(item, deadline.CurrentDueTime(item), deadline.Author{Time: time.Now()})
			}
		})
	}
	awaitIdle(c, "paused")
}

func checkUserActions(c *cluster) {
	c.T.Helper()
	want := map[string]v1alpha1.WorkItemPhase{
		"overdue": v1alpha1.PhaseOverdue, "acknowledged": v1alpha1.PhaseOverdue, "pending": v1alpha1.PhaseOverdue,
		"snoozed": v1alpha1.PhaseOpen, "reminded": v1alpha1.PhaseOpen, "completed": v1alpha1.PhaseCompleted,
		"domain": v1alpha1.PhaseOverdue, "license": v1alpha1.PhaseCompleted, "daily": v1alpha1.PhaseOverdue,
	}
	awaitIdle(c, "paused")
	for _, item := range c.Items() {
		name, _, _ := strings.Cut(item.Name, "-")
		if item.Status.Phase != want[name] || intent.IsAcknowledged(&item) != (name == "acknowledged") {
			c.T.Errorf("%s has the status %+v, want the phase %s", item.Name, item.Status, want[name])
		}
		delete(want, name)
	}
	if len(want) > 0 {
		c.T.Errorf("these items are missing: %v", want)
	}
}

// awaitPlanner waits until the source and the schedule are ready and there are n items.
func awaitPlanner(c *cluster, n int) {
	c.T.Helper()
	c.Eventually("the planner has processed the source and the schedule", framework.Later, func() error {
		var src v1alpha1.WorkItemSource
		var s v1alpha1.WorkItemSchedule
		if err := errors.Join(
			c.Client.Get(c.T.Context(), client.ObjectKey{Name: "expiries"}, &src),
			c.Client.Get(c.T.Context(), client.ObjectKey{Namespace: namespace, Name: "daily"}, &s),
		); err != nil {
			return err
		}
		isReady := meta.IsStatusConditionTrue(src.Status.Conditions, v1alpha1.ConditionReady) && s.Status.StartTime != nil
		if items := len(c.Items()); !isReady || items != n {
			return fmt.Errorf("got %d items, want %d; the source has the status %+v, and the schedule %+v", items, n, src.Status, s.Status)
		}
		return nil
	})
}

// awaitIdle waits until every item is reconciled and has no pending notification, except to the suspended provider.
func awaitIdle(c *cluster, suspended string) {
	c.T.Helper()
	c.Eventually("all notifications have finished", framework.Later, func() error {
		for _, item := range c.Items() {
			hasPending := slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
				return intent.IsPending(in.Phase) && in.ProviderName != suspended
			})
			if hasPending || item.Status.ObservedGeneration != item.Generation || intent.IsRestored(&item) {
				return fmt.Errorf("%s has the status %+v", item.Name, item.Status)
			}
		}
		return nil
	})
}
