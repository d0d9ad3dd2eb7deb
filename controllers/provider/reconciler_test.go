// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/controllers/provider"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/endpoint"
	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/internal/rules/providerhealth"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// newReconciler returns a Reconciler and its dependencies, with a fake client that holds the given provider.
func newReconciler(t *testing.T, hook *v1alpha1.NotificationProvider) (*provider.Reconciler, client.Client, *providerstate.Store) {
	t.Helper()
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	api := fake.NewClientBuilder().WithScheme(scheme).WithStatusSubresource(hook).WithObjects(hook.DeepCopy()).Build()
	clk, pauses := clocktesting.NewFakeClock(noon), providerstate.NewStore()
	return provider.New(api, sharing.New(api, nil, nil), endpoint.NewResolver(api, clk, delivery.Network{UserAgent: "test"}), pauses, clk), api, pauses
}

// A deleted provider's state, including its pause and its sender's credentials, is discarded even if the provider is
// recreated before the next reconciliation.
func TestStateOfAReplacedProviderIsRemoved(t *testing.T) {
	t.Parallel()
	old := wrappers.MakeProvider("hook", "ops").Obj()
	r, api, pauses := newReconciler(t, old)
	reconcile := func() {
		t.Helper()
		if _, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(old)}); err != nil {
			t.Fatal(err)
		}
	}
	reconcile()
	pause := pauseOf(outcome.ReasonForbidden, time.Minute)
	pause.Generation = old.Generation
	setPause(pauses, old, pause)
	replacement := old.DeepCopy()
	replacement.UID, replacement.ResourceVersion = "another", ""
	if err := api.Delete(t.Context(), old.DeepCopy()); err != nil {
		t.Fatal(err)
	}
	if err := api.Create(t.Context(), replacement); err != nil {
		t.Fatal(err)
	}
	reconcile()
	if known := pauses.Health(old).Pause; known != nil {
		t.Errorf("pause of the deleted provider was kept: %+v", known)
	}
}

// Only a spec change can fix an invalid expression, and that causes a watch event, so polling is unnecessary.
func TestInvalidExpressionIsNotRequeued(t *testing.T) {
	t.Parallel()
	hook := wrappers.MakeProvider("hook", "ops").Obj()
	hook.Spec.Webhook.Format, hook.Spec.Webhook.Body = v1alpha1.FormatExpression, "event.titel"
	r, api, _ := newReconciler(t, hook)
	result, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(hook)})
	if err != nil || !result.IsZero() {
		t.Errorf("got %+v, %v", result, err)
	}
	if err := api.Get(t.Context(), client.ObjectKeyFromObject(hook), hook); err != nil {
		t.Fatal(err)
	}
	ready := meta.FindStatusCondition(hook.Status.Conditions, v1alpha1.ConditionReady)
	if ready.Reason != v1alpha1.ReasonExpressionInvalid || !strings.Contains(ready.Message, "undefined field 'titel'; event has the fields specversion") {
		t.Errorf("got %+v", ready)
	}
}

// setPause records a pause as if a request had caused it.
func setPause(store *providerstate.Store, p *v1alpha1.NotificationProvider, pause *v1alpha1.ProviderPause) {
	store.Update(p, func(health providerhealth.State) providerhealth.State {
		health.Pause = pause
		return health
	})
}
