// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/dispatcher"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

var createDeletionResolve = createOutbox.And(wire.BodyHas(v1alpha1.LabelDeletionResolve))

// deletionTest is an environment with a PagerDuty provider named "pager".
type deletionTest struct {
	*framework.Env
	pager *deliverytest.Endpoint
}

func newDeletionTest(env *framework.Env) deletionTest {
	env.T.Helper()
	pager := createChannels(env, acceptPost)["pager"]
	return deletionTest{env, pager}
}

// openIncident creates an overdue item, and returns its dormant outbox once that has the trigger's receipt.
func (d deletionTest) openIncident(name string) *v1alpha1.NotificationOutbox {
	d.T.Helper()
	d.Item(name, wrappers.Notify("pager"))
	d.AwaitReported(name, v1alpha1.NotificationSent, 1)
	if len(d.listResolves(name)) == 0 {
		d.T.Fatalf("%s has no deletion resolve, want one before its trigger is sent", name)
	}
	return d.awaitResolve(name, "has the receipt", func(ob *v1alpha1.NotificationOutbox) bool {
		return outbox.IsDormant(ob) && ob.Status.Receipt != ""
	})
}

func (d deletionTest) listResolves(item string) []v1alpha1.NotificationOutbox {
	d.T.Helper()
	return slices.DeleteFunc(d.Outboxes(), func(ob v1alpha1.NotificationOutbox) bool {
		return !outbox.IsDeletionResolve(&ob) || ob.Spec.WorkItemRef.Name != item
	})
}

func (d deletionTest) awaitResolve(item, what string, isWanted func(*v1alpha1.NotificationOutbox) bool) *v1alpha1.NotificationOutbox {
	d.T.Helper()
	var found *v1alpha1.NotificationOutbox
	d.Eventually("a deletion resolve of "+item+" "+what, framework.Soon, func() error {
		all := d.listResolves(item)
		for i := range all {
			found = &all[i]
			if isWanted(found) {
				return nil
			}
		}
		return fmt.Errorf("none of %d does", len(all))
	})
	return found
}

// skipDeletionWait waits until the resolves of deleted items are activated, and skips to shortly before they are due.
func (d deletionTest) skipDeletionWait(items ...string) {
	d.T.Helper()
	var due time.Time
	for _, item := range items {
		for _, resolve := range d.listResolves(item) {
			ob := d.EventuallyOutbox(resolve.Name, "is activated", framework.Soon, func(ob *v1alpha1.NotificationOutbox) bool {
				return !outbox.IsDormant(ob)
			})
			if next := ob.Status.NextAttemptTime; next != nil && next.After(due) {
				due = next.Time
			}
		}
	}
	d.SkipUntil(due)
}

func (d deletionTest) awaitDiscarded(item string) {
	d.T.Helper()
	d.Eventually(item+" has no deletion resolve", framework.Soon, func() error {
		if n := len(d.listResolves(item)); n > 0 {
			return fmt.Errorf("it has %d", n)
		}
		return nil
	})
}

func (d deletionTest) awaitOpenIncidents(n int) {
	d.T.Helper()
	d.Eventually(fmt.Sprintf("%d incidents are open", n), framework.Soon, func() error {
		if open := listOpenIncidents(d.T, d.pager); len(open) != n {
			return fmt.Errorf("these are open: %v", open)
		}
		return nil
	})
}

func (d deletionTest) setRoutingKeys(keys string) {
	d.T.Helper()
	framework.Change(d.Env, &corev1.Secret{}, "services", func(s *corev1.Secret) { s.Data["key"] = []byte(keys) })
}

func (d deletionTest) deleteObject(obj client.Object, name string) {
	d.T.Helper()
	obj.SetNamespace(d.Namespace)
	obj.SetName(name)
	if err := d.Client.Delete(d.T.Context(), obj); err != nil {
		d.T.Fatal(err)
	}
}

// deleteItem deletes an item and, as the garbage collector would, the outboxes that it owns.
func (d deletionTest) deleteItem(name string) {
	d.T.Helper()
	item := d.GetItem(name)
	d.deleteObject(&v1alpha1.WorkItem{}, name)
	for _, ob := range d.Outboxes() {
		if metav1.IsControlledBy(&ob, item) {
			d.deleteObject(&ob, ob.Name)
		}
	}
}

