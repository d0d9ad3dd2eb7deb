// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
)

// maxTries is how often a change is decided anew because the item's status was written
// in between. The operator does that a few times in a row at most.
const maxTries = 8

// deed is what was done to an item.
type deed struct {
	// what says it in a word or two: "completed".
	what string
	// note is what people may not expect of it, as "x <note>"; empty is nothing.
	note string
	// skipped says in the same way why the item was left as it is, if that is not obvious.
	skipped string
}

// decide changes the spec of an item as the user wants it. An error, which reads as "work item x
// <error>", leaves the item as it is.
type decide func(item *v1alpha1.WorkItem) (deed, error)

// changeItems changes each of the named items, and prints it.
func changeItems(f *factory, cmd *cobra.Command, args []string, output *objectOutput, change decide) error {
	// A format that does not exist is found before anything is changed.
	if _, err := output.printer(f, ""); err != nil {
		return err
	}
	c, namespace, err := f.here()
	if err != nil {
		return err
	}
	return output.each(f, v1alpha1.KindWorkItem, args, func(name string) (runtime.Object, string, error) {
		item, done, err := changeItem(cmd.Context(), c, client.ObjectKey{Namespace: namespace, Name: name}, change)
		if err == nil && done.note != "" {
			f.notef("%s %s", name, done.note)
		}
		return item, done.what, err
	})
}

// changeItem reads an item, decides, and writes on top of what it has read. When only the
// operator wrote in between, it decides again. When a person did, that person's wish and
// this one meet: the user is to look, or hears why there is nothing left to do.
func changeItem(ctx context.Context, c client.Client, key client.ObjectKey, change decide) (*v1alpha1.WorkItem, deed, error) {
	var first *v1alpha1.WorkItem
	for range maxTries {
		item := &v1alpha1.WorkItem{}
		if err := c.Get(ctx, key, item); err != nil {
			return nil, deed{}, err
		}
		if first == nil {
			first = item.DeepCopy()
		}
		before := item.DeepCopy()
		done, err := change(item)
		if err != nil {
			return nil, deed{}, fmt.Errorf("work item %s %w", key.Name, err)
		}
		if equality.Semantic.DeepEqual(before.Spec, item.Spec) {
			return item, deed{what: "unchanged", note: done.skipped}, nil
		}
		if item.UID != first.UID || item.Generation != first.Generation {
			return nil, deed{}, fmt.Errorf("work item %s was changed by somebody else at this moment: look at it, and try again", key.Name)
		}
		// A patch leaves alone what a newer API has and this plugin does not know.
		err = c.Patch(ctx, item, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
		if !apierrors.IsConflict(err) {
			return item, done, err
		}
	}
	return nil, deed{}, fmt.Errorf("work item %s is written again and again: try later", key.Name)
}
