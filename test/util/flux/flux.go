// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package flux applies manifests and checks their health with the libraries and options of Flux's kustomize-controller.
package flux

import (
	"strings"
	"testing"
	"time"

	"github.com/fluxcd/cli-utils/pkg/kstatus/polling"
	"github.com/fluxcd/cli-utils/pkg/kstatus/polling/engine"
	"github.com/fluxcd/cli-utils/pkg/kstatus/status"
	"github.com/fluxcd/pkg/apis/kustomize"
	"github.com/fluxcd/pkg/runtime/cel"
	"github.com/fluxcd/pkg/ssa"
	"github.com/fluxcd/pkg/ssa/normalize"
	ssautils "github.com/fluxcd/pkg/ssa/utils"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// FieldManager is the field manager of kustomize-controller.
	FieldManager = "kustomize-controller"

	group        = "kustomize.toolkit.fluxcd.io"
	pollInterval = 100 * time.Millisecond
	// waitTimeout allows for a busy machine.
	waitTimeout = 2 * time.Minute
)

// Kustomization stands for a Flux Kustomization whose manifests are already built. A sync does not prune.
type Kustomization struct {
	// Client connects to the cluster.
	Client client.Client
	// TargetNamespace is spec.targetNamespace. If it is empty, objects keep their own namespaces.
	TargetNamespace string
	// HealthCheckExprs is spec.healthCheckExprs.
	HealthCheckExprs []kustomize.CustomHealthCheck
}

// Sync applies the YAML or JSON documents once, and fails the test on an error.
func (k Kustomization) Sync(t *testing.T, manifests string) *ssa.ChangeSet {
	t.Helper()
	objects, err := ssautils.ReadObjects(strings.NewReader(manifests))
	if err != nil || len(objects) == 0 {
		t.Fatalf("Flux read %d objects: %v", len(objects), err)
	}
	if err := normalize.UnstructuredList(objects); err != nil {
		t.Fatal("normalizing the manifests:", err)
	}
	for _, obj := range objects {
		// A kind is unknown if its CRD is part of the same sync.
		if namespaced, err := k.Client.IsObjectNamespaced(obj); k.TargetNamespace != "" && (namespaced || err != nil) {
			obj.SetNamespace(k.TargetNamespace)
		}
	}
	manager := k.newManager(t)
	manager.SetOwnerLabels(objects, "apps", "flux-system")
	changes, err := manager.ApplyAllStaged(t.Context(), objects, newApplyOptions())
	if err != nil {
		t.Fatal("syncing with Flux:", err)
	}
	return changes
}

// Prune deletes the objects of an earlier sync, as Flux does when they leave Git or the Kustomization is deleted.
func (k Kustomization) Prune(t *testing.T, applied *ssa.ChangeSet) *ssa.ChangeSet {
	t.Helper()
	var objects []*unstructured.Unstructured
	for _, entry := range applied.Entries {
		obj := &unstructured.Unstructured{}
		obj.SetGroupVersionKind(entry.ObjMetadata.GroupKind.WithVersion(entry.GroupVersion))
		obj.SetNamespace(entry.ObjMetadata.Namespace)
		obj.SetName(entry.ObjMetadata.Name)
		objects = append(objects, obj)
	}
	manager := k.newManager(t)
	changes, err := manager.DeleteAll(t.Context(), objects, ssa.DeleteOptions{
		PropagationPolicy: metav1.DeletePropagationBackground,
		Inclusions:        manager.GetOwnerLabels("apps", "flux-system"),
		Exclusions:        map[string]string{group + "/prune": "disabled", group + "/reconcile": "disabled"},
	})
	if err != nil {
		t.Fatal("pruning with Flux:", err)
	}
	return changes
}

// Wait runs the health checks of spec.wait on the result of a sync. It returns as soon as an object has failed.
func (k Kustomization) Wait(t *testing.T, changes *ssa.ChangeSet) error {
	t.Helper()
	options := ssa.WaitOptions{Interval: pollInterval, Timeout: waitTimeout, FailFast: true}
	return k.newManager(t).WaitForSetWithContext(t.Context(), changes.ToObjMetadataSet(), options)
}

// Health returns the result of one health check on an object.
func (k Kustomization) Health(t *testing.T, obj *unstructured.Unstructured) status.Status {
	t.Helper()
	if reader := k.newStatusReader(t); reader.Supports(obj.GroupVersionKind().GroupKind()) {
		result, err := reader.ReadStatusForObject(t.Context(), nil, obj)
		if err != nil {
			t.Fatal("evaluating healthCheckExprs:", err)
		}
		if result.Error != nil {
			t.Log("evaluating healthCheckExprs:", result.Error)
		}
		return result.Status
	}
	result, err := status.Compute(obj)
	if err != nil {
		t.Fatal("computing the kstatus status:", err)
	}
	return result.Status
}

func (k Kustomization) newManager(t *testing.T) *ssa.ResourceManager {
	t.Helper()
	poller := polling.NewStatusPoller(k.Client, k.Client.RESTMapper(), polling.Options{
		CustomStatusReaders: []engine.StatusReader{k.newStatusReader(t)},
	})
	return ssa.NewResourceManager(k.Client, poller, ssa.Owner{Field: FieldManager, Group: group})
}

func (k Kustomization) newStatusReader(t *testing.T) engine.StatusReader {
	t.Helper()
	newReader, err := cel.NewStatusReader(k.HealthCheckExprs)
	if err != nil {
		t.Fatal("parsing healthCheckExprs:", err)
	}
	return newReader(k.Client.RESTMapper())
}

// newApplyOptions returns the options with which kustomize-controller reverts manual changes. The library matches the
// names of field managers by prefix, so "kubectl" includes "kubectl-patch".
func newApplyOptions() ssa.ApplyOptions {
	options := ssa.DefaultApplyOptions()
	options.WaitInterval, options.WaitTimeout = pollInterval, waitTimeout
	options.ExclusionSelector = map[string]string{group + "/reconcile": "disabled", group + "/ssa": "Ignore"}
	options.IfNotPresentSelector = map[string]string{group + "/ssa": "IfNotPresent"}
	options.Cleanup.Exclusions = map[string]string{group + "/ssa": "Merge"}
	options.Cleanup.Annotations = []string{corev1.LastAppliedConfigAnnotation}
	options.Cleanup.FieldManagers = []ssa.FieldManager{{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationApply}}
	for _, name := range []string{"kubectl", "before-first-apply", FieldManager} {
		options.Cleanup.FieldManagers = append(options.Cleanup.FieldManagers,
			ssa.FieldManager{Name: name, OperationType: metav1.ManagedFieldsOperationUpdate})
	}
	return options
}