func TestDeletion_ResolvesOnlyTheIncidentsOfTheDeletedItem(t *testing.T) {
	t.Parallel()
	d := newDeletionTest(framework.New(t))
	m := d.StartManager()
	d.Item("old-name", wrappers.Notify("pager", "hook"), wrappers.Escalate(time.Hour, "pager"))
	d.AwaitReported("old-name", v1alpha1.NotificationSent, 2)
	d.ChangeItem("old-name", func(it *v1alpha1.WorkItem) { it.Spec.Escalations[0].After.Duration = time.Second })
	d.AwaitReported("old-name", v1alpha1.NotificationSent, 3)
	d.Item("new-name", wrappers.Notify("pager"))
	d.AwaitReported("new-name", v1alpha1.NotificationSent, 1)

	deletionWait := providerOf(d.Env, "pager").Spec.Timeout.Duration + framework.Lease
	deleted := time.Now()
	d.deleteItem("old-name")
	d.skipDeletionWait("old-name")
	d.awaitOpenIncidents(1)
	if open := listOpenIncidents(t, d.pager)[0]; !strings.HasPrefix(open, d.OutboxOf("new-name", "pager").Spec.IdempotencyKey) {
		t.Errorf("the open incident is %s, want that of new-name", open)
	}
	for i, event := range listIncidentEvents(t, d.pager) {
		if after := d.Clock.At(d.pager.Calls()[i].Time).Sub(deleted); event.Action == "resolve" && after < deletionWait {
			t.Errorf("a resolve arrived %s after the deletion, so it could overtake a trigger", after)
		}
	}
	if n := len(m.Wire.Requests(succeeded(createDeletionResolve))); n != 3 {
		t.Errorf("%d deletion resolves were created, want one for each of 3 incidents", n)
	}
	out, err := d.Kubectl("", "get", "notificationoutboxes", "-n", d.Namespace)
	if err != nil || !strings.Contains(out, v1alpha1.ReasonAwaitingDeletion) {
		t.Errorf("kubectl does not show why an outbox is dormant: %v\n%s", err, out)
	}
}

