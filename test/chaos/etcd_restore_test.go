// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chaos

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	restoreOutage = 90 * time.Second
	// recoveryBound counts from the API server's return, or from an item's due time if that is later.
	recoveryBound = 2 * time.Minute

	// The reminder makes the planner create the next item at once.
	yearlySchedule = `
apiVersion: workitem.dev/v1alpha1
kind: WorkItemSchedule
metadata: {name: yearly}
spec:
  schedule: "0 9 1 7 *"
  timeZone: UTC
  template:
    spec:
      title: Yearly review
      reminders: [{before: 366d}]
`
)

// TestRunningComponentsRecoverFromAnEtcdRestore restores a snapshot without a revision bump, and restarts none of our processes.
func TestRunningComponentsRecoverFromAnEtcdRestore(t *testing.T) {
	t.Parallel()
	plane := framework.NewPlane(t)
	in := startInstallation(plane.New(t))
	receiver := in.Provider(providerName, acceptAll)
	undone := in.Item("undone", wrappers.DueIn(4*time.Minute), wrappers.Notify(providerName))
	in.kubectl("", "apply", "-f", "../../config/samples/sources/namespace-expiry.yaml")
	in.awaitReconciled("undone")
	snapshot := t.TempDir()
	err := plane.SaveSnapshot(t.Context(), snapshot)
	if errors.Is(err, errors.ErrUnsupported) {
		t.Skip("cannot identify the etcd process on this platform")
	}
	in.Await("the snapshot", err)

	// The restore loses all of these writes. Those after the ConfigMaps move the caches far beyond the snapshot's revision.
	for n := range 1500 {
		in.Create(&corev1.ConfigMap{Namespace: in.Namespace, Name: fmt.Sprint("unrelated-", n)})
	}
	in.ChangeItem("undone", func(item *v1alpha1.WorkItem) {
		item.Spec.SnoozedUntil = wrappers.DueTime(time.Now().Add(48 * time.Hour))
	})
	in.awaitReconciled("undone")
	in.Item("forgotten", wrappers.Notify(providerName))
	in.AwaitAllSent([]string{"forgotten"}, framework.Soon)
	addPlannerWork(in)
	in.Eventually("the planner's items", framework.Soon, func() error { return checkPlannerItems(in) })
	in.Eventually("the board before the restore", framework.Soon, in.checkBoard)

	in.refuseConnections()
	in.Await("the end of the API server", plane.Kill(t.Context()))
	in.Await("the restore", plane.RestoreSnapshot(snapshot))
	time.Sleep(restoreOutage) // The length of the fault, in which client-go's backoff reaches its maximum.
	in.Await("the API server", plane.Start(t.Context()))
	in.acceptConnections()
	returned := time.Now()

	addPlannerWork(in)
	time.Sleep(time.Minute) // By now, a cache that does not list has resumed its watch.
	created := in.Item("afterrestore", wrappers.DueIn(5*time.Second), wrappers.Notify(providerName))
	in.Eventually("the planner is current", time.Until(returned.Add(recoveryBound)), func() error { return checkPlannerItems(in) })
	in.Eventually("the board is current", time.Until(returned.Add(recoveryBound)), in.checkBoard)
	in.AwaitAllSent([]string{"undone", "afterrestore"}, 2*recoveryBound)
	for _, item := range []*v1alpha1.WorkItem{undone, created} {
		calls := slices.DeleteFunc(receiver.Calls(), func(call deliverytest.Call) bool { return !strings.Contains(call.Key, string(item.UID)) })
		if len(calls) != 1 {
			t.Fatalf("%s: got %d requests, want 1", item.Name, len(calls))
		}
		delay := calls[0].Time.Sub(datetime.Later(returned, item.Spec.DueTime.Time))
		t.Logf("%s notified after %s", item.Name, delay)
		if delay > recoveryBound {
			t.Errorf("%s: got a delay of %s, want at most %s", item.Name, delay, recoveryBound)
		}
	}
}

// addPlannerWork creates a schedule, and gives the sample source a date.
func addPlannerWork(in *installation) {
	in.T.Helper()
	in.kubectl(yearlySchedule, "create", "--namespace", in.Namespace, "-f", "-")
	in.kubectl("", "annotate", "namespace", in.Namespace, "example.com/expires="+time.Now().AddDate(0, 0, 20).Format(time.DateOnly))
}

func checkPlannerItems(in *installation) error {
	items := in.Items()
	for _, label := range []string{v1alpha1.LabelSchedule, v1alpha1.LabelSource} {
		if !slices.ContainsFunc(items, func(item v1alpha1.WorkItem) bool { return item.Labels[label] != "" }) {
			return fmt.Errorf("no item has the label %s", label)
		}
	}
	return nil
}
