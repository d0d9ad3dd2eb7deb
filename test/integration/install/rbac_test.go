// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"bufio"
	"cmp"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"

	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
)

// permission is a verb on a resource, in kubectl notation: workitems.workitem.dev/status.
type permission struct{ verb, resource string }

type permissionSet map[permission]bool

func resource(group, name string) string {
	if group == "" {
		return name
	}
	name, sub, found := strings.Cut(name, "/")
	name += "." + group
	if found {
		name += "/" + sub
	}
	return name
}

// withResourceName restricts a resource to one object, unless name is empty.
func withResourceName(resource, name string) string { return strings.TrimSpace(resource + " " + name) }

func (r permissionSet) lines() []string {
	sorted := slices.SortedFunc(maps.Keys(r), func(a, b permission) int {
		return cmp.Or(cmp.Compare(a.resource, b.resource), cmp.Compare(a.verb, b.verb))
	})
	out := make([]string, 0, len(sorted))
	for _, one := range sorted {
		out = append(out, one.verb+" "+one.resource)
	}
	return out
}

// without returns the set difference.
func (r permissionSet) without(other permissionSet) permissionSet {
	out := maps.Clone(r)
	maps.DeleteFunc(out, func(one permission, _ bool) bool { return other[one] })
	return out
}

// checkSamePermissions fails the test unless two sets are equal.
func checkSamePermissions(t *testing.T, what string, want, got permissionSet) {
	t.Helper()
	if diff := gocmp.Diff(want.lines(), got.lines()); diff != "" {
		t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}

var columns = regexp.MustCompile(` {2,}`)

// readDocumentedPermissions returns the permissions that testdata/permissions.txt lists for the given parts.
func readDocumentedPermissions(t *testing.T, parts ...string) permissionSet {
	t.Helper()
	file, err := os.Open(filepath.Join("testdata", "permissions.txt"))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = file.Close() }()
	out := permissionSet{}
	lines := bufio.NewScanner(file)
	for lines.Scan() {
		line := lines.Text()
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		fields := columns.Split(line, 4)
		if len(fields) != 4 || fields[3] == "" {
			t.Fatalf("permission has no documented reason: %q", line)
		}
		if slices.Contains(parts, fields[0]) {
			out[permission{verb: fields[1], resource: fields[2]}] = true
		}
	}
	if err := lines.Err(); err != nil {
		t.Fatal(err)
	}
	return out
}

// listGrantedPermissions returns a user's permissions in a namespace, like kubectl auth can-i --list.
func listGrantedPermissions(env *framework.Env, cfg *rest.Config, namespace string) permissionSet {
	env.T.Helper()
	review := &authorizationv1.SelfSubjectRulesReview{Spec: authorizationv1.SelfSubjectRulesReviewSpec{Namespace: namespace}}
	if err := env.ClientFor(cfg).Create(env.T.Context(), review); err != nil {
		env.T.Fatal("creating a SelfSubjectRulesReview:", err)
	}
	if review.Status.Incomplete {
		env.T.Fatalf("the rules review is incomplete: %s", review.Status.EvaluationError)
	}
	out := permissionSet{}
	for _, rule := range review.Status.ResourceRules {
		for _, group := range rule.APIGroups {
			for _, name := range rule.Resources {
				for _, verb := range rule.Verbs {
					out[permission{verb: verb, resource: withResourceName(resource(group, name), strings.Join(rule.ResourceNames, ","))}] = true
				}
			}
		}
	}
	return out
}

// listDefaultPermissions returns the permissions of a ServiceAccount without any role binding.
func listDefaultPermissions(env *framework.Env) permissionSet {
	env.T.Helper()
	env.Create(&corev1.ServiceAccount{Namespace: env.Namespace, Name: "unbound"})
	return listGrantedPermissions(env, env.Account(env.Namespace, "unbound"), env.Namespace)
}

// listUsedPermissions returns the permissions that the proxied requests needed, either inside or outside the manager's
// own namespace. A forbidden request fails the test.
func listUsedPermissions(t *testing.T, proxies []*launch.Proxy, own bool) permissionSet {
	t.Helper()
	out := permissionSet{}
	for _, proxy := range proxies {
		for _, r := range proxy.Wire.Requests(func(r *wire.Request) bool { return r.Verb != "discover" && r.Code != 0 }) {
			if r.Code == 403 {
				t.Errorf("%s %s/%s in namespace %q is forbidden", r.Verb, r.Group, r.Resource, r.Namespace)
			}
			objectName := "" // Listing or watching a single object needs permission only for that name.
			if r.Verb == "list" || r.Verb == "watch" {
				objectName = r.Name
			}
			if (r.Namespace == system) == own {
				out[permission{verb: r.Verb, resource: withResourceName(resource(r.Group, r.Resource), objectName)}] = true
			}
		}
	}
	return out
}
