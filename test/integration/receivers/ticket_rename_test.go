// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package receivers

import (
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

const renamedTracker = "issues"

// deleteProvider deletes the sample's provider, and returns a copy with the name renamedTracker.
func (r *repository) deleteProvider() *v1alpha1.NotificationProvider {
	r.T.Helper()
	p := &v1alpha1.NotificationProvider{}
	r.Await("reading the provider", r.Client.Get(r.T.Context(), client.ObjectKey{Namespace: r.Namespace, Name: tracker}, p))
	r.Await("deleting the provider", r.Client.Delete(r.T.Context(), p))
	return &v1alpha1.NotificationProvider{Namespace: r.Namespace, Name: renamedTracker, Spec: p.Spec}
}

func useRenamedTracker(it *v1alpha1.WorkItem) {
	it.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: renamedTracker}}
	it.Spec.Escalations = nil
}

func testRenamedProvider(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newRepository(t, nil)
	r.openIssue()
	r.Create(r.deleteProvider())
	r.ChangeItem(itemName, useRenamedTracker)
	r.AwaitIntent(itemName, renamedTracker, v1alpha1.TransitionOverdue, v1alpha1.NotificationSent)
	advance(r.Env, complete, v1alpha1.TransitionCleared)
	r.wantIssues("closed")
	if conditions := r.GetItem(itemName).Status.Conditions; meta.IsStatusConditionTrue(conditions, v1alpha1.ConditionDegraded) {
		t.Errorf("the conditions are %+v, want no problem", conditions)
	}
}

func testRenamedProviderOfAcknowledgedItem(t *testing.T, g *gitea) {
	t.Helper()
	r := g.newRepository(t, nil)
	m := r.openIssue()
	advance(r.Env, acknowledge, v1alpha1.TransitionAcknowledged)
	m.Stop()
	renamed := r.deleteProvider()
	r.storeURL()(renamed)
	r.Create(renamed)
	r.ChangeItem(itemName, useRenamedTracker)
	r.StartManager()
	r.EventuallyItem(itemName, "is reconciled", framework.Soon, isReconciled)
	advance(r.Env, complete, v1alpha1.TransitionCleared)
	r.wantIssues("closed")
	r.awaitMail("#1 Overdue", "#1 Acknowledged", "#1 closed #1", "#1 Completed")
}

func testProviderOfAnotherRepository(t *testing.T, g *gitea) {
	t.Helper()
	old := g.newRepository(t, nil)
	old.openIssue().Stop()
	r := g.createRepository(old.Env, old.name+"-other", nil)
	renamed := old.deleteProvider()
	r.setURL(renamed)
	r.Create(renamed)
	r.ChangeItem(itemName, useRenamedTracker)
	r.ChangeItem(itemName, complete)
	r.StartManager()
	r.awaitDegraded(v1alpha1.ConditionIncidentUnresolved)
	old.wantIssues("open")

	r.ChangeProvider(renamedTracker, old.setURL)
	awaitSent(r.Env, itemName, v1alpha1.TransitionCleared)
	old.wantIssues("closed")
	r.wantIssues()
}
