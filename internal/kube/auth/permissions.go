// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package auth

import (
	"embed"
	"fmt"
	"slices"
	"strings"

	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// The components of the manager. Each has its own role.
const (
	// ComponentWorkItem commits transitions.
	ComponentWorkItem = "workitem"
	// ComponentDispatcher sends notifications and reports the state of providers.
	ComponentDispatcher = "dispatcher"
	// ComponentPlanner creates items from schedules and sources.
	ComponentPlanner = "planner"
	// ComponentAnswers applies the actions that users submit through answer links.
	ComponentAnswers = "answers"
	// ComponentCallers authenticates callers and discovers the API server addresses.
	ComponentCallers = "callers"
)

// roles holds copies of the installed roles. "make manifests" generates both.
//
//go:embed roles
var roles embed.FS

// Permission is an RBAC permission: one verb on one resource.
type Permission struct {
	// Verb, Group and Resource use RBAC rule syntax, in which a subresource follows a slash.
	Verb, Group, Resource string
	// Name restricts the permission to one object. Empty means all objects.
	Name string
}

// String formats the permission like the arguments of "kubectl auth can-i", for example "update
// workitems.workitem.dev/status".
func (r Permission) String() string {
	resource, subresource, found := strings.Cut(r.Resource, "/")
	out := r.Verb + " " + resource
	if r.Group != "" {
		out += "." + r.Group
	}
	if found {
		out += "/" + subresource
	}
	if r.Name != "" {
		out += " " + r.Name
	}
	return out
}

// isEssential reports whether delivery depends on the permission. Without permission to create Events, only the Events
// are lost, and access to Secrets may be restricted to those that providers use. A status that cannot be patched is updated,
// and a class that cannot be read counts as missing.
func (r Permission) isEssential() bool {
	switch r.Group {
	case v1alpha1.GroupName:
		isStatusPatch := r.Verb == "patch" && strings.HasSuffix(r.Resource, "/status")
		return !isStatusPatch && r.Resource != "workitemclasses"
	case "coordination.k8s.io":
		return true
	}
	return false
}

// isGrantedBy reports whether rule grants the permission.
func (r Permission) isGrantedBy(rule authorizationv1.ResourceRule) bool {
	has := func(all []string, one string) bool {
		return slices.Contains(all, one) || slices.Contains(all, rbacv1.VerbAll)
	}
	if !has(rule.Verbs, r.Verb) || !has(rule.APIGroups, r.Group) || !has(rule.Resources, r.Resource) {
		return false
	}
	coversAllNames := len(rule.ResourceNames) == 0
	return coversAllNames || slices.Contains(rule.ResourceNames, r.Name)
}

// RequiredPermissions returns the deduplicated permissions in the roles of the given components.
func RequiredPermissions(components ...string) ([]Permission, error) {
	var out []Permission
	for _, component := range components {
		content, err := roles.ReadFile("roles/" + component + ".yaml")
		if err != nil {
			return nil, fmt.Errorf("reading a role: %w", err)
		}
		role := &rbacv1.ClusterRole{}
		if err := yaml.UnmarshalStrict(content, role); err != nil {
			return nil, fmt.Errorf("decoding the role of %s: %w", component, err)
		}
		for _, rule := range role.Rules {
			out = append(out, expandRule(rule)...)
		}
	}
	slices.SortFunc(out, func(a, b Permission) int { return strings.Compare(a.String(), b.String()) })
	return slices.Compact(out), nil
}

func expandRule(rule rbacv1.PolicyRule) []Permission {
	names := rule.ResourceNames
	if len(names) == 0 {
		names = []string{""}
	}
	var out []Permission
	for _, group := range rule.APIGroups {
		for _, resource := range rule.Resources {
			for _, verb := range rule.Verbs {
				for _, name := range names {
					out = append(out, Permission{Verb: verb, Group: group, Resource: resource, Name: name})
				}
			}
		}
	}
	return out
}
