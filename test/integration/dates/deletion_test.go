// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"flag"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

var replacedObjects = flag.Int("replaced-objects", 10, "number of objects that are each replaced ten times")

func hasDeletedObject(item *v1alpha1.WorkItem) bool {
	return item.Annotations[v1alpha1.AnnotationObjectDeletionTime] != ""
}

func isCancelled(item *v1alpha1.WorkItem) bool { return item.Status.Phase == v1alpha1.PhaseCancelled }

func notifyOnEnd(p *v1alpha1.NotificationProvider) { p.Spec.OnEnd = v1alpha1.EndNotify }

func deleteConfigMap(env *framework.Env, name string) {
	env.T.Helper()
	object := &corev1.ConfigMap{Name: name, Namespace: env.Namespace}
	if err := env.Client.Delete(env.T.Context(), object); err != nil {
		env.T.Fatal("deleting a ConfigMap:", err)
	}
}

// awaitResync edits a source and waits until the running planner has reconciled all its objects and items.
func awaitResync(env *framework.Env, name string) {
	env.T.Helper()
	editSource(env, name, func(s *v1alpha1.WorkItemSourceSpec) { s.LimitPerNamespace++ })
	awaitReason(env, name, v1alpha1.ReasonReconciled)
}

func TestMissedDeadlineOfADeletedObjectStaysInTheReport(t *testing.T) {
	env := framework.New(t)
	pager := env.Provider("pager", nil, notifyOnEnd)
	createConfigMap(env, "license", formatDay(-30))
	createConfigMap(env, "upcoming", formatDay(30))
	env.StartManager()
	planner := startSources(env)
	src := createSource(env, "cm", configMapSpec)
	skipTo := func(offset time.Duration) {
		planner.Stop()
		planner = startSourcesLater(env, offset)
		awaitResync(env, src.Name)
	}
	awaitItems(env, "both objects have an item", 2, nil)
	env.AwaitCalls(pager, 1)

	deleteConfigMap(env, "license")
	deleteConfigMap(env, "upcoming")
	awaitItems(env, "the deletions are noticed", 2, hasDeletedObject)
	skipTo(2 * time.Minute)
	if body := string(env.AwaitCalls(pager, 2)[1].Body); !strings.Contains(body, `"reason":"Cancelled"`) {
		t.Errorf("got the request %s, want the cancellation", body)
	}
	record := awaitItems(env, "only the missed deadline is left", 1, isDueAt(day(-30)))[0]

	skipTo(399 * oneDay)
	streams, _, stdout, stderr := genericiooptions.NewTestIOStreams()
	cli.Run(t.Context(), []string{"export", "--kubeconfig", env.Kubeconfig(), "--cache-dir", t.TempDir(), "-n", env.Namespace}, streams)
	if !regexp.MustCompile(record.Name + `,.*,Cancelled,[^,]*,,,3[01],`).Match(stdout.Bytes()) {
		t.Errorf("want a deadline that was 30 days overdue, got:\n%s%s", stdout, stderr)
	}

	createConfigMap(env, "license", formatDay(-30))
	env.AwaitCalls(pager, 3)
	awaitItems(env, "a later object gets its own item", 2, func(item *v1alpha1.WorkItem) bool {
		return isCancelled(item) == (item.UID == record.UID)
	})
	editSource(env, src.Name, func(s *v1alpha1.WorkItemSourceSpec) { s.KeepWithdrawn = "52w" })
	awaitItems(env, "the record expires", 1, func(item *v1alpha1.WorkItem) bool { return item.UID != record.UID })
}

func TestSuccessorWithoutADateTakesOverAfterARestart(t *testing.T) {
	env := framework.New(t)
	createConfigMap(env, "license", formatDay(-2))
	planner := startSources(env)
	src := createSource(env, "cm", configMapSpec)
	before := awaitItems(env, "the item is created", 1, nil)[0]

	deleteConfigMap(env, "license")
	awaitItems(env, "the deletion is noticed", 1, hasDeletedObject)
	planner.Stop()
	createConfigMap(env, "license", "")
	startSources(env)
	awaitResync(env, src.Name)
	annotateLicense(env, "expires", formatDay(-2))

	after := awaitItems(env, "the successor has the item", 1, func(item *v1alpha1.WorkItem) bool { return !hasDeletedObject(item) })[0]
	if after.UID != before.UID || after.Generation != before.Generation {
		t.Errorf("got %+v, want the same item with an unchanged spec", after)
	}
}

