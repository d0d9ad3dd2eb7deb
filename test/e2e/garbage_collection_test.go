// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"fmt"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestGarbageCollection checks that deleting an item also deletes its outbox and Lease.
func TestGarbageCollection(t *testing.T) {
	w := newWorld(t, 2, 0)
	w.createItems(2, w.began)
	w.finish("item deleted: outbox and Lease are garbage-collected")
	gone, kept := w.OutboxOf("item-0", provider).Name, w.OutboxOf("item-1", provider).Name
	if err := w.Client.Delete(t.Context(), w.GetItem("item-0")); err != nil {
		t.Fatal(err)
	}
	for _, obj := range []client.Object{&v1alpha1.NotificationOutbox{}, &coordinationv1.Lease{}} {
		w.awaitDeleted(obj, client.ObjectKey{Namespace: w.Namespace, Name: gone}, framework.Later)
	}
	w.GetOutbox(kept)
	w.GetLease(kept)
}

// TestNamespaceDeletion deletes a namespace with items and outboxes in every stage, then one that also contains the manager.
func TestNamespaceDeletion(t *testing.T) {
	w := newWorld(t, 2, 0)
	w.createItems(10, w.began)
	w.endpoint.await(10)
	w.endpoint.hold()
	for n := range 10 {
		w.createItem(fmt.Sprintf("held-%d", n), time.Now())
		w.createItem(fmt.Sprintf("open-%d", n), time.Now().Add(time.Hour))
	}
	w.endpoint.await(20)
	w.deleteNamespace(w.Namespace, "namespace deleted during delivery")
	w.endpoint.release()

	inside := *w.Env
	inside.Namespace = system
	p := w.NewProvider(provider)
	p.Namespace, p.Spec.Webhook.URL = system, w.endpoint.url()
	inside.Create(p)
	for n := range 10 {
		inside.Item(fmt.Sprintf("item-%d", n), wrappers.Notify(provider))
	}
	inside.AwaitReported("item-0", v1alpha1.NotificationSent, 1)
	if err := w.Client.Delete(t.Context(), &corev1.Namespace{Name: system}); !apierrors.IsForbidden(err) {
		t.Fatalf("got %v, want the policy to keep the operator's namespace", err)
	}
	kubectl(t, "", "label", "namespace", system, "workitem.dev/protected-")
	w.deleteNamespace(system, "namespace with items and the manager deleted")
}

// deleteNamespace deletes a namespace and waits up to a minute for it to disappear.
func (w *world) deleteNamespace(name, scenario string) {
	w.T.Helper()
	began := time.Now()
	ns := &corev1.Namespace{Name: name}
	if err := w.Client.Delete(w.T.Context(), ns); err != nil {
		w.T.Fatal(err)
	}
	w.awaitDeleted(ns, client.ObjectKeyFromObject(ns), time.Minute)
	results.add(timedResult(began, scenario))
}

// awaitDeleted waits until an object no longer exists.
func (w *world) awaitDeleted(obj client.Object, key client.ObjectKey, limit time.Duration) {
	w.T.Helper()
	w.Eventually(fmt.Sprintf("deletion of %T %s", obj, key.Name), limit, func() error {
		err := w.Client.Get(w.T.Context(), key, obj)
		if err == nil {
			return fmt.Errorf("still exists: %v", obj)
		}
		return client.IgnoreNotFound(err)
	})
}
