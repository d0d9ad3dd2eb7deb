// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package validate

import (
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/view/snapshot"
)

// maxSuggestions limits the searches for a similar name, each of which compares all names.
const maxSuggestions = 100

// providerIndex holds providers by name and namespace. A provider is nil if only its name is known.
type providerIndex map[string]map[string]*v1alpha1.NotificationProvider

func (index providerIndex) add(key types.NamespacedName, p *v1alpha1.NotificationProvider) {
	if index[key.Name] == nil {
		index[key.Name] = map[string]*v1alpha1.NotificationProvider{}
	}
	index[key.Name][key.Namespace] = p
}

// find returns the provider for a key. An empty namespace matches any other, because it is set only when the manifest
// is applied.
func (index providerIndex) find(key types.NamespacedName) (p *v1alpha1.NotificationProvider, exists bool) {
	candidates := index[key.Name]
	if p, exists := candidates[key.Namespace]; exists {
		return p, true
	}
	if key.Namespace == "" && len(candidates) > 0 {
		return candidates[index.findFirstNamespace(key.Name)], true
	}
	p, exists = candidates[""]
	return p, exists
}

// findFirstNamespace returns the alphabetically first namespace that has a provider with a name. There must be one.
func (index providerIndex) findFirstNamespace(name string) string {
	namespaces := slices.Collect(maps.Keys(index[name]))
	return slices.Min(namespaces)
}

// reference is one use of a provider.
type reference struct {
	location
	provider types.NamespacedName
}

// collectReferences records the providers of an item. path is that of its spec in o.
func (v *validator) collectReferences(o object, path string, spec *v1alpha1.WorkItemSpec) {
	collect := func(parent string, targets []v1alpha1.NotifyTarget) {
		for i, target := range targets {
			at := o.locate(fmt.Sprintf("%s.notify[%d].providerName", parent, i))
			v.references = append(v.references, reference{at, apiutil.ProviderKey(o.id.Namespace, target.ProviderName)})
		}
	}
	collect(path, spec.Notify)
	for i, reminder := range spec.Reminders {
		collect(fmt.Sprintf("%s.reminders[%d]", path, i), reminder.Notify)
	}
	for i, step := range spec.Escalations {
		collect(fmt.Sprintf("%s.escalations[%d]", path, i), step.Notify)
	}
}

// checkReferences reports each missing or unshared provider once for each namespace that uses it, so that the
// references to a provider in the cluster do not bury a misspelled one.
func (v *validator) checkReferences() {
	type use struct {
		from string
		to   types.NamespacedName
	}
	uses := map[use]int{}
	usesByName := map[string]int{}
	var distinct []reference
	for _, ref := range v.references {
		usesByName[ref.provider.Name]++
		key := use{ref.Namespace, ref.provider}
		if uses[key] == 0 {
			distinct = append(distinct, ref)
		}
		uses[key]++
	}
	missing := 0
	for _, ref := range distinct {
		if p, exists := v.resolve(ref); exists {
			v.checkSharing(ref, p)
			continue
		}
		missing++
		suggestion := ""
		if missing <= maxSuggestions {
			suggestion = v.suggestProvider(ref, usesByName)
		}
		v.reportMissingProvider(ref, uses[use{ref.Namespace, ref.provider}], suggestion)
	}
}

// resolve returns the provider of a reference. A --known-provider without a namespace matches only references within the
// object's own namespace.
func (v *validator) resolve(ref reference) (p *v1alpha1.NotificationProvider, exists bool) {
	p, exists = v.providers.find(ref.provider)
	isCrossNamespace := ref.provider.Namespace != ref.Namespace
	if p == nil && isCrossNamespace {
		// A provider that is known only by its name must be known in exactly that namespace.
		_, exists = v.providers[ref.provider.Name][ref.provider.Namespace]
	}
	return p, exists
}

func (v *validator) reportMissingProvider(ref reference, uses int, suggestion string) {
	message := "provider " + qualifyName(ref.provider.Namespace, ref.provider.Name) + " is not in the manifests"
	if uses > 1 {
		message += fmt.Sprintf(" (%d references)", uses)
	}
	if suggestion != "" {
		message += "; did you mean " + suggestion + "? If"
	} else {
		message += "; if"
	}
	message += " it exists in the cluster, add it to --known-provider"
	if v.isProviderListComplete {
		v.addError(checkReference, ref.location, message)
	} else {
		v.addWarning(checkReference, ref.location, message)
	}
}

// suggestProvider returns the provider that was probably meant, or "": one of the same name in another namespace, or a
// similar name that is defined or is used more often.
func (v *validator) suggestProvider(ref reference, usesByName map[string]int) string {
	key := ref.provider
	if len(v.providers[key.Name]) > 0 {
		return qualifyName(v.providers.findFirstNamespace(key.Name), key.Name)
	}
	names := slices.Sorted(maps.Keys(v.providers))
	for _, name := range slices.Sorted(maps.Keys(usesByName)) {
		if usesByName[name] > usesByName[key.Name] {
			names = append(names, name)
		}
	}
	similar := snapshot.FindSimilar(key.Name, names)
	if key.Namespace == ref.Namespace {
		return similar
	}
	return qualifyName(key.Namespace, similar)
}

// checkSharing reports a reference to another namespace's provider that does not allow it.
func (v *validator) checkSharing(ref reference, p *v1alpha1.NotificationProvider) {
	if p == nil {
		return // Only the provider's name is known.
	}
	// A source or a class has no namespace, and can have items in any.
	isForAnyNamespace := isClusterScoped(ref.Kind) && ref.provider.Namespace != ""
	if isForAnyNamespace && p.Spec.SharedWith == nil {
		v.addWarning(checkReference, ref.location, "provider "+qualifyName(ref.provider.Namespace, p.Name)+
			" is not shared, so only items in namespace "+ref.provider.Namespace+" can notify it; set its spec.sharedWith")
	}
	if ref.Namespace == "" || p.Namespace == "" {
		return // The namespaces may be the same when the manifests are applied.
	}
	if p.Namespace == ref.Namespace {
		return
	}
	message := "provider " + qualifyName(p.Namespace, p.Name) + " is not shared with namespace " + ref.Namespace
	if p.Spec.SharedWith == nil {
		v.addError(checkReference, ref.location, message+"; set its spec.sharedWith")
		return
	}
	// This is only a warning, because the namespace may have more labels in the cluster.
	if labels, hasLabels := v.namespaceLabels[ref.Namespace]; hasLabels && !apiutil.IsSharedWith(p, labels) {
		v.addWarning(checkReference, ref.location, message+"; label the namespace to match the provider's spec.sharedWith")
	}
}
