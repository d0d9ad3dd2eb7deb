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

// The parts of the manager. Each has a role of its own.
const (
	// PartWorkItem commits transitions.
	PartWorkItem = "workitem"
	// PartDispatcher sends notifications and reports the state of providers.
	PartDispatcher = "dispatcher"
	// PartPlanner makes items from schedules and dates.
	PartPlanner = "planner"
	// PartAnswers takes answers from people who have a link.
	PartAnswers = "answers"
	// PartCallers authenticates callers and finds the addresses of the API servers.
	PartCallers = "callers"
)

// roles has copies of the roles that are installed. make manifests writes both.
//
//go:embed roles
var roles embed.FS

// Right is a verb on a resource.
type Right struct {
	// Verb, Group and Resource are written as in a role, with a subresource after a slash.
	Verb, Group, Resource string
	// Name is the name of the only object that the right is for; empty for all objects.
	Name string
}

// String returns the right as kubectl auth can-i takes it: update
// workitems.workitem.dev/status.
func (r Right) String() string {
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

// isEssential tells whether notifications are not delivered without the right. Without the right to
// create Events, only the Events are missing. The right to read Secrets may be limited to those
// that providers need.
func (r Right) isEssential() bool {
	return r.Group == v1alpha1.GroupName || r.Group == "coordination.k8s.io"
}

// isGrantedBy tells whether a rule gives the right.
func (r Right) isGrantedBy(rule authorizationv1.ResourceRule) bool {
	has := func(all []string, one string) bool {
		return slices.Contains(all, one) || slices.Contains(all, rbacv1.VerbAll)
	}
	return has(rule.Verbs, r.Verb) && has(rule.APIGroups, r.Group) && has(rule.Resources, r.Resource) &&
		(len(rule.ResourceNames) == 0 || slices.Contains(rule.ResourceNames, r.Name))
}

// Rights returns the rights in the roles of these parts, each once.
func Rights(components ...string) ([]Right, error) {
	var out []Right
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
	slices.SortFunc(out, func(a, b Right) int { return strings.Compare(a.String(), b.String()) })
	return slices.Compact(out), nil
}

func expandRule(rule rbacv1.PolicyRule) []Right {
	names := rule.ResourceNames
	if len(names) == 0 {
		names = []string{""}
	}
	var out []Right
	for _, group := range rule.APIGroups {
		for _, resource := range rule.Resources {
			for _, verb := range rule.Verbs {
				for _, name := range names {
					out = append(out, Right{Verb: verb, Group: group, Resource: resource, Name: name})
				}
			}
		}
	}
	return out
}
