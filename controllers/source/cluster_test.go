// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	discoveryfake "k8s.io/client-go/discovery/fake"
	dynamicfake "k8s.io/client-go/dynamic/fake"
	metadatafake "k8s.io/client-go/metadata/fake"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
)

var configMaps = corev1.SchemeGroupVersion.WithResource("configmaps")

// The ways in which a fakeCluster can fail to serve ConfigMaps.
const (
	noFault int32 = iota
	everyRequestFails
	watchIsForbidden
	watchIsThrottled
	watchReturnsError
	watchEndsAtOnce
	faultCount
	// watchIsSilent is not among the random faults, because no status can show it before the watch's timeout.
	watchIsSilent
)

// fakeCluster runs the reconciler and its informers on fake clients, inside a synctest bubble. A test on it
// can cover days of backoff and retention.
type fakeCluster struct {
	t       *testing.T
	client  client.WithWatch
	objects *dynamicfake.FakeDynamicClient
	fault   atomic.Int32
	// rejectsWrites makes the reconciler's creates and patches fail.
	rejectsWrites atomic.Bool
	lastUID       atomic.Int32
	// prometheus answers the queries of sources.
	prometheus Querier
	// onPatch observes each change that the reconciler makes to an item.
	onPatch func(before, after *v1alpha1.WorkItem)
	// stop ends the reconciler; nil while none runs.
	stop func()

	mu      sync.Mutex
	watches []watch.Interface
}

func newFakeCluster(t *testing.T) *fakeCluster {
	t.Helper()
	c := &fakeCluster{t: t, onPatch: func(_, _ *v1alpha1.WorkItem) {}}
	own, core := runtime.NewScheme(), runtime.NewScheme()
	c.must(errors.Join(v1alpha1.AddToScheme(own), corev1.AddToScheme(core)))
	c.client = fake.NewClientBuilder().WithScheme(own).WithIndex(&v1alpha1.WorkItem{}, indexSource, indexItemBySource).
		WithObjectTracker(clienttesting.NewObjectTracker(own, serializer.NewCodecFactory(own).UniversalDecoder())).
		WithStatusSubresource(&v1alpha1.WorkItem{}, &v1alpha1.WorkItemSource{}).Build()
	c.objects = dynamicfake.NewSimpleDynamicClient(core, &corev1.Namespace{Name: "shop"})
	c.objects.PrependReactor("list", "configmaps", func(clienttesting.Action) (bool, runtime.Object, error) {
		return c.fault.Load() == everyRequestFails, nil, errInjected
	})
	c.objects.PrependWatchReactor("namespaces", c.openWatch)
	c.objects.PrependWatchReactor("configmaps", c.serveWatch)
	t.Cleanup(c.stopReconciler)
	return c
}

var errInjected = apierrors.NewInternalError(errors.New("injected"))

func (c *fakeCluster) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *fakeCluster) newUID() types.UID { return types.UID(fmt.Sprint("uid-", c.lastUID.Add(1))) }

