// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// protectionDenial is part of the API server's response to the deletion of a protected object.
const protectionDenial = "deleting it would delete deadlines"

func TestItemsContinueAfterTheManifestIsDeletedTwiceAndAppliedAgain(t *testing.T) {
	t.Parallel()
	i := newInstallation(t, readInstallManifest(t))
	i.awaitProtection()
	manager, _ := i.startControllers()
	ops := i.Provider("ops", deliverytest.Sequence())
	for _, name := range []string{"overdue", "completed"} {
		i.Item(name, wrappers.Notify("ops"))
		i.AwaitReported(name, v1alpha1.NotificationSent, 1)
	}
	i.ChangeItem("completed", func(item *v1alpha1.WorkItem) { item.Spec.State = v1alpha1.StateCompleted })
	i.Provider("paused", deliverytest.Sequence(), wrappers.Suspended)
	i.Item("pending", wrappers.Notify("paused"))
	i.OutboxOf("pending", "paused")
	i.Item("upcoming", wrappers.Notify("ops"), wrappers.DueIn(time.Hour))

	manager.Kill()
	i.deleteManifests()
	i.deleteManifests()
	i.ChangeItem("upcoming", wrappers.DueIn(-time.Minute))
	i.ChangeProvider("paused", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	apply(i.Env, i.manifests)
	i.startControllers()

	for _, name := range []string{"upcoming", "pending", "overdue"} {
		i.AwaitReported(name, v1alpha1.NotificationSent, 1)
	}
	i.EventuallyItem("completed", "it is completed", framework.Soon, func(item *v1alpha1.WorkItem) bool {
		return item.Status.Phase == v1alpha1.PhaseCompleted
	})
	if outboxes := i.Outboxes(); len(outboxes) != 4 {
		t.Errorf("got %d outboxes, want one for each of the 4 items", len(outboxes))
	}
	if calls := ops.Calls(); len(calls) != 3 {
		t.Errorf("got %d requests, want one for each of the provider's 3 items", len(calls))
	}
	i.deleteManifests()
}

func TestDeletingAnOverlayKeepsTheData(t *testing.T) {
	t.Parallel()
	const renamed = "namespace: default\nnamePrefix: acme-\nresources: [../workitem-operator/config/split]\n"
	for name, kustomization := range map[string]string{
		"namespaced":                    "resources: [../workitem-operator/config/namespaced]\n",
		"renamed in its own namespace":  strings.Replace(renamed, "default", "platform", 1),
		"renamed in a shared namespace": renamed + "components: [../workitem-operator/config/existing-namespace]\n",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			i := newInstallation(t, buildOverlay(t, kustomization, nil))
			i.awaitProtection()
			i.deleteManifests()
			i.deleteManifests()
			i.RemoveNamespace(i.Namespace) // Other namespaces are not protected.
		})
	}
}

func TestUndeployKeepsTheDataAndUninstallLeavesNothing(t *testing.T) {
	t.Parallel()
	i := newInstallation(t, readInstallManifest(t))
	i.awaitProtection()
	i.finalizeNamespaceWhenDeleted()
	shell := newShell(i.Env)
	for range 2 {
		shell.run("make -C " + root(t) + " undeploy")
		i.checkOnlyDataIsLeft()
	}

	for range 2 {
		shell.run("make -C " + root(t) + " uninstall")
		i.checkNothingIsLeft()
	}

	// Helm and the component existing-namespace use a namespace that other workloads may share.
	i.Create(&corev1.Namespace{Name: system})
	shell.run("make -C " + root(t) + " uninstall")
	if got := shell.run("kubectl get namespace " + system + " -o jsonpath={.status.phase}"); got != string(corev1.NamespaceActive) {
		t.Errorf("a namespace that the manifest did not create is %s, want it kept", got)
	}
}

