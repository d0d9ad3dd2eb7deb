// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"testing"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestNewItemNamespaceRepeatsNoFinishedWork(t *testing.T) {
	env := framework.New(t)
	target := framework.New(t)
	open := createAuditedNamespace(env, "open")
	done := createAuditedNamespace(env, "done")
	startSourcesAsPlanner(env)
	src := createSource(env, "audit", auditSpec(env))
	awaitItems(env, "the items are created", 2, nil)
	env.ChangeItem(itemOfObject(env, done), markCompleted)
	awaitSource(env, src.Name, "has seen the completion", func(src *v1alpha1.WorkItemSource) bool { return src.Status.OpenItems == 1 })
	moveTo := func(namespace string) {
		t.Helper()
		editSource(env, src.Name, func(s *v1alpha1.WorkItemSourceSpec) { s.ItemNamespace = namespace })
		awaitReason(env, src.Name, v1alpha1.ReasonReconciled)
	}

	moveTo(target.Namespace)
	if items := target.Items(); len(items) != 1 || items[0].Annotations[v1alpha1.AnnotationObject] != open {
		t.Fatalf("got the items %v, want only that of the open date", itemNames(target))
	}

	// The withdrawn item in the first namespace must not reopen once its date is finished in the second.
	target.ChangeItem(itemOfObject(target, open), markCompleted)
	awaitSource(env, src.Name, "has seen the completion", func(src *v1alpha1.WorkItemSource) bool { return src.Status.OpenItems == 0 })
	moveTo(env.Namespace)
	if state := env.GetItem(itemOfObject(env, open)).Spec.State; state != v1alpha1.StateCancelled {
		t.Errorf("the withdrawn item is %s, want Cancelled", state)
	}

	target.ChangeItem(itemOfObject(target, open), func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateActive })
	env.EventuallyItem(itemOfObject(env, open), "reopens with the work", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return item.Spec.State == v1alpha1.StateActive
	})
}
