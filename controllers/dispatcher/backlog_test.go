// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package dispatcher

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"reflect"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
	"github.com/workitem-operator/workitem-operator/internal/notify/delivery"
	"github.com/workitem-operator/workitem-operator/internal/notify/endpoint"
	"github.com/workitem-operator/workitem-operator/internal/notify/providerstate"
	"github.com/workitem-operator/workitem-operator/internal/notify/sharing"
	"github.com/workitem-operator/workitem-operator/internal/rules/apiutil"
	"github.com/workitem-operator/workitem-operator/internal/rules/intent"
	"github.com/workitem-operator/workitem-operator/internal/rules/outcome"
	"github.com/workitem-operator/workitem-operator/test/util/wrappers"
)

// backlog is an API server and a receiver that count what one dispatcher asks of them. It is used in a synctest bubble.
// The fake client would be too slow for the reconciles of so many outboxes.
type backlog struct {
	client.Client
	provider *v1alpha1.NotificationProvider
	outboxes []client.ObjectKey

	mu      sync.Mutex
	objects map[storedKey]client.Object
	version int
	// status is the receiver's response, or 0 if it refuses connections.
	status int
	// welcome is the idempotency key of a notification that the receiver accepts, whatever status is.
	welcome  string
	accepted map[string]int
	cost     cost
}

type storedKey struct {
	kind reflect.Type
	name string
}

// cost counts the requests to the receiver, and the reads from and writes to the API server.
type cost struct {
	requests, reads, writes int
	// revoked counts the claimed attempts that sent no request, because the receiver had responded with 429 to another.
	revoked int
}

func newBacklog(size, status int) *backlog {
	b := &backlog{objects: map[storedKey]client.Object{}, status: status, accepted: map[string]int{}}
	b.provider = wrappers.MakeProvider("ops", "ops").URL("http://receiver.invalid").Retry(8760*time.Hour, time.Second, 10*time.Minute).Obj()
	b.write(b.provider)
	for range size {
		b.addOutbox(v1alpha1.PriorityCritical)
	}
	return b
}

// addOutbox adds an item that has just become overdue.
func (b *backlog) addOutbox(priority v1alpha1.WorkItemPriority) *v1alpha1.NotificationOutbox {
	item := wrappers.MakeWorkItem(fmt.Sprintf("item-%d", len(b.outboxes)), "ops").Due(time.Now()).Notify("ops").
		Phase(v1alpha1.PhaseOverdue).Occurrence(1).Obj()
	item.Spec.Priority = priority
	in := intent.New(intent.Identity{
		WorkItemName: item.Name, WorkItemUID: item.UID, Transition: v1alpha1.TransitionOverdue, Occurrence: 1, Provider: "ops",
	}, time.Now())
	item.Status.Notifications = []v1alpha1.Intent{in}
	ob := wrappers.OutboxFrom(wrappers.Desired(item, &in, b.provider)).Obj()
	b.write(item)
	b.write(ob)
	b.outboxes = append(b.outboxes, client.ObjectKeyFromObject(ob))
	return ob
}

func (b *backlog) write(obj client.Object) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.cost.writes++
	b.version++
	obj.SetResourceVersion(fmt.Sprint(b.version))
	b.objects[storedKey{reflect.TypeOf(obj), obj.GetName()}] = obj.DeepCopyObject().(client.Object)
}

// Get reads from the cache, which is never stale.
func (b *backlog) Get(_ context.Context, key client.ObjectKey, obj client.Object, _ ...client.GetOption) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	stored := b.objects[storedKey{reflect.TypeOf(obj), key.Name}]
	if stored == nil {
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	}
	reflect.ValueOf(obj).Elem().Set(reflect.ValueOf(stored.DeepCopyObject()).Elem())
	return nil
}

func (b *backlog) Create(_ context.Context, obj client.Object, _ ...client.CreateOption) error {
	b.write(obj)
	return nil
}

func (b *backlog) Update(_ context.Context, obj client.Object, _ ...client.UpdateOption) error {
	b.write(obj)
	return nil
}

func (b *backlog) Status() client.SubResourceWriter { return backlogStatus{backlog: b} }

type backlogStatus struct {
	client.SubResourceWriter
	backlog *backlog
}

func (s backlogStatus) Update(_ context.Context, obj client.Object, _ ...client.SubResourceUpdateOption) error {
	s.backlog.write(obj)
	if ob, ok := obj.(*v1alpha1.NotificationOutbox); ok && apiutil.DeliveredCondition(&ob.Status).Reason == outcome.ReasonCancelled {
		s.backlog.mu.Lock()
		defer s.backlog.mu.Unlock()
		s.backlog.cost.revoked++
	}
	return nil
}

// backlogAPI reads past the cache.
type backlogAPI struct{ *backlog }

func (b backlogAPI) Get(ctx context.Context, key client.ObjectKey, obj client.Object, _ ...client.GetOption) error {
	b.mu.Lock()
	b.cost.reads++
	b.mu.Unlock()
	return b.backlog.Get(ctx, key, obj)
}

