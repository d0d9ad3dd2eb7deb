// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cmdutil

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/inheritance"
	"github.com/workitem-operator/workitem-operator/internal/rules/lifecycle"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// sampledItems limits the items that are read in place of their namespace.
const sampledItems = 200

// Classes is what a user can see of the values that the items of a namespace inherit. The zero value has seen nothing, as in a
// client dry run.
type Classes struct {
	list      []v1alpha1.WorkItemClass
	isListed  bool
	namespace *inheritance.Namespace
	// isNamespaceAssumed is set if the namespace may have annotations that the user cannot read.
	isNamespaceAssumed bool
}

// ReadClasses reads the classes and a namespace's annotations. Missing permissions are no error. Any other failure is, because it
// would change what a command writes.
func ReadClasses(ctx context.Context, c client.Client, namespace string) (Classes, error) {
	list := &v1alpha1.WorkItemClassList{}
	err := c.List(ctx, list)
	if meta.IsNoMatchError(err) || apierrors.IsNotFound(err) {
		return Classes{isListed: true}, nil // The operator is older than classes, and ignores the annotations too.
	}
	if apierrors.IsForbidden(err) {
		// The operator is probably namespaced, and then ignores the annotations even if the user can read them.
		inferred, err := sampleNamespace(ctx, c, namespace)
		return Classes{namespace: inferred}, err
	}
	if err != nil {
		return Classes{}, fmt.Errorf("listing the WorkItemClasses: %w", err)
	}

	classes := Classes{list: list.Items, isListed: true}
	ns := &corev1.Namespace{}
	err = c.Get(ctx, client.ObjectKey{Name: namespace}, ns)
	if apierrors.IsForbidden(err) {
		classes.namespace, err = sampleNamespace(ctx, c, namespace)
		classes.isNamespaceAssumed = len(list.Items) > 0 && *classes.namespace == inheritance.Namespace{}
		return classes, err
	}
	if client.IgnoreNotFound(err) != nil {
		return Classes{}, fmt.Errorf("reading the namespace %s: %w", namespace, err)
	}
	classes.namespace = inheritance.NewNamespace(ns.Annotations)
	return classes, nil
}

func sampleNamespace(ctx context.Context, c client.Client, namespace string) (*inheritance.Namespace, error) {
	items := &v1alpha1.WorkItemList{}
	err := c.List(ctx, items, client.InNamespace(namespace), client.Limit(sampledItems))
	if apierrors.IsForbidden(err) {
		err = nil
	}
	return InferNamespace(items.Items...), err
}

// InferNamespace returns the annotations of a namespace, as far as the statuses of its items show them.
func InferNamespace(items ...v1alpha1.WorkItem) *inheritance.Namespace {
	namespace := &inheritance.Namespace{}
	for i := range items {
		item := &items[i]
		inherited := item.Status.Inherited
		if inherited == nil || lifecycle.KeepsInherited(item) {
			continue
		}
		if inherited.TimeZoneFrom == v1alpha1.ZoneFromNamespace {
			namespace.TimeZone = inherited.TimeZone
		}
		if item.Spec.ClassName == "" && inherited.ClassName != "" {
			namespace.ClassName = inherited.ClassName
		}
	}
	return namespace
}

func (c Classes) defaults() inheritance.Defaults {
	return inheritance.Defaults{FindClass: inheritance.FindIn(c.list), Namespace: c.namespace}
}

// Preview returns an item with the values that the operator gives it when it is written.
func (c Classes) Preview(item *v1alpha1.WorkItem) *v1alpha1.WorkItem {
	if !inheritance.NeedsDefaults(item) && item.Status.Inherited == nil {
		return item
	}
	preview := inheritance.Preview(item, c.defaults())
	preview.Status.Inherited = preview.Status.Inherited.DeepCopy() // A client may decode its response into the item.
	return preview
}

// MayLackValues reports whether an item can inherit from a class that Preview does not know.
func (c Classes) MayLackValues(item *v1alpha1.WorkItem) bool {
	if !inheritance.UsesClass(item) {
		return false
	}
	return !c.isListed || (c.isNamespaceAssumed && item.Spec.ClassName == "")
}

// DayZone returns the time zone that an item inherits if it has a dueDate and no zone of its own. The zone is nil if it is left to
// a class that is named, but is missing or unreadable. The user's own zone would outlast the correction of a mistyped name.
func (c Classes) DayZone(item *v1alpha1.WorkItem) (zone *time.Location, isInherited bool) {
	withDay := *item
	withDay.Spec.DueDate = v1alpha1.DateOf(time.Time{}) // Any day has the same zone.
	withDay.Spec.TimeZone = ""
	withDay.Spec.Renewal = nil
	if zone, isKnown := v1alpha1.LoadZone(c.Preview(&withDay).Settings().TimeZone); isKnown {
		return zone, true
	}
	return nil, inheritance.Resolve(&withDay, c.defaults()).Problem != ""
}

// ListNotes describes what may keep an item from inheriting what the user expects.
func (c Classes) ListNotes(item *v1alpha1.WorkItem) (notes []string) {
	if c.isNamespaceAssumed && (inheritance.UsesClass(item) || item.Spec.DueDate != "") {
		notes = append(notes, "you cannot read the namespace, so this command assumes that its annotations name no class and no time zone")
	}
	if !c.isListed {
		if item.Spec.InheritsZone() && item.Settings().TimeZone == "" {
			notes = append(notes, "the class was not read; days are in its time zone or the namespace's, or else UTC, unless you add --time-zone")
		}
		return notes
	}
	if name := item.Spec.ClassName; name != "" && inheritance.FindIn(c.list)(name) == nil {
		return append(notes, "the WorkItemClass "+name+" does not exist; "+c.suggestClass(name))
	}
	if problem := inheritance.Resolve(item, c.defaults()).Problem; problem != "" {
		notes = append(notes, problem)
	}
	return notes
}

func (c Classes) suggestClass(name string) string {
	var names []string
	for i := range c.list {
		names = append(names, c.list[i].Name)
	}
	if similar := snapshot.FindSimilar(name, names); similar != "" {
		return "did you mean " + similar + "?"
	}
	return "list the classes with: kubectl get workitemclasses"
}
