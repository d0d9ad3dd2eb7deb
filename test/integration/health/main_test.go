// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package health proves, on a real API server, what tools make of the operator's objects
// that know nothing of it: kstatus, by which Flux and others judge whether an object is
// healthy, kubectl wait, and whoever reads Events.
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

// read reads an object as tools do: without its Go type.
func read(env *framework.Env, kind, name string) *unstructured.Unstructured {
	env.T.Helper()
	obj := &unstructured.Unstructured{}
	obj.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(kind))
	if err := env.Client.Get(env.T.Context(), client.ObjectKey{Namespace: env.Namespace, Name: name}, obj); err != nil {
		env.T.Fatalf("reading %s %s: %v", kind, name, err)
	}
	return obj
}
