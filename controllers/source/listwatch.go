// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/go-logr/logr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/kube"
)

const (
	// minListBackoff is the first delay after a rejected list. It doubles up to maxListBackoff.
	minListBackoff = time.Second
	maxListBackoff = time.Minute
	// maxNotInstalledBackoff can be long, because a new CRD ends the delay. Aggregated APIs have no CRD.
	maxNotInstalledBackoff = 10 * time.Minute
	// requestTimeout limits the request for one page, and the wait for a watch to start.
	requestTimeout = kube.ListTimeout
	// watchStableAfter is how long a watch must stay open to count as working. A successful list is no proof,
	// because every watch after it may fail.
	watchStableAfter = 2 * time.Second
	// watchFailureGrace is how long a transient error must last before the source reports it.
	watchFailureGrace = 10 * time.Second
)

// watchFailure describes why a feed's objects may be out of date. The zero value means that they are up to date.
type watchFailure struct {
	// reason and message are used for the Ready condition.
	reason, message string
	// isStalled is set if only a change of the source can fix it.
	isStalled bool
	// reportTime is when the grace period ends.
	reportTime time.Time
}

// listWatcher makes the requests of a feed's informer and records their failures, which an informer only logs.
type listWatcher struct {
	feeds *feedRegistry
	feed  *feed
	// resource is the feed's kind, in the version of the latest list.
	resource schema.GroupVersionResource
}

// listObjects retries by itself, so that a change of the CRD can end the backoff.
func (lw *listWatcher) listObjects(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
	for backoff := minListBackoff; ; backoff *= 2 {
		page, err := lw.listPage(ctx, o)
		if err == nil {
			return page, nil
		}
		reason := lw.recordFailure(ctx, err)
		isUnavailable := apierrors.IsTooManyRequests(err) || apierrors.IsInternalError(err)
		if reason == v1alpha1.ReasonWatchFailed && !isUnavailable {
			return nil, err // The informer may have to change the request, for example after an expired page.
		}
		if reason == v1alpha1.ReasonKindNotInstalled {
			backoff = min(backoff, maxNotInstalledBackoff)
		} else {
			backoff = min(backoff, maxListBackoff)
		}
		select {
		case <-lw.feed.retryNow:
			backoff = minListBackoff / 2 // The loop doubles it.
		case <-lw.feeds.clock.After(backoff):
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

func (lw *listWatcher) listPage(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	kind := lw.feed.kind
	needsDiscovery := kind.Version == "" || lw.feed.isMetadataOnly
	if needsDiscovery && o.Continue == "" {
		served, err := discoverResources(ctx, lw.feeds.discovery, kind.Group)
		if err != nil {
			return nil, err
		}
		found := served.findKind(kind)
		if found.Empty() {
			return nil, apierrors.NewNotFound(kind.GroupResource(), "")
		}
		lw.resource.Version = found.Version
		lw.feed.mu.Lock()
		lw.feed.servedKind = found
		lw.feed.mu.Unlock()
	}
	return lw.requestPage(ctx, lw.feed.namespace, o)
}

func (lw *listWatcher) requestPage(ctx context.Context, namespace string, o metav1.ListOptions) (runtime.Object, error) {
	if lw.feed.isSecrets() || lw.feed.readsCertificates {
		// client-go logs the response from verbosity 8. Even the metadata of a Secret can have its data, in an annotation.
		ctx = logr.NewContext(ctx, logr.Discard())
	}
	switch {
	case lw.feed.readsCertificates:
		return lw.newCertificateClient(namespace).listObjects(ctx, o)
	case lw.feed.isMetadataOnly:
		return lw.feeds.metadata.Resource(lw.resource).Namespace(namespace).List(ctx, o)
	}
	return lw.feeds.dynamic.Resource(lw.resource).Namespace(namespace).List(ctx, o)
}

func (lw *listWatcher) startWatch(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
	switch {
	case lw.feed.readsCertificates:
		return lw.newCertificateClient(lw.feed.namespace).watchObjects(logr.NewContext(ctx, logr.Discard()), o)
	case lw.feed.isMetadataOnly:
		return lw.feeds.metadata.Resource(lw.resource).Watch(ctx, o)
	}
	return lw.feeds.dynamic.Resource(lw.resource).Watch(ctx, o)
}

func (lw *listWatcher) newCertificateClient(namespace string) certificateClient {
	return certificateClient{feedKey: lw.feed.feedKey, resource: lw.feeds.dynamic.Resource(lw.resource).Namespace(namespace)}
}

func (lw *listWatcher) watchObjects(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
	watchCtx, cancel := context.WithCancelCause(ctx)
	timeout := time.AfterFunc(requestTimeout, func() { cancel(fmt.Errorf("the watch did not start within %s", requestTimeout)) })
	upstream, err := lw.startWatch(watchCtx, o)
	timeout.Stop()
	if err != nil {
		err = cmp.Or(context.Cause(watchCtx), err)
		cancel(nil)
		lw.recordFailure(ctx, err)
		if apierrors.IsTooManyRequests(err) {
			// The API server is rebuilding its watch cache, so the watch cannot resume. Hiding the status code makes
			// the informer list at once, not after another backoff.
			err = errors.New(err.Error())
		}
		return nil, err
	}
	return kube.ProxyWatch(ctx, upstream, cancel, lw.forwardEvents), nil
}

// forwardEvents passes a watch on to the informer, and records whether it works.
func (lw *listWatcher) forwardEvents(ctx context.Context, from <-chan watch.Event, to chan<- watch.Event, stop <-chan struct{}) {
	stable := lw.feeds.clock.After(watchStableAfter) // It is nil once the watch has proved stable or has failed.
	for {
		select {
		case <-stop:
			return
		case <-stable:
			stable = nil
			lw.feeds.setFailure(lw.feed, watchFailure{})
		case event, isOpen := <-from:
			if !isOpen {
				if stable != nil {
					lw.recordFailure(ctx, errors.New("the watch closed immediately"))
				}
				return
			}
			if event.Type == watch.Error {
				stable = nil
				lw.recordFailure(ctx, apierrors.FromObject(event.Object))
			}
			select {
			case to <- event:
			case <-stop:
				return
			}
		}
	}
}

// reportSilence is the informer's kube.WatchReporter. The listWatcher has already recorded every other failure. The source's status
// reports them instead of a metric, because a kind that is not installed needs no alert.
func (lw *listWatcher) reportSilence(ctx context.Context, err error) {
	if !errors.Is(err, kube.ErrWatchSilent) {
		return
	}
	kube.LogWatchFailure(ctx, lw.feed.kind.GroupResource().String(), err)
	lw.recordFailure(ctx, err)
}

// recordFailure records why a request failed, and returns the reason.
func (lw *listWatcher) recordFailure(ctx context.Context, err error) string {
	kind := lw.feed.kind
	failure := watchFailure{
		reason:     v1alpha1.ReasonWatchFailed,
		reportTime: lw.feeds.clock.Now().Add(watchFailureGrace),
		message:    fmt.Sprintf("cannot list or watch %s, so items may be missing or out of date: %v", kind.GroupResource(), err),
	}
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) || apierrors.IsMethodNotSupported(err) {
		ctx, cancel := context.WithTimeout(ctx, requestTimeout)
		defer cancel()
		if served, discoveryErr := discoverResources(ctx, lw.feeds.discovery, kind.Group); discoveryErr == nil {
			failure = served.explainRejection(lw.feed.feedKey, err)
		}
	}
	lw.feeds.setFailure(lw.feed, failure)
	return failure.reason
}
