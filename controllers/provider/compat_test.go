// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// During a rolling update, an older replica drops status.correction and marks the provider Ready because it does not
// know the pause reason. The two replicas must not enter a write loop.
func TestBacksOffWhenAnOlderVersionDropsTheCorrection(t *testing.T) {
	t.Parallel()
	hook := wrappers.MakeProvider("hook", "ops").Obj()
	r, api, clk, pauses := newReconciler(t, hook)
	reconcile := func() (ctrl.Result, *v1alpha1.NotificationProvider) {
		t.Helper()
		result, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(hook)})
		if err != nil {
			t.Fatal(err)
		}
		p := &v1alpha1.NotificationProvider{}
		if err := api.Get(t.Context(), client.ObjectKeyFromObject(hook), p); err != nil {
			t.Fatal(err)
		}
		return result, p
	}
	pause := pauseOf(v1alpha1.ReasonRefusesAll, time.Hour)
	pause.Generation, pause.Secrets, pause.Since = 1, "", &metav1.Time{Time: noon}
	setPause(pauses, hook, pause)
	_, p := reconcile()
	if p.Status.Conditions[0].Reason != v1alpha1.ReasonRefusesAll {
		t.Fatalf("the status is %+v", p.Status)
	}
	p.Status.Correction, p.Status.Conditions = nil, []metav1.Condition{{
		Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue, Reason: v1alpha1.ReasonReconciled, LastTransitionTime: metav1.Time{Time: noon},
	}}
	if err := api.Status().Update(t.Context(), p); err != nil {
		t.Fatal(err)
	}
	result, p := reconcile()
	if p.Status.Conditions[0].Reason != v1alpha1.ReasonReconciled || result.RequeueAfter < 10*time.Second {
		t.Errorf("status was rewritten immediately or requeued too early (after %s): %+v", result.RequeueAfter, p.Status)
	}
	clk.Step(result.RequeueAfter)
	_, p = reconcile()
	if p.Status.Conditions[0].Reason != v1alpha1.ReasonRefusesAll || p.Status.Correction == nil {
		t.Errorf("status was not restored: %+v", p.Status)
	}
}

func TestBacksOffWhenAnOlderVersionRejectsAnEmailAddress(t *testing.T) {
	t.Parallel()
	p := wrappers.MakeProvider("mail", "ops").Type(v1alpha1.ProviderEmail).Obj()
	p.Spec.Email = &v1alpha1.EmailProvider{Host: "mail.test", From: "Work [prod] <w@x.test>", To: []v1alpha1.EmailAddress{"a@x.test"}}
	r, api, clk, _ := newReconciler(t, p)
	expectReason(t, r, api, p, v1alpha1.ReasonReconciled)
	p.Status.Conditions[0].Status, p.Status.Conditions[0].Reason = metav1.ConditionFalse, v1alpha1.ReasonSecretInvalid
	if err := api.Status().Update(t.Context(), p); err != nil {
		t.Fatal(err)
	}
	expectReason(t, r, api, p, v1alpha1.ReasonSecretInvalid)
	clk.Step(time.Minute)
	expectReason(t, r, api, p, v1alpha1.ReasonReconciled)
}

func TestBacksOffWhenAnOlderVersionAcceptsAnInvalidMailHost(t *testing.T) {
	t.Parallel()
	p := wrappers.MakeProvider("mail", "ops").Type(v1alpha1.ProviderEmail).Obj()
	p.Spec.Email = &v1alpha1.EmailProvider{Host: "mail:25", From: "w@x.test", To: []v1alpha1.EmailAddress{"a@x.test"}}
	r, api, clk, _ := newReconciler(t, p)
	expectReason(t, r, api, p, v1alpha1.ReasonSpecInvalid)
	p.Status.Conditions[0].Status, p.Status.Conditions[0].Reason = metav1.ConditionTrue, v1alpha1.ReasonReconciled
	if err := api.Status().Update(t.Context(), p); err != nil {
		t.Fatal(err)
	}
	expectReason(t, r, api, p, v1alpha1.ReasonReconciled)
	clk.Step(time.Minute)
	expectReason(t, r, api, p, v1alpha1.ReasonSpecInvalid)
}

// expectReason reconciles a provider, reads it again and checks the reason of its Ready condition.
func expectReason(t *testing.T, r reconcile.Reconciler, api client.Reader, p *v1alpha1.NotificationProvider, reason string) {
	t.Helper()
	key := client.ObjectKeyFromObject(p)
	if _, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: key}); err != nil {
		t.Fatal(err)
	}
	if err := api.Get(t.Context(), key, p); err != nil || p.Status.Conditions[0].Reason != reason {
		t.Fatalf("got %+v, %v, want %s", p.Status, err, reason)
	}
}
