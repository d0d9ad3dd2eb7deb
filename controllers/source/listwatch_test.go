// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/tools/cache"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"

	"github.com/workitem-operator/workitem-operator/test/util/stall"
)

// The test runs in a synctest bubble, where time.Sleep only advances a fake clock.
func TestFeedReplacesAndReportsOnlyAStalledRequest(t *testing.T) {
	t.Parallel()
	for name, key := range map[string]feedKey{"objects": {kind: configMaps}, "certificates": {kind: secrets, readsCertificates: true}} {
		for _, fault := range stall.Faults {
			t.Run(name+"/"+string(fault), func(t *testing.T) {
				t.Parallel()
				synctest.Test(t, func(t *testing.T) {
					server := &stall.Server{ListKind: "List", APIVersion: "v1", Fault: fault}
					feeds := &feedRegistry{dynamic: dynamic.NewForConfigOrDie(server.Config()), clock: clock.RealClock{}}
					fd := feeds.newFeed(key)
					fd.subscribers["source"] = func(*unstructured.Unstructured) bool { return true }
					var hasFailed atomic.Bool
					feeds.onStateChange = func(string) { hasFailed.CompareAndSwap(false, fd.currentFailure().reason != "") }
					// The default handler also logs, but limits its rate with a time from outside the bubble.
					_ = fd.informer.(cache.SharedIndexInformer).SetWatchErrorHandlerWithContext(func(ctx context.Context, _ *cache.Reflector, err error) {
						klog.FromContext(ctx).Error(err, "Failed to watch")
					})
					go feeds.runFeed(server.WithLogger(t.Context()), fd)
					time.Sleep(stall.RecoveryTime)
					if _, watches := server.Requests(); watches == 0 || fd.currentFailure().reason != "" {
						t.Errorf("got no working watch within %s: %+v", stall.RecoveryTime, fd.currentFailure())
					}

					time.Sleep(6 * time.Hour)
					failures := 1
					if fault == stall.None {
						failures = 0
					}
					if lists, _ := server.Requests(); lists != 1+failures || hasFailed.Load() != (failures > 0) {
						t.Errorf("got %d lists and a failure = %t, want %d and %t", lists, hasFailed.Load(), 1+failures, failures > 0)
					}
					if log := server.Log(); strings.Count(log, "\n") != failures {
						t.Errorf("want %d lines in the log:\n%s", failures, log)
					}
				})
			})
		}
	}
}
