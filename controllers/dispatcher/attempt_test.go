// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/endpoint"
	"github.com/workitem-operator/workitem-operator/internal/notify/flowcontrol"
	"github.com/workitem-operator/workitem-operator/internal/notify/provider/httpcall"
	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/claim"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outbox"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// fakeCluster is an API server with one notification that is due. It is used in a synctest bubble.
type fakeCluster struct {
	client.Client
	key client.ObjectKey
	// fault is injected into the next request of its kind. It may be nil.
	fault *fault
}

// fault is a request that fails with errUnavailable. If isApplied is set, only its response is lost.
type fault struct {
	request   request
	isApplied bool
}

type request int

const (
	createLease request = iota + 1
	readOutbox
	writeOutbox
)

var errUnavailable = errors.New("the API server is unavailable")

// injectFault runs a request, or fails it if a fault matches.
func (w *fakeCluster) injectFault(kind request, send func() error) error {
	f := w.fault
	if f == nil || f.request != kind {
		return send()
	}
	w.fault = nil
	if f.isApplied {
		return errors.Join(errUnavailable, send())
	}
	return errUnavailable
}

func newFakeCluster(t *testing.T) *fakeCluster {
	t.Helper()
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{v1alpha1.AddToScheme, coordinationv1.AddToScheme} {
		if err := add(scheme); err != nil {
			t.Fatal(err)
		}
	}
	provider := wrappers.MakeProvider("ops", "ops").OnAmbiguous(v1alpha1.AmbiguousHold).Obj()
	item := wrappers.MakeWorkItem("report", "ops").Notify("ops").Phase(v1alpha1.PhaseOverdue).Occurrence(1).Obj()
	in := intent.New(intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionOverdue, Occurrence: 1, Provider: "ops",
	}, time.Now())
	item.Status.Notifications = []v1alpha1.Intent{in}
	ob := wrappers.OutboxFrom(wrappers.Desired(item, &in, provider)).Obj()
	w := &fakeCluster{key: client.ObjectKeyFromObject(ob)}
	w.Client = fake.NewClientBuilder().WithScheme(scheme).WithStatusSubresource(ob, item).WithObjects(provider, item, ob).
		WithInterceptorFuncs(interceptor.Funcs{
			Create: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.CreateOption) error {
				return w.injectFault(createLease, func() error { return c.Create(ctx, obj, opts...) })
			},
			SubResourceUpdate: func(ctx context.Context, c client.Client, sub string, obj client.Object, opts ...client.SubResourceUpdateOption) error {
				return w.injectFault(writeOutbox, func() error { return c.SubResource(sub).Update(ctx, obj, opts...) })
			},
		}).Build()
	return w
}

// Get reads from the API server. Cached reads use the embedded Client and never fail.
func (w *fakeCluster) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	return w.injectFault(readOutbox, func() error { return w.Client.Get(ctx, key, obj, opts...) })
}

func (w *fakeCluster) newReplica(identity string) *Reconciler {
	return New(Options{
		Client: w.Client, API: w, Clock: clock.RealClock{}, Identity: identity, Events: kube.NewRecorder(&events.FakeRecorder{}),
		Resolver: endpoint.NewResolver(w, clock.RealClock{}, delivery.Network{UserAgent: "test"}), Health: providerstate.NewStore(), Providers: sharing.New(w, nil, nil),
	})
}

// facts returns the input of a replica's next decision.
func (w *fakeCluster) facts(t *testing.T, r *Reconciler) outbox.Facts {
	t.Helper()
	ob := &v1alpha1.NotificationOutbox{}
	if err := w.Client.Get(t.Context(), w.key, ob); err != nil {
		t.Fatal(err)
	}
	f, err := r.gatherFacts(t.Context(), ob)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// stop shuts a replica down gracefully.
func stop(t *testing.T, r *Reconciler) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := r.workers.Start(ctx); err != nil {
		t.Fatal(err)
	}
}

// I8: a replica claims an outbox and shuts down without sending a request. Its successor must not count a lost
// attempt, which would need manual intervention under the policy Hold.
func TestI8_ClaimWithoutARequestIsNotALostAttempt(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		fault *fault
		// counted is true if a status write counts the attempt. finishes is true if the outbox is claimed to finish it.
		counted, finishes bool
	}{
		"the response to the claim is lost":        {fault: &fault{createLease, true}},
		"the outbox cannot be read":                {fault: &fault{readOutbox, false}},
		"the response to the status write is lost": {fault: &fault{writeOutbox, true}, counted: true},
		"the read before finishing fails":          {fault: &fault{readOutbox, false}, finishes: true},
		"the decision to finish is outdated":       {finishes: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				w := newFakeCluster(t)
				first := w.newReplica("first")
				f := w.facts(t, first)
				if tc.counted {
					f.Outbox.Status = outbox.RecordRevival(f.Outbox, f.Now)
					if err := w.Status().Update(t.Context(), f.Outbox); err != nil {
						t.Fatal(err)
					}
				}
				w.fault = tc.fault
				act := first.deliver
				if tc.finishes {
					act = func(ctx context.Context, f outbox.Facts) error {
						return first.finish(ctx, f, outbox.Decision{Action: outbox.Finish, Phase: v1alpha1.OutboxSuperseded, Reason: v1alpha1.ReasonWorkItemCompleted})
					}
				}
				if err := act(t.Context(), f); err == nil || w.fault != nil {
					t.Fatalf("first replica: %v; fault not triggered: %t", err, w.fault != nil)
				}
				stop(t, first)

				next := w.newReplica("next")
				if job, err := claimAndStart(t, next, w.facts(t, next)); job != nil || !errors.As(err, &requeueError{}) {
					t.Fatalf("did not wait for the first replica's claim to expire: %v, %v", job, err)
				}
				time.Sleep(time.Minute)
				job, err := claimAndStart(t, next, w.facts(t, next))
				st := w.facts(t, next).Outbox.Status
				if err != nil || job == nil {
					t.Fatalf("the next replica does not send: %v; the outbox is %s after %d attempts", err, st.Phase, st.Attempts)
				}
				for _, a := range st.History {
					if a.Outcome == v1alpha1.OutcomeAmbiguous {
						t.Errorf("an attempt is recorded as lost: %+v", a)
					}
				}
			})
		})
	}
}

