// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package resource

import (
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
)

// Listing implements what all list commands share: -A, -l, --watch and -o.
type Listing struct {
	factory              *cmdutil.Factory
	output               *printers.ObjectOutput
	table                *printers.Table
	Selector             string
	AllNamespaces, watch bool
	isClusterScoped      bool
	// ByName is set if objects were requested by name. It suppresses the message for an empty list, because the caller
	// reports missing objects.
	ByName bool
	// Filter selects the objects to print. By default, it selects all.
	Filter func(client.Object) bool
	// Prefetch, if set, loads additional data for the table before objects are printed.
	Prefetch func(context.Context, client.WithWatch, []runtime.Object)
}

// NewListing adds the list flags to cmd and returns a Listing that prints with t.
func NewListing(f *cmdutil.Factory, cmd *cobra.Command, t *printers.Table) *Listing {
	l := &Listing{factory: f, table: t, Filter: func(client.Object) bool { return true }}
	cmd.Flags().BoolVarP(&l.AllNamespaces, "all-namespaces", "A", false, "list objects in all namespaces")
	cmd.Flags().StringVarP(&l.Selector, "selector", "l", "", "filter by label `selector`, such as team=sre")
	cmd.Flags().BoolVarP(&l.watch, "watch", "w", false, "after listing, watch for changes")
	l.output = printers.AddObjectOutput(cmd, t)
	return l
}

// NewClusterListing is NewListing for a cluster-scoped kind. As in kubectl, -n and -A have no effect.
func NewClusterListing(f *cmdutil.Factory, cmd *cobra.Command, t *printers.Table) *Listing {
	l := NewListing(f, cmd, t)
	l.isClusterScoped = true
	cmd.Flag("all-namespaces").Hidden = true
	return l
}

// IsSnapshotTable reports whether the output is a table that no changes follow.
func (l *Listing) IsSnapshotTable() bool { return l.output.IsTable() && !l.watch }

// Print reads and prints list, then watches for changes if --watch is set. sortItems is called before printing and may
// also remove items.
func (l *Listing) Print(ctx context.Context, list client.ObjectList, sortItems func()) error {
	f := l.factory
	selector, err := labels.Parse(l.Selector)
	if err != nil {
		return cmdutil.UsageErrorf("invalid label selector: %w", err)
	}
	l.table.Options.WithNamespace = l.AllNamespaces && !l.isClusterScoped
	show, err := l.output.Printer(f, "")
	if err != nil {
		return err
	}
	namespace := metav1.NamespaceAll
	where := ""
	if !l.AllNamespaces && !l.isClusterScoped {
		namespace, err = f.Namespace()
		if err != nil {
			return err
		}
		where = " in namespace " + namespace
	}
	c, err := f.Client()
	if err != nil {
		return err
	}
	options := &client.ListOptions{Namespace: namespace, LabelSelector: selector}
	if err := c.List(ctx, list, options); err != nil {
		return err
	}
	if err := l.applyFilter(list); err != nil {
		return err
	}
	sortItems()
	show = l.withPrefetch(ctx, c, show)
	isEmptyTable := meta.LenList(list) == 0 && l.output.Format() == ""
	if !isEmptyTable {
		if err := show(list); err != nil {
			return err
		}
	} else if !l.ByName {
		fmt.Fprintf(f.MessageWriter(), "No resources found%s.\n", where)
	}
	if !l.watch {
		return nil
	}
	return watchChanges(ctx, f, &lister.ListWatcher{Client: c, List: list, Options: options}, func(obj runtime.Object) error {
		if o, ok := obj.(client.Object); ok && !l.Filter(o) {
			return nil
		}
		return show(obj)
	})
}

// applyFilter removes the objects that Filter rejects.
func (l *Listing) applyFilter(list client.ObjectList) error {
	objects, err := meta.ExtractList(list)
	if err != nil {
		return err
	}
	return meta.SetList(list, slices.DeleteFunc(objects, func(obj runtime.Object) bool {
		o, ok := obj.(client.Object)
		return ok && !l.Filter(o)
	}))
}

// withPrefetch wraps show so that Prefetch runs first.
func (l *Listing) withPrefetch(ctx context.Context, c client.WithWatch, show func(runtime.Object) error) func(runtime.Object) error {
	if l.Prefetch == nil {
		return show
	}
	return func(obj runtime.Object) error {
		objects, err := printers.ExtractObjects(obj)
		if err != nil {
			return err
		}
		l.Prefetch(ctx, c, objects)
		return show(obj)
	}
}
