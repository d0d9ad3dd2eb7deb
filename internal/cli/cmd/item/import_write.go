// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package item

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/workitem-operator/workitem-operator/api/v1alpha1"
	"github.com/workitem-operator/workitem-operator/internal/cli/cmdutil"
	"github.com/workitem-operator/workitem-operator/internal/cli/importer"
	"github.com/workitem-operator/workitem-operator/internal/cli/resource"
)

// maxConcurrentWrites limits the load that an import puts on the API server.
const maxConcurrentWrites = 8

// applyPlan writes the changes, and prints the items in the order of the rows. After a failure, it starts no more writes,
// because most causes apply to every row.
func (o *importOptions) applyPlan(ctx context.Context, im *importer.Import, plan *importer.Plan) error {
	var written atomic.Int64
	total := plan.CountWrites()
	stopProgress := cmdutil.ShowProgressFunc(ctx, o.Factory, func() string {
		return fmt.Sprintf("importing: %d of %d written", written.Load(), total)
	})
	done, err := o.writeChanges(ctx, im, plan.Changes, &written)
	// Nothing is cancelled after a failure: if the item of a rotated key was not created, that of the old key must stay active.
	if err == nil {
		var cancelled []*importer.Change
		cancelled, err = o.writeChanges(ctx, im, plan.Cancellations, &written)
		done = append(done, cancelled...)
	}
	stopProgress()
	if err := o.divideOwnershipOfAll(ctx, im.Name, done); err != nil {
		// This is no failure, because the items are written and notify as they should.
		fmt.Fprintf(o.MessageWriter(), "Warning: %v; run the command again before you move the items to Git\n", err)
	}
	printErr := o.printItems(done)
	err = errors.Join(err, printErr)
	hasChangedCluster := written.Load() > 0 && !o.dry.IsEnabled()
	if err != nil && hasChangedCluster {
		o.Notef("wrote %d of %d work item(s); fix the error and run the command again to continue", written.Load(), total)
	}
	return err
}

// writeChanges returns the changes that were written or need no write, in their order.
func (o *importOptions) writeChanges(
	ctx context.Context, im *importer.Import, changes []*importer.Change, written *atomic.Int64,
) ([]*importer.Change, error) {
	isDone := make([]bool, len(changes))
	// The writes use ctx, so that those in flight finish after another one fails and their results are known.
	group, failed := errgroup.WithContext(ctx)
	group.SetLimit(maxConcurrentWrites)
	for i := range changes {
		if changes[i].Operation == importer.Unchanged || o.dry.IsClient() {
			isDone[i] = true
			continue
		}
		group.Go(func() error {
			if failed.Err() != nil {
				return ctx.Err() // This is nil if another write has failed. Wait then returns that write's error.
			}
			if err := o.writeChange(ctx, im, changes[i]); err != nil {
				return err
			}
			isDone[i] = true
			written.Add(1)
			return nil
		})
	}
	err := group.Wait()
	var done []*importer.Change
	for i := range changes {
		if isDone[i] {
			done = append(done, changes[i])
		}
	}
	return done, err
}

// writeChange creates or patches one item. If the item changed after the preview, it merges the row with the new version, so
// that a user's action in between is kept.
func (o *importOptions) writeChange(ctx context.Context, im *importer.Import, change *importer.Change) error {
	c := o.dry.WrapClient(o.client)
	e := change.Entry
	where := "cancelling " + change.After.Name
	if e != nil {
		where = fmt.Sprintf("row %d", e.Row)
	}
	var err error
	for range resource.MaxWriteAttempts {
		err = sendChange(ctx, c, change)
		if !apierrors.IsConflict(err) && !apierrors.IsAlreadyExists(err) {
			break
		}
		current := &v1alpha1.WorkItem{}
		if err := c.Get(ctx, client.ObjectKeyFromObject(change.After), current); err != nil {
			return fmt.Errorf("%s: %w", where, err)
		}
		next, err := im.PlanChange(e, current)
		if err != nil {
			return err
		}
		*change = *next
	}
	switch {
	case isNamespaceMissing(err):
		return fmt.Errorf("%w; choose another one with --namespace, or create it with: kubectl create namespace %s", err, o.namespace)
	case err != nil:
		return fmt.Errorf("%s: %w", where, err)
	}
	return nil
}

func sendChange(ctx context.Context, c client.Client, change *importer.Change) error {
	if change.Operation == importer.Unchanged {
		return nil
	}
	owner := client.FieldOwner(chooseManager(change))
	if change.Operation == importer.Created {
		return c.Create(ctx, change.After, owner)
	}
	patch := client.MergeFromWithOptions(change.Before, client.MergeFromWithOptimisticLock{})
	return c.Patch(ctx, change.After, patch, owner)
}

func isNamespaceMissing(err error) bool {
	status, ok := errors.AsType[*apierrors.StatusError](err)
	if !ok || !apierrors.IsNotFound(err) {
		return false
	}
	details := status.ErrStatus.Details
	return details != nil && details.Kind == "namespaces"
}

func (o *importOptions) printItems(changes []*importer.Change) (err error) {
	var show func(runtime.Object) error
	for _, change := range changes {
		// The default output names the operation, so each item needs its own printer. Other formats keep the first, because YAML
		// documents are separated only if one printer prints them all.
		isDefaultFormat := o.output.Format() == ""
		if show == nil || isDefaultFormat {
			operation := o.dry.FormatOperation(string(change.Operation))
			show, err = o.output.Printer(o.Factory, operation)
			if err != nil {
				return err
			}
		}
		if err := show(change.After); err != nil {
			return err
		}
	}
	return nil
}
