// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

// startSourcesAsPlanner starts the source controller with the shipped planner role, which can read namespaces.
func startSourcesAsPlanner(env *framework.Env) {
	env.T.Helper()
	env.T.Cleanup(func() { deleteSourceItems(env) })
	env.StartManager(framework.Run(options.Source), framework.WatchAllNamespaces, asPlanner(env))
}

// createAuditedNamespace creates a namespace whose audit is overdue, and returns its name.
func createAuditedNamespace(env *framework.Env, suffix string) string {
	env.T.Helper()
	name := env.Namespace + "-" + suffix
	env.Create(&corev1.Namespace{
		Name: name, Labels: map[string]string{"audited-by": env.Namespace}, Annotations: map[string]string{"audit": formatDay(-5)},
	})
	return name
}

func setAudit(env *framework.Env, namespace, date string) {
	env.T.Helper()
	framework.Change(env, &corev1.Namespace{}, namespace, func(ns *corev1.Namespace) { ns.Annotations["audit"] = date })
}

// auditSpec selects the namespaces of createAuditedNamespace, and puts their items into the test's namespace.
func auditSpec(env *framework.Env, changes ...func(*v1alpha1.WorkItemSourceSpec)) func(*v1alpha1.WorkItemSourceSpec) {
	return func(s *v1alpha1.WorkItemSourceSpec) {
		s.Resource, s.ItemNamespace = v1alpha1.SourceResource{Version: "v1", Resource: "namespaces"}, env.Namespace
		s.NamespaceSelector = nil
		s.Selector = &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{"audited-by": v1alpha1.LabelValue(env.Namespace)}}
		s.DueTimeExpression, s.TitleExpression = "object.metadata.annotations['audit']", "'Audit ' + object.metadata.name"
		s.Template.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "pager"}}
		for _, change := range changes {
			change(s)
		}
	}
}

// itemOfObject returns the name of the first item of an object.
func itemOfObject(env *framework.Env, object string) string {
	env.T.Helper()
	for _, item := range env.Items() {
		if item.Annotations[v1alpha1.AnnotationObject] == object {
			return item.Name
		}
	}
	env.T.Fatalf("%s has no item", object)
	return ""
}

func reportsTwin(src *v1alpha1.WorkItemSource) bool {
	return findCondition(src, v1alpha1.ConditionDuplicate).Status == metav1.ConditionTrue
}

func TestRenamedSourceRepeatsNothing(t *testing.T) {
	for order, isNewFirst := range renameOrders {
		t.Run(order, func(t *testing.T) {
			env := framework.New(t)
			receiver := env.Provider("pager", nil)
			open := createAuditedNamespace(env, "open")
			acked := createAuditedNamespace(env, "acked")
			done := createAuditedNamespace(env, "done")
			env.StartManager()
			startSourcesAsPlanner(env)
			old := createSource(env, "old", auditSpec(env))
			env.AwaitCalls(receiver, 3)
			env.ChangeItem(itemOfObject(env, acked), acknowledgeOverdue)
			env.ChangeItem(itemOfObject(env, done), markCompleted)
			before := awaitItems(env, "the actions are recorded", 3, isObservedWith(v1alpha1.LabelSource, old.Name))

			name := uniqueName(env, "new")
			if isNewFirst {
				createSource(env, "new", auditSpec(env))
				awaitSource(env, name, "reports its twin", reportsTwin)
			}
			env.Await("deleting the old source", env.Client.Delete(t.Context(), old))
			if !isNewFirst {
				createSource(env, "new", auditSpec(env))
			}
			awaitSource(env, name, "has the open items", func(src *v1alpha1.WorkItemSource) bool {
				return isReady(src) && src.Status.OpenItems == 2 && !reportsTwin(src)
			})
			after := awaitItems(env, "the items are adopted", 3, isObservedWith(v1alpha1.LabelSource, name))
			if got, want := countIntents(after), countIntents(before); got != want {
				t.Errorf("got %d notifications, want the %d from before the rename", got, want)
			}

			setAudit(env, open, formatDay(100))
			env.EventuallyItem(itemOfObject(env, open), "follows its date", framework.Soon, isDueAt(day(100)))
		})
	}
}

func TestSourcesShareAnItemUntilTheOriginalIsEdited(t *testing.T) {
	env := framework.New(t)
	createAuditedNamespace(env, "shop")
	first := createSource(env, "first", auditSpec(env))
	second := createSource(env, "second", auditSpec(env))
	startSourcesAsPlanner(env)
	awaitSource(env, second.Name, "reports its twin", reportsTwin)
	awaitReason(env, first.Name, v1alpha1.ReasonReconciled)
	awaitItems(env, "they share an item", 1, nil)

	editSource(env, first.Name, notifyChat)
	awaitItems(env, "each has an item", 2, nil)
}

func TestItemOfADeletedSourceIsAdoptedOnlyForTheSameWork(t *testing.T) {
	cancel := func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCancelled }
	unchanged := func(*v1alpha1.WorkItemSourceSpec) {}
	for name, tc := range map[string]struct {
		action    func(*v1alpha1.WorkItem)
		edit      func(*v1alpha1.WorkItemSourceSpec)
		wantItems int
	}{
		"completed, other template": {markCompleted, notifyChat, 1},
		"cancelled":                 {cancel, unchanged, 1},
		"cancelled, other template": {cancel, notifyChat, 2},
		"other title":               {markCompleted, func(s *v1alpha1.WorkItemSourceSpec) { s.TitleExpression = "'Delete it'" }, 2},
		"other date":                {markCompleted, func(s *v1alpha1.WorkItemSourceSpec) { s.DueTimeExpression = "'2090-03-01'" }, 2},
		"date from the item": {
			markCompleted, func(s *v1alpha1.WorkItemSourceSpec) { s.DueTimeExpression = "item.?date.orValue('2090-03-01')" }, 1,
		},
	} {
		t.Run(name, func(t *testing.T) {
			env := framework.New(t)
			createAuditedNamespace(env, "shop")
			startSourcesAsPlanner(env)
			old := createSource(env, "old", auditSpec(env))
			env.ChangeItem(awaitItems(env, "the item is created", 1, nil)[0].Name, tc.action)
			env.Await("deleting the old source", env.Client.Delete(t.Context(), old))
			awaitReason(env, createSource(env, "new", auditSpec(env, tc.edit)).Name, v1alpha1.ReasonReconciled)
			if got := len(env.Items()); got != tc.wantItems {
				t.Errorf("got %d items, want %d", got, tc.wantItems)
			}
		})
	}
}
