// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package resource

import (
	"cmp"
	"context"
	"fmt"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/utils/ptr"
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
	// Notes report consequences that the user may not expect. Each is printed as "NAME <note>".
	Notes []string
	// Warnings report that the change may not be what the user intended. They are printed like Notes.
	Warnings []string
	// SkipReason is printed instead of Notes and Warnings if the item is unchanged. It is empty if the reason is obvious.
	SkipReason string
}

// ChangeFunc modifies the spec of an item. If it returns an error, the item is not written and the error is reported as
// "work item NAME <error>".
type ChangeFunc func(item *v1alpha1.WorkItem) (ChangeResult, error)

// ChangeFlags are the flags of a command that changes items. DryRun and Wait are nil if the command lacks them.
type ChangeFlags struct {
	Output *printers.ObjectOutput
	DryRun *cmdutil.DryRun
	Wait   *WaitFlags
	// Namespace, if set, replaces the current namespace.
	Namespace string
}

// ChangeItems applies change to each item named in args, and prints the item.
func ChangeItems(f *cmdutil.Factory, cmd *cobra.Command, args []string, flags ChangeFlags, change ChangeFunc) error {
	c, namespace, err := f.ClientAndNamespace()
	if err != nil {
		return err
	}
	dryRun := ptr.Deref(flags.DryRun, cmdutil.DryRun{}) // The zero value is no dry run.
	var items []*v1alpha1.WorkItem
	err = flags.Output.ForEach(f, v1alpha1.KindWorkItem, args, func(name string) (client.Object, string, error) {
		key := client.ObjectKey{Namespace: cmp.Or(flags.Namespace, namespace), Name: name}
		item, result, err := changeItem(cmd.Context(), c, key, dryRun, change)
		if err != nil {
			return nil, "", err
		}
		for _, note := range result.Notes {
			f.Notef("%s %s", name, note)
		}
		for _, warning := range result.Warnings {
			fmt.Fprintf(f.MessageWriter(), "Warning: %s %s\n", name, warning)
		}
		items = append(items, item)
		return item, dryRun.FormatOperation(result.Operation), nil
	})
	if flags.Wait == nil || !flags.Wait.isEnabled {
		return err
	}
	waitErr := flags.Wait.waitForItems(cmd.Context(), f, c, items)
	return utilerrors.NewAggregate([]error{err, waitErr})
}

// changeItem reads an item, applies change and patches it with optimistic locking. After a conflict with a status
// update, it starts again. After a concurrent spec change, it writes nothing: it either reports why nothing is left to
// do, or asks the user to review the item.
func changeItem(
	ctx context.Context, c client.Client, key client.ObjectKey, dryRun cmdutil.DryRun, change ChangeFunc,
) (*v1alpha1.WorkItem, ChangeResult, error) {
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
			unchanged := ChangeResult{Operation: "unchanged"}
			if result.SkipReason != "" {
				unchanged.Notes = []string{result.SkipReason}
			}
			return item, unchanged, nil
		}
		if item.UID != first.UID || item.Generation != first.Generation {
			return nil, ChangeResult{}, fmt.Errorf("work item %s was modified during the update; review it and try again", key.Name)
		}
		if dryRun.IsClient() {
			return item, result, nil
		}
		// A patch preserves the fields of a newer API version that this plugin does not know.
		err = dryRun.WrapClient(c).Patch(ctx, item, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
		if !apierrors.IsConflict(err) {
			return item, result, err
		}
	}
	return nil, ChangeResult{}, fmt.Errorf("work item %s could not be updated because of repeated conflicts; try again later", key.Name)
}
