// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"net/http"
	"strings"
	"testing"
	"time"

	clocktesting "k8s.io/utils/clock/testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// createLikeVelero creates an item from a backup, without its status.
func createLikeVelero(env *framework.Env, name string, backup *v1alpha1.WorkItem) {
	env.T.Helper()
	env.Item(name, func(it *v1alpha1.WorkItem) {
		it.Labels, it.Spec = map[string]string{"velero.io/restore-name": "nightly"}, backup.Spec
	})
}

// restoreStatus writes the status of a backup. Like the records policy, it accepts only an item without a status.
func restoreStatus(env *framework.Env, name string, backup *v1alpha1.WorkItem) {
	env.T.Helper()
	framework.ChangeStatus(env, &v1alpha1.WorkItem{}, name, func(it *v1alpha1.WorkItem) {
		if it.Status.ObservedGeneration > 0 {
			env.T.Fatalf("%s already has the status %+v", name, it.Status)
		}
		it.Status = backup.Status
	})
}

func awaitAdoption(env *framework.Env, name string) *v1alpha1.WorkItem {
	env.T.Helper()
	return env.EventuallyItem(name, "has adopted its status", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.UID == it.UID })
}

// backUpIncident returns the item "renew" with an open incident. No manager runs afterward.
func (d deletionTest) backUpIncident() *v1alpha1.WorkItem {
	d.T.Helper()
	m := d.StartManager()
	defer m.Stop()
	d.openIncident("renew")
	return d.GetItem("renew")
}

func TestI15_CopyLeavesTheIncidentOfItsOriginalAlone(t *testing.T) {
	t.Parallel()
	for name, watchesOriginal := range map[string]bool{"in the same namespace": true, "outside the watched namespaces": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			original := newDeletionTest(framework.New(t))
			backup, d := original.backUpIncident(), original
			if !watchesOriginal {
				d = newDeletionTest(framework.New(t))
			}
			createLikeVelero(d.Env, "copy", backup)
			restoreStatus(d.Env, "copy", backup)
			calls := len(d.pager.Calls())
			d.StartManager()

			awaitAdoption(d.Env, "copy")
			d.ChangeItem("copy", acknowledgeAsAda(time.Time{}))
			awaitIntents(d.Env, "copy", "Overdue pager")
			d.ChangeItem("copy", markCompleted)
			awaitIntents(d.Env, "copy", "Overdue pager")
			if events, resolves := listIncidentEvents(t, d.pager)[calls:], d.listResolves("copy"); len(events)+len(resolves) > 0 {
				t.Errorf("the copy sent %v, and has %d deletion resolves", events, len(resolves))
			}
		})
	}
}

// The manual says to delete the old namespace. Deleting only the item would activate its deletion resolve, which does not
// look for the item in other namespaces.
func TestI15_ItemMovedToAnotherNamespaceKeepsItsIncident(t *testing.T) {
	t.Parallel()
	old := newDeletionTest(framework.New(t))
	backup := old.backUpIncident()
	trigger := listIncidentEvents(t, old.pager)[0]
	old.deleteItem("renew")
	for _, resolve := range old.listResolves("renew") {
		old.deleteObject(&resolve, resolve.Name) // No controller empties a deleted namespace here.
	}

	moved := newDeletionTest(framework.New(t))
	createLikeVelero(moved.Env, "renew", backup)
	restoreStatus(moved.Env, "renew", backup)
	moved.StartManager()
	moved.awaitResolve("renew", "is dormant", outbox.IsDormant)
	moved.ChangeItem("renew", markCompleted)
	moved.AwaitReported("renew", v1alpha1.NotificationSent, 2)

	events := listIncidentEvents(t, moved.pager)
	if len(events) != 1 || events[0].Action != "resolve" || events[0].Dedup != trigger.Dedup {
		t.Errorf("the moved item sent %v, want only the resolve of %s", events, trigger.Dedup)
	}
}