func (c *fakeCluster) serveWatch(action clienttesting.Action) (bool, watch.Interface, error) {
	switch c.fault.Load() {
	case everyRequestFails:
		return true, nil, errInjected
	case watchIsForbidden:
		return true, nil, apierrors.NewForbidden(configMaps.GroupResource(), "", errInjected)
	case watchIsThrottled:
		return true, nil, apierrors.NewTooManyRequests("injected", 1)
	case watchIsSilent:
		return true, watch.NewRaceFreeFake(), nil
	case watchEndsAtOnce:
		return true, watch.NewEmptyWatch(), nil
	case watchReturnsError:
		w := watch.NewRaceFreeFake()
		w.Error(&errInjected.ErrStatus)
		return true, w, nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.watches == nil { // The fake cannot replay missed events, so the informer must list again.
		c.watches = []watch.Interface{}
		return true, nil, apierrors.NewResourceExpired("too old")
	}
	_, w, err := c.openWatch(action)
	c.watches = append(c.watches, w)
	return true, w, err
}

// openWatch ends a watch at its timeout, as the API server does. Otherwise the informer would report it as silent, at a time
// that no seed controls.
func (c *fakeCluster) openWatch(action clienttesting.Action) (bool, watch.Interface, error) {
	w, err := c.objects.Tracker().Watch(action.GetResource(), "")
	if err != nil {
		return true, nil, err
	}
	timeout := action.(clienttesting.WatchActionImpl).ListOptions.TimeoutSeconds
	time.AfterFunc(time.Duration(*timeout)*time.Second, w.Stop)
	return true, w, nil
}

// setFault also closes the open watches.
func (c *fakeCluster) setFault(fault int32) {
	c.fault.Store(fault)
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, w := range c.watches {
		w.Stop()
	}
	c.watches = nil
}

func (c *fakeCluster) newReconciler() *Reconciler {
	flaky := interceptor.NewClient(c.client, interceptor.Funcs{
		Create: func(ctx context.Context, next client.WithWatch, obj client.Object, opts ...client.CreateOption) error {
			if c.rejectsWrites.Load() {
				return errInjected
			}
			obj.SetUID(c.newUID())
			return next.Create(ctx, obj, opts...)
		},
		Patch: func(ctx context.Context, next client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
			if c.rejectsWrites.Load() {
				return errInjected
			}
			before := &v1alpha1.WorkItem{}
			if err := next.Get(ctx, client.ObjectKeyFromObject(obj), before); err != nil {
				return err
			}
			if err := next.Patch(ctx, obj, patch, opts...); err != nil {
				return err
			}
			c.onPatch(before, obj.(*v1alpha1.WorkItem))
			return nil
		},
	})
	served := []*metav1.APIResourceList{{GroupVersion: "v1", APIResources: []metav1.APIResource{{Name: "configmaps"}}}}
	return &Reconciler{
		Client: flaky, API: c.client, Clock: clock.RealClock{}, Events: kube.Recorder{Events: &events.FakeRecorder{}},
		Prometheus: c.prometheus, warnings: newWarnings(), states: map[string]*sourceState{},
		feeds: &feedRegistry{
			dynamic: c.objects, metadata: metadatafake.NewSimpleMetadataClient(metadatafake.NewTestScheme()),
			discovery: &discoveryfake.FakeDiscovery{Fake: &clienttesting.Fake{Resources: served}},
			clock:     clock.RealClock{}, toStart: make(chan *feed), byKey: map[feedKey]*feed{}, prometheus: c.prometheus,
		},
	}
}

// startReconciler stands in for the manager: it watches the source cm and its items, and runs one worker.
func (c *fakeCluster) startReconciler() {
	if c.stop != nil {
		return
	}
	ctx, cancel := context.WithCancel(logr.NewContext(c.t.Context(), logr.Discard()))
	r := c.newReconciler()
	queue := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[ctrl.Request]())
	c.must(r.startFeeds(ctx, queue))
	for _, list := range []client.ObjectList{&v1alpha1.WorkItemList{}, &v1alpha1.WorkItemSourceList{}} {
		w, err := c.client.Watch(ctx, list)
		c.must(err)
		context.AfterFunc(ctx, w.Stop)
		go func() {
			for e := range w.ResultChan() {
				queue.Add(cmp.Or(append(mapItemToObject(ctx, e.Object.(client.Object)), newSourceRequest("cm"))...))
			}
		}()
	}
	queue.Add(newSourceRequest("cm"))
	go func() {
		for req, isShutDown := queue.Get(); !isShutDown; req, isShutDown = queue.Get() {
			if result, err := r.Reconcile(ctx, req); err != nil {
				queue.AddAfter(req, 10*time.Second)
			} else if result.RequeueAfter > 0 {
				queue.AddAfter(req, result.RequeueAfter)
			}
			queue.Done(req)
		}
	}()
	c.stop = func() {
		cancel()
		queue.ShutDown()
	}
}

func (c *fakeCluster) stopReconciler() {
	if c.stop != nil {
		synctest.Wait()
		c.stop()
		c.stop = nil
	}
}

// advanceTime lets virtual time pass, and returns when all goroutines are idle.
func advanceTime(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}
