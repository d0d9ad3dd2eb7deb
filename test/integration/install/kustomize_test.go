// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// buildOverlay builds a user's kustomization with additional files. It can refer to this repository as
// ../workitem-operator.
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

// TestKustomizeNamespaceOverrideWorks installs the manager in the namespace of an overlay and sends a notification.
// The admission policies must still deny all other users.
func TestKustomizeNamespaceOverrideWorks(t *testing.T) {
	t.Parallel()
	for name, kustomization := range map[string]string{
		"one Deployment":          "namespace: platform\nresources: [../workitem-operator/config/default]\n",
		"two renamed Deployments": "namespace: platform\nnamePrefix: acme-\nnameSuffix: -eu\nresources: [../workitem-operator/config/split]\n",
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

// awaitPolicies waits until only the manager may write a status.
func (i *installation) awaitPolicies() {
	i.T.Helper()
	probe, generation := i.Item("probe"), 0
	i.Eventually("the policies are enforced", framework.Soon, func() error {
		generation++ // An administrator may write the first status, as in a restore, but may not change it.
		err := patchStatus(probe, fmt.Sprintf(`{"status":{"observedGeneration":%d}}`, generation))(i.T.Context(), i.As("root", masters))
		if err == nil {
			return errors.New("an administrator wrote a status")
		}
		return nil
	})
}

// checkPoliciesDenyOthers attempts the writes that the admission policies must deny. Any namespace administrator can
// create a ServiceAccount with the manager's name and full permissions in that namespace.
func (i *installation) checkPoliciesDenyOthers() {
	i.T.Helper()
	const name = "workitem-operator"
	i.Create(&corev1.ServiceAccount{Namespace: i.Namespace, Name: name})
	i.Allow(name, rbacv1.PolicyRule{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"*"}})
	account := i.deployments[0].Spec.Template.Spec.ServiceAccountName
	operator := i.As("system:serviceaccount:"+i.managerNamespace+":"+account, masters) // Any denial must come from admission, not RBAC.
	item := i.GetItem("due")
	runAttempts(i.T, []attempt{
		{"a status by an administrator", i.As("root", masters), patchStatus(item, `{"status":{"phase":"Completed"}}`), "only the WorkItem operator"},
		{"a status by a same-named account", i.As("system:serviceaccount:" + i.Namespace + ":" + name), patchStatus(item, `{"status":{"phase":"Completed"}}`), "only the WorkItem operator"},
		{"the election Lease", operator, create(newLease(i.managerNamespace, "0a1b2c3d.workitem-operator.workitem.dev")), ""},
		{"the election Lease elsewhere", operator, create(newLease(i.Namespace, "workitem-operator.workitem.dev")), "can only write its leader election Lease"},
		{"a Lease without an owner", operator, create(newLease(i.Namespace, "stray")), "can only write its leader election Lease"},
	})
}

// TestSharedNamespaceIsNotModified builds the overlay for an existing, shared namespace. Neither installing nor
// uninstalling may modify that namespace.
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
