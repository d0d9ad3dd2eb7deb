// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package framework

import (
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// RemoveNamespace deletes a namespace and removes its finalizer, because no namespace controller runs. Its objects stay.
func (e *Env) RemoveNamespace(name string) {
	e.T.Helper()
	ctx := e.T.Context()
	namespace := &corev1.Namespace{Name: name}
	e.Await("deleting a namespace", e.Client.Delete(ctx, namespace))
	e.Await("reading a namespace", e.Client.Get(ctx, client.ObjectKey{Name: name}, namespace))
	namespace.Spec.Finalizers = nil
	e.Await("finalizing a namespace", e.Client.SubResource("finalize").Update(ctx, namespace))
}
