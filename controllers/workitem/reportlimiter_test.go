// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package workitem

import (
	"slices"
	"testing"
	"time"

	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
)

// recordingQueue records the names of the requests that are added to it.
type recordingQueue struct {
	workqueue.TypedRateLimitingInterface[ctrl.Request]

	names []string
}

func (q *recordingQueue) Add(req ctrl.Request) { q.names = append(q.names, req.Name) }

func newRequest(name string) ctrl.Request {
	return ctrl.Request{Name: name}
}

func TestReportLimiterEnqueuesDeferredItemsInOrder(t *testing.T) {
	t.Parallel()
	r, queue := &reportLimiter{}, &recordingQueue{}
	if err := r.setQueue(t.Context(), queue); err != nil {
		t.Fatal(err)
	}
	endReconcile := func(want ...string) {
		t.Helper()
		r.enqueueNext()
		if !slices.Equal(queue.names, want) {
			t.Fatalf("enqueued %q, want %q", queue.names, want)
		}
	}
	for range maxConcurrentReports {
		if wait := r.tryAcquire(newRequest("running")); wait != 0 {
			t.Fatalf("got a wait of %s although a slot is free", wait)
		}
	}
	for i, name := range []string{"a", "b", "c"} {
		if got, want := r.tryAcquire(newRequest(name)), time.Duration(i+1)*reportRetrySpacing; got != want {
			t.Errorf("%s waits for %s, want %s", name, got, want)
		}
	}
	r.tryAcquire(newRequest("a")) // It keeps its place.
	endReconcile()
	r.release()
	endReconcile("a")
	endReconcile("a", "b") // The first item no longer needed the slot.
	if wait := r.tryAcquire(newRequest("b")); wait != 0 {
		t.Fatalf("got a wait of %s after a slot was released", wait)
	}
	endReconcile("a", "b")
	r.release()
	endReconcile("a", "b", "c")
	endReconcile("a", "b", "c")
}
