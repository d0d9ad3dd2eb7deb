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

// cluster is an API server without nodes: enough for Helm, which waits for nothing here.
type cluster struct {
	client      client.Client
	kubeconfig  string
	kubectlPath string
}

func newCluster(t *testing.T) *cluster {
	t.Helper()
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
	config.WarningHandlerWithContext = rest.NoWarnings{} // That an older definition drops a field is what is tested.
	if c.client, err = client.New(config, client.Options{Scheme: controllers.NewScheme()}); err != nil {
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

// TestStrict has the API server check every field of what the chart renders.
func TestRenderedObjectsPassStrictValidation(t *testing.T) {
	c := newCluster(t)
	for _, name := range []string{namespace, "team-a", "team-b", "20261201"} {
		if err := c.client.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}}); err != nil {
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

// TestUpgradeUpdatesCRDs goes through the life of a release that began
// with older definitions, which lack a field. An API server drops such a field without
// a word, so definitions that an upgrade leaves alone lose data.
func TestUpgradeUpdatesCRDs(t *testing.T) {
	c := newCluster(t)
	older := createOlderChart(t)
	c.helm(t, "install", release, older, "--create-namespace")
	item := wrappers.DraftWorkItem("item", namespace, func(item *v1alpha1.WorkItem) { item.Spec.Assignee = "somebody" })
	c.eventually(t, "the definitions to be served", func(ctx context.Context) bool {
		return c.client.Create(ctx, item.DeepCopy()) == nil
	})
	if got := c.getAssignee(t); got != "" {
		t.Fatalf("the older definitions keep the field, so this test shows nothing: %q", got)
	}

	c.helm(t, "upgrade", release, chartDir)
	c.eventually(t, "the field to be kept after the upgrade", c.isAssigneeStored(t))

	c.helm(t, "rollback", release, "1")
	c.eventually(t, "the older definitions after the rollback", func(ctx context.Context) bool { return !c.isAssigneeStored(t)(ctx) })

	c.helm(t, "upgrade", release, chartDir)
	c.eventually(t, "the field to be kept after the second upgrade", c.isAssigneeStored(t))
	c.helm(t, "upgrade", release, older, "--set", "crds.enabled=false")
	if !c.isAssigneeStored(t)(t.Context()) {
		t.Error("an older chart without its definitions took the field away")
	}

	c.helm(t, "uninstall", release)
	err := c.client.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "workitem-operator"}, &appsv1.Deployment{})
	if !apierrors.IsNotFound(err) {
		t.Errorf("the Deployment is still there: %v", err)
	}
	if got := c.getAssignee(t); got != "somebody" {
		t.Errorf("after the release was uninstalled the item's assignee is %q", got)
	}
	// What was kept is taken over by the next release of that name.
	c.helm(t, "install", release, chartDir)
	if got := c.getAssignee(t); got != "somebody" {
		t.Errorf("after the release was installed again the item's assignee is %q", got)
	}
}

// olderChart is a copy of the chart whose WorkItems have no assignee.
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
				unstructured.RemoveNestedField(version.(map[string]any), "selectableFields") // One of them is the field.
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

// keepsAssignee writes the field and tells whether the API server kept it.
func (c *cluster) isAssigneeStored(t *testing.T) func(ctx context.Context) bool {
	t.Helper()
	return func(ctx context.Context) bool {
		item := &v1alpha1.WorkItem{ObjectMeta: metav1.ObjectMeta{Name: "item", Namespace: namespace}}
		patch := client.RawPatch("application/merge-patch+json", []byte(`{"spec":{"assignee":"somebody"}}`))
		if err := c.client.Patch(ctx, item, patch); err != nil {
			t.Fatal(err)
		}
		return item.Spec.Assignee == "somebody"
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
