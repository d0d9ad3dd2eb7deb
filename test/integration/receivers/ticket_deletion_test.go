// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// awaitDormant waits until the only dormant outbox belongs to a provider and knows its issue. It returns the outbox's name.
func (r *repository) awaitDormant(provider string) (name string) {
	r.T.Helper()
	r.Eventually("a dormant outbox knows the issue", framework.Soon, func() error {
		var list v1alpha1.NotificationOutboxList
		if err := r.Client.List(r.T.Context(), &list, client.InNamespace(r.Namespace)); err != nil {
			return err
		}
		dormant := slices.DeleteFunc(list.Items, func(ob v1alpha1.NotificationOutbox) bool { return !outbox.IsDormant(&ob) })
		if len(dormant) != 1 || dormant[0].Spec.ProviderName != provider || dormant[0].Status.Receipt == "" {
			return fmt.Errorf("the dormant outboxes are %+v", dormant)
		}
		name = dormant[0].Name
		return nil
	})
	return name
}

// deleteItem deletes the item, and returns the finished outbox that was dormant. It skips the wait for requests in flight.
func (r *repository) deleteItem(m *framework.Manager, provider string) (*v1alpha1.NotificationOutbox, *framework.Manager) {
	r.T.Helper()
	name := r.awaitDormant(provider)
	r.Await("deleting the item", r.Client.Delete(r.T.Context(), r.GetItem(itemName)))
	r.EventuallyOutbox(name, "is activated", framework.Soon, framework.HasReason(v1alpha1.ReasonResolvingAfterDeletion))
	m.Stop()
	m = r.StartManager(framework.WithClock(framework.OffsetClock{Offset: time.Hour}))
	hasFinished := func(ob *v1alpha1.NotificationOutbox) bool { return ob.Status.FinishedTime != nil }
	return r.EventuallyOutbox(name, "has finished", framework.Soon, hasFinished), m
}

func testDeletedAndRestoredItem(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newRepository(t, nil)
	m := r.StartManager()
	r.Item(itemName, remindAndEscalate(tracker), func(it *v1alpha1.WorkItem) { it.Spec.Reminders[0].Before = "7d" }, wrappers.DueIn(2*day))
	awaitSent(r.Env, itemName, v1alpha1.TransitionReminder)
	backup := r.GetItem(itemName)
	_, m = r.deleteItem(m, tracker)
	r.wantIssues("closed")
	r.awaitMail("#1 Reminder", "#1 closed #1", "#1 Deleted")

	m.Stop()
	r.Item(itemName, func(it *v1alpha1.WorkItem) { it.Spec = backup.Spec })
	framework.ChangeStatus(r.Env, &v1alpha1.WorkItem{}, itemName, func(it *v1alpha1.WorkItem) { it.Status = backup.Status })
	r.StartManager()
	awaitSent(r.Env, itemName, v1alpha1.TransitionCleared)
	r.wantIssues("open")
	r.awaitDormant(tracker)
}

func testDeletedItemWithoutComments(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newSilentRepository(t, nil)
	r.deleteItem(r.openIssue(), tracker)
	r.wantIssues("closed")
}

func testDeletedItemOfRenamedProvider(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newRepository(t, nil)
	m := r.openIssue()
	advance(r.Env, acknowledge, v1alpha1.TransitionAcknowledged)
	r.Create(r.deleteProvider())
	r.ChangeItem(itemName, useRenamedTracker)
	r.deleteItem(m, renamedTracker)
	r.wantIssues("closed")
}

func testDeletedItemAndUnrelatedIssue(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newRepository(t, nil)
	m := r.openIssue()
	unrelated := r.replaceRepository()
	if ob, _ := r.deleteItem(m, tracker); ob.Status.LastAttempt.Reason != outcome.ReasonTicketMismatch {
		t.Errorf("the attempt is %+v, want TicketMismatch", ob.Status.LastAttempt)
	}
	r.wantUnchanged(unrelated)
}

func testAbandonedIssueOfDeletedProvider(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newRepository(t, nil)
	m := r.openIssue()
	dormant := r.awaitDormant(tracker)
	m.Stop()
	r.deleteProvider()
	r.ChangeItem(itemName, complete)
	r.StartManager()
	if message := r.awaitDegraded(v1alpha1.ConditionIncidentUnresolved); !strings.Contains(message, dormant) {
		t.Errorf("the condition is %q, want it to name %s", message, dormant)
	}
	r.Decide(dormant, v1alpha1.DecisionAbandon, "closed the issue", "ada")
	r.EventuallyItem(itemName, "has no problem", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return !meta.IsStatusConditionTrue(it.Status.Conditions, v1alpha1.ConditionDegraded)
	})
}
