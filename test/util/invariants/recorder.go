// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package invariants

import (
	"context"
	"fmt"
	"sync"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	watchtools "k8s.io/client-go/tools/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// Recorder records every version of every WorkItem, NotificationOutbox,
// NotificationProvider and claim of an API server.
type Recorder struct {
	client client.WithWatch
	stop   context.CancelFunc
	done   sync.WaitGroup

	mu         sync.Mutex
	namespaces map[string]*history
	// failed is the error that stopped the recording, or nil.
	failed  error
	changed chan struct{}
}

// kinds returns an empty list for each recorded kind.
func kinds() []client.ObjectList {
	return []client.ObjectList{
		&v1alpha1.WorkItemList{}, &v1alpha1.NotificationOutboxList{}, &v1alpha1.NotificationProviderList{}, &coordinationv1.LeaseList{},
	}
}

// Watch starts recording, beginning with the current version of existing objects. Call Stop to end it.
func Watch(ctx context.Context, cfg *rest.Config) (*Recorder, error) {
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{clientgoscheme.AddToScheme, v1alpha1.AddToScheme} {
		if err := add(scheme); err != nil {
			return nil, fmt.Errorf("creating a scheme: %w", err)
		}
	}
	c, err := client.NewWithWatch(cfg, client.Options{Scheme: scheme})
	if err != nil {
		return nil, fmt.Errorf("creating a client: %w", err)
	}
	watchCtx, stop := context.WithCancel(context.WithoutCancel(ctx))
	r := &Recorder{client: c, stop: stop, namespaces: map[string]*history{}, changed: make(chan struct{})}
	for _, list := range kinds() {
		if err := r.startRecording(watchCtx, list); err != nil {
			r.Stop()
			return nil, err
		}
	}
	return r, nil
}

// Stop ends the recording. The recorded history can still be checked.
func (r *Recorder) Stop() {
	r.stop()
	r.done.Wait()
}

// Forget drops the history of a namespace and ignores its later changes.
func (r *Recorder) Forget(namespace string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.namespaces[namespace] = nil
}

// selector excludes the Leases of the API server and of leader elections.
func selector(list client.ObjectList) client.ListOption {
	if _, ok := list.(*coordinationv1.LeaseList); ok {
		return client.MatchingLabels{v1alpha1.LabelClaim: v1alpha1.LabelClaimValue}
	}
	return client.MatchingLabels{}
}

// startRecording lists one kind and records every change from there on, across restarts of
// the API server.
func (r *Recorder) startRecording(ctx context.Context, list client.ObjectList) error {
	if err := r.client.List(ctx, list, selector(list)); err != nil {
		return fmt.Errorf("listing %T: %w", list, err)
	}
	if err := meta.EachListItem(list, func(o runtime.Object) error { return r.add(o, false) }); err != nil {
		return err
	}
	if err := meta.SetList(list, nil); err != nil { // From here on, the list only identifies the kind.
		return fmt.Errorf("emptying %T: %w", list, err)
	}
	r.done.Go(func() {
		from := list.GetResourceVersion()
		for ctx.Err() == nil {
			expired, err := r.watchChanges(ctx, list, from)
			if expired != "" && ctx.Err() == nil {
				from, err = r.backfill(ctx, list, expired)
			}
			if err != nil && ctx.Err() == nil {
				r.fail(err)
				return
			}
		}
	})
	return nil
}

// kindWatcher opens watches of one kind.
type kindWatcher struct {
	recorder *Recorder
	list     client.ObjectList
}

// WatchWithContext implements cache.WatcherWithContext.
func (k *kindWatcher) WatchWithContext(ctx context.Context, opts metav1.ListOptions) (watch.Interface, error) {
	list, ok := k.list.DeepCopyObject().(client.ObjectList)
	if !ok {
		return nil, fmt.Errorf("%T is not a list", k.list)
	}
	return k.recorder.client.Watch(ctx, list, &client.ListOptions{Raw: &opts}, selector(list))
}

// watchChanges records every change to one kind after the revision from. If the watch expires, it returns the last revision
// that it reached.
func (r *Recorder) watchChanges(ctx context.Context, list client.ObjectList, from string) (expired string, err error) {
	watcher, err := watchtools.NewRetryWatcherWithContext(ctx, from, &kindWatcher{recorder: r, list: list})
	if err != nil {
		return "", fmt.Errorf("watching %T: %w", list, err)
	}
	defer watcher.Stop()
	for event := range watcher.ResultChan() {
		if event.Type == watch.Error {
			if err := apierrors.FromObject(event.Object); !apierrors.IsResourceExpired(err) && !apierrors.IsGone(err) {
				return "", fmt.Errorf("the watch of %T ended: %w", list, err)
			}
			return from, nil
		}
		obj, ok := event.Object.(client.Object)
		if !ok {
			return "", fmt.Errorf("%T is not an object", event.Object)
		}
		from = obj.GetResourceVersion()
		if event.Type == watch.Bookmark {
			continue
		}
		if err := r.add(obj, event.Type == watch.Deleted); err != nil {
			return "", err
		}
	}
	return "", fmt.Errorf("the watch of %T ended", list)
}

func (r *Recorder) fail(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.failed = err
	r.notifyWaiters()
}

// notifyWaiters wakes all waiters. The caller must hold the mutex.
func (r *Recorder) notifyWaiters() {
	close(r.changed)
	r.changed = make(chan struct{})
}

// add records a version or a deletion.
func (r *Recorder) add(o runtime.Object, deleted bool) error {
	obj, ok := o.(client.Object)
	if !ok {
		return fmt.Errorf("%T is not an object", o)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	h, known := r.namespaces[obj.GetNamespace()]
	if known && h == nil {
		return nil // Forgotten.
	}
	if !known {
		h = newHistory()
		r.namespaces[obj.GetNamespace()] = h
	}
	defer r.notifyWaiters()
	return h.add(obj, deleted)
}

// awaitHistory waits until every change committed in a namespace so far is recorded, and returns the history.
func (r *Recorder) awaitHistory(ctx context.Context, namespace string) (*history, error) {
	wanted := map[id]string{}
	for _, list := range kinds() {
		if err := r.client.List(ctx, list, client.InNamespace(namespace), selector(list)); err != nil {
			return nil, fmt.Errorf("listing %T: %w", list, err)
		}
		if err := meta.EachListItem(list, func(o runtime.Object) error {
			obj, ok := o.(client.Object)
			if !ok {
				return fmt.Errorf("%T is not an object", o)
			}
			wanted[idOf(obj)] = obj.GetResourceVersion()
			return nil
		}); err != nil {
			return nil, err
		}
	}
	for {
		r.mu.Lock()
		h, failed, changed := r.namespaces[namespace].clone(), r.failed, r.changed
		r.mu.Unlock()
		if failed != nil {
			return nil, failed
		}
		if h.covers(wanted) {
			return h, nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return nil, fmt.Errorf("waiting for the history of %s: %w", namespace, context.Cause(ctx))
		}
	}
}
