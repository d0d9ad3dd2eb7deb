// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package install

import (
	"errors"
	"syscall"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wire"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestTerminatingNamespaceIsNotAnError lets an item become overdue and resumes a provider in a terminating namespace,
// where nothing can be created. It then deletes the objects, as the namespace controller would.
func TestTerminatingNamespaceIsNotAnError(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	manager, proxy := startInstalledManager(env)
	env.Provider("ops", deliverytest.Sequence())
	env.Provider("later", deliverytest.Sequence(), func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = true })
	env.Item("due", wrappers.Notify("ops"), wrappers.DueIn(time.Hour))
	env.Item("waiting", wrappers.Notify("later"))
	env.EventuallyItem("waiting", "its outbox exists", framework.Soon, func(it *v1alpha1.WorkItem) bool {
		return len(it.Status.Notifications) == 1 && len(env.Outboxes()) == 1
	})

	if err := env.Client.Delete(t.Context(), &corev1.Namespace{Name: env.Namespace}); err != nil {
		t.Fatal(err)
	}
	env.ChangeItem("due", func(it *v1alpha1.WorkItem) { it.Spec.DueTime = wrappers.DueTime(time.Now().Add(-time.Minute)) })
	env.ChangeProvider("later", func(p *v1alpha1.NotificationProvider) { p.Spec.Suspend = false })
	for _, resource := range []string{"notificationoutboxes", "leases", "events"} {
		denied := wire.Is("create", resource).And(func(r *wire.Request) bool { return r.Code == 403 })
		env.Await("a denied create request for "+resource, proxy.Wire.WaitFor(env.Within(framework.Later), 1, denied))
	}

	for _, kind := range []client.Object{&v1alpha1.WorkItem{}, &v1alpha1.NotificationOutbox{}, &v1alpha1.NotificationProvider{}} {
		if err := env.Client.DeleteAllOf(t.Context(), kind, client.InNamespace(env.Namespace)); err != nil {
			t.Fatal(err)
		}
	}
	env.Eventually("the items are deleted", framework.Soon, func() error {
		if len(env.Items()) > 0 {
			return errors.New("they still exist")
		}
		return nil
	})
	manager.Signal(syscall.SIGTERM)
	if err := manager.Wait(framework.Later); err != nil {
		t.Error("the manager exited with", err)
	}
	for _, line := range manager.ErrorLog() {
		t.Errorf("the manager logged an error: %s", line)
	}
}
