// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/controllers"
	"github.com/workitem-operator/workitem-operator/internal/options"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

var allInstallations struct {
	setup     framework.SharedSetup
	manifests map[string]string
}

// buildAllInstallations returns the manifests of every installation variant.
func buildAllInstallations(t *testing.T) map[string]string {
	t.Helper()
	allInstallations.setup.Do(func() {
		allInstallations.manifests = map[string]string{
			"dist/install.yaml":              readInstallManifest(t),
			"config/namespaced":              build(t, "config/namespaced"),
			"config/split":                   build(t, "config/split"),
			"docs/operations/customizing.md": buildDocumentedOverlay(t),
			"docs/guides/answer-links.md":    buildActionPageOverlay(t),
		}
	})
	return allInstallations.manifests
}

// buildActionPageOverlay builds an installation with the additions from docs/guides/answer-links.md.
func buildActionPageOverlay(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root(t), "docs", "guides", "answer-links.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, after, _ := strings.Cut(string(text), "```yaml\n")
	more, _, found := strings.Cut(after, "```")
	if !found {
		t.Fatal("docs/guides/answer-links.md has no overlay")
	}
	return buildOverlay(t, "resources: [../workitem-operator/config/default]\n"+strings.ReplaceAll(more, "\n   ", "\n")[3:], nil)
}

// buildDocumentedOverlay builds the first overlay in docs/operations/customizing.md, which has every component.
func buildDocumentedOverlay(t *testing.T) string {
	t.Helper()
	return buildOverlay(t, readDocumentedBlock(t, "## Customizing with Kustomize"), nil)
}

// TestManifestsAreAcceptedAndPodsAdmitted applies every manifest with strict field
// validation, and creates a pod of every Deployment in the namespace of the manifests, which
// enforces the Pod Security Standard restricted.
//
//nolint:tparallel // The variants replace each other on one API server.
func TestManifestsAreAcceptedAndPodsAdmitted(t *testing.T) {
	t.Parallel()
	plane := framework.NewPlane(t)
	for name, manifests := range buildAllInstallations(t) {
		t.Run(name, func(t *testing.T) {
			env := plane.New(t)
			apply(env, strings.ReplaceAll(manifests, "team-a", env.Namespace))
			deployments := decodeAll[appsv1.Deployment](t, manifests, "Deployment")
			if len(deployments) == 0 {
				t.Fatal("there is no Deployment")
			}
			for i := range deployments {
				d := &deployments[i]
				pod := &corev1.Pod{ObjectMeta: d.Spec.Template.ObjectMeta, Spec: d.Spec.Template.Spec}
				pod.Namespace, pod.GenerateName = d.Namespace, d.Name+"-"
				if err := env.Client.Create(t.Context(), pod.DeepCopy(), client.DryRunAll); err != nil {
					t.Errorf("a pod of %s is denied: %v", d.Name, err)
				}
				pod.Spec.Containers[0].SecurityContext.AllowPrivilegeEscalation = new(true)
				if err := env.Client.Create(t.Context(), pod, client.DryRunAll); !apierrors.IsForbidden(err) {
					t.Errorf("creating an unrestricted pod of %s returned %v: the profile is not enforced", d.Name, err)
				}
				checkGracePeriod(t, d)
			}
			checkNoWildcard(t, manifests)
		})
	}
}

// checkGracePeriod fails the test if the kubelet would kill a manager that is still recording outcomes.
func checkGracePeriod(t *testing.T, d *appsv1.Deployment) {
	t.Helper()
	container := &d.Spec.Template.Spec.Containers[0]
	needed := controllers.StopTimeout(parseFlags(t, container.Args)).Seconds()
	if container.Lifecycle != nil {
		needed += float64(container.Lifecycle.PreStop.Sleep.Seconds)
	}
	if given := ptr.Deref(d.Spec.Template.Spec.TerminationGracePeriodSeconds, 30); float64(given) <= needed {
		t.Errorf("%s has %d s to stop and needs %.0f s", d.Name, given, needed)
	}
}

// checkNoWildcard fails the test if a role has a wildcard, or any verb other than get on Secrets.
func checkNoWildcard(t *testing.T, manifests string) {
	t.Helper()
	var rules []rbacv1.PolicyRule
	for _, role := range decodeAll[rbacv1.ClusterRole](t, manifests, "ClusterRole") {
		rules = append(rules, role.Rules...)
	}
	for _, role := range decodeAll[rbacv1.Role](t, manifests, "Role") {
		rules = append(rules, role.Rules...)
	}
	for _, rule := range rules {
		for _, names := range [][]string{rule.Verbs, rule.APIGroups, rule.Resources, rule.NonResourceURLs} {
			if slices.ContainsFunc(names, func(name string) bool { return strings.Contains(name, "*") }) {
				t.Errorf("a rule has a wildcard: %v", rule)
			}
		}
		if slices.Contains(rule.Resources, "secrets") && !slices.Equal(rule.Verbs, []string{"get"}) {
			t.Errorf("a rule grants more than get on Secrets: %v", rule)
		}
	}
}

// parseFlags parses and validates arguments like the manager does.
func parseFlags(t *testing.T, args []string) options.Options {
	t.Helper()
	var o options.Options
	set := flag.NewFlagSet(t.Name(), flag.ContinueOnError)
	o.Bind(set)
	for i, arg := range args {
		args[i] = strings.ReplaceAll(arg, "$(ANSWER_URL)", "https://workitems.example.com") // As the kubelet does.
	}
	if err := set.Parse(args); err != nil {
		t.Fatal(err)
	}
	if err := o.Validate(); err != nil {
		t.Fatal(err)
	}
	return o
}

// TestUserRolesAggregateToTheBuiltInRoles compares the labels of the user-facing roles with the aggregation rules of
// the built-in roles.
func TestUserRolesAggregateToTheBuiltInRoles(t *testing.T) {
	env := framework.New(t)
	for _, role := range decodeAll[rbacv1.ClusterRole](t, readInstallManifest(t), "ClusterRole") {
		builtIn, joins := map[string]string{"workitem-viewer": "view", "workitem-editor": "edit", "workitem-admin": "admin"}[role.Name]
		if !joins {
			continue
		}
		var target rbacv1.ClusterRole
		if err := env.Client.Get(t.Context(), client.ObjectKey{Name: builtIn}, &target); err != nil {
			t.Fatal(err)
		}
		if target.AggregationRule == nil || !slices.ContainsFunc(target.AggregationRule.ClusterRoleSelectors, func(s metav1.LabelSelector) bool {
			selector, err := metav1.LabelSelectorAsSelector(&s)
			return err == nil && selector.Matches(labels.Set(role.Labels))
		}) {
			t.Errorf("%s does not aggregate to %s", role.Name, builtIn)
		}
	}
}