// RoundTrip is the receiver.
func (b *backlog) RoundTrip(req *http.Request) (*http.Response, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.cost.requests++
	if b.status == 0 {
		return nil, &net.OpError{Op: "dial", Err: syscall.ECONNREFUSED}
	}
	httptrace.ContextClientTrace(req.Context()).GotConn(httptrace.GotConnInfo{})
	status := b.status
	key := req.Header.Get("Webhook-Id")
	if key == b.welcome {
		status = http.StatusOK
	}
	if status == http.StatusOK {
		b.accepted[key]++
	}
	return &http.Response{StatusCode: status, Header: http.Header{}, Body: io.NopCloser(strings.NewReader(""))}, nil
}

func (b *backlog) newDispatcher() *Reconciler {
	api := backlogAPI{b}
	return New(Options{
		Client: b, API: api, Clock: clock.RealClock{}, Identity: "only", Events: kube.NewRecorder(&events.FakeRecorder{}),
		Resolver: endpoint.NewResolver(api, clock.RealClock{}, delivery.Network{UserAgent: "test", Transport: b}),
		Health:   providerstate.NewStore(), Providers: sharing.New(b, nil, nil),
	})
}

// dispatch reconciles the outboxes for a while as a controller does, and returns the cost.
func (b *backlog) dispatch(t *testing.T, r *Reconciler, d time.Duration) cost {
	t.Helper()
	b.cost = cost{}
	queue := workqueue.NewTypedDelayingQueue[client.ObjectKey]()
	for _, key := range b.outboxes {
		queue.Add(key)
	}
	go func() {
		defer queue.ShutDown()
		end := time.After(d)
		for {
			select {
			case requested := <-r.workers.requeues:
				queue.Add(client.ObjectKeyFromObject(requested.Object))
			case <-end:
				return
			}
		}
	}()
	for {
		key, isShutDown := queue.Get()
		if isShutDown {
			synctest.Wait()
			return b.cost
		}
		result, err := r.Reconcile(t.Context(), ctrl.Request{NamespacedName: key})
		if err != nil {
			t.Error(err)
		}
		if result.RequeueAfter > 0 {
			queue.AddAfter(key, result.RequeueAfter)
		}
		queue.Done(key)
	}
}

// The cost of an outage depends on its length, and not on the number of outboxes that wait.
func TestRetriesStayCheap(t *testing.T) {
	t.Parallel()
	size := 1000
	if testing.Short() {
		size = 200 // If each outbox were tried once, the requests would still be three times the limit.
	}
	const sample = 10 * time.Minute
	// The circuit breaker allows a request every 15 seconds. Each one writes the Lease, its start and its outcome.
	probesIn := func(d time.Duration) int { return int(d/(15*time.Second)) + 1 }
	// These requests open the circuit breaker, or are in flight by then.
	const opening = 10 + 16
	for name, tc := range map[string]struct {
		status int
		// A receiver that asks for a later retry gets the first attempt of each notification, after a 429 one per second.
		firstAttempts int
		start         time.Duration
	}{
		"no connection": {0, 0, sample}, "500": {500, 0, sample}, "503": {503, 0, sample},
		"425": {425, size, sample}, "429": {429, size, 20 * time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				b := newBacklog(size, tc.status)
				r := b.newDispatcher()
				wantAtMost := func(when string, got cost, requests int) {
					t.Logf("%s: %+v", when, got)
					attempts := got.requests + got.revoked
					if got.requests == 0 || attempts > requests || got.reads > attempts || got.writes > 3*attempts {
						t.Errorf("%s cost %+v, want 1 to %d attempts, each with at most one read and three writes", when, got, requests)
					}
					if got.revoked > 0 && tc.status != http.StatusTooManyRequests {
						t.Errorf("%s revoked %d attempts, want none without a 429", when, got.revoked)
					}
				}
				wantAtMost("the first "+tc.start.String(), b.dispatch(t, r, tc.start), tc.firstAttempts+opening+probesIn(tc.start))
				time.Sleep(7 * 24 * time.Hour)
				wantAtMost("ten minutes after a week", b.dispatch(t, r, sample), probesIn(sample))

				b.status = http.StatusOK
				wantAtMost("the recovery", b.dispatch(t, r, 11*time.Minute), size) // The longest backoff is ten minutes.
				if len(b.accepted) != size {
					t.Errorf("the receiver got %d notifications, want %d", len(b.accepted), size)
				}
			})
		})
	}
}

// For example, the receiver fails on a character in the title of some items. Their retries last a year, and need more probes
// than the circuit breaker allows.
func TestNewNotificationPassesThoseThatKeepFailing(t *testing.T) {
	t.Parallel()
	for _, status := range []int{http.StatusInternalServerError, http.StatusTooEarly} {
		synctest.Test(t, func(t *testing.T) {
			b := newBacklog(50, status)
			r := b.newDispatcher()
			b.dispatch(t, r, 20*time.Minute)
			b.welcome = b.addOutbox(v1alpha1.PriorityLow).Spec.IdempotencyKey
			b.dispatch(t, r, 31*time.Second)
			if b.accepted[b.welcome] != 1 {
				t.Errorf("with %d: the receiver got the new notification %d times in two breaks, want once", status, b.accepted[b.welcome])
			}
		})
	}
}
