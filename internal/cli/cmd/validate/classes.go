// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package validate

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/datetime"
	"github.com/workitem-operator/workitem-operator/internal/rules/inheritance"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// targetCheck is an item or a template whose providers are checked last, because its class may be in a later document.
type targetCheck struct {
	item *v1alpha1.WorkItem
	// notify and className locate these fields, and reminders each of the spec's own.
	notify, className location
	reminders         []location
}

func (v *validator) checkClass(o object, class *v1alpha1.WorkItemClass) {
	spec := &class.Spec
	clearUnknownZone(&spec.TimeZone)
	v.classes[o.id.Name] = class
	v.checkAllDayReminders(o, "spec", spec.Reminders)
	v.collectReferences(o, "spec", &v1alpha1.WorkItemSpec{Notify: spec.Notify, Reminders: spec.Reminders, Escalations: spec.Escalations})
}

// readAnnotations records what the items of a Namespace inherit from it.
func (v *validator) readAnnotations(o object) {
	namespace := inheritance.NewNamespace(o.Object.GetAnnotations())
	v.namespaces[o.id.Name] = namespace
	at := o.locate("metadata.annotations." + v1alpha1.AnnotationTimeZone)
	name := namespace.TimeZone
	if name != "" && !inheritance.IsZone(name) {
		v.addFieldError(o, checkSettings, at, fmt.Sprintf("unknown time zone %.64q; use %s", name, datetime.SuggestZone(name)))
	}
}

// readInherited returns status.inherited of an item that was read from a cluster, or nil.
func readInherited(o object) *v1alpha1.Inherited {
	status, _ := o.Object.Object["status"].(map[string]any)
	fields, isSet := status["inherited"].(map[string]any)
	if !isSet {
		return nil
	}
	inherited := &v1alpha1.Inherited{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(fields, inherited); err != nil {
		return nil // The API server ignores the status of a manifest.
	}
	return inherited
}

// defaultsOf returns what an item inherits from. Without its Namespace in the input, its status shows the annotations.
func (v *validator) defaultsOf(item *v1alpha1.WorkItem) inheritance.Defaults {
	namespace, isInInput := v.namespaces[item.Namespace]
	if !isInInput {
		namespace = cmdutil.InferNamespace(*item)
	}
	return inheritance.Defaults{FindClass: func(name string) *v1alpha1.WorkItemClass { return v.classes[name] }, Namespace: namespace}
}

// collectTargets defers the check of an item's providers. path is that of its spec in o.
func (v *validator) collectTargets(o object, path string, item *v1alpha1.WorkItem) {
	if len(item.Spec.Notify) > 0 && item.Spec.ClassName == "" {
		return
	}
	check := targetCheck{item: item, notify: o.locate(path + ".notify"), className: o.locate(path + ".className")}
	for i := range item.Spec.Reminders {
		check.reminders = append(check.reminders, o.locate(fmt.Sprintf("%s.reminders[%d]", path, i)))
	}
	v.targetChecks = append(v.targetChecks, check)
}

// checkTargets reports the times at which an item or a template would notify no provider.
func (v *validator) checkTargets() {
	notedClasses := map[string]bool{}
	type use struct{ namespace, provider string }
	inheritedUses := map[use]bool{}
	for _, check := range v.targetChecks {
		defaults := v.defaultsOf(check.item)
		item := inheritance.Preview(check.item, defaults)
		named := ""
		if inheritance.UsesClass(item) {
			named = cmp.Or(item.Spec.ClassName, defaults.Namespace.ClassName)
		}
		if _, isInInput := v.classes[named]; named != "" && !isInInput && !notedClasses[named] {
			notedClasses[named] = true
			v.noteMissingClass(check.className, named, len(notedClasses) <= maxSuggestions)
		}
		for _, name := range v.listClassProviders(item) {
			if key := (use{item.Namespace, name}); !inheritedUses[key] {
				inheritedUses[key] = true
				v.references = append(v.references, reference{check.className, apiutil.ProviderKey(item.Namespace, name)})
			}
		}
		if !v.mayInheritProviders(item, named) {
			v.reportSilence(check, item)
		}
	}
}

// noteMissingClass is no warning, because a team's manifests rarely have the classes of its cluster.
func (v *validator) noteMissingClass(at location, name string, shouldSuggest bool) {
	if len(v.classes) == 0 && !v.shouldKeepObjects {
		return
	}
	message := fmt.Sprintf("the class %.253q is not in the manifests, so its values are not checked or previewed", name)
	if shouldSuggest {
		if similar := snapshot.FindSimilar(name, slices.Sorted(maps.Keys(v.classes))); similar != "" {
			message += "; did you mean " + similar + "?"
		}
	}
	v.addNote(checkReference, at, message)
}

// listClassProviders returns the providers that an item gets from a class in the input, and that must also be usable in the item's
// namespace. It omits those that are missing everywhere, which are reported for the class.
func (v *validator) listClassProviders(item *v1alpha1.WorkItem) []string {
	inherited := item.Status.Inherited
	if inherited == nil || v.classes[inherited.ClassName] == nil || item.Namespace == "" {
		return nil
	}
	onlyInherited := &v1alpha1.WorkItem{Status: v1alpha1.WorkItemStatus{Inherited: inherited}}
	return slices.DeleteFunc(intent.NamedProviders(onlyInherited), func(name string) bool {
		_, exists := v.resolve(reference{provider: apiutil.ProviderKey("", name)})
		return !exists
	})
}

// mayInheritProviders reports whether the input leaves open if a class supplies an item's providers. named is the class that the
// item or its namespace names, or "".
func (v *validator) mayInheritProviders(item *v1alpha1.WorkItem, named string) bool {
	if item.Spec.Notify != nil || !inheritance.UsesClass(item) {
		return false
	}
	if named != "" {
		return v.classes[named] == nil
	}
	_, isNamespaceKnown := v.namespaces[item.Namespace]
	for name, class := range v.classes {
		mayApply := name == v1alpha1.DefaultClassName || !isNamespaceKnown
		if mayApply && (class == nil || len(class.Spec.Notify) > 0) {
			return true
		}
	}
	return false
}

func (v *validator) reportSilence(check targetCheck, item *v1alpha1.WorkItem) {
	settings := item.Settings()
	if item.Spec.Notify == nil && len(settings.Notify) == 0 && len(settings.Escalations) == 0 {
		v.addWarning(checkSettings, check.notify, "no provider is notified when the item becomes overdue; set notify or className, "+
			"add the cluster's default class to the input, or confirm it with notify: []")
	}
	for i, at := range check.reminders {
		if len(intent.ReminderTargets(item, &item.Spec.Reminders[i])) == 0 {
			v.addWarning(checkSettings, at, "the reminder has no provider, so it is never sent; set notify on the reminder or on the item")
		}
	}
}
