// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"errors"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// newClaims returns the claims of one of several replicas.
func newClaims(api client.Client, clk clock.WithTicker, self string) *claims {
	return &claims{client: api, api: api, clock: clk, self: self, tracker: newTracker()}
}

// I5, W3: two replicas whose caches show no Lease both try to create it. Only one of them holds the claim.
func TestI5_ExistingLeaseIsNotAcquired(t *testing.T) {
	t.Parallel()
	clk := clocktesting.NewFakeClock(time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC))
	unseen := interceptor.Funcs{
		Get: func(_ context.Context, _ client.WithWatch, key client.ObjectKey, _ client.Object, _ ...client.GetOption) error {
			return apierrors.NewNotFound(schema.GroupResource{Group: "coordination.k8s.io", Resource: "leases"}, key.Name)
		},
	}
	cached := fake.NewClientBuilder().WithInterceptorFuncs(unseen).Build()
	ob := wrappers.MakeOutbox("o", "ops").Obj()
	won, err := newClaims(cached, clk, "first").acquire(t.Context(), ob, time.Minute, ownRequests{areSettled: true}, nil)
	if err != nil || won == nil || !won.created {
		t.Fatalf("the first: got %+v, %v", won, err)
	}
	lost, err := newClaims(cached, clk, "second").acquire(t.Context(), ob, time.Minute, ownRequests{areSettled: true}, nil)
	if lost != nil || !errors.Is(err, requeueError{leaseRetry}) {
		t.Errorf("the second: got %+v, %v", lost, err)
	}
}

// I8, I12: until the outbox is written, only the Lease records a first attempt whose holder crashed. If a takeover
// fails after it has updated the Lease, the retry must still find that attempt. Otherwise it would not be counted, and
// the policy Hold would be bypassed.
func TestI8_InterruptedTakeoverKeepsTheLostAttempt(t *testing.T) {
	t.Parallel()
	clk := clocktesting.NewFakeClock(time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC))
	api := fake.NewClientBuilder().Build()
	ob := wrappers.MakeOutbox("o", "ops").Obj()
	dead, alive := newClaims(api, clk, "dead"), newClaims(api, clk, "alive")
	if held, err := dead.acquire(t.Context(), ob, time.Minute, ownRequests{areSettled: true}, nil); err != nil || held == nil || !held.created {
		t.Fatalf("got %+v, %v", held, err)
	}
	if held, err := alive.acquire(t.Context(), ob, time.Minute, ownRequests{areSettled: true}, nil); held != nil || !errors.Is(err, requeueError{time.Minute}) {
		t.Fatalf("got %+v, %v", held, err)
	}
	clk.Step(time.Minute)
	held, err := alive.acquire(t.Context(), ob, time.Minute, ownRequests{areSettled: true}, nil)
	if err != nil || held == nil || held.lost == nil {
		t.Fatalf("the takeover: %+v, %v", held, err)
	}
	// The following read or write failed, so the outbox is unchanged.
	again, err := alive.acquire(t.Context(), ob, time.Minute, ownRequests{areSettled: true}, nil)
	if err != nil || again == nil {
		t.Fatalf("the next try: %+v, %v", again, err)
	}
	st := outbox.RecordLostAttempt(ob, again.lost)
	if st.Attempts != 1 || st.LastAttempt == nil || st.LastAttempt.Outcome != v1alpha1.OutcomeAmbiguous {
		t.Errorf("the attempt of the crashed holder is not recorded: %d attempts, lost %+v", st.Attempts, again.lost)
	}
}

// I8, I12: the same applies if the Lease of the crashed holder was deleted and is created again.
func TestI8_RecreatedLeaseKeepsTheLostAttempt(t *testing.T) {
	t.Parallel()
	clk := clocktesting.NewFakeClock(time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC))
	api := fake.NewClientBuilder().Build()
	ob := wrappers.MakeOutbox("o", "ops").Obj()
	dead, alive := newClaims(api, clk, "dead"), newClaims(api, clk, "alive")
	held, err := dead.acquire(t.Context(), ob, time.Minute, ownRequests{areSettled: true}, nil)
	if err != nil || held == nil {
		t.Fatalf("got %+v, %v", held, err)
	}
	if _, err := alive.acquire(t.Context(), ob, time.Minute, ownRequests{areSettled: true}, nil); !errors.Is(err, requeueError{time.Minute}) {
		t.Fatalf("a claim that was just seen is not waited for: %v", err)
	}
	if err := api.Delete(t.Context(), held.lease); err != nil {
		t.Fatal(err)
	}
	clk.Step(time.Minute)
	for _, try := range []string{"first", "after the next request has failed"} {
		held, err := alive.acquire(t.Context(), ob, time.Minute, ownRequests{areSettled: true}, nil)
		if err != nil || held == nil || held.created || held.lost == nil {
			t.Errorf("%s: got %+v, %v, want a claim with the lost attempt", try, held, err)
		}
	}
}
