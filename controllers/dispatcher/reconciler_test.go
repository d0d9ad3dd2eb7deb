// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"errors"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// The system clock may be set forward after the timer was started.
func TestRequeueDelayIsCapped(t *testing.T) {
	t.Parallel()
	now := time.Now()
	for until, want := range map[time.Duration]time.Duration{8 * time.Hour: time.Hour, time.Minute: time.Minute, -time.Minute: time.Millisecond} {
		if got := requeueAt(now.Add(until), now); !errors.Is(got, requeueError{want}) {
			t.Errorf("due in %s: requeued after %s, want %s", until, got, want)
		}
	}
}

func TestRetryIsTrackedUntilTheOutboxIsDeleted(t *testing.T) {
	t.Parallel()
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	store := providerstate.NewStore()
	r := New(Options{Client: fake.NewClientBuilder().WithScheme(scheme).Build(), Clock: clock.RealClock{}, Health: store})
	ob := wrappers.MakeOutbox("report", "ops").Obj()
	ob.Status.LastAttempt = &v1alpha1.Attempt{Number: 1}
	plain, signed := wrappers.MakeProvider("plain", "ops").Obj(), wrappers.MakeProvider("signed", "ops").Signed("s", "k").Obj()
	for _, provider := range []*v1alpha1.NotificationProvider{plain, signed} {
		r.trackRetry(outbox.Facts{Outbox: ob, Provider: provider}, outbox.Decision{Action: outbox.Wait, Cause: outbox.CauseBackoff})
		if got, want := store.HasRetries(provider.UID), provider == signed; got != want {
			t.Errorf("provider %s has retries: %t, want %t", provider.Name, got, want)
		}
	}
	if _, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(ob)}); err != nil {
		t.Fatal(err)
	}
	if store.HasRetries(signed.UID) {
		t.Error("a deleted outbox still counts as a retry")
	}
}
