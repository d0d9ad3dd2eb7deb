// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dates

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func notifyChat(s *v1alpha1.WorkItemSourceSpec) {
	s.Template.Spec.Notify = []v1alpha1.NotifyTarget{{ProviderName: "chat"}}
}

func hasOutdatedItem(s *v1alpha1.WorkItemSource) bool {
	return s.Status.OutdatedItems == 1 && findCondition(s, v1alpha1.ConditionItemsOutdated).Status == metav1.ConditionTrue
}

func TestItemsFollowObjectAndTemplate(t *testing.T) {
	env := framework.New(t)
	createConfigMap(env, "license", formatDay(10))
	startSources(env)
	src := createSource(env, "cm", configMapSpec)
	name := awaitItems(env, "the item is created", 1, nil)[0].Name
	env.ChangeItem(name, func(item *v1alpha1.WorkItem) { item.Spec.Priority = v1alpha1.PriorityCritical })
	annotateLicense(env, "owner", "ada")
	awaitItems(env, "the assignee follows the object", 1, func(item *v1alpha1.WorkItem) bool { return item.Spec.Assignee == "ada" })

	editSource(env, src.Name, notifyChat)
	awaitSource(env, src.Name, "reports the outdated item", hasOutdatedItem)
	annotateLicense(env, "expires", formatDay(100))
	if spec := awaitItems(env, "the item is rescheduled", 1, isDueAt(day(100)))[0].Spec; spec.Notify[0].ProviderName != "chat" || spec.Priority != v1alpha1.PriorityCritical {
		t.Errorf("the spec is %+v", spec)
	}

	editSource(env, src.Name, configMapSpec)
	awaitReason(env, src.Name, v1alpha1.ReasonReconciled)
	env.ChangeItem(name, func(item *v1alpha1.WorkItem) { item.Annotations[v1alpha1.AnnotationReapplyTemplate] = "true" })
	awaitItems(env, "the template is reapplied on request", 1, func(item *v1alpha1.WorkItem) bool {
		return item.Spec.Notify[0].ProviderName == "pager" && item.Annotations[v1alpha1.AnnotationReapplyTemplate] == ""
	})
}

func TestItemsOfEarlierReleasesAreAdopted(t *testing.T) {
	env := framework.New(t)
	createConfigMap(env, "license", formatDay(10))
	src := createSource(env, "cm", configMapSpec)
	item := &v1alpha1.WorkItem{
		Name: "old", Namespace: env.Namespace, Labels: map[string]string{v1alpha1.LabelSource: src.Name},
		Annotations: map[string]string{v1alpha1.AnnotationObject: "license", v1alpha1.AnnotationObjectDate: formatDay(10)},
		Spec: v1alpha1.WorkItemSpec{
			Title: "Old title", DueTime: &metav1.Time{Time: day(10)},
			Notify: []v1alpha1.NotifyTarget{{ProviderName: "deleted"}}, Reminders: []v1alpha1.Reminder{{Before: "7d"}},
		},
	}
	env.Create(item)
	edit := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"assignee":"bob"}}`))
	if err := env.Client.Patch(t.Context(), item, edit, client.FieldOwner("kubectl-edit")); err != nil {
		t.Fatal(err)
	}
	startSources(env)
	awaitSource(env, src.Name, "reports the outdated item", hasOutdatedItem)
	if adopted := env.GetItem("old"); adopted.Generation != item.Generation {
		t.Errorf("adoption changed the spec to %+v", adopted.Spec)
	}
	annotateLicense(env, "expires", formatDay(100))
	if spec := awaitItems(env, "the item is rescheduled", 1, isDueAt(day(100)))[0].Spec; spec.Notify[0].ProviderName != "pager" || len(spec.Reminders) > 0 || spec.Assignee != "bob" {
		t.Errorf("the spec is %+v", spec)
	}
}

func TestTypoInExpressionChangesNoItem(t *testing.T) {
	env := framework.New(t)
	createConfigMap(env, "license", formatDay(10))
	m := startSources(env)
	src := createSource(env, "cm", configMapSpec)
	awaitSource(env, src.Name, "has its item", func(s *v1alpha1.WorkItemSource) bool { return s.Status.OpenItems == 1 })
	before := env.Items()[0]

	editSource(env, src.Name, func(s *v1alpha1.WorkItemSourceSpec) { s.DueTimeExpression = "object.metadata.annotation['expires']" })
	if c := awaitReason(env, src.Name, v1alpha1.ReasonDateFieldMissing); c.Status != metav1.ConditionFalse || !strings.Contains(c.Message, "no such key: annotation") {
		t.Errorf("Ready is %+v", c)
	}
	m.Stop()
	editSource(env, src.Name, notifyChat)
	startSources(env)
	awaitReason(env, src.Name, v1alpha1.ReasonDateFieldMissing)
	editSource(env, src.Name, configMapSpec)
	awaitReason(env, src.Name, v1alpha1.ReasonReconciled)
	if after := env.GetItem(before.Name); after.ResourceVersion != before.ResourceVersion {
		t.Errorf("the item changed to %+v", after)
	}

	editSource(env, src.Name, func(s *v1alpha1.WorkItemSourceSpec) { s.DueTimeExpression = "null" })
	awaitReason(env, src.Name, v1alpha1.ReasonReconciled)
	awaitItems(env, "an explicit null withdraws the item", 1, func(item *v1alpha1.WorkItem) bool { return item.Spec.State == v1alpha1.StateCancelled })
}

func TestTypoInASelectorChangesNoItem(t *testing.T) {
	env := framework.New(t)
	createConfigMap(env, "license", formatDay(10))
	m := startSources(env)
	src := createSource(env, "cm", configMapSpec)
	awaitSource(env, src.Name, "has its item", func(s *v1alpha1.WorkItemSource) bool { return s.Status.OpenItems == 1 })
	before := env.Items()[0]
	restore := func(s *v1alpha1.WorkItemSourceSpec) {
		s.Selector = src.Spec.Selector
		s.NamespaceSelector = src.Spec.NamespaceSelector
	}
	typo := &v1alpha1.Selector{MatchLabels: map[string]v1alpha1.LabelValue{"trakc": "true"}}

	editSource(env, src.Name, func(s *v1alpha1.WorkItemSourceSpec) { s.Selector = typo })
	awaitReason(env, src.Name, v1alpha1.ReasonNothingSelected)
	editSource(env, src.Name, restore)
	awaitReason(env, src.Name, v1alpha1.ReasonReconciled)

	m.Stop()
	editSource(env, src.Name, func(s *v1alpha1.WorkItemSourceSpec) { s.NamespaceSelector = typo })
	startSources(env)
	awaitReason(env, src.Name, v1alpha1.ReasonNothingSelected)
	if after := env.GetItem(before.Name); after.ResourceVersion != before.ResourceVersion {
		t.Errorf("the item changed to %+v", after)
	}

	if err := env.Client.Delete(t.Context(), src); err != nil {
		t.Fatal(err)
	}
	again := &v1alpha1.WorkItemSource{Name: src.Name, Spec: src.Spec}
	again.Spec.Selector = typo
	if err := env.Client.Create(t.Context(), again); err != nil {
		t.Fatal(err)
	}
	awaitReason(env, src.Name, v1alpha1.ReasonNothingSelected)

	// The selector was ahead of the labels.
	license := &corev1.ConfigMap{Name: "license", Namespace: env.Namespace}
	if err := env.Client.Patch(t.Context(), license, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"labels":{"trakc":"true"}}}`))); err != nil {
		t.Fatal(err)
	}
	awaitReason(env, src.Name, v1alpha1.ReasonReconciled)

	editSource(env, src.Name, func(s *v1alpha1.WorkItemSourceSpec) {
		s.NamespaceSelector = typo
		s.DueTimeExpression = "null"
	})
	awaitItems(env, "an explicit null withdraws the item", 1, func(item *v1alpha1.WorkItem) bool { return item.Spec.State == v1alpha1.StateCancelled })
}

