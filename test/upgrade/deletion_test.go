// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestUpgradeResolvesNoOpenIncident opens an incident with the second release. The upgrade must add a dormant
// resolve without sending anything.
func TestUpgradeResolvesNoOpenIncident(t *testing.T) {
	t.Parallel()
	binary := buildManager(t, secondRelease)
	env := framework.New(t)
	pager := createPager(env)
	released := env.StartProcessWith(launch.Options{Name: "released", Binary: binary})
	env.Item("renew", wrappers.Notify("pager"))
	env.AwaitReported("renew", v1alpha1.NotificationSent, 1)
	released.Kill()

	env.StartProcessWith(launch.Options{Name: "current"})
	env.Eventually("the incident has a dormant resolve with its receipt", framework.Soon, func() error {
		all := env.Outboxes()
		if !slices.ContainsFunc(all, func(ob v1alpha1.NotificationOutbox) bool { return outbox.IsDormant(&ob) && ob.Status.Receipt != "" }) {
			return fmt.Errorf("none of %d outboxes is", len(all))
		}
		return nil
	})
	if opened, resolved := countIncidents(t, pager); len(pager.Calls()) != 1 {
		t.Errorf("opened %v and resolved %v, want only the trigger", opened, resolved)
	}
}

// After a repeat has replaced an acknowledged incident, the previous release must leave the new one open while the item is
// overdue, and resolve it when the item is completed.
func TestRollbackKeepsAndThenResolvesAReplacementIncident(t *testing.T) {
	t.Parallel()
	binary := buildManager(t, previousRelease)
	env := framework.New(t)
	pager := createPager(env)
	current := env.StartProcessWith(launch.Options{Name: "current"})
	env.Item("renew", wrappers.Notify("pager"))
	env.AwaitReported("renew", v1alpha1.NotificationSent, 1)
	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) { it.Spec.Acknowledgement = &v1alpha1.Acknowledgement{Occurrence: 1} })
	env.AwaitReported("renew", v1alpha1.NotificationSent, 2)
	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) { it.Spec.Acknowledgement = nil })
	env.AwaitReported("renew", v1alpha1.NotificationSent, 4)
	current.Kill()

	env.StartProcessWith(launch.Options{Name: "rolled-back", Binary: binary})
	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) { it.Spec.Description = "edited after the rollback" })
	item := env.EventuallyItem("renew", "is reconciled by the release", framework.Later, func(it *v1alpha1.WorkItem) bool {
		return it.Status.ObservedGeneration == it.Generation
	})
	if intents, calls := len(item.Status.Notifications), len(pager.Calls()); intents != 4 || calls != 4 {
		t.Fatalf("%d notifications and %d requests after the rollback, want the 4 from before it", intents, calls)
	}

	env.ChangeItem("renew", func(it *v1alpha1.WorkItem) { it.Spec.State = v1alpha1.StateCompleted })
	env.AwaitReported("renew", v1alpha1.NotificationSent, 5)
	if opened, resolved := countIncidents(t, pager); len(opened) != 2 || !maps.Equal(opened, resolved) {
		t.Errorf("opened %v and resolved %v, want two incidents that are each resolved once", opened, resolved)
	}
}

// createPager creates a PagerDuty provider named "pager", and returns its endpoint.
func createPager(env *framework.Env) *deliverytest.Endpoint {
	env.T.Helper()
	accepted := deliverytest.Response{Status: http.StatusAccepted, Body: `{"status":"success"}`}
	pager := env.Endpoint("pager", deliverytest.None, deliverytest.Always(accepted))
	env.Create(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: env.Namespace, Name: "pager"}, StringData: map[string]string{"key": "r0uting"},
	})
	env.Create(env.NewProvider("pager", func(p *v1alpha1.NotificationProvider) {
		key := v1alpha1.SecretSource{SecretKeyRef: v1alpha1.SecretKeyReference{Name: "pager", Key: "key"}}
		p.Spec.Type, p.Spec.Webhook = v1alpha1.ProviderPagerDuty, nil
		p.Spec.PagerDuty = &v1alpha1.PagerDutyProvider{RoutingKeyFrom: key, URL: pager.URL()}
	}))
	return pager
}
