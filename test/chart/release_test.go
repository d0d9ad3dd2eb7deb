// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

const (
	startTimeout = 15 * time.Minute
	pollTimeout  = time.Minute
)

// cluster is an API server without nodes. That is sufficient, because Helm runs without --wait.
type cluster struct {
	client      client.Client
	kubeconfig  string
	kubectlPath string
}

// skipIfShort skips a test that starts its own API server.
func skipIfShort(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("make test-chart runs this test without -short")
	}
}

func newCluster(t *testing.T) *cluster {
	t.Helper()
	skipIfShort(t)
	ctx, stop := context.WithTimeout(t.Context(), startTimeout)
	defer stop()
	c := &cluster{kubeconfig: filepath.Join(t.TempDir(), "kubeconfig")}
	plane, err := launch.StartPlane(ctx, launch.PlaneOptions{Kubeconfig: c.kubeconfig, Logf: t.Logf})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := plane.Stop(); err != nil {
			t.Error("stopping the control plane:", err)
		}
	})
	c.kubectlPath = plane.KubectlPath()
	config := plane.Config()
	config.WarningHandlerWithContext = rest.NoWarnings{} // Tests expect an older CRD to prune a field.
	c.client, err = client.New(config, client.Options{Scheme: controllers.NewScheme()})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func (c *cluster) helm(t *testing.T, args ...string) {
	t.Helper()
	if _, err := helm(t, append(args, "--namespace", namespace, "--kubeconfig", c.kubeconfig)...); err != nil {
		t.Fatal(err)
	}
}

// TestRenderedObjectsPassStrictValidation submits every rendered object with strict field validation.
func TestRenderedObjectsPassStrictValidation(t *testing.T) {
	c := newCluster(t)
	for _, name := range []string{namespace, "team-a", "team-b", "20261201"} {
		if err := c.client.Create(t.Context(), &corev1.Namespace{Name: name}); err != nil {
			t.Fatal(err)
		}
	}
	for name, values := range map[string][]string{
		"default":     nil,
		"every value": {"--values", "testdata/every-value.yaml"},
		"numbers":     {"--values", "testdata/numbers.yaml"},
	} {
		t.Run(name, func(t *testing.T) {
			for key, obj := range parseObjects(t, render(t, values...)) {
				if err := c.client.Create(t.Context(), obj, client.DryRunAll, client.FieldValidation(metav1.FieldValidationStrict)); err != nil {
					t.Errorf("%s: %v", key, err)
				}
			}
		})
	}
}

// TestUpgradeUpdatesCRDs follows a release that was installed with older CRDs, which lack a field. The API server
// silently prunes unknown fields, so an upgrade that does not update the CRDs loses data.
func TestUpgradeUpdatesCRDs(t *testing.T) {
	c := newCluster(t)
	older := createOlderChart(t)
	c.helm(t, "install", release, older, "--create-namespace")
	item := wrappers.DraftWorkItem("item", namespace, func(item *v1alpha1.WorkItem) { item.Spec.Assignee = "ada" })
	c.eventually(t, "the CRDs to be served", func(ctx context.Context) bool {
		return c.client.Create(ctx, item.DeepCopy()) == nil
	})
	if got := c.getAssignee(t); got != "" {
		t.Fatalf("the older CRDs must prune the field for this test to be meaningful: %q", got)
	}

	c.helm(t, "upgrade", release, chartDir)
	c.eventually(t, "the field to be stored after the upgrade", c.isAssigneeStored(t))

	c.helm(t, "rollback", release, "1")
	c.eventually(t, "the older CRDs after the rollback", func(ctx context.Context) bool { return !c.isAssigneeStored(t)(ctx) })

	c.helm(t, "upgrade", release, chartDir)
	c.eventually(t, "the field to be stored after the second upgrade", c.isAssigneeStored(t))
	c.helm(t, "upgrade", release, older, "--set", "crds.enabled=false")
	if !c.isAssigneeStored(t)(t.Context()) {
		t.Error("an older chart with crds.enabled=false removed the field")
	}

	c.helm(t, "uninstall", release)
	err := c.client.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "workitem-operator"}, &appsv1.Deployment{})
	if !apierrors.IsNotFound(err) {
		t.Errorf("the Deployment still exists: %v", err)
	}
	if got := c.getAssignee(t); got != "ada" {
		t.Errorf("after the release was uninstalled the item's assignee is %q", got)
	}
	// A new release with the same name adopts the retained CRDs.
	c.helm(t, "install", release, chartDir)
	if got := c.getAssignee(t); got != "ada" {
		t.Errorf("after the release was installed again the item's assignee is %q", got)
	}
}

