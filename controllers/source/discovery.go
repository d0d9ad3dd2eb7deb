// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/version"
	"k8s.io/client-go/discovery"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// maxSuggestions is how many served resources a condition lists.
const maxSuggestions = 8

// servedResources are the API server's resources with their group and version set, preferred versions first.
type servedResources []metav1.APIResource

// discoverResources ignores unavailable API groups other than group.
func discoverResources(ctx context.Context, client discovery.ServerResourcesInterfaceWithContext, group string) (servedResources, error) {
	_, lists, err := client.ServerGroupsAndResourcesWithContext(ctx)
	failed, isPartial := discovery.GroupDiscoveryFailedErrorGroups(err)
	if err != nil && !isPartial {
		return nil, fmt.Errorf("discovering API resources: %w", err)
	}
	for gv, err := range failed {
		if gv.Group == group {
			return nil, fmt.Errorf("discovering %s: %w", gv, err)
		}
	}
	var served servedResources
	for _, list := range lists {
		gv, _ := schema.ParseGroupVersion(list.GroupVersion) // The discovery client returns valid values.
		for _, r := range list.APIResources {
			if isSubresource := strings.Contains(r.Name, "/"); isSubresource {
				continue
			}
			r.Group = gv.Group
			r.Version = gv.Version
			served = append(served, r)
		}
	}
	slices.SortFunc(served, func(a, b metav1.APIResource) int {
		return cmp.Or(
			version.CompareKubeAwareVersionStrings(b.Version, a.Version),
			cmp.Compare(a.Group, b.Group),
			cmp.Compare(a.Name, b.Name),
		)
	})
	return served, nil
}

// findKind returns the version and the kind with which a resource is served; empty if it is not. An empty version in kind
// matches any.
func (s servedResources) findKind(kind schema.GroupVersionResource) schema.GroupVersionKind {
	for _, r := range s {
		hasVersion := kind.Version == "" || r.Version == kind.Version
		if r.Group == kind.Group && r.Name == kind.Resource && hasVersion {
			return schema.GroupVersionKind{Group: r.Group, Version: r.Version, Kind: r.Kind}
		}
	}
	return schema.GroupVersionKind{}
}

// suggestResources returns the end of a message with the served resources that match; empty if none does.
func (s servedResources) suggestResources(matches func(metav1.APIResource) bool) string {
	var names []string
	for _, r := range s {
		if matches(r) && len(names) < maxSuggestions {
			name := fmt.Sprintf("{group: %s, version: %s, resource: %s}", r.Group, r.Version, r.Name)
			name = strings.Replace(name, "group: , ", "", 1) // The core group has no name.
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return "; the API server serves " + strings.Join(names, ", ")
}

// explainRejection explains a 403, 404 or 405. A wrong name gets a 403 too, because RBAC is checked first.
func (s servedResources) explainRejection(key feedKey, err error) watchFailure {
	kind := key.kind
	group := cmp.Or(kind.Group, "the core group")
	name := strings.TrimSpace(kind.Version+" "+kind.Resource) + " in " + group
	inGroup := func(r metav1.APIResource) bool { return r.Group == kind.Group }
	hasName := func(r metav1.APIResource) bool {
		names := append([]string{r.Name, r.SingularName, strings.ToLower(r.Kind)}, r.ShortNames...)
		return slices.Contains(names, kind.Resource)
	}
	var hint string
	if s.findKind(kind).Empty() {
		// A match in another group is only a hint: unrelated projects share names such as certificates. Nothing
		// is ever installed in the core group.
		suggestion := s.suggestResources(func(r metav1.APIResource) bool { return inGroup(r) && hasName(r) })
		hint = cmp.Or(suggestion, s.suggestResources(hasName), s.suggestResources(inGroup))
		if suggestion != "" || kind.Group == "" {
			message := "spec.resource: " + name + " is not served" + hint
			return watchFailure{reason: v1alpha1.ReasonResourceNotServed, isStalled: true, message: message}
		}
	}
	switch {
	case apierrors.IsNotFound(err):
		return watchFailure{reason: v1alpha1.ReasonKindNotInstalled, message: "waiting for " + name + " to be installed" + hint}
	case apierrors.IsMethodNotSupported(err):
		return watchFailure{reason: v1alpha1.ReasonKindForbidden, isStalled: true, message: name + " does not support list and watch"}
	case key.namespace != "":
		return watchFailure{reason: v1alpha1.ReasonKindForbidden, message: fmt.Sprintf(
			"waiting for permission to read %s in the namespace %s: allow the planner's ServiceAccount to list and watch them with a "+
				"RoleBinding there, or remove the namespace from spec.certificates.namespaces", kind.Resource, key.namespace)}
	}
	return watchFailure{reason: v1alpha1.ReasonKindForbidden, message: fmt.Sprintf(
		`waiting for permission to read %[1]s in %[2]s: create a ClusterRole with the label %[3]s: "true" `+
			`and the rule {apiGroups: [%[4]q], resources: [%[1]s], verbs: [list, watch]}`,
		kind.Resource, group, v1alpha1.LabelAggregateToSource, kind.Group) + hint}
}