func TestAcknowledgementIsRestoredWithTheDate(t *testing.T) {
	env := framework.New(t)
	pager := env.Provider("pager", nil)
	createConfigMap(env, "license", formatDay(-2))
	env.StartManager()
	startSources(env)
	createSource(env, "cm", configMapSpec)
	name := awaitItems(env, "the item is created", 1, nil)[0].Name
	env.AwaitReported(name, v1alpha1.NotificationSent, 1)
	env.ChangeItem(name, func(item *v1alpha1.WorkItem) {
		item.Spec.Acknowledgement = &v1alpha1.Acknowledgement{By: "ada", UID: item.UID, Occurrence: 1, Phase: v1alpha1.PhaseOverdue}
	})

	for range 2 {
		annotateLicense(env, "expires", "")
		awaitItems(env, "the item is withdrawn", 1, func(item *v1alpha1.WorkItem) bool { return item.Status.Phase == v1alpha1.PhaseCancelled })
		annotateLicense(env, "expires", formatDay(-2))
		awaitItems(env, "the item is acknowledged and its notification is suppressed", 1, func(item *v1alpha1.WorkItem) bool {
			return framework.Condition(item, v1alpha1.ConditionAcknowledged).Status == metav1.ConditionTrue &&
				slices.ContainsFunc(item.Status.Notifications, func(in v1alpha1.Intent) bool {
					return in.Occurrence == item.Status.Occurrence && in.Phase == v1alpha1.NotificationSuperseded
				})
		})
	}
	if calls := pager.Calls(); len(calls) != 1 {
		t.Fatalf("got %d notifications while the item was acknowledged, want 1", len(calls))
	}
	env.ChangeItem(name, func(item *v1alpha1.WorkItem) { item.Spec.Acknowledgement = nil })
	env.AwaitCalls(pager, 2)
}

func TestRenamedSourceAdoptsRelabelledItems(t *testing.T) {
	env := framework.New(t)
	createConfigMap(env, "license", formatDay(10))
	startSources(env)
	old := createSource(env, "old", configMapSpec)
	name := awaitItems(env, "the item is created", 1, nil)[0].Name
	if err := env.Client.Delete(t.Context(), old); err != nil {
		t.Fatal(err)
	}
	if e := env.EventuallyEvent(v1alpha1.KindWorkItem, name, "SourceNotFound"); e.Type != corev1.EventTypeWarning || !strings.Contains(e.Note, "no longer updated") {
		t.Errorf("the Event is %+v", e)
	}
	env.ChangeItem(name, func(item *v1alpha1.WorkItem) { item.Labels[v1alpha1.LabelSource] = uniqueName(env, "new") })
	createSource(env, "new", configMapSpec)
	annotateLicense(env, "expires", formatDay(100))
	awaitItems(env, "the new source reschedules the item", 1, isDueAt(day(100)))
}
