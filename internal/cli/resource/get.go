// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package resource

import (
	"cmp"
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
)

// pageSize is the maximum number of objects per list request.
const pageSize = 500

// ForEachPage lists objects with pagination and calls visit for each page.
func ForEachPage[L client.ObjectList](ctx context.Context, c client.Client, page L, visit func(L), options ...client.ListOption) error {
	options = append(options, client.Limit(pageSize))
	for {
		if err := c.List(ctx, page, options...); err != nil {
			return err
		}
		visit(page)
		if page.GetContinue() == "" {
			return nil
		}
		options = append(options, client.Continue(page.GetContinue()))
	}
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
