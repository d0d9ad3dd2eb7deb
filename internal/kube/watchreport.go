// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/klog/v2"

	"github.com/workitem-operator/workitem-operator/internal/kube/undecodable"
	"github.com/workitem-operator/workitem-operator/internal/telemetry/metrics"
)

// WatchReporter is called with each error that keeps an informer from watching, and with nil whenever a watch works. A successful
// list is not reported, because every watch after it may fail.
type WatchReporter func(ctx context.Context, err error)

// newWatchReporter returns a WatchReporter that logs the start and the end of a failure, and shows it in a metric.
func newWatchReporter(example runtime.Object) WatchReporter {
	kind := cmp.Or(example.GetObjectKind().GroupVersionKind().Kind, reflect.TypeOf(example).Elem().Name())
	gauge := metrics.FailingWatches(kind)
	var wasFailing atomic.Bool
	return func(ctx context.Context, err error) {
		isFailing := err != nil
		if wasFailing.Swap(isFailing) == isFailing {
			if errors.Is(err, undecodable.ErrObject) {
				LogWatchFailure(ctx, kind, err) // The watch fails first, and only the lists after it name the object.
			}
			return
		}
		if isFailing {
			gauge.Inc()
			LogWatchFailure(ctx, kind, err)
			return
		}
		gauge.Dec()
		klog.FromContext(ctx).Info("Cache is watching the API server again", "kind", kind)
	}
}

// LogWatchFailure logs the line that the runbook searches for.
func LogWatchFailure(ctx context.Context, kind string, err error) {
	klog.FromContext(ctx).Info("Cache cannot watch the API server, so changes may be noticed late", "kind", kind, "cause", err.Error())
}
