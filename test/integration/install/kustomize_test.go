// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// buildOverlay is what kustomize makes of a kustomization of a user, with the files beside
// it. This repository is checked out as ../workitem-operator.
func buildOverlay(t *testing.T, kustomization string, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	checkout, err := filepath.Rel(dir, root(t))
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]string{"kustomization.yaml": strings.ReplaceAll(kustomization, "../workitem-operator", checkout)}
	maps.Copy(all, files)
	for name, content := range all {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return build(t, dir)
}

// TestANamespaceGivenByKustomizeWorks installs the manager where an overlay says, and
// has it notify somebody there. The policies still keep everybody else away.
func TestKustomizeNamespaceOverrideWorks(t *testing.T) {
	t.Parallel()
	for name, kustomization := range map[string]string{
		"one Deployment":                 "namespace: platform\nresources: [../workitem-operator/config/default]\n",
		"two Deployments of other names": "namespace: platform\nnamePrefix: acme-\nnameSuffix: -eu\nresources: [../workitem-operator/config/split]\n",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			i := newInstallation(t, buildOverlay(t, kustomization, nil))
			if i.managerNamespace != "platform" {
				t.Fatalf("the Deployment is in %s", i.managerNamespace)
			}
			i.awaitPolicies()
			i.startControllers()
			i.Provider("ops", deliverytest.Sequence())
			i.Item("due", wrappers.Notify("ops"))
			i.AwaitReported("due", v1alpha1.NotificationSent, 1)
			i.checkPoliciesDenyOthers()
		})
	}
}

// awaitPolicies returns when nobody but the manager may write a status any more.
func (i *installation) awaitPolicies() {
	i.T.Helper()
	probe := i.Item("probe")
	i.Eventually("the policies are in force", framework.Soon, func() error {
		err := patchStatus(probe, `{"status":{"phase":"Completed"}}`)(i.T.Context(), i.As("root", masters))
		if err == nil {
			return errors.New("an administrator wrote a status")
		}
		return nil
	})
}

// keepsOthersAway tries what the policies are for. A ServiceAccount with the manager's name
// and all rights in a namespace is what somebody can make who rules over that namespace.
func (i *installation) checkPoliciesDenyOthers() {
	i.T.Helper()
	const name = "workitem-operator"
	i.Create(&corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: i.Namespace, Name: name}})
	i.Allow(name, rbacv1.PolicyRule{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"*"}})
	account := i.deployments[0].Spec.Template.Spec.ServiceAccountName
	operator := i.As("system:serviceaccount:"+i.managerNamespace+":"+account, masters) // RBAC shall not be what refuses.
	item := i.GetItem("due")
	runAttempts(i.T, []attempt{
		{"a status by an administrator", i.As("root", masters), patchStatus(item, `{"status":{"phase":"Completed"}}`), "only the WorkItem operator"},
		{"a status by a namesake", i.As("system:serviceaccount:" + i.Namespace + ":" + name), patchStatus(item, `{"status":{"phase":"Completed"}}`), "only the WorkItem operator"},
		{"the election", operator, create(newLease(i.managerNamespace, "0a1b2c3d.workitem-operator.workitem.dev")), ""},
		{"the election elsewhere", operator, create(newLease(i.Namespace, "workitem-operator.workitem.dev")), "writes only its election's Lease"},
		{"a Lease of nobody", operator, create(newLease(i.Namespace, "stray")), "writes only its election's Lease"},
	})
}

// TestSharedNamespaceIsNotModified builds the overlay for a namespace that the operator
// shares: neither an installation nor its end may touch it.
func TestSharedNamespaceIsNotModified(t *testing.T) {
	t.Parallel()
	manifests := buildOverlay(t, `
namespace: platform
resources: [../workitem-operator/config/default]
components: [../workitem-operator/config/existing-namespace]
`, nil)
	if namespaces := decodeAll[corev1.Namespace](t, manifests, "Namespace"); len(namespaces) > 0 {
		t.Errorf("the overlay has the namespace %s", namespaces[0].Name)
	}
}
