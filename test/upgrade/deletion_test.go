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
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery/deliverytest"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/launch"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// TestUpgradeAndRollbackResolveNoOpenIncident opens an incident with the second release. The upgrade must add a dormant
// resolve without sending anything, and after a rollback the release must not send it either.
func TestUpgradeAndRollbackResolveNoOpenIncident(t *testing.T) {
	t.Parallel()
	binary := buildManager(t, secondRelease)
	env := framework.New(t)
	pager := createPager(env)
	released := env.StartProcessWith(launch.Options{Name: "released", Binary: binary})
	env.Item("renew", wrappers.Notify("pager"))
	env.AwaitReported("renew", v1alpha1.NotificationSent, 1)
	released.Kill()

	current := env.StartProcessWith(launch.Options{Name: "current"})
	var dormant v1alpha1.NotificationOutbox
	env.Eventually("the incident has a dormant resolve with its receipt", framework.Soon, func() error {
		all := env.Outboxes()
		n := slices.IndexFunc(all, func(ob v1alpha1.NotificationOutbox) bool { return outbox.IsDormant(&ob) && ob.Status.Receipt != "" })
		if n < 0 {
			return fmt.Errorf("none of %d outboxes is", len(all))
		}
		dormant = all[n]
		return nil
	})
	current.Kill()

	env.StartProcessWith(launch.Options{Name: "rolled-back", Binary: binary})
	env.EventuallyOutbox(dormant.Name, "is ignored", framework.Soon, framework.HasReason(v1alpha1.ReasonNotRequested))
	if err := env.Client.DeleteAllOf(t.Context(), &v1alpha1.NotificationOutbox{},
		client.InNamespace(env.Namespace), client.HasLabels{v1alpha1.LabelDeletionResolve}); err != nil {
		t.Fatal(err)
	}
	if opened, resolved := countIncidents(t, pager); len(pager.Calls()) != 1 || len(env.Outboxes()) != 1 {
		t.Errorf("opened %v and resolved %v, and %d outboxes remain; want only the trigger", opened, resolved, len(env.Outboxes()))
	}
}

// After a repeat has replaced an acknowledged incident, the second release must leave the new one open while the item is
// overdue, and resolve it when the item is completed.
func TestRollbackKeepsAndThenResolvesAReplacementIncident(t *testing.T) {
	t.Parallel()
	binary := buildManager(t, secondRelease)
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
