// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package resource

import (
	"context"
	"errors"
	"fmt"

	"github.com/go-logr/logr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	watchtools "k8s.io/client-go/tools/watch"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
	"github.com/workitem-operator/workitem-operator/internal/kube/undecodable"
)

// watchChanges calls show for every change since the list was read. It reconnects when the API server closes the watch,
// which happens every few minutes.
func watchChanges(ctx context.Context, f *cmdutil.Factory, c *lister.ListWatcher, show func(runtime.Object) error) error {
	quiet := klog.NewContext(ctx, logr.Discard())
	watcher, err := watchtools.NewRetryWatcherWithContext(quiet, c.List.GetResourceVersion(), reportWatchErrors(f, c))
	if err != nil {
		return fmt.Errorf("watching: %w", err)
	}
	defer watcher.Stop()
	for event := range watcher.ResultChan() {
		switch event.Type {
		case watch.Added, watch.Modified, watch.Deleted:
			if err := show(event.Object); err != nil {
				return err
			}
		case watch.Error:
			return fmt.Errorf("watching: %w", apierrors.FromObject(event.Object))
		case watch.Bookmark:
		}
	}
	return ctx.Err()
}

// reportWatchErrors prints the errors after which a RetryWatcher reconnects without returning them.
func reportWatchErrors(f *cmdutil.Factory, c *lister.ListWatcher) cache.WatcherWithContext {
	const consequence = "the watch was interrupted"
	return &cache.ListWatch{WatchFuncWithContext: func(ctx context.Context, raw metav1.ListOptions) (watch.Interface, error) {
		w, err := c.WatchWithContext(ctx, raw)
		if err != nil {
			endsCommand := apierrors.IsForbidden(err) || apierrors.IsUnauthorized(err)
			if !endsCommand {
				f.Warn(consequence, err)
			}
			return nil, err
		}
		return watch.Filter(w, func(event watch.Event) (watch.Event, bool) {
			if undecodable.IsEvent(event) {
				return endAtUndecodable(ctx, c, event), true
			}
			if event.Type == watch.Error && ctx.Err() == nil {
				f.Warn(consequence, apierrors.FromObject(event.Object))
			}
			return event, true
		}), nil
	}}
}

// endAtUndecodable returns an event that names the object and ends a RetryWatcher, which would otherwise read the same event forever.
func endAtUndecodable(ctx context.Context, c *lister.ListWatcher, event watch.Event) watch.Event {
	list := c.List.DeepCopyObject().(client.ObjectList)
	err := c.Client.List(ctx, list, &client.ListOptions{Namespace: c.Options.Namespace, LabelSelector: c.Options.LabelSelector})
	if !errors.Is(err, undecodable.ErrObject) {
		err = apierrors.FromObject(event.Object) // The object has been repaired or deleted in the meantime.
	}
	return watch.Event{Type: watch.Error, Object: &apierrors.NewResourceExpired(err.Error()).ErrStatus}
}