func TestUninstallKeepsTheDataInTheReleaseNamespace(t *testing.T) {
	c := newCluster(t)
	c.helm(t, "install", release, chartDir, "--create-namespace")
	data := []client.Object{
		wrappers.DraftWorkItem("item", namespace),
		wrappers.DraftProvider("hook", namespace, "https://hooks.example.com"),
		&corev1.Secret{Namespace: namespace, Name: "hook"},
	}
	for _, obj := range data {
		c.eventually(t, "the CRDs to be served", func(ctx context.Context) bool { return c.client.Create(ctx, obj) == nil })
	}

	for range 2 {
		c.helm(t, "uninstall", release, "--ignore-not-found", "--wait")
	}

	for _, obj := range append(data, &corev1.Namespace{Name: namespace}) {
		if err := c.client.Get(t.Context(), client.ObjectKeyFromObject(obj), obj); err != nil || obj.GetDeletionTimestamp() != nil {
			t.Errorf("the %T %s was deleted, want it kept: %v", obj, obj.GetName(), err)
		}
	}
}

// createOlderChart returns a copy of the chart whose WorkItem CRD lacks spec.assignee.
func createOlderChart(t *testing.T) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "chart")
	if err := os.CopyFS(dir, os.DirFS(chartDir)); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, "files", "crds.yaml")
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	var older []byte
	for _, obj := range parseObjects(t, string(content)) {
		if obj.GetName() == "workitems.workitem.dev" {
			versions, _, err := unstructured.NestedSlice(obj.Object, "spec", "versions")
			if err != nil {
				t.Fatal(err)
			}
			for _, version := range versions {
				unstructured.RemoveNestedField(version.(map[string]any), "schema", "openAPIV3Schema", "properties", "spec", "properties", "assignee")
				unstructured.RemoveNestedField(version.(map[string]any), "selectableFields") // They include spec.assignee.
			}
			if err := unstructured.SetNestedSlice(obj.Object, versions, "spec", "versions"); err != nil {
				t.Fatal(err)
			}
		}
		text, err := yaml.Marshal(obj.Object)
		if err != nil {
			t.Fatal(err)
		}
		older = append(append(older, "---\n"...), text...)
	}
	if err := os.WriteFile(path, older, 0o644); err != nil {
		t.Fatal(err)
	}
	return dir
}

func (c *cluster) getAssignee(t *testing.T) string {
	t.Helper()
	var item v1alpha1.WorkItem
	if err := c.client.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "item"}, &item); err != nil {
		t.Fatal(err)
	}
	return item.Spec.Assignee
}

// isAssigneeStored returns a condition that writes spec.assignee and reports whether the API server stored it.
func (c *cluster) isAssigneeStored(t *testing.T) func(ctx context.Context) bool {
	t.Helper()
	return func(ctx context.Context) bool {
		item := &v1alpha1.WorkItem{Name: "item", Namespace: namespace}
		patch := client.RawPatch("application/merge-patch+json", []byte(`{"spec":{"assignee":"ada"}}`))
		if err := c.client.Patch(ctx, item, patch); err != nil {
			t.Fatal(err)
		}
		return item.Spec.Assignee == "ada"
	}
}

func (c *cluster) eventually(t *testing.T, what string, done func(ctx context.Context) bool) {
	t.Helper()
	err := wait.PollUntilContextTimeout(t.Context(), 100*time.Millisecond, pollTimeout, true, func(ctx context.Context) (bool, error) {
		return done(ctx), nil
	})
	if err != nil {
		t.Fatalf("waiting for %s: %v", what, err)
	}
}
