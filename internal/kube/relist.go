// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"
)

// ListTimeout limits the request for one page of a list. By default, the API server gives up after the same time.
const ListTimeout = time.Minute

// ErrWatchSilent reports that neither the API server nor the network has ended a watch at its timeout. That is the only sign of a
// proxy that has stopped forwarding it, because a healthy watch may have no events or bookmarks either.
var ErrWatchSilent = errors.New("the watch went silent: it was still open after its timeout")

const (
	// watchEndGrace is how long after its timeout a watch may end.
	watchEndGrace = 30 * time.Second
	// resumeTimeout limits the wait for a watch that continues an earlier one. client-go silently retries dropped connections and
	// timeouts, so a slow request can hide a whole outage.
	resumeTimeout = 2 * time.Second
	// minWatchDuration is how long a watch without events must stay open to count as working. client-go uses the same time.
	minWatchDuration = time.Second
	// throttledRelistInterval is the minimum time between the relists that 429 responses cause. client-go's own backoff starts
	// again below a second every two minutes.
	throttledRelistInterval = 30 * time.Second
)

var (
	errWatchNotStarted = errors.New("the watch did not start")
	errWatchClosed     = errors.New("the watch got no response or closed immediately")
)

// relistingListWatch makes an informer list again after a failed or silent watch.
//
// After a refused connection, a timeout or a 429, client-go only resumes from its last resourceVersion. If etcd was restored in the
// meantime, that version is in the future. The API server accepts such a watch, and sends nothing until it has caught up.
type relistingListWatch struct {
	source cache.ListerWatcherWithContext
	clock  clock.WithDelayedExecution
	report WatchReporter

	mu sync.Mutex
	// isResuming is set if the previous request was a watch that started.
	isResuming          bool
	lastThrottledRelist time.Time
}

func newRelistingListWatch(lw cache.ListerWatcher, report WatchReporter) *relistingListWatch {
	return &relistingListWatch{source: cache.ToListerWatcherWithContext(lw), clock: clock.RealClock{}, report: report}
}

// ListWithContext implements cache.ListerWithContext.
func (r *relistingListWatch) ListWithContext(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
	r.mu.Lock()
	r.isResuming = false
	r.mu.Unlock()

	page, err := r.source.ListWithContext(ctx, o)
	if err != nil {
		r.reportFailure(ctx, err)
	}
	return page, err
}

// WatchWithContext implements cache.WatcherWithContext.
func (r *relistingListWatch) WatchWithContext(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
	lifetime := time.Duration(*o.TimeoutSeconds)*time.Second + watchEndGrace // An informer always sets a timeout.
	watchCtx, cancel := context.WithCancelCause(ctx)
	upstream, err := r.startWatch(watchCtx, cancel, o, lifetime)
	if err != nil {
		cancel(nil)
		r.reportFailure(ctx, err)
		if r.shouldForceRelist(err) {
			return nil, newRelistError(err)
		}
		return nil, err
	}
	forward := func(ctx context.Context, from <-chan watch.Event, to chan<- watch.Event, stop <-chan struct{}) {
		r.forwardEvents(ctx, from, to, stop, lifetime)
	}
	return ProxyWatch(ctx, upstream, cancel, forward), nil
}

func (r *relistingListWatch) startWatch(
	ctx context.Context, cancel context.CancelCauseFunc, o metav1.ListOptions, lifetime time.Duration,
) (watch.Interface, error) {
	r.mu.Lock()
	isResuming := r.isResuming
	r.isResuming = false
	r.mu.Unlock()

	// The first watch after a list may take its whole lifetime to start. Otherwise a slow API server would get nothing but lists.
	limit := lifetime
	if isResuming {
		limit = resumeTimeout
	}
	timeout := r.clock.AfterFunc(limit, func() { cancel(fmt.Errorf("%w within %s", errWatchNotStarted, limit)) })
	defer timeout.Stop()
	upstream, err := r.source.WatchWithContext(ctx, o)
	if cause := context.Cause(ctx); errors.Is(cause, errWatchNotStarted) {
		if err == nil {
			upstream.Stop()
		}
		return nil, cause
	}
	if err != nil {
		return nil, err
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	r.isResuming = true
	return upstream, nil
}

// forwardEvents passes a watch on to the informer, and reports whether it works.
func (r *relistingListWatch) forwardEvents(
	ctx context.Context, from <-chan watch.Event, to chan<- watch.Event, stop <-chan struct{}, lifetime time.Duration,
) {
	send := func(event watch.Event) {
		select {
		case to <- event:
		case <-stop:
		}
	}
	isWorking := false
	stable := r.clock.After(minWatchDuration)
	overdue := r.clock.After(lifetime)
	for {
		select {
		case <-stop:
			return
		case <-stable:
		case <-overdue:
			r.reportFailure(ctx, ErrWatchSilent)
			send(newRelistEvent(ErrWatchSilent))
			return
		case event, isOpen := <-from:
			if !isOpen && isWorking {
				return // The API server ends every watch after a few minutes.
			}
			if !isOpen {
				// When its retries are used up, client-go returns a closed watch instead of an error.
				r.reportFailure(ctx, errWatchClosed)
				send(newRelistEvent(errWatchClosed))
				return
			}
			if event.Type == watch.Error {
				err := apierrors.FromObject(event.Object)
				r.reportFailure(ctx, err)
				if r.shouldForceRelist(err) {
					event = newRelistEvent(err)
				}
				send(event)
				return
			}
			send(event)
		}
		if !isWorking {
			isWorking = true
			r.report(ctx, nil)
		}
	}
}

func (r *relistingListWatch) reportFailure(ctx context.Context, err error) {
	if ctx.Err() != nil {
		return // The informer is stopping, which cancels its requests.
	}
	if apierrors.IsResourceExpired(err) || apierrors.IsGone(err) {
		return // This is the API server's ordinary way to ask for a relist.
	}
	r.report(ctx, err)
}

// shouldForceRelist reports whether to replace the error of a watch. After all errors that it does not name, client-go lists anyway.
func (r *relistingListWatch) shouldForceRelist(err error) bool {
	if !apierrors.IsTooManyRequests(err) {
		return utilnet.IsConnectionRefused(err) || errors.Is(err, errWatchNotStarted)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.clock.Since(r.lastThrottledRelist) < throttledRelistInterval {
		return false
	}
	r.lastThrottledRelist = r.clock.Now()
	return true
}

// newRelistError returns an error that makes client-go list after its backoff, without logging the cause a second time.
func newRelistError(cause error) *apierrors.StatusError {
	return apierrors.NewResourceExpired(cause.Error())
}

func newRelistEvent(cause error) watch.Event {
	return watch.Event{Type: watch.Error, Object: &newRelistError(cause).ErrStatus}
}
