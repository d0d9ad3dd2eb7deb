// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package resource

import (
	"cmp"
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// pageSize is the maximum number of objects per list request.
const pageSize = 500

// ForEach lists objects with pagination and calls visit for each, which may keep it. list is an empty list of T.
func ForEach[T runtime.Object](ctx context.Context, c client.Client, list client.ObjectList, visit func(T), options ...client.ListOption) error {
	options = append(options, client.Limit(pageSize))
	for {
		page := list.DeepCopyObject().(client.ObjectList)
		if err := c.List(ctx, page, options...); err != nil {
			return err
		}
		objects, err := meta.ExtractListWithAlloc(page) // An object that is kept must not keep its whole page in memory.
		for _, obj := range objects {
			visit(obj.(T))
		}
		if err != nil || page.GetContinue() == "" {
			return err
		}
		options = append(options, client.Continue(page.GetContinue()))
	}
}

// ListItems returns all work items that options select.
func ListItems(ctx context.Context, c client.Client, options ...client.ListOption) (items []v1alpha1.WorkItem, err error) {
	err = ForEach(ctx, c, &v1alpha1.WorkItemList{}, func(item *v1alpha1.WorkItem) { items = append(items, *item) }, options...)
	return items, err
}

// ListSchedules returns the schedules of a namespace, or of all if it is empty.
func ListSchedules(ctx context.Context, c client.Client, namespace string) (all []v1alpha1.WorkItemSchedule, err error) {
	err = ForEach(ctx, c, &v1alpha1.WorkItemScheduleList{}, func(s *v1alpha1.WorkItemSchedule) { all = append(all, *s) }, client.InNamespace(namespace))
	return all, err
}

// Get reads the object named in args into obj, and returns the client that it used.
func Get(ctx context.Context, f *cmdutil.Factory, kind string, args []string, obj client.Object) (client.WithWatch, error) {
	arg := cmdutil.TrimKind(kind, args)[0]
	owner, name, shared := cmdutil.ParseSharedName(kind, arg)
	var err error
	if !shared {
		if name, err = cmdutil.ParseName(kind, arg); err != nil {
			return nil, err
		}
	}
	c, namespace, err := f.ClientAndNamespace()
	if err != nil {
		return nil, err
	}
	return c, c.Get(ctx, client.ObjectKey{Namespace: cmp.Or(owner, namespace), Name: name}, obj)
}
