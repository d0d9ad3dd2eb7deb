// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package resource

import (
	"cmp"
	"context"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/kube/lister"
	"github.com/workitem-operator/workitem-operator/internal/notify/inspect"
)

// ListItems returns all work items that options select.
func ListItems(ctx context.Context, c client.Client, options ...client.ListOption) (items []v1alpha1.WorkItem, err error) {
	add := func(item *v1alpha1.WorkItem) { items = append(items, *item) }
	err = lister.ForEach(ctx, c, &v1alpha1.WorkItemList{}, add, options...)
	return items, err
}

// ListSchedules returns the schedules of a namespace, or of all if it is empty.
func ListSchedules(ctx context.Context, c client.Client, namespace string) (all []v1alpha1.WorkItemSchedule, err error) {
	add := func(s *v1alpha1.WorkItemSchedule) { all = append(all, *s) }
	err = lister.ForEach(ctx, c, &v1alpha1.WorkItemScheduleList{}, add, client.InNamespace(namespace))
	return all, err
}

// Get reads the object named in args into obj, and returns the client that it used.
func Get(ctx context.Context, f *cmdutil.Factory, kind string, args []string, obj client.Object) (client.WithWatch, error) {
	arg := cmdutil.TrimKind(kind, args)[0]
	owner, name, shared := cmdutil.ParseSharedName(kind, arg)
	if !shared {
		var err error
		name, err = cmdutil.ParseName(kind, arg)
		if err != nil {
			return nil, err
		}
	}
	c, namespace, err := f.ClientAndNamespace()
	if err != nil {
		return nil, err
	}
	key := client.ObjectKey{Namespace: cmp.Or(owner, namespace), Name: name}
	return c, c.Get(ctx, key, obj)
}

// LoadNamedSnapshot reads the item named in args and all related objects that the user may read.
func LoadNamedSnapshot(f *cmdutil.Factory, cmd *cobra.Command, args []string) (*inspect.SnapshotLoader, error) {
	item := &v1alpha1.WorkItem{}
	c, err := Get(cmd.Context(), f, v1alpha1.KindWorkItem, args, item)
	if err != nil {
		return nil, err
	}
	return inspect.LoadSnapshot(cmd.Context(), c, item, f.Clock, f.Warn)
}
