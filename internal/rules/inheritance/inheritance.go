// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package inheritance decides which values an item gets from its class and its namespace. It performs no I/O.
//
// The WorkItem controller stores the result in the item's status, and everything else reads WorkItem.Settings. Only code that
// looks at an item before the controller has seen it, such as a preview, needs this package.
package inheritance

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/conditions"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
)

// Defaults is what the items of one namespace can inherit from. The zero value has no class and an unreadable namespace.
type Defaults struct {
	// FindClass returns a class, or nil if it is missing or cannot be read.
	FindClass func(name string) *v1alpha1.WorkItemClass
	// Namespace is nil if the namespace cannot be read.
	Namespace *Namespace
}

// Namespace has the values of a namespace's annotations. Each is empty if it is not set.
type Namespace struct{ ClassName, TimeZone string }

// NewNamespace reads the annotations of a namespace.
func NewNamespace(annotations map[string]string) *Namespace {
	return &Namespace{ClassName: annotations[v1alpha1.AnnotationClass], TimeZone: annotations[v1alpha1.AnnotationTimeZone]}
}

// FindIn returns a value for Defaults.FindClass that searches a list.
func FindIn(classes []v1alpha1.WorkItemClass) func(name string) *v1alpha1.WorkItemClass {
	return func(name string) *v1alpha1.WorkItemClass {
		i := slices.IndexFunc(classes, func(class v1alpha1.WorkItemClass) bool { return class.Name == name })
		if i < 0 {
			return nil
		}
		return &classes[i]
	}
}

// Result is what an item inherits.
type Result struct {
	// Inherited is the next value of status.inherited. It shares its lists with the class, and must not be modified.
	Inherited *v1alpha1.Inherited
	// Problem is the message for ReasonClassNotFound, or "".
	Problem string
}

// UsesClass reports whether an item names a class, or leaves the choice to its namespace.
func UsesClass(item *v1alpha1.WorkItem) bool {
	return !apiutil.IsDigest(item) && (item.Spec.ClassName != "" || item.Spec.Notify == nil)
}

// NeedsDefaults reports whether the result of Resolve can depend on its Defaults.
func NeedsDefaults(item *v1alpha1.WorkItem) bool { return UsesClass(item) || item.Spec.InheritsZone() }

// Resolve returns what an item inherits. Whatever is missing, unreadable or invalid takes nothing away: the item then keeps the
// values in its status.
func Resolve(item *v1alpha1.WorkItem, d Defaults) Result {
	stored := cmp.Or(item.Status.Inherited, &v1alpha1.Inherited{})
	className, class, classProblem := findClass(item, stored, d)
	next := &v1alpha1.Inherited{ClassName: className}
	if item.Spec.Notify == nil {
		next.Notify = class.Notify
	}
	if item.Spec.Reminders == nil {
		next.Reminders = class.Reminders
	}
	if item.Spec.RepeatEvery == "" {
		next.RepeatEvery = class.RepeatEvery
	}
	if item.Spec.Escalations == nil {
		next.Escalations = class.Escalations
	}
	var zoneProblem string
	if item.Spec.InheritsZone() {
		next.TimeZone, next.TimeZoneFrom, zoneProblem = findZone(stored, class, d.Namespace)
	}
	if next.ClassName == "" && next.TimeZone == "" {
		next = nil
	}
	return Result{Inherited: next, Problem: cmp.Or(classProblem, zoneProblem)}
}

// findClass returns the name and the values of an item's class. If that is missing, it returns those that the item has stored.
func findClass(item *v1alpha1.WorkItem, stored *v1alpha1.Inherited, d Defaults) (name string, class v1alpha1.Settings, problem string) {
	if !UsesClass(item) {
		return "", v1alpha1.Settings{}, ""
	}
	wanted := chooseClass(item, stored, d.Namespace)
	if d.FindClass != nil {
		if found := d.FindClass(wanted); found != nil {
			return wanted, v1alpha1.Settings(found.Spec), ""
		}
	}
	isNamed := item.Spec.ClassName != "" || (d.Namespace != nil && d.Namespace.ClassName != "")
	if !isNamed && stored.ClassName == "" {
		return "", v1alpha1.Settings{}, "" // A default class is optional.
	}

	kept := stored.Settings
	if stored.TimeZoneFrom != v1alpha1.ZoneFromClass {
		kept.TimeZone = ""
	}
	return stored.ClassName, kept, conditions.ClassNotFound.With(quote(wanted))
}

func chooseClass(item *v1alpha1.WorkItem, stored *v1alpha1.Inherited, namespace *Namespace) string {
	if namespace == nil {
		return cmp.Or(item.Spec.ClassName, stored.ClassName) // The namespace may name another class than the default one.
	}
	return cmp.Or(item.Spec.ClassName, namespace.ClassName, v1alpha1.DefaultClassName)
}

// findZone returns the time zone of the namespace, or else that of the class.
func findZone(
	stored *v1alpha1.Inherited, class v1alpha1.Settings, namespace *Namespace,
) (name string, origin v1alpha1.ZoneOrigin, problem string) {
	if namespace != nil && namespace.TimeZone != "" {
		if IsZone(namespace.TimeZone) {
			return namespace.TimeZone, v1alpha1.ZoneFromNamespace, ""
		}
		problem = conditions.NamespaceZoneUnknown.With(quote(namespace.TimeZone), datetime.SuggestZone(namespace.TimeZone))
	}
	isUnknown := namespace == nil || problem != ""
	if isUnknown && stored.TimeZoneFrom == v1alpha1.ZoneFromNamespace {
		return stored.TimeZone, v1alpha1.ZoneFromNamespace, problem
	}
	if class.TimeZone == "" {
		return "", "", problem
	}
	return class.TimeZone, v1alpha1.ZoneFromClass, problem
}

// zoneName excludes other paths to a zone's file, such as ./UTC, which can be too long for a status.
var zoneName = regexp.MustCompile(`^[A-Za-z0-9_+-]+(/[A-Za-z0-9_+-]+)*$`)

// IsZone reports whether the value of a namespace's annotation names a time zone.
func IsZone(name string) bool {
	if !zoneName.MatchString(name) {
		return false
	}
	_, isKnown := v1alpha1.LoadZone(name)
	return isKnown
}

// quote shortens the value of an annotation, which can be any text.
func quote(value string) string { return strconv.Quote(apiutil.Shorten(value, 253)) }

// Apply returns an item with other inherited values. It shares everything else with the argument.
//
// A changed value counts as an edit of the item. The rules recognize an edit by a status that is behind the generation, so the
// status of the result is behind even if the spec has not changed.
func Apply(item *v1alpha1.WorkItem, inherited *v1alpha1.Inherited) *v1alpha1.WorkItem {
	next := *item
	next.Status.Inherited = inherited
	isEdited := !equality.Semantic.DeepEqual(item.Settings(), next.Settings())
	if isEdited && next.Status.ObservedGeneration == next.Generation {
		next.Status.ObservedGeneration--
	}
	return &next
}

// Preview returns an item as the controller will see it with the given defaults.
func Preview(item *v1alpha1.WorkItem, d Defaults) *v1alpha1.WorkItem {
	return Apply(item, Resolve(item, d).Inherited)
}