func TestUninstallingAsDocumented(t *testing.T) {
	t.Parallel()
	i := newInstallation(t, readInstallManifest(t))
	i.awaitProtection()
	i.finalizeNamespaceWhenDeleted()
	shell := newShell(i.Env)
	shell.run("ln -s '" + root(t) + "/dist' dist")
	page := readPage(t, "operations/install.md")
	shell.follow(page, "Uninstalling")
	i.checkOnlyDataIsLeft()

	i.deleteManifests()
	shell.follow(page, "Deletion protection")
	if out := shell.run("kubectl apply --server-side --force-conflicts -f dist/install.yaml"); strings.Contains(out, "Warning:") {
		t.Errorf("applying the manifest printed a warning, want none:\n%s", out)
	}

	shell.follow(page, "Deleting all data")
	i.checkNothingIsLeft()
}

// awaitProtection waits until the API server has loaded the policy.
func (i *installation) awaitProtection() {
	i.T.Helper()
	i.Eventually("the CRDs are protected", framework.Soon, func() error {
		out, err := i.Kubectl("", "delete", "--dry-run=server", "crd", "workitems.workitem.dev")
		if !strings.Contains(out, protectionDenial) {
			return errors.Join(fmt.Errorf("want a denial, got: %s", out), err)
		}
		return nil
	})
}

// deleteManifests deletes the whole installation without a label selector. The timeout reveals a wait for a finalizer.
func (i *installation) deleteManifests() {
	i.T.Helper()
	out, _ := i.Kubectl(i.manifests, "delete", "--timeout=1m", "-f", "-") // The denials make it fail.
	if !strings.Contains(out, protectionDenial) || strings.Contains(out, "timed out") {
		i.T.Fatalf("want denials and no wait, got:\n%s", out)
	}
	i.checkOnlyDataIsLeft()
}

// checkOnlyDataIsLeft checks that the CRDs, the namespace and their protection are all that remains of the manifests, and that
// the data is not being deleted.
func (i *installation) checkOnlyDataIsLeft() {
	i.T.Helper()
	var want []string
	for _, crd := range decodeAll[apiextensionsv1.CustomResourceDefinition](i.T, i.manifests, crdKind) {
		want = append(want, crdKind+"/"+crd.Name)
	}
	for _, namespace := range decodeAll[corev1.Namespace](i.T, i.manifests, "Namespace") {
		want = append(want, "Namespace/"+namespace.Name)
	}
	want = append(want, "ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding")
	slices.Sort(want)
	if left := i.listInstalled(); !slices.Equal(left, want) {
		i.T.Fatalf("uninstalling left %v, want %v", left, want)
	}
}

func (i *installation) checkNothingIsLeft() {
	i.T.Helper()
	if left := i.listInstalled(); len(left) > 0 {
		i.T.Fatalf("%v are left, want nothing", left)
	}
}

// listInstalled returns the objects of the manifests that exist, sorted, as KIND/NAME and any deletion time. The objects of the
// protection have only their kind, because overlays rename them and they work while they are being deleted.
func (i *installation) listInstalled() []string {
	i.T.Helper()
	const template = `{{range .items}}{{.kind}}/{{.metadata.name}}{{with .metadata.deletionTimestamp}}@{{.}}{{end}} {{end}}`
	out, err := i.Kubectl(i.manifests, "get", "--ignore-not-found", "-f", "-", "-o", "go-template="+template)
	if err != nil {
		i.T.Fatalf("listing the installed objects: %v\n%s", err, out)
	}
	var objects []string
	for object := range strings.FieldsSeq(out) {
		if kind, name, _ := strings.Cut(object, "/"); strings.Contains(name, "workitem-operator-protection") {
			object = kind
		}
		objects = append(objects, object)
	}
	slices.Sort(objects)
	return objects
}

// finalizeNamespaceWhenDeleted stands in for the namespace controller, for which kubectl waits.
func (i *installation) finalizeNamespaceWhenDeleted() {
	var running sync.WaitGroup
	i.T.Cleanup(running.Wait)
	running.Go(func() {
		wait.UntilWithContext(i.T.Context(), func(ctx context.Context) {
			namespace := &corev1.Namespace{}
			err := i.Client.Get(ctx, client.ObjectKey{Name: i.managerNamespace}, namespace)
			if err != nil || namespace.DeletionTimestamp == nil {
				return
			}
			namespace.Spec.Finalizers = nil
			_ = i.Client.SubResource("finalize").Update(ctx, namespace) // The next round tries again.
		}, 100*time.Millisecond)
	})
}
