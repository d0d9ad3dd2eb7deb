// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"fmt"
	"slices"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	watchtools "k8s.io/client-go/tools/watch"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// listing is what every list has: -A, -l, --watch and -o.
type listing struct {
	factory     *factory
	output      *objectOutput
	table       *table
	selector    string
	all, follow bool
	// named tells that the objects were asked for by name: somebody else complains of a missing one.
	named bool
	// wanted tells which objects are listed of those that were read; nil is all.
	wanted func(client.Object) bool
	// beside reads what else the table needs of objects that are about to be shown; nil is nothing.
	beside func(context.Context, client.WithWatch, []runtime.Object)
}

// addListing adds the flags to a command that prints such a table.
func addListing(f *factory, cmd *cobra.Command, t *table) *listing {
	l := &listing{factory: f, table: t}
	cmd.Flags().BoolVarP(&l.all, "all-namespaces", "A", false, "list those of all namespaces")
	cmd.Flags().StringVarP(&l.selector, "selector", "l", "", "list those with these `labels` only, as in team=sre")
	cmd.Flags().BoolVarP(&l.follow, "watch", "w", false, "then print every change as a new line, until interrupted")
	l.output = addObjectOutput(cmd, t)
	return l
}

// print reads a list and prints it; arrange puts it in order, and may shorten it.
func (l *listing) print(ctx context.Context, list client.ObjectList, arrange func()) error {
	f := l.factory
	labelled, err := labels.Parse(l.selector)
	if err != nil {
		return usagef("the selector cannot be read: %w", err)
	}
	l.table.options.WithNamespace = l.all
	show, err := l.output.printer(f, "")
	if err != nil {
		return err
	}
	namespace, where := metav1.NamespaceAll, ""
	if !l.all {
		if namespace, err = f.namespace(); err != nil {
			return err
		}
		where = " in namespace " + namespace
	}
	c, err := f.client()
	if err != nil {
		return err
	}
	options := &client.ListOptions{Namespace: namespace, LabelSelector: labelled}
	if err := c.List(ctx, list, options); err != nil {
		return err
	}
	if err := l.narrow(list); err != nil {
		return err
	}
	arrange()
	show = l.with(ctx, c, show)
	if meta.LenList(list) == 0 && l.output.format() == "" {
		if !l.named {
			fmt.Fprintf(f.messages(), "Nothing found%s.\n", where)
		}
	} else if err := show(list); err != nil {
		return err
	}
	if !l.follow {
		return nil
	}
	return watchChanges(ctx, f, &changes{c, list, options}, func(obj runtime.Object) error {
		if o, ok := obj.(client.Object); ok && l.wanted != nil && !l.wanted(o) {
			return nil
		}
		return show(obj)
	})
}

// narrow leaves in a list what is wanted.
func (l *listing) narrow(list client.ObjectList) error {
	if l.wanted == nil {
		return nil
	}
	objects, err := meta.ExtractList(list)
	if err != nil {
		return err
	}
	return meta.SetList(list, slices.DeleteFunc(objects, func(obj runtime.Object) bool {
		o, ok := obj.(client.Object)
		return ok && !l.wanted(o)
	}))
}

// with reads what the table needs besides, before it shows something.
func (l *listing) with(ctx context.Context, c client.WithWatch, show func(runtime.Object) error) func(runtime.Object) error {
	if l.beside == nil {
		return show
	}
	return func(obj runtime.Object) error {
		objects := []runtime.Object{obj}
		if meta.IsListType(obj) {
			var err error
			if objects, err = meta.ExtractList(obj); err != nil {
				return err
			}
		}
		l.beside(ctx, c, objects)
		return show(obj)
	}
}

// changes watches what a list has.
type changes struct {
	client  client.WithWatch
	list    client.ObjectList
	options *client.ListOptions
}

// WatchWithContext implements cache.WatcherWithContext.
func (c *changes) WatchWithContext(ctx context.Context, raw metav1.ListOptions) (watch.Interface, error) {
	options := *c.options
	options.Raw = &raw
	return c.client.Watch(ctx, c.list, &options)
}

// watchChanges shows every change since the list was read. It goes on when the API server closes
// the watch, as it does every few minutes.
func watchChanges(ctx context.Context, f *factory, c *changes, show func(runtime.Object) error) error {
	quiet := klog.NewContext(ctx, logr.Discard())
	watcher, err := watchtools.NewRetryWatcherWithContext(quiet, c.list.GetResourceVersion(), reportWatchErrors(f, c))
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
func reportWatchErrors(f *factory, c *changes) cache.WatcherWithContext {
	const consequence = "the watch was interrupted"
	return &cache.ListWatch{WatchFuncWithContext: func(ctx context.Context, raw metav1.ListOptions) (watch.Interface, error) {
		w, err := c.WatchWithContext(ctx, raw)
		if err != nil {
			if !apierrors.IsForbidden(err) && !apierrors.IsUnauthorized(err) { // These end the command.
				f.warn(consequence, err)
			}
			return nil, err
		}
		return watch.Filter(w, func(event watch.Event) (watch.Event, bool) {
			if event.Type == watch.Error && ctx.Err() == nil {
				f.warn(consequence, apierrors.FromObject(event.Object))
			}
			return event, true
		}), nil
	}}
}