func TestFailingSuccessorEndsTheWait(t *testing.T) {
	env := framework.New(t)
	createConfigMap(env, "license", formatDay(-2))
	startSources(env)
	createSource(env, "cm", configMapSpec)
	awaitItems(env, "the item is created", 1, nil)
	deleteConfigMap(env, "license")
	awaitItems(env, "the deletion is noticed", 1, hasDeletedObject)
	createConfigMap(env, "license", "soon")
	awaitItems(env, "the next deletion gets its own wait", 1, func(item *v1alpha1.WorkItem) bool { return !hasDeletedObject(item) })
}

func TestSuccessorFindsAnItemThatIsNotCachedYet(t *testing.T) {
	env := framework.New(t)
	createConfigMap(env, "license", formatDay(10))
	planner := startSources(env)
	thaw := planner.Wire.Freeze("workitems")
	createSource(env, "cm", configMapSpec)
	awaitItems(env, "the item is created", 1, nil)

	deleteConfigMap(env, "license")
	createConfigMap(env, "license", formatDay(20))
	env.Await("the planner reads the item", planner.Wire.WaitFor(env.Within(framework.Soon), 1, wire.Is("get", "workitems")))
	thaw()
	awaitItems(env, "the only item has the new date", 1, isDueAt(day(20)))
}

func TestReplacingObjectsSendsNothing(t *testing.T) {
	env := framework.New(t)
	pager := env.Provider("pager", nil, notifyOnEnd)
	env.StartManager()
	startSources(env)
	src := createSource(env, "cm", configMapSpec)
	var names []string
	for i := range *replacedObjects {
		names = append(names, fmt.Sprint("license-", i))
		createConfigMap(env, names[i], formatDay(-2))
		env.AwaitCalls(pager, i+1)
	}

	// In larger batches, a slow machine could take longer than an item waits.
	for batch := range slices.Chunk(names, 100) {
		for range 10 {
			for _, name := range batch {
				deleteConfigMap(env, name)
			}
			awaitItems(env, "the deletions are noticed", len(names), func(item *v1alpha1.WorkItem) bool {
				return hasDeletedObject(item) == slices.Contains(batch, item.Annotations[v1alpha1.AnnotationObject])
			})
			for _, name := range batch {
				createConfigMap(env, name, formatDay(-2))
			}
			awaitItems(env, "the successors have the items", len(names), func(item *v1alpha1.WorkItem) bool { return !hasDeletedObject(item) })
		}
	}

	awaitResync(env, src.Name)
	awaitItems(env, "no item has changed or has another notification", len(names), func(item *v1alpha1.WorkItem) bool {
		return item.Generation == 1 && len(item.Status.Notifications) == 1
	})
	if got := len(pager.Calls()); got != len(names) {
		t.Errorf("got %d notifications, want only the first %d", got, len(names))
	}
}

func TestObjectThatIsDeletedJustInTimeMissesNoDeadline(t *testing.T) {
	env := framework.New(t)
	pager := env.Provider("pager", nil, notifyOnEnd)
	createConfigMap(env, "license", formatDay(2))
	env.StartManager()
	planner := startSources(env)
	createSource(env, "cm", configMapSpec)
	awaitItems(env, "the item is created", 1, nil)
	skipTo := func(beforeDue time.Duration) {
		planner.Stop()
		planner = startSourcesLater(env, time.Until(day(2))-beforeDue)
	}

	skipTo(90 * time.Second)
	deleteConfigMap(env, "license")
	awaitItems(env, "the deletion is noticed", 1, hasDeletedObject)
	skipTo(30 * time.Second)
	awaitItems(env, "no item is left for the report", 0, nil)
	if calls := pager.Calls(); len(calls) > 0 {
		t.Errorf("got %s, want no notification", calls[0].Body)
	}
}
