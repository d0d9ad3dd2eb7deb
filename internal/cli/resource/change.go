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

// MaxWriteAttempts is how often a change is decided anew because the item's status was written
// in between. The operator does that a few times in a row at most.
const MaxWriteAttempts = 8

// ChangeResult is what was done to an item.
type ChangeResult struct {
	// Operation says it in a word or two: "completed".
	Operation string
	// Note is what people may not expect of it, as "x <note>"; empty is nothing.
	Note string
	// SkipReason says in the same way why the item was left as it is, if that is not obvious.
	SkipReason string
}

// ChangeFunc changes the spec of an item as the user wants it. An error, which reads as "work item x
// <error>", leaves the item as it is.
type ChangeFunc func(item *v1alpha1.WorkItem) (ChangeResult, error)

// ChangeItems changes each of the named items, and prints it.
func ChangeItems(f *cmdutil.Factory, cmd *cobra.Command, args []string, output *printers.ObjectOutput, change ChangeFunc) error {
	// A format that does not exist is found before anything is changed.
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

// changeItem reads an item, decides, and writes on top of what it has read. When only the
// operator wrote in between, it decides again. When a person did, that person's wish and
// this one meet: the user is to look, or hears why there is nothing left to do.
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
			return nil, ChangeResult{}, fmt.Errorf("work item %s was changed by somebody else at this moment: look at it, and try again", key.Name)
		}
		// A patch leaves alone what a newer API has and this plugin does not know.
		err = c.Patch(ctx, item, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
		if !apierrors.IsConflict(err) {
			return item, result, err
		}
	}
	return nil, ChangeResult{}, fmt.Errorf("work item %s is written again and again: try later", key.Name)
}