func TestI14_ItemDeletedWhileNoManagerRanIsResolved(t *testing.T) {
	t.Parallel()
	d := newDeletionTest(framework.New(t))
	m := d.StartManager()
	for _, name := range []string{"deleted", "completed", "recreated", "terminating"} {
		d.openIncident(name)
	}
	m.Stop()

	d.ChangeItem("completed", func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	for _, name := range []string{"deleted", "completed", "recreated"} {
		d.deleteItem(name)
	}
	d.Item("recreated", wrappers.Notify("pager"), wrappers.DueIn(time.Hour))
	d.ChangeItem("terminating", func(it *v1alpha1.WorkItem) { it.Finalizers = []string{"example.com/keep"} })
	d.deleteItem("terminating")
	// The incidents can be resolved only with the key that opened them.
	d.setRoutingKeys("r0uting-new " + credentials["key"])
	d.StartManager()
	d.skipDeletionWait("deleted", "completed", "recreated", "terminating")
	d.awaitOpenIncidents(0)
}

func TestDeletion_ResolveExistsBeforeTheTriggerCanBeSent(t *testing.T) {
	t.Parallel()
	d := newDeletionTest(framework.New(t))
	m := d.StartManager(framework.Run(options.WorkItem))
	crash := m.CrashAfter(createOutbox.And(wire.BodyHas(`"transition":"Overdue"`)))
	d.Item("renew", wrappers.Notify("pager"))
	d.Await("the crash", crash.WaitHits(d.Within(framework.Soon), 1))
	d.StartManager(framework.Run(options.Dispatcher))
	d.awaitOpenIncidents(1)
	d.deleteItem("renew")
	d.skipDeletionWait("renew")
	d.awaitOpenIncidents(0)
}

func TestDeletion_ResolveIsDiscardedAfterTheNormalResolve(t *testing.T) {
	t.Parallel()
	d := newDeletionTest(framework.New(t))
	m := d.StartManager()
	d.openIncident("renew")
	// This manager's cache keeps showing an open incident, but it must not create the outbox again.
	stale := d.StartManager(framework.Run(options.WorkItem))
	stale.AwaitCached(&v1alpha1.WorkItem{}, "renew")
	thaw := stale.Wire.Freeze("workitems")
	defer thaw()

	d.ChangeItem("renew", func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	d.awaitDiscarded("renew")
	d.awaitOpenIncidents(0)
	d.Await("the stale manager reads the item", stale.Wire.WaitFor(d.Within(framework.Soon), 1, wire.Is("get", "workitems")))
	stale.Stop()
	if n := len(m.Wire.Requests(createDeletionResolve)) + len(stale.Wire.Requests(createDeletionResolve)); n != 1 {
		t.Errorf("the deletion resolve was created %d times, want 1", n)
	}
}

func TestDeletion_IsNotInferredFromACacheMissOrAnError(t *testing.T) {
	t.Parallel()
	for _, status := range []int{http.StatusForbidden, http.StatusNotFound} { // This 404 names no object, as for a missing CRD.
		t.Run(http.StatusText(status), func(t *testing.T) {
			t.Parallel()
			d := newDeletionTest(framework.New(t))
			blind := d.StartManager(framework.Run(options.Dispatcher))
			thaw := blind.Wire.Freeze("workitems")
			defer thaw()
			fault := blind.Wire.Inject(wire.Is("get", "workitems"), 1000, wire.FailWith(status))
			d.StartManager(framework.Run(options.WorkItem))
			d.Item("renew", wrappers.Notify("pager"))
			d.awaitResolve("renew", "exists", outbox.IsDormant)

			d.Await("failed reads", fault.WaitHits(d.Within(framework.Soon), 3))
			fault.Remove()
			d.awaitResolve("renew", "waits", framework.HasReason(v1alpha1.ReasonAwaitingDeletion))
			activations := blind.Wire.Requests(recordOutbox.And(wire.BodyHas(v1alpha1.ReasonResolvingAfterDeletion)))
			if len(activations) > 0 {
				t.Errorf("the resolve of an existing item was activated: %s", activations[0].Body)
			}
		})
	}
}

func TestDeletion_RestoredItemKeepsItsIncident(t *testing.T) {
	t.Parallel()
	d := newDeletionTest(framework.New(t))
	m := d.StartManager()
	dormant := d.openIncident("renew")
	backup := d.GetItem("renew")
	d.deleteItem("renew")
	d.awaitResolve("renew", "is activated", framework.HasReason(v1alpha1.ReasonResolvingAfterDeletion))
	m.Stop()

	d.Item("renew", func(it *v1alpha1.WorkItem) { it.Spec = backup.Spec })
	framework.ChangeStatus(d.Env, &v1alpha1.WorkItem{}, "renew", func(it *v1alpha1.WorkItem) { it.Status = backup.Status })
	d.StartManager()
	if again := d.awaitResolve("renew", "is dormant again", outbox.IsDormant); again.UID != dormant.UID {
		t.Errorf("the restored item has another deletion resolve, %s", again.Name)
	}
	d.awaitOpenIncidents(1)
	d.deleteItem("renew")
	d.skipDeletionWait("renew")
	d.awaitOpenIncidents(0)
}

// Undoing an accidental deletion must not leave an overdue item without an incident.
func TestDeletion_ItemRestoredAfterTheResolveTriggersItsIncidentAgain(t *testing.T) {
	t.Parallel()
	d := newDeletionTest(framework.New(t))
	m := d.StartManager()
	d.openIncident("renew")
	backup := d.GetItem("renew")
	d.deleteItem("renew")
	d.skipDeletionWait("renew")
	d.awaitResolve("renew", "is sent", framework.HasReason(v1alpha1.ReasonSent))
	m.Stop()
	d.ShortenClaims(m.Identity, time.Second) // No garbage collector deletes the Lease of the first resolve.

	d.Item("renew", func(it *v1alpha1.WorkItem) { it.Spec = backup.Spec })
	framework.ChangeStatus(d.Env, &v1alpha1.WorkItem{}, "renew", func(it *v1alpha1.WorkItem) { it.Status = backup.Status })
	d.StartManager()
	d.awaitOpenIncidents(1)
	d.awaitResolve("renew", "is dormant again", outbox.IsDormant)
	d.deleteItem("renew")
	d.skipDeletionWait("renew")
	d.awaitOpenIncidents(0)
}

func TestDeletion_RespectsTheProviderAtTheTimeOfDeletion(t *testing.T) {
	t.Parallel()
	d := newDeletionTest(framework.New(t))
	ignore := func(p *v1alpha1.NotificationProvider) { p.Spec.OnEnd = v1alpha1.EndIgnore }
	d.ChangeProvider("pager", ignore)
	m := d.StartManager()
	d.Item("ignored", wrappers.Notify("pager"))
	d.AwaitReported("ignored", v1alpha1.NotificationSent, 1)
	if n := len(d.listResolves("ignored")); n > 0 {
		t.Errorf("a provider with onEnd: Ignore has %d deletion resolves", n)
	}
	d.ChangeProvider("pager", notifyOnEnd)
	d.awaitResolve("ignored", "is backfilled", outbox.IsDormant)
	d.openIncident("renew")

	d.ChangeProvider("pager", ignore)
	m.AwaitCached(&v1alpha1.NotificationProvider{}, "pager")
	d.deleteItem("ignored")
	d.awaitDiscarded("ignored")

	d.ChangeProvider("pager", notifyOnEnd)
	d.ChangeProvider("pager", wrappers.Timeout(time.Hour)) // Nothing is sent even if the cache misses the provider's deletion.
	m.AwaitCached(&v1alpha1.NotificationProvider{}, "pager")
	d.deleteObject(&v1alpha1.NotificationProvider{}, "pager")
	d.deleteItem("renew")
	blocked := d.awaitResolve("renew", "is blocked", framework.HasReason(v1alpha1.ReasonProviderNotFound))
	d.Decide(blocked.Name, v1alpha1.DecisionAbandon, "resolved in PagerDuty", "ada")
	d.awaitResolve("renew", "is abandoned", framework.HasReason(v1alpha1.ReasonAbandoned))
}

func TestDeletion_FailedResolveCanBeReplayed(t *testing.T) {
	t.Parallel()
	d := newDeletionTest(framework.New(t))
	m := d.StartManager()
	dormant := d.openIncident("renew")
	m.Stop()
	d.setRoutingKeys("r0uting-new")
	d.deleteItem("renew")
	m = d.StartManager()
	d.skipDeletionWait("renew")
	d.awaitResolve("renew", "is Held", framework.InPhase(v1alpha1.OutboxHeld))
	m.Stop()

	d.setRoutingKeys("r0uting-new " + credentials["key"])
	d.ShortenClaims(m.Identity, time.Second)
	d.Decide(dormant.Name, v1alpha1.DecisionReplay, "the key is back", "ada")
	d.StartManager()
	d.awaitOpenIncidents(0)
}

func TestDeletion_DeniedResolveDoesNotDelayTheTrigger(t *testing.T) {
	t.Parallel()
	d := newDeletionTest(framework.New(t))
	m := d.StartManager()
	m.Wire.Inject(createDeletionResolve, 1000, wire.FailWith(http.StatusForbidden))
	d.Item("renew", wrappers.Notify("pager"))
	d.AwaitReported("renew", v1alpha1.NotificationSent, 1)
	isReported := func(it *v1alpha1.WorkItem) bool {
		return framework.Condition(it, v1alpha1.ConditionDeletionResolveMissing).Status == metav1.ConditionTrue
	}
	d.EventuallyItem("renew", "reports the failure", framework.Soon, isReported)
	d.EventuallyEvent(v1alpha1.KindWorkItem, "renew", v1alpha1.ConditionDeletionResolveMissing)
	m.Stop()

	m = d.StartManager(framework.OnWire(func(w *wire.Wire) {
		w.Inject(createDeletionResolve, 1, wire.FailWith(http.StatusInternalServerError))
	}))
	d.awaitResolve("renew", "is created by a retry", outbox.IsDormant)
	d.EventuallyItem("renew", "no longer reports the failure", framework.Soon, func(it *v1alpha1.WorkItem) bool { return !isReported(it) })

	// A quota has room for only one of the two outboxes.
	m.Wire.Inject(createOutbox.And(wire.BodyHas(`"transition":"Overdue"`)), 1000, wire.FailWith(http.StatusForbidden))
	d.Item("last", wrappers.Notify("pager"))
	d.EventuallyEvent(v1alpha1.KindWorkItem, "last", v1alpha1.ReasonOutboxRefused)
	d.awaitDiscarded("last")
}

func TestDeletion_DormantResolveIsNotCountedAsPending(t *testing.T) {
	t.Parallel()
	d := newDeletionTest(framework.New(t))
	d.StartManager()
	d.openIncident("renew")
	for labels, n := range dispatcher.NewOutboxCollector(client.NewNamespacedClient(d.Client, d.Namespace)).Count() {
		if labels.Phase != string(v1alpha1.OutboxSent) {
			t.Errorf("the metric counts %d outboxes with %+v", n, labels)
		}
	}
}

func TestDeletion_LogsTheIncidentOfAResolveThatIsDeletedUnsent(t *testing.T) {
	t.Parallel()
	d := newDeletionTest(framework.New(t))
	d.StartManager()
	dormant := d.openIncident("renew")
	d.deleteObject(&v1alpha1.NotificationOutbox{}, dormant.Name)
	key := d.OutboxOf("renew", "pager").Spec.IdempotencyKey
	d.Eventually("the incident key is logged", framework.Soon, func() error {
		for line := range strings.Lines(d.Journal.String()) {
			if strings.Contains(line, "deleted before it resolved its incident") && strings.Contains(line, key) {
				return nil
			}
		}
		return fmt.Errorf("no line has %s", key)
	})
	d.awaitResolve("renew", "is created again", func(ob *v1alpha1.NotificationOutbox) bool { return ob.UID != dormant.UID })
}