// I5: a stale cache shows an outbox only after its Lease was created and deleted. The holder may have sent a request,
// so this replica waits for the Lease to expire and does not treat its claim as the first.
func TestI5_LeaseSeenBeforeItsOutboxMustExpire(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := newFakeCluster(t)
		r := w.newReplica("late")
		ob := w.facts(t, r).Outbox
		if err := w.Delete(t.Context(), ob); err != nil {
			t.Fatal(err)
		}
		r.observeLease(t.Context(), claim.New(ob, "first", time.Minute, time.Now()), true, nil)
		result, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: w.key})
		if err != nil || result.RequeueAfter == 0 {
			t.Errorf("without the outbox: %+v, %v; the Lease would be tracked forever", result, err)
		}
		ob.ResourceVersion = ""
		if err := w.Create(t.Context(), ob); err != nil {
			t.Fatal(err)
		}
		r.tracker.observeEvent(ob.Namespace, time.Now())
		if job, err := claimAndStart(t, r, w.facts(t, r)); job != nil || !errors.Is(err, requeueError{time.Minute}) {
			t.Errorf("did not wait for the Lease to expire: %+v, %v", job, err)
		}

		if err := w.Delete(t.Context(), ob); err != nil {
			t.Fatal(err)
		}
		time.Sleep(result.RequeueAfter)
		result, err = r.Reconcile(t.Context(), ctrl.Request{NamespacedName: w.key})
		if err != nil || result.RequeueAfter != 0 || len(r.tracker.records) > 0 {
			t.Errorf("later: %+v, %v; %d records tracked", result, err, len(r.tracker.records))
		}
	})
}

// I10: one notification at a time probes a paused provider. Another one that is eligible gets no slot and waits
// without a write, because its deadline stays paused until the provider accepts a request.
func TestI10_WaitingForAProbeWritesNothing(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := newFakeCluster(t)
		r := w.newReplica("a")
		f := w.facts(t, r)
		res := httpcall.FromStatus(401)
		f.Outbox.Status = outbox.RecordOutcome(f.Outbox, f.Provider, outbox.RunningAttempt{Number: 1, Holder: "a", At: f.Now}, res, f.Now, f.Now)
		if err := w.Status().Update(t.Context(), f.Outbox); err != nil {
			t.Fatal(err)
		}
		f.Provider.Status.Pause = wrappers.PauseAfter(res, f.Provider, "", f.Now)
		time.Sleep(time.Until(f.Provider.Status.Pause.Until.Time))
		f.Now = time.Now()
		if probe, _ := r.limiter.Acquire(f.Provider, flowcontrol.Candidate{Key: client.ObjectKey{Namespace: "ops", Name: "probe"}}, 1, time.Time{}); probe == nil {
			t.Fatal("there is no slot for the probe")
		}
		w.fault = &fault{request: writeOutbox}
		if err := r.deliver(t.Context(), f); !errors.As(err, &requeueError{}) {
			t.Errorf("without a slot the attempt ends with %v", err)
		}
	})
}

// claimAndStart takes steps 3 and 4 of a delivery.
func claimAndStart(t *testing.T, r *Reconciler, f outbox.Facts) (*job, error) {
	t.Helper()
	held, err := r.acquireClaim(t.Context(), f, nil)
	if err != nil {
		return nil, err
	}
	j, err := r.startJob(t.Context(), f, held)
	if j != nil {
		t.Cleanup(j.stopRenewing)
	}
	return j, err
}

// I10: one replica finds a Secret missing, while another still collects a group and so considers the block ended.
func TestI10_ReplicasThatDisagreeAboutABlockDoNotAlternateQuickly(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := newFakeCluster(t)
		replicas, causes := []*Reconciler{w.newReplica("a"), w.newReplica("b")}, []outbox.Cause{outbox.CauseSecretNotFound, outbox.CauseGrouping}
		versions := map[string]bool{}
		for i := range 10 {
			r := replicas[i%2]
			if err := r.wait(t.Context(), w.facts(t, r), outbox.WaitFor(causes[i%2], time.Now().Add(time.Minute))); !errors.As(err, &requeueError{}) {
				t.Fatal(err)
			}
			versions[w.facts(t, r).Outbox.ResourceVersion] = true
		}
		if len(versions) != 2 {
			t.Errorf("%d writes, want one for each replica", len(versions))
		}
	})
}