// The UID in the backup no longer exists, but the item that was restored first has its incident.
func TestI15_OnlyOneOfSeveralRestoresAdoptsAnIncident(t *testing.T) {
	t.Parallel()
	d := newDeletionTest(framework.NewPlane(t).New(t))
	backup := d.backUpIncident()
	d.StartManager(framework.WatchAllNamespaces, framework.Run(options.WorkItem))
	restore := func(name string) (hasIncident bool) {
		createLikeVelero(d.Env, name, backup)
		restoreStatus(d.Env, name, backup)
		return intent.UIDOfKey(intent.IncidentKey(&awaitAdoption(d.Env, name).Status.Notifications[0])) == backup.UID
	}
	if restore("early-copy") {
		t.Error("a copy of the original has its incident")
	}
	d.deleteItem("renew")
	if !restore("renew") {
		t.Error("the copy kept the restored item from adopting its incident")
	}
	if restore("late-copy") {
		t.Error("a copy of the restored item has its incident")
	}
}

func TestI15_CopyIsRecognizedWithNamespacedPermissions(t *testing.T) {
	t.Parallel()
	original, d := newDeletionTest(framework.New(t)), newDeletionTest(framework.New(t))
	backup := original.backUpIncident()
	createLikeVelero(d.Env, "renew", backup)
	restoreStatus(d.Env, "renew", backup)

	listsAll := wire.Is("list", "workitems").And(func(r *wire.Request) bool { return r.Namespace == "" })
	d.StartManager(framework.AlsoWatch(original.Env), framework.OnWire(func(w *wire.Wire) {
		w.Inject(listsAll, 1000, wire.FailWith(http.StatusForbidden))
		w.Inject(listsAll, 1, wire.FailWith(http.StatusInternalServerError)) // This comes first, and must not count as an empty list.
	}))
	if in := awaitAdoption(d.Env, "renew").Status.Notifications[0]; strings.Contains(intent.IncidentKey(&in), string(backup.UID)) {
		t.Errorf("the copy has the incident of its original: %+v", in)
	}
}

func TestI15_MarkedItemWaitsForItsStatus(t *testing.T) {
	t.Parallel()
	d := newDeletionTest(framework.New(t))
	backup := d.backUpIncident()
	d.deleteItem("renew")
	backup.Spec.DueTime = wrappers.DueTime(time.Now().Add(-time.Hour))
	createLikeVelero(d.Env, "renew", backup)
	d.ChangeProvider("pager", wrappers.Timeout(time.Hour))                 // The restore finishes before the deletion resolve is due.
	d.StartManager(framework.WithClock(newSkewedClock(-10 * time.Minute))) // The wait cannot end during the test.

	d.EventuallyItem("renew", "is reconciled", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		hasStatus := it.Status.ObservedGeneration > 0 // restoreStatus then fails the test.
		return hasStatus || len(eventsOn(d.Env, v1alpha1.KindWorkItem, "renew", "AwaitingRestore")) > 0
	})
	restoreStatus(d.Env, "renew", backup)
	awaitAdoption(d.Env, "renew")
	d.awaitResolve("renew", "is dormant", outbox.IsDormant)
	d.ChangeItem("renew", markCompleted)
	awaitIntents(d.Env, "renew", "Overdue pager", "Cleared/Completed pager")
	wantIncidentEvents(t, d.pager, "trigger 1", "resolve 1")
}

func TestI9_MarkedItemNotifiesIfItsStatusNeverArrives(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	hook := env.Provider("ops", deliverytest.Sequence())
	createLikeVelero(env, "renew", env.NewItem("renew", wrappers.Notify("ops")))
	// The clock stands still a second before the wait ends, so only the controller's own requeue can end it.
	end := env.GetItem("renew").CreationTimestamp.Add(time.Minute)
	clk := clocktesting.NewFakeClock(end.Add(-time.Second))
	env.StartManager(framework.WithClock(clk), framework.Run(options.WorkItem))
	env.StartManager(framework.Run(options.Dispatcher))

	env.EventuallyEvent(v1alpha1.KindWorkItem, "renew", "AwaitingRestore")
	clk.SetTime(end)
	env.AwaitCalls(hook, 1)
	env.EventuallyEvent(v1alpha1.KindWorkItem, "renew", "StatusNotRestored")
}
