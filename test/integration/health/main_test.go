// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package health tests against a real API server how generic tools interpret the operator's objects: kstatus, Flux,
// Argo CD, kubectl wait, and Event consumers.
package health

import (
	"os"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
)

func TestMain(m *testing.M) {
	os.Exit(framework.Main(m)) //nolint:forbidigo // TestMain is the main of the test binary.
}

// getUnstructured reads an object without its Go type, as generic tools do.
func getUnstructured(env *framework.Env, kind, name string) *unstructured.Unstructured {
	env.T.Helper()
	obj := &unstructured.Unstructured{}
	obj.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(kind))
	if err := env.Client.Get(env.T.Context(), client.ObjectKey{Namespace: env.Namespace, Name: name}, obj); err != nil {
		env.T.Fatalf("reading %s %s: %v", kind, name, err)
	}
	return obj
}
