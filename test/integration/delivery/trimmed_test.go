// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package delivery

import (
	"net/http"
	"testing"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/deliverytest"
	"github.com/workitem-operator/workitem-operator/test/util/framework"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

func TestReplayKeepsWhatTheCacheDrops(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	m := env.StartManager()
	receiver := env.Provider("ops", deliverytest.Sequence(deliverytest.Response{Status: http.StatusBadRequest}, deliverytest.Response{}))
	env.Item("report", wrappers.Notify("ops"))
	name := env.AwaitReported("report", v1alpha1.NotificationDeadLettered, 1).Status.Notifications[0].OutboxName
	ob := &v1alpha1.NotificationOutbox{}
	var checks []func()
	for obj, name := range map[client.Object]string{
		&v1alpha1.WorkItem{}: "report", &v1alpha1.NotificationProvider{}: "ops", ob: name, &coordinationv1.Lease{}: name,
	} {
		checks = append(checks, env.ApplyForeignAnnotation(obj, name))
		m.AwaitCached(obj, name)
		if obj.GetAnnotations()[framework.ForeignAnnotation] != "" {
			t.Errorf("the cache has the foreign annotation of the %T", obj)
		}
	}
	if ob.Spec.Payload.Body != "" {
		t.Error("the cache has the payload of a finished outbox")
	}

	env.ChangeProvider("ops", wrappers.MaxInFlight(7))
	env.Decide(name, v1alpha1.DecisionReplay, "fixed", "anna")
	env.AwaitReported("report", v1alpha1.NotificationSent, 1)
	env.Eventually("the provider's status is current", framework.Soon, func() error {
		if c := providerReady(env); c.ObservedGeneration < 2 {
			return errUnexpected(c)
		}
		return nil
	})
	wantIdenticalRequests(t, env.AwaitCalls(receiver, 2))
	if history := env.GetOutbox(name).Status.History; len(history) != 2 || history[0].HTTPStatus != http.StatusBadRequest {
		t.Errorf("the history is %+v", history)
	}
	for _, expectKept := range checks {
		expectKept()
	}
}

func TestI1_StatusOfAStaleTrimmedItemConflicts(t *testing.T) {
	t.Parallel()
	env := framework.New(t)
	m := env.StartManager()
	env.Item("report")
	env.EventuallyItem("report", "Overdue", framework.Soon, func(it *v1alpha1.WorkItem) bool { return it.Status.Phase == v1alpha1.PhaseOverdue })
	stale := &v1alpha1.WorkItem{}
	env.ApplyForeignAnnotation(stale, "report")
	m.AwaitCached(stale, "report")
	env.ChangeItem("report", func(it *v1alpha1.WorkItem) { it.Labels = map[string]string{"team": "payments"} })
	stale.Status.Occurrence = 7
	if err := m.Client().Status().Update(t.Context(), stale); !apierrors.IsConflict(err) {
		t.Errorf("got %v, want a conflict", err)
	}
}
