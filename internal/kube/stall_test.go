// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"errors"
	"net/http"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	dto "github.com/prometheus/client_model/go"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"
	crcache "sigs.k8s.io/controller-runtime/pkg/cache"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
	"github.com/workitem-operator/workitem-operator/test/util/stall"
)

// These tests run in synctest bubbles, where time.Sleep only advances a fake clock.

type informerFunc = func(cache.ListerWatcher, runtime.Object, time.Duration, cache.Indexers) cache.SharedIndexInformer

// recordedInformer logs to a server. controller-runtime would run it with the global logger.
type recordedInformer struct {
	cache.SharedIndexInformer

	server *stall.Server
}

func (i recordedInformer) RunWithContext(ctx context.Context) {
	// The default handler limits its rate with a time from outside the bubble.
	_ = i.SetWatchErrorHandlerWithContext(func(context.Context, *cache.Reflector, error) {})
	i.SharedIndexInformer.RunWithContext(i.server.WithLogger(ctx))
}

// startRecordedCache starts a cache of WorkItems that sends its requests to transport, and its log to server.
func startRecordedCache(t *testing.T, transport http.RoundTripper, server *stall.Server, newInformer informerFunc) crcache.Cache {
	t.Helper()
	scheme, mapper := runtime.NewScheme(), meta.NewDefaultRESTMapper(nil)
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	mapper.Add(v1alpha1.GroupVersion.WithKind(v1alpha1.KindWorkItem), meta.RESTScopeNamespace)
	c, err := NewCache(server.Config(), crcache.Options{
		Scheme: scheme, Mapper: mapper, HTTPClient: &http.Client{Transport: transport},
		NewInformer: func(lw cache.ListerWatcher, example runtime.Object, resync time.Duration, indexers cache.Indexers) cache.SharedIndexInformer {
			return recordedInformer{newInformer(lw, example, resync, indexers), server}
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.GetInformer(t.Context(), &v1alpha1.WorkItem{}); err != nil {
		t.Fatal(err)
	}
	go func() { _ = c.Start(t.Context()) }()
	return c
}

func countFailingWatches() float64 {
	var sample dto.Metric
	_ = metrics.FailingWatches(v1alpha1.KindWorkItem).Write(&sample) // It cannot fail for a gauge.
	return sample.GetGauge().GetValue()
}

// The test is not parallel, because the gauge is global.
func TestCacheReplacesAndReportsOnlyAStalledRequest(t *testing.T) {
	for name, newInformer := range map[string]informerFunc{"one namespace": NewInformer, "several namespaces": NewTolerantInformer} {
		for _, fault := range stall.Faults {
			t.Run(name+"/"+string(fault), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					server := &stall.Server{ListKind: "WorkItemList", APIVersion: v1alpha1.GroupVersion.String(), Fault: fault}
					before := countFailingWatches()
					startRecordedCache(t, server, server, newInformer)
					wasCounted := false
					for range stall.RecoveryTime / time.Second {
						time.Sleep(time.Second)
						wasCounted = wasCounted || countFailingWatches() > before
					}
					if _, watches := server.Requests(); watches == 0 {
						t.Errorf("got no working watch within %s", stall.RecoveryTime)
					}

					time.Sleep(6 * time.Hour)
					failures := 1
					if fault == stall.None {
						failures = 0
					}
					if lists, _ := server.Requests(); lists != 1+failures {
						t.Errorf("got %d lists, want %d", lists, 1+failures)
					}
					if log := server.Log(); strings.Count(log, "Cache cannot watch") != failures {
						t.Errorf("want %d failures in the log:\n%s", failures, log)
					}
					if after := countFailingWatches(); wasCounted != (failures > 0) || after != before {
						t.Errorf("the gauge rose = %t and ended at %v, want %t and %v", wasCounted, after, failures > 0, before)
					}
				})
			})
		}
	}
}

func TestForbiddenNamespaceIsNoStalledWatch(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		recorder := &stall.Server{}
		informer := NewTolerantInformer(&cache.ListWatch{
			ListWithContextFunc:  (&restrictedLister{}).list,
			WatchFuncWithContext: func(context.Context, metav1.ListOptions) (watch.Interface, error) { return acceptWatch() },
		}, &corev1.ConfigMap{}, 0, cache.Indexers{})
		go recordedInformer{informer, recorder}.RunWithContext(t.Context())
		time.Sleep(time.Hour)
		if log := recorder.Log(); log != "" || !informer.HasSynced() {
			t.Errorf("got synced = %t, want a synced informer and an empty log:\n%s", informer.HasSynced(), log)
		}
	})
}

func TestAPIServerAddressesReplaceAndReportOnlyAStalledRequest(t *testing.T) {
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	lookup := func(ctx context.Context, _, host string) ([]netip.Addr, error) {
		address, err := netip.ParseAddr(host)
		return []netip.Addr{address}, errors.Join(err, ctx.Err())
	}
	for _, fault := range stall.Faults {
		t.Run(string(fault), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				server := &stall.Server{ListKind: "EndpointSliceList", APIVersion: "discovery.k8s.io/v1", Fault: fault}
				var hasFailed, isFailing atomic.Bool
				go NewAPIServers(server.Config(), lookup).Watch(t.Context(), clock.RealClock{}, func(found []netip.AddrPort, err error) {
					if t.Context().Err() != nil {
						return
					}
					if len(found) != 1 {
						t.Errorf("got the addresses %v and %v, want the configured address", found, err)
					}
					isFailing.Store(err != nil)
					hasFailed.CompareAndSwap(false, err != nil)
				})
				time.Sleep(stall.RecoveryTime)
				if _, watches := server.Requests(); watches == 0 || isFailing.Load() {
					t.Errorf("got no working watch within %s", stall.RecoveryTime)
				}
				if want := fault != stall.None; hasFailed.Load() != want {
					t.Errorf("got a reported failure = %t, want %t", hasFailed.Load(), want)
				}
			})
		})
	}
}
