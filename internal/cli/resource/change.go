// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package resource

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/printers"
)

// MaxWriteAttempts limits how often a write is attempted when it conflicts with a status update. The operator writes at
// most a few times in a row.
const MaxWriteAttempts = 8

// ChangeResult describes what a ChangeFunc did to an item.
type ChangeResult struct {
	// Operation is printed after the item's name, for example "completed".
	Operation string
	// Note reports a consequence that the user may not expect. It is printed as "NAME <note>" unless it is empty.
	Note string
	// SkipReason is printed instead of Note if the item is unchanged. It is empty if the reason is obvious.
	SkipReason string
}

// ChangeFunc modifies the spec of an item. If it returns an error, the item is not written and the error is reported as
// "work item NAME <error>".
type ChangeFunc func(item *v1alpha1.WorkItem) (ChangeResult, error)

// ChangeItems applies change to each item named in args, and prints the item.
func ChangeItems(f *cmdutil.Factory, cmd *cobra.Command, args []string, output *printers.ObjectOutput, change ChangeFunc) error {
	// Validate the output format before changing anything.
	if _, err := output.Printer(f, ""); err != nil {
		return err
	}
	c, namespace, err := f.ClientAndNamespace()
	if err != nil {
		return err
	}
	return output.ForEach(f, v1alpha1.KindWorkItem, args, func(name string) (runtime.Object, string, error) {
		item, result, err := changeItem(cmd.Context(), c, client.ObjectKey{Namespace: namespace, Name: name}, change)
		if err == nil && result.Note != "" {
			f.Notef("%s %s", name, result.Note)
		}
		return item, result.Operation, err
	})
}

// changeItem reads an item, applies change and patches it with optimistic locking. After a conflict with a status
// update, it starts again. After a concurrent spec change, it writes nothing: it either reports why nothing is left to
// do, or asks the user to review the item.
func changeItem(ctx context.Context, c client.Client, key client.ObjectKey, change ChangeFunc) (*v1alpha1.WorkItem, ChangeResult, error) {
	var first *v1alpha1.WorkItem
	for range MaxWriteAttempts {
		item := &v1alpha1.WorkItem{}
		if err := c.Get(ctx, key, item); err != nil {
			return nil, ChangeResult{}, err
		}
		if first == nil {
			first = item.DeepCopy()
		}
		before := item.DeepCopy()
		result, err := change(item)
		if err != nil {
			return nil, ChangeResult{}, fmt.Errorf("work item %s %w", key.Name, err)
		}
		if equality.Semantic.DeepEqual(before.Spec, item.Spec) {
			return item, ChangeResult{Operation: "unchanged", Note: result.SkipReason}, nil
		}
		if item.UID != first.UID || item.Generation != first.Generation {
			return nil, ChangeResult{}, fmt.Errorf("work item %s was modified during the update; review it and try again", key.Name)
		}
		// A patch preserves fields of a newer API version that this plugin does not know.
		err = c.Patch(ctx, item, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
		if !apierrors.IsConflict(err) {
			return item, result, err
		}
	}
	return nil, ChangeResult{}, fmt.Errorf("work item %s could not be updated because of repeated conflicts; try again later", key.Name)
}
